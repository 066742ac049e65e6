"""Makes the calls that alpaca-py has for stocks. Its models check every answer and every message of a stream."""

import logging
import os
import threading
import traceback
import unittest
from datetime import timedelta

from alpaca.common.enums import Sort
from alpaca.common.exceptions import APIError
from alpaca.data import requests as data
from alpaca.data.enums import Adjustment, DataFeed
from alpaca.data.historical import NewsClient, ScreenerClient, StockHistoricalDataClient
from alpaca.data.historical.corporate_actions import CorporateActionsClient
from alpaca.data.live import NewsDataStream, StockDataStream
from alpaca.data.timeframe import TimeFrame, TimeFrameUnit
from alpaca.trading import requests as trade
from alpaca.trading.client import TradingClient
from alpaca.trading.stream import TradingStream
from sandbox import KEYS, corporate_action, drive

trading = TradingClient(*KEYS)
stocks = StockHistoricalDataClient(*KEYS)


class EndOnError(logging.Handler):
    """A stream only logs a message that it cannot parse, so the test would wait for ever."""

    def emit(self, record):
        print(record.getMessage(), flush=True)
        traceback.print_exc()
        os._exit(1)


class Events:
    """Keeps the messages of a stream, so that a test can wait for one that may have come already."""

    def __init__(self):
        self.all = []
        self.changed = threading.Condition()

    async def add(self, event):
        with self.changed:
            self.all.append(event)
            self.changed.notify_all()

    def find(self, wanted=lambda event: True, seconds=None):
        with self.changed:
            return self.changed.wait_for(lambda: next(filter(wanted, self.all), None), seconds)

    def provoke(self, action):
        """Repeats an action until a message comes, since no stream tells when it has subscribed."""
        while not self.find(seconds=0.1):
            action()
        return self.find()


def start(stream):
    threading.Thread(target=stream.run, daemon=True).start()


def price(symbol, factor=1.0):
    return round(stocks.get_stock_latest_trade(data.StockLatestTradeRequest(symbol_or_symbols=symbol))[symbol].price * factor, 2)


def order(kind, symbol, side, time_in_force="day", **terms):
    return trading.submit_order(kind(symbol=symbol, side=side, time_in_force=time_in_force, **terms))


class Trading(unittest.TestCase):
    updates = Events()

    @classmethod
    def setUpClass(cls):
        stream = TradingStream(*KEYS)
        stream.subscribe_trade_updates(cls.updates.add)
        start(stream)
        cls.updates.provoke(lambda: order(trade.LimitOrderRequest, "F", "buy", "ioc", qty=1, limit_price=5))

    def tearDown(self):
        trading.close_all_positions(cancel_orders=True)

    def update(self, placed, event):
        return self.updates.find(lambda update: update.order.id == placed.id and update.event == event)

    def test_a_bracket_takes_its_profit_and_cancels_its_stop(self):
        bracket = order(
            trade.MarketOrderRequest, "AAPL", "buy", "gtc", qty=10, order_class="bracket",
            take_profit=trade.TakeProfitRequest(limit_price=price("AAPL", 1.02)),
            stop_loss=trade.StopLossRequest(stop_price=price("AAPL", 0.95)))
        self.assertEqual(self.update(bracket, "fill").position_qty, 10)
        profit, stop = trading.get_order_by_id(bracket.id, trade.GetOrderByIdRequest(nested=True)).legs
        self.assertEqual((profit.status, stop.status), ("new", "held"))

        drive("jump", symbol="AAPL", percent="4")

        self.assertEqual(self.update(profit, "fill").position_qty, 0)
        self.update(stop, "canceled")

    def test_a_short_sale_is_closed_in_parts(self):
        self.update(order(trade.MarketOrderRequest, "TSLA", "sell", qty=8), "fill")
        position = trading.get_open_position("TSLA")
        self.assertEqual((position.side, position.qty), ("short", "-8"))

        self.update(trading.close_position("TSLA", trade.ClosePositionRequest(percentage="25")), "fill")
        self.update(trading.close_position(position.asset_id, trade.ClosePositionRequest(qty="1")), "fill")
        self.assertEqual([each.qty for each in trading.get_all_positions()], ["-5"])
        self.update(trading.close_position("TSLA"), "fill")
        self.assertEqual(trading.get_all_positions(), [])

    def test_a_replace_gives_a_new_order(self):
        first = order(trade.LimitOrderRequest, "MSFT", "buy", qty=1, limit_price=price("MSFT", 0.9), client_order_id="mine")
        second = trading.replace_order_by_id(first.id, trade.ReplaceOrderRequest(qty=2, limit_price=price("MSFT", 0.91)))

        self.assertEqual(self.update(first, "replaced").order.replaced_by, second.id)
        self.assertEqual(trading.get_order_by_client_id("mine").status, "replaced")
        self.assertEqual([each.id for each in trading.get_orders()], [second.id])
        trading.cancel_order_by_id(second.id)
        self.assertEqual(self.update(second, "canceled").order.qty, "2")

    def test_each_kind_of_order_is_taken(self):
        self.update(order(trade.MarketOrderRequest, "KO", "buy", notional=500), "fill")
        self.update(order(trade.MarketOrderRequest, "KO", "buy", qty=0.5), "fill")
        low, high = price("KO", 0.9), price("KO", 1.1)
        exits = dict(take_profit=trade.TakeProfitRequest(limit_price=high), stop_loss=trade.StopLossRequest(stop_price=low))
        placed = [
            order(trade.StopOrderRequest, "KO", "sell", qty=1, stop_price=low),
            order(trade.StopLimitOrderRequest, "KO", "sell", "gtc", qty=1, stop_price=low, limit_price=low),
            order(trade.TrailingStopOrderRequest, "KO", "sell", qty=1, trail_percent=5),
            order(trade.TrailingStopOrderRequest, "KO", "sell", qty=1, trail_price=3),
            order(trade.LimitOrderRequest, "KO", "sell", qty=1, order_class="oco", **exits),
            order(trade.LimitOrderRequest, "F", "buy", qty=1, limit_price=5, extended_hours=True),
            order(trade.LimitOrderRequest, "F", "buy", qty=1, limit_price=5, order_class="oto",
                  stop_loss=trade.StopLossRequest(stop_price=4, limit_price=3.9)),
        ]

        query = trade.GetOrdersRequest(status="open", symbols=["KO", "F"], nested=True, direction=Sort.ASC, limit=50)
        self.assertEqual([each.id for each in trading.get_orders(query)], [each.id for each in placed])
        self.assertEqual({each.status for each in trading.cancel_orders()}, {200})
        self.assertEqual([(each.symbol, each.status) for each in trading.close_all_positions()], [("KO", 200)])

    def test_a_refusal_has_its_code(self):
        with self.assertRaises(APIError) as refused:
            order(trade.LimitOrderRequest, "SPY", "buy", qty=10_000, limit_price=500)
        self.assertEqual((refused.exception.code, refused.exception.message), (40310000, "insufficient buying power"))


class Queries(unittest.TestCase):
    def test_the_account_and_the_market_are_described(self):
        today = trading.get_clock().timestamp.date()
        self.assertEqual(trading.get_account().status, "ACTIVE")
        self.assertFalse(trading.get_account_configurations().no_shorting)
        self.assertTrue(trading.get_portfolio_history().equity)
        self.assertTrue(trading.get_portfolio_history(trade.GetPortfolioHistoryRequest(period="1D", timeframe="1Min")).equity)
        self.assertTrue(trading.get_calendar(trade.GetCalendarRequest(start=today, end=today + timedelta(7))))
        assets = trading.get_all_assets(trade.GetAssetsRequest(status="active", asset_class="us_equity"))
        self.assertIn(trading.get_asset("BRK.B"), assets)

    def test_bars_come_in_pages(self):
        now = trading.get_clock().timestamp
        for timeframe in TimeFrame.Minute, TimeFrame(15, TimeFrameUnit.Minute), TimeFrame.Hour, TimeFrame.Day, TimeFrame.Week, TimeFrame.Month:
            bars = stocks.get_stock_bars(data.StockBarsRequest(
                symbol_or_symbols=["SPY", "QQQ"], timeframe=timeframe, start=now - timedelta(100), end=now,
                adjustment=Adjustment.ALL, feed=DataFeed.IEX)).df
            self.assertEqual(set(bars.index.get_level_values("symbol")), {"SPY", "QQQ"})
            self.assertTrue(bars.index.is_unique and (bars.low <= bars.high).all())

    def test_trades_quotes_and_latest_values_are_there(self):
        spy = dict(symbol_or_symbols="SPY")
        since = trading.get_clock().timestamp
        price("SPY")
        drive("step", duration="2m")

        trades = stocks.get_stock_trades(data.StockTradesRequest(start=since, **spy))["SPY"]
        self.assertEqual(trades[-1].price, price("SPY"))
        self.assertEqual(len(stocks.get_stock_quotes(data.StockQuotesRequest(start=since, limit=3, **spy))["SPY"]), 3)
        quote = stocks.get_stock_latest_quote(data.StockLatestQuoteRequest(**spy))["SPY"]
        self.assertLess(quote.bid_price, quote.ask_price)
        bar = stocks.get_stock_latest_bar(data.StockLatestBarRequest(**spy))["SPY"]
        snapshot = stocks.get_stock_snapshot(data.StockSnapshotRequest(**spy))["SPY"]
        self.assertEqual((snapshot.minute_bar, snapshot.latest_quote), (bar, quote))

    def test_corporate_actions_and_news_are_listed(self):
        today = trading.get_clock().timestamp.date()
        corporate_action(symbol="NVDA", type="split", newShares=4, oldShares=1, now=True)
        corporate_action(symbol="NVDA", type="split", newShares=1, oldShares=2, exDate=str(today + timedelta(5)))
        corporate_action(symbol="NVDA", type="dividend", amount="0.25", exDate=str(today + timedelta(4)))
        corporate_action(symbol="INTC", type="symbol-change", newSymbol="CHIP", now=True)
        drive("news", symbol="NVDA", headline="A split")

        request = data.CorporateActionsRequest(start=today - timedelta(2), end=today + timedelta(9))
        actions = CorporateActionsClient(*KEYS).get_corporate_actions(request).data
        self.assertEqual(set(actions), {"forward_splits", "reverse_splits", "cash_dividends", "name_changes"})
        self.assertEqual(NewsClient(*KEYS).get_news(data.NewsRequest(symbols="NVDA"))["news"][0].headline, "A split")

    def test_what_bourse_lacks_is_an_error_of_the_api(self):
        today = trading.get_clock().timestamp.date()
        for call in (
            lambda: trading.set_account_configurations(trading.get_account_configurations()),
            trading.get_watchlists,
            lambda: trading.get_corporate_announcements(
                trade.GetCorporateAnnouncementsRequest(ca_types=["split"], since=today, until=today)),
            lambda: ScreenerClient(*KEYS).get_most_actives(data.MostActivesRequest()),
            lambda: ScreenerClient(*KEYS).get_market_movers(data.MarketMoversRequest()),
        ):
            with self.assertRaises(APIError) as refused:
                call()
            self.assertEqual(refused.exception.code, 40410000)


class Streams(unittest.TestCase):
    def test_market_data_comes_in_messagepack(self):
        trades, quotes, bars, days, statuses = (Events() for _ in range(5))
        stream = StockDataStream(*KEYS)
        stream.subscribe_trades(trades.add, "AMD")
        stream.subscribe_quotes(quotes.add, "AMD")
        stream.subscribe_bars(bars.add, "AMD")
        stream.subscribe_updated_bars(bars.add, "AMD")
        stream.subscribe_daily_bars(days.add, "AMD")
        stream.subscribe_trading_statuses(statuses.add, "AMD")
        start(stream)

        for events in trades, quotes, bars, days:
            self.assertEqual(events.provoke(lambda: drive("step", duration="20s")).symbol, "AMD")
        drive("halt", symbol="AMD")
        self.assertEqual(statuses.find().status_code, "H")

    def test_news_come_as_they_break(self):
        stories = Events()
        stream = NewsDataStream(*KEYS)
        stream.subscribe_news(stories.add, "*")
        start(stream)

        self.assertEqual(stories.provoke(lambda: drive("news", symbol="DIS", headline="A film")).symbols, ["DIS"])


logging.getLogger("alpaca").addHandler(EndOnError(logging.WARNING))
unittest.main(verbosity=2)
