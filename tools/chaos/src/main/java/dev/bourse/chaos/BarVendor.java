package dev.bourse.chaos;

import dev.bourse.chaos.HttpProbe.Response;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Posts minute bars to the HTTP feed, and retries each minute until it is acknowledged. One thread posts. */
final class BarVendor {
    static final String CALENDAR = "us-equities";
    private static final int SYMBOLS = 300;
    /** One more symbol appears in each minute. */
    private static final int INITIAL_SYMBOLS = 240;

    static final int MINUTES_UNTIL_ALL_SYMBOLS = SYMBOLS - INITIAL_SYMBOLS;
    private static final Instant CLOSE = Instant.parse("2026-03-02T21:00:00Z");
    private static final Instant NEXT_OPEN = Instant.parse("2026-03-03T14:30:00Z");
    private static final List<String> COLUMNS =
            List.of("timestamp", "symbol", "open", "high", "low", "close", "volume");
    private static final int TIMEOUT_MILLIS = 10_000;

    private final List<String> acknowledged = new CopyOnWriteArrayList<>(List.of(String.join(",", COLUMNS)));
    private final List<String> feeds;
    private final Consumer<String> log;
    private final Random random;
    private final int[] cents;
    private final int minutesBeforeClose;
    private List<JsonObject> pending;
    private int requests;
    private int lastStatus = 200;
    private volatile int end = Integer.MAX_VALUE;

    BarVendor(long seed, List<String> feeds, Consumer<String> log) {
        this.feeds = feeds;
        this.log = log;
        random = new Random(seed);
        cents = random.ints(SYMBOLS, 5_000, 20_000).toArray();
        minutesBeforeClose = random.nextInt(5, 30);
        pending = bars(0);
    }

    /** Sends one minute, or all remaining minutes once the end is known. */
    void post() {
        boolean more = true;
        while (more && !isFinished()) {
            more = postMinute() && end != Integer.MAX_VALUE;
        }
    }

    /** Sends the first unacknowledged minute to the next data process, whether or not that process is healthy. */
    private boolean postMinute() {
        String feed = feeds.get(requests++ % feeds.size());
        String body = pending.stream().map(JsonObject::encode).collect(Collectors.joining("\n"));
        Response response = HttpProbe.send("POST", feed, FaultyCluster.TOKEN, body, TIMEOUT_MILLIS);
        if (response.status() != lastStatus || response.json().getInteger("rejected", 0) > 0) {
            log.accept("minute %d to %s: %d %.300s".formatted(minutes(), feed, response.status(), response.body()));
        }
        lastStatus = response.status();
        if (response.isOk()) {
            acknowledged.add(pending.stream()
                    .map(bar -> COLUMNS.stream().map(bar::getString).collect(Collectors.joining(",")))
                    .collect(Collectors.joining("\n")));
            pending = bars(minutes());
        }
        return response.isOk();
    }

    private List<JsonObject> bars(int minute) {
        List<JsonObject> bars = new ArrayList<>();
        for (int symbol = 0; symbol < Math.min(SYMBOLS, INITIAL_SYMBOLS + minute); symbol++) {
            int open = cents[symbol];
            cents[symbol] += random.nextInt(-20, 21);
            bars.add(JsonObject.of("kind", "bar", "period", "1m", "symbol", "S" + (1_000 + symbol))
                    .put("timestamp", startOf(minute).toString())
                    .put("open", price(open))
                    .put("high", price(Math.max(open, cents[symbol]) + random.nextInt(5)))
                    .put("low", price(Math.min(open, cents[symbol]) - random.nextInt(5)))
                    .put("close", price(cents[symbol]))
                    .put("volume", random.nextInt(100, 10_000)));
        }
        return bars;
    }

    private static String price(int cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }

    Instant startOf(int minute) {
        return (minute < minutesBeforeClose ? CLOSE : NEXT_OPEN).plusSeconds(60L * (minute - minutesBeforeClose));
    }

    /** The number of acknowledged minutes. */
    int minutes() {
        return acknowledged.size() - 1;
    }

    void finishAt(int minute) {
        end = minute;
    }

    boolean isFinished() {
        return minutes() >= end;
    }

    /** Writes the acknowledged bars as CSV. */
    Path write(Path file) throws IOException {
        return Files.write(file, acknowledged);
    }
}
