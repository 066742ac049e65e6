"""The Python client for Bourse. It requires Python 3.9 or later and has no dependencies.

    from bourse_client import Bourse

    bourse = Bourse.demo("http://localhost:8080")
    print(bourse.buy("AERO01", 10))                   # market order
    print(bourse.buy("AERO01", 10, price="22.15"))    # limit order

Pass prices and quantities as str, int or Decimal. Pass times as a datetime, a pandas Timestamp, an ISO 8601 string or
microseconds since the Unix epoch. Naive times are treated as UTC.

Methods return REST API responses as dicts, with decimals as strings and times in microseconds. frame() converts them to
a pandas DataFrame.

A Strategy runs unchanged in backtests and live trading. A Sandbox is a local exchange for tests.
"""

from .client import Bourse, Problem, frame
from .live import trade
from .sandbox import Sandbox, Trader
from .simulation import Results, Saved, Simulation, SimulationError, backtest
from .strategy import Bar, Book, Fill, News, Order, OrderEvent, Signal, Strategy, Trade

__all__ = [
    "Bar", "Book", "Bourse", "Fill", "News", "Order", "OrderEvent", "Problem", "Results", "Sandbox", "Saved",
    "Signal", "Simulation", "SimulationError", "Strategy", "Trade", "Trader", "backtest", "frame", "trade",
]
