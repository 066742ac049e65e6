"""Keeps a `bourse` process warm between backtests, because starting a JVM costs far more than a small backtest."""

from __future__ import annotations

import atexit
import contextlib
import json
import os
import signal
import socket
import subprocess
import weakref

_STOP_SECONDS = 2
_idle: list[Worker] = []  # Threads share it without a lock, because append and pop are atomic.
_channels: weakref.WeakSet[socket.socket] = weakref.WeakSet()


class Worker:
    """A process that runs one `bourse backtest` command at a time, and exits when `channel` closes."""

    def __init__(self, command: list[str]) -> None:
        self._inherited = _inherited(command)
        self._busy = False
        self.channel, other_end = socket.socketpair()
        _channels.add(self.channel)
        with other_end:
            # A separate session keeps the terminal's Ctrl-C away from an idle worker.
            self._process = subprocess.Popen(command, stdin=other_end.fileno(),
                                             stdout=subprocess.DEVNULL, start_new_session=True)

    @classmethod
    def acquire(cls, command: list[str]) -> Worker:
        """Returns an idle worker that behaves as a new process would, or else starts one. Call `release` afterwards."""
        with contextlib.suppress(IndexError):
            while True:
                worker = _idle.pop()
                if worker._inherited == _inherited(command) and worker._process.poll() is None:
                    return worker
                worker._stop()
        return cls(command)

    def submit(self, arguments: list[str]) -> None:
        """Starts a command. `channel` becomes readable when it has finished."""
        self._busy = True
        with contextlib.suppress(ConnectionError):  # `wait` reports that the process has died.
            self.channel.sendall(json.dumps(arguments).encode() + b"\n")

    def wait(self, seconds: float | None = None) -> int | None:
        """Returns the command's exit code, or None if the process has died or the time is up."""
        self.channel.settimeout(seconds)
        try:
            code = self.channel.recv(1)
        except (ConnectionError, socket.timeout):
            return None
        self._busy = not code
        return code[0] if code else None

    def release(self) -> None:
        """Keeps the worker for the next command, or stops it if its command does not finish."""
        if self.channel.fileno() < 0:  # This is a fork, and the worker belongs to the parent.
            return
        try:
            if self._busy:
                self.wait(_STOP_SECONDS)
        finally:
            if self._busy or len(_idle) >= (os.cpu_count() or 1):
                self._stop()
            else:
                _idle.append(self)

    def _stop(self) -> None:
        self.channel.close()
        try:
            self._process.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()


def _inherited(command: list[str]) -> object:
    """What a process gets at its start and cannot change: command, working directory, stderr and environment."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTEST_CURRENT_TEST"}
    return command, os.getcwd(), os.stat(".").st_ino, os.fstat(2).st_ino, environment


@atexit.register
def _stop_idle() -> None:
    while _idle:
        _idle.pop()._stop()


def _disown() -> None:
    """A fork must neither use its parent's workers nor keep them alive."""
    for channel in list(_channels):
        channel.close()
    _idle.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_disown)
