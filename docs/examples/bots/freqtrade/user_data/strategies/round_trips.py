from freqtrade.strategy import IStrategy


class RoundTrips(IStrategy):
    timeframe = "1m"
    stoploss = -0.05
    order_types = {"entry": "limit", "exit": "limit", "stoploss": "limit", "stoploss_on_exchange": True}

    def populate_indicators(self, candles, metadata):
        return candles

    def populate_entry_trend(self, candles, metadata):
        return candles.assign(enter_long=1)

    def populate_exit_trend(self, candles, metadata):
        return candles

    def custom_exit(self, trade, current_time, **others):
        return (current_time - trade.open_date_utc).total_seconds() > 3

    def bot_loop_start(self, **others):
        self.unlock_pair("ETH/USDT")  # A sale locks the pair until the next candle.
