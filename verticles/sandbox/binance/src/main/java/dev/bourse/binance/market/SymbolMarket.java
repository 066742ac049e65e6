package dev.bourse.binance.market;

import static dev.bourse.binance.protocol.BinanceNumbers.decimal;
import static dev.bourse.binance.protocol.BinanceNumbers.millis;

import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.HistoryRange;
import dev.bourse.dialect.market.BookChanges;
import dev.bourse.dialect.market.CandleSums;
import dev.bourse.dialect.market.CandleSums.Sum;
import dev.bourse.dialect.market.PublicMarket;
import dev.bourse.dialect.market.SymbolData;
import dev.bourse.gateway.model.Step;
import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Prices;
import dev.bourse.marketdata.trade.Trade;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The book, trades, klines and tickers of a symbol as Binance's JSON. Valid until the market changes. */
final class SymbolMarket {
    private final SymbolData data;
    private final Step tick;
    private final Step lot;

    /** The level of detail of a ticker. */
    enum TickerForm {
        MINI,
        WINDOW,
        FULL
    }

    SymbolMarket(SymbolData data) {
        this.data = data;
        tick = data.tick();
        lot = data.lot();
    }

    static SymbolMarket of(PublicMarket market, int instrument) {
        return new SymbolMarket(market.symbol(instrument));
    }

    String name() {
        return data.symbol();
    }

    long updateId() {
        return data.number();
    }

    SymbolData data() {
        return data;
    }

    /** The beginning of an event in a stream. */
    JsonObject event(String type, long micros) {
        return JsonObject.of("e", type, "E", millis(micros), "s", name());
    }

    JsonObject depthUpdate(BookChanges.Change change) {
        return event("depthUpdate", change.time())
                .put("U", change.from())
                .put("u", change.to())
                .put("b", rows(change.bids()))
                .put("a", rows(change.asks()));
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

    JsonObject trade(long id) {
        Trade trade = data.trade(id);
        return JsonObject.of("id", id)
                .put("price", decimal(tick, trade.price()))
                .put("qty", decimal(lot, trade.quantity()))
                .put("quoteQty", decimal(tick.times(trade.price()).multiply(lot.times(trade.quantity()))))
                .put("time", millis(trade.time()))
                .put("isBuyerMaker", trade.aggressor() == Trade.Aggressor.SELL)
                .put("isBestMatch", true);
    }

    /** A trade with the short names of the streams. Each trade is an aggregate of its own. */
    JsonObject shortTrade(long id, boolean aggregate) {
        Trade trade = data.trade(id);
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
        CandleSums all = data.candles(interval.parts());
        if (all.oldest().isEmpty()) {
            return List.of();
        }
        long oldest = all.oldest().getAsLong();
        long known = all.hasOverwritten() ? interval.start(oldest - 1, 1) : interval.start(oldest, 0);
        long first = Math.max(known, interval.start(range.from() - 1, 1));
        long last = interval.start(Math.min(now, range.until() - 1), 0);
        long start = range.oldestFirst() ? Math.min(last, interval.start(first, range.limit() - 1)) : last;

        Optional<CandleSums> bought = data.takerBuys(interval.parts());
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
        long from = now - length - Math.floorMod(now, parts.seconds() * KlineInterval.SECOND);
        CandleSums candles = parts == Period.MINUTE
                ? data.candlesOfWindow(Duration.of(length, ChronoUnit.MICROS))
                : data.candles(parts);
        return candles.of(from, now + 1);
    }

    Sum current(KlineInterval interval, long now) {
        return data.candles(interval.parts()).of(interval.start(now, 0), interval.start(now, 1));
    }

    JsonObject averagePrice(long now) {
        return JsonObject.of("mins", 5, "price", average(window("5m", now)))
                .put("closeTime", millis(data.lastTrade().map(Trade::time).orElse(now)));
    }

    BigDecimal averageOver(int minutes, long now) {
        return new BigDecimal(average(window(minutes + "m", now)));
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
                            decimal(lot, data.lastTrade().map(Trade::quantity).orElse(0L)))
                    .mergeIn(bookTicker());
        }
        return json.put("openPrice", decimal(tick, prices.open()))
                .put("highPrice", decimal(tick, prices.high()))
                .put("lowPrice", decimal(tick, prices.low()))
                .put("lastPrice", decimal(tick, prices.close()))
                .put("volume", decimal(lot, sum.volume()))
                .put("quoteVolume", decimal(data.value(sum)))
                .put("openTime", millis(sum.from()))
                .put("closeTime", millis(sum.until() - 1))
                .put("firstId", sum.firstId())
                .put("lastId", sum.lastId())
                .put("count", sum.trades());
    }

    private JsonObject kline(KlineInterval interval, Sum sum, Optional<Sum> bought, long now) {
        Prices prices = sum.prices();
        return JsonObject.of(
                        "t", millis(sum.from()), "T", millis(sum.until() - 1), "s", name(), "i", interval.wireName())
                .put("f", sum.firstId())
                .put("L", sum.lastId())
                .put("o", decimal(tick, prices.open()))
                .put("c", decimal(tick, prices.close()))
                .put("h", decimal(tick, prices.high()))
                .put("l", decimal(tick, prices.low()))
                .put("v", decimal(lot, sum.volume()))
                .put("n", sum.trades())
                .put("x", sum.until() <= now)
                .put("q", decimal(data.value(sum)))
                .put("V", decimal(lot, bought.map(Sum::volume).orElse(0L)))
                .put("Q", decimal(bought.map(data::value).orElse(BigDecimal.ZERO)))
                .put("B", "0");
    }

    private List<List<String>> side(boolean buy, int levels) {
        return rows(data.levels(buy, levels));
    }

    private List<List<String>> rows(List<SymbolData.Level> levels) {
        return levels.stream().map(each -> level(each.price(), each.quantity())).toList();
    }

    private List<String> level(long price, long lots) {
        return List.of(decimal(tick, price), decimal(lot, lots));
    }

    private String average(Sum sum) {
        return sum.volume() == 0
                ? decimal(tick, sum.prices().close())
                : decimal(data.value(sum)
                        .divide(
                                lot.times(sum.volume()),
                                Math.max(BinanceNumbers.PLACES, tick.size().scale()),
                                RoundingMode.HALF_UP));
    }
}
