"""The Strategy base class and its event types. The same strategy runs in backtests and live trading.

    from bourse_client import Strategy

    class Dip(Strategy):
        fall = 0.002                                  # a parameter

        def on_bar(self, bar):
            self.target(bar.symbol, 100 if bar.close < bar.open * (1 - self.fall) else 0)

Prices and quantities arrive as numbers, and times as microseconds since the Unix epoch.
"""

from __future__ import annotations

import heapq
import inspect
import numbers
import sys
import types
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import ROUND_CEILING, ROUND_DOWN, ROUND_FLOOR, ROUND_HALF_EVEN, Decimal
from pathlib import Path
from typing import Any, NamedTuple, Protocol, Union

from .client import _EPOCH, Json, Side, _given

Amount = Union[float, int, Decimal, str]
Event = list[Any]

BAR_SECONDS = {"1s": 1, "1m": 60, "5m": 300, "1h": 3_600, "1d": 86_400, "1w": 604_800, "1mo": 2_592_000}
NEVER = 2**63 - 1
_PRICES = ("price", "stopPrice", "stopLimitPrice", "trailingDistance", "takeProfitPrice", "stopLossPrice",
           "stopLossLimitPrice")
_QUANTITIES = ("quantity", "displayQuantity", "minimumQuantity")
_SHORTEST_TIMER = 0.001


class Bar(NamedTuple):
    """A completed bar from `start` (inclusive) to `end` (exclusive). Intervals without trades produce no bar."""

    symbol: str
    start: int
    end: int
    open: float
    high: float
    low: float
    close: float
    volume: float


class Trade(NamedTuple):
    """A public trade. `aggressor` is "buy", "sell", "auction", or None if the input file does not provide it."""

    symbol: str
    time: int
    price: float
    quantity: float
    aggressor: str | None


class Book(NamedTuple):
    """The top of the order book, excluding your orders. Levels are [price, quantity], best first. Sides can be empty.
    """

    symbol: str
    time: int
    bids: list[list[float]]
    asks: list[list[float]]


class Signal(NamedTuple):
    """A signal: `engine` classified the instrument as `name`."""

    symbol: str
    time: int
    engine: str
    name: str
    strength: int


class News(NamedTuple):
    """A news headline. `symbols` is empty for market-wide news."""

    symbols: list[str]
    time: int
    headline: str


class Fill(NamedTuple):
    """A fill of one of the strategy's orders. `remaining` is the quantity that is still open."""

    order: str
    symbol: str
    time: int
    side: Side
    price: float
    quantity: float
    fee: float
    remaining: float
    maker: bool


class OrderEvent(NamedTuple):
    """`event` is accepted, replaced, triggered, cancelled, rejected or change-rejected."""

    order: str
    symbol: str
    time: int
    event: str
    reason: str


@dataclass
class Order:
    """An in-flight or open order. `quantity` is the unfilled quantity.

    `cancelling` is True while a cancel request is awaiting confirmation.
    """

    id: str
    symbol: str
    side: Side
    quantity: float
    price: float | None
    stop_price: float | None
    cancelling: bool = False


class Market(Protocol):
    """Where a strategy trades."""

    def send(self, command: list[Any]) -> None:
        """Takes ["place", order], ["replace", id, fields], ["cancel", id] or ["cancel-all", symbol].

        ["target", order, position] cancels earlier targets, resizes the market order to reach the position, and places
        as much of it as the account can afford.
        """

    def money(self) -> tuple[float, float]:
        """Returns the account's (cash, equity)."""

    def worth(self, symbol: str) -> float:
        """What one share or contract is worth in the account's currency, or 0 before its first price."""


class Strategy:
    """The base class for strategies. Override the `on_` callbacks, which are called one at a time in event order.

    Numeric, boolean and string class attributes are parameters, as are `__init__` arguments with defaults of those
    types. Set them with `Dip(fall=0.01)` or `--param fall=0.01`.
    """

    symbols: Sequence[str] = ()
    """The symbols to subscribe to, or empty for all. Holds the resolved list by the time `on_start` is called."""

    bars: str = ""
    """The bar interval: 1s, 1m, 5m, 1h, 1d, 1w or 1mo. Defaults to the input file's interval, or 1m."""

    depth: int = 5
    """Price levels per side for `on_book`, up to 50. A live server requires a login for more than 5."""

    _runtime: StrategyRuntime

    def __init__(self, **parameters: Any) -> None:
        _set_parameters(self, parameters)

    def on_start(self) -> None:
        """Called before the first event. Set up your state and timers here."""

    def on_bar(self, bar: Bar) -> None:
        """Called when a bar closes. `prices` already includes every bar that closed at the same time."""

    def on_trade(self, trade: Trade) -> None:
        """Called for each public trade, including your own."""

    def on_book(self, book: Book) -> None:
        """Called when the top of the book changes. The book excludes your own orders, which are in `orders`."""

    def on_signal(self, signal: Signal) -> None:
        """Called when an engine emits a signal."""

    def on_news(self, news: News) -> None:
        """Called for each news headline."""

    def on_fill(self, fill: Fill) -> None:
        """Called when one of your orders is fully or partially filled. `position` already includes the fill."""

    def on_order(self, event: OrderEvent) -> None:
        """Called for order events other than fills, including rejections."""

    def on_timer(self, name: str) -> None:
        """Called when a timer set with `after` or `every` fires."""

    def on_stop(self) -> None:
        """Called after the last event. You can still send orders here in live trading, but not in a backtest."""

    @property
    def time(self) -> int:
        """Market time in epoch microseconds. Use this instead of the system clock, which backtests do not follow."""
        return self._runtime.time

    @property
    def now(self) -> datetime:
        """The current market time in UTC."""
        return _EPOCH + timedelta(microseconds=self._runtime.time)

    @property
    def prices(self) -> Mapping[str, float]:
        """The latest bar close or trade price delivered to the strategy, by symbol."""
        return self._runtime.prices

    @property
    def orders(self) -> Mapping[str, Order]:
        """Your in-flight and open orders, by ID."""
        return self._runtime.orders

    @property
    def cash(self) -> float:
        """The account's cash balance, including funds held for open orders."""
        return self._runtime.market.money()[0]

    @property
    def equity(self) -> float:
        """The cash plus the value of all positions."""
        return self._runtime.market.money()[1]

    def position(self, symbol: str) -> float:
        """Returns the position size, which is negative for a short position."""
        return float(self._runtime.positions.get(symbol, 0))

    def buy(self, symbol: str, quantity: Amount | None = None, price: Amount | None = None, **fields: Any) -> str:
        """Places a market buy, or a limit buy if `price` is given, and returns the order ID.

        `fields` takes any other POST /v1/order field, such as `stopLossPrice`. Floats are rounded: quantities down to
        the lot size, the limit price to the less aggressive tick, and other prices to the nearest tick. Other types are
        not rounded. Orders are asynchronous, so `on_fill` and `on_order` report the outcome. Raises ValueError for an
        unknown symbol or an invalid number.
        """
        return self._runtime.place(symbol, "buy", _given(quantity=quantity, price=price, **fields))

    def sell(self, symbol: str, quantity: Amount | None = None, price: Amount | None = None, **fields: Any) -> str:
        """Like `buy`, but sells. Any quantity beyond the position is sold short, unless `sellShort` is False."""
        return self._runtime.place(symbol, "sell", _given(quantity=quantity, price=price, **fields))

    def target(self, symbol: str, position: Amount | None = None, *, weight: float | None = None) -> str | None:
        """Trades to a target position with a market order, replacing the unfilled remainder of the previous target.

        Pass either `position`, a quantity, or `weight`, a fraction of equity: -0.5 is a short position worth half the
        equity. Open market orders from `buy` and `sell` are kept and count toward the target. The order is reduced if
        the account cannot afford all of it. Returns the order ID, or None if no order is needed.
        """
        if (position is None) == (weight is None):
            raise ValueError(f"target requires either a position or a weight, but got {position!r} and {weight!r}")
        runtime = self._runtime
        return runtime.target(symbol, runtime.weighed(symbol, weight, self.equity) if position is None else position)

    def rebalance(self, weights: Mapping[str, float]) -> None:
        """Trades each symbol to its target weight, and closes positions in all other subscribed symbols.

        Orders that reduce a position are sent first, so that their proceeds fund the others.
        """
        runtime, equity = self._runtime, self.equity
        wanted = {symbol: Decimal(0) for symbol in self.symbols
                  if self.position(symbol) or runtime.market_orders(symbol)}
        wanted.update((symbol, runtime.weighed(symbol, weight, equity)) for symbol, weight in weights.items())
        for symbol in sorted(wanted, key=lambda each: abs(wanted[each]) > abs(runtime.expected(each))):
            runtime.target(symbol, wanted[symbol])

    def replace(self, order: str, quantity: Amount | None = None, price: Amount | None = None, **fields: Any) -> None:
        """Modifies an open order. Omitted fields are unchanged. `quantity` is the new total, including fills."""
        self._runtime.change("replace", order, _given(quantity=quantity, price=price, **fields))

    def cancel(self, order: str) -> None:
        """Requests a cancel. The order can still fill until `on_order` confirms it. Ignored for a closed order."""
        self._runtime.change("cancel", order, None)

    def cancel_all(self, symbol: str | None = None) -> None:
        """Cancels all of the account's open orders, optionally in one instrument only."""
        if symbol is not None:
            self._runtime.steps(symbol)
        self._runtime.market.send(["cancel-all", symbol])
        for order in self.orders.values():
            order.cancelling |= symbol in (None, order.symbol)

    def after(self, seconds: float | None, name: str = "") -> None:
        """Calls `on_timer(name)` once after `seconds`, replacing any timer with that name. None cancels the timer."""
        self._runtime.set_timer(name, seconds, repeats=False)

    def every(self, seconds: float, name: str = "") -> None:
        """Calls `on_timer(name)` every `seconds` of market time, even while the market is closed."""
        self._runtime.set_timer(name, seconds, repeats=True)

    def stop(self) -> None:
        """Stops the run after the current event."""
        self._runtime.stopped = True


class _All(tuple[str, ...]):
    """Marks symbols that were filled in because the strategy named none, so that its next run follows all again."""


class StrategyRuntime:
    """What a strategy knows of its account and its timers. A market passes its events through it."""

    warnings = 10  # The number of rejections to print.

    def __init__(self, strategy: Strategy, market: Market, time: int, instruments: Iterable[Json],
                 prefix: str = "") -> None:
        self.strategy, self.market, self.time = strategy, market, time
        self.prices: dict[str, float] = {}
        self.positions: dict[str, Decimal] = {}
        self.orders: dict[str, Order] = {}
        self.stopped = False
        self.wake = NEVER
        self.rejected = 0
        self._steps = {each["symbol"]: (Decimal(each["tickSize"]), Decimal(each["lotSize"])) for each in instruments}
        self._timers: list[tuple[int, str, int]] = []
        self._prefix, self._placed = prefix, 0
        strategy._runtime = self

    def __getstate__(self) -> Json:
        return {name: value for name, value in vars(self).items() if name != "market"}

    def start(self, symbols: Sequence[str]) -> None:
        """Starts the strategy, which follows these symbols, or all if there is none."""
        strategy = self.strategy
        strategy.symbols = tuple(symbols) or _All(self._steps)
        before = subscription(strategy)
        strategy.on_start()
        for name, value in subscription(strategy).items():
            if value != before[name]:
                raise ValueError(f"{name}: cannot be changed in on_start; set it in the class or in __init__")

    def steps(self, symbol: str) -> tuple[Decimal, Decimal]:
        """The tick and the lot of an instrument."""
        if symbol not in self._steps:
            raise ValueError(f"symbol must be one of {_some(self._steps)}, but is {symbol!r}")
        return self._steps[symbol]

    def place(self, symbol: str, side: Side, fields: Json, target: Decimal | None = None) -> str:
        """Sends an order, and notes it."""
        self._placed += 1
        order = {"clientOrderId": f"{self._prefix}{self._placed}", "orderType": _order_type(fields),
                 **self._exact(symbol, side, fields), "symbol": symbol, "side": side}
        is_exit = order.get("reduceOnly") or order.get("closePosition")
        if side == "buy" and order["orderType"] == "stop" and "price" not in order and not is_exit:
            raise ValueError("price: a buy stop requires a maximum price, unless it is reduceOnly")
        name = str(order["clientOrderId"])
        if name in self.orders:
            raise ValueError(f"clientOrderId must be unused, but an open order has {name!r}")
        position = self.positions.get(symbol, 0)
        closable = max(0, position if side == "sell" else -position)
        quantity = _decimal("quantity", order.get("quantity", closable if order.get("closePosition") else 0))
        if side == "sell" and not is_exit:
            has_bracket = "takeProfitPrice" in order or "stopLossPrice" in order
            if has_bracket or "amount" in order or quantity + self.offered(symbol) > position:
                order.setdefault("sellShort", True)
            elif order["orderType"] in ("stop", "stop-limit") and not order.get("sellShort"):
                order.setdefault("reduceOnly", True)  # Or it would keep its shares from a later sale.
        price, stop = (None if field not in order else float(order[field]) for field in ("price", "stopPrice"))
        if stop is None and order["orderType"] == "stop":
            stop = 0.0  # The exchange sets the stop price of a trailing stop.
        self.orders[name] = Order(name, symbol, side, float(quantity), price, stop)
        self.market.send(["place", order] if target is None else ["target", order, format(target, "f")])
        return name

    def offered(self, symbol: str) -> Decimal:
        """The quantity of the open sells that the strategy has not cancelled."""
        return sum((_decimal("quantity", each.quantity) for each in self.orders.values()
                    if each.symbol == symbol and each.side == "sell" and not each.cancelling), Decimal(0))

    def market_orders(self, symbol: str) -> list[Order]:
        """The market orders that are in flight or open."""
        return [order for order in self.orders.values()
                if order.symbol == symbol and order.price is None and order.stop_price is None]

    def expected(self, symbol: str) -> Decimal:
        """The position once the market orders that are on their way have traded."""
        return self.positions.get(symbol, Decimal(0)) + _net(self.market_orders(symbol))

    def weighed(self, symbol: str, weight: Any, equity: float) -> Decimal:
        """The position in whole lots that is worth a part of the equity."""
        value, lot = _decimal("weight", _float(weight)) * _decimal("equity", max(0.0, equity)), self.steps(symbol)[1]
        if not value:
            return value
        worth = _decimal("price", self.market.worth(symbol))
        if not worth:
            raise ValueError(f"weight must be 0 for {symbol}, which has no price yet, but is {weight!r}")
        return _rounded(value / worth, lot, ROUND_DOWN)

    def target(self, symbol: str, position: Amount) -> str | None:
        """Sends the market order that is needed to reach a position."""
        position = _float(position)
        wanted, expected, lot = _decimal("position", position), self.expected(symbol), self.steps(symbol)[1]
        if isinstance(position, float):
            # A first position below one lot stays as it is, so that its rejection says why nothing has traded.
            wanted = _rounded(wanted, lot, ROUND_DOWN) or (Decimal(0) if expected else wanted)
        # The market corrects this estimate. An order that is being cancelled may or may not trade.
        missing = wanted - expected or _net(order for order in self.market_orders(symbol) if order.cancelling)
        if expected % lot:  # A fee in the base asset has left a fraction of a lot, which cannot be traded.
            missing = _rounded(missing, lot, ROUND_DOWN)
        side: Side = "buy" if missing > 0 else "sell"
        return self.place(symbol, side, {"quantity": abs(missing)}, wanted) if missing else None

    def change(self, kind: str, name: str, fields: Json | None) -> None:
        """Sends a change, unless the strategy was told that the order has ended."""
        if not isinstance(name, str):
            raise ValueError(f"order must be an ID returned by buy or sell, but is {name!r}")
        order = self.orders.get(name)
        if order:
            terms = [] if fields is None else [self._exact(order.symbol, order.side, fields)]
            order.cancelling |= fields is None
            self.market.send([kind, name, *terms])

    def _exact(self, symbol: str, side: Side, fields: Json) -> Json:
        tick, lot = self.steps(symbol)
        exact = {name: _float(value) for name, value in fields.items()}
        for name, value in exact.items():
            if name in _PRICES or name in _QUANTITIES or name in ("amount", "funds"):
                number = _decimal(name, value)
                if isinstance(value, float) and name in _QUANTITIES:
                    number = _rounded(number, lot, ROUND_FLOOR) or number
                elif isinstance(value, float) and name in _PRICES:
                    safe = ROUND_FLOOR if side == "buy" else ROUND_CEILING
                    number = _rounded(number, tick, safe if name == "price" else ROUND_HALF_EVEN)
                elif isinstance(value, float):
                    number = _rounded(number, Decimal("0.01"), ROUND_FLOOR)
                exact[name] = format(number, "f")
        return exact

    def set_timer(self, name: str, seconds: float | None, repeats: bool) -> None:
        """Starts, replaces or ends a timer."""
        if seconds is not None and not _SHORTEST_TIMER <= seconds <= 1e10:
            raise ValueError(f"seconds must be from {_SHORTEST_TIMER} to 1e10, but is {seconds!r}")
        self._timers = [timer for timer in self._timers if timer[1] != name]
        if seconds is not None:
            micros = round(seconds * 1_000_000)
            self._timers.append((self.time + micros, name, micros if repeats else 0))
        heapq.heapify(self._timers)
        self.wake = self._timers[0][0] if self._timers else NEVER

    def note(self, events: Iterable[Event]) -> list[tuple[Callable[[Any], None], Any]]:
        """Applies events to prices, positions and orders, and returns the calls that tell the strategy of them."""
        strategy = self.strategy
        calls: list[tuple[Callable[[Any], None], Any]] = []
        for kind, *fields in events:
            if kind == "trade":
                self.prices[fields[0]] = fields[2]
                calls.append((strategy.on_trade, _new(Trade, fields)))
            elif kind == "book":
                calls.append((strategy.on_book, _new(Book, fields)))
            elif kind == "bar":
                self.prices[fields[0]] = fields[6]
                calls.append((strategy.on_bar, _new(Bar, fields)))
            elif kind == "position":
                self.positions[fields[0]] = Decimal(fields[1])
            elif kind == "fill":
                calls.append((strategy.on_fill, self._filled(Fill(*fields))))
            elif kind == "order":
                calls.append((strategy.on_order, self._changed(OrderEvent(*fields[:5]), fields[5:])))
            elif kind == "signal":
                calls.append((strategy.on_signal, Signal(*fields)))
            elif kind == "news":
                calls.append((strategy.on_news, News(*fields)))
        return calls

    def deliver(self, time: int, events: Iterable[Event]) -> None:
        """Notes all events of a moment, and only then tells the strategy. Timers that are due come last."""
        self.time = time
        for method, event in self.note(events):
            if not self.stopped:
                method(event)
        while self.wake <= time and not self.stopped:
            due, name, period = heapq.heappop(self._timers)
            if period:  # A timer that is late, as after a sleep of the computer, does not catch up.
                heapq.heappush(self._timers, (due + ((time - due) // period + 1) * period, name, period))
            self.wake = self._timers[0][0] if self._timers else NEVER
            self.strategy.on_timer(name)

    def _filled(self, fill: Fill) -> Fill:
        if not fill.remaining:
            self.orders.pop(fill.order, None)
        elif fill.order in self.orders:
            self.orders[fill.order].quantity = fill.remaining
        return fill

    def _changed(self, event: OrderEvent, terms: list[Any]) -> OrderEvent:
        if terms:
            known = self.orders.get(event.order)
            self.orders[event.order] = Order(event.order, event.symbol, *terms)
            self.orders[event.order].cancelling = bool(known and known.cancelling)
        elif event.event == "change-rejected" and event.order in self.orders:
            self.orders[event.order].cancelling = False
        elif event.event in ("cancelled", "rejected"):
            self.orders.pop(event.order, None)
        if event.event.endswith("rejected") and event.reason != "before-the-start":
            self.rejected += 1
            if self.rejected <= self.warnings:
                more = " Further rejections are not printed." if self.rejected == self.warnings else ""
                print(f"{self.strategy.now:%Y-%m-%d %H:%M:%S} order {event.order} in {event.symbol} {event.event}:"
                      f" {event.reason}{more}", file=sys.stderr)
        return event


_new: Callable[..., Any] = tuple.__new__


def subscription(strategy: Strategy) -> Json:
    """The events that a strategy subscribes to: only those for which it overrides a method."""
    if strategy.bars and strategy.bars not in BAR_SECONDS:
        raise ValueError(f"bars must be one of {', '.join(BAR_SECONDS)}, but is {strategy.bars!r}")
    if not 1 <= strategy.depth <= 50:
        raise ValueError(f"depth must be from 1 to 50, but is {strategy.depth!r}")
    known = [name for name in vars(Strategy) if name.startswith("on_")]
    for name in dir(type(strategy)):
        if name.startswith("on_") and name not in known and callable(getattr(type(strategy), name)):
            raise ValueError(f"{name} would never be called, expected one of {', '.join(known)}")
    events = [kind for kind in ("bar", "trade", "book", "signal", "news")
              if getattr(type(strategy), "on_" + kind) is not getattr(Strategy, "on_" + kind)]
    symbols = [strategy.symbols] if isinstance(strategy.symbols, str) else list(strategy.symbols)
    symbols = [] if isinstance(strategy.symbols, _All) else symbols
    return {"symbols": symbols, "bars": strategy.bars, "depth": strategy.depth, "events": events}


def load(file: str | Path, parameters: Mapping[str, str]) -> Strategy:
    """Makes the one strategy of a file, which can import its neighbours. Each parameter gets the type of its default."""
    sys.path.insert(0, str(Path(file).resolve().parent))
    module = sys.modules["__strategy__"] = types.ModuleType("__strategy__")
    module.__file__ = str(file)
    exec(compile(Path(file).read_bytes(), file, "exec", dont_inherit=True), vars(module))
    found = {each for each in vars(module).values()
             if inspect.isclass(each) and issubclass(each, Strategy) and each.__module__ == module.__name__}
    final = [each for each in found if not found.intersection(each.__subclasses__())]
    if len(final) != 1:
        raise ValueError(f"{file} must define exactly one Strategy subclass, but defines {len(final)}")
    # The parameters are there before the class's own __init__ runs.
    strategy: Strategy = final[0].__new__(final[0])
    defaults, arguments = _parameters(strategy), _arguments(strategy)
    given = {name: _parsed(name, text, defaults.get(name, "")) for name, text in parameters.items()}
    _set_parameters(strategy, given)
    final[0].__init__(strategy, **{name: value for name, value in given.items() if name in arguments})
    for name, value in given.items():
        if name not in arguments and getattr(strategy, name) != value:
            raise ValueError(f"{name}: __init__ overwrote the parameter value {value!r}")
    return strategy


def _arguments(strategy: Strategy) -> Json:
    return {name: each.default for name, each in inspect.signature(type(strategy).__init__).parameters.items()}


def _parameters(strategy: Strategy) -> Json:
    values = {name: getattr(type(strategy), name) for name in dir(type(strategy)) if not name.startswith("_")}
    return {name: value for name, value in [*values.items(), *_arguments(strategy).items()]
            if isinstance(value, (int, float, str, Decimal))}


def _set_parameters(strategy: Strategy, given: Json) -> None:
    allowed = _parameters(strategy)
    for name, value in given.items():
        if name not in allowed and name != "symbols":
            raise ValueError(f"parameter must be one of {', '.join(allowed)}, but is {name!r}")
        setattr(strategy, name, value)


def _parsed(name: str, text: str, default: Any) -> Any:
    try:
        return {"true": True, "false": False}[text.lower()] if isinstance(default, bool) else type(default)(text)
    except (KeyError, ValueError, ArithmeticError):
        raise ValueError(f"{name} must be a value like {default!r}, but is {text!r}") from None


def _net(orders: Iterable[Order]) -> Decimal:
    return sum((_decimal("quantity", each.quantity) * (1 if each.side == "buy" else -1) for each in orders), Decimal(0))


def _order_type(fields: Json) -> str:
    if any(name in fields for name in ("stopPrice", "trailingDistance", "trailingBps")):
        return "stop-limit" if "price" in fields else "stop"
    return "limit" if "price" in fields else "market"


def _float(value: Any) -> Any:
    """Converts a numpy float such as float32 via its text, so that 0.1 stays 0.1."""
    return float(str(value)) if isinstance(value, numbers.Real) and not isinstance(value, (float, numbers.Rational)) else value


def _decimal(name: str, value: Any) -> Decimal:
    """Converts to Decimal. A float is rounded to 15 digits, so that 0.1 + 0.2 is 0.3."""
    try:
        number = (Decimal(f"{value:.15g}") if isinstance(value, float)
                  else Decimal(int(value) if isinstance(value, numbers.Integral) else value))
        if number.is_finite() and not isinstance(value, bool):
            return number
    except (ArithmeticError, TypeError, ValueError):
        pass
    raise ValueError(f"{name} must be a number, but is {value!r}")


def _rounded(number: Decimal, step: Decimal, rounding: str) -> Decimal:
    return (number / step).to_integral_value(rounding) * step


def _some(names: Iterable[str]) -> str:
    ordered = sorted(names)
    return ", ".join(ordered[:10]) + (f" and {len(ordered) - 10} more" if len(ordered) > 10 else "")
