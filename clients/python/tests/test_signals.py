"""Signals resume from their cursor, on connections that replay recorded messages."""

import tempfile
import unittest
from unittest import mock

from bourse_client import Bourse, Problem

EXPIRED = {"type": "problem", "problem": {"status": 410, "code": "no-longer-kept"}}


def signals(*cursors):
    return {"type": "signals", "signals": [{"cursor": cursor} for cursor in cursors]}


@mock.patch("bourse_client.client._Backoff", mock.Mock())
class ResumedSignals(unittest.TestCase):
    def connections(self, *recordings):
        """Returns a list that collects the `after` of each subscription."""
        patch, sent = mock.patch("bourse_client.client._Stream"), []
        stream = patch.start().return_value.__enter__.return_value
        self.addCleanup(patch.stop)
        stream.__iter__.side_effect = map(iter, recordings)
        stream.send = lambda message: sent.append(message["after"])
        return sent

    def test_each_connection_resumes_until_the_cursor_expires(self):
        sent = self.connections([{"type": "answer", "body": {"cursor": "a"}}], [signals("b")],
                                [{"type": "cursor", "cursor": "c"}], [EXPIRED])
        with self.assertRaisesRegex(Problem, "no-longer-kept"):
            list(Bourse().subscribe("signals"))
        self.assertEqual(sent, ["latest", "a", "b", "c"])

    def test_the_cursor_file_covers_only_processed_signals(self):
        sent = self.connections([signals("a", "b")], [signals("b")])
        with tempfile.TemporaryDirectory() as folder:
            for _ in range(2):
                for signal in Bourse().signals(after="oldest", cursor_file=folder + "/cursor"):
                    if signal["cursor"] == "b":
                        break
        self.assertEqual(sent, ["oldest", "a"])
