package dev.bourse.history.query;

import dev.bourse.history.record.RecordedSignal;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.score.ScoredClass;
import dev.bourse.market.score.Scorer;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Scores the recorded signals against the recorded prices. The first update reads the whole history, and later ones
 * start at the earliest day that has changed. Times are epoch milliseconds. Blocks, and is used by one thread at a
 * time.
 */
public final class RecordedScores implements AutoCloseable {
    /** These views exclude imports, whose prices may already be adjusted for later splits. */
    static final String BARS = "recorded_bars";

    static final String TICKS = "recorded_ticks";

    private static final long DAY = 86_400_000;

    /** Bounds the memory of a query. */
    private static final int ROWS_PER_QUERY = 500_000;

    private final HistoryFolder history;
    private final HistoryDatabase database;
    private final QueryLimits limits;
    private final RegularHours hours;
    private final Scorer scorer = new Scorer();
    private final Map<String, Integer> instruments = new HashMap<>();
    private final Map<Integer, List<SplitFactor>> splits = new HashMap<>();
    private Set<String> scoredFiles = Set.of();
    private long latestMinute;
    private volatile boolean closed;

    /** @param firstBar bars that start at this time or later open in new shares */
    private record SplitFactor(long time, long firstBar, double factor) {}

    /** @param megabytes the memory limit of each query */
    public RecordedScores(HistoryFolder history, TradingCalendar calendar, int megabytes) {
        this.history = history;
        this.database = new HistoryDatabase(history);
        this.limits = new QueryLimits(Duration.ofMinutes(10), megabytes, 1, Long.MAX_VALUE);
        this.hours = new RegularHours(calendar);
    }

    /**
     * Returns the current scores of all engines.
     *
     * @param universe links the former symbols of renamed instruments
     * @throws QueryException if a query exceeds its limits. The next update repeats the work
     */
    public List<Scorer.ClassScore> update(Universe universe) throws IOException {
        for (Instrument instrument : universe.instruments()) {
            int number = numberOf(instrument.symbols().getFirst());
            instrument.symbols().forEach(symbol -> instruments.putIfAbsent(symbol, number));
        }
        Set<String> files = parquetFiles();
        long changed = files.stream()
                .filter(file -> !scoredFiles.contains(file))
                .mapToLong(RecordedScores::dayOf)
                .reduce(latestMinute, Math::min);
        latestMinute = changed;
        long from = changed == 0 ? 0 : hours.at(changed).start();
        scorer.retain(files.stream().mapToLong(RecordedScores::dayOf).min().orElse(0), from);
        NavigableMap<Long, Long> minutes = rowsByMinute(from);
        readSplits(from);
        for (RegularHours.Day date :
                minutes.keySet().stream().map(hours::at).distinct().toList()) {
            score(date, minutes.subMap(date.start(), date.end()));
        }
        scoredFiles = files;
        latestMinute = minutes.isEmpty() ? changed : minutes.lastKey();
        return scorer.scores();
    }

    /** File names are never reused, so a new name reveals late data for its day. */
    private Set<String> parquetFiles() {
        return Stream.of(HistoryTable.TICKS, HistoryTable.SIGNALS)
                .map(table -> history.files(table.wireName()))
                .flatMap(files -> Stream.concat(files.merged().stream(), files.parts().stream()))
                .filter(file -> !file.endsWith(HistoryFiles.TYPES))
                .collect(Collectors.toSet());
    }

    private static long dayOf(String file) {
        return LocalDate.parse(HistorySql.day(file)).toEpochDay() * DAY;
    }

    private NavigableMap<Long, Long> rowsByMinute(long from) throws IOException {
        NavigableMap<Long, Long> rows = new TreeMap<>();
        for (String table : List.of(BARS, "signals")) {
            scan(
                    "SELECT epoch_ms(date_trunc('minute', time)), count(*) FROM " + table + since(from) + " GROUP BY 1",
                    row -> rows.merge(row.whole(0), row.whole(1), Math::max));
        }
        return rows;
    }

    /**
     * A bar that starts before a split still opens in new shares if all its ticks follow the split. The ticks of a long
     * bar are recorded in its first minute, so only their sequence shows that.
     */
    private void readSplits(long from) throws IOException {
        splits.values().forEach(known -> known.removeIf(split -> split.time >= from));
        List<Cells> found = new ArrayList<>();
        scan(
                "SELECT symbol, epoch_ms(time), price::DOUBLE / quantity, min(sequence) FROM " + TICKS + since(from)
                        + " AND kind = 'split' AND price > 0 AND quantity > 0 GROUP BY ALL",
                found::add);
        for (Cells split : found) {
            long time = split.whole(1);
            String firstBar = """
                    SELECT least(min(start), %1$s + 1) FROM (
                      SELECT epoch_ms(date_trunc('minute', time)) AS start FROM %2$s AND symbol = %3$s AND kind IS NULL
                      GROUP BY 1 HAVING bool_and(epoch_ms(time) > %1$s
                        OR sequence > %4$s AND (epoch_ms(time) = %1$s OR coalesce(flags, 0) & %5$s != 0)))
                    """.formatted(
                    time,
                    TICKS + between(hours.at(time).start(), hours.at(time).end()),
                    HistorySql.quoted(split.text(0)),
                    split.whole(3),
                    TickFlags.LONG_BAR | TickFlags.DAILY_BAR);
            List<SplitFactor> known = splits.computeIfAbsent(numberOf(split.text(0)), absent -> new ArrayList<>());
            scan(firstBar, row -> known.add(new SplitFactor(time, row.whole(0), split.real(2))));
        }
    }

    private void score(RegularHours.Day date, Map<Long, Long> rowsByMinute) throws IOException {
        Scorer.DateInput input = scorer.begin(date);
        long from = date.start();
        long rows = 0;
        for (Map.Entry<Long, Long> minute : rowsByMinute.entrySet()) {
            if (rows >= ROWS_PER_QUERY) {
                read(between(from, minute.getKey()), input);
                from = minute.getKey();
                rows = 0;
            }
            rows += minute.getValue();
        }
        read(between(from, date.end()), input);
        input.finish();
    }

    private void read(String period, Scorer.DateInput input) throws IOException {
        String tradable = period + " AND NOT starts_with(symbol, '^')";
        scan("SELECT symbol, epoch_ms(time), open::DOUBLE FROM " + BARS + tradable + " AND open IS NOT NULL", row -> {
            int instrument = numberOf(row.text(0));
            double price = row.real(2);
            for (SplitFactor split : splits.getOrDefault(instrument, List.of())) {
                price *= row.whole(1) >= split.firstBar ? split.factor : 1;
            }
            input.open(instrument, row.whole(1), price);
        });
        scan(
                "SELECT engine, version, class, symbol, epoch_ms(date_trunc('minute', time)), count(*) FROM signals"
                        + tradable + " AND NOT " + RecordedSignal.isNeutral() + " GROUP BY ALL",
                row -> {
                    ScoredClass scored = new ScoredClass(row.text(0), row.text(1), row.text(2));
                    input.signals(scored, numberOf(row.text(3)), row.whole(4), row.whole(5));
                });
    }

    private int numberOf(String symbol) {
        return instruments.computeIfAbsent(symbol, absent -> instruments.size());
    }

    private static String since(long from) {
        return " WHERE day >= epoch_ms(%1$s)::DATE AND time >= epoch_ms(%1$s)".formatted(from);
    }

    private static String between(long from, long to) {
        return since(from) + " AND day <= epoch_ms(%1$s - 1)::DATE AND time < epoch_ms(%1$s)".formatted(to);
    }

    private record Cells(List<@Nullable Object> values) {
        String text(int column) {
            return String.valueOf(values.get(column));
        }

        long whole(int column) {
            return ((Number) Objects.requireNonNull(values.get(column))).longValue();
        }

        double real(int column) {
            return ((Number) Objects.requireNonNull(values.get(column))).doubleValue();
        }
    }

    private void scan(String sql, Consumer<Cells> reader) throws IOException {
        if (closed) {
            database.close();
            throw new IOException("the history service is shutting down");
        }
        database.scan(sql, limits, row -> {
            reader.accept(new Cells(row));
            return true;
        });
    }

    /** Frees the database, and aborts a running update after its current query. Thread-safe. */
    @Override
    public void close() {
        closed = true;
        database.close();
    }
}
