"""Targets, the warm process and the stepped sandbox. StrategiesIT runs this in a folder with ./bourse."""

import os
import signal
import subprocess
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import pandas
from test_strategies import Script

from bourse_client import Bourse, Problem, Sandbox, SimulationError, Strategy, backtest, trade, worker
from bourse_client.client import _Stream


def illiquid(price=10):
    """Writes six daily bars with a volume of 100."""
    rows = [f"2025-03-0{day},{price},{price},{price},{price},100" for day in range(3, 9)]
    Path("THIN.csv").write_text("\n".join(["date,open,high,low,close,volume", *rows]))
    return "THIN.csv"


class Targets(unittest.TestCase):
    def positions(self, second, **options):
        strategy = Script({1: lambda s: s.target("THIN", 900), 2: second})
        positions = list(backtest(strategy, illiquid(), **options).trades.position)
        self.assertEqual({}, strategy.orders)
        return positions

    def test_a_target_replaces_the_unfilled_rest_of_the_previous_one(self):
        self.assertEqual([100, 0], self.positions(lambda s: s.target("THIN", 0)))
        self.assertEqual([100, 0], self.positions(lambda s: s.rebalance({})))
        self.assertEqual([100], self.positions(lambda s: s.target("THIN", 100)))
        self.assertEqual([100, 200, 250], self.positions(lambda s: s.target("THIN", 250)))
        self.assertEqual([100, 0, -50], self.positions(lambda s: [s.target("THIN", each) for each in (0, 500, -50)]))

    def test_a_target_counts_fills_that_cross_it_and_other_market_orders(self):
        self.assertEqual([100, 0], self.positions(lambda s: s.target("THIN", 0), latency="30h"))
        self.assertEqual([100, 130, 150], self.positions(lambda s: [s.buy("THIN", 30), s.target("THIN", 150)]))

    def test_a_cancelled_target_can_be_set_again(self):
        again = self.positions(lambda s: [s.target("THIN", 200), s.cancel_all(), s.target("THIN", 200)])
        self.assertEqual([100, 200], again)


class WarmProcess(unittest.TestCase):
    def fill_price(self, action=lambda s: s.buy("THIN", 1), file="THIN.csv"):
        return backtest(Script({1: action}), file).trades.price[0]

    def test_one_process_survives_failures_and_reads_changed_files(self):
        self.assertEqual(10, self.fill_price(file=illiquid(10)))
        warm = worker._idle[-1]
        self.assertRaises(ZeroDivisionError, self.fill_price, lambda s: 1 / 0)
        self.assertRaises(KeyboardInterrupt, self.fill_price, mock.Mock(side_effect=KeyboardInterrupt))
        self.assertRaises(SimulationError, self.fill_price, file="missing.csv")
        self.assertEqual(20, self.fill_price(file=illiquid(20)))
        self.assertEqual(["ACME"], list(backtest(Strategy(), "THIN.csv", symbol="ACME").instruments.symbol))
        self.assertIs(warm, worker._idle[-1])

    def test_paths_follow_the_working_directory(self):
        self.fill_price(file=illiquid(10))
        os.mkdir("other")
        os.symlink("../bourse", "other/bourse")
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir("other")
        self.assertEqual(30, self.fill_price(file=illiquid(30)))

    def test_the_process_exits_with_a_killed_parent_although_a_fork_lives_on(self):
        program = (f"import os, bourse_client as b; b.backtest(b.Strategy(), {illiquid()!r})\n"
                   "if os.fork(): os.kill(os.getpid(), 9)\n"
                   "os.close(2); os.read(0, 1)")
        with subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE, stderr=subprocess.PIPE) as parent:
            parent.stderr.read()  # The worker has inherited this pipe, so it ends only when the worker has exited.
        self.assertEqual(-signal.SIGKILL, parent.returncode)


class Clocked(Script):
    symbols = ["AERO01"]

    def on_start(self):
        self.start, self.log = self.time, []
        self.every(450)

    def on_bar(self, bar):
        self.log.append((self.time - self.start, bar.start - self.start, bar.end - self.start))
        super().on_bar(bar)

    def on_timer(self, name):
        self.log.append((self.time - self.start, "timer"))


class SteppedSandbox(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.sandbox = Sandbox(paused=True, seed=7)
        cls.addClassCleanup(cls.sandbox.stop)

    def step(self, strategy, *durations):
        self.sandbox.reset()
        started, on_start = threading.Event(), strategy.on_start
        strategy.on_start = lambda: [on_start(), started.set()]
        with ThreadPoolExecutor() as pool:
            running = pool.submit(trade, strategy, self.sandbox.trader().client())
            running.add_done_callback(lambda _: started.set())
            started.wait()
            try:
                for duration in durations:
                    self.sandbox.step(duration)
            finally:
                strategy.stop()
            running.result()
        return strategy

    def test_bars_timers_and_the_clock_are_those_of_a_backtest_of_the_same_bars(self):
        stepped, tested = self.step(Clocked(), "30m"), Clocked()
        candles = self.sandbox.trader().client().candles("AERO01", start=stepped.start)
        bars = pandas.DataFrame(candles).rename(columns={"start": "time"}).drop(columns=["turnover", "trades"])
        backtest(tested, bars)
        self.assertEqual(len(candles) + 4, len(stepped.log))
        self.assertEqual((tested.start, tested.log, tested.heard), (stepped.start, stepped.log, stepped.heard))

    def test_orders_and_trades_have_their_own_time_whatever_the_length_of_the_steps(self):
        class Trader(Clocked):
            def on_fill(self, fill):
                self.log.append((self.time - self.start, "fill", self.time - fill.time))

            def on_trade(self, trade):
                self.log.append(trade if trade.time == self.time else "late")

        actions = {1: lambda s: s.buy("AERO01", 1)}
        log = self.step(Trader(actions), "2m").log
        self.assertIn((60_000_000, "fill", 0), log)
        self.assertNotIn("late", log)
        self.assertEqual(log, self.step(Trader(actions), "7s", "53s", "1m").log)

    def test_a_target_starts_from_what_the_previous_one_has_really_traded(self):
        strategy = self.step(Clocked({1: lambda s: [s.target("AERO01", each) for each in (5_000, 3)]}), "1m")
        self.assertEqual((3, {}), (strategy.position("AERO01"), strategy.orders))
        self.assertEqual(("buy", 99), strategy.fills[0][1:3])  # All that 10,000 dollars can afford.

    def test_a_stranger_cannot_hold_the_clock(self):
        with self.assertRaisesRegex(Problem, "401"):
            _Stream(Bourse(self.sandbox.url)._url, "/v1/sandbox/clock")
