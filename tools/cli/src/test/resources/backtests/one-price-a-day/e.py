INPUTS = ["sma_2_1d"]
CLASSES = ["UP", "FLAT"]
RESTING = "FLAT"
def classify(state):
    return "UP" if state.sma_2_1d > 10 else "FLAT"
