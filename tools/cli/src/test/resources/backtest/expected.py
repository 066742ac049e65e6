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
cash, held, last, spent = CASH, dict.fromkeys(symbols, 0), {}, dict.fromkeys(symbols, 0)
trades, trips, curve, closes = [], [], [CASH], {ticks[0][0] // DAY * DAY: CASH}
prices, sent = {each: [] for each in symbols}, {each: [] for each in symbols}
direction, wanted, due = (dict.fromkeys(symbols, 0) for _ in range(3))
fills = []


def equity_now():
    return cash + sum(held[each] * last[each] for each in last)


def fee_of(price):
    return price * Decimal("0.00025") + Decimal("0.003")


def fill(time, symbol, price, size):
    """Trades what is still wanted, as far as the equity covers all positions and the size allows."""
    global cash
    step = 1 if wanted[symbol] > 0 else -1
    slippage = (price * Decimal("0.00015")).quantize(CENT, ROUND_UP)
    others = sum(abs(held[each] * last[each]) for each in last if each != symbol)
    affordable = int((equity_now() - others - step * held[symbol] * price) / (price + slippage + fee_of(price)))
    wanted[symbol] = step * min(abs(wanted[symbol]), max(affordable, -step * held[symbol], 0))
    quantity = min(abs(wanted[symbol]), size)
    if quantity == 0:
        return
    paid = price + step * slippage
    before, due[symbol] = due[symbol], due[symbol] + quantity * fee_of(paid)
    fee = due[symbol].quantize(CENT, ROUND_DOWN) - before.quantize(CENT, ROUND_DOWN)
    for _ in range(quantity):
        held[symbol] += step
        spent[symbol] += step * paid + fee / quantity
        if held[symbol] == 0:
            trips.append(round(-spent[symbol], 12))
            spent[symbol] = 0
    wanted[symbol] -= step * quantity
    cash -= step * quantity * paid + fee
    curve.append(equity_now())
    fills.append((quantity, paid, fee))
    trades.append(f"{time},{symbol},{quantity},{paid:.2f},{fee},{held[symbol]}")


for time, symbol, price, size in ticks:
    while sent[symbol] and sent[symbol][0][0] + 250 < time:
        wanted[symbol], due[symbol] = sent[symbol].pop(0)[1] - held[symbol], Decimal(0)
    last[symbol] = price
    curve.append(equity_now())
    if wanted[symbol]:
        fill(time, symbol, price, size)
    if len(prices[symbol]) >= 20:
        now = (price > max(prices[symbol][-20:])) - (price < min(prices[symbol][-20:]))
        if now != direction[symbol]:
            direction[symbol] = now
            sent[symbol].append((time, now * int(equity_now() / len(symbols) / price)))
    prices[symbol].append(price)
    closes[time // DAY * DAY + DAY] = curve[-1]

peak = CASH
falls = [((peak := max(peak, equity)) - equity, peak) for equity in curve]
days = [float(equity) for equity in closes.values()]
returns = [after / before - 1 for before, after in zip(days, days[1:])]
wins = [trip for trip in trips if trip > 0]
measures = [
    f"net_profit,{curve[-1] - CASH:.2f}",
    f"fees,{sum(fee for _, _, fee in fills)}",
    f"turnover,{sum(quantity * price for quantity, price, _ in fills):.2f}",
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
