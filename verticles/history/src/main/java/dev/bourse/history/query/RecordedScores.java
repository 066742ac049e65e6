package dev.bourse.history.query;

import dev.bourse.history.record.RecordedSignal;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.bar.BarRecord;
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
import java.util.Arrays;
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
    /** Imports count only where they correct a feed's day. Otherwise, they may be adjusted without saying so. */
    private static final String FED = " SEMI JOIN (SELECT symbol, epoch_ms(start)::DATE AS day FROM (%s) WHERE NOT "
            + BarSql.has(BarRecord.IMPORTED) + " AND kind <> " + BarRecord.Kind.ROLLUP.ordinal()
            + ") USING (symbol, day)";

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
    private long scoredVersion;
    private volatile boolean closed;

    private record SplitFactor(long time, double factor) {}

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
        long[] latest = {changed, scoredVersion};
        scan(
                "SELECT epoch_ms(min(time)) - " + DAY + ", max(version) FROM ("
                        + BarSql.versions(history.paths(BarSql.DATED, year -> true)) + ") WHERE NOT " + BarSql.DERIVED
                        + " AND version > " + scoredVersion + " HAVING count(*) > 0",
                row -> Arrays.setAll(latest, row::whole));
        changed = Math.max(0, Math.min(changed, latest[0]));
        latestMinute = changed;
        long from = changed == 0 ? 0 : hours.at(changed).start();
        scorer.retain(
                history.days(HistoryTable.SIGNALS.wireName()).stream()
                        .findFirst()
                        .map(day -> LocalDate.parse(day).toEpochDay() * DAY)
                        .orElse(0L),
                from);
        NavigableMap<Long, Long> minutes = rowsByMinute(from);
        readSplits();
        for (RegularHours.Day date :
                minutes.keySet().stream().map(hours::at).distinct().toList()) {
            score(date, minutes.subMap(date.start(), date.end()));
        }
        scoredFiles = files;
        scoredVersion = latest[1];
        latestMinute = minutes.isEmpty() ? changed : minutes.lastKey();
        return scorer.scores();
    }

    /** File names are never reused, so a new name reveals late data for its day. */
    private Set<String> parquetFiles() {
        return Stream.of(BarSql.INTRADAY, HistoryTable.SIGNALS.wireName())
                .map(history::files)
                .flatMap(files -> Stream.concat(files.merged().stream(), files.parts().stream()))
                .filter(file -> !file.endsWith(HistoryFiles.TYPES))
                .collect(Collectors.toSet());
    }

    private static long dayOf(String file) {
        return LocalDate.parse(HistorySql.day(file)).toEpochDay() * DAY;
    }

    private NavigableMap<Long, Long> rowsByMinute(long from) throws IOException {
        NavigableMap<Long, Long> rows = new TreeMap<>();
        for (String table : List.of(bars(from, Long.MAX_VALUE), "signals")) {
            scan(
                    "SELECT epoch_ms(date_trunc('minute', time)), count(*) FROM " + table + since(from) + " GROUP BY 1",
                    row -> rows.merge(row.whole(0), row.whole(1), Math::max));
        }
        return rows;
    }

    private void readSplits() throws IOException {
        splits.clear();
        scan(
                "SELECT DISTINCT symbol, start, close / volume FROM ("
                        + BarSql.live(history.paths(BarSql.DATED, year -> true), BarSql.is(BarRecord.Kind.SPLIT))
                        + ") WHERE volume > 0",
                row -> splits.computeIfAbsent(numberOf(row.text(0)), absent -> new ArrayList<>())
                        .add(new SplitFactor(
                                row.whole(1) % DAY == 0
                                        ? hours.named(row.whole(1)).start()
                                        : row.whole(1),
                                row.real(2))));
    }

    /** The opens of the stored bars, each with the millisecond whose shares it is in. */
    private String bars(long from, long until) {
        List<String> intraday = history.paths(BarSql.INTRADAY, day -> {
            long start = LocalDate.parse(day).toEpochDay() * DAY;
            return start + DAY > from && start < until;
        });
        List<String> dated = history.paths(BarSql.DATED, year -> true);
        String period = "start >= " + from + " AND start < " + until;
        return """
        (FROM (SELECT symbol, date_trunc('minute', epoch_ms(start)) AS time, epoch_ms(start)::DATE AS day, kind, start,
          open / pow(10, price_decimals) AS open, greatest(adjusted_until, if(%s, start, start + length - 1))
            AS shares_at
        FROM (%s UNION ALL %s) WHERE NOT %s AND flags & %5$s <> %5$s) %6$s)
        """.formatted(
                        BarSql.has(BarRecord.COMPUTED),
                        BarSql.live(intraday, period),
                        BarSql.live(dated, period + " AND " + BarSql.is(BarRecord.Kind.DAILY)),
                        BarSql.has(BarRecord.DELETED | BarRecord.PARTIAL | BarRecord.MIDS),
                        TickFlags.VOLUME_ONLY,
                        FED.formatted(BarSql.versions(intraday) + " UNION ALL FROM (" + BarSql.versions(dated)
                                + ") WHERE " + period));
    }

    private void score(RegularHours.Day date, Map<Long, Long> rowsByMinute) throws IOException {
        Scorer.DateInput input = scorer.begin(date);
        long from = date.start();
        long rows = 0;
        for (Map.Entry<Long, Long> minute : rowsByMinute.entrySet()) {
            if (rows >= ROWS_PER_QUERY) {
                read(from, minute.getKey(), input);
                from = minute.getKey();
                rows = 0;
            }
            rows += minute.getValue();
        }
        read(from, date.end(), input);
        input.finish();
    }

    private void read(long from, long until, Scorer.DateInput input) throws IOException {
        String tradable = between(from, until) + " AND NOT starts_with(symbol, '^')";
        scan(
                "SELECT DISTINCT ON (symbol, time) symbol, epoch_ms(time), open, shares_at FROM " + bars(from, until)
                        + tradable + " ORDER BY kind, start",
                row -> {
                    int instrument = numberOf(row.text(0));
                    double price = row.real(2);
                    for (SplitFactor split : splits.getOrDefault(instrument, List.of())) {
                        price *= row.whole(3) >= split.time ? split.factor : 1;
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
