package dev.bourse.history.storage;

import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.ImportSql;
import dev.bourse.history.table.TickSql;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.bar.BarRecord.Kind;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.bar.RegularHours.Day;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the history of release 0.4.0 to the bar store. It notes each finished day or file, so it resumes after a
 * crash, and also picks up what 0.4.0 wrote during a rollback. The old bar files stay until the switch to data version
 * 5. Methods block.
 */
public final class LegacyBars {
    private static final Logger LOG = LoggerFactory.getLogger(LegacyBars.class);
    private static final String OLD_BARS = "bars";
    private static final long HOUR = 3_600_000;
    private static final long MINUTE = 60_000;
    /** The size decimals of a vendor's instruments, the most common first. */
    private static final List<Integer> SIZE_DECIMALS = List.of(8, 0, 1, 2, 3, 4, 5, 6, 7, 9);

    private final HistoryFolder history;
    private final BarStore store;
    private final RegularHours hours;
    private final Set<String> done = new TreeSet<>();
    private boolean converted;

    public LegacyBars(HistoryFolder history, BarStore store, TradingCalendar calendar) {
        this.history = history;
        this.store = store;
        this.hours = new RegularHours(calendar);
    }

    /** Whether a history has bars that the store still lacks. */
    public static boolean isUnconverted(HistoryFolder history) {
        return hasOldFiles(history) && !Files.exists(marker(history));
    }

    private static boolean hasOldFiles(HistoryFolder history) {
        return Files.exists(history.table(OLD_BARS))
                || Files.exists(history.imported().resolve(OLD_BARS));
    }

    private static Path marker(HistoryFolder history) {
        return history.journal(BarSql.INTRADAY).resolve("converted");
    }

    /** Converts what is left, and deletes the old files if the version has switched. */
    public void convert() throws IOException, SQLException {
        if (!hasOldFiles(history)) {
            return;
        }
        if (!converted) {
            LOG.info("history: converting the bars of release 0.4.0");
            done.addAll(Files.exists(progress()) ? Files.readAllLines(progress()) : List.of());
            convertAll();
            PrivateFiles.replace(marker(history), "");
            converted = true;
        }
        if (DataVersion.ofCluster() >= 5) {
            ParquetFiles.delete(history.table(OLD_BARS));
            ParquetFiles.delete(history.imported().resolve(OLD_BARS));
        }
    }

    private void convertAll() throws IOException, SQLException {
        Path months = history.imported().resolve(OLD_BARS);
        for (String name : HistoryFolder.names(months)) {
            once(months.resolve(name), () -> addImportedBars(months.resolve(name)));
        }
        for (String name : history.importedTickFiles()) {
            once(Path.of(name), () -> {
                String ticks = HistorySql.parquet("*", List.of(name));
                store.addTicks(ticks, TickSql.minutes(ticks), importVersion(Path.of(name)), BarRecord.IMPORTED);
                store.addSplits(ticks, BarStore.TICK_SPLITS - 1, BarRecord.IMPORTED);
                noteImport(ticks);
            });
        }
        String table = HistoryTable.TICKS.wireName();
        for (String day : history.days(table)) {
            List<String> files = history.typed(table, history.paths(table, day::equals));
            once(history.day(table, day), () -> {
                String ticks = HistorySql.rows(HistoryTable.TICKS, new HistoryFiles(List.of(), files, List.of()));
                long version = store.nextVersion() + BarStore.FROM_TICKS;
                // By the hour, which bounds the memory.
                for (String hour :
                        store.texts("SELECT DISTINCT date_trunc('hour', time)::VARCHAR FROM (" + ticks + ")")) {
                    String part = "FROM (%1$s) WHERE time >= '%2$s' AND time < TIMESTAMP '%2$s' + INTERVAL 1 HOUR"
                            .formatted(ticks, hour);
                    store.addTicks(part, TickSql.minutes(part), version, 0);
                }
                store.addSplits(ticks, BarStore.TICK_SPLITS, 0);
            });
        }
    }

    private void once(Path source, BarStore.Task staging) throws IOException, SQLException {
        String unit = source.getName(source.getNameCount() - 2) + "/" + source.getFileName() + " "
                + source.toFile().lastModified();
        if (!done.contains(unit)) {
            staging.run();
            store.commit();
            done.add(unit);
            PrivateFiles.replace(progress(), String.join("\n", done));
        }
    }

    private Path progress() {
        return store.notes().resolve("conversion");
    }

    /** In 0.4.0, recorded data hides imports. */
    private static long importVersion(Path file) {
        return BarStore.FROM_TICKS + file.toFile().lastModified();
    }

    private void noteImport(String rows) throws IOException, SQLException {
        List<String> symbols = store.texts("SELECT DISTINCT symbol FROM (" + rows + ")");
        store.locked(() -> history.noteImport(symbols, 1));
    }

    private void addImportedBars(Path file) throws IOException, SQLException {
        String rows = ImportSql.stored(List.of(file.toString()));
        long version = importVersion(file);
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT 0, symbol, epoch_ms(time), (epoch_us(until) + 999) // 1000, 0, open, high, low, close,"
                                + " volume, buy_volume, sell_volume, turnover, trades" + rows
                                + " WHERE NOT computed")) {
            while (row.next()) {
                BarRecord bar = BarStore.bar(row, BarRecord.IMPORTED);
                Day day = hours.at(bar.start());
                boolean daily = bar.end() - bar.start() > 12 * HOUR
                        || (bar.end() == day.end() && bar.start() <= day.open() && day.minutes() > 0);
                store.add(row.getString(2), version, daily ? daily(bar, bar.end(), hours) : bar);
            }
        }
        noteImport(rows);
    }

    /**
     * The vendor's bar behind the four ticks of data version 4.
     *
     * @param seconds the size of the open, which is the bar's length scaled by the instrument's unknown decimals
     */
    static BarRecord ofTicks(BarRecord minute, int flags, BigDecimal seconds, RegularHours hours) {
        long start = minute.start() / MINUTE * MINUTE;
        if ((flags & TickFlags.DAILY_BAR) != 0) {
            return daily(minute, hours.at(start).end(), hours);
        }
        long length = (flags & TickFlags.LONG_BAR) == 0
                ? MINUTE
                : SIZE_DECIMALS.stream()
                        .map(decimals -> seconds.movePointRight(decimals + 3).longValue())
                        .filter(millis -> millis > MINUTE && millis < BarStore.DAY && millis % MINUTE == 0)
                        .findFirst()
                        .orElse(MINUTE);
        return BarRecord.of(
                Kind.INTRADAY,
                start,
                start + length,
                minute.prices(),
                minute.toBar().totals().volume(),
                minute.flags() & (TickFlags.NO_VOLUME | (length == MINUTE ? TickFlags.REGULAR_HOURS : 0)));
    }

    /** The bar may be from another calendar. Ten hours before a date ends, the UTC date is the same everywhere. */
    private static BarRecord daily(BarRecord bar, long end, RegularHours hours) {
        Day day = hours.at(end - 1).end() == end
                ? hours.at(end - 1)
                : hours.named((end - 10 * HOUR - 1) / BarStore.DAY * BarStore.DAY);
        return BarRecord.of(
                Kind.DAILY,
                day.start(),
                day.end(),
                bar.prices(),
                bar.toBar().totals().volume(),
                bar.flags() & (TickFlags.NO_VOLUME | BarRecord.IMPORTED));
    }
}
