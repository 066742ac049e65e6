package dev.bourse.cli.analyse;

import dev.bourse.files.FileOptions;
import dev.bourse.files.ReadListener;
import dev.bourse.files.Recording;
import dev.bourse.files.record.LocalInstruments;
import dev.bourse.files.replay.ReplayFiles;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The files of a command, and the options that say how to read them. The options are the settings of the file feed. */
public final class InputFiles {

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Files or directories containing trades, quotes or bars: CSV, JSON, Parquet, Feather,"
                    + " DBN, LOBSTER or ITCH 5.0, optionally compressed as gz, zst, xz or zip.")
    private List<Path> paths = List.of();

    @Option(
            names = "--columns",
            paramLabel = "ROLE=COLUMN,...",
            description = "Column mapping by name or number, such as time=ts,price=p,size=3 (default: detected"
                    + " from the column names).")
    private @Nullable String columns;

    @Option(
            names = "--symbol",
            paramLabel = "SYMBOL",
            description = "Symbol for files without a symbol column (default: taken from the file name).")
    private @Nullable String symbol;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "Time zone for timestamps without an offset, such as America/New_York (default: UTC).")
    private @Nullable String zone;

    @Option(
            names = "--date",
            paramLabel = "YYYY-MM-DD",
            description = "Date for timestamps that contain only a time of day (default: taken from the file name).")
    private @Nullable String date;

    @Option(names = "--time-unit", paramLabel = "s|ms|us|ns", description = "Unit of numeric timestamps.")
    private @Nullable String timeUnit;

    @Option(
            names = "--date-order",
            paramLabel = "dmy|mdy",
            description = "How to read ambiguous dates such as 03/04/2025.")
    private @Nullable String dateOrder;

    @Option(names = "--decimal-mark", paramLabel = "point|comma", description = "Decimal separator.")
    private @Nullable String decimalMark;

    @Option(
            names = "--bar-length",
            paramLabel = "TIME",
            description = "Bar length in the input files, such as 5m or 1d (default: inferred from the timestamps).")
    private @Nullable String barLength;

    @Option(
            names = "--bar-time",
            paramLabel = "start|end",
            description = "Whether a timestamp marks the start or the end of its bar (default: start).")
    private @Nullable String barTime;

    @Option(
            names = "--price-decimals",
            paramLabel = "N",
            description = "Number of decimal places in prices. Prices with more are rejected (default: detected"
                    + " per symbol).")
    private @Nullable String priceDecimals;

    @Option(
            names = "--size-decimals",
            paramLabel = "N",
            description =
                    "Number of decimal places in sizes. Sizes with more are rejected (default: detected per symbol).")
    private @Nullable String sizeDecimals;

    @Option(
            names = "--max-ratio",
            paramLabel = "N",
            description = "Maximum decompression ratio for a compressed file (default: 200).")
    private @Nullable String maxRatio;

    /**
     * Reads all files.
     *
     * @param settings the other settings of the command, of which the calendar counts here
     * @throws IllegalArgumentException if an option is invalid
     * @throws IOException if a file is damaged or not understood
     */
    public Recording read(Map<String, String> settings, ReadListener listener) throws IOException {
        return read(settings, 0, listener);
    }

    /** The same for files that may correct stored bars of this length in milliseconds. */
    public Recording read(Map<String, String> settings, long storedMillis, ReadListener listener) throws IOException {
        FileOptions given = options(settings);
        FileOptions options = new FileOptions(
                given.hints().withSparseMillis(storedMillis),
                given.priceDecimals(),
                given.sizeDecimals(),
                given.maxRatio());
        return Recording.read(paths, options, new LocalInstruments(Universe.EMPTY, true), listener);
    }

    /** Whether the user has stated the length of the bars. */
    public boolean hasBarLength() {
        return barLength != null;
    }

    /** Reads recordings of order books, with the same options. No symbols mean all. */
    public MarketRecording replay(List<Path> recordings, List<String> symbols) throws IOException {
        return ReplayFiles.open(recordings, Set.copyOf(symbols), options(Map.of()));
    }

    /** How the files are read, given the other settings of the command. */
    public FileOptions options(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.keySet().retainAll(Set.of("calendar"));
        put(all, "columns", columns);
        put(all, "symbol", symbol);
        put(all, "zone", zone);
        put(all, "date", date);
        put(all, "time-unit", timeUnit);
        put(all, "date-order", dateOrder);
        put(all, "decimal-mark", decimalMark);
        put(all, "bar-length", barLength);
        put(all, "bar-time", barTime);
        put(all, "price-decimals", priceDecimals);
        put(all, "size-decimals", sizeDecimals);
        put(all, "max-ratio", maxRatio);
        Settings parsed = Settings.of(all);
        FileOptions options = FileOptions.from(parsed);
        if (!parsed.faults().isEmpty()) {
            throw new IllegalArgumentException(
                    String.join("; ", parsed.faults()).replace(FileOptions.PREFIX, "--"));
        }
        return options;
    }

    /**
     * Makes sure that results are not read as ticks.
     *
     * @throws IllegalArgumentException if the folder is one of the input, or inside one
     */
    public void checkOutput(Path directory) {
        if (Files.isRegularFile(directory)) {
            throw new IllegalArgumentException("--out must be a directory, but is '" + directory + "'");
        }
        Path output = directory.toAbsolutePath().normalize();
        for (Path path : paths) {
            Path input = path.toAbsolutePath().normalize();
            boolean replaced = output.equals(input.getParent())
                    && String.valueOf(input.getFileName())
                            .matches("(bars|states|signals|rejects|trades)\\.(csv|parquet|arrow)");
            if (replaced || output.startsWith(input)) {
                throw new IllegalArgumentException(
                        "--out must be a directory other than " + path + ", but is '" + directory + "'");
            }
        }
    }

    /** The files and folders as the user has named them. */
    public List<Path> paths() {
        return paths;
    }

    private static void put(Map<String, String> settings, String option, @Nullable String value) {
        if (value != null) {
            settings.put(FileOptions.PREFIX + option, value);
        }
    }
}
