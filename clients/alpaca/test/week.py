"""A daily strategy trades from one Wednesday to the next. It takes its time from the clock call, and the sandbox steps ahead."""

from collections import Counter
from datetime import timedelta
from decimal import Decimal

from alpaca.data.enums import Adjustment
from alpaca.data.historical import StockHistoricalDataClient
from alpaca.data.requests import StockBarsRequest
from alpaca.data.timeframe import TimeFrame
from alpaca.trading.client import TradingClient
from alpaca.trading.requests import GetOrdersRequest, GetPortfolioHistoryRequest, MarketOrderRequest
from sandbox import KEYS, corporate_action, drive, own, token_of

# Dollars to hold of each stock, or to be short. It holds half as much while the trend is against it.
TARGETS = {"AAPL": 40_000, "MSFT": 20_000, "KO": -10_000}

trading = TradingClient(*KEYS)
stocks = StockHistoricalDataClient(*KEYS)


def wait_until(time):
    """Stands in for a sleep."""
    while (left := time - trading.get_clock().timestamp) > timedelta():
        drive("step", duration=f"{min(left.total_seconds(), 3_600) * 1_000:.0f}ms")


def rebalance(now):
    """Places market orders in the evening, which wait for the next open."""
    held = {position.symbol: int(position.qty) for position in trading.get_all_positions()}
    bars = stocks.get_stock_bars(StockBarsRequest(
        symbol_or_symbols=list(TARGETS), timeframe=TimeFrame.Day, start=now - timedelta(30), adjustment=Adjustment.ALL))
    for symbol, dollars in TARGETS.items():
        closes = [bar.close for bar in bars[symbol]]
        assert max(closes) < 2 * min(closes), f"the bars of {symbol} are not adjusted: {closes}"
        with_trend = (closes[-1] > sum(closes[-5:]) / 5) == (dollars > 0)
        change = int(dollars / closes[-1] / (1 if with_trend else 2)) - held.get(symbol, 0)
        # One share at least, so that an order waits through each night.
        side = "buy" if change > 0 else "sell"
        order = trading.submit_order(MarketOrderRequest(symbol=symbol, qty=abs(change) or 1, side=side, time_in_force="day"))
        assert order.status == "accepted", order


def trade_a_week():
    for _ in range(5):
        wait_until(trading.get_clock().next_close + timedelta(minutes=10))
        clock = trading.get_clock()
        assert not clock.is_open
        rebalance(clock.timestamp)
        wait_until(clock.next_open + timedelta(minutes=5))
        print(trading.get_clock().timestamp, trading.get_account().equity, flush=True)
    statuses = Counter(order.status.value for order in trading.get_orders(GetOrdersRequest(status="all")))
    assert statuses == {"filled": 15, "replaced": 1}, f"only the split replaces an order, but they are {statuses}"


def activities():
    """alpaca-py has no method for them."""
    found = []
    while page := trading.get("/account/activities", {"direction": "asc", "page_size": 7, "page_token": found[-1]["id"] if found else None}):
        found += page
    return found


def equal(what, alpaca, bourse):
    assert alpaca == bourse, f"{what}: {alpaca} at Alpaca's API, but {bourse} at Bourse's"


def compare_with_bourse():
    token = token_of("alice")
    positions = own("GET", "/v1/positions", token)
    total = next(each for each in positions["totals"] if each["asset"] == "USD")
    account = trading.get_account()
    equal("cash and equity", [Decimal(account.cash), Decimal(account.equity)], [Decimal(total["cash"]), Decimal(total["equity"])])
    equal(
        "positions",
        {each.symbol: [*map(Decimal, (each.qty, each.cost_basis, each.market_value, each.unrealized_pl))] for each in trading.get_all_positions()},
        {each["symbol"]: [Decimal(each[name]) for name in ("quantity", "cost", "value", "unrealisedProfit")]
         for each in positions["positions"] if each["symbol"] in TARGETS})

    rows = activities()
    fills = [row for row in rows if row["activity_type"] == "FILL"]
    events = own("GET", "/v1/events?limit=1000", token)["events"]
    equal(
        "fills",
        [(row["symbol"], row["side"].removesuffix("_short"), Decimal(row["qty"]), Decimal(row["price"])) for row in fills],
        [(each["symbol"], each["side"], Decimal(each["quantity"]), Decimal(each["price"])) for each in events if each["event"] == "executed"])
    equal(
        "dividends",
        {row["symbol"]: Decimal(row["net_amount"]) for row in rows if row["activity_type"] == "DIV"},
        {each["symbol"]: Decimal(each["dividends"]) for each in positions["positions"] if Decimal(each.get("dividends", 0))})

    # The activities alone must explain each balance.
    sums = Counter()
    for row in rows:
        if row["activity_type"] == "FILL":
            bought = Decimal(row["qty"]) * (1 if row["side"] == "buy" else -1)
            sums.update({row["symbol"]: bought, "USD": -bought * Decimal(row["price"])})
        else:
            sums["USD"] += Decimal(row["net_amount"])
            if row["activity_type"] in ("SPLIT", "JNLS"):
                sums[row["symbol"]] += Decimal(row["qty"])
    balances = {each["asset"]: Decimal(each["available"]) + Decimal(each["held"]) for each in own("GET", "/v1/account", token)["balances"]}
    equal("balances", dict(sums), {asset: balances[asset] for asset in sums})
    kinds = Counter(row["activity_type"] for row in rows)
    assert (kinds["SPLIT"], kinds["DIV"]) == (2, 2), kinds

    equity = trading.get_portfolio_history(GetPortfolioHistoryRequest(period="1W", timeframe="1D")).equity
    assert all(80_000 < each < 120_000 for each in equity), f"the split shows in the equity: {equity}"
    print(dict(kinds), dict(sums))


wednesday = trading.get_clock().timestamp.date()
corporate_action(symbol="AAPL", type="split", newShares=4, oldShares=1, exDate=str(wednesday + timedelta(5)))
corporate_action(symbol="KO", type="dividend", amount="0.51", exDate=str(wednesday + timedelta(2)))
corporate_action(symbol="MSFT", type="dividend", amount="0.83", exDate=str(wednesday + timedelta(6)))
trade_a_week()
compare_with_bourse()
