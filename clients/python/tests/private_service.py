"""PrivateAccessIT runs this against a private signal service that has a signal for IBM."""

import os
import secrets
import unittest
from pathlib import Path

from bourse_client import Bourse, Problem

URL = os.environ["BOURSE_SERVER"]
OPERATOR = Bourse(URL, "operator", Path(os.environ["BOURSE_PASSWORD_FILE"]).read_text().strip())


class PrivateService(unittest.TestCase):
    def setUp(self):
        self.name, password = secrets.token_hex(8), "nine tulips in a row"
        OPERATOR.call("POST", "/v1/users", {"user": self.name, "password": password, "role": "trader"})
        self.user = Bourse(URL, self.name, password)
        self.key = self.user.call("POST", "/v1/keys", {"label": "bot", "scopes": ["read"]})

    def test_a_stranger_is_told_to_log_in(self):
        with self.assertRaisesRegex(Problem, "This service is private"):
            next(Bourse(URL).signals())

    def test_a_password_outlasts_its_session(self):
        OPERATOR.call("DELETE", f"/v1/users/{self.name}/sessions")
        self.assert_reads_until_disabled(self.user, 403)

    def test_a_read_only_key_is_enough(self):
        self.assert_reads_until_disabled(Bourse(URL, key=self.key["key"], secret=self.key["secret"]), 401)

    def assert_reads_until_disabled(self, client, status):
        signals = client.signals("IBM", after="oldest")
        self.assertEqual(next(signals)["symbol"], "IBM")
        self.assertEqual(client.call("GET", "/v1/analysis/states/IBM")["symbol"], "IBM")

        OPERATOR.call("PUT", f"/v1/users/{self.name}", {"enabled": False})
        with self.assertRaises(Problem) as raised:
            list(signals)
        self.assertEqual(raised.exception.status, status)
