package dev.bourse.binance.market;

import dev.bourse.binance.market.SymbolMarket.TickerForm;
import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.HistoryRange;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.BookChanges;
import dev.bourse.dialect.market.PublicMarket;
import dev.bourse.dialect.market.StreamDefinition;
import dev.bourse.dialect.market.StreamSource;
import dev.bourse.dialect.market.SymbolData;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Binance's market streams. */
public final class MarketStreams {
    private static final long AT_ONCE = 0;
    private static final long FAST = 100;
    private static final long SLOW = 1_000;

    /** A burst is spread over several polls, so that it does not make a client look slow. */
    private static final int MAX_EVENTS = 2_000;

    private static final Pattern DEPTH = Pattern.compile("depth(5|10|20)?(@100ms|@1000ms)?");
    private static final Pattern KLINE = Pattern.compile("kline_(\\w+)(?:@(\\+08:00))?");
    private static final Pattern ALL_SYMBOLS = Pattern.compile("!(\\w+)@arr");

    /** The streams have the fields of REST under other names. */
    private static final Map<String, String> SHORT_NAMES = Map.ofEntries(
            Map.entry("symbol", "s"),
            Map.entry("priceChange", "p"),
            Map.entry("priceChangePercent", "P"),
            Map.entry("weightedAvgPrice", "w"),
            Map.entry("prevClosePrice", "x"),
            Map.entry("lastPrice", "c"),
            Map.entry("lastQty", "Q"),
            Map.entry("bidPrice", "b"),
            Map.entry("bidQty", "B"),
            Map.entry("askPrice", "a"),
            Map.entry("askQty", "A"),
            Map.entry("openPrice", "o"),
            Map.entry("highPrice", "h"),
            Map.entry("lowPrice", "l"),
            Map.entry("volume", "v"),
            Map.entry("quoteVolume", "q"),
            Map.entry("openTime", "O"),
            Map.entry("closeTime", "C"),
            Map.entry("firstId", "F"),
            Map.entry("lastId", "L"),
            Map.entry("count", "n"));

    private MarketStreams() {}

    /** Reads a name such as {@code btcusdt@trade}, for a stream that begins at the venue's present output. */
    public static StreamDefinition of(String name, TradingVenue venue, PublishedDepth allowed) {
        try {
            return define(name, venue, allowed);
        } catch (BinanceError | Problem unknown) {
            throw BinanceError.from(unknown).lacking("the stream " + name);
        }
    }

    private static StreamDefinition define(String name, TradingVenue venue, PublishedDepth allowed) {
        Matcher all = ALL_SYMBOLS.matcher(name);
        if (all.matches()) {
            return new StreamDefinition(SLOW, new ChangedTickers(ticker(all.group(1))));
        }
        String[] parts = name.split("@", 2);
        if (parts.length == 1 || !parts[0].equals(parts[0].toLowerCase(Locale.ROOT))) {
            throw BinanceError.unsupported("A stream name consists of a lowercase symbol, @ and the stream type");
        }
        int id = venue.instrument(parts[0].toUpperCase(Locale.ROOT)).id();
        String kind = parts[1];
        Matcher depth = DEPTH.matcher(kind);
        if (depth.matches()) {
            return new StreamDefinition(
                    "@100ms".equals(depth.group(2)) ? FAST : SLOW, depth(id, depth.group(1), allowed));
        }
        Matcher kline = KLINE.matcher(kind);
        if (kline.matches()) {
            return new StreamDefinition(
                    FAST,
                    new KlineUpdates(
                            id, KlineInterval.of(kline.group(1), Objects.requireNonNullElse(kline.group(2), "0"))));
        }
        return switch (kind) {
            case "trade", "aggTrade" -> new StreamDefinition(AT_ONCE, new NewTrades(id, kind, venue.sequence()));
            case "bookTicker" -> new StreamDefinition(AT_ONCE, new BestPrices(id));
            case "avgPrice" -> new StreamDefinition(SLOW, repeated(id, MarketStreams::averagePrice));
            default -> new StreamDefinition(SLOW, repeated(id, ticker(kind)));
        };
    }

    private static StreamSource depth(int id, @Nullable String levels, PublishedDepth allowed) {
        int count = levels == null ? PublishedDepth.WHOLE_BOOK.levels() : Integer.parseInt(levels);
        allowed.require(count);
        return levels == null
                ? new DepthUpdates(id, new BookChanges(id))
                : repeated(id, (symbol, now) -> symbol.depth(count));
    }

    private static StreamSource repeated(int id, View view) {
        return (market, now) -> List.of(view.of(SymbolMarket.of(market, id), now));
    }

    private static View ticker(String kind) {
        return switch (kind) {
            case "ticker" -> ticker("24hrTicker", "1d", TickerForm.FULL);
            case "miniTicker" -> ticker("24hrMiniTicker", "1d", TickerForm.MINI);
            case "ticker_1h", "ticker_4h", "ticker_1d" -> {
                String window = kind.substring("ticker_".length());
                yield ticker(window + "Ticker", window, TickerForm.WINDOW);
            }
            default -> throw BinanceError.unsupported("Bourse does not support the stream type '" + kind + "'");
        };
    }

    private static View ticker(String type, String window, TickerForm form) {
        return (symbol, now) -> {
            JsonObject event = withShortNames(symbol.event(type, now), symbol.ticker(symbol.window(window, now), form));
            if (form == TickerForm.MINI) {
                List.of("O", "C", "F", "L", "n").forEach(event::remove);
            }
            return event;
        };
    }

    private static JsonObject averagePrice(SymbolMarket symbol, long now) {
        JsonObject average = symbol.averagePrice(now);
        return symbol.event("avgPrice", now)
                .put("i", "5m")
                .put("w", average.getValue("price"))
                .put("T", average.getValue("closeTime"));
    }

    private static JsonObject withShortNames(JsonObject event, JsonObject fields) {
        fields.forEach(field -> event.put(SHORT_NAMES.get(field.getKey()), field.getValue()));
        return event;
    }

    private interface View {
        JsonObject of(SymbolMarket symbol, long now);
    }

    private record DepthUpdates(int instrument, BookChanges changes) implements StreamSource {
        @Override
        public List<?> poll(PublicMarket market, long now) {
            return changes.poll(market).stream()
                    .map(SymbolMarket.of(market, instrument)::depthUpdate)
                    .toList();
        }

        @Override
        public void close() {
            changes.close();
        }
    }

    private static final class ChangedTickers implements StreamSource {
        private final View ticker;
        private long published;

        ChangedTickers(View ticker) {
            this.ticker = ticker;
        }

        @Override
        public List<?> poll(PublicMarket market, long now) {
            List<JsonObject> tickers = market.changedAfter(published)
                    .map(symbol -> ticker.of(new SymbolMarket(symbol), now))
                    .toList();
            published = market.number();
            return tickers.isEmpty() ? List.of() : List.of(tickers);
        }
    }

    private static final class BestPrices implements StreamSource {
        private final int instrument;
        private JsonObject published = new JsonObject();

        BestPrices(int instrument) {
            this.instrument = instrument;
        }

        @Override
        public List<?> poll(PublicMarket market, long now) {
            SymbolMarket symbol = SymbolMarket.of(market, instrument);
            JsonObject previous = published;
            published = symbol.bookTicker();
            return published.equals(previous)
                    ? List.of()
                    : List.of(withShortNames(JsonObject.of("u", symbol.updateId()), published));
        }
    }

    private static final class NewTrades implements StreamSource {
        private final int instrument;
        private final String type;
        private final long afterOutput;
        private long next;

        NewTrades(int instrument, String type, long afterOutput) {
            this.instrument = instrument;
            this.type = type;
            this.afterOutput = afterOutput;
        }

        @Override
        public List<?> poll(PublicMarket market, long now) {
            SymbolMarket symbol = SymbolMarket.of(market, instrument);
            SymbolData data = symbol.data();
            List<JsonObject> events = new ArrayList<>();
            next = Math.max(next, data.oldestTradeId());
            for (; next < data.nextTradeId() && events.size() < MAX_EVENTS; next++) {
                Trade trade = data.trade(next);
                if (trade.number() > afterOutput) {
                    events.add(
                            symbol.event(type, trade.time()).mergeIn(symbol.shortTrade(next, type.equals("aggTrade"))));
                }
            }
            return events;
        }
    }

    /** Publishes each kline when it changes, and once more when it is closed. */
    private static final class KlineUpdates implements StreamSource {
        private final int instrument;
        private final KlineInterval interval;
        private JsonObject published = new JsonObject();
        private long firstOpen;
        private long previousNow;
        private long previousOutput;

        KlineUpdates(int instrument, KlineInterval interval) {
            this.instrument = instrument;
            this.interval = interval;
        }

        @Override
        public List<?> poll(PublicMarket market, long now) {
            if (previousNow == 0) {
                firstOpen = interval.start(now, 0);
                previousNow = now;
                previousOutput = market.number();
            }
            // Trades may still be in flight, so the clock alone closes a kline only after a poll without outputs.
            long settled = Math.max(market.time(), market.number() == previousOutput ? previousNow : 0);
            previousNow = now;
            previousOutput = market.number();
            SymbolMarket symbol = SymbolMarket.of(market, instrument);
            List<JsonObject> events = new ArrayList<>();
            for (JsonObject kline : symbol.klines(
                    interval, new HistoryRange(0, firstOpen, Long.MAX_VALUE, MAX_EVENTS, true), settled)) {
                if (!kline.equals(published)) {
                    events.add(symbol.event("kline", now).put("k", kline));
                }
                published = kline;
                firstOpen = interval.start(kline.getLong("t") * 1_000, kline.getBoolean("x") ? 1 : 0);
            }
            return events;
        }
    }
}
