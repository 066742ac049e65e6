#!/usr/bin/env python3
"""Runs the FIX certification cases against a test instance of Bourse. Needs Python 3.9 or newer.

    BOURSE_KEY=... BOURSE_SECRET=... python3 certify.py --symbol AERO01

The cases buy a few lots and cancel all orders of the account. Never use a production account.
"""

import argparse
import fnmatch
import os
import queue
import re
import secrets
import select
import socket
import ssl
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from string import Template
from typing import NamedTuple

SOH = "\x01"
BEGIN_STRINGS = {"4.4": "FIX.4.4", "5.0": "FIXT.1.1"}
HEADER_TAGS = {"8", "9", "10", "35", "34", "49", "52", "56", "43", "97", "115", "122", "128"}
ABSENT = "!"
PARALLEL_CASES = 8
TRIES_OF_TIMED_CASE = 5
MESSAGES_A_SECOND = 400  # Below the default rate limit of a key.
PACE = threading.Lock()


class Failure(Exception):
    """Bourse did not behave as the case expects."""


class Case(NamedTuple):
    name: str
    title: str
    steps: list


def read_cases(file):
    cases = []
    for line in file.read_text(encoding="utf-8").splitlines():
        if line.startswith(" "):
            cases[-1].steps.append(line.strip())
        elif line and not line.startswith("#"):
            cases.append(Case(*line.split(maxsplit=1), []))
    return cases


def parse(text, separator="|"):
    return [field.partition("=")[::2] for field in text.split(separator) if field]


def show(fields, separator="|"):
    return "".join(f"{tag}={value}{separator}" for tag, value in fields)


def checksum(text):
    return f"{sum(text.encode('latin-1')) % 256:03}"


def timestamp(hours=0):
    return (datetime.now(timezone.utc) + timedelta(hours=hours)).strftime("%Y%m%d-%H:%M:%S.%f")[:-3]


class Session:
    """One side of a FIX session. Unlike an engine, it can break every rule."""

    def __init__(self, options, begin_string, sender, log):
        self.options = options
        self.header = {"8": begin_string, "35": ABSENT, "49": sender, "56": "BOURSE"}
        self.log = log
        self.next_out = 1
        self.socket = None
        self.unread = ""

    def connect(self):
        self.close()
        self.unread = ""
        self.socket = socket.create_connection((self.options.host, self.options.port), self.options.timeout)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if self.options.tls:
            self.socket = ssl.create_default_context().wrap_socket(self.socket, server_hostname=self.options.host)

    def close(self):
        """Waits until Bourse has closed its side, after which the session can log on again."""
        if self.socket:
            with self.socket:
                try:
                    self.socket.shutdown(socket.SHUT_WR)
                    while self.socket.recv(65536):
                        pass
                except OSError:
                    pass  # Bourse has closed it already.
            self.socket = None

    def send(self, fields):
        with PACE:
            time.sleep(1 / MESSAGES_A_SECOND)
        header = {**self.header, "34": str(self.next_out), "52": timestamp()}
        header.update(field for field in fields if field[0] in HEADER_TAGS)
        if header["34"].isdigit():
            self.next_out = int(header["34"]) + 1
        begin, length, check = header.pop("8"), header.pop("9", None), header.pop("10", None)
        rest = [(tag.lstrip("~"), value) for tag, value in fields if tag not in HEADER_TAGS]
        body = show([field for field in [*header.items(), *rest] if field[1] != ABSENT], SOH)
        text = f"8={begin}{SOH}9={length or len(body)}{SOH}{body}"
        text += f"10={check or checksum(text)}{SOH}"
        self.log.append("> " + text.replace(SOH, "|").replace(self.options.secret, "***"))
        self.socket.sendall(text.encode("latin-1"))

    def is_silent(self, seconds):
        return not self.unread and not select.select([self.socket], [], [], seconds)[0]

    def receive(self):
        """Returns the fields of the next message, or None if the connection has ended."""
        while not (end := re.search(f"(?<={SOH})10=(...){SOH}", self.unread)):
            try:
                data = self.socket.recv(65536)
            except ConnectionResetError:
                data = b""
            if not data:
                return None
            self.unread += data.decode("latin-1")
        text, self.unread = self.unread[: end.start()], self.unread[end.end() :]
        self.log.append("< " + (text + end[0]).replace(SOH, "|"))
        _, length, body = text.split(SOH, 2)
        if length != f"9={len(body)}" or end[1] != checksum(text):
            raise Failure("BodyLength or CheckSum is wrong")
        return parse(text, SOH)


class Run:
    """One case in one version of FIX. README.md describes the steps."""

    def __init__(self, options, version, case):
        self.options, self.version, self.case = options, version, case
        self.log = []
        self.failure = None
        self.sessions = {}
        self.session = None
        self.values = {"symbol": options.symbol, "id": secrets.token_hex(6)}

    def execute(self, senders):
        actions = {
            ">": self.send,
            "<": self.expect,
            "await": lambda text: self.expect(text, skip_others=True),
            "connect": self.connect,
            "request-logon": self.request_logon,
            "logon": self.logon,
            "logout": self.logout,
            "alive": self.alive,
            "closed": self.closed,
            "keep-alive": self.keep_alive,
            "prices": self.prices,
            "on": self.switch,
        }
        self.values["sender"] = senders.get()
        self.switch("main")
        for step in self.case.steps:
            times = {"now": timestamp(), "earlier": timestamp(-1), "later": timestamp(1)}
            verb, _, text = Template(step).safe_substitute(self.values, **times).partition(" ")
            try:
                actions[verb](text)
            except (Failure, OSError) as failure:
                self.failure = f"at '{step}': {failure}"
                break
        for session in self.sessions.values():
            session.close()
        senders.put(self.values["sender"])
        return self

    def switch(self, name):
        fresh = Session(self.options, BEGIN_STRINGS[self.version], self.values["sender"], self.log)
        self.session = self.sessions.setdefault(name, fresh)

    def connect(self, _):
        self.session.connect()

    def send(self, text):
        self.session.send(parse(text))

    def request_logon(self, text):
        fields = dict(parse(f"35=A|98=0|108=300|141=Y|553={self.options.key}|554={self.options.secret}|{text}"))
        if self.version == "5.0":
            fields["1137"] = "9"
        self.session.header.update((tag, fields[tag]) for tag in ("49", "56") if tag in fields)
        self.session.connect()
        self.session.send(list(fields.items()))

    def logon(self, text):
        self.request_logon(text)
        self.expect("35=A")

    def logout(self, _):
        self.send("35=5")
        self.expect("35=5")
        self.closed("")

    def alive(self, text):
        self.send(f"35=1|112=alive|{text}")
        self.expect("35=0|112=alive")

    def keep_alive(self, text):
        deadline = time.monotonic() + self.options.timeout
        while self.session.is_silent(seconds=0.2) and time.monotonic() < deadline:
            self.send("35=0")
        self.expect(text)

    def prices(self, _):
        self.send(f"35=x|320=lot|559=0|55={self.options.symbol}")
        self.expect("35=y|561=$lot", skip_others=True)
        self.send(f"35=V|262=bid|263=0|264=0|267=1|269=0|146=1|55={self.options.symbol}")
        self.expect("35=W|270=$bid", skip_others=True)
        self.values["lots"] = f"{2 * Decimal(self.values['lot']):f}"

    def closed(self, _):
        while (message := self.session.receive()) is not None:
            if not is_routine(message):
                raise Failure("received " + show(message))

    def expect(self, text, skip_others=False):
        deadline = time.monotonic() + self.options.timeout
        while (message := self.session.receive()) is not None:
            if self.matches(message, parse(text)):
                return
            if not (skip_others or is_routine(message)) or time.monotonic() > deadline:
                raise Failure("received " + show(message))
        raise Failure("the connection was closed")

    def matches(self, message, expected):
        captured = {}
        for tag, pattern in expected:
            values = [value for each, value in message if each == tag]
            if pattern.startswith("$") and values:
                captured[pattern[1:]] = values[-1]
            elif not (not values if pattern == ABSENT else any(fnmatch.fnmatchcase(v, pattern) for v in values)):
                return False
        self.values.update(captured)
        return True


def is_routine(message):
    """Whether a message can arrive at any time: a heartbeat, a test request, or a report of an earlier case."""
    fields = dict(message)
    return fields["35"] == "1" or (fields["35"] == "0" and "112" not in fields) or fields.get("97") == "Y"


def read_options():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--host", default="localhost")
    parser.add_argument("--port", type=int, default=9878)
    parser.add_argument("--tls", action="store_true", help="use TLS; set SSL_CERT_FILE to trust a custom certificate")
    parser.add_argument("--symbol", required=True, help="an instrument with bids and offers from other accounts")
    parser.add_argument("--version", choices=BEGIN_STRINGS, help="default: both")
    parser.add_argument("--only", default="*", metavar="PATTERN", help="cases to run, such as '14*' or 'order-*'")
    parser.add_argument("--timeout", type=float, default=30, metavar="SECONDS", help="timeout for each message")
    parser.add_argument("--verbose", action="store_true", help="print all messages")
    options = parser.parse_args()
    options.key, options.secret = os.environ.get("BOURSE_KEY"), os.environ.get("BOURSE_SECRET")
    if not options.key or not options.secret:
        parser.error("set BOURSE_KEY and BOURSE_SECRET to an API key with the read and trade scopes")
    return options


def run_case(options, version, case, senders):
    """A pause of either machine can spoil a case with heartbeats of one second, so that one gets several tries."""
    for _ in range(TRIES_OF_TIMED_CASE if "logon 108=1" in case.steps else 1):
        run = Run(options, version, case).execute(senders)
        if not run.failure:
            break
    return run


def run_file(options, name, parallel):
    senders = queue.Queue()
    for number in range(parallel):
        senders.put(f"CERT-{name.upper()}-{number}")
    runs = [
        (version, case)
        for case in read_cases(Path(__file__).parent / f"{name}.txt")
        for version in BEGIN_STRINGS
        if options.version in (None, version) and fnmatch.fnmatchcase(case.name, options.only)
    ]
    with ThreadPoolExecutor(parallel) as pool:
        yield from pool.map(lambda run: run_case(options, *run, senders), runs)


def main():
    options = read_options()
    passed = []
    for name, parallel in (("session", PARALLEL_CASES), ("orders", 1), ("market", 1)):
        for run in run_file(options, name, parallel):
            passed.append(not run.failure)
            print("FAIL" if run.failure else "PASS", run.version, run.case.name, run.case.title, flush=True)
            if run.failure or options.verbose:
                for line in filter(None, [*run.log, run.failure]):
                    print("    " + line)
    print(f"{sum(passed)} of {len(passed)} cases passed")
    return 0 if passed and all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
