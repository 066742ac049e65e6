"""Takes an account's own orders out of the public books."""

from __future__ import annotations

import time
from collections import deque
from decimal import Decimal

from .client import Json

# Seconds for which a book waits for the event of an own command, and for which an outdated order is remembered.
_PATIENCE = 1.0
_MEMORY = 60.0


class OwnOrders:
    """Books and order events arrive on separate connections, so either can be ahead. Their sequences tell which.

    An order event that is ahead is not applied to an older book. A book that may be ahead of an own command waits.
    """

    def __init__(self, sequence: int) -> None:
        self._sequence = sequence
        self._orders: dict[str, Json] = {}
        # For each event: its sequence, when it arrived, and the name and the state of its order before it.
        self._undo: deque[tuple[int, float, str, Json | None]] = deque()
        self._awaited: dict[tuple[str, str], float] = {}

    def expect(self, name: str, event: str) -> None:
        """The exchange has accepted a command, which will give an order this event."""
        self._awaited[name, event] = time.monotonic() + _PATIENCE

    def opened(self, name: str, order: Json) -> None:
        """Notes an order that was open at the start."""
        self._orders[name] = _refilled(order)

    def note(self, name: str, message: Json) -> None:
        """Applies an event of an order."""
        before, kind, now = self._orders.pop(name, None), message["event"], time.monotonic()
        after = before
        if kind == "accepted":
            after = _refilled(message)
        elif kind == "cancelled":
            after = None
        elif before and kind == "replaced":
            after = _refilled({**before, "suspended": False, **message})
            if message.get("keptPriority"):
                after["shown"] = min(after["shown"], before["shown"])
        elif before and kind == "triggered":
            limit = before.get("stopLimitPrice") if before["orderType"] == "oco" else before.get("price")
            after = {**before, "triggered": True, "suspended": False, "price": limit}
        elif before and kind == "executed":
            after = _refilled({**before, "remainingQuantity": message["remainingQuantity"]})
            left = before["shown"] - Decimal(message["quantity"])
            if left > 0 and message["liquidity"] == "maker":
                after["shown"] = left
        if after and after["shown"]:
            self._orders[name] = after
        self._sequence = message["sequence"]
        self._awaited = {key: end for key, end in self._awaited.items()
                         if end > now and (key[0] != name or (name in self._orders and key[1] != kind))}
        self._undo.append((self._sequence, now, name, before))
        while self._undo[0][1] < now - _MEMORY:
            self._undo.popleft()

    def knows(self, sequence: int) -> bool:
        """Whether the events of all own commands in the book with this sequence have arrived."""
        return sequence <= self._sequence or all(end <= time.monotonic() for end in self._awaited.values())

    def others(self, symbol: str, sequence: int, side: str, levels: dict[str, str]) -> list[list[float]]:
        """The levels of a side without the orders that the account had in them, the best first."""
        orders: dict[str, Json | None] = dict(self._orders)
        for number, _, name, before in reversed(self._undo):
            if number <= sequence:
                break
            orders[name] = before
        left = {Decimal(price): Decimal(quantity) for price, quantity in levels.items()}
        for order in orders.values():
            if order and (order["symbol"], order["side"]) == (symbol, side) and _rests(order):
                price = Decimal(order["price"])
                left[price] = left.get(price, 0) - order["shown"]
        return sorted(([float(price), float(size)] for price, size in left.items() if size > 0), reverse=side == "buy")


def _refilled(order: Json) -> Json:
    remaining = Decimal(order.get("remainingQuantity") or order.get("quantity", 0))
    return {**order, "shown": min(remaining, Decimal(order.get("displayQuantity", remaining)))}


def _rests(order: Json) -> bool:
    sleeps = order["orderType"].startswith("stop") and not order.get("triggered")
    stays = order["timeInForce"] in ("gtc", "day", "gtd")
    return bool(order.get("price")) and stays and not sleeps and not order.get("suspended")
