"""Provides the `bourse_sandbox` fixture, which pytest discovers automatically once this package is installed."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from .sandbox import Sandbox


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "bourse_sandbox(**options): options of the sandbox, such as empty=True")


@pytest.fixture(scope="session")
def _bourse_sandboxes() -> Iterator[dict[str, Sandbox]]:
    running: dict[str, Sandbox] = {}
    yield running
    for sandbox in running.values():
        sandbox.stop()


@pytest.fixture
def bourse_sandbox(request: pytest.FixtureRequest, _bourse_sandboxes: dict[str, Sandbox]) -> Sandbox:
    """A fresh exchange. Tests with the same options share one process, which is reset between them."""
    marker = request.node.get_closest_marker("bourse_sandbox")
    if marker and marker.args:
        raise TypeError(f"bourse_sandbox takes only named options such as seed=7, but got {marker.args}")
    options = marker.kwargs if marker else {}
    name = repr(sorted(options.items()))
    if name in _bourse_sandboxes and _bourse_sandboxes[name].running:
        _bourse_sandboxes[name].reset()
    else:
        _bourse_sandboxes[name] = Sandbox(**options)
    return _bourse_sandboxes[name]
