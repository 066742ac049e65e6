package dev.bourse.alpaca.market;

import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.dialect.market.MarketNews;
import dev.bourse.dialect.market.PublicMarket;
import dev.bourse.dialect.market.StockHistory;
import dev.bourse.dialect.market.SymbolData;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The trades, quotes and other records of a stock as Alpaca's JSON. Valid until the market changes. */
record StockMessages(SymbolData data, StockHistory history) {
    /**
     * Clients know only the letters of real exchanges. These are Nasdaq's, whose codes of conditions and halts apply.
     */
    private static final String EXCHANGE = "Q";

    private static final String TAPE = "C";
    private static final List<String> REGULAR = List.of("@");

    StockMessages(PublicMarket.StockData stock) {
        this(stock.data(), stock.history());
    }

    static JsonObject story(MarketNews.Story story) {
        String time = AlpacaValues.time(story.time());
        return JsonObject.of("id", story.id(), "headline", story.headline(), "summary", story.summary(), "content", "")
                .put("author", story.source())
                .put("source", story.source())
                .put("created_at", time)
                .put("updated_at", time)
                .put("url", story.url().isEmpty() ? null : story.url())
                .put("symbols", story.symbols());
    }

    /** A number without padding and without an exponent. */
    static BigDecimal plain(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.setScale(Math.max(0, stripped.scale()));
    }

    Stream<DataPage.Row> tradeRows() {
        return LongStream.range(data.oldestTradeId(), data.nextTradeId()).mapToObj(id -> {
            Trade trade = data.trade(id);
            return new DataPage.Row(
                    trade.time(),
                    trade.matchId(),
                    () -> data.isCancelled(id) ? trade(trade).put("u", "canceled") : trade(trade));
        });
    }

    Stream<DataPage.Row> quoteRows() {
        return history.quotes().stream().map(quote -> new DataPage.Row(quote.time(), 0, () -> quote(quote)));
    }

    Optional<JsonObject> latestTrade() {
        return data.lastTrade().map(this::trade);
    }

    Optional<JsonObject> latestQuote() {
        return history.quotes().reversed().stream().findFirst().map(this::quote);
    }

    /** The newest minute that is over. */
    Optional<JsonObject> latestBar(long now, TradingCalendar calendar) {
        return bars(Period.MINUTE, history.newestCandles(Period.MINUTE, StockBars.minuteOf(now), 1), calendar)
                .findFirst();
    }

    /** The daily bar is that of the last date with trades. */
    JsonObject snapshot(long now, TradingCalendar calendar) {
        JsonObject snapshot = new JsonObject();
        latestTrade().ifPresent(trade -> snapshot.put("latestTrade", trade));
        latestQuote().ifPresent(quote -> snapshot.put("latestQuote", quote));
        latestBar(now, calendar).ifPresent(bar -> snapshot.put("minuteBar", bar));
        bars(Period.DAY, history.newestCandles(Period.DAY, Long.MAX_VALUE, 2).reversed(), calendar)
                .forEach(bar -> snapshot.put(snapshot.containsKey("dailyBar") ? "prevDailyBar" : "dailyBar", bar));
        return snapshot;
    }

    /** A bar for each candle, as it was traded. */
    Stream<JsonObject> bars(Period period, List<Candle> candles, TradingCalendar calendar) {
        return candles.stream().map(candle -> StockBars.raw(period, calendar).bar(this, List.of(candle), List.of()));
    }

    JsonObject trade(Trade trade) {
        return record(trade.time())
                .put("i", trade.matchId())
                .put("x", EXCHANGE)
                .put("p", price(trade.price()))
                .put("s", size(trade.quantity()))
                .put("c", trade.aggressor() == Trade.Aggressor.AUCTION ? List.of("@", "X") : REGULAR);
    }

    /** The message of a cancellation or a correction. A corrected trade keeps its id. */
    JsonObject amendment(AmendedTrade amended) {
        JsonObject json = record(amended.time()).put("x", EXCHANGE);
        if (amended.cancels()) {
            return json.put("T", "x")
                    .put("a", "C")
                    .put("i", amended.matchId())
                    .put("p", price(amended.oldPrice()))
                    .put("s", size(amended.oldQuantity()));
        }
        return json.put("T", "c")
                .put("oi", amended.matchId())
                .put("ci", amended.matchId())
                .put("oc", REGULAR)
                .put("cc", REGULAR)
                .put("op", price(amended.oldPrice()))
                .put("os", size(amended.oldQuantity()))
                .put("cp", price(amended.price()))
                .put("cs", size(amended.quantity()));
    }

    JsonObject quote(StockHistory.BestPrices quote) {
        return record(quote.time())
                .put("bx", EXCHANGE)
                .put("bp", price(quote.bid()))
                .put("bs", size(quote.bidSize()))
                .put("ax", EXCHANGE)
                .put("ap", price(quote.ask()))
                .put("as", size(quote.askSize()))
                .put("c", List.of("R"));
    }

    JsonObject status(StockHistory.StatusChange change) {
        JsonObject json = record(change.time()).put("rc", "").put("rm", "");
        return switch (change.status()) {
            case HALTED -> json.put("sc", "H").put("sm", "Trading Halt");
            case VOLATILITY_AUCTION ->
                json.put("sc", "P")
                        .put("sm", "Volatility Trading Pause")
                        .put("rc", "LUDP")
                        .put("rm", "Volatility Trading Pause");
            case REOPENING_AUCTION -> json.put("sc", "Q").put("sm", "Quotation Resumption");
            case RESUMED -> json.put("sc", "T").put("sm", "Trading Resumption");
        };
    }

    private static JsonObject record(long time) {
        return JsonObject.of("t", AlpacaValues.time(time), "z", TAPE);
    }

    private BigDecimal price(long ticks) {
        return plain(data.tick().times(ticks));
    }

    private BigDecimal size(long lots) {
        return plain(data.lot().times(lots));
    }
}
