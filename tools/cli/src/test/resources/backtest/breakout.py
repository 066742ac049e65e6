"""The classes of the engine range."""

INPUTS = ["maximum_20", "minimum_20"]
CLASSES = ["INSIDE", "NEW_HIGH", "NEW_LOW"]
RESTING = "INSIDE"


def classify(state):
    if state.last > state.maximum_20:
        return "NEW_HIGH"
    return "NEW_LOW" if state.last < state.minimum_20 else "INSIDE"
