package dev.bourse.chaos.venue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one market, with their meaning. Shares no code with the adapters.
 *
 * @param book the levels before the first message
 */
public record Tape(VenueApi dialect, Change book, List<Entry> entries) {
    /** The rate of a generated tape. */
    public static final int TRADES_A_SECOND = 100;

    /** A message and what it reports. The time is in milliseconds since 1970, 0 if the message has none. */
    public record Entry(
            long time,
            String text,
            @Nullable Fill fill,
            @Nullable Change change) {}

    /** A trade. */
    public record Fill(long id, long time, BigDecimal price, BigDecimal size, boolean buy) {}

    /** Sizes by price, best first, up to the change with this number. */
    public record Change(
            long number, NavigableMap<BigDecimal, BigDecimal> bids, NavigableMap<BigDecimal, BigDecimal> asks) {
        Change(long number) {
            this(number, new TreeMap<>(Comparator.reverseOrder()), new TreeMap<>());
        }

        /** The levels after further changes. */
        public Change then(List<Change> changes) {
            Change sum = new Change(changes.isEmpty() ? number : changes.getLast().number);
            Stream.concat(Stream.of(this), changes.stream()).forEach(change -> {
                sum.bids.putAll(change.bids);
                sum.asks.putAll(change.asks);
            });
            sum.bids.values().removeIf(size -> size.signum() == 0);
            sum.asks.values().removeIf(size -> size.signum() == 0);
            return sum;
        }
    }

    /** Trades and changes of the book in turn, and two of each with the same time. */
    public static Tape generated(VenueApi dialect, int trades, long start) {
        Random random = new Random(7);
        Change book = new Change(1);
        List<Entry> entries = new ArrayList<>();
        for (int step = 0; step < trades; step++) {
            long time = start + step / 2 * (2_000L / TRADES_A_SECOND);
            Fill fill = new Fill(500L + step, time, price(random.nextInt(-3, 4)), size(random), random.nextBoolean());
            Change change = new Change(book.number + 1);
            change.bids.put(price(-random.nextInt(1, 9)), step % 5 == 4 ? new BigDecimal("0.00000000") : size(random));
            change.asks.put(price(random.nextInt(1, 9)), size(random));
            book = book.then(List.of(change));
            entries.add(new Entry(time, dialect.trade(fill), fill, null));
            entries.add(new Entry(time, dialect.change(time, change, book), null, change));
        }
        return new Tape(dialect, new Change(1), entries);
    }

    /** Reads a recording of Binance, with the time of arrival and a message in each line. */
    public static Tape recorded(Path file) throws IOException {
        Change book = new Change(0);
        List<Entry> entries = new ArrayList<>();
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                String text = line.substring(line.indexOf(' ') + 1);
                JsonObject message = new JsonObject(text);
                JsonObject data = message.getJsonObject("data");
                if (data == null) {
                    book = change(message, "lastUpdateId", "bids", "asks");
                } else {
                    entries.add(new Entry(
                            data.getLong("E", 0L),
                            text,
                            data.containsKey("t") ? fill(data) : null,
                            data.containsKey("U") ? change(data, "u", "b", "a") : null));
                }
            }
        }
        return new Tape(VenueApi.BINANCE, book, entries);
    }

    /** The trades in the first messages. */
    public List<Fill> fills(int messages) {
        return entries.stream()
                .limit(messages)
                .map(Entry::fill)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The book after the first messages. */
    public Change bookAfter(int messages) {
        return book.then(entries.stream()
                .limit(messages)
                .map(Entry::change)
                .filter(Objects::nonNull)
                .filter(change -> change.number > book.number)
                .toList());
    }

    private static Fill fill(JsonObject data) {
        return new Fill(
                data.getLong("t"),
                data.getLong("T"),
                new BigDecimal(data.getString("p")),
                new BigDecimal(data.getString("q")),
                !data.getBoolean("m"));
    }

    private static Change change(JsonObject data, String number, String bids, String asks) {
        Change change = new Change(data.getLong(number));
        Map.of(bids, change.bids, asks, change.asks)
                .forEach((name, side) -> data.getJsonArray(name).stream()
                        .map(JsonArray.class::cast)
                        .forEach(level ->
                                side.put(new BigDecimal(level.getString(0)), new BigDecimal(level.getString(1)))));
        return change;
    }

    private static BigDecimal price(int steps) {
        return BigDecimal.valueOf(6_183_700 + 25L * steps, 2);
    }

    private static BigDecimal size(Random random) {
        return BigDecimal.valueOf(random.nextLong(1, 200_000_000), 8);
    }
}
