package dev.bourse.chaos.venue;

import dev.bourse.chaos.venue.Tape.Change;
import dev.bourse.chaos.venue.Tape.Fill;
import io.vertx.core.http.HttpServerRequest;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The server's side of each protocol, as the venues document it. */
public enum VenueApi {
    BINANCE("BTCUSDT") {
        @Override
        String trade(Fill fill) {
            return json(
                    "{'stream':'btcusdt@trade','data':{'e':'trade','t':?,'p':'?','q':'?','T':?,'m':?,'M':true}}",
                    fill.id(),
                    fill.price(),
                    fill.size(),
                    fill.time(),
                    !fill.buy());
        }

        @Override
        String change(long time, Change change, Change book) {
            return json(
                    "{'stream':'btcusdt@depth@100ms','data':{'e':'depthUpdate','E':?,'U':?,'u':?,'b':?,'a':?}}",
                    time,
                    change.number(),
                    change.number(),
                    levels(PAIR, change.bids()),
                    levels(PAIR, change.asks()));
        }

        @Override
        Optional<String> welcome(String request, Change book) {
            return request.endsWith("@depth@100ms") ? Optional.of("{}") : Optional.empty();
        }

        @Override
        String answer(HttpServerRequest request, List<Fill> fills, Change book) {
            return switch (request.path()) {
                case "/api/v3/depth" ->
                    json(
                            "{'lastUpdateId':?,'bids':?,'asks':?}",
                            book.number(),
                            levels(PAIR, book.bids()),
                            levels(PAIR, book.asks()));
                case "/api/v3/historicalTrades" ->
                    page(fills.stream()
                            .filter(fill -> fill.id() >= number(request, "fromId"))
                            .map(fill -> json(
                                    "{'id':?,'price':'?','qty':'?','time':?,'isBuyerMaker':?}",
                                    fill.id(),
                                    fill.price(),
                                    fill.size(),
                                    fill.time(),
                                    !fill.buy())));
                default ->
                    json("{'symbols':[{'filters':[{'filterType':'PRICE_FILTER','tickSize':'0.01000000'},"
                            + "{'filterType':'LOT_SIZE','stepSize':'0.00001000'}]}]}");
            };
        }
    },
    COINBASE("BTC-USD") {
        @Override
        String trade(Fill fill) {
            return json(
                    "{'type':'match','trade_id':?,'side':'?','size':'?','price':'?','time':'?'}",
                    fill.id(),
                    fill.buy() ? "sell" : "buy",
                    fill.size(),
                    fill.price(),
                    Instant.ofEpochMilli(fill.time()));
        }

        @Override
        String change(long time, Change change, Change book) {
            List<String> changes = new ArrayList<>(levels("['buy','?','?']", change.bids()));
            changes.addAll(levels("['sell','?','?']", change.asks()));
            return json("{'type':'l2update','changes':?,'time':'?'}", changes, Instant.ofEpochMilli(time));
        }

        @Override
        Optional<String> welcome(String request, Change book) {
            return request.contains("level2_batch")
                    ? Optional.of(json(
                            "{'type':'snapshot','bids':?,'asks':?}",
                            levels(PAIR, book.bids()),
                            levels(PAIR, book.asks())))
                    : Optional.empty();
        }

        @Override
        String answer(HttpServerRequest request, List<Fill> fills, Change book) {
            return request.path().endsWith("/trades")
                    ? page(fills.reversed().stream()
                            .filter(fill -> fill.id() < number(request, "after"))
                            .map(this::trade))
                    : json("{'quote_increment':'0.01','base_increment':'0.00000001'}");
        }
    },
    KRAKEN("BTC/USD") {
        @Override
        String trade(Fill fill) {
            return json(
                    "{'channel':'trade','type':'update','data':["
                            + "{'side':'?','price':?,'qty':?,'trade_id':?,'timestamp':'?'}]}",
                    fill.buy() ? "buy" : "sell",
                    fill.price(),
                    fill.size(),
                    fill.id(),
                    Instant.ofEpochMilli(fill.time()));
        }

        @Override
        String change(long time, Change change, Change book) {
            return book("update", change, book, json(",'timestamp':'?'", Instant.ofEpochMilli(time)));
        }

        @Override
        Optional<String> welcome(String request, Change book) {
            return request.contains("book") ? Optional.of(book("snapshot", book, book, "")) : Optional.empty();
        }

        @Override
        String answer(HttpServerRequest request, List<Fill> fills, Change book) {
            if (!request.path().equals("/0/public/Trades")) {
                return json("{'error':[],'result':{'XXBTZUSD':{'pair_decimals':2,'lot_decimals':8}}}");
            }
            Stream<String> rows = fills.stream()
                    .filter(fill -> fill.time() * 1_000_000 > number(request, "since"))
                    .map(fill -> json(
                            "['?000','?',?,'?','m','',?]",
                            fill.price(),
                            fill.size(),
                            BigDecimal.valueOf(fill.time(), 3),
                            fill.buy() ? "b" : "s",
                            fill.id()));
            return json("{'error':[],'result':{'XXBTZUSD':?,'last':'0'}}", page(rows));
        }

        private String book(String type, Change change, Change book, String more) {
            CRC32 crc = new CRC32();
            Stream.of(book.asks(), book.bids())
                    .flatMap(side -> side.entrySet().stream().limit(10))
                    .flatMap(level -> Stream.of(level.getKey(), level.getValue()))
                    .map(number -> number.toPlainString().replace(".", "").replaceFirst("^0+", ""))
                    .forEach(digits -> crc.update(digits.getBytes(StandardCharsets.US_ASCII)));
            String level = "{'price':?,'qty':?}";
            return json(
                    "{'channel':'book','type':'?','data':[{'bids':?,'asks':?,'checksum':??}]}",
                    type,
                    levels(level, change.bids()),
                    levels(level, change.asks()),
                    crc.getValue(),
                    more);
        }
    };

    private static final String PAIR = "['?','?']";
    private static final int PAGE = 1_000;

    public final String symbol;

    VenueApi(String symbol) {
        this.symbol = symbol;
    }

    public String venue() {
        return name().toLowerCase(Locale.ROOT);
    }

    abstract String trade(Fill fill);

    abstract String change(long time, Change change, Change book);

    /** The first message, if a path or a message of the client completes its subscription. */
    abstract Optional<String> welcome(String request, Change book);

    abstract String answer(HttpServerRequest request, List<Fill> fills, Change book);

    /** Replaces single quotes by double ones, and each question mark by a value. */
    public static String json(String template, Object... values) {
        StringBuilder out = new StringBuilder();
        int next = 0;
        for (String part : template.replace('\'', '"').split("\\?", -1)) {
            out.append(part).append(next < values.length ? values[next++] : "");
        }
        return out.toString();
    }

    static List<String> levels(String template, Map<BigDecimal, BigDecimal> side) {
        return side.entrySet().stream()
                .limit(PAGE)
                .map(level -> json(template, level.getKey(), level.getValue().toPlainString()))
                .toList();
    }

    static String page(Stream<String> rows) {
        return rows.limit(PAGE).toList().toString();
    }

    static long number(HttpServerRequest request, String name) {
        return Long.parseLong(request.getParam(name));
    }
}
