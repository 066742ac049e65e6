"""Tests the client with a running exchange.

    BOURSE_URL=http://localhost:8080 BOURSE_USER=alice BOURSE_PASSWORD=... python3 test_bourse.py

The user needs a verified account with some money.
"""

import itertools
import os
import threading
import unittest
from decimal import Decimal

from bourse import Bourse, Problem

URL = os.environ.get("BOURSE_URL", "http://localhost:8080")
SYMBOL = "AERO01"


class BourseTest(unittest.TestCase):
    public = Bourse(URL)
    trader = Bourse(URL, user=os.environ["BOURSE_USER"], password=os.environ["BOURSE_PASSWORD"])

    def test_everybody_reads_the_market(self):
        self.assertIn(SYMBOL, [instrument["symbol"] for instrument in self.public.instruments()])
        book = self.public.book(SYMBOL)
        self.assertLess(Decimal(book["bids"][0]["price"]), Decimal(book["asks"][0]["price"]))

    def test_an_order_that_is_sent_twice_is_placed_once(self):
        fields = {"clientOrderId": "twice", "price": Decimal("1.00")}
        first = self.trader.buy(SYMBOL, 7, **fields)
        second = self.trader.buy(SYMBOL, 7, **fields)
        self.assertEqual(first["id"], second["id"])
        self.assertEqual([first["id"]], [order["id"] for order in self.trader.orders()])
        self.assertEqual("7", self.trader.cancel("client:twice")["cancelledQuantity"])

    def test_a_dry_run_a_batch_and_the_dead_mans_switch(self):
        order = {"symbol": SYMBOL, "side": "buy", "price": "1.00", "amount": "5.50", "clientOrderId": "batch"}
        self.assertEqual("5", self.trader.preview(**order)["quantity"])
        results = self.trader.batch({"place": order}, {"cancel": {"id": "client:batch"}})
        self.assertEqual([201, 200], [result["status"] for result in results])
        self.assertIn("cancelTime", self.trader.cancel_after(3600))
        self.assertNotIn("cancelTime", self.trader.cancel_after(0))

    def test_the_events_of_an_order_come_in_order_and_from_any_sequence_on(self):
        order = self.trader.buy(SYMBOL, 1)
        own = self._events_of(order["id"], 2)
        self.assertEqual(["accepted", "executed"], [event["event"] for event in own])
        again = next(self.trader.events(after=own[0]["sequence"]))
        self.assertEqual(own[1]["sequence"], again["sequence"])

    def _events_of(self, order, count):
        events = (event for event in self.trader.events(after=0) if event["orderId"] == order)
        return list(itertools.islice(events, count))

    def test_trades_arrive_live_without_a_gap(self):
        before = self.public.call("GET", "/v1/marketdata/trades", symbol=SYMBOL, limit=1)["trades"]
        after = before[-1]["id"] if before else 0
        threading.Timer(0.5, self.trader.buy, (SYMBOL, 1)).start()
        live = list(itertools.islice(self.public.trades(SYMBOL, after=after), 3))
        stored = self.public.call("GET", "/v1/marketdata/trades", symbol=SYMBOL, after=after, limit=3)["trades"]
        self.assertEqual(stored, live)

    def test_a_pattern_selects_instruments(self):
        for channel in ("states", "signals", "trades"):
            for item in itertools.islice(self.public.subscribe(channel, "*1", "A*"), 3):
                self.assertRegex(item["symbol"], "1$|^A")

    def test_a_key_signs_requests(self):
        key = self.trader.call("POST", "/v1/key", {"label": "test", "scopes": ["read"]})
        program = Bourse(URL, key=key["key"], secret=key["secret"])
        self.assertIn("positions", program.positions())
        with self.assertRaises(Problem) as refused:
            program.buy(SYMBOL, 1)
        self.assertEqual(403, refused.exception.status)

    def test_a_wrong_field_is_named(self):
        with self.assertRaises(Problem) as refused:
            self.trader.buy(SYMBOL, "-1")
        self.assertEqual((400, "quantity"), (refused.exception.status, refused.exception.field))


if __name__ == "__main__":
    unittest.main()
