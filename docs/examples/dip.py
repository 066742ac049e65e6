"""Buys dips below the moving average, with a stop loss and a profit target. See docs/guides/strategies.md."""

from collections import defaultdict, deque

from bourse_client import Strategy


class Dip(Strategy):
    window = 10     # bars in the average
    fall = 0.001    # how far below it a close must be
    size = 100

    def on_start(self):
        self.closes = defaultdict(lambda: deque(maxlen=self.window))

    def on_bar(self, bar):
        closes = self.closes[bar.symbol]
        closes.append(bar.close)
        average = sum(closes) / len(closes)
        busy = self.position(bar.symbol) or any(order.symbol == bar.symbol for order in self.orders.values())
        if len(closes) == self.window and bar.close < average * (1 - self.fall) and not busy:
            self.buy(bar.symbol, self.size, takeProfitPrice=average, stopLossPrice=bar.close * (1 - 5 * self.fall))
