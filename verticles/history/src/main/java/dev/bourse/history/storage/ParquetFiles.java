package dev.bourse.history.storage;

import dev.bourse.files.library.DuckDb;
import dev.bourse.history.table.BarSql;
import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.Segments;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Writes the Parquet files. A file is written to a staging folder, then moved. A crash at any moment neither loses nor
 * repeats a row, because a text file counts until it is deleted. Methods block. Safe for all threads.
 */
public final class ParquetFiles {
    private static final int MEGABYTES = 256;
    /** Number of files of a similar size that are merged. */
    static final int MERGED = 10;

    private static final String FORMAT = "(FORMAT parquet, COMPRESSION zstd";

    private final HistoryFolder history;
    private final AtomicLong bytes = new AtomicLong();

    public ParquetFiles(HistoryFolder history) {
        this.history = history;
    }

    /** Bytes of all files that were written. */
    public long bytes() {
        return bytes.get();
    }

    /**
     * Converts the text files that are complete, and merges small files. Returns the number of converted files.
     *
     * @param today the current day, whose files may grow
     */
    public synchronized int convert(LocalDate today) throws IOException, SQLException {
        int converted = 0;
        for (HistoryTable table : HistoryTable.values()) {
            // The bar store converts the others, at a known position of the log.
            if (table != HistoryTable.TICKS && table != HistoryTable.NEW_BARS) {
                converted += convert(table);
            }
            merge(table.wireName(), today);
        }
        return converted;
    }

    private int convert(HistoryTable table) throws IOException, SQLException {
        List<String> names = history.journalNames(table.wireName());
        // The last one is still written.
        List<String> complete = names.subList(0, Math.max(0, names.size() - 1));
        for (String name : complete) {
            convert(table, name);
            Files.delete(history.journal(table.wireName()).resolve(name));
        }
        return complete.size();
    }

    /**
     * Moves the rows of outputs after the fork to Parquet files in another folder. The table's newest text file must
     * have none of them. Can be repeated after a crash.
     */
    public synchronized void setAside(HistoryTable table, long fork, Path folder) throws IOException, SQLException {
        convert(table);
        try (Connection connection = DuckDb.open(MEGABYTES, 1);
                Statement statement = connection.createStatement()) {
            spillIntoHistory(statement);
            for (String day : history.days(table.wireName())) {
                deleteMerged(table.wireName(), day);
                for (Segments file : history.segments(table.wireName(), day)) {
                    setAside(statement, table.wireName(), day, file, fork, folder);
                }
            }
        }
    }

    private void setAside(Statement statement, String table, String day, Segments file, long fork, Path folder)
            throws IOException, SQLException {
        String rows = rows(table, day, List.of(file));
        String abandoned = rows + " WHERE number > " + fork;
        if (exists(statement, abandoned)) {
            String dayFolder = HistoryFiles.dayFolder(day);
            move(
                    stage(statement, abandoned),
                    folder.resolve(table).resolve(dayFolder).resolve(file.fileName() + HistoryFiles.PARQUET));
            publish(stage(statement, rows + " WHERE number <= " + fork), table, dayFolder, file);
        }
    }

    /**
     * The latest recorded day up to {@code today}. Retention counts from it, so a replay of old data is not deleted on
     * arrival.
     */
    public LocalDate latestDay(LocalDate today) {
        return HistoryFolder.tables().stream()
                .filter(table -> !table.equals(BarSql.DATED))
                .flatMap(table -> history.days(table).stream())
                .map(LocalDate::parse)
                .max(Comparator.naturalOrder())
                .filter(today::isAfter)
                .orElse(today);
    }

    /** Deletes the days before {@code oldest}. Returns their number. */
    public synchronized int deleteBefore(LocalDate oldest) throws IOException {
        int deleted = 0;
        for (String table :
                Stream.of(HistoryTable.values()).map(HistoryTable::wireName).toList()) {
            for (String day : history.days(table)) {
                if (LocalDate.parse(day).isBefore(oldest)) {
                    delete(history.day(table, day));
                    deleted++;
                }
            }
        }
        return deleted;
    }

    /** Returns the Parquet files of a text file, which count once the caller has deleted it. */
    synchronized List<String> convert(HistoryTable table, String name) throws IOException, SQLException {
        List<String> text =
                List.of(history.journal(table.wireName()).resolve(name).toString());
        Segments segment = Segments.of(name).orElseThrow();
        try (Connection connection = DuckDb.open(MEGABYTES, 1);
                Statement statement = connection.createStatement()) {
            spillIntoHistory(statement);
            boolean fine = Files.exists(history.types(table.wireName()));
            List<String> written = write(statement, HistorySql.journals(table, text, fine), table.wireName(), segment);
            if (table == HistoryTable.TICKS
                    && !written.isEmpty()
                    && !fine
                    && exists(statement, HistorySql.parquet("*", written) + " WHERE fine")) {
                String rows = HistorySql.journals(table, text, true);
                writeTypes(statement, table.wireName(), rows);
                write(statement, rows, table.wireName(), segment);
            }
            return written;
        }
    }

    private static boolean exists(Statement statement, String rows) throws SQLException {
        return QueryValues.isTrue(statement, "SELECT EXISTS (" + rows + ")");
    }

    /** From now on, all files of the table are read with the types of these rows. */
    private void writeTypes(Statement statement, String table, String rows) throws IOException, SQLException {
        move(stage(statement, "FROM (" + rows + ") LIMIT 0"), history.types(table));
    }

    /** Selects the rows of some files of a day. */
    private String rows(String table, String day, List<Segments> files) {
        List<String> paths = history.paths(table, day, files);
        return HistorySql.parquet("*", history.typed(table, paths));
    }

    /** Writes rows of one day to a file in the staging folder. */
    private Path stage(Statement statement, String rows) throws IOException, SQLException {
        delete(history.staging());
        PrivateFiles.folder(history.staging());
        Path file = history.staging().resolve("rows");
        statement.execute("COPY (SELECT * EXCLUDE (day) FROM (" + rows + ")) TO " + HistorySql.quoted(file.toString())
                + " " + FORMAT + ")");
        return file;
    }

    /** Writes a file for each day of the rows, and returns their paths. */
    private List<String> write(Statement statement, String rows, String table, Segments segments)
            throws IOException, SQLException {
        Path all = stage(statement, rows);
        String staged =
                "SELECT time::DATE AS day, * FROM read_parquet(" + DuckDb.file(all) + ", hive_partitioning=false)";
        List<String> days = days(statement, staged);
        List<String> written = new ArrayList<>();
        // Nearly all journals cover one day, and partitioning by day takes 50 % longer.
        if (days.size() == 1) {
            written.add(publish(all, table, HistoryFiles.dayFolder(days.getFirst()), segments)
                    .toString());
        } else if (!days.isEmpty()) {
            Path divided = history.staging().resolve("days");
            // Otherwise, days are written in parts if there are more than 100.
            statement.execute("SET partitioned_write_max_open_files = 100000");
            statement.execute("COPY (" + staged + ") TO " + HistorySql.quoted(divided.toString()) + " " + FORMAT
                    + ", PARTITION_BY (day))");
            for (Path day : children(divided)) {
                for (Path file : children(day)) {
                    written.add(publish(file, table, day.getFileName().toString(), segments)
                            .toString());
                }
            }
        }
        delete(history.staging());
        return written;
    }

    private static List<String> days(Statement statement, String rows) throws SQLException {
        return QueryValues.texts(statement, "SELECT day::VARCHAR FROM (" + rows + ") GROUP BY day");
    }

    private Path publish(Path file, String table, String dayFolder, Segments segments) throws IOException {

        bytes.addAndGet(Files.size(file));
        return move(file, history.table(table).resolve(dayFolder).resolve(segments.fileName() + HistoryFiles.PARQUET));
    }

    /** Forces a file to the disk and moves it to its place in one step. */
    static Path move(Path file, Path target) throws IOException {
        PrivateFiles.folder(Objects.requireNonNull(target.getParent()));
        return AtomicFiles.renameDurably(file, target);
    }

    /** By default, DuckDB would sort large days in the working folder, which may be read-only. */
    private void spillIntoHistory(Statement statement) throws SQLException {
        statement.execute("SET temp_directory = "
                + HistorySql.quoted(history.journal("sorting").toString()));
    }

    private void merge(String table, LocalDate today) throws IOException, SQLException {
        for (String day : history.days(table)) {
            boolean ended = LocalDate.parse(day).isBefore(today);
            // A file whose text file still exists will be written again.
            long last = history.segments(table, day).stream()
                    .mapToLong(Segments::last)
                    .max()
                    .orElse(0);
            if (Files.exists(history.journal(table).resolve(Segments.number(last) + HistoryFiles.TEXT))) {
                continue;
            }
            List<Segments> run = Segments.toMerge(history.segments(table, day), ended, MERGED);
            while (!run.isEmpty()) {
                merge(table, day, run);
                run = Segments.toMerge(history.segments(table, day), ended, MERGED);
            }
            deleteMerged(table, day);
        }
    }

    private void merge(String table, String day, List<Segments> run) throws IOException, SQLException {
        String rows = rows(table, day, run);
        try (Connection connection = DuckDb.open(MEGABYTES, 1);
                Statement statement = connection.createStatement()) {
            spillIntoHistory(statement);

            publish(
                    stage(statement, rows),
                    table,
                    HistoryFiles.dayFolder(day),
                    new Segments(run.getFirst().first(), run.getLast().last()));
        }
    }

    /** Deletes the files whose rows are in a merged file. */
    void deleteMerged(String table, String day) throws IOException {
        List<Segments> largest = history.segments(table, day);
        for (Path file : children(history.day(table, day))) {
            boolean needed = Segments.of(file.getFileName().toString())
                    .filter(largest::contains)
                    .isPresent();
            if (!needed) {
                Files.delete(file);
            }
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }
}
