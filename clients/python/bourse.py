"""The Python client of Bourse: one file, without dependencies, for Python 3.9 and newer.

    from bourse import Bourse

    bourse = Bourse(user="alice", password="correct horse battery")
    print(bourse.buy("AERO01", 10))                   # at the market
    print(bourse.buy("AERO01", 10, price="22.15"))    # at 22.15 or better
    for trade in bourse.trades("AERO01"):             # each trade from now on
        print(trade["price"], trade["quantity"])

Prices and quantities can be text, int or Decimal. Answers are those of the REST API: decimal numbers
are text, times are microseconds since 1970 UTC. frame() makes a pandas table of them.
"""

import base64
import hashlib
import hmac
import http.client
import json
import os
import secrets
import socket
import ssl
import struct
import threading
import time
import urllib.parse
from decimal import Decimal

__all__ = ["Bourse", "Problem", "frame"]

_UNKNOWN_OUTCOME = 504
_NOTHING_DONE = (429, 503)
_DECISIVE = (400, 404, 409, 422)  # They say whether a command was executed, even after a lost connection.
_HEARTBEAT_SECONDS = 30


class Problem(Exception):
    """An error of the API. `code` is stable, `field` names the wrong field if there is one."""

    def __init__(self, status, code, detail, field=None):
        super().__init__(f"{code}: {detail}")
        self.status, self.code, self.detail, self.field = status, code, detail, field


class Bourse:
    """A connection to Bourse. Safe for all threads.

    Sign in with `user` and `password`, or with `key` and `secret`. Without them, you can read public
    market data. A request is repeated for up to `timeout` seconds if that is safe.
    """

    def __init__(self, url="http://localhost:8080", user=None, password=None, key=None, secret=None, timeout=30.0):
        self._url = urllib.parse.urlsplit(url)
        if self._url.scheme not in ("http", "https") or not self._url.hostname:
            raise ValueError(f"url: {url!r} is not allowed, allowed is an address such as http://localhost:8080")
        self._user, self._password, self._key, self._secret = user, password, key, secret
        self._timeout = timeout
        self._connections = threading.local()
        self._lock = threading.Lock()
        self._tokens = None
        self._refresh_at = 0.0

    # --- market data ------------------------------------------------------------------------------

    def instruments(self):
        """All instruments with the statistics of the day."""
        found = []
        while True:
            page = self.call("GET", "/v1/marketdata/instruments", offset=len(found), limit=1000)
            found += page["instruments"]
            if len(found) >= page["total"] or not page["instruments"]:
                return found

    def book(self, symbol, depth=5):
        """The order book: `bids` and `asks`, the best level first."""
        return self.call("GET", "/v1/marketdata/orderBook/L2", symbol=symbol, depth=depth)

    def candles(self, symbol, resolution=60, limit=500, start=None, end=None):
        """Candles of `resolution` seconds, oldest first."""
        return self.call(
            "GET", "/v1/marketdata/candles",
            symbol=symbol, resolution=resolution, limit=limit, startTime=start, endTime=end)["candles"]

    def trades(self, symbol, after=None):
        """Yields each trade once and in order: from now on, or after the trade with the id `after`."""
        if after is None:
            newest = self.call("GET", "/v1/marketdata/trades", symbol=symbol, limit=1)["trades"]
            after = newest[-1]["id"] if newest else 0
        last = int(after)
        wait = _Backoff()
        while True:
            try:
                with _Stream(self._url, "/v1/marketdata/stream") as stream:
                    stream.send({"type": "subscribe", "channel": "trades", "symbol": symbol})
                    for message in stream:
                        kind = message["type"]
                        if kind == "problem":
                            raise _problem(message["problem"]["status"], message["problem"])
                        wait.reset()
                        new = message["trades"] if kind == "trades" else []
                        if kind in ("answer", "missed"):
                            # What happened between two connections, or while this client was too slow.
                            new = self._trades_after(symbol, last)
                        for trade in new:
                            if int(trade["id"]) > last:
                                last = int(trade["id"])
                                yield trade
            except (OSError, http.client.HTTPException):
                wait.sleep()

    def _trades_after(self, symbol, last):
        while True:
            page = self.call("GET", "/v1/marketdata/trades", symbol=symbol, after=last, limit=1000)["trades"]
            if not page:
                return
            yield from page
            last = int(page[-1]["id"])

    # --- subscriptions ----------------------------------------------------------------------------

    def subscribe(self, channel, *patterns, missed=None):
        """Yields the "states", "signals", "news" or "trades" of all symbols that match a pattern such as "BANK*".

        It connects again by itself. A slow loop gets only the newest state of each instrument. If other
        items may have been left out, it calls `missed()`.
        """
        path = "/v1/marketdata/stream" if channel == "trades" else "/v1/analysis/stream"
        wait = _Backoff()
        interrupted = False
        while True:
            try:
                with _Stream(self._url, path) as stream:
                    for pattern in patterns or ["*"]:
                        stream.send({"type": "subscribe", "channel": channel, "symbol": pattern})
                    for message in stream:
                        if message["type"] == "problem":
                            raise _problem(message["problem"]["status"], message["problem"])
                        wait.reset()
                        if missed and (interrupted or message["type"] == "missed"):
                            missed()
                        interrupted = False
                        if message["type"] == channel:
                            symbol = {"symbol": message["symbol"]} if "symbol" in message else {}
                            yield from ({**symbol, **item} for item in message[channel])
            except (OSError, http.client.HTTPException):
                interrupted = True
                wait.sleep()

    # --- trading ----------------------------------------------------------------------------------

    def buy(self, symbol, quantity=None, price=None, **fields):
        """Buys at the market, or at `price` or better. `fields` are further fields of POST /v1/order."""
        return self.place(symbol, "buy", quantity, price, **fields)

    def sell(self, symbol, quantity=None, price=None, **fields):
        """Sells at the market, or at `price` or better."""
        return self.place(symbol, "sell", quantity, price, **fields)

    def place(self, symbol, side, quantity=None, price=None, **fields):
        """Places an order. It is placed once, even if the connection breaks: it has a clientOrderId."""
        return self.call("POST", "/v1/order", _order(symbol, side, quantity, price, **fields), repeatable=True)

    def preview(self, symbol, side, quantity=None, price=None, **fields):
        """A dry run: what the order would do now. It changes nothing."""
        return self.call("POST", "/v1/order/preview", _order(symbol, side, quantity, price, **fields), repeatable=True)

    def batch(self, *commands):
        """Executes up to 20 commands in order, with no other command in between, and returns their results.

        A command is {"place": order}, {"replace": {"id": ..., "price": ...}} or {"cancel": {"id": ...}}.
        """
        commands = [{"place": _order(**each["place"])} if "place" in each else each for each in commands]
        return self.call("POST", "/v1/orders/batch", {"commands": commands})["results"]

    def cancel_after(self, seconds, account=None):
        """The dead man's switch: cancels all orders unless it is called again in time. 0 turns it off."""
        return self.call("POST", "/v1/orders/cancel-after", {"seconds": seconds}, repeatable=True, account=account)

    def cancel(self, order, account=None):
        """Cancels an order by its id."""
        return self.call("DELETE", f"/v1/order/{urllib.parse.quote(str(order), safe=':')}", account=account)

    def orders(self, **query):
        """A page of open orders by id, the oldest first. `query` are the parameters of GET /v1/orders."""
        return self.call("GET", "/v1/orders", **query)["orders"]

    def positions(self, account=None):
        """What the account traded and has open, by instrument."""
        return self.call("GET", "/v1/positions", account=account)

    def latency(self, seconds=10):
        """The latency of each hop of an order and of a tick in the last 1, 10 or 60 seconds, by the hop's name."""
        return {hop["hop"]: hop for hop in self.call("GET", "/v1/system/latency", seconds=seconds)["hops"]}

    def events(self, after=None):
        """Yields what happens to the account's orders, each event once: from now on, or after a sequence."""
        wait = _Backoff()
        while True:
            try:
                with _Stream(self._url, "/v1/stream") as stream:
                    stream.send({"type": "login", "id": "login", **self._login()})
                    stream.send({"type": "subscribe", "id": "subscribe", **({} if after is None else {"after": after})})
                    renewed = time.monotonic()
                    for message in stream:
                        if message["type"] == "problem":
                            problem = message["problem"]
                            raise _problem(problem["status"], problem)
                        wait.reset()
                        if message["type"] == "heartbeat":
                            after = max(after or 0, message["sequence"])
                            if time.monotonic() - renewed > 60 and not self._key:
                                stream.send({"type": "login", "id": "login", **self._login()})
                                renewed = time.monotonic()
                        elif message["type"] == "event":
                            after = message["sequence"]
                            yield message
            except (OSError, http.client.HTTPException):
                wait.sleep()

    # --- firms ------------------------------------------------------------------------------------

    def accounts(self, **query):
        """All accounts of the firm that the user can read. Pass a number as `account` to the methods above."""
        found, after = [], None
        while True:
            page = self.call("GET", "/v1/accounts", after=after, limit=1000, **query)
            found += page["accounts"]
            after = page.get("next")
            if after is None:
                return found

    def allocate(self, account, symbol, side, quantities):
        """Allocates trades of a block account, and returns the results. `quantities` is {receiver: quantity}."""
        parts = [{"receiver": receiver, "quantity": quantity, "reference": secrets.token_hex(16)}
                 for receiver, quantity in quantities.items()]
        body = {"account": account, "symbol": symbol, "side": side, "allocations": parts}
        return self.call("POST", "/v1/allocations", body, repeatable=True)["results"]

    # --- any call ---------------------------------------------------------------------------------

    def call(self, method, path, body=None, repeatable=None, **query):
        """Makes any call of the API and returns its answer. Raises Problem if it fails.

        `repeatable` says that the call can be sent again if its outcome is unknown. GET calls can.
        """
        query = {name: value for name, value in query.items() if value is not None}
        target = path + ("?" + urllib.parse.urlencode(query) if query else "")
        data = b"" if body is None else json.dumps(body, default=_text).encode()
        again = method == "GET" if repeatable is None else repeatable
        end = time.monotonic() + self._timeout
        wait = _Backoff()
        signed_in_again = False
        uncertain = False  # An earlier attempt may have executed the command.
        while True:
            pause = None
            try:
                status, headers, answer = self._request(method, target, data)
                if status < 400:
                    return json.loads(answer) if answer else None
                if status == 401 and self._tokens and not signed_in_again:
                    # The session has ended, for example because the gateway was restarted.
                    self._tokens, self._refresh_at, signed_in_again = None, 0.0, True
                    continue
                problem = _problem(status, _object(answer))
                if status in _NOTHING_DONE or (status == _UNKNOWN_OUTCOME and again):
                    pause = float(headers.get("Retry-After") or 0)
                    uncertain = uncertain or status == _UNKNOWN_OUTCOME
            except (OSError, http.client.HTTPException) as broken:
                problem = Problem(0, "connection-lost", str(broken) or type(broken).__name__)
                pause = 0 if again or isinstance(broken, ConnectionRefusedError) else None
                uncertain = uncertain or (again and not isinstance(broken, ConnectionRefusedError))
            if pause is None or time.monotonic() + pause > end:
                if uncertain and method != "GET" and problem.status not in _DECISIVE:
                    raise Problem(504, "unknown-outcome", "The command may have been executed") from problem
                raise problem
            wait.sleep(pause)

    def _request(self, method, target, data, signed=True):
        headers = {"Content-Type": "application/json"} if data else {}
        if signed:
            headers.update(self._authorisation(method, target, data))
        connection = getattr(self._connections, "open", None) or self._connect()
        self._connections.open = None  # kept only if this request ends well
        connection.request(method, target, data or None, headers)
        response = connection.getresponse()
        answer = response.read()
        if not response.will_close:
            self._connections.open = connection
        return response.status, response.headers, answer

    def _connect(self):
        kind = http.client.HTTPSConnection if self._url.scheme == "https" else http.client.HTTPConnection
        return kind(self._url.hostname, self._url.port, timeout=self._timeout)

    # --- signing in -------------------------------------------------------------------------------

    def _authorisation(self, method, target, data):
        if self._key:
            timestamp, nonce, signature = self._signature(method, target, data)
            return {"Bourse-Key": self._key, "Bourse-Timestamp": timestamp, "Bourse-Nonce": nonce,
                    "Bourse-Signature": signature}
        return {"Authorization": "Bearer " + self._token()} if self._user else {}

    def _login(self):
        if self._key:
            timestamp, nonce, signature = self._signature("GET", "/v1/stream", b"")
            return {"key": self._key, "timestamp": timestamp, "nonce": nonce, "signature": signature}
        return {"token": self._token()}

    def _signature(self, method, target, data):
        timestamp, nonce = str(time.time_ns() // 1_000_000), secrets.token_urlsafe(16)
        text = "\n".join([method, target, timestamp, nonce, hashlib.sha256(data).hexdigest()])
        key = base64.urlsafe_b64decode(self._secret + "=" * (-len(self._secret) % 4))
        digest = hmac.new(key, text.encode(), hashlib.sha256).digest()
        return timestamp, nonce, base64.urlsafe_b64encode(digest).decode().rstrip("=")

    def _token(self):
        with self._lock:
            if time.monotonic() >= self._refresh_at:
                self._tokens = self._renewed()
                self._refresh_at = time.monotonic() + 0.7 * self._tokens["expiresIn"]
            return self._tokens["accessToken"]

    def _renewed(self):
        if self._tokens:
            status, _, answer = self._session("PUT", {"refreshToken": self._tokens["refreshToken"]})
            if status < 400:
                return json.loads(answer)
        status, _, answer = self._session("POST", {"user": self._user, "password": self._password})
        if status >= 400:
            raise _problem(status, _object(answer))
        return json.loads(answer)

    def _session(self, method, body):
        return self._request(method, "/v1/session", json.dumps(body).encode(), signed=False)


def frame(rows):
    """A pandas table of candles, trades or instruments, with numbers and times. It needs pandas."""
    import pandas

    table = pandas.DataFrame(rows)
    for name in table.columns:
        if name in ("time", "start") or name.endswith("Time"):
            table[name] = pandas.to_datetime(table[name], unit="us", utc=True)
        elif name != "id" and table[name].map(lambda value: isinstance(value, str)).all():
            numbers = pandas.to_numeric(table[name], errors="coerce")
            table[name] = table[name] if numbers.isna().any() else numbers
    return table


class _Backoff:
    """Pauses that grow to 5 s until something succeeds."""

    def __init__(self):
        self.reset()

    def reset(self):
        self._next = 0.1

    def sleep(self, least=0.0):
        time.sleep(max(least, self._next * (0.5 + secrets.randbelow(500) / 1000)))
        self._next = min(5.0, 2 * self._next)


class _Stream:
    """A WebSocket (RFC 6455) whose messages are JSON objects. Iterate over it to receive them."""

    def __init__(self, url, path):
        port = url.port or (443 if url.scheme == "https" else 80)
        raw = socket.create_connection((url.hostname, port), timeout=_HEARTBEAT_SECONDS)
        if url.scheme == "https":
            raw = ssl.create_default_context().wrap_socket(raw, server_hostname=url.hostname)
        self._socket, self._pinged = raw, False
        key = base64.b64encode(os.urandom(16)).decode()
        raw.sendall((f"GET {path} HTTP/1.1\r\nHost: {url.netloc}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                     f"Sec-WebSocket-Key: {key}\r\nSec-WebSocket-Version: 13\r\n\r\n").encode())
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            head += self._bytes(1)
        status = int(head.split(b" ", 2)[1])
        if status != 101:
            self.close()
            if status < 500 and status != 429:
                raise Problem(status, "no-websocket", f"{path} answered with status {status}")
            raise ConnectionError(f"{path} answered with status {status}")

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        self.close()

    def close(self):
        self._socket.close()

    def send(self, message):
        self._frame(0x1, json.dumps(message, default=_text).encode())

    def __iter__(self):
        text = b""
        while True:
            try:
                last, kind, data = self._read()
            except socket.timeout:
                # A quiet market sends nothing, and neither does a server that is gone.
                if self._pinged:
                    raise
                self._pinged = True
                self._frame(0x9, b"")
                continue
            self._pinged = False
            if kind == 0x8:
                raise ConnectionError(f"closed by the server: {data[2:].decode(errors='replace')}")
            if kind == 0x9:
                self._frame(0xA, data)
            elif kind in (0x0, 0x1):
                text += data
                if last:
                    yield json.loads(text)
                    text = b""

    def _read(self):
        first = self._bytes(1, start=True)[0]
        length = self._bytes(1)[0] & 0x7F
        if length == 126:
            length = struct.unpack(">H", self._bytes(2))[0]
        elif length == 127:
            length = struct.unpack(">Q", self._bytes(8))[0]
        return first & 0x80, first & 0x0F, self._bytes(length)

    def _bytes(self, count, start=False):
        data = b""
        while len(data) < count:
            try:
                more = self._socket.recv(count - len(data))
            except socket.timeout:
                if start:
                    raise
                raise ConnectionError("the server stopped in the middle of a message") from None
            if not more:
                raise ConnectionError("the server closed the connection")
            data += more
        return data

    def _frame(self, kind, data):
        length = len(data)
        head = bytes([0x80 | kind])
        if length < 126:
            head += bytes([0x80 | length])
        elif length < 1 << 16:
            head += bytes([0x80 | 126]) + struct.pack(">H", length)
        else:
            head += bytes([0x80 | 127]) + struct.pack(">Q", length)
        mask = os.urandom(4)
        self._socket.sendall(head + mask + bytes(byte ^ mask[i % 4] for i, byte in enumerate(data)))


def _text(value):
    if isinstance(value, Decimal):
        return format(value, "f")
    raise TypeError(f"{value!r} is not allowed, allowed are text, int and Decimal")


def _object(answer):
    try:
        content = json.loads(answer)
        return content if isinstance(content, dict) else {}
    except ValueError:
        return {}


def _order(symbol, side, quantity=None, price=None, **fields):
    order = {
        "symbol": symbol, "side": side, "quantity": quantity, "price": price,
        "orderType": "market" if price is None else "limit", "clientOrderId": secrets.token_hex(16), **fields}
    return {name: value for name, value in order.items() if value is not None}


def _problem(status, content):
    return Problem(status, content.get("code", "http-error"), content.get("detail", f"status {status}"),
                   content.get("field"))
