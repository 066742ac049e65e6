package dev.bourse.history.storage;

import dev.bourse.history.record.InstrumentHistory;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistorySql;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarRecord.Kind;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.bar.Split;
import dev.bourse.market.bar.WarmUp;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Scale;
import dev.bourse.platform.bus.BarRequest;
import dev.bourse.platform.bus.WarmUpRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.duckdb.DuckDBChunkedResult;
import org.duckdb.DuckDBPreparedStatement;
import org.duckdb.DuckDBReadableVector;

/**
 * Reads the bar store for many instruments in one pass over each table, and keeps its daily rollups current. Methods
 * block. Used by the thread of its {@link BarStore}.
 */
public final class BarReader {
    /** Beyond this many rows, about 50 MB, a pass drops its later instruments. */
    private static final int MAX_ROWS = 700_000;

    private static final int[] ALL = IntStream.range(0, BarColumns.WIDTH).toArray();
    private static final int[] VARYING = Stream.of("start", "length", "open", "high", "low", "close", "volume")
            .mapToInt(BarSql.VALUES::indexOf)
            .toArray();
    private static final int ROLLUP_DAYS = 60;
    private static final int ROLLUP_SYMBOLS = 1_000;

    private final HistoryFolder history;
    private final BarStore store;
    private final TradingCalendar calendar;
    private final RegularHours hours;

    /** The rows of some symbols in {@code [from, until)}, in epoch milliseconds. */
    private record Range(List<String> symbols, long from, long until) {}

    public BarReader(HistoryFolder history, BarStore store, TradingCalendar calendar) {
        this.history = history;
        this.store = store;
        this.calendar = calendar;
        this.hours = new RegularHours(calendar);
    }

    /** The warm-ups of a request's leading instruments, at least one. */
    public List<WarmUp> read(WarmUpRequest request) throws IOException, SQLException {
        // Read first, so that an import that completes meanwhile causes another warm-up.
        Map<String, Long> imports = request.rebuilds() ? history.importRevisions(0) : Map.of();
        List<BarStore.StaleRollups> stale = BarStore.staleRollups(history);
        Map<BarSize, Integer> lookbacks = new HashMap<>();
        request.lookbacks().forEach((size, count) -> lookbacks.put(BarSize.parse(size), count));
        boolean daily = request.rebuilds() || lookbacks.keySet().stream().anyMatch(BarSize::isOfDates);
        List<BarColumns> dated = load(
                BarSql.DATED,
                daily ? "true" : "NOT " + BarSql.is(Kind.DAILY),
                request.items().stream()
                        .map(item -> new Range(item.symbols(), 0, Long.MAX_VALUE))
                        .toList());
        List<InstrumentHistory> instruments = new ArrayList<>();
        List<Range> ranges = new ArrayList<>();
        for (BarColumns rows : dated) {
            WarmUpRequest.Item item = request.items().get(ranges.size());
            long staleFrom = stale.stream()
                    .filter(day -> item.symbols().stream().anyMatch(day.symbols()::contains))
                    .mapToLong(BarStore.StaleRollups::from)
                    .min()
                    .orElse(Long.MAX_VALUE);
            instruments.add(new InstrumentHistory(
                    calendar,
                    hours,
                    new InstrumentHistory.Query(item.scale(), item.before(), lookbacks, request.rebuilds()),
                    rows,
                    staleFrom));
            ranges.add(new Range(item.symbols(), instruments.getLast().intradayFrom(), item.before()));
        }
        List<WarmUp> warmUps = new ArrayList<>();
        for (BarColumns rows : load(BarSql.INTRADAY, "true", ranges)) {
            long revision = ranges.get(warmUps.size()).symbols.stream()
                    .mapToLong(symbol -> imports.getOrDefault(symbol, 0L))
                    .max()
                    .orElse(0);
            warmUps.add(instruments.get(warmUps.size()).warmUp(List.copyOf(rows), revision));
        }
        return warmUps;
    }

    /** The symbols that have a vendor's bars in the latest partitions. */
    public List<String> recentSymbols() throws SQLException {
        List<String> files = Stream.of(BarSql.INTRADAY, BarSql.DATED)
                .flatMap(table ->
                        history
                                .paths(
                                        table,
                                        history.days(table).reversed().stream()
                                                .limit(3)
                                                .toList()::contains)
                                .stream())
                .toList();
        return files.isEmpty()
                ? List.of()
                : store.texts("SELECT DISTINCT symbol FROM (" + BarSql.versions(files) + ") WHERE kind >= "
                        + Kind.INTRADAY.ordinal() + " AND NOT " + BarSql.DERIVED + " AND NOT "
                        + BarSql.has(BarRecord.IMPORTED));
    }

    /** The bars of a chart, oldest first. There are none below a minute. */
    public List<Bar> read(BarRequest chart) throws IOException, SQLException {
        if (!chart.period().isMultipleOf(BarSize.MINUTE)) {
            return List.of();
        }
        Scale scale = new Scale(chart.priceDecimals(), chart.sizeDecimals(), 0);
        WarmUpRequest.Item item = new WarmUpRequest.Item(
                Stream.concat(chart.formerSymbols().stream(), Stream.of(chart.symbol()))
                        .toList(),
                scale,
                chart.before(),
                true);
        List<BarRecord> bars = read(new WarmUpRequest(
                        List.of(item), Map.of(chart.period().toString(), chart.limit()), false, new long[0]))
                .getFirst()
                .lookback(chart.period());
        return bars.stream()
                .skip(Math.max(0, bars.size() - chart.limit()))
                .map(bar -> bar.toBar().padded(scale))
                .toList();
    }

    /**
     * Stores the rollups that are out of date. Those of the latest day wait until it has not changed since
     * {@code idleMillis}.
     */
    public void rollUp(long idleMillis) throws IOException, SQLException {
        store.useCalendar(calendar);
        String latest =
                history.days(BarSql.INTRADAY).stream().max(String::compareTo).orElse("9999");
        Predicate<BarStore.StaleRollups> isDue =
                day -> day.file().getFileName().toString().compareTo(latest) < 0
                        || day.file().toFile().lastModified() <= idleMillis;
        while (BarStore.staleRollups(history).stream().anyMatch(isDue)) {
            store.locked(() -> rollUpOldest(
                    BarStore.staleRollups(history).stream().filter(isDue).toList()));
        }
    }

    /** Each query has a fixed cost, so days with few symbols are rolled up together. */
    private void rollUpOldest(List<BarStore.StaleRollups> due) throws IOException, SQLException {
        NavigableSet<String> symbols = new TreeSet<>();
        int days = 0;
        for (; days < due.size(); days++) {
            long span = (due.get(days).from() - due.getFirst().from()) / BarStore.DAY;
            if (span > ROLLUP_DAYS
                    || span * (symbols.size() + due.get(days).symbols().size()) > ROLLUP_SYMBOLS) {
                break;
            }
            symbols.addAll(due.get(days).symbols());
        }
        if (days > 0) {
            rollUp(
                    symbols,
                    hours.at(due.getFirst().from()).start(),
                    hours.at(due.get(days - 1).until() - 1).end());
        }
        for (BarStore.StaleRollups day : due.subList(0, days)) {
            Files.delete(day.file());
        }
    }

    private void rollUp(NavigableSet<String> stale, long from, long until) throws IOException, SQLException {
        if (files(BarSql.INTRADAY, from, until).isEmpty()) {
            return;
        }
        long version = store.nextVersion();
        long expired = store.expiredUntil();
        InstrumentHistory.Query query = new InstrumentHistory.Query(
                new Scale(Split.PRICE_DECIMALS, Split.PRICE_DECIMALS, 0), until, Map.of(), false);
        List<String> symbols = List.copyOf(stale);
        for (int done = 0; done < symbols.size(); ) {
            List<String> next = symbols.subList(done, Math.min(symbols.size(), done + ROLLUP_SYMBOLS));
            List<BarColumns> dated = load(
                    BarSql.DATED,
                    from < expired ? "NOT " + BarSql.is(Kind.DAILY) : BarSql.is(Kind.SPLIT),
                    next.stream()
                            .map(symbol -> new Range(List.of(symbol), from - BarStore.DAY, Long.MAX_VALUE))
                            .toList());
            List<BarColumns> bars = load(
                    BarSql.INTRADAY,
                    "true",
                    next.stream()
                            .map(symbol -> new Range(List.of(symbol), from, until))
                            .toList());
            for (int at = 0; at < bars.size(); at++, done++) {
                for (BarRecord rollup : new InstrumentHistory(calendar, hours, query, dated.get(at), from)
                        .rollUp(bars.get(at), from, until)) {
                    if (rollup.start() >= expired
                            || dated.get(at).stream().noneMatch(stored -> isMoreComplete(stored, rollup))) {
                        store.add(next.get(at), version, rollup);
                    }
                }
            }
        }
        store.commit();
    }

    /** What is left of an expired date must not replace its rollup. */
    private boolean isMoreComplete(BarRecord stored, BarRecord rollup) {
        return stored.kind() == Kind.ROLLUP
                && stored.start() == hours.nameOf(rollup.time())
                && stored.minutes() >= rollup.minutes() + (rollup.has(BarRecord.IMPORTED) ? 1 : 0)
                && !stored.has(BarRecord.IMPORTED);
    }

    private List<String> files(String table, long from, long until) {
        long days = table.equals(BarSql.DATED) ? 366 : 1;
        return history.paths(table, day -> {
            long start = LocalDate.parse(day).toEpochDay() * BarStore.DAY;
            return start < until && start + days * BarStore.DAY > from;
        });
    }

    /** The current rows of the leading ranges, in any order. */
    private List<BarColumns> load(String table, String condition, List<Range> ranges) throws SQLException {
        List<BarColumns> result = new ArrayList<>();
        StringJoiner wanted = new StringJoiner(", ");
        NavigableSet<String> symbols = new TreeSet<>();
        for (Range range : ranges) {
            range.symbols.forEach(symbol -> wanted.add(
                    "(%s, %s, %s, %s)".formatted(result.size(), HistorySql.quoted(symbol), range.from, range.until)));
            symbols.addAll(range.symbols);
            result.add(new BarColumns());
        }
        List<String> files = files(
                table,
                ranges.stream().mapToLong(Range::from).min().orElse(0),
                ranges.stream().mapToLong(Range::until).max().orElse(0));
        if (files.isEmpty()) {
            return result;
        }
        String sql = """
            SELECT %s, item, if((buy_volume | sell_volume | turnover | trades | minutes | adjusted_until) = 0,
                  ((((flags << 16) + item) * 8 + kind) * 64 + (price_decimals & 63)) * 64 + (size_decimals &
                    63), -1) AS shape
                FROM (SELECT * REPLACE (if(%s OR %s, start, epoch_ms(time)) AS start) FROM (%s))
            JOIN (VALUES %s) wanted(item, symbol, since, cutoff) USING (symbol)
            WHERE until > since AND epoch_ms(time) < cutoff
            """.formatted(
                        String.join(", ", BarSql.VALUES),
                        BarSql.is(Kind.INTRADAY),
                        BarSql.is(Kind.SPLIT),
                        BarSql.live(
                                files,
                                condition + " AND symbol BETWEEN " + HistorySql.quoted(symbols.getFirst()) + " AND "
                                        + HistorySql.quoted(symbols.getLast())),
                        wanted);
        try (DuckDBPreparedStatement statement =
                        store.connection().prepareStatement(sql).unwrap(DuckDBPreparedStatement.class);
                DuckDBChunkedResult chunks = statement.query()) {
            DuckDBReadableVector[] columns = new DuckDBReadableVector[BarColumns.WIDTH + 2];
            while (chunks.nextChunk()) {
                Arrays.setAll(columns, chunks.chunk()::vector);
                add(columns, result);
                for (int rows = result.stream().mapToInt(BarColumns::size).sum();
                        rows > MAX_ROWS && result.size() > 1; ) {
                    rows -= result.removeLast().size();
                }
            }
        }
        return result;
    }

    /** The driver takes a lock for each value, so only the varying columns are read while rows have the same shape. */
    private static void add(DuckDBReadableVector[] columns, List<BarColumns> result) {
        long[] values = new long[BarColumns.WIDTH];
        long previous = -1;
        int item = 0;
        for (long row = 0, rows = columns[0].rowCount(); row < rows; row++) {
            long shape = columns[BarColumns.WIDTH + 1].getLong(row);
            boolean same = shape == previous && shape >= 0;
            previous = shape;
            item = same ? item : columns[BarColumns.WIDTH].getInt(row);
            if (item < result.size()) {
                for (int column : same ? VARYING : ALL) {
                    values[column] = columns[column].getLong(row);
                }
                result.get(item).addRow(values);
            }
        }
    }
}
