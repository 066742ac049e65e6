INPUTS = ["sma_2_1w"]
CLASSES = ["UP", "FLAT"]
RESTING = "FLAT"
def classify(state):
    return "UP" if state.sma_2_1w > 10 else "FLAT"
