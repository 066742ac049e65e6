package dev.bourse.binance.market;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;
import static dev.bourse.binance.protocol.BinanceNumbers.millis;

import dev.bourse.binance.market.CandleSums.Sum;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.HistoryRange;
import dev.bourse.exchange.book.MarketBook;
import dev.bourse.gateway.model.Step;
import dev.bourse.market.bar.Period;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.trade.Prices;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.marketdata.trade.TradeRing;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The book, trades, klines and tickers of a symbol as Binance's JSON. Valid until the market changes. */
final class SymbolMarket {
    private final InstrumentMarket market;
    private final Optional<Candles> takerBuys;
    private final Step tick;
    private final Step lot;
    private final long firstTradeId;

    /** The level of detail of a ticker. */
    enum TickerForm {
        MINI,
        WINDOW,
        FULL
    }

    /** @param unread outputs that the model has never seen. There were fewer trades than that, so no id comes twice */
    SymbolMarket(InstrumentMarket market, Optional<Candles> takerBuys, long unread) {
        this.market = market;
        this.takerBuys = takerBuys;
        tick = new Step(market.definition().tickSize());
        lot = new Step(market.definition().lotSize());
        firstTradeId = unread + 1;
    }

    String name() {
        return market.definition().symbol();
    }

    /** The number of an output, so it is the same on all gateways. */
    long updateId() {
        return market.number();
    }

    TradeRing trades() {
        return market.trades();
    }

    /** Clients find gaps by these ids, so they count the trades of one symbol, unlike the ids of matches. */
    long tradeId(long index) {
        return firstTradeId + index;
    }

    /** The beginning of an event in a stream. */
    JsonObject event(String type, long micros) {
        return JsonObject.of("e", type, "E", millis(micros), "s", name());
    }

    BookSnapshot book() {
        return BookSnapshot.of(market.book(), Integer.MAX_VALUE, market.number(), market.time());
    }

    List<String> level(long price, long lots) {
        return List.of(decimal(tick, price), decimal(lot, lots));
    }

    JsonObject depth(int levels) {
        return JsonObject.of("lastUpdateId", updateId(), "bids", side(true, levels), "asks", side(false, levels));
    }

    JsonObject bookTicker() {
        List<String> bid = side(true, 1).stream().findFirst().orElse(level(0, 0));
        List<String> ask = side(false, 1).stream().findFirst().orElse(level(0, 0));
        return JsonObject.of("symbol", name())
                .put("bidPrice", bid.getFirst())
                .put("bidQty", bid.getLast())
                .put("askPrice", ask.getFirst())
                .put("askQty", ask.getLast());
    }

    JsonObject trade(long index) {
        Trade trade = trades().get(index);
        return JsonObject.of("id", tradeId(index))
                .put("price", decimal(tick, trade.price()))
                .put("qty", decimal(lot, trade.quantity()))
                .put("quoteQty", decimal(tick.times(trade.price()).multiply(lot.times(trade.quantity()))))
                .put("time", millis(trade.time()))
                .put("isBuyerMaker", trade.aggressor() == Trade.Aggressor.SELL)
                .put("isBestMatch", true);
    }

    /** A trade with the short names of the streams. Each trade is an aggregate of its own. */
    JsonObject shortTrade(long index, boolean aggregate) {
        Trade trade = trades().get(index);
        long id = tradeId(index);
        JsonObject json = JsonObject.of(
                aggregate ? "a" : "t", id, "p", decimal(tick, trade.price()), "q", decimal(lot, trade.quantity()));
        if (aggregate) {
            json.put("f", id).put("l", id);
        }
        return json.put("T", millis(trade.time()))
                .put("m", trade.aggressor() == Trade.Aggressor.SELL)
                .put("M", true);
    }

    /** The klines that begin in a range, oldest first and without holes, in the form of the stream. */
    List<JsonObject> klines(KlineInterval interval, HistoryRange range, long now) {
        CandleRing ring = market.candles().ring(interval.parts());
        CandleSums all = sums(ring.period());
        if (all.oldest().isEmpty()) {
            return List.of();
        }
        long oldest = all.oldest().getAsLong();
        long known = ring.hasOverwritten() ? interval.start(oldest - 1, 1) : interval.start(oldest, 0);
        long first = Math.max(known, interval.start(range.from() - 1, 1));
        long last = interval.start(Math.min(now, range.until() - 1), 0);
        long start = range.oldestFirst() ? Math.min(last, interval.start(first, range.limit() - 1)) : last;

        Optional<CandleSums> bought = takerBuys.map(candles -> new CandleSums(candles.ring(ring.period()), 0));
        List<JsonObject> klines = new ArrayList<>();
        for (; start >= first && klines.size() < range.limit(); start = interval.start(start, -1)) {
            Sum sum = all.of(start, interval.start(start, 1));
            klines.add(kline(interval, sum, bought.map(sums -> sums.of(sum.from(), sum.until())), now));
        }
        return klines.reversed();
    }

    /** The trades of a window such as {@code 4h}. It begins on a minute, or on an hour if it is longer than a day. */
    Sum window(String size, long now) {
        long length = KlineInterval.lengthOf(size);
        Period parts = length > TimeUnit.DAYS.toMicros(1) ? Period.HOUR : Period.MINUTE;
        return sums(parts).of(now - length - Math.floorMod(now, parts.seconds() * KlineInterval.SECOND), now + 1);
    }

    Sum current(KlineInterval interval, long now) {
        return sums(interval.parts()).of(interval.start(now, 0), interval.start(now, 1));
    }

    JsonObject averagePrice(long now) {
        return JsonObject.of("mins", 5, "price", average(window("5m", now)))
                .put("closeTime", millis(lastTrade().map(Trade::time).orElse(now)));
    }

    JsonObject ticker(Sum sum, TickerForm form) {
        Prices prices = sum.prices();
        JsonObject json = JsonObject.of("symbol", name());
        if (form != TickerForm.MINI) {
            long change = prices.close() - prices.open();
            BigDecimal percent = BigDecimal.valueOf(change, -2)
                    .divide(BigDecimal.valueOf(Math.max(1, prices.open())), 3, RoundingMode.HALF_UP);
            json.put("priceChange", decimal(tick, change))
                    .put("priceChangePercent", percent.toPlainString())
                    .put("weightedAvgPrice", average(sum));
        }
        if (form == TickerForm.FULL) {
            json.put("prevClosePrice", decimal(tick, sum.previousClose()))
                    .put(
                            "lastQty",
                            decimal(lot, lastTrade().map(Trade::quantity).orElse(0L)))
                    .mergeIn(bookTicker());
        }
        return json.put("openPrice", decimal(tick, prices.open()))
                .put("highPrice", decimal(tick, prices.high()))
                .put("lowPrice", decimal(tick, prices.low()))
                .put("lastPrice", decimal(tick, prices.close()))
                .put("volume", decimal(lot, sum.volume()))
                .put("quoteVolume", decimal(value(sum)))
                .put("openTime", sum.openMillis())
                .put("closeTime", sum.closeMillis())
                .put("firstId", sum.firstId())
                .put("lastId", sum.lastId())
                .put("count", sum.trades());
    }

    private JsonObject kline(KlineInterval interval, Sum sum, Optional<Sum> bought, long now) {
        Prices prices = sum.prices();
        return JsonObject.of("t", sum.openMillis(), "T", sum.closeMillis(), "s", name(), "i", interval.word())
                .put("f", sum.firstId())
                .put("L", sum.lastId())
                .put("o", decimal(tick, prices.open()))
                .put("c", decimal(tick, prices.close()))
                .put("h", decimal(tick, prices.high()))
                .put("l", decimal(tick, prices.low()))
                .put("v", decimal(lot, sum.volume()))
                .put("n", sum.trades())
                .put("x", sum.until() <= now)
                .put("q", decimal(value(sum)))
                .put("V", decimal(lot, bought.map(Sum::volume).orElse(0L)))
                .put("Q", decimal(bought.map(this::value).orElse(BigDecimal.ZERO)))
                .put("B", "0");
    }

    private List<List<String>> side(boolean buy, int levels) {
        MarketBook book = market.book();
        return IntStream.range(0, Math.min(levels, book.levelCount(buy)))
                .mapToObj(position -> level(book.price(buy, position), book.displayed(buy, position)))
                .toList();
    }

    private CandleSums sums(Period period) {
        return new CandleSums(market.candles().ring(period), tradeId(trades().count() - 1));
    }

    private Optional<Trade> lastTrade() {
        return trades().between(Long.MIN_VALUE, Long.MAX_VALUE, 1).stream().findFirst();
    }

    private BigDecimal value(Sum sum) {
        return new BigDecimal(sum.turnover()).multiply(tick.size()).multiply(lot.size());
    }

    private String average(Sum sum) {
        return sum.volume() == 0
                ? decimal(tick, sum.prices().close())
                : decimal(value(sum)
                        .divide(
                                lot.times(sum.volume()),
                                Math.max(BinanceNumbers.PLACES, tick.size().scale()),
                                RoundingMode.HALF_UP));
    }
}
