package dev.bourse.history.storage;

import dev.bourse.files.library.DuckDb;
import dev.bourse.history.record.BarVersion;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.Segments;
import dev.bourse.history.table.TickSql;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarRecord.Kind;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.time.Clock;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the bar store that feeds and imports share, see {@link BarSql}. Rows are {@linkplain #add staged}, and then
 * {@linkplain #commit committed} as one new file per partition. Repeating that after a crash changes nothing. Several
 * processes may write. Methods block. Used by one thread at a time.
 */
public final class BarStore implements AutoCloseable {
    /** Added to the version of bars from ticks, so that any bar from a feed or a file replaces them. */
    static final long FROM_TICKS = Long.MIN_VALUE / 2;
    /**
     * The version of splits that exist only as ticks. An exchange can have several on one date, and all of them stand.
     */
    static final long TICK_SPLITS = 2;

    static final long DAY = 86_400_000;

    private static final long MINUTE = 60_000;
    /** Leaves room for the versions of bars that are still in the log. */
    private static final long VERSION_STEP = 1_000_000;

    private static final int MEGABYTES = 512;
    private static final int USUAL_DECIMALS = 9;
    private static final String KEY = " USING (symbol, kind, time, version)";
    private static final String FORMAT =
            "(FORMAT parquet, COMPRESSION zstd, COMPRESSION_LEVEL 1, PARQUET_VERSION v2, ROW_GROUP_SIZE 32768)";
    /** A file lock excludes only other processes. */
    private static final Object WRITER = new Object();

    private final HistoryFolder history;
    private final RegularHours hours;
    private final Path work;
    private final int threads;
    private final Set<List<String>> retained = new HashSet<>();
    private @Nullable Connection connection;
    private @Nullable StagingBuffer staging;
    private long latestVersion;

    /** Work on the store. */
    interface Task {
        void run() throws IOException, SQLException;
    }

    /**
     * Symbols whose rollups are out of date for the trading dates that overlap {@code [from, until)}.
     *
     * @param file records them, and is named after their UTC day
     */
    record StaleRollups(Path file, long from, long until, NavigableSet<String> symbols) {}

    /** @param work a directory for this writer's temporary files */
    public BarStore(HistoryFolder history, TradingCalendar calendar, Path work, int threads) {
        this.history = history;
        this.hours = new RegularHours(calendar);
        this.work = work;
        this.threads = threads;
    }

    /** A version above all that any process has used, whatever its clock showed. */
    long nextVersion() throws IOException, SQLException {
        locked(() -> {
            long used = Math.max(history.reservedVersion(), history.recordedVersion());
            latestVersion = Math.max(used + VERSION_STEP, Clock.SYSTEM.nanos());
            PrivateFiles.replace(history.versionFile(), String.valueOf(latestVersion));
        });
        return latestVersion;
    }

    /** Stages a record. */
    void add(String symbol, long version, BarRecord record) throws SQLException {
        add(BarVersion.of(symbol, version, record, hours));
    }

    private void add(BarVersion row) throws SQLException {
        if (staging == null) {
            staging = new StagingBuffer(connection());
        }
        staging.add(row);
    }

    /** Moves the recorder's text files before these segments into the store. Returns their number. */
    public int convert(ParquetFiles files, long tickSegment, long barSegment) throws IOException, SQLException {
        String table = HistoryTable.TICKS.wireName();
        List<Path> ticks = journals(HistoryTable.TICKS, tickSegment);
        for (Path text : ticks) {
            // Keeps the tick files from being merged meanwhile.
            synchronized (files) {
                List<String> written =
                        files.convert(HistoryTable.TICKS, text.getFileName().toString());
                if (!written.isEmpty()) {
                    String added = HistorySql.parquet("*", written);
                    List<String> all = history.paths(
                            table, written.stream().map(HistorySql::day).toList()::contains);
                    String since = " WHERE time >= '"
                            + texts("SELECT date_trunc('minute', min(time))::VARCHAR FROM (" + added + ")")
                                    .getFirst() + "'";
                    addTicks(
                            HistorySql.parquet("*", history.typed(table, all)) + since,
                            TickSql.minutes(added),
                            nextVersion() + FROM_TICKS,
                            0);
                    addSplits(added, TICK_SPLITS, 0);
                    commit();
                }
                Files.delete(text);
            }
        }
        List<Path> bars = journals(HistoryTable.NEW_BARS, barSegment);
        for (Path text : bars) {
            execute("INSERT INTO staged SELECT DISTINCT " + BarSql.COLUMNS + " FROM ("
                    + HistorySql.journals(HistoryTable.NEW_BARS, List.of(text.toString()), false) + ")");
            commit();
            locked(() -> Files.delete(text));
        }
        return ticks.size() + bars.size();
    }

    private List<Path> journals(HistoryTable table, long segment) {
        return history.journalNames(table.wireName()).stream()
                .filter(name -> Segments.of(name).orElseThrow().first() < segment)
                .map(history.journal(table.wireName())::resolve)
                .toList();
    }

    /** Stages the bars of some {@linkplain TickSql#minutes minutes}, and returns their number. */
    long addTicks(String ticks, String minutes, long version, int origin) throws SQLException {
        long bars = 0;
        try (Statement statement = connection().createStatement();
                ResultSet row = statement.executeQuery("""
                SELECT epoch_ms(time), symbol, first, last + 1, flags, coalesce(open, price, 0),
                  coalesce(greatest(high, open, close), price, 0), coalesce(least(low, open, close), price, 0),
                  coalesce(close, price, 0), coalesce(volume, 0), coalesce(buy_volume, 0), coalesce(sell_volume, 0),
                  turnover, trades, any_flags, coalesce(seconds, 0),
                  count(*) OVER (PARTITION BY symbol, time::DATE) = 1 FROM (%s)
                """.formatted(TickSql.bars(ticks, minutes)))) {
            while (row.next()) {
                BarRecord bar = bar(row, row.getInt(5) | origin | BarRecord.COMPUTED | BarRecord.HAS_TURNOVER);
                if (TickFlags.isOfBar(row.getInt(15)) && bar.trades() == 0) {
                    add(
                            row.getString(2),
                            version,
                            LegacyBars.ofTicks(bar, row.getInt(15), row.getBigDecimal(16), hours));
                } else if (row.getBoolean(17) && isTopicOfDailyBars(row.getString(2), bar)) {
                    add(
                            row.getString(2),
                            version,
                            BarRecord.of(
                                    Kind.DAILY,
                                    hours.at(bar.time()).start(),
                                    bar.end(),
                                    bar.prices(),
                                    BigDecimal.ZERO,
                                    BarRecord.COMPUTED));
                } else {
                    add(new BarVersion(row.getLong(1), row.getString(2), row.getLong(1) + MINUTE, version, bar));
                }
                bars += bar.has(BarRecord.PARTIAL | BarRecord.MIDS | BarRecord.DELETED) ? 0 : 1;
            }
        }
        return bars;
    }

    /** A derived topic's only value of a day, at the very end of the date, comes from daily bars. */
    private boolean isTopicOfDailyBars(String symbol, BarRecord bar) {
        return Instrument.isDerived(symbol)
                && bar.end() == hours.at(bar.time()).end()
                && LongStream.of(hours.at(bar.time()).start(), bar.time())
                        .noneMatch(time -> Files.exists(history.day(
                                BarSql.INTRADAY,
                                LocalDate.ofEpochDay(time / DAY).toString())));
    }

    /** Reads an intraday bar from columns 3, 4 and 6 to 14. */
    static BarRecord bar(ResultSet row, int flags) throws SQLException {
        return BarRecord.of(
                Kind.INTRADAY,
                row.getLong(3),
                row.getLong(4),
                new Bar.Prices(row.getBigDecimal(6), row.getBigDecimal(7), row.getBigDecimal(8), row.getBigDecimal(9)),
                new Bar.Totals(
                        row.getBigDecimal(10),
                        row.getBigDecimal(11),
                        row.getBigDecimal(12),
                        row.getBigDecimal(13),
                        row.getLong(14)),
                flags);
    }

    /** Stages the splits that exist only as ticks. */
    void addSplits(String ticks, long version, int origin) throws SQLException {
        try (Statement statement = connection().createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT symbol, epoch_ms(time), new_shares, old_shares FROM (" + TickSql.splits(ticks) + ")")) {
            while (row.next()) {
                add(
                        row.getString(1),
                        version,
                        BarRecord.split(row.getLong(2), row.getLong(3), row.getLong(4))
                                .with(origin, 0, 0));
            }
        }
    }

    /** The number of these records that are resends of a version before {@code version}, and had no effect. */
    public int countStored(List<String> symbols, List<BarRecord> records, long version) throws SQLException {
        for (int index = 0; index < records.size(); index++) {
            add(symbols.get(index), version, records.get(index));
        }
        long count = 0;
        for (String[] partition : stagedPartitions()) {
            select(partition[0], partition[1]);
            count += count("FROM fresh WHERE %1$s IN (SELECT %1$s FROM earlier GROUP BY 1 HAVING max(version) < %2$s)"
                    .formatted(BarSql.CONTENT, version));
        }
        execute("TRUNCATE staged");
        return (int) count;
    }

    /** Stores the staged rows, except for a feed's resends. Returns the number of versions that they have replaced. */
    long commit() throws IOException, SQLException {
        long[] replaced = {0};
        List<String[]> partitions = stagedPartitions();
        if (!history.hasFineImports() && count("FROM staged WHERE price_decimals > " + USUAL_DECIMALS) > 0) {
            PrivateFiles.replace(history.fineImports(), "");
        }
        for (String[] partition : partitions) {
            locked(() -> replaced[0] += commit(partition[0], partition[1]));
        }
        execute("TRUNCATE staged");
        return replaced[0];
    }

    private List<String[]> stagedPartitions() throws SQLException {

        return texts(("SELECT if(intraday, '%s ' || day, '%s ' || date_trunc('year', day)::DATE) AS name"
                                + " FROM (SELECT DISTINCT time::DATE AS day, %s AS intraday FROM staged) GROUP"
                                + " BY name ORDER BY name")
                        .formatted(BarSql.INTRADAY, BarSql.DATED, BarSql.is(Kind.INTRADAY)))
                .stream()
                .map(name -> name.split(" ", 2))
                .toList();
    }

    /** Defines {@code fresh}, a partition's staged rows, and {@code earlier}, the stored ones that they may overlap. */
    private void select(String table, String day) throws SQLException {
        boolean intraday = table.equals(BarSql.INTRADAY);
        execute(("CREATE OR REPLACE VIEW fresh AS SELECT *, false AS superseded FROM staged WHERE (%s) = %s"
                        + " AND time >= '%s' AND time < '%s'")
                .formatted(
                        BarSql.is(Kind.INTRADAY),
                        intraday,
                        day,
                        intraday
                                ? LocalDate.parse(day).plusDays(1)
                                : LocalDate.parse(day).plusYears(1)));
        String range = texts("SELECT format('until > {} AND time < epoch_ms({})', epoch_ms(min(time)),"
                        + " max(until)) FROM fresh")
                .getFirst();
        execute("""
            CREATE OR REPLACE TABLE earlier AS SELECT * EXCLUDE (day) FROM (FROM (%s) WHERE %s) o SEMI JOIN (
              SELECT symbol, kind, epoch_ms(min(time)) AS since, max(until) AS until FROM fresh GROUP BY ALL) n
            ON o.symbol = n.symbol AND o.kind = n.kind AND o.until > n.since AND epoch_ms(o.time) < n.until
            """.formatted(BarSql.versions(history.paths(table, day::equals)), range));
    }

    private long commit(String table, String day) throws IOException, SQLException {
        select(table, day);
        String all = "FROM earlier UNION ALL FROM fresh";
        String rows = "FROM fresh";
        long replaced = 0;
        if (count("FROM earlier") > 0
                || count("SELECT 1 FROM fresh GROUP BY symbol HAVING min(version) < max(version)") > 0) {
            execute("""
                CREATE OR REPLACE TABLE added AS SELECT * EXCLUDE (content, since) FROM (SELECT *, %1$s AS
                  content FROM fresh)
                ANTI JOIN (SELECT %1$s AS content, version FROM earlier) USING (content, version)
                JOIN (SELECT %1$s AS content, min(version) AS since FROM (%2$s) GROUP BY ALL) USING (content)
                WHERE version = since OR %3$s OR %4$s;
                INSERT INTO added FROM fresh SEMI JOIN (%7$s) %6$s;
                CREATE OR REPLACE TABLE losers AS FROM (%5$s) ANTI JOIN (FROM earlier WHERE superseded) %6$s
                """.formatted(
                            BarSql.CONTENT,
                            all,
                            BarSql.DERIVED,
                            BarSql.has(BarRecord.IMPORTED),
                            BarSql.losers("FROM earlier UNION ALL FROM added"),
                            KEY,
                            BarSql.effectiveResends("FROM earlier", "FROM fresh")));
            rows = "FROM added ANTI JOIN losers" + KEY
                    + " UNION ALL SELECT * REPLACE (true AS superseded) FROM (FROM earlier UNION ALL FROM"
                    + " added) SEMI JOIN losers"
                    + KEY;
            replaced = count("FROM earlier SEMI JOIN losers" + KEY + " WHERE NOT "
                    + BarSql.has(BarRecord.DELETED | BarRecord.PARTIAL | BarRecord.MIDS));
        }
        if (count(rows) > 0) {
            invalidateRollups("FROM fresh");
            long next = history.segments(table, day).stream()
                            .mapToLong(Segments::last)
                            .max()
                            .orElse(0)
                    + 1;
            publish(rows, table, day, new Segments(next, next));
        }
        return replaced;
    }

    /** A split changes a rollup only if it falls between the date's bars, but it is rare enough. */
    private void invalidateRollups(String rows) throws IOException, SQLException {
        for (String day : texts("""
                SELECT concat_ws(chr(10), epoch_ms(start)::DATE, min(start), max(start + length),
                  string_agg(DISTINCT symbol, chr(10)))
                FROM (%s) WHERE %s OR %s GROUP BY epoch_ms(start)::DATE
                """.formatted(rows, BarSql.is(Kind.INTRADAY), BarSql.is(Kind.SPLIT)))) {
            List<String> lines = day.lines().toList();
            StaleRollups added =
                    parse(notes().resolve("stale").resolve(lines.getFirst()), lines.subList(1, lines.size()));
            StaleRollups earlier = Files.exists(added.file) ? parse(added.file, Files.readAllLines(added.file)) : added;
            added.symbols.addAll(List.copyOf(earlier.symbols));
            PrivateFiles.replace(
                    added.file,
                    Math.min(added.from, earlier.from) + "\n" + Math.max(added.until, earlier.until) + "\n"
                            + String.join("\n", added.symbols));
        }
    }

    /** The calendar of the stored rollups as a string, unless there have been none. */
    Optional<String> calendar() throws IOException {
        Path file = notes().resolve("calendar");
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    /** Marks all rollups as out of date if they were computed with other sessions. */
    void useCalendar(TradingCalendar calendar) throws IOException, SQLException {
        Optional<String> before = calendar();
        if (before.equals(Optional.of(calendar.toString()))) {
            return;
        }
        for (String day : before.isPresent() ? history.days(BarSql.INTRADAY) : List.<String>of()) {
            // The whole UTC day, because its bars may have counted for a neighbouring date.
            locked(() -> invalidateRollups("SELECT symbol, kind, epoch_ms(day) AS start, " + DAY + " AS length FROM ("
                    + BarSql.versions(history.paths(BarSql.INTRADAY, day::equals)) + ")"));
        }
        PrivateFiles.replace(notes().resolve("calendar"), calendar.toString());
    }

    /** Oldest first. Any process can call it. */
    static List<StaleRollups> staleRollups(HistoryFolder history) {
        Path folder = history.journal(BarSql.INTRADAY).resolve("stale");
        List<StaleRollups> all = new ArrayList<>();
        for (String day : HistoryFolder.names(folder)) {
            try {
                if (HistoryFiles.day(HistoryFiles.dayFolder(day)).isPresent()) {
                    all.add(parse(folder.resolve(day), Files.readAllLines(folder.resolve(day))));
                }
            } catch (NoSuchFileException rolledUp) {
                return staleRollups(history);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return all;
    }

    private static StaleRollups parse(Path file, List<String> lines) {
        return new StaleRollups(
                file,
                Long.parseLong(lines.get(0)),
                Long.parseLong(lines.get(1)),
                new TreeSet<>(lines.subList(2, lines.size())));
    }

    /**
     * Merges the files of each partition. All of them become one once the partition has not changed since
     * {@code idleMillis}.
     */
    public void merge(ParquetFiles files, long idleMillis) throws IOException, SQLException {
        for (String table : List.of(BarSql.INTRADAY, BarSql.DATED)) {
            for (String day : history.days(table)) {
                boolean idle = history.day(table, day).toFile().lastModified() <= idleMillis;
                List<Segments> all = history.segments(table, day);
                // Frequent corrections must not rewrite a large first file each time.
                List<Segments> run =
                        Segments.toMerge(idle ? all : all.stream().skip(1).toList(), idle, ParquetFiles.MERGED);
                if (!run.isEmpty()) {
                    List<String> paths = history.paths(table, day, run);
                    String rows = idle
                            ? BarSql.live(paths, "true")
                                    + (" UNION ALL FROM (%s) WHERE superseded AND NOT %s QUALIFY version ="
                                                    + " min(version) OVER (PARTITION BY %s)"
                                                    + " OR bool_or(%s) OVER (PARTITION BY symbol)")
                                            .formatted(
                                                    BarSql.versions(paths),
                                                    BarSql.DERIVED,
                                                    BarSql.CONTENT,
                                                    BarSql.has(BarRecord.DELETED))
                            : BarSql.versions(paths);
                    publish(
                            rows,
                            table,
                            day,
                            new Segments(run.getFirst().first(), run.getLast().last()));
                    locked(() -> files.deleteMerged(table, day));
                }
            }
        }
    }

    /**
     * Deletes the intraday bars before a day, once they are rolled up. A symbol keeps the days for which it has
     * imports.
     */
    public void expire(ParquetFiles files, LocalDate oldest) throws IOException, SQLException {
        for (String day : history.days(BarSql.INTRADAY)) {
            long end = LocalDate.parse(day).plusDays(1).toEpochDay() * DAY;
            if (LocalDate.parse(day).isBefore(oldest)
                    && !retained.contains(history.paths(BarSql.INTRADAY, day, history.segments(BarSql.INTRADAY, day)))
                    && staleRollups(history).stream().noneMatch(stale -> stale.from < end + DAY)) {
                locked(() -> expire(files, day, end));
            }
        }
    }

    private void expire(ParquetFiles files, String day, long end) throws IOException, SQLException {
        List<String> paths = history.paths(BarSql.INTRADAY, day::equals);
        String imported = "symbol IN (SELECT symbol FROM (%s) WHERE %s)"
                .formatted(BarSql.versions(paths), BarSql.has(BarRecord.IMPORTED));
        if (count("FROM (" + BarSql.versions(paths) + ") WHERE NOT " + imported) == 0) {
            retained.add(paths);
            return;
        }
        PrivateFiles.replace(notes().resolve("expired"), String.valueOf(Math.max(end, expiredUntil())));
        String kept = BarSql.live(paths, imported) + " UNION ALL " + BarSql.versions(paths) + " WHERE superseded AND "
                + imported;
        if (count(kept) == 0) {
            ParquetFiles.delete(history.day(BarSql.INTRADAY, day));
        } else {
            publish(
                    kept,
                    BarSql.INTRADAY,
                    day,
                    new Segments(
                            1, history.segments(BarSql.INTRADAY, day).getLast().last() + 1));
            files.deleteMerged(BarSql.INTRADAY, day);
        }
    }

    /** Recorded intraday bars before this epoch millisecond have been deleted. */
    long expiredUntil() throws IOException {
        Path file = notes().resolve("expired");
        return Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0;
    }

    /** The directory of the store's bookkeeping. */
    Path notes() {
        return history.journal(BarSql.INTRADAY);
    }

    private void publish(String rows, String table, String day, Segments segments) throws IOException, SQLException {
        Path file = PrivateFiles.folder(work).resolve("bars");
        execute("COPY (SELECT %s, superseded FROM (%s) ORDER BY symbol, time) TO %s %s"
                .formatted(BarSql.COLUMNS, rows, DuckDb.literal(file.toString()), FORMAT));
        ParquetFiles.move(file, history.day(table, day).resolve(segments.fileName() + HistoryFiles.PARQUET));
    }

    /** Runs a task while no other writer changes the store. Reentrant. */
    void locked(Task task) throws IOException, SQLException {
        if (Thread.holdsLock(WRITER)) {
            task.run();
            return;
        }
        synchronized (WRITER) {
            // Outside the directories that user queries can open, and so could lock.
            try (Closeable _ = FolderLock.await(PrivateFiles.folder(history.journal("writer")))) {
                task.run();
            }
        }
    }

    Connection connection() throws SQLException {
        if (connection == null) {
            connection = DuckDb.open(MEGABYTES * threads, threads);
            execute("SET enable_external_file_cache = false; SET temp_directory = " + DuckDb.literal(work.toString())
                    + "; CREATE TABLE staged AS SELECT " + BarSql.COLUMNS + " FROM (" + BarSql.versions(List.of())
                    + ")");
        }
        return connection;
    }

    long count(String rows) throws SQLException {
        return Long.parseLong(texts("SELECT count(*) FROM (" + rows + ")").getFirst());
    }

    /** Runs a query, which sees the staged rows. */
    List<String> texts(String query) throws SQLException {
        if (staging != null) {
            staging.flush();
        }
        try (Statement statement = connection().createStatement()) {
            return QueryValues.texts(statement, query);
        }
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection().createStatement()) {
            statement.execute(sql);
        }
    }

    /** Frees the memory, and drops the staged rows. The store can still be used afterwards. */
    @Override
    public void close() throws SQLException {
        try (Connection _ = connection;
                StagingBuffer _ = staging) {
            connection = null;
            staging = null;
        }
    }
}
