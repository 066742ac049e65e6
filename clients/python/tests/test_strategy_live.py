"""Tests a strategy with a running exchange that has demo accounts, as test_live.py does."""

import os
import unittest

from bourse_client import Bourse, Strategy, trade

URL = os.environ.get("BOURSE_URL", "http://localhost:8080")
SYMBOL = "AERO01"


class RoundTrip(Strategy):
    """Buys with a bracket, moves and cancels its exit, and then goes short."""

    symbols = [SYMBOL]
    bars = "1s"

    def on_start(self):
        self.heard, self.events, self.positions = set(), [], []
        self.after(120, "give up")
        self.buy(SYMBOL, 1, "0.001")

    def on_trade(self, trade):
        self.heard.add("trade")

    def on_bar(self, bar):
        self.heard.add("bar")

    def on_book(self, book):
        if "book" not in self.heard and book.bids and book.asks:
            self.heard.add("book")
            self.buy(SYMBOL, 1, takeProfitPrice=book.asks[0][0] * 1.08)

    def on_order(self, event):
        self.events.append(("exit " if event.order.startswith("#") else "") + event.event)
        if self.events[-1] == "exit accepted":
            self.replace(event.order, price=self.orders[event.order].price + 0.01)
        elif self.events[-1] == "exit replaced":
            self.cancel(event.order)
        elif self.events[-1] == "exit cancelled":
            self.target(SYMBOL, -1)

    def on_fill(self, fill):
        self.positions.append(self.position(SYMBOL))
        self.every(0.1, "look")

    def on_timer(self, name):
        if name == "give up" or (self.position(SYMBOL) == -1 and len(self.heard) == 3):
            self.stop()


class Bidder(Strategy):
    """Bids below the market, and cancels when it stops."""

    symbols = [SYMBOL]

    def on_book(self, book):
        if book.bids:
            self.buy(SYMBOL, 1, book.bids[0][0] * 0.97)

    def on_stop(self):
        self.cancel_all()


class StrategyTest(unittest.TestCase):
    def test_on_stop_cancels_an_order_that_was_on_its_way_at_ctrl_c(self):
        bourse, delayed = Bourse.demo(URL), []
        call = bourse.call

        def interrupt_the_first_order(method, path, body=None, *more, **options):
            if path == "/v1/order" and not delayed:
                delayed.append(body)
                raise KeyboardInterrupt
            return call(method, path, body, *more, **options)

        bourse.call = interrupt_the_first_order
        trade(Bidder(), bourse)
        call("POST", "/v1/order", delayed[0])

        self.assertEqual([], bourse.orders())

    def test_a_weight_is_priced_from_the_book_before_the_first_trade_arrives(self):
        class Invested(Strategy):
            symbols = [SYMBOL]

            def on_start(self):
                self.order = self.target(SYMBOL, weight=0.01)
                self.stop()

        strategy = Invested()
        trade(strategy, Bourse.demo(URL))

        self.assertIsNotNone(strategy.order)

    def test_a_strategy_hears_the_market_and_knows_its_account(self):
        strategy = RoundTrip()
        trade(strategy, Bourse.demo(URL))

        self.assertEqual({"bar", "book", "trade"}, strategy.heard)
        self.assertEqual(["rejected", "accepted", "exit accepted", "exit replaced", "exit cancelled", "accepted"],
                         strategy.events)
        self.assertEqual((1, -1, {}), (strategy.positions[0], strategy.positions[-1], strategy.orders))
        self.assertAlmostEqual(100_000, strategy.equity, delta=10)
        self.assertGreater(strategy.cash, strategy.equity)
