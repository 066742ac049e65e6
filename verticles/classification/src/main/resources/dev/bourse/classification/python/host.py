"""Runs one engine for Bourse. docs/reference/protocol/engine.md describes the messages."""

import json
import os
import re
import signal
import socket
import sys
import threading
import traceback
import types
from decimal import Decimal

NO_RESULT = (-1, 0)
FULL_STRENGTH = 10_000
STATES_BETWEEN_CHECKS = 1_000
NAME = re.compile(r"[A-Za-z0-9_.-]{1,32}")


class State:
    """The inputs of one state, as state.last or state["^INDEX.last"]."""

    def __init__(self, values):
        self.__dict__ = values

    def __getitem__(self, name):
        return self.__dict__[name]

    def __repr__(self):
        return " ".join(f"{name}={value}" for name, value in self.__dict__.items())


class Engine:
    """A program with the function classify and the constants that describe it."""

    def __init__(self, file, source):
        module = sys.modules["engine"] = types.ModuleType("engine")
        exec(compile(source.lstrip("\ufeff"), file, "exec"), module.__dict__)
        self.file = file
        self.classify = getattr(module, "classify", None)
        self.classes = texts(module, "CLASSES")
        self.resting = getattr(module, "RESTING", None) or ""
        self.version = str(getattr(module, "VERSION", 1))
        optional = texts(module, "OPTIONAL_INPUTS")
        self.inputs = list(dict.fromkeys(["last", *texts(module, "INPUTS"), *optional]))
        self.names = ["symbol", *self.inputs]
        self.required = [at for at, name in enumerate(self.names) if at and name not in optional]
        self.until_check = 0
        self.validate()

    def validate(self):
        if not callable(self.classify):
            raise ValueError("the function classify(state) is missing")
        if len(set(self.classes)) < max(2, len(self.classes)):
            raise ValueError(f"CLASSES is {self.classes}, allowed are two or more different names")
        if self.resting and self.resting not in self.classes:
            raise ValueError(f"RESTING is {self.resting!r}, allowed are {self.classes}")
        for name in [*self.classes, self.version]:
            if not NAME.fullmatch(name):
                raise ValueError(f"{name!r} is no class or version, allowed is {NAME.pattern}")

    def description(self):
        return {name: getattr(self, name) for name in ("inputs", "classes", "resting", "version")}

    def evaluate(self, rows):
        """Now and then, evaluates a state again to find programs that are not repeatable."""
        results = []
        try:
            for row in rows:
                results.append(self.result(row))
            self.until_check -= len(rows)
            if self.until_check < 0:
                row = rows[0]
                if self.result(row) != results[0]:
                    raise ValueError("the same state gave two results, classify must not"
                                     " depend on earlier states, the clock or random numbers")
                self.until_check = STATES_BETWEEN_CHECKS
        except Exception as error:
            return {"error": f"{explain(error, self.file)}, at {self.state(row)}"}
        return {"results": results}

    def state(self, row):
        return State(dict(zip(self.names, row)))

    def result(self, row):
        for at in self.required:
            if row[at] is None:
                return NO_RESULT
        result = self.classify(self.state(row))
        if result is None:
            return NO_RESULT
        name, strength = result if isinstance(result, tuple) else (result, 0)
        if name not in self.classes:
            raise ValueError(f"classify returned {name!r}, allowed are None and {self.classes}")
        if not abs(strength) <= 10**14:
            raise ValueError(f"the strength is {strength}, allowed is -10^14 to 10^14")
        return self.classes.index(name), int(round(strength * FULL_STRENGTH))


def texts(module, name):
    value = getattr(module, name, [])
    if not isinstance(value, (list, tuple)) or not all(isinstance(each, str) for each in value):
        raise ValueError(f"{name} is {value!r}, allowed is a list of texts")
    return list(value)


def explain(error, file):
    """One line with the error and its place in the program."""
    frames = [each for each in traceback.extract_tb(error.__traceback__) if each.filename == file]
    place = f"{file}, line {frames[-1].lineno}" if frames else file
    return f"{place}: {type(error).__name__}: {error}"


def answers(requests):
    load = next(requests)
    file = load["engine"] + ".py"
    try:
        engine = Engine(file, load["source"])
    except Exception as error:
        yield {"error": explain(error, file)}
        next(requests, None)
        return
    yield engine.description()
    for request in requests:
        yield engine.evaluate(request["states"])


def end_with_parent():
    """Ends this process when the pipe from Bourse closes, even if the program is in a loop."""
    os.read(0, 1)
    os._exit(0)


def main(address):
    # Ctrl-C reaches all processes of a terminal, but Bourse needs the engine until it has stopped.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    threading.Thread(target=end_with_parent, daemon=True).start()
    sys.stdout = sys.stderr
    # The folder of this file is deleted soon. Another user could create it again, with modules.
    folder = os.path.dirname(os.path.realpath(__file__))
    sys.path[:] = [each for each in sys.path if each != folder]
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(address)
        lines = (line for line in connection.makefile("rb") if line.endswith(b"\n"))
        for answer in answers(json.loads(line, parse_float=Decimal) for line in lines):
            connection.sendall(json.dumps(answer, separators=(",", ":")).encode() + b"\n")


if __name__ == "__main__":
    main(sys.argv[1])
