package dev.bourse.history.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files of one table that a query reads. Each row is in one of them.
 *
 * @param journals text files of segments that are not converted yet, in order
 * @param merged the Parquet files of finished days, one for each, in order
 * @param parts the Parquet files of all other days, in order
 */
public record HistoryFiles(List<String> journals, List<String> merged, List<String> parts) {
    /** Ending of the text files. */
    public static final String TEXT = ".tsv";
    /** Ending of the Parquet files. */
    public static final String PARQUET = ".parquet";

    /** An empty first file, from which readers take the types of a table. */
    public static final String TYPES = "types" + PARQUET;

    private static final String DAY = "day=";
    /** A day is finished once it has a single file, and this many later segments had no row of that day. */
    private static final int FINISHED_AFTER = 2;

    /** Keeps copies of the lists. */
    public HistoryFiles {
        journals = List.copyOf(journals);
        merged = List.copyOf(merged);
        parts = List.copyOf(parts);
    }

    /**
     * Whether there is a file that sets the types. The ticks get one with their first price of more than nine decimals.
     */
    public boolean hasTypes() {
        return Stream.concat(merged.stream(), parts.stream()).anyMatch(path -> path.endsWith(TYPES));
    }

    /** The name of a day's folder, such as {@code day=2026-12-22}. */
    public static String dayFolder(String day) {
        return DAY + day;
    }

    /** Reads the day from the name of its folder. */
    public static Optional<String> day(String folder) {
        return folder.matches(DAY + "\\d{4}-\\d\\d-\\d\\d")
                ? Optional.of(folder.substring(DAY.length()))
                : Optional.empty();
    }

    /**
     * Selects the files to read. A Parquet file is complete when the text file of its segment is deleted.
     *
     * @param journals names of text files, such as {@code 000000000007.tsv}
     * @param parquet paths below the table's folder, such as {@code day=2026-12-22/000000000001-000000000006.parquet}
     */
    public static HistoryFiles of(List<String> journals, List<String> parquet) {
        TreeMap<Segments, String> pending = new TreeMap<>(Comparator.comparingLong(Segments::first));
        journals.forEach(name -> segments(name, TEXT).ifPresent(segment -> pending.put(segment, name)));
        TreeMap<String, List<Segments>> days = new TreeMap<>();
        for (String path : new TreeSet<>(parquet)) {
            int slash = path.indexOf('/');
            Optional<Segments> segments = segments(path.substring(slash + 1), PARQUET);
            if (slash > 0 && day(path.substring(0, slash)).isPresent() && segments.isPresent()) {
                boolean converted = pending.keySet().stream()
                        .noneMatch(open -> open.first() == segments.get().last());
                if (converted) {
                    days.computeIfAbsent(path.substring(0, slash), day -> new ArrayList<>())
                            .add(segments.get());
                }
            }
        }
        long newest = days.values().stream()
                .flatMap(List::stream)
                .mapToLong(Segments::last)
                .max()
                .orElse(0);
        List<String> merged = new ArrayList<>();
        List<String> parts = new ArrayList<>();
        days.forEach((folder, all) -> {
            List<Segments> largest = Segments.largest(all);
            boolean finished = largest.size() == 1 && largest.getFirst().last() <= newest - FINISHED_AFTER;
            largest.forEach(segments -> (finished ? merged : parts).add(folder + "/" + segments.fileName() + PARQUET));
        });
        return new HistoryFiles(List.copyOf(pending.values()), merged, parts);
    }

    private static Optional<Segments> segments(String name, String ending) {
        return name.endsWith(ending) ? Segments.of(name) : Optional.empty();
    }
}
