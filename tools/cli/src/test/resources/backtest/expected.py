"""Computes a backtest of the engine range from docs/guides/backtest.md, without any code of Bourse.

    python3 expected.py FILE FOLDER

The file has time, symbol, price with two decimals and size, with trades on each day of the week.
The options are --latency 250ms --fee-bps 2.5 --fee-per-unit 0.003 --slippage-bps 1.5 --interval 1d.
"""

import csv
import math
import statistics
import sys
from decimal import ROUND_DOWN, ROUND_UP, Decimal
from pathlib import Path

CASH, CENT, DAY = Decimal(100_000), Decimal("0.01"), 86_400_000
with open(sys.argv[1]) as file:
    ticks = [(int(t), s, Decimal(p), int(q)) for t, s, p, q in list(csv.reader(file))[1:]]
symbols = {tick[1] for tick in ticks}


def fills_of(symbol):
    """Yields the index of the tick, the signed quantity, the price and the fee."""
    prices, sent, direction, position, target, due = [], [], 0, 0, 0, 0
    for index, (time, name, price, size) in enumerate(ticks):
        if name != symbol:
            continue
        while sent and sent[0][0] + 250 < time:
            target, due = sent.pop(0)[1], Decimal(0)
        if quantity := max(-size, min(size, target - position)):
            paid = price + (price * Decimal("0.00015")).quantize(CENT, ROUND_UP).copy_sign(quantity)
            before, due = due, due + abs(quantity) * (paid * Decimal("0.00025") + Decimal("0.003"))
            position += quantity
            fee = due.quantize(CENT, ROUND_DOWN) - before.quantize(CENT, ROUND_DOWN)
            yield index, (quantity, paid, fee)
        if len(prices) >= 20:
            now = (price > max(prices[-20:])) - (price < min(prices[-20:]))
            if now != direction:
                direction = now
                sent.append((time, now * int(CASH / len(symbols) / price)))
        prices.append(price)


fills = dict(fill for symbol in symbols for fill in fills_of(symbol))
cash, held, last, spent = CASH, dict.fromkeys(symbols, 0), {}, dict.fromkeys(symbols, 0)
trades, trips, curve, closes = [], [], [CASH], {ticks[0][0] // DAY * DAY: CASH}
for index, (time, symbol, last[symbol], _) in enumerate(ticks):
    curve.append(cash + sum(held[each] * last[each] for each in last))
    if index in fills:
        quantity, price, fee = fills[index]
        step = 1 if quantity > 0 else -1
        for _ in range(abs(quantity)):
            held[symbol] += step
            spent[symbol] += step * price + fee / abs(quantity)
            if held[symbol] == 0:
                trips.append(round(-spent[symbol], 12))
                spent[symbol] = 0
        cash -= quantity * price + fee
        curve.append(cash + sum(held[each] * last[each] for each in last))
        trades.append(f"{time},{symbol},{abs(quantity)},{price:.2f},{fee},{held[symbol]}")
    closes[time // DAY * DAY + DAY] = curve[-1]

peak = CASH
falls = [((peak := max(peak, equity)) - equity, peak) for equity in curve]
days = [float(equity) for equity in closes.values()]
returns = [after / before - 1 for before, after in zip(days, days[1:])]
wins = [trip for trip in trips if trip > 0]
measures = [
    f"net_profit,{curve[-1] - CASH:.2f}",
    f"fees,{sum(fee for _, _, fee in fills.values())}",
    f"turnover,{sum(abs(quantity) * price for quantity, price, _ in fills.values()):.2f}",
    f"max_drawdown_amount,{max(falls)[0]:.2f}",
    f"max_drawdown,{max(fall / top for fall, top in falls):.6f}",
    f"round_trips,{len(trips)}",
    f"win_rate,{len(wins) / len(trips):.6f}",
    f"profit_factor,{sum(wins) / (sum(wins) - sum(trips)):.6f}",
]
if len(returns) >= 5:
    mean = statistics.mean(returns) * math.sqrt(365)
    downside = math.sqrt(statistics.mean(min(0, each) ** 2 for each in returns))
    measures += [
        f"annual_return,{(days[-1] / days[0]) ** (365 / len(returns)) - 1:.6f}",
        f"sharpe_ratio,{mean / statistics.stdev(returns):.6f}",
        f"sortino_ratio,{mean / downside:.6f}",
    ]
equity = [f"{time},{value:.2f}" for time, value in closes.items()]
for name, rows in {"trades": trades, "equity": equity, "measures": measures}.items():
    Path(sys.argv[2], name + ".expected").write_text("\n".join(rows) + "\n")
