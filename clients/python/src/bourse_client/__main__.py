"""python -m bourse_client FILE: trades the strategy of a file at a running Bourse."""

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
from types import FrameType

from .client import Bourse, Problem
from .live import trade
from .simulation import Run, SimulationError
from .strategy import Desk, load


def main() -> None:
    """The key and the secret come from the environment, because all users of a machine can read a command line."""
    parser = argparse.ArgumentParser(
        "python -m bourse_client", description="Trades the strategy of a file at a running Bourse.",
        epilog="The account is that of the variables BOURSE_KEY and BOURSE_SECRET.")
    parser.add_argument("file")
    parser.add_argument("--url", default="http://localhost:8080", help="default: %(default)s")
    parser.add_argument("--demo", action="store_true", help="trade with a new demo account")
    parser.add_argument("--symbols", help="follow these instruments, separated by commas")
    parser.add_argument("--param", action="append", default=[], metavar="NAME=VALUE", help="set a parameter")
    parser.add_argument("--child", action="store_true", help=argparse.SUPPRESS)  # The program `bourse` has started it.
    parser.add_argument("--socket", help=argparse.SUPPRESS)  # `bourse backtest` offers its market there,
    parser.add_argument("--seed", type=int, help=argparse.SUPPRESS)  # and seeds the strategy's own chance.
    parser.add_argument("--quiet", action="store_true", help="do not print rejected orders")
    arguments = parser.parse_args()
    if arguments.quiet:
        Desk.warnings = 0
    parameters = {name: value for name, _, value in (each.partition("=") for each in arguments.param)}
    if arguments.child:
        threading.Thread(target=_end_with_parent, args=[bool(arguments.socket)], daemon=True).start()
    if arguments.socket:
        return _backtest(arguments.file, parameters, arguments.socket, arguments.seed)
    key, secret = os.environ.get("BOURSE_KEY"), os.environ.get("BOURSE_SECRET")
    if not arguments.demo and not (key and secret):
        parser.error("set BOURSE_KEY and BOURSE_SECRET to a key of your account, or use --demo")
    strategy = load(arguments.file, parameters)
    strategy.symbols = arguments.symbols.split(",") if arguments.symbols else strategy.symbols
    bourse = Bourse.demo(arguments.url) if arguments.demo else Bourse(arguments.url, key=key, secret=secret)
    signal.signal(signal.SIGTERM, _interrupt)
    signal.signal(signal.SIGINT, _interrupt)
    print(f"{type(strategy).__name__} trades at {arguments.url}. Stop it with Ctrl-C.", flush=True)
    trade(strategy, bourse)
    left = len(bourse.orders())
    if left:
        print(f"Orders that stay open: {left}")


def _backtest(file: str, parameters: dict[str, str], address: str, seed: int) -> None:
    # A strategy that hangs is sent SIGTERM, and then says where it is.
    faulthandler.register(signal.SIGTERM, all_threads=False, chain=True)
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(address)
        random.seed(seed)
        strategy = load(file, parameters)
        if "numpy" in sys.modules:
            sys.modules["numpy"].random.seed(seed % 2**32)
        run = Run(connection)
        run.start(strategy)
        run.end()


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
           if not frame.filename.startswith(os.path.dirname(__file__)) and "runpy" not in frame.filename]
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
