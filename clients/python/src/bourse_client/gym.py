"""A Gymnasium environment, in which an agent's orders move the market. Requires gymnasium.

    env = gymnasium.make("bourse_client.gym:Bourse-v0", symbol="AERO01")
"""

from __future__ import annotations

import collections
import math
from pathlib import Path
from typing import Any

import gymnasium
import numpy
from numpy.typing import NDArray

from .simulation import Simulation, SimulationError
from .strategy import Bar, Strategy

Observation = NDArray[numpy.float32]


class _Agent(Strategy):
    def __init__(self, symbol: str, bars: str, window: int) -> None:
        super().__init__(symbols=[symbol], bars=bars)
        self.closes: collections.deque[float] = collections.deque(maxlen=window + 1)
        self.seen = 0

    def on_bar(self, bar: Bar) -> None:
        self.closes.append(bar.close)
        self.seen += 1


class TradingEnv(gymnasium.Env[Observation, numpy.int64]):
    """A single-instrument environment with one bar per step. Copy this file to customize observations or actions.

    Action 0 targets a short position of `quantity`, 1 is flat, and 2 is long. The observation has shape (window + 1,):
    recent log returns in percent, oldest first, followed by the position divided by `quantity`. The reward is the
    change in equity, net of fees. An episode terminates if equity falls to zero, and is truncated when the market ends.
    `files` and `options` are passed to `Simulation`.
    """

    def __init__(self, symbol: str = "AERO01", files: tuple[str | Path, ...] = (), bars: str = "", window: int = 10,
                 quantity: float = 100, **options: Any) -> None:
        if window < 1 or quantity <= 0:
            raise ValueError(f"window and quantity must be greater than 0, but are {window} and {quantity}")
        self.action_space = gymnasium.spaces.Discrete(3)
        self.observation_space = gymnasium.spaces.Box(-100, 100, (window + 1,), numpy.float32)
        self._symbol, self._bars, self._window, self._quantity = symbol, bars, window, quantity
        self.simulation = Simulation(*files, **{"symbols": symbol, **options})

    @property
    def _agent(self) -> _Agent:
        assert isinstance(self.simulation.strategy, _Agent)
        return self.simulation.strategy

    def reset(self, *, seed: int | None = None,
              options: dict[str, Any] | None = None) -> tuple[Observation, dict[str, Any]]:
        """Starts a new market with a seed derived from `seed`, and runs it until `window` returns are available."""
        super().reset(seed=seed)
        self.simulation.start(_Agent(self._symbol, self._bars, self._window), int(self.np_random.integers(2**63)))
        if not self._run_to_bar(self._window + 1):
            raise SimulationError(f"the market has {self._agent.seen} bars, too few for a window of {self._window}")
        return self._observe()

    def step(self, action: numpy.int64) -> tuple[Observation, float, bool, bool, dict[str, Any]]:
        """Trades to the target position with a market order, and advances to the next bar's close."""
        if not self.action_space.contains(action):
            raise ValueError(f"action must be 0, 1 or 2, but is {action!r}")
        before = self._agent.equity
        self._agent.target(self._symbol, float((int(action) - 1) * self._quantity))
        running = self._run_to_bar(self._agent.seen + 1)
        observation, info = self._observe()
        return observation, info["equity"] - before, info["equity"] <= 0, not running, info

    def close(self) -> None:
        """Ends the simulation."""
        self.simulation.close()

    def _run_to_bar(self, count: int) -> bool:
        while self._agent.seen < count:
            if not self.simulation.step():
                return False
        return True

    def _observe(self) -> tuple[Observation, dict[str, Any]]:
        agent = self._agent
        closes = list(agent.closes)
        returns = [100 * math.log(after / before) if min(before, after) > 0 else 0.0
                   for before, after in zip(closes, closes[1:])]
        values = numpy.clip([*returns, agent.position(self._symbol) / self._quantity], -100, 100)
        return values.astype(numpy.float32), {"time": agent.time, "price": closes[-1], "equity": agent.equity}


gymnasium.register("Bourse-v0", entry_point="bourse_client.gym:TradingEnv")
