"""A local exchange for tests. Requires the `bourse` executable, found through $BOURSE, ./bourse or the PATH.

    with Sandbox(paused=True, seed=7) as sandbox:
        sandbox.trader().client().buy("BTCUSDT", "0.01")
        sandbox.step("5m")
"""

from __future__ import annotations

import json
import subprocess
import tempfile
import urllib.error
import urllib.request
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from .client import _EPOCH, Bourse, Json, Number, _given, _object, _plain, _problem
from .simulation import SimulationError, _command

_STOP_SECONDS = 10


@dataclass(frozen=True)
class Trader:
    """A trader's URL and credentials, which work with every API and survive a reset."""

    name: str
    url: str
    account: int
    key: str
    secret: str = field(repr=False)

    def client(self) -> Bourse:
        """Returns a client for the native Bourse API, authenticated as this trader."""
        return Bourse(self.url, key=self.key, secret=self.secret)


class Sandbox:
    """Starts `bourse sandbox` on free ports and waits until it is ready. The sandbox never outlives this process.

    Keyword arguments become command-line options, such as `empty=True` or `scenario="market.yaml"`. Raises
    SimulationError if startup fails. Control methods return once their effect is visible in every API, and raise
    Problem if the sandbox rejects the request.
    """

    def __init__(self, **options: Any) -> None:
        command = _command("sandbox", {"port": 0, **options, "json": True, "until_eof": True})
        with tempfile.TemporaryFile("w+") as errors:
            self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors)
            ready = next((json.loads(line) for line in self._process.stdout or () if line.startswith(b"{")), None)
            if ready is None:
                self.stop()
                errors.seek(0)
                raise SimulationError(f"the sandbox failed to start: {errors.read().strip()}")
        self.url: str = ready["url"]
        self.fix_port: int = ready["fixPort"]
        self.binary_port: int = ready["binaryPort"]
        self._traders = [Trader(each["name"], each["url"], int(each["account"]), each["key"], each["secret"])
                         for each in ready["traders"]]
        self._headers = {"Authorization": f"Bearer {ready['token']}", "Content-Type": "application/json"}
        self._http = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def trader(self, name: str | None = None) -> Trader:
        """Returns the named trader, or the first by default. The default scenario has "alice" and "bob"."""
        for trader in self._traders:
            if name in (None, trader.name):
                return trader
        raise ValueError(f"trader must be one of {[each.name for each in self._traders]}, but is {name!r}")

    @property
    def time(self) -> datetime:
        """The current market time in UTC."""
        return _EPOCH + timedelta(microseconds=self._request("", None)["time"])

    def step(self, duration: str) -> None:
        """Advances market time by a duration such as "500ms" or "2h"."""
        self.call("step", duration=duration)

    def set_balance(self, asset: str, amount: Number, trader: str | None = None) -> None:
        """Sets a trader's available balance in an asset."""
        self.call("balance", trader=self.trader(trader).name, asset=asset, amount=str(amount))

    def set_credit(self, asset: str, amount: Number, trader: str | None = None) -> None:
        """Sets a trader's credit limit for short selling and margin buying, in the currency `asset`."""
        self.call("credit", trader=self.trader(trader).name, asset=asset, amount=str(amount))

    def inject(self, *script: str | Json, seed: int | None = None, trader: str | None = None) -> None:
        """Arms faults for a trader from a seed, or from a script: "lost-answer", {"fault": "refusal", "nth": 2}."""
        faults = [{"fault": each} if isinstance(each, str) else each for each in script]
        self.call("faults", trader=self.trader(trader).name, script=faults or None, seed=seed)

    def reset(self) -> None:
        """Restores the initial state, clears injected faults and closes all streams."""
        self.call("reset")

    def call(self, call: str, /, **fields: Any) -> Json:
        """Posts to /v1/sandbox/CALL and returns the response. For example: call("halt", symbol="BTCUSDT")."""
        return self._request(f"/{call}", json.dumps(_given(**fields), default=_plain).encode())

    def _request(self, path: str, body: bytes | None) -> Json:
        try:
            with self._http.open(urllib.request.Request(f"{self.url}/v1/sandbox{path}", body, self._headers)) as answer:
                return _object(answer.read())
        except urllib.error.HTTPError as refused:
            with refused:
                raise _problem(refused.code, _object(refused.read())) from None

    @property
    def running(self) -> bool:
        """Whether the process is alive."""
        return self._process.poll() is None

    def stop(self) -> None:
        """Stops the sandbox process."""
        with self._process:
            try:
                if self.running:
                    self._process.communicate(timeout=_STOP_SECONDS)
            except subprocess.TimeoutExpired:
                self._process.kill()

    def __enter__(self) -> Sandbox:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
