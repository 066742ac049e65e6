"""Strategies in files, in a replay and against the crowd. StrategiesIT runs this in an empty folder."""

import io
import pickle
import sys
import unittest
from decimal import Decimal
from pathlib import Path
from unittest import mock

import gymnasium
import numpy
import pandas
from gymnasium.utils.env_checker import check_env

from bourse_client import Simulation, SimulationError, Strategy, backtest
from bourse_client.live import _LiveMarket
from bourse_client.own_orders import OwnOrders
from bourse_client.strategy import load

DAY = 86_400_000_000
MONDAY = 1_740_960_000_000_000  # 2025-03-03


class Script(Strategy):
    """Notes what it hears, and does the action with the number of each bar."""

    def __init__(self, actions=None, **parameters):
        super().__init__(**parameters)
        self.actions, self.heard, self.fills, self.events = actions or {}, [], [], []
        self.refused_changes = []

    def on_bar(self, bar):
        self.heard.append((bar, dict(self.prices)))
        self.actions.get(len(self.heard), lambda strategy: None)(self)

    def on_fill(self, fill):
        self.fills.append(((fill.time - MONDAY) // DAY, fill.side, fill.quantity, fill.price))

    def on_order(self, event):
        self.events.append((event.event, event.reason.split(":")[0]))
        self.reason = event.reason
        if event.event == "change-rejected":
            self.refused_changes.append(event.reason)


class Market(unittest.TestCase):
    files, options = [], {}

    @classmethod
    def setUpClass(cls):
        cls.market = Simulation(*cls.files, fee_bps=0, **cls.options)
        cls.addClassCleanup(cls.market.close)

    def play(self, strategy, seconds=None, seed=None):
        self.market.start(strategy, seed)
        self.market.run(seconds)
        return strategy


class DailyBars(Market):
    files = ["days.csv"]

    @classmethod
    def setUpClass(cls):
        acme = [(100, 101, 99, 100), (102, 104, 101, 103), (103, 110, 102, 109), (108, 108, 95, 96), (90, 92, 88, 91),
                None, None, (91, 92, 90, 91)]
        rows = [f"2025-03-{3 + day:02},{symbol},{','.join(f'{price * scale}.00' for price in bar)},1000000"
                for day, bar in enumerate(acme) if bar for symbol, scale in (("BOLT", 2), ("ACME", 1))]
        Path("days.csv").write_text("\n".join(["date,symbol,open,high,low,close,volume", *rows]))
        super().setUpClass()

    def acme(self, actions):
        return self.play(Script(actions, symbols=["ACME"]))

    def test_a_bar_comes_at_its_end_with_the_closes_of_all_symbols(self):
        bar, prices = self.play(Script()).heard[2]
        self.assertEqual(("ACME", MONDAY + DAY, MONDAY + 2 * DAY, 102, 104, 101, 103, 1e6), bar)
        self.assertEqual({"ACME": 103, "BOLT": 206}, prices)

    def test_days_make_a_week_and_no_hour(self):
        self.assertEqual(("ACME", MONDAY, MONDAY + 7 * DAY, 100, 110, 88, 91, 5e6), self.play(Script(bars="1w")).heard[0][0])
        with self.assertRaisesRegex(SimulationError, "bars: '1h' is not allowed"):
            self.play(Script(bars="1h"))

    def test_an_order_trades_at_the_next_open_and_the_results_are_frames(self):
        strategy = self.acme({1: lambda s: s.target("ACME", 10), 2: lambda s: s.target("ACME", -5)})
        self.assertEqual([(1, "buy", 10, 102), (2, "sell", 15, 103)], strategy.fills)
        self.assertEqual((-5, 100_000 + 10 + 5 * 12), (strategy.position("ACME"), strategy.equity))
        trades = self.market.finish().trades
        self.assertEqual(["2025-03-04 00:00:00+00:00", "2025-03-05 00:00:00+00:00"], list(map(str, trades["time"])))

    def test_a_bracket_takes_its_profit(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10, takeProfitPrice=107, stopLossPrice=98)})
        self.assertEqual([(1, "buy", 10, 102), (2, "sell", 10, 107)], strategy.fills)
        self.assertEqual({}, strategy.orders)

    def test_the_bracket_of_a_short_sale_stops_its_loss(self):
        bracket = {"takeProfitPrice": 95, "stopLossPrice": 106, "stopLossLimitPrice": 108}
        strategy = self.acme({1: lambda s: s.sell("ACME", 10, **bracket)})
        self.assertEqual([(1, "sell", 10, 102), (2, "buy", 10, 106)], strategy.fills)
        self.assertEqual({}, strategy.orders)
        self.assertEqual(strategy.fills, self.acme({1: lambda s: s.sell("ACME", 10, stopLossPrice=106)}).fills)

    def test_closing_twice_closes_once_and_a_stop_that_closes_needs_no_price(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10),
                              2: lambda s: [s.sell("ACME", closePosition=True) for _ in range(2)]})
        self.assertEqual([(1, "buy", 10, 102), (2, "sell", 10, 103)], strategy.fills)
        strategy = self.acme({1: lambda s: [s.sell("ACME", 10), s.buy("ACME", stopPrice=106, closePosition=True)]})
        self.assertEqual((2, "buy", 10, 106), strategy.fills[1])

    def test_a_fully_invested_portfolio_follows_its_weights(self):
        strategy = self.play(Script({2: lambda s: s.target("BOLT", weight=1), 4: lambda s: s.rebalance({"ACME": 1})}))
        self.assertEqual([(1, "buy", 490, 204), (2, "sell", 490, 206), (2, "buy", 980, 103)], strategy.fills)

    def test_a_stop_does_not_keep_the_shares_of_a_fully_invested_portfolio(self):
        strategy = self.play(Script({2: lambda s: s.target("BOLT", weight=1),
                                     4: lambda s: [s.sell("BOLT", 490, stopPrice=150), s.rebalance({"ACME": 1})]}))
        self.assertEqual([(1, "buy", 490, 204), (2, "sell", 490, 206), (2, "buy", 980, 103)], strategy.fills)
        self.assertEqual({}, strategy.orders)

    def test_a_stop_that_answers_a_fill_at_the_open_protects_in_that_bar(self):
        class Protected(Script):
            def on_fill(self, fill):
                super().on_fill(fill)
                if fill.side == "buy":
                    self.sell("ACME", fill.quantity, stopPrice=100)

        strategy = self.play(Protected({3: lambda s: s.buy("ACME", 10)}, symbols=["ACME"]))
        self.assertEqual([(3, "buy", 10, 108), (3, "sell", 10, 100)], strategy.fills)

    def test_less_than_a_lot_is_rejected(self):
        self.assertEqual([("rejected", "invalid-field")], self.acme({1: lambda s: s.target("ACME", 0.5)}).events)

    def test_a_data_frame_is_read_like_a_file(self):
        rows = pandas.read_csv("days.csv", parse_dates=["date"])
        acme = rows[rows.symbol == "ACME"].set_index("date").drop(columns="symbol").rename_axis(None)
        for prices in (rows, acme, {"ACME": acme}):
            trades = backtest(Script({1: lambda s: s.buy("ACME", 10)}, symbols=["ACME"]), prices).trades
            self.assertEqual([["2025-03-04 00:00:00+00:00", 102]], [[str(row.time), row.price] for row in trades.itertuples()])

    def test_stacked_frames_keep_their_symbols_and_whole_shares_and_warnings_are_printed(self):
        days = pandas.period_range("2025-03-03", periods=3, freq="D")
        bars = pandas.DataFrame({"close": 300.0, "volume": [1e6, 1e6, None], "multiplier": 50}, index=days)
        for prices in (pandas.concat({"ACME": bars, "BOLT": bars}), {"BOLT": bars}):
            with mock.patch("sys.stderr", io.StringIO()) as printed:
                trades = backtest(Script({1: lambda s: s.target("BOLT", 166.6)}), prices).trades
            self.assertEqual([["BOLT", 166]], trades[["symbol", "quantity"]].values.tolist())
            self.assertIn("warning: The column multiplier is not used", printed.getvalue())

    def test_a_stop_that_a_gap_jumps_over_fills_at_the_open(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10), 2: lambda s: s.sell("ACME", 10, stopPrice=94)})
        self.assertEqual((4, "sell", 10, 90), strategy.fills[1])

    def test_a_trailing_stop_follows_the_high(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10), 2: lambda s: s.sell("ACME", 10, trailingDistance=9)})
        self.assertEqual((3, "sell", 10, 101), strategy.fills[1])

    def test_fields_that_are_whole_numbers_are_obeyed(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10, 50, timeInForce="gtd", expireTime=s.time + DAY),
                              2: lambda s: s.sell("ACME", 10, trailingBps=numpy.int64(1000))})
        self.assertIn(("cancelled", "expired"), strategy.events)
        self.assertEqual([(3, "sell", 10, 99)], strategy.fills)

    def test_all_floats_of_numpy_are_rounded_as_they_are_printed(self):
        strategy = self.acme({1: lambda s: s.sell("ACME", numpy.float32(10.5), numpy.float32(212.3))})
        self.assertEqual((10, 212.3), (strategy.orders["1"].quantity, strategy.orders["1"].price))

    def test_a_stop_that_buys_says_that_it_needs_a_price(self):
        with self.assertRaisesRegex(ValueError, "a buy stop requires"):
            self.acme({1: lambda s: s.buy("ACME", 10, stopPrice=105)})

    def test_a_wrong_change_of_an_order_that_waits_for_the_open_leaves_it_as_it_is(self):
        strategy = self.acme({1: lambda s: [s.replace(s.buy("ACME", amount=1030), displayQuantity=1),
                                            s.replace(s.buy("ACME", 1, 105), trailingDistance=1)]})
        self.assertEqual([(1, "buy", 10, 102), (1, "buy", 1, 102)], strategy.fills)
        self.assertEqual({}, strategy.orders)
        self.assertEqual(["unknown-order", "invalid-trail"], [each.split(":")[0] for each in strategy.refused_changes])

    def test_a_refused_change_of_an_order_in_the_book_names_the_broken_rule(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10, 50), 2: lambda s: s.replace("1", displayQuantity=2)})
        self.assertEqual(["invalid-display-quantity: An open order cannot become an iceberg"], strategy.refused_changes)

    def test_sales_that_must_not_be_short_cannot_sell_the_same_shares_twice(self):
        def sell(s):
            return s.sell("ACME", 10, 500, sellShort=False)

        strategy = self.acme({1: lambda s: s.buy("ACME", 10), 2: lambda s: [sell(s), sell(s)],
                              3: lambda s: [s.cancel_all(), sell(s)]})
        self.assertEqual((["4"], 1), (list(strategy.orders), strategy.events.count(("rejected", "insufficient-shares"))))

    def test_a_strategy_knows_its_symbols_and_cannot_choose_them_too_late(self):
        self.assertEqual(("ACME", "BOLT"), tuple(sorted(self.play(Script()).symbols)))
        with self.assertRaisesRegex(ValueError, "bars: cannot be changed in on_start"):
            self.play(type("Late", (Strategy,), {"on_start": lambda self: setattr(self, "bars", "1w")})())

    def test_a_strategy_whose_run_is_over_keeps_its_account_and_trades_in_no_other_run(self):
        first = self.acme({1: lambda s: s.buy("ACME", 10)})
        second = self.acme({})
        self.market.finish()
        self.assertEqual((100_000 - 110, 100_000, False), (first.equity, second.equity, self.market.step()))
        with self.assertRaisesRegex(SimulationError, "this strategy's run is over"):
            first.buy("ACME", 1)
        self.assertEqual(0, len(self.market.finish().trades))

    def test_an_order_is_replaced_and_cancelled(self):
        strategy = self.acme({1: lambda s: s.buy("ACME", 10, 50.129), 2: lambda s: s.replace("1", price=s.orders["1"].price + 1),
                              3: lambda s: s.heard.append(s.orders["1"].price), 5: lambda s: s.cancel("1")})
        self.assertEqual(["accepted", "replaced", "cancelled"], [event for event, _ in strategy.events])
        self.assertEqual((51.12, {}), (strategy.heard[3], strategy.orders))

    def test_wrong_orders_are_rejected_with_the_codes_of_the_gateway(self):
        strategy = self.acme({1: lambda s: [s.buy("ACME", 1, Decimal("50.001")), s.buy("ACME", 1, colour="red"),
                                            s.sell("ACME", 1, sellShort=False), s.buy("ACME", 10_000, 100)]})
        self.assertEqual([("rejected", code) for code in
                          ("invalid-field", "unknown-field", "insufficient-shares", "insufficient-margin")], strategy.events)
        self.assertRegex(strategy.reason, "insufficient-margin: .+")
        self.assertEqual({}, strategy.orders)

    def test_timers_go_on_over_the_weekend_and_a_strategy_can_stop(self):
        class Daily(Strategy):
            def on_start(self):
                self.days = []
                self.every(86_400, "day")
                self.after(6.5 * 86_400, "end")

            def on_timer(self, name):
                self.days.append((self.time - MONDAY) / DAY)
                if name == "end":
                    self.stop()

        self.assertEqual([1, 2, 3, 4, 5, 6, 6.5], self.play(Daily()).days)

    def test_a_method_with_a_wrong_name_and_an_unknown_symbol_are_refused(self):
        with self.assertRaisesRegex(ValueError, "on_bars would never be called"):
            self.play(type("Wrong", (Strategy,), {"on_bars": lambda self, bar: None})())
        with self.assertRaisesRegex(SimulationError, "symbol must be .*, but is 'NONE'"):
            self.play(Script(symbols=["NONE"]))


class Loading(unittest.TestCase):
    def load(self, source, **parameters):
        Path("own.py").write_text("from bourse_client import Strategy\n" + source)
        return load("own.py", parameters)

    def test_parameters_reach_a_dataclass_and_an_own_constructor(self):
        for source in ("import dataclasses\n@dataclasses.dataclass\nclass Own(Strategy):\n  size: int = 1",
                       "class Own(Strategy):\n  def __init__(self, size=1): self.size = size"):
            self.assertEqual(5, self.load(source, size="5").size)

    def test_a_parameter_that_the_constructor_overwrites_is_refused(self):
        with self.assertRaisesRegex(ValueError, "size: __init__ overwrote"):
            self.load("class Own(Strategy):\n  size = 1\n  def __init__(self): self.size = 1", size="5")

    def test_a_neighbour_can_have_the_name_strategy_and_the_class_can_be_pickled(self):
        Path("strategy.py").write_text("from bourse_client import Strategy\nclass Base(Strategy): size = 3")
        sys.path_importer_cache.clear()
        self.assertEqual(3, pickle.loads(pickle.dumps(self.load("from strategy import Base\nclass Own(Base): pass"))).size)


class Live(unittest.TestCase):
    def test_shares_of_a_cancelled_offer_are_offered_again_without_a_short_sale(self):
        bourse, strategy = mock.Mock(), Strategy()
        bourse.instruments.return_value = [{"symbol": "ACME", "tickSize": "0.01", "lotSize": "1"}]
        _LiveMarket(strategy, bourse)._runtime.note([["position", "ACME", "10"]])
        strategy.sell("ACME", 10, 101)
        strategy.cancel_all()
        strategy.sell("ACME", 10, 102)
        strategy.sell("ACME", 10, 103)
        self.assertEqual([False, False, True], ["sellShort" in call.args[2] for call in bourse.call.call_args_list])


class Watcher(Script):
    book = None
    trades = 0

    def on_book(self, book):
        self.book = book

    def on_trade(self, trade):
        self.trades += 1


class Replay(Market):
    options = {"replay": "ACME_2025-03-03_34200000_57600000_message_1.csv"}

    @classmethod
    def setUpClass(cls):
        # LOBSTER: 100 shares wait at 10.00, and 100 more come later. Then both trade, in three parts.
        Path(cls.options["replay"]).write_text(
            "34200,1,1,100,100000,1\n34200,1,2,100,100500,-1\n34210,1,3,100,100000,1\n"
            "34220,4,1,60,100000,1\n34230,4,1,40,100000,1\n34240,4,3,100,100000,1\n34250,3,2,100,100500,-1\n")
        super().setUpClass()

    def test_what_an_own_order_has_taken_is_gone(self):
        strategy = self.play(Watcher(), seconds=5)
        for _ in range(3):
            strategy.buy("ACME", 60, "10.05", timeInForce="ioc")
            self.market.run(10)
        self.assertEqual((100, []), (strategy.position("ACME"), strategy.book.asks))

    def test_an_own_order_waits_behind_earlier_ones_and_before_later_ones(self):
        strategy = self.play(Watcher(), seconds=5)
        self.assertEqual(([[10, 100]], [[10.05, 100]]), strategy.book[2:])
        strategy.buy("ACME", 30, "10.00")
        self.market.run(30)
        self.assertEqual((0, [[10, 100]]), (strategy.position("ACME"), strategy.book.bids))
        self.market.run()
        self.assertEqual(30, strategy.position("ACME"))

    def test_a_market_maker_does_not_chase_itself(self):
        strategy = self.play(Improver(), seconds=15)
        self.assertEqual([[[10, 100]], [[10, 200]]], strategy.seen)
        self.assertEqual([10.01], [order.price for order in strategy.orders.values()])


class Improver(Strategy):
    """Bids a tick above the best bid."""

    depth = 1

    def on_start(self):
        self.seen = []

    def on_book(self, book):
        self.seen.append(book.bids)
        self.cancel_all()
        self.buy(book.symbol, 5, book.bids[0][0] + 0.01)


class LiveBooks(unittest.TestCase):
    ORDER = {"symbol": "ACME", "side": "buy", "orderType": "limit", "timeInForce": "gtc", "price": "10.01",
             "quantity": "5", "event": "accepted", "sequence": 10}

    def test_an_order_leaves_only_the_books_that_have_it(self):
        own = OwnOrders(0)
        own.note("a", self.ORDER)
        own.note("a", {"event": "executed", "sequence": 20, "quantity": "2", "remainingQuantity": "3", "liquidity": "maker"})
        own.note("a", {"event": "cancelled", "sequence": 30})
        self.assertEqual([9, 4, 6, 9], [own.others("ACME", at, "buy", {"10.01": "9"})[0][1] for at in (9, 10, 25, 30)])

    def test_a_book_waits_for_the_event_of_an_own_command(self):
        own = OwnOrders(5)
        with mock.patch("time.monotonic", return_value=0):
            own.expect("a", "accepted")
            self.assertEqual((True, False), (own.knows(5), own.knows(12)))
            own.note("a", self.ORDER)
            self.assertTrue(own.knows(12))

    def test_only_what_the_book_shows_is_taken_out(self):
        own = OwnOrders(0)
        own.note("iceberg", {**self.ORDER, "displayQuantity": "2"})
        own.note("stop", {**self.ORDER, "orderType": "stop-limit"})
        own.note("immediate", {**self.ORDER, "timeInForce": "ioc"})
        self.assertEqual([[10.01, 7]], own.others("ACME", 10, "buy", {"10.01": "9"}))
        own.note("stop", {"event": "triggered", "sequence": 11})
        self.assertEqual([[10, 1]], own.others("ACME", 11, "buy", {"10.01": "7", "10": "1"}))


class Crowd(Market):
    options = {"symbols": "AERO01", "cash": 10_000_000}

    def test_a_saved_simulation_goes_on_twice_with_different_decisions(self):
        self.play(Watcher(), seconds=300, seed=7).buy("AERO01", 10)
        self.market.run(10)
        saved = pickle.loads(pickle.dumps(self.market.save()))
        self.market.run(60)
        straight = self.market.strategy
        ends = []
        for quantity in (0, 50_000):
            self.market.restore(saved)
            self.market.strategy.target("AERO01", 10 + quantity)
            self.market.run(60)
            ends.append(self.market.strategy)
        self.assertEqual((straight.book, straight.trades, 10), (ends[0].book, ends[0].trades, ends[0].position("AERO01")))
        self.assertGreater(ends[1].prices["AERO01"], ends[0].prices["AERO01"])

    def test_a_saved_simulation_knows_its_market(self):
        self.play(Watcher(), seconds=10, seed=7)
        saved = self.market.save()
        with self.assertRaisesRegex(SimulationError, "does not match the checkpoint"):
            self.market.restore(type(saved)(**{**vars(saved), "start": saved.start.replace(b":7,", b":8,")}))

    def test_signals_and_news_come(self):
        class Listener(Strategy):
            heard = set()

            def on_signal(self, signal):
                self.heard.add(signal.engine)

            def on_news(self, news):
                self.heard.add("news")

        self.assertLessEqual({"range", "news"}, self.play(Listener(), seconds=3_600, seed=7).heard)

    def test_a_strategy_that_answers_each_rejection_does_not_stop_the_clock(self):
        class Stubborn(Strategy):
            def on_order(self, event=None):
                self.buy("AERO01", 1, colour="red")

            on_start = on_order

        with self.assertRaisesRegex(SimulationError, "without time advancing"):
            self.play(Stubborn(), seed=7)


class Gymnasium(unittest.TestCase):
    def test_the_environment_passes_the_check(self):
        with gymnasium.make("bourse_client.gym:Bourse-v0", window=3) as env:
            check_env(env.unwrapped)
            env.reset(seed=1)
            observation, reward, _, _, info = env.step(2)
            self.assertEqual((1, 100_000), (observation[-1], round(info["equity"] - reward, 6)))
