"""Cancelled and corrected trades in a stream of recorded messages."""

import unittest
from contextlib import nullcontext
from unittest import mock

from bourse_client import Bourse

AMENDED = [{"type": "trade-corrected", "match": "7"}, {"type": "trade-cancelled", "match": "7"}]


class Recording(list):
    def send(self, message):
        pass


class AmendedTrades(unittest.TestCase):
    def test_both_loops_over_trades_report_them(self):
        bourse, seen = Bourse("http://localhost:1"), []
        stream = Recording([*AMENDED, {"type": "trades", "trades": [{"id": "8"}]}])
        with mock.patch("bourse_client.client._Stream", return_value=nullcontext(stream)):
            next(bourse.trades("ACME", after=7, amended=seen.append))
            next(bourse.subscribe("trades", amended=seen.append))
        self.assertEqual(seen, 2 * AMENDED)
