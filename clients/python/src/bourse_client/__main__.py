"""python -m bourse_client FILE: runs the strategy in FILE against a live Bourse server."""

from __future__ import annotations

import argparse
import faulthandler
import os
import random
import signal
import socket
import sys
import threading
import traceback
from importlib.machinery import ModuleSpec, PathFinder
from types import FrameType
from typing import Any

from .client import Bourse, Problem
from .live import trade
from .simulation import Run, SimulationError
from .strategy import StrategyRuntime, load


def main() -> None:
    """Reads the API key and secret from the environment, because command lines are visible to other users."""
    parser = argparse.ArgumentParser(
        "python -m bourse_client", description="Runs a strategy file against a live Bourse server.",
        epilog="Set BOURSE_KEY and BOURSE_SECRET to your account's API key and secret.")
    parser.add_argument("file")
    parser.add_argument("--url", default="http://localhost:8080", help="default: %(default)s")
    parser.add_argument("--demo", action="store_true", help="trade with a new demo account")
    parser.add_argument("--symbols", help="comma-separated symbols to subscribe to")
    parser.add_argument("--param", action="append", default=[], metavar="NAME=VALUE", help="set a parameter")
    parser.add_argument("--child", action="store_true", help=argparse.SUPPRESS)  # The program `bourse` has started it.
    parser.add_argument("--socket", help=argparse.SUPPRESS)  # The socket of `bourse backtest`.
    parser.add_argument("--seed", type=int, help=argparse.SUPPRESS)  # Seeds the strategy's random numbers.
    parser.add_argument("--quiet", action="store_true", help="do not print rejected orders")
    arguments = parser.parse_args()
    if arguments.quiet:
        StrategyRuntime.warnings = 0
    parameters = {name: value for name, _, value in (each.partition("=") for each in arguments.param)}
    if arguments.child:
        threading.Thread(target=_end_with_parent, args=[bool(arguments.socket)], daemon=True).start()
    if arguments.socket:
        return _backtest(arguments.file, parameters, arguments.socket, arguments.seed)
    key, secret = os.environ.get("BOURSE_KEY"), os.environ.get("BOURSE_SECRET")
    if not arguments.demo and not (key and secret):
        parser.error("set BOURSE_KEY and BOURSE_SECRET to your API key and secret, or use --demo")
    strategy = load(arguments.file, parameters)
    strategy.symbols = arguments.symbols.split(",") if arguments.symbols else strategy.symbols
    bourse = Bourse.demo(arguments.url) if arguments.demo else Bourse(arguments.url, key=key, secret=secret)
    signal.signal(signal.SIGTERM, _interrupt)
    signal.signal(signal.SIGINT, _interrupt)
    print(f"{type(strategy).__name__} is trading at {arguments.url}. Stop it with Ctrl-C.", flush=True)
    trade(strategy, bourse)
    left = len(bourse.orders())
    if left:
        print(f"Orders left open: {left}")


def _backtest(file: str, parameters: dict[str, str], address: str, seed: int) -> None:
    # A strategy that hangs is sent SIGTERM, and then says where it is.
    faulthandler.register(signal.SIGTERM, all_threads=False, chain=True)
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(address)
        random.seed(seed)
        sys.meta_path.insert(0, _NumpySeed(seed))
        try:
            run = Run(connection)
            run.start(load(file, parameters))
            run.end()
        except SystemExit as exit:
            raise RuntimeError(f"{exit!r} terminated the strategy. Call self.stop() to end a run and keep its results"
                               ).with_traceback(exit.__traceback__) from None


class _NumpySeed:
    """Seeds numpy.random whenever it is imported. To import it for every strategy would slow sweeps down."""

    def __init__(self, seed: int) -> None:
        self._seed = seed % 2**32

    def find_spec(self, name: str, path: Any, target: Any = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name == "numpy.random" else None
        if spec:
            loader: Any = spec.loader
            execute = loader.exec_module
            loader.exec_module = lambda module: execute(module) or module.seed(self._seed)
        return spec


def _end_with_parent(at_once: bool) -> None:
    """The input ends with the parent. A strategy that trades can still cancel its orders."""
    while os.read(0, 1024):
        pass
    os.kill(os.getpid(), signal.SIGKILL if at_once else signal.SIGTERM)


def _interrupt(number: int, frame: FrameType | None) -> None:
    signal.signal(signal.SIGTERM, signal.SIG_IGN)  # Ctrl-C ends the parent too, which must not interrupt on_stop.
    raise KeyboardInterrupt


def _report(failure: BaseException) -> None:
    """Prints the lines of the strategy, and not those of this package."""
    report = traceback.TracebackException.from_exception(failure)
    own = [frame for frame in report.stack
           if not frame.filename.startswith(os.path.dirname(__file__))]
    if own or not isinstance(failure, (ValueError, Problem, SimulationError, OSError)):
        report.stack[:] = own or ([] if isinstance(failure, SyntaxError) else report.stack)
        print("".join(report.format()), end="", file=sys.stderr)
    else:
        print(failure, file=sys.stderr)


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
    except Exception as error:
        _report(error)
        sys.exit(1)
