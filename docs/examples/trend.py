"""Follows the trend by comparing the 1-minute and 15-minute average prices."""

INPUTS = ["average_1m", "average_15m"]
CLASSES = ["FLAT", "UP", "DOWN"]
RESTING = "FLAT"


def classify(state):
    if state.average_15m <= 0:
        return None
    basis_points = 10_000 * (state.average_1m / state.average_15m - 1)
    if abs(basis_points) > 10:
        return "UP" if basis_points > 0 else "DOWN", abs(basis_points)
    return "FLAT" if abs(basis_points) < 2 else None
