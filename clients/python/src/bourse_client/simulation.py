"""Runs backtests from Python. Requires the `bourse` executable, found through $BOURSE, ./bourse or the PATH.

    results = backtest(Dip(fall=0.01), "prices.csv", fee_bps=5)
    results = backtest(Dip(fall=0.01), frame, symbol="ACME")
    results.equity.plot()

The two processes exchange JSON lines over a socket in lockstep. See docs/reference/protocol/strategy.md.
"""

from __future__ import annotations

import collections
import contextlib
import copy
import io
import json
import math
import os
import selectors
import shutil
import socket
import sys
import tempfile
import zlib
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, Union

from .client import Json, _given, _plain
from .strategy import NEVER, Strategy, StrategyRuntime, subscription
from .worker import Worker

if TYPE_CHECKING:
    import pandas

    Prices = Union[str, Path, pandas.DataFrame, Mapping[str, pandas.DataFrame]]

_ROWS_DROPPED = 3  # Exit code of a backtest that dropped input rows. The table `rejects` lists them.
_SMALL_BYTES = 2_000_000  # For smaller inputs, the optimising JIT costs more CPU time than it saves.
_decode = json.JSONDecoder().raw_decode


class SimulationError(Exception):
    """The `bourse` process rejected a request, failed to start or exited."""


class Results:
    """Backtest results, with one DataFrame per output file, such as `results.trades` and `results.equity`.

    Times are UTC Timestamps. Requires pandas.
    """

    def __init__(self, folder: str | Path) -> None:
        self._files = {file.stem: file.read_bytes() for file in sorted(Path(folder).glob("*.csv"))}

    @property
    def tables(self) -> dict[str, pandas.DataFrame]:
        """All tables by name."""
        return {name: getattr(self, name) for name in self._files}

    def __getattr__(self, name: str) -> pandas.DataFrame:
        files: dict[str, bytes] = vars(self).get("_files", {})
        if name not in files:
            raise AttributeError(f"no table named {name!r}; available tables: {', '.join(files)}")
        table = vars(self)[name] = _table(files[name])
        return table

    def __repr__(self) -> str:
        return f"Results({', '.join(self._files)})"


@dataclass(frozen=True)
class Saved:
    """A picklable simulation checkpoint: the seed, the decisions so far, and a copy of the strategy."""

    start: bytes
    answers: tuple[tuple[int, bytes], ...]
    steps: int
    checksum: int
    pending: tuple[list[Any], ...]
    runtime: StrategyRuntime


@dataclass(frozen=True)
class _Over:
    """The market of a strategy whose run is over."""

    account: tuple[float, float] = (math.nan, math.nan)

    def send(self, command: list[Any]) -> None:
        raise SimulationError("this strategy's run is over; use `simulation.strategy` for the current run")

    def money(self) -> tuple[float, float]:
        return self.account

    def worth(self, symbol: str) -> float:
        raise SimulationError("this strategy's run is over")


class Run:
    """Drives a strategy through backtest runs over a socket connected to `bourse`."""

    _answers_kept: int | None = 0  # Only a simulation can be saved.
    _present: StrategyRuntime | None = None

    def __init__(self, connection: socket.socket) -> None:
        self._send, self._lines = connection.sendall, open(connection.fileno(), "rb", closefd=False)
        self._running = False

    @property
    def _runtime(self) -> StrategyRuntime:
        if self._present is None:
            raise SimulationError("no active run; call start or restore first")
        return self._present

    @property
    def strategy(self) -> Strategy:
        """The current run's strategy. You can use it to place orders between steps."""
        return self._runtime.strategy

    def start(self, strategy: Strategy, seed: int | None = None) -> None:
        """Starts a run, abandoning any previous run. `seed` defaults to the seed option, or to a random seed."""
        wanted = subscription(strategy)
        market = self._begin(_line(_given(seed=seed, **wanted)))
        self.seed: int = market["seed"]
        self._start = _line({"seed": self.seed, **wanted})
        self._present = StrategyRuntime(strategy, self, market["time"], market["instruments"])
        self._runtime.start(market["symbols"])

    def _leave(self, last_line: bytes) -> None:
        money = self.money()
        if self._present:
            self._present.market = _Over(money)
        self._running, self._ended = False, True
        self._send(last_line)

    def _begin(self, start: bytes) -> Json:
        if self._running:
            self._leave(b'[["abandon"]]\n')
        self._present = None
        self._send(start)
        market: Json = self._read()
        self._running, self._ended = True, False
        self._pending: list[list[Any]] = []
        self._answers: collections.deque[tuple[int, bytes]] = collections.deque(maxlen=self._answers_kept)
        self._steps = self._checksum = 0
        self._wake = NEVER
        return market

    def step(self, until: int = NEVER) -> bool:
        """Advances to the next events, but not past `until` (epoch microseconds). Returns False once the run ends."""
        runtime = self._present or self._runtime
        if self._ended or runtime.stopped:
            return False
        wake = runtime.wake if runtime.wake < until else until
        if wake != self._wake:
            self._wake = wake
            self._pending.append(["wake", wake])
        if self._pending:
            answer = _line(self._pending)
            self._pending = []
            self._answers.append((self._steps, answer))
            self._send(answer)
        else:
            self._send(b"\n")
        line = self._lines.readline()
        self._steps += 1
        if self._answers_kept is None:
            self._checksum = zlib.crc32(line, self._checksum)
        time, *events = _decode(line.decode())[0] if line[:1] == b"[" else self._parse(line)
        if time >= wake:
            self._wake = NEVER
        self._ended = events[-1][0] == "end" if events else False
        runtime.deliver(time, events)
        return not (self._ended or runtime.stopped)

    def run(self, seconds: float | None = None) -> bool:
        """Advances by `seconds` of market time, or to the end by default. Returns False once the run ends."""
        runtime = self._runtime
        until = NEVER if seconds is None else runtime.time + round(seconds * 1_000_000)
        while runtime.time < until:
            if not self.step(until):
                return False
        return True

    def end(self) -> None:
        """Runs to the end and waits for `bourse` to write the results."""
        self.run()
        if self._running:
            self.strategy.on_stop()
            self._leave(b'[["finish"]]\n')
            self._read()

    def save(self) -> Saved:
        """Returns a checkpoint that you can pass to `restore` any number of times."""
        runtime = copy.deepcopy(self._runtime)
        return Saved(self._start, tuple(self._answers), self._steps, self._checksum,
                     tuple(copy.deepcopy(self._pending)), runtime)

    def restore(self, saved: Saved) -> None:
        """Restores a checkpoint, and sets `strategy` to a fresh copy of the saved strategy.

        The market is replayed from the seed and the recorded decisions, without calling the strategy. Raises
        SimulationError if the replay differs from the saved run.
        """
        self.seed = self._begin(saved.start)["seed"]
        answers, line = dict(saved.answers), b""
        for step in range(saved.steps):
            self._send(answers.get(step, b"\n"))
            line = self._lines.readline()
            self._checksum = zlib.crc32(line, self._checksum)
            if not line.startswith(b"["):
                self._parse(line)
        if self._checksum != saved.checksum:
            raise SimulationError("the market does not match the checkpoint: the files, options or version differ")
        self._start, self._answers, self._steps = saved.start, collections.deque(saved.answers), saved.steps
        self._pending, self._present = list(copy.deepcopy(saved.pending)), copy.deepcopy(saved.runtime)
        self._runtime.market, self._wake, self._ended = self, -1, line.endswith(b'["end"]]\n')

    def send(self, command: list[Any]) -> None:
        """Queues a command to be sent with the next step."""
        _line(command)  # Fail here if JSON cannot encode a value, so that the traceback shows the strategy's line.
        self._pending.append(command)

    def money(self) -> tuple[float, float]:
        """Returns the account's (cash, equity)."""
        self._send(b"?\n")
        cash, equity = self._read()
        return float(cash), float(equity)

    def worth(self, symbol: str) -> float:
        """Returns the value of one share or contract in the account currency."""
        self._send(b"?" + _line(symbol))
        return float(self._read())

    def _read(self) -> Any:
        return self._parse(self._lines.readline())

    def _parse(self, line: bytes) -> Any:
        if not line:
            raise SimulationError("bourse exited; see its output above")
        message = _decode(line.decode())[0]
        if type(message) is dict and "error" in message:
            if self._present:
                self._present.market = _Over()
            self._running, self._present = False, None
            raise SimulationError(message["error"])
        return message


class Simulation(Run):
    """A market in virtual time that you advance step by step. Input files are read once and shared by all runs.

    `files` and `options` are passed to `bourse backtest`, so `fee_bps=5` means `--fee-bps 5`. Instead of a file, you
    can pass a DataFrame with the same columns, or a {symbol: DataFrame} mapping. With no files and no `replay`,
    simulated traders make the market. Call `close` when you are done, or use a `with` block.
    """

    _answers_kept = None

    def __init__(self, *files: Prices, **options: Any) -> None:
        with contextlib.ExitStack() as resources, socket.socket(socket.AF_UNIX) as server:
            folder = resources.enter_context(tempfile.TemporaryDirectory(prefix="bourse"))
            options = {**_with_results(options, folder), "serve": str(Path(folder, "socket"))}
            self._out = Path(options["out"]).absolute()
            server.bind(options["serve"])
            server.listen()
            worker = resources.enter_context(_running(options, _paths(files, folder)))
            with selectors.DefaultSelector() as selector:
                selector.register(server, selectors.EVENT_READ)
                selector.register(worker.channel, selectors.EVENT_READ)
                if selector.select()[0][0].fileobj is not server:
                    raise SimulationError("bourse failed; see its output above")
            connection = resources.enter_context(server.accept()[0])
            connection.settimeout(None)
            super().__init__(connection)
            resources.enter_context(self._lines)
            self._resources = resources.pop_all()

    def finish(self) -> Results:
        """Runs to the end, and returns the results."""
        self.end()
        return _reported(self._out)

    def close(self) -> None:
        """Frees the market. Its process stays warm for the next simulation or backtest."""
        self._resources.close()

    def __enter__(self) -> Simulation:
        return self

    def __exit__(self, *failure: object) -> None:
        self.close()


def backtest(strategy: Strategy | str | Path, *files: Prices, **options: Any) -> Results:
    """Backtests a Strategy instance or a strategy file. Takes the same arguments as `Simulation` (`from_` for --from).

    With a strategy file, `param={"fall": [0.01, 0.02]}` and `seeds=range(100)` run a parameter sweep, reported in
    `results.sweep`. The first call starts a `bourse` process, which later calls reuse and which exits with this
    process. Raises SimulationError if that process reports a failure.
    """
    if isinstance(strategy, Strategy):
        named = subscription(strategy)["symbols"]
        if len(named) == len(files) == 1 and hasattr(files[0], "to_csv"):
            options.setdefault("symbol", named[0])
        with Simulation(*files, **options) as simulation:
            simulation.start(strategy)
            return simulation.finish()
    if not isinstance(strategy, (str, Path)):
        raise ValueError(f"strategy must be a file or an object, such as Dip(), but is {strategy!r}")
    with tempfile.TemporaryDirectory(prefix="bourse") as folder:
        options = {**_with_results(options, folder), "strategy": strategy}
        with _running(options, _paths(files, folder)) as worker:
            if worker.wait() not in (0, _ROWS_DROPPED):
                raise SimulationError("bourse failed; see its output above")
        return _reported(options["out"])


@contextlib.contextmanager
def _running(options: Json, files: list[str | Path]) -> Iterator[Worker]:
    program, _, *arguments = _command("backtest", options, files)
    size = sum(os.path.getsize(file) for file in files if os.path.isfile(file))
    is_small = files and size < _SMALL_BYTES and not any(map(os.path.isdir, files))
    worker = Worker.acquire([program, "backtest", "--small-worker" if is_small else "--worker"])
    try:
        worker.submit(arguments)
        yield worker
    finally:
        worker.release()


def _reported(folder: str | Path) -> Results:
    """Reads the results and prints their warnings, because nobody sees the console or the page of this backtest."""
    results = Results(folder)
    for warning in results.warnings["warning"]:
        print("warning:", warning, file=sys.stderr)
    return results


def _paths(files: Iterable[Prices], folder: str) -> list[str | Path]:
    """Writes the DataFrames into a folder, where Bourse reads them by the rules for any file."""
    paths: list[str | Path] = []
    for each in files:
        if isinstance(each, (str, os.PathLike)):
            paths.append(each)
            continue
        for symbol, frame in each.items() if isinstance(each, Mapping) else [(None, each)]:
            if not hasattr(frame, "to_csv"):
                raise ValueError(f"prices must be a file or a DataFrame, but are a {type(frame).__name__}")
            if frame.ndim == 1:
                symbol, frame = symbol or frame.name, frame.to_frame("close")
            frame = _readable(frame)
            paths.append(Path(tempfile.mkdtemp(dir=folder), "PRICES.csv"))
            (frame if symbol is None else frame.assign(symbol=symbol)).to_csv(paths[-1], index=any(frame.index.names))
    return paths


def _readable(frame: pandas.DataFrame) -> pandas.DataFrame:
    """Names the levels of the index, and undoes the floats that a NaN has made of whole volumes."""
    if frame.index.inferred_type == "period":
        frame = frame.to_timestamp()
    frame = frame.rename_axis([_level_name(frame.index, level) for level in range(frame.index.nlevels)])
    whole = [name for name, values in frame.items()
             if "volume" in str(name).lower() and values.dtype.kind == "f" and (values.dropna() % 1 == 0).all()]
    return frame.astype(dict.fromkeys(whole, "Int64"))


def _level_name(index: pandas.Index, level: int) -> Any:
    values = index.get_level_values(level)
    if values.name is not None or values.dtype.kind in "iu":
        return values.name
    is_time = index.nlevels == 1 or values[:1].astype(str).str.match(r"\d{4}-\d\d").all()
    return "Datetime" if is_time else "symbol"


def _with_results(options: Json, folder: str) -> Json:
    """Adds the output options. The DataFrames are read from CSV, so a temporary folder gets no other format."""
    options = _given(**options)
    if "csv" not in _text(options.get("format", "csv")).lower():
        raise ValueError(f"format must include csv, but is {options['format']!r}")
    temporary = {"out": Path(folder, "result"), "format": "csv", "tables_only": True}
    return options if "out" in options else {**temporary, **options}


def _command(subcommand: str, options: Json, files: Iterable[str | Path] = ()) -> list[str]:
    program = os.environ.get("BOURSE") or shutil.which("./bourse") or shutil.which("bourse")
    if not program:
        raise SimulationError("bourse not found in this directory or on the PATH: set BOURSE to the executable's path")
    command = [program, subcommand]
    for name, value in _given(**options).items():
        option = "--" + name.rstrip("_").replace("_", "-")
        if isinstance(value, Mapping):
            command += [f"{option}={key}={_text(each)}" for key, each in value.items()]
        elif name == "replay" and isinstance(value, (list, tuple)):
            command += [f"{option}={each}" for each in value]
        elif value is not False:
            command.append(option if value is True else f"{option}={_text(value)}")
    return [*command, "--", *map(str, files)]


def _text(value: Any) -> str:
    if isinstance(value, Iterable) and not isinstance(value, str):
        return ",".join(map(_text, value))
    return str(value.isoformat() if hasattr(value, "isoformat") else value)


def _line(message: Any) -> bytes:
    return _encode(message).encode() + b"\n"


_encode = json.JSONEncoder(default=_plain, separators=(",", ":"), allow_nan=False).encode


def _table(csv: bytes) -> pandas.DataFrame:
    import pandas

    table = pandas.read_csv(io.BytesIO(csv), dtype={"symbol": str}, keep_default_na=False, na_values=[""])
    for name in table.columns:
        if name in ("time", "signal_time", "entry_time", "exit_time"):
            table[name] = pandas.to_datetime(table[name].astype("Int64"), unit="ms", utc=True)
    return table
