INPUTS = ["sma_2_1h"]
CLASSES = ["UP", "FLAT"]
RESTING = "FLAT"
def classify(state):
    return "UP" if state.sma_2_1h > 10 else "FLAT"
