package dev.bourse.history;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.RowWriter;
import dev.bourse.history.record.BatchRows;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.TickSql;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time of each instrument's newest row on each day. With it, ticks that a feed sends again are left out. A feed
 * resends in the order of time, so once an instrument has a new trade, older ones are late rather than resent. The days
 * are loaded in blocks, when the first tick of a block arrives.
 */
final class RecordedDays implements BatchRows.Filter {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedDays.class);
    private static final int BLOCK = 32;
    /** Feeds accept ticks that are this far ahead of the clock. */
    private static final long AHEAD_MILLIS = 60_000;

    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 512, 1, Long.MAX_VALUE);

    private final Vertx vertx;
    private final Clock clock;
    private final long created;
    private final Counter repeated;
    private final HistoryDatabase database;
    private final HistoryTable table;
    /** By number of the block and by symbol. */
    private final Map<Long, Map<String, long[]>> blocks = new ConcurrentHashMap<>();

    /** By symbol, the time of the latest trade or signal that is known to be new. */
    private final Map<String, Long> reached = new ConcurrentHashMap<>();

    private boolean loading;

    /** @param created when the logs were created, in milliseconds */
    RecordedDays(Node node, HistoryDatabase database, HistoryTable table, long created) {
        this.vertx = node.vertx();
        this.clock = node.clock();
        this.created = created;
        this.repeated = node.telemetry()
                .counter(
                        "history.rows.repeated",
                        "Rows left out as resends, because the history has later ones from earlier logs",
                        "table",
                        table.wireName());
        this.database = database;
        this.table = table;
    }

    /** Whether the day of this time is loaded. If not, loading starts, so try again later. */
    boolean has(long time) {
        long block = Math.floorDiv(day(time), BLOCK);
        if (blocks.containsKey(block)) {
            return true;
        }
        if (!loading) {
            loading = true;
            vertx.executeBlocking(() -> load(block))
                    .onFailure(failure ->
                            LOG.warn("history: cannot list the recorded days of {}, retrying", table, failure))
                    .onComplete(done -> loading = false);
        }
        return false;
    }

    @Override
    public boolean isNew(String symbol, long time, boolean isQuote) {
        long day = day(time);
        long[] newest = blocks.getOrDefault(Math.floorDiv(day, BLOCK), Map.of()).get(symbol);
        if (newest != null && Math.max(time, reached.getOrDefault(symbol, 0L)) <= newest[Math.floorMod(day, BLOCK)]) {
            repeated.increment();
            return false;
        }
        // A venue's live quotes can overtake its backfill of trades.
        if (!isQuote) {
            reached.merge(symbol, time, Math::max);
        }
        return true;
    }

    private static long day(long time) {
        return Math.floorDiv(time, TimeUnit.DAYS.toMillis(1));
    }

    private boolean load(long block) throws IOException {
        Map<String, long[]> found = new HashMap<>();
        LocalDate first = LocalDate.ofEpochDay(block * BLOCK);
        String sql = "SELECT symbol, day - DATE '" + first + "', epoch_ms(max(time)) FROM "
                + (table == HistoryTable.TICKS ? TickSql.RAW : table.wireName())
                + " WHERE day BETWEEN DATE '" + first + "' AND DATE '" + first.plusDays(BLOCK - 1L)
                + "' GROUP BY symbol, day";
        database.query(sql, LIMITS, new RowWriter() {
            @Override
            public void columns(List<String> names) {}

            @Override
            public void row(List<@Nullable Object> values) {
                found.computeIfAbsent(String.valueOf(values.get(0)), symbol -> new long[BLOCK])[
                                Integer.parseInt(String.valueOf(values.get(1)))] =
                        Long.parseLong(String.valueOf(values.get(2)));
            }

            @Override
            public void end(boolean complete) {}
        });
        database.close();
        found.forEach((symbol, newest) -> {
            // Such a row came from these logs, before this process started.
            if (LongStream.of(newest).anyMatch(time -> time > created + AHEAD_MILLIS && time <= clock.millis())) {
                reached.put(symbol, Long.MAX_VALUE);
            }
        });
        blocks.put(block, found);
        return true;
    }
}
