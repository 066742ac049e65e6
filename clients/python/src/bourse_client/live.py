"""Runs a strategy against a live Bourse server over REST and WebSocket."""

from __future__ import annotations

import copy
import http.client
import queue
import secrets
import sys
import threading
import time
from collections.abc import Iterable, Iterator
from decimal import Decimal
from typing import Any

from .client import Bourse, Json, Problem, _Backoff, _given, _problem, _Stream
from .own_orders import OwnOrders
from .strategy import BAR_SECONDS, NEVER, Event, Strategy, StrategyRuntime, _some, subscription

_WAITING_EVENTS = 10_000
# Seconds to wait for all bars that close at the same time, so that the strategy gets them together.
_BARS_TOGETHER = 0.1
# Seconds for which cash and equity are cached, since they need an API call. An order event clears the cache.
_MONEY_KEPT = 1.0
# The error for changing an order that has already ended. It is ignored, because the order's last event reports the end.
_ENDED = "unknown-order"
# The errors for an order that is too large for the account. A target then gets smaller, to within one part in so many.
_UNAFFORDABLE = ("insufficient-funds", "insufficient-margin", "credit-limit", "nothing-to-borrow")
_TARGET_PRECISION = 2_000
_SANDBOX_CLOCK = "/v1/sandbox/clock"
# Seconds between two readings of a sandbox's clock outside a step.
_CLOCK_POLL = 0.02


def trade(strategy: Strategy, bourse: Bourse) -> None:
    """Trades on the client's account until the strategy stops, raises an exception or is interrupted.

    Open orders are not cancelled on exit. In a sandbox, the strategy runs on market time, and every step after
    `on_start` waits for the strategy.
    """
    _LiveMarket(strategy, bourse).run()


class _LiveMarket:
    def __init__(self, strategy: Strategy, bourse: Bourse) -> None:
        self._bourse, self._wanted = bourse, subscription(strategy)
        self._instruments = {each["symbol"]: each for each in bourse.instruments()}
        for symbol in self._wanted["symbols"]:
            if symbol not in self._instruments:
                raise ValueError(f"symbol must be one of {_some(self._instruments)}, but is {symbol!r}")
        self._events: queue.Queue[Event | BaseException] = queue.Queue(_WAITING_EVENTS)
        self._refusals: list[Event] = []
        self._books: dict[str, Json] = {}
        self._books_lock = threading.Lock()
        self._own = OwnOrders(0)
        self._public_books: dict[str, Json] = {}
        self._unchecked: set[str] = set()
        self._shown: dict[str, list[Any]] = {}
        self._money: tuple[float, tuple[float, float]] | None = None
        self._ended = False
        self._targets: set[str] = set()
        self._clock: _Stream | None = None
        self._stepping = self._has_sent = False
        self._sequence = self._started = 0
        self._latest: dict[tuple[str, str], int] = {}
        self._runtime = StrategyRuntime(strategy, self, _now(), self._instruments.values(), secrets.token_hex(6) + "-")

    def run(self) -> None:
        runtime, patterns = self._runtime, self._wanted["symbols"] or ["*"]
        account = self._bourse.call("GET", "/v1/account")
        streams = {"order": self._order_events(account["sequence"]), "trade": self._trades(patterns),
                   "book": self._book_changes(patterns), "bar": self._bars(patterns),
                   "signal": self._signals(patterns), "news": self._news(patterns)}
        self._own, opened = OwnOrders(account["sequence"]), []
        for order in self._bourse._all("/v1/orders", "orders"):
            self._own.opened(_name(order, order["id"]), order)
            opened.append(_terms(_name(order, order["id"]), order["creationTime"], "accepted", order))
        runtime.note([*self._positions(account["balances"]), *opened])
        for kind in ["order", *self._wanted["events"]]:
            threading.Thread(target=self._pump, args=[streams[kind]], daemon=True).start()
        try:
            self._sequence = account["sequence"]
            self._join_sandbox()
            runtime.start(self._wanted["symbols"])
            try:
                while not runtime.stopped:
                    if self._clock:
                        self._sandbox_turn(self._clock)
                    else:
                        events = self._next(min(1.0, (runtime.wake - _now()) / 1e6))
                        runtime.deliver(max(runtime.time, _now()), events)
            except KeyboardInterrupt:
                pass
            runtime.strategy.on_stop()
        finally:
            self._ended = True
            if self._clock:
                self._clock.close()

    def _join_sandbox(self) -> None:
        headers, events = self._bourse._authorisation("GET", _SANDBOX_CLOCK, b""), self._wanted["events"]
        try:
            self._clock = _Stream(self._bourse._url, _SANDBOX_CLOCK, headers)
        except (Problem, ConnectionError):
            return  # Only a sandbox has this endpoint.
        bars = (self._wanted["bars"] or "1m") if "bar" in events else None
        turn = self._ask(self._clock, symbols=self._wanted["symbols"] or None, bars=bars, trades="trade" in events)
        self._runtime.time = self._started = turn["time"]

    def _ask(self, clock: _Stream, **request: Any) -> Json:
        try:
            clock.send(_given(after=self._sequence, **request))
            turn = next(iter(clock))
        except OSError as broken:
            raise Problem(0, "connection-lost", "The sandbox has stopped") from broken
        if "error" in turn:
            raise Problem(503, "unavailable", turn["error"])
        self._stepping = turn["stepping"]
        return turn

    def _sandbox_turn(self, clock: _Stream) -> None:
        """Delivers one moment. A step is paused from the response until the next request."""
        runtime = self._runtime
        events = [] if self._stepping else self._next(_CLOCK_POLL)
        wake = runtime.time if self._has_sent else runtime.wake
        if {"book", "signal", "news"}.intersection(self._wanted["events"]):
            wake = min(wake, runtime.time + 1_000_000)  # These events do not stop a step.
        self._has_sent = False
        turn = self._ask(clock, wake=None if wake == NEVER else wake)
        if self._stepping:
            self._money = None
            bars = sorted(turn["bars"], key=lambda bar: (bar["start"], bar["symbol"]))
            trades = sorted(turn["trades"], key=lambda each: int(each["id"]))
            for event in [*map(self._account_event, turn["events"]), *map(_bar, bars), *map(_trade, trades)]:
                events += self._accept(event)
            events += self._next(0)
        runtime.deliver(turn["time"], events)

    def _pump(self, stream: Iterator[Event]) -> None:
        """Copies a stream into the queue. A full queue blocks the stream, so the server skips updates where it can."""
        try:
            for event in stream:
                while not self._ended:
                    try:
                        self._events.put(event, timeout=1)
                        break
                    except queue.Full:
                        pass
                else:
                    return
        except Exception as failure:
            self._events.put(failure)

    def _next(self, seconds: float) -> list[Event]:
        events, self._refusals = self._refusals, []
        end = time.monotonic() + (0 if events else seconds)
        closing = False
        while len(events) < _WAITING_EVENTS:
            try:
                event = self._events.get(timeout=max(0.0, end - time.monotonic()))
            except queue.Empty:
                break
            if isinstance(event, BaseException):
                raise event
            accepted = self._accept(event)
            events += accepted
            if not closing:
                closing = event[0] == "bar" and bool(accepted)
                end = time.monotonic() + (_BARS_TOGETHER if closing else 0)
        return events + self._books_of_others()

    def _accept(self, event: Event) -> list[Event]:
        """Returns the events for the strategy. Drops duplicates, since a sandbox's turns overlap with the streams."""
        kind = event[0]
        if kind == "account":
            if event[2]["sequence"] <= self._sequence:
                return []
            self._sequence, self._money = event[2]["sequence"], None
            if "orderId" in event[2] and "book" in self._wanted["events"]:
                self._own.note(_name(event[2], event[2]["orderId"]), event[2])
                self._unchecked.update(self._public_books.keys() & {event[2]["symbol"]})
            return list(event[1])
        if kind == "book":
            with self._books_lock:
                self._public_books[event[1]] = self._books.pop(event[1])
            self._unchecked.add(event[1])
            return []
        if kind in ("bar", "trade"):
            position = event[2] if kind == "bar" else event.pop()
            if position <= self._latest.get((kind, event[1]), -1) or (kind == "bar" and event[3] <= self._started):
                return []
            if kind == "bar" or self._clock:  # A restored exchange reuses trade ids.
                self._latest[kind, event[1]] = position
        return [event]

    def _time(self) -> int:
        return self._runtime.time if self._clock else _now()

    def _books_of_others(self) -> list[Event]:
        """The books in which the orders of the others have changed."""
        events = []
        for symbol in sorted(self._unchecked):
            book = self._public_books[symbol]
            if self._own.knows(book["sequence"]):
                self._unchecked.remove(symbol)
                sides = [self._own.others(symbol, book["sequence"], side, book[name])[:self._wanted["depth"]]
                         for side, name in (("buy", "bids"), ("sell", "asks"))]
                if sides != self._shown.get(symbol):
                    self._shown[symbol] = copy.deepcopy(sides)
                    events.append(["book", symbol, book["time"], *sides])
        return events

    def send(self, command: list[Any]) -> None:
        kind, subject = command[0], command[1]
        places = kind in ("place", "target")
        self._has_sent = True
        try:
            if kind == "place":
                self._place(self._short_if_needed(subject))
            elif kind == "target":
                if not self._target(subject, Decimal(command[2])):
                    return
            elif kind == "cancel-all":
                self._bourse.cancel_all(subject)
            elif kind == "cancel":
                self._bourse.cancel(_reference(subject))
            else:
                self._bourse.replace(_reference(subject), **command[2])
            if "book" in self._wanted["events"]:
                self._expect(kind, subject)
        except Problem as problem:
            # If nobody knows what became of a command, the strategy must not go on as if it had failed.
            if kind == "cancel-all" or problem.status in (0, 401, 504):
                raise
            if places or problem.code != _ENDED:
                order = self._runtime.orders[subject["clientOrderId"] if places else subject]
                event = "rejected" if places else "change-rejected"
                self._refusals.append(["order", order.id, order.symbol, self._time(), event, str(problem)])

    def _expect(self, kind: str, subject: Any) -> None:
        if kind == "cancel-all":
            for order in self._runtime.orders.values():
                if subject in (None, order.symbol):
                    self._own.expect(order.id, "cancelled")
        elif kind in ("cancel", "replace"):
            self._own.expect(subject, "cancelled" if kind == "cancel" else "replaced")
        else:
            self._own.expect(subject["clientOrderId"], "accepted")

    def _target(self, order: Json, position: Decimal) -> bool:
        """Replaces the earlier targets in the order's symbol. Returns False if there is nothing left to trade."""
        name, symbol = order["clientOrderId"], order["symbol"]
        earlier = [each.id for each in self._runtime.market_orders(symbol) if each.id != name]
        self._targets = self._targets.intersection(self._runtime.orders) | {name}
        for each in earlier:
            if each in self._targets:
                self._runtime.change("cancel", each, None)
        order = self._resized(order, position) if earlier else self._short_if_needed(order)
        if not Decimal(order["quantity"]):
            self._refusals.append(["order", name, symbol, self._time(), "cancelled", "target-reached"])
            return False
        self._place_affordable(order)
        return True

    def _resized(self, order: Json, position: Decimal) -> Json:
        """Asks the exchange what is missing, because the events of earlier market orders have not all arrived."""
        base = self._instruments[order["symbol"]]["base"]
        waiting = self._bourse._all("/v1/orders", "orders", symbol=order["symbol"])
        balances = [each for each in self._bourse.call("GET", "/v1/account")["balances"] if each["asset"] == base]
        missing = position - sum(map(_total, balances)) - sum(
            Decimal(each["remainingQuantity"]) * (1 if each["side"] == "buy" else -1)
            for each in waiting if each["orderType"] == "market")
        lot = self._runtime.steps(order["symbol"])[1]
        is_short = missing < 0 and -missing > sum(Decimal(each["available"]) for each in balances)
        return _given(**{**order, "side": "buy" if missing > 0 else "sell", "sellShort": is_short or None,
                         "quantity": format(abs(missing) // lot * lot, "f")})

    def _place_affordable(self, order: Json) -> None:
        """If the account cannot afford an order, dry runs find the most that it can."""
        try:
            return self._place(order)
        except Problem as problem:
            if problem.code not in _UNAFFORDABLE:
                raise
            lot = self._runtime.steps(order["symbol"])[1]
            accepted, refused = 0, int(Decimal(order["quantity"]) / lot)
            while refused - accepted > max(1, refused // _TARGET_PRECISION):
                lots = (accepted + refused) // 2
                fits = self._affords({**order, "quantity": format(lots * lot, "f")})
                accepted, refused = (lots, refused) if fits else (accepted, lots)
            if not accepted:
                raise
        self._place({**order, "quantity": format(accepted * lot, "f")})

    def _affords(self, order: Json) -> bool:
        preview = self._bourse.call("POST", "/v1/orders/preview", order, repeatable=True)
        return bool(preview["accepted"]) or preview["problem"]["code"] not in _UNAFFORDABLE

    def _place(self, order: Json) -> None:
        try:
            self._bourse.call("POST", "/v1/order", order, repeatable=True)
        except KeyboardInterrupt:
            # The order may be in flight, and a cancel from on_stop could overtake it. Its id makes resending it safe.
            try:
                self._bourse.call("POST", "/v1/order", order, repeatable=True)
            except Problem as problem:
                print(f"The interrupted order {order['clientOrderId']} is not confirmed: {problem}", file=sys.stderr)
            raise

    def _short_if_needed(self, order: Json) -> Json:
        """Drops `sellShort` if the position covers the sale: accounts that may not sell short cannot use the flag."""
        position = self._runtime.positions.get(order["symbol"], 0)
        has_bracket = "takeProfitPrice" in order or "stopLossPrice" in order
        covered = position > 0 and self._runtime.offered(order["symbol"]) <= position and not has_bracket
        return {name: value for name, value in order.items() if name != "sellShort" or not covered}

    def money(self) -> tuple[float, float]:
        if self._money is None or time.monotonic() > self._money[0]:
            traded = {self._instruments[symbol]["quote"] for symbol in self._wanted["symbols"] or self._instruments}
            if len(traded) != 1:
                raise ValueError(f"cash and equity require a single currency, but the symbols use {_some(traded)}")
            totals = [each for each in self._bourse.positions()["totals"] if each["asset"] in traded]
            if not totals:
                balances = self._bourse.call("GET", "/v1/account")["balances"]
                cash = sum(_total(each) for each in balances if each["asset"] in traded)
                totals = [{"cash": cash, "equity": cash}]
            self._money = time.monotonic() + _MONEY_KEPT, (float(totals[0]["cash"]), float(totals[0]["equity"]))
        return self._money[1]

    def worth(self, symbol: str) -> float:
        if symbol in self._runtime.prices:
            return self._runtime.prices[symbol]
        book = self._bourse.book(symbol, 1)
        best = [float(book[side][0]["price"]) for side in ("bids", "asks") if book[side]]
        return sum(best) / max(1, len(best))

    def _positions(self, balances: Iterable[Json]) -> list[Event]:
        totals = {each["asset"]: _total(each) for each in balances}
        return [["position", symbol, totals[each["base"]]] for symbol, each in self._instruments.items()
                if each["base"] in totals]

    def _order_events(self, sequence: int) -> Iterator[Event]:
        return map(self._account_event, self._bourse.events(after=sequence, balances=True))

    def _account_event(self, message: Json) -> Event:
        events, kind = self._positions(message.get("balances", [])), message["event"]
        name = _name(message, message.get("orderId", ""))
        if kind == "executed":
            numbers = [float(message[field]) for field in ("price", "quantity", "fee", "remainingQuantity")]
            numbers[2] += float(message.get("baseFee", 0)) * numbers[0]  # A strategy counts its fees in money.
            events.append(["fill", name, message["symbol"], message["time"], message["side"], *numbers,
                           message["liquidity"] == "maker"])
        elif kind in ("accepted", "replaced"):
            events.append(_terms(name, message["time"], kind, message))
        elif kind in ("triggered", "cancelled"):
            events.append(["order", name, message["symbol"], message["time"], kind, message.get("reason", "")])
        return ["account", events, message]

    def _trades(self, patterns: list[str]) -> Iterator[Event]:
        return map(_trade, self._bourse.subscribe("trades", *patterns, missed=lambda: _warn("trades")))

    def _signals(self, patterns: list[str]) -> Iterator[Event]:
        for each in self._bourse.subscribe("signals", *patterns, missed=lambda: _warn("signals")):
            yield ["signal", each["symbol"], each["time"], each["engine"], each["class"], each["strength"]]

    def _news(self, patterns: list[str]) -> Iterator[Event]:
        for each in self._bourse.subscribe("news", *patterns, missed=lambda: _warn("news")):
            yield ["news", each["symbols"], each["time"], each["headline"]]

    def _book_changes(self, patterns: list[str]) -> Iterator[Event]:
        """A strategy that is slow gets the newest book. Anybody may have 5 levels, which leaves room for own ones."""
        books: dict[str, dict[str, dict[str, str]]] = {}
        for message in self._market_data(patterns, channel="book", depth=max(5, self._wanted["depth"])):
            if message["type"] == "book":
                books[message["symbol"]] = {"bids": {}, "asks": {}}
            elif message["type"] != "change":
                continue
            symbol = message["symbol"]
            book = {"time": message["time"], "sequence": message["sequence"]}
            for side, levels in books[symbol].items():
                levels.update({level[0]: level[1] for level in message[side]})
                for price in [price for price, quantity in levels.items() if not float(quantity)]:
                    del levels[price]
                book[side] = dict(levels)
            with self._books_lock:
                announced = symbol in self._books
                self._books[symbol] = book
            if not announced:
                yield ["book", symbol]

    def _bars(self, patterns: list[str]) -> Iterator[Event]:
        seconds = BAR_SECONDS[self._wanted["bars"] or "1m"]
        for message in self._market_data(patterns, channel="candles", resolution=seconds):
            if message["type"] == "reconnected":
                _warn("bars")
            elif message["type"] == "candle" and message["complete"] and message["trades"]:
                # Daily and longer bars end by the market's calendar, so the current time is used as their end.
                is_intraday = seconds < BAR_SECONDS["1d"]
                end = message["start"] + seconds * 1_000_000 if is_intraday else self._time() // 10**6 * 10**6
                yield _bar({**message, "end": end})

    def _market_data(self, patterns: list[str], **channel: Any) -> Iterator[Json]:
        wait, interrupted = _Backoff(), False
        while True:
            try:
                with self._bourse._stream("/v1/marketdata/stream") as stream:
                    if channel.get("depth", 0) > 5 and not self._bourse._key:
                        stream.send({"type": "login", "token": self._bourse._token()})
                    for pattern in patterns:
                        stream.send({"type": "subscribe", "symbol": pattern, **channel})
                        time.sleep(0.025)  # The server takes 50 messages in a second.
                    for message in stream:
                        if message["type"] == "problem":
                            raise _problem(message["problem"]["status"], message["problem"])
                        wait.reset()
                        if interrupted:
                            yield {"type": "reconnected"}
                        interrupted = False
                        yield message
            except (OSError, http.client.HTTPException):
                interrupted = True
                wait.sleep()


def _bar(candle: Json) -> Event:
    prices = [float(candle[field]) for field in ("open", "high", "low", "close", "volume")]
    return ["bar", candle["symbol"], candle["start"], candle["end"], *prices]


def _trade(message: Json) -> Event:
    """The last item is the trade's id, which the strategy does not get."""
    return ["trade", message["symbol"], message["time"], float(message["price"]), float(message["quantity"]),
            message["aggressor"], int(message["id"])]


def _terms(name: str, moment: int, event: str, order: Json) -> Event:
    price, stop = (float(order[field]) if field in order else None for field in ("price", "stopPrice"))
    return ["order", name, order["symbol"], moment, event, order.get("reason", ""), order["side"],
            float(order.get("remainingQuantity") or order["quantity"]), price, stop]


def _name(order: Json, number: str) -> str:
    """Returns the client order id, or the exchange's id if there is none, as for the exit of a bracket."""
    return str(order.get("clientOrderId") or "#" + number)


def _reference(name: str) -> str:
    return name[1:] if name.startswith("#") else "client:" + name


def _total(balance: Json) -> Decimal:
    return Decimal(balance["available"]) + Decimal(balance["held"])


def _warn(events: str) -> None:
    print(f"Some {events} may be missing, because the connection dropped or the strategy is too slow.", file=sys.stderr)


def _now() -> int:
    return time.time_ns() // 1_000
