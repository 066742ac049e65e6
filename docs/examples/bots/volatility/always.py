"""A signalling module, the bot's own way to plug in a strategy: always buy ETH."""
import time


def do_work():
    while True:
        with open("signals/always.exs", "w") as signals:
            signals.write("ETHUSDT\n")
        time.sleep(1)
