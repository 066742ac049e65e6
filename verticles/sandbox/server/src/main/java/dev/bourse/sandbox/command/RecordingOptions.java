package dev.bourse.sandbox.command;

import dev.bourse.files.FileOptions;
import dev.bourse.files.replay.ReplayFiles;
import dev.bourse.market.replay.MarketRecording;
import dev.bourse.platform.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a command that select a recording. An invalid one throws an IllegalArgumentException. */
public final class RecordingOptions {
    @Option(
            names = "--replay",
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "Replay a recording instead of simulating traders: ITCH, LOBSTER, DBN, Bitstamp or" + " Binance.")
    private List<Path> files = List.of();

    @Option(
            names = "--date",
            paramLabel = "YYYY-MM-DD",
            description = "Date of an ITCH or LOBSTER recording (default: from the file name).")
    private @Nullable String date;

    @Option(
            names = "--symbol",
            paramLabel = "SYMBOL",
            description =
                    "Symbol for files that do not include one, such as Bitstamp's (default: from the file" + " name).")
    private @Nullable String symbol;

    @Option(
            names = "--max-ratio",
            paramLabel = "N",
            description = "Maximum decompression ratio for a recording (default: 200).")
    private @Nullable String maxRatio;

    /** Whether there is a recording. */
    public boolean isGiven() {
        if (files.isEmpty() && (date != null || symbol != null || maxRatio != null)) {
            throw new IllegalArgumentException("--date, --symbol and --max-ratio are allowed only with --replay");
        }
        return !files.isEmpty();
    }

    /** Whether there is a recording, for a command in which other files can have the options too. */
    boolean hasFiles() {
        return !files.isEmpty();
    }

    /** Reads and checks the files. */
    public MarketRecording open(List<String> symbols) throws IOException {
        return ReplayFiles.open(files, Set.copyOf(symbols), fileOptions());
    }

    FileOptions fileOptions() {
        Map<String, String> given = new HashMap<>();
        given.compute(FileOptions.PREFIX + "date", (_, _) -> date);
        given.compute(FileOptions.PREFIX + "symbol", (_, _) -> symbol);
        given.compute(FileOptions.PREFIX + "max-ratio", (_, _) -> maxRatio);
        Settings settings = Settings.of(given);
        FileOptions options = FileOptions.from(settings);
        if (!settings.faults().isEmpty()) {
            throw new IllegalArgumentException(
                    String.join("\n", settings.faults()).replace(FileOptions.PREFIX, "--"));
        }
        return options;
    }
}
