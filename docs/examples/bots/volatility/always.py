"""A signalling module (the bot's strategy plugin mechanism) that always buys ETH."""
import time


def do_work():
    while True:
        with open("signals/always.exs", "w") as signals:
            signals.write("ETHUSDT\n")
        time.sleep(1)
