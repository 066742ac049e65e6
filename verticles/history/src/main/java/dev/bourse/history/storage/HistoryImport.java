package dev.bourse.history.storage;

import dev.bourse.files.library.DuckDb;
import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.ImportSql;
import dev.bourse.history.table.TickSql;
import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adds the ticks and bars of files to a history. It replaces or adds each file in one step, so the history may run
 * meanwhile. An import that was interrupted is completed by repeating it. Methods block. Used by one thread.
 */
public final class HistoryImport implements AutoCloseable {
    /** A gap between daily bars that is this large, up or down, looks like a split. A 3-for-2 split is 1.5. */
    private static final double SPLIT_JUMP = 1.45;

    private static final long DAY_MICROS = 86_400_000_000L;
    private static final int BUFFER_CHARACTERS = 1 << 20;

    /** The recorder may convert or merge a file between its listing and the query. */
    private static final int ATTEMPTS = 5;

    private final HistoryFolder history;
    private final TradingCalendar calendar;
    private final RegularHours hours;
    private final Path work;
    private final FolderLock lock;
    private final BarStore store;
    private final long version;
    private final long startMillis = Clock.SYSTEM.millis();
    private final long adjustedUntil;
    private final boolean wasFine;
    private final RowBuilder tickLines = new RowBuilder();

    private final BatchRows tickRows = new BatchRows(tickLines);
    private final Map<Integer, Long> sequences = new HashMap<>();
    private final Map<String, BarRecord> latestBars = new HashMap<>();
    private final Map<String, Long> firstBars = new HashMap<>();
    private final Set<String> symbols = new HashSet<>();
    private final List<Jump> jumps = new ArrayList<>();
    private long day = -1;
    private long bars;
    private long unfinished;
    private long storedPeriod;

    private long ticks;
    private long replaced;
    private long leftOut;

    /**
     * The number of rows that an import has written, replaced and left out.
     *
     * @param bars the bars in the files, and those computed from their trades
     * @param replaced earlier bars and imported ticks that were replaced
     * @param leftOut ticks that were skipped because the history has recorded their minute
     * @param unfinished bars and actions that were skipped because they end in the future
     * @param jumps split-sized gaps without a split, and splits without such a gap
     * @param madeFine whether it added the first imported price with more than nine decimals
     */
    public record Result(
            long ticks, long bars, long replaced, long leftOut, long unfinished, boolean madeFine, List<Jump> jumps) {}

    /**
     * The gap between two consecutive bars.
     *
     * @param from the last epoch millisecond of the first bar
     * @param until that of the second one
     * @param ratio the second open divided by the first close
     */
    public record Jump(String symbol, long from, long until, double ratio) {}

    /**
     * @param adjustedUntil see {@link BarRecord#adjustedUntil}
     * @throws FolderLock.InUse if another import is under way
     */
    public HistoryImport(HistoryFolder history, TradingCalendar calendar, long adjustedUntil)
            throws IOException, SQLException {
        this.history = history;
        this.calendar = calendar;
        this.hours = new RegularHours(calendar);
        this.adjustedUntil = adjustedUntil;
        history.requireColumns(HistoryTable.TICKS);
        this.lock = FolderLock.acquire(PrivateFiles.folder(history.imported()));
        this.wasFine = history.hasFineImports();
        // Backups leave out names with this ending.
        this.work = history.imported().resolve("work.part");
        ParquetFiles.delete(work);
        this.store = new BarStore(
                history,
                calendar,
                PrivateFiles.folder(work),
                Math.min(4, Runtime.getRuntime().availableProcessors()));
        this.version = store.nextVersion();
    }

    /**
     * Takes the next tick, in the order of time.
     *
     * @param micros microseconds since 1970
     */
    public void add(Instrument instrument, long micros, long price, long size, int flags) {
        boolean split = TickFlags.kind(flags) == TickFlags.SPLIT;
        if (split) {
            add(instrument.symbol(), BarRecord.split(micros / 1_000, price, size));
        } else if (adjustedUntil > 0) {
            throw new IllegalArgumentException(
                    "--adjusted applies only to bars, but " + instrument.symbol() + " has trades or quotes");
        }
        // A split is also a tick if it divides the trades of a minute.
        if (split && !sequences.containsKey(instrument.id())) {
            return;
        }
        symbols.add(instrument.symbol());
        try {

            if (micros / DAY_MICROS != day) {
                finishDay();
                day = micros / DAY_MICROS;
            }
            // The sequence is derived from the time, so that the ticks of different imports are in order too.
            long sequence = sequences.merge(instrument.id(), micros, (last, now) -> Math.max(last + 1, now));
            tickRows.addTick(
                    instrument,
                    micros,
                    sequence,
                    price,
                    size,
                    (flags & ~TickFlags.BAR_PART) | (split ? TickFlags.RECORD : 0));
            flush(tickLines, tickText(), BUFFER_CHARACTERS);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (SQLException failure) {
            throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
        }
    }

    /** Takes a bar or a corporate action. A symbol's bars come in the order of time, and do not overlap. */
    public void add(String symbol, BarRecord record) {
        if (record.kind() == BarRecord.Kind.INTRADAY && record.end() - record.start() == 1) {
            throw new IllegalArgumentException(
                    "the length of a single bar cannot be inferred. State it with --bar-length");
        }
        long complete =
                record.kind() == BarRecord.Kind.DAILY ? hours.at(record.time()).close() : record.time();
        if (complete > startMillis) {
            unfinished++;
            return;
        }
        try {
            store.add(symbol, version, record.with(BarRecord.IMPORTED, 0, adjustedUntil));
        } catch (SQLException failure) {
            throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
        }
        symbols.add(symbol);
        if (record.kind().isBar()) {
            bars++;

            BarRecord before = latestBars.put(symbol, record);
            if (before == null) {
                firstBars.put(symbol, record.time());
            } else if (before.end() <= record.start()) {
                double ratio =
                        record.open() * Math.pow(10, before.priceDecimals() - record.priceDecimals()) / before.close();
                if (isSplitSized(ratio)) {
                    jumps.add(new Jump(symbol, before.time(), record.time(), ratio));
                }
            }
        }
    }

    private static boolean isSplitSized(double ratio) {
        return ratio > 0 && Math.max(ratio, 1 / ratio) >= SPLIT_JUMP;
    }

    /** Deletes a symbol's records of one kind whose keys start in {@code [from, until)}, in epoch milliseconds. */
    public void delete(String symbol, BarRecord.Kind kind, long from, long until) throws IOException, SQLException {
        String table = kind == BarRecord.Kind.INTRADAY ? BarSql.INTRADAY : BarSql.DATED;

        String zeros = String.join(", ", Collections.nCopies(BarColumns.WIDTH - 4, "0"));
        store.locked(() -> store.execute("""
        INSERT INTO staged SELECT time, symbol, until, %s, kind, %s, min(start), max(length), %s FROM (%s)
        WHERE symbol = %s AND %s AND NOT %s AND epoch_ms(time) >= %s AND epoch_ms(time) < %s GROUP BY time,
          symbol, until, kind
        """.formatted(
                        version,
                        BarRecord.DELETED | BarRecord.IMPORTED,
                        zeros,
                        stored(table, any -> true),
                        HistorySql.quoted(symbol),
                        BarSql.is(kind),
                        BarSql.has(BarRecord.DELETED),
                        from,
                        until)));
        bars = store.count("FROM staged");
        if (bars > 0) {
            symbols.add(symbol);
        }
    }

    /** The usual length of the latest stored bars in milliseconds, or 0 if there are none. */
    public long storedPeriod() throws IOException, SQLException {
        Optional<String> latest = history.days(BarSql.INTRADAY).stream().max(String::compareTo);
        if (latest.isEmpty()
                && history.journalNames(HistoryTable.NEW_BARS.wireName()).isEmpty()) {
            return history.days(BarSql.DATED).isEmpty() ? 0 : BarStore.DAY;
        }
        store.locked(() -> storedPeriod = Long.parseLong(store.texts(
                        "SELECT coalesce(mode(until - epoch_ms(time)), %s) FROM (%s) WHERE %s AND symbol NOT LIKE '^%%'"
                                .formatted(
                                        BarStore.DAY,
                                        stored(BarSql.INTRADAY, latest.orElse("")::equals),
                                        BarSql.is(BarRecord.Kind.INTRADAY)))
                .getFirst()));
        return storedPeriod;
    }

    /** Rejects bars that would replace those of another length. Corrections of every fifth minute look like 5m bars. */
    public void requireSamePeriod() throws IOException, SQLException {
        String intraday = "FROM staged WHERE " + BarSql.is(BarRecord.Kind.INTRADAY) + " AND NOT " + BarSql.DERIVED;
        List<String> days =
                store.texts("SELECT day::VARCHAR FROM (SELECT DISTINCT time::DATE AS day " + intraday + ")");
        store.locked(() -> {
            List<String> found = store.texts(
                    """
            SELECT format('{} at {} UTC seems to last {} s, but the stored one lasts {} s', symbol, time,
              n.length // 1000, (o.until - epoch_ms(time)) // 1000)
            FROM (%s) n JOIN (FROM (%s) WHERE NOT %s) o USING (symbol, time, kind) WHERE o.until <> n.until LIMIT 1
            """.formatted(intraday, stored(BarSql.INTRADAY, days::contains), BarSql.has(BarRecord.DELETED)));
            if (!found.isEmpty()) {
                throw new IllegalArgumentException(
                        "the bar of " + found.getFirst() + ". State the length with --bar-length");
            }
        });
    }

    /** Selects the current rows of some days, and all that the recorder has not converted yet. */
    private String stored(String table, Predicate<String> days) {
        return BarSql.live(history.paths(table, days), "true") + " UNION ALL BY NAME "
                + HistorySql.rows(HistoryTable.NEW_BARS, history.files(HistoryTable.NEW_BARS.wireName()));
    }

    /** Writes what is left, and makes a running service recompute the symbols. */
    public Result finish() throws IOException, SQLException {
        finishDay();
        replaced += store.commit();
        // Otherwise the service does it before its next warm-up, for which live data waits only briefly.
        if (hasCalendarOfService()) {
            new BarReader(history, store, calendar).rollUp(Long.MIN_VALUE);
        }
        store.locked(() -> {
            history.noteImport(symbols, startMillis);
            compareWithSplits();
        });
        return new Result(
                ticks, bars, replaced, leftOut, unfinished, !wasFine && history.hasFineImports(), List.copyOf(jumps));
    }

    /** An import needs no calendar, so the default one proves nothing before the service's first start. */
    private boolean hasCalendarOfService() throws IOException {
        String own = calendar.toString();
        return store.calendar()
                .map(own::equals)
                .orElseGet(() -> !own.equals(
                        TradingCalendar.of(TradingCalendar.CONTINUOUS).toString()));
    }

    /**
     * A stored split explains a jump. Without one, it will make a jump, because the bars are already adjusted for it.
     */
    private void compareWithSplits() throws SQLException {
        String splits = BarSql.live(history.paths(BarSql.DATED, year -> true), BarSql.is(BarRecord.Kind.SPLIT));
        for (String row : store.texts("SELECT concat_ws(' ', start, close / volume, symbol) FROM (" + splits
                + ") WHERE volume > 0 AND start > " + adjustedUntil)) {
            String[] split = row.split(" ", 3);
            long stored = Long.parseLong(split[0]);
            long time = stored % BarStore.DAY == 0 ? hours.named(stored).start() : stored;
            double ratio = Double.parseDouble(split[1]);
            BarRecord last = latestBars.get(split[2]);
            if (!jumps.removeIf(jump -> jump.symbol.equals(split[2])
                            && jump.from < time
                            && time <= jump.until
                            && !isSplitSized(jump.ratio * ratio))
                    && last != null
                    && time <= last.time()
                    && time > firstBars.getOrDefault(split[2], time)
                    && Math.max(ratio, 1 / ratio) >= 2) {
                jumps.add(new Jump(split[2], time, time, ratio));
            }
        }
    }

    private void finishDay() throws IOException, SQLException {
        flush(tickLines, tickText(), 0);
        if (!Files.exists(tickText())) {
            return;
        }
        String date = LocalDate.ofEpochDay(day).toString();
        loadRecordedMinutes("day = DATE '" + date + "'");
        create(
                "given",
                HistorySql.journals(HistoryTable.TICKS, List.of(tickText().toString()), true));
        Files.delete(tickText());
        create(
                "new_ticks",
                ImportSql.withSpans("(SELECT g.* EXCLUDE (day) FROM given g ANTI JOIN recorded r"
                        + " ON g.symbol = r.symbol AND date_trunc('minute', g.time) = r.time)"));
        long fresh = store.count("FROM new_ticks");
        ticks += fresh;
        leftOut += store.count("FROM given") - fresh;
        if (fresh == 0) {
            return;
        }
        if (store.count("FROM new_ticks WHERE fine") > 0) {
            PrivateFiles.replace(history.fineImports(), "");
        }
        Path file = history.importedTicks(date);
        create("changed", "SELECT symbol, time, kind FROM new_ticks");
        if (Files.exists(file)) {
            String earlier = ImportSql.stored(List.of(file.toString()));
            store.execute("INSERT INTO new_ticks BY NAME " + ImportSql.ticksBeside(earlier, "new_ticks"));
            store.execute("INSERT INTO changed SELECT symbol, time, kind" + earlier
                    + " EXCEPT SELECT symbol, time, kind FROM new_ticks");
            replaced += store.count(earlier) + fresh - store.count("FROM new_ticks");
        }
        publish("FROM new_ticks ORDER BY time, symbol, sequence", file);
        bars += store.addTicks(
                "SELECT DATE '" + date + "' AS day, * FROM new_ticks",
                TickSql.minutes("FROM changed"),
                version + BarStore.FROM_TICKS,
                BarRecord.IMPORTED);
    }

    /** Fills the table {@code recorded} with the minutes in which the history itself has ticks of a symbol. */
    private void loadRecordedMinutes(String days) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            String rows = HistorySql.rows(HistoryTable.TICKS, history.files(HistoryTable.TICKS.wireName()));
            try {
                create(
                        "recorded",
                        "SELECT DISTINCT symbol, date_trunc('minute', time) AS time, date_trunc('minute', time)"
                                + " + INTERVAL 1 MINUTE AS until FROM (" + rows + ") WHERE " + days);
                return;
            } catch (SQLException failure) {
                if (attempt == ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    private void publish(String rows, Path target) throws IOException, SQLException {
        Path file = work.resolve("rows");
        store.execute(
                "COPY (" + rows + ") TO " + DuckDb.literal(file.toString()) + " (FORMAT parquet, COMPRESSION zstd)");
        ParquetFiles.move(file, target);
    }

    private static void flush(RowBuilder lines, Path file, int above) throws IOException {
        if (lines.length() > above) {
            Files.writeString(file, lines.lines(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            lines.clear();
        }
    }

    private Path tickText() {
        return work.resolve("ticks.tsv");
    }

    private void create(String table, String rows) throws SQLException {
        store.execute("CREATE OR REPLACE TABLE " + table + " AS " + rows);
    }

    @Override
    public void close() throws IOException, SQLException {
        try (lock) {
            store.close();
            ParquetFiles.delete(work);
        }
    }
}
