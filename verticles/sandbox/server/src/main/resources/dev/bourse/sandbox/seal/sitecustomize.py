"""Adapts Python to the authorities of Bourse's sealed network, and to a crash test's clock. It runs at the start."""

import os
import sys
from importlib.machinery import PathFinder

HERE = os.path.dirname(os.path.abspath(__file__))


def where():
    return os.path.join(os.path.dirname(HERE), "authorities.pem")


class CertifiFinder:
    """Changes certifi when the program imports it, since the program may first add the folder that has it."""

    @staticmethod
    def find_spec(name, path=None, target=None):
        spec = PathFinder.find_spec(name, path) if name == "certifi.core" else None
        if spec and hasattr(spec.loader, "exec_module"):
            execute = spec.loader.exec_module

            def execute_and_change(module):
                execute(module)
                module.where = where

            spec.loader.exec_module = execute_and_change
        return spec


def run_hidden_sitecustomize():
    """Python runs only the first file of this name, and the installation may have one of its own."""
    spec = PathFinder.find_spec("sitecustomize", [each for each in sys.path if os.path.abspath(each) != HERE])
    if spec and spec.loader:
        from importlib.util import module_from_spec

        sys.modules["sitecustomize"] = module = module_from_spec(spec)
        spec.loader.exec_module(module)


def mend_waits():
    """Since 3.11, Python waits until absolute times, which libfaketime 0.9.10 gets wrong or does not see."""
    import select
    import threading
    import time

    def sleep(seconds):
        select.select([], [], [], seconds)

    class PolledLock:
        """The lock in which conditions, events, queues and futures wait."""

        def __init__(self):
            lock = threading.Lock()
            self.take, self.release, self.locked = lock.acquire, lock.release, lock.locked

        def acquire(self, blocking=True, timeout=-1):
            if timeout < 0:
                return self.take(blocking)
            end = time.monotonic() + timeout
            while not self.take(False):
                if time.monotonic() >= end:
                    return False
                sleep(0.05)
            return True

        __enter__ = acquire

        def __exit__(self, *_):
            self.release()

    # Like the original, it must not become a method of a class that keeps it.
    time.sleep = staticmethod(sleep)
    if os.environ.get("FAKETIME_DONT_FAKE_MONOTONIC") != "1":
        threading._allocate_lock = PolledLock


if "FAKETIME_TIMESTAMP_FILE" in os.environ and sys.version_info >= (3, 11):
    mend_waits()
sys.meta_path.insert(0, CertifiFinder)
# A .pth file of the installation runs earlier, and may have imported it.
for imported in {"certifi", "certifi.core"} & sys.modules.keys():
    sys.modules[imported].where = where
run_hidden_sitecustomize()
