package dev.bourse.history.storage;

import dev.bourse.history.table.HistoryFiles;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.history.table.Segments;
import dev.bourse.shared.file.PrivateFiles;
import dev.bourse.tables.DuckDb;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes the Parquet files. A file is written to a staging folder, then moved. A crash at any moment neither loses nor
 * repeats a row, because a text file counts until it is deleted. Methods block. Used by one thread.
 */
public final class ParquetFiles {
    private static final int MEGABYTES = 256;
    /** Number of files of a similar size that are merged. */
    private static final int MERGED = 10;

    private static final String FORMAT = "(FORMAT parquet, COMPRESSION zstd";
    /** Bars are sorted by symbol. A query for one of them reads one small group of rows. */
    private static final String BARS_FORMAT = FORMAT + ", ROW_GROUP_SIZE 65536";

    private final HistoryFolder history;
    private long bytes;

    public ParquetFiles(HistoryFolder history) {
        this.history = history;
    }

    /** Bytes of all files that were written. */
    public long bytes() {
        return bytes;
    }

    /**
     * Converts the text files that are complete, and merges small files. Returns the number of converted files.
     *
     * @param today the current day, whose files may grow
     */
    public int convert(LocalDate today) throws IOException, SQLException {
        int converted = 0;
        for (HistoryTable table : HistoryTable.values()) {
            List<String> names = history.journalNames(table.word());
            // The last one is still written.
            for (String name : names.subList(0, Math.max(0, names.size() - 1))) {
                convert(table, name);
                converted++;
            }
            merge(table.word(), today);
        }
        merge(HistorySql.BARS, today);
        return converted;
    }

    /** Deletes the days before {@code oldest}. Returns their number. */
    public int deleteBefore(LocalDate oldest) throws IOException {
        int deleted = 0;
        for (String table : tables()) {
            for (String day : history.days(table)) {
                if (LocalDate.parse(day).isBefore(oldest)) {
                    delete(history.day(table, day));
                    deleted++;
                }
            }
        }
        return deleted;
    }

    private static String format(String table) {
        return table.equals(HistorySql.BARS) ? BARS_FORMAT : FORMAT;
    }

    private static List<String> tables() {
        return Stream.concat(Stream.of(HistoryTable.values()).map(HistoryTable::word), Stream.of(HistorySql.BARS))
                .toList();
    }

    private void convert(HistoryTable table, String name) throws IOException, SQLException {
        Path text = history.journal(table.word()).resolve(name);
        Segments segment = Segments.of(name).orElseThrow();
        try (Connection connection = DuckDb.open(MEGABYTES, 1);
                Statement statement = connection.createStatement()) {
            spillIntoHistory(statement);
            String rows = HistorySql.journals(table, List.of(text.toString()));
            List<String> written = write(statement, rows, table.word(), segment);
            if (table == HistoryTable.TICKS && !written.isEmpty()) {
                // This takes less time than reading the text again.
                String ticks = HistorySql.parquet("*", written);
                write(statement, HistorySql.barsOf(ticks) + " ORDER BY symbol, time", HistorySql.BARS, segment);
            }
        }
        Files.delete(text);
    }

    /** Writes one file for each day of the rows. Returns their paths. */
    private List<String> write(Statement statement, String rows, String table, Segments segments)
            throws IOException, SQLException {
        Path staging = history.staging();
        delete(staging);
        PrivateFiles.folder(staging);
        // Otherwise, days are written in parts if there are more than 100.
        statement.execute("SET partitioned_write_max_open_files = 100000");
        statement.execute("COPY (" + rows + ") TO " + HistorySql.quoted(staging.toString()) + " " + format(table)
                + ", PARTITION_BY (day), OVERWRITE_OR_IGNORE)");
        List<String> written = new ArrayList<>();
        for (Path day : children(staging)) {
            for (Path file : children(day)) {
                written.add(publish(statement, file, table, day.getFileName().toString(), segments)
                        .toString());
            }
        }
        delete(staging);
        return written;
    }

    private Path publish(Statement statement, Path written, String table, String dayFolder, Segments segments)
            throws IOException, SQLException {
        Path file = table.equals(HistorySql.BARS)
                ? NarrowDecimals.of(statement, written, history.types(table), format(table) + ")")
                : written;
        bytes += Files.size(file);
        return move(file, history.table(table).resolve(dayFolder).resolve(segments.fileName() + HistoryFiles.PARQUET));
    }

    /** Forces a file to the disk and moves it to its place in one step. */
    static Path move(Path file, Path target) throws IOException {
        try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
            written.force(true);
        }
        PrivateFiles.folder(Objects.requireNonNull(target.getParent()));
        return Files.move(file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** By default, DuckDB would sort large days in the working folder, which may be read-only. */
    private void spillIntoHistory(Statement statement) throws SQLException {
        statement.execute("SET temp_directory = "
                + HistorySql.quoted(history.journal("sorting").toString()));
    }

    private void merge(String table, LocalDate today) throws IOException, SQLException {
        for (String day : history.days(table)) {
            boolean ended = LocalDate.parse(day).isBefore(today);
            List<Segments> run = Segments.toMerge(history.segments(table, day), ended, MERGED);
            while (!run.isEmpty()) {
                merge(table, day, run);
                run = Segments.toMerge(history.segments(table, day), ended, MERGED);
            }
            deleteMerged(table, day);
        }
    }

    private void merge(String table, String day, List<Segments> run) throws IOException, SQLException {
        Path folder = history.day(table, day);
        List<String> paths = run.stream()
                .map(segments -> folder.resolve(segments.fileName() + HistoryFiles.PARQUET)
                        .toString())
                .toList();
        String rows = HistorySql.parquet("*", history.typed(table, paths));
        Path staging = history.staging();
        delete(staging);
        PrivateFiles.folder(staging);
        Path merged = staging.resolve("merged");
        try (Connection connection = DuckDb.open(MEGABYTES, 1);
                Statement statement = connection.createStatement()) {
            spillIntoHistory(statement);
            String sorted =
                    table.equals(HistorySql.BARS) ? HistorySql.joinedBars(rows) + " ORDER BY symbol, time" : rows;
            statement.execute("COPY (SELECT * EXCLUDE (day) FROM (" + sorted + ")) TO "
                    + HistorySql.quoted(merged.toString()) + " " + format(table) + ")");
            publish(
                    statement,
                    merged,
                    table,
                    HistoryFiles.dayFolder(day),
                    new Segments(run.getFirst().first(), run.getLast().last()));
        }
    }

    /** Deletes the files whose rows are in a merged file. */
    private void deleteMerged(String table, String day) throws IOException {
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

    private static void delete(Path folder) throws IOException {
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
