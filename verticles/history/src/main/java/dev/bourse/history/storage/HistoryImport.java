package dev.bourse.history.storage;

import dev.bourse.files.library.DuckDb;
import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.ImportSql;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Adds the ticks and bars of files to a history. It writes only below {@link HistoryFolder#imported}, and replaces each
 * file there in one step, so the history may run meanwhile. An import that was interrupted is completed by repeating
 * it. Methods block. Used by one thread.
 */
public final class HistoryImport implements AutoCloseable {
    private static final int MEGABYTES = 1_024;
    private static final long DAY_MICROS = 86_400_000_000L;
    private static final int BUFFER_CHARACTERS = 1 << 20;
    private static final int USUAL_DECIMALS = 9;

    /** The recorder may convert or merge a file between its listing and the query. */
    private static final int ATTEMPTS = 5;

    private final HistoryFolder history;
    private final RegularHours hours;
    private final Path work;
    private final FolderLock lock;
    private final Connection connection;
    private final RowBuilder tickLines = new RowBuilder();
    private final RowBuilder barLines = new RowBuilder();
    private final BatchRows tickRows = new BatchRows(tickLines);
    private final Map<Integer, Long> sequences = new HashMap<>();
    private final Map<Integer, OpenBar> openBars = new HashMap<>();
    private final SortedSet<String> months = new TreeSet<>();
    private long day = -1;
    private long latestMicros;
    private long ticks;
    private long replaced;
    private long leftOut;
    private boolean fine;
    private boolean madeFine;

    /**
     * The number of rows that an import has written, replaced and left out.
     *
     * @param bars the bars in the files, and those computed from their trades
     * @param replaced rows of earlier imports that were replaced
     * @param leftOut rows that were skipped because the history has recorded their time, or has trades for a bar's time
     * @param madeFine whether it added the first imported price with more than nine decimals
     */
    public record Result(long ticks, long bars, long replaced, long leftOut, boolean madeFine) {}

    /** A bar between its opening and its close. */
    private record OpenBar(long start, BigDecimal open, BigDecimal high, BigDecimal low) {
        OpenBar with(BigDecimal price) {
            return new OpenBar(start, open, high.max(price), low.min(price));
        }
    }

    /** @throws FolderLock.InUse if another import is under way */
    public HistoryImport(HistoryFolder history, TradingCalendar calendar) throws IOException, SQLException {
        this.history = history;
        this.hours = new RegularHours(calendar);
        history.requireColumns(HistoryTable.TICKS);
        this.lock = FolderLock.acquire(PrivateFiles.folder(history.imported()));
        this.fine = history.hasFineImports();
        // Pins the revision, so that a running service does not seed from a partial first import.
        history.write(history.importRevision());
        // Backups leave out names with this ending.
        this.work = history.imported().resolve("work.part");
        ParquetFiles.delete(work);
        PrivateFiles.folder(work);
        this.connection = DuckDb.open(MEGABYTES, Runtime.getRuntime().availableProcessors());
        execute("SET temp_directory = " + DuckDb.literal(work.resolve("spill").toString()));
        execute("CREATE TABLE days (day DATE)");
        Files.createFile(barText());
        execute("CREATE TABLE new_bars AS " + ImportSql.barsOfText(DuckDb.file(barText())));
    }

    /**
     * Takes the next tick, in the order of time. The prices of a bar become one row of the bars, and no trades.
     *
     * @param micros microseconds since 1970
     */
    public void add(Instrument instrument, long micros, long price, long size, int flags) {
        latestMicros = Math.max(latestMicros, micros);
        try {
            if (TickFlags.opensBar(flags) || (TickFlags.isOfBar(flags) && !TickFlags.isQuote(flags))) {
                addToBar(instrument, micros, price, size, flags);
                return;
            }
            if (micros / DAY_MICROS != day) {
                finishDay();
                day = micros / DAY_MICROS;
            }
            // The sequence is derived from the time, so that the ticks of different imports are in order too.
            long sequence = sequences.merge(instrument.id(), micros, (last, now) -> Math.max(last + 1, now));
            tickRows.addTick(instrument, micros, sequence, price, size, flags & ~TickFlags.BAR_PART);
            flush(tickLines, tickText(), BUFFER_CHARACTERS);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (SQLException failure) {
            throw new UncheckedIOException(new IOException(failure.getMessage(), failure));
        }
    }

    private void addToBar(Instrument instrument, long micros, long units, long size, int flags) throws IOException {
        BigDecimal price = BigDecimal.valueOf(units, instrument.priceDecimals() + TickFlags.extraPriceDecimals(flags));
        if (price.scale() > USUAL_DECIMALS && price.stripTrailingZeros().scale() > USUAL_DECIMALS) {
            markFine();
        }
        OpenBar alone = new OpenBar(micros, price, price, price);
        OpenBar bar = TickFlags.opensBar(flags)
                ? alone
                : openBars.getOrDefault(instrument.id(), alone).with(price);
        openBars.put(instrument.id(), bar);
        if (TickFlags.closesBar(flags)) {
            openBars.remove(instrument.id());
            // A daily bar without an open has only its last moment, and would look like a minute bar.
            boolean closeOnly = (flags & TickFlags.DAILY_BAR) != 0 && bar.start == micros;
            barLines.row(closeOnly ? opening(micros) : bar.start)
                    .put(micros + 1)
                    .put(instrument.symbol());
            List.of(bar.open, bar.high, bar.low, price).forEach(value -> barLines.put(value.toPlainString()));
            barLines.put(size, instrument.sizeDecimals() + TickFlags.extraSizeDecimals(flags))
                    .end();
            flush(barLines, barText(), BUFFER_CHARACTERS);
        }
    }

    private long opening(long micros) {
        RegularHours.Day date = hours.at(micros / 1_000);
        return (date.open() < date.close() ? date.open() : date.start()) * 1_000;
    }

    /** Writes what is left, and the bars. */
    public Result finish() throws IOException, SQLException {
        finishDay();
        flush(barLines, barText(), 0);
        execute("INSERT INTO new_bars " + ImportSql.barsOfText(DuckDb.file(barText())));
        months.addAll(texts("SELECT DISTINCT strftime(day, '%Y-%m') FROM new_bars"));
        long bars = 0;
        for (String month : months) {
            bars += finishMonth(month);
        }
        long revision = Math.max(history.importRevision().number() + 1, Clock.SYSTEM.millis());
        history.write(new HistoryFolder.ImportRevision(revision, latestMicros / 1_000 + 1));
        return new Result(ticks, bars, replaced, leftOut, madeFine);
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
                "fresh",
                ImportSql.withSpans("(SELECT g.* EXCLUDE (day) FROM given g ANTI JOIN recorded r"
                        + " ON g.symbol = r.symbol AND date_trunc('minute', g.time) = r.time)"));
        long fresh = count("FROM fresh");
        ticks += fresh;
        leftOut += count("FROM given") - fresh;
        if (fresh == 0) {
            return;
        }
        if (count("FROM fresh WHERE fine") > 0) {
            markFine();
        }
        Path file = history.importedTicks(date);
        if (Files.exists(file)) {
            String earlier = ImportSql.stored(List.of(file.toString()));
            execute("INSERT INTO fresh BY NAME " + ImportSql.ticksBeside(earlier, "fresh"));
            replaced += count(earlier) + fresh - count("FROM fresh");
        }
        publish("FROM fresh ORDER BY time, symbol, sequence", file);
        execute("INSERT INTO new_bars " + ImportSql.barsOfTicks("SELECT DATE '" + date + "' AS day, * FROM fresh"));
        execute("INSERT INTO days VALUES (DATE '" + date + "')");
        months.add(date.substring(0, date.lastIndexOf('-')));
    }

    /**
     * Trades take precedence over a bar of the same time, and a newer bar replaces an older one. Returns the number of
     * new rows.
     */
    private long finishMonth(String month) throws IOException, SQLException {
        String ofMonth = "day BETWEEN DATE '" + month + "-01' AND last_day(DATE '" + month + "-01')";
        Path file = history.importedBars(month);
        String earlier = Files.exists(file) ? ImportSql.stored(List.of(file.toString())) : "FROM new_bars LIMIT 0";
        String given = "FROM new_bars WHERE NOT computed AND " + ofMonth;
        String computed = "FROM new_bars WHERE computed AND " + ofMonth;
        loadRecordedMinutes(ofMonth);
        create("month", computed + " UNION ALL FROM (" + earlier + ") WHERE computed AND day NOT IN (FROM days)");
        create("fresh", ImportSql.barsBeside(ImportSql.barsBeside(given, "FROM recorded"), "FROM month"));
        long fresh = count("FROM fresh");
        leftOut += count(given) - fresh;
        String older = "FROM (" + earlier + ") WHERE NOT computed";
        create("kept", ImportSql.barsBeside(ImportSql.barsBeside(older, "FROM fresh"), "FROM month"));
        replaced += count(older) - count("FROM kept");
        publish("FROM (FROM month UNION ALL FROM fresh UNION ALL FROM kept) ORDER BY symbol, time", file);
        return fresh + count(computed);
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

    private void markFine() throws IOException {
        if (!fine) {
            PrivateFiles.replace(history.fineImports(), "");
            fine = true;
            madeFine = true;
        }
    }

    private void publish(String rows, Path target) throws IOException, SQLException {
        Path file = work.resolve("rows");
        execute("COPY (" + rows + ") TO " + DuckDb.literal(file.toString()) + " (FORMAT parquet, COMPRESSION zstd)");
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

    private Path barText() {
        return work.resolve("bars.tsv");
    }

    private void create(String table, String rows) throws SQLException {
        execute("CREATE OR REPLACE TABLE " + table + " AS " + rows);
    }

    private long count(String rows) throws SQLException {
        return Long.parseLong(texts("SELECT count(*) FROM (" + rows + ")").getFirst());
    }

    private List<String> texts(String query) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return QueryValues.texts(statement, query);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws IOException, SQLException {
        try (lock) {
            connection.close();
            ParquetFiles.delete(work);
        }
    }
}
