package dev.bourse.files.replay;

import dev.bourse.files.NumberedLines;
import dev.bourse.files.format.JsonValue;
import dev.bourse.files.replay.ShadowBook.Quote;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the messages of Binance's WebSocket, one a line, which may begin with the time of its arrival. Trades and
 * updates of levels come in separate streams, and a snapshot of the book comes after the update that it belongs to. So
 * the messages wait for ten seconds of the recording, and are applied in the order of the venue's times.
 */
final class BinanceEvents {
    private static final Pattern BEGINNING = Pattern.compile(
            "(?m)^(\\d+ )?\\{.*(\"e\": ?\"(depthUpdate|trade|aggTrade)\"|\"lastUpdateId\"|@bookTicker\")");
    private static final Pattern CURRENCY =
            Pattern.compile(".+?(FDUSD|USDT|USDC|TUSD|BUSD|BTC|ETH|BNB|EUR|TRY|BRL|JPY)");
    private static final long WAIT_MILLIS = 10_000;
    private static final int MAX_WAITING_BYTES = 16 << 20;
    private static final int DECIMALS = 8;
    private static final long ONE = 100_000_000;

    /** Below this price, sizes are too large for eight decimals, and have fewer. */
    private static final long TINY_PRICE = ONE / 100;

    private final ShadowMarket market;
    private final Map<String, Feed> feeds = new LinkedHashMap<>();
    private final Deque<Message> snapshots = new ArrayDeque<>();
    private final Queue<Message> waiting = new PriorityQueue<>(Comparator.comparingLong(Message::millis)
            .thenComparing(Message::isUpdate)
            .thenComparingLong(Message::line));
    private long waitingBytes;
    private long snapshotBytes;

    /** @param type the venue's name for it, empty for a snapshot */
    private record Message(long line, int bytes, String type, long millis, JsonValue data) {
        boolean isUpdate() {
            return type.equals("depthUpdate");
        }
    }

    /** The messages of one symbol. */
    private static final class Feed {
        private @Nullable ShadowBook book;
        private long lastUpdate;

        /** A recording can have each trade twice, single and aggregated. Only the type that appears first is used. */
        private String tradeType = "";

        private long lastTrade = -1;

        /** The first message after missing updates. Null if none are missing, or once a new snapshot has arrived. */
        private @Nullable Message gap;
    }

    BinanceEvents(ShadowMarket market) {
        this.market = market;
    }

    static boolean begins(String head) {
        return (head.startsWith("{") || head.matches("(?s)\\d+ \\{.*"))
                && BEGINNING.matcher(head).find();
    }

    /** Reads a file, which may continue the one before. */
    void read(InputStream content) throws IOException {
        NumberedLines lines = new NumberedLines(content);
        for (String line = lines.next(); line != null; line = lines.next()) {
            long millis;
            try {
                millis = receive(line, lines.number());
            } catch (IllegalArgumentException damaged) {
                throw NumberedLines.damage(lines.number(), damaged);
            }
            while (!waiting.isEmpty()
                    && (waiting.element().millis < millis - WAIT_MILLIS || waitingBytes > MAX_WAITING_BYTES)) {
                applyFirst();
            }
        }
        while (!waiting.isEmpty()) {
            applyFirst();
        }
        for (Feed feed : feeds.values()) {
            refuseGap(feed, Long.MAX_VALUE);
        }
    }

    /** Returns the time of the message, or 0 if it has no usable time. */
    private long receive(String line, long number) {
        JsonValue whole = parse(line);
        JsonValue data = whole.get("data").isPresent() ? whole.get("data") : whole;
        String type = data.get("e").text();
        if (data.get("lastUpdateId").isPresent() && !whole.get("stream").isPresent()) {
            whole(data, "lastUpdateId");
            snapshots.addFirst(new Message(number, line.length(), "", 0, data));
            for (snapshotBytes += line.length(); snapshotBytes > MAX_WAITING_BYTES; ) {
                snapshotBytes -= snapshots.removeLast().bytes;
            }
        } else if (List.of("depthUpdate", "trade", "aggTrade").contains(type)
                && market.wants(data.get("s").text())) {
            long time = whole(data, data.get("T").isPresent() ? "T" : "E");
            // The venue sends microseconds on request.
            long millis = time > 100_000_000_000_000L ? time / 1_000 : time;
            waiting.add(new Message(number, line.length(), type, millis, data));
            waitingBytes += line.length();
            return millis;
        }
        return 0;
    }

    private static JsonValue parse(String line) {
        int begin = 0;
        while (begin < line.length() && Character.isDigit(line.charAt(begin))) {
            begin++;
        }
        try {
            return JsonValue.of(ExactJson.read(Buffer.buffer(line.substring(begin))));
        } catch (Problem malformed) {
            throw new IllegalArgumentException(
                    String.valueOf(malformed.getMessage()).replaceFirst("^.*?Invalid JSON", "invalid JSON"), malformed);
        }
    }

    private static long whole(JsonValue data, String field) {
        return NumberedLines.scaled("field " + field, data.get(field).text(), 0);
    }

    private void applyFirst() throws IOException {
        Message message = waiting.remove();
        waitingBytes -= message.bytes;
        try {
            if (feeds.size() > ShadowMarket.MAX_INSTRUMENTS) {
                throw new IllegalArgumentException("the recording has too many symbols. Choose some with --symbols");
            }
            Feed feed = feeds.computeIfAbsent(message.data.get("s").text(), _ -> new Feed());
            market.at(Math.min(message.millis, Long.MAX_VALUE / 1_000) * 1_000, WAIT_MILLIS * 1_000);
            if (message.isUpdate()) {
                update(feed, message);
            } else {
                trade(feed, message);
            }
            refuseGap(feed, message.millis);
        } catch (IllegalArgumentException damaged) {
            throw NumberedLines.damage(message.line, damaged);
        }
    }

    private static void refuseGap(Feed feed, long millis) throws IOException {
        if (feed.gap != null && millis - WAIT_MILLIS > feed.gap.millis) {
            throw new IOException("line " + feed.gap.line + ": the updates " + (feed.lastUpdate + 1) + " to "
                    + (firstUpdate(feed.gap.data) - 1) + " are missing, and no order book snapshot follows");
        }
    }

    /** The first update id of a message. Ids of futures have gaps, so their messages name the previous id instead. */
    private static long firstUpdate(JsonValue data) {
        return data.get("pu").isPresent() ? whole(data, "pu") + 1 : whole(data, "U");
    }

    private void update(Feed feed, Message message) throws IOException {
        long first = firstUpdate(message.data);
        long last = whole(message.data, "u");
        if (feed.book != null && feed.gap == null && first > feed.lastUpdate + 1) {
            feed.gap = message;
        }
        if (feed.book == null || feed.gap != null) {
            for (Message snapshot : snapshots) {
                long id = whole(snapshot.data, "lastUpdateId");
                if (first - 1 <= id && id <= last) {
                    begin(feed, message.data.get("s").text(), snapshot);
                    break;
                }
            }
        }
        if (feed.book == null || feed.gap != null) {
            market.omit(Omission.NO_SNAPSHOT);
        } else if (last > feed.lastUpdate) {
            feed.lastUpdate = last;
            feed.book.update(levels(message.data.get("b"), message.data.get("a"), feed.book));
        }
    }

    private void begin(Feed feed, String symbol, Message snapshot) throws IOException {
        JsonValue bids = snapshot.data.get("bids");
        try {
            if (feed.book == null) {
                Matcher currency = CURRENCY.matcher(symbol);
                JsonValue best = bids.get(0).get(0);
                boolean tiny = best.isPresent() && NumberedLines.scaled("price", best.text(), DECIMALS) < TINY_PRICE;
                feed.book = market.book(
                        symbol,
                        new ShadowMarket.Notation(
                                currency.matches() ? currency.group(1) : "USD", DECIMALS, tiny ? 4 : DECIMALS, ONE));
            }
            feed.book.showBest(levels(bids, snapshot.data.get("asks"), feed.book), Integer.MAX_VALUE);
        } catch (IllegalArgumentException damaged) {
            throw NumberedLines.damage(snapshot.line, damaged);
        }
        feed.lastUpdate = whole(snapshot.data, "lastUpdateId");
        feed.gap = null;
    }

    private static Map<Quote, Long> levels(JsonValue bids, JsonValue asks, ShadowBook book) {
        Map<Quote, Long> sizes = new LinkedHashMap<>();
        bids.items().forEach(pair -> sizes.put(new Quote(true, price(pair.get(0))), size(pair.get(1), book)));
        asks.items().forEach(pair -> sizes.put(new Quote(false, price(pair.get(0))), size(pair.get(1), book)));
        return sizes;
    }

    private void trade(Feed feed, Message message) {
        JsonValue data = message.data;
        feed.tradeType = feed.tradeType.isEmpty() ? message.type : feed.tradeType;
        long id = whole(data, message.type.equals("trade") ? "t" : "a");
        if (!feed.tradeType.equals(message.type) || id <= feed.lastTrade) {
            return;
        }
        feed.lastTrade = id;
        if (!data.get("m").is(true) && !data.get("m").is(false)) {
            throw new IllegalArgumentException("the field m must be true or false, but is '%.40s'"
                    .formatted(data.get("m").text()));
        }
        if (feed.book == null || feed.gap != null) {
            market.omit(Omission.NO_SNAPSHOT);
        } else if (data.get("X").isPresent() && !data.get("X").is("MARKET")) {
            market.omit(Omission.HIDDEN_TRADE);
        } else {
            feed.book.trade(data.get("m").is(false), price(data.get("p")), size(data.get("q"), feed.book));
        }
    }

    private static long price(JsonValue value) {
        return NumberedLines.scaled("price", value.text(), DECIMALS);
    }

    private static long size(JsonValue value, ShadowBook book) {
        return NumberedLines.scaled("size", value.text(), book.notation.sizeDecimals());
    }
}
