"""The Python client of Bourse. It has no dependencies, and runs on Python 3.9 and newer.

    from bourse_client import Bourse

    bourse = Bourse.demo("http://localhost:8080")
    print(bourse.buy("AERO01", 10))                   # at the market
    print(bourse.buy("AERO01", 10, price="22.15"))    # at 22.15 or better

Prices and quantities can be text, int or Decimal. Times can be a datetime, a pandas Timestamp, ISO 8601
text or microseconds since 1970. A time without a zone is in UTC. Answers are those of the REST API:
decimal numbers are text, and times are microseconds. frame() makes a pandas table of them.

A Strategy runs unchanged in a backtest and against a running Bourse. A Sandbox is an exchange for tests.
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
