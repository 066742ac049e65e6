package dev.bourse.platform.telemetry;

import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of logging.
 *
 * @param format text for people, JSON lines for machines
 * @param levels the levels, which can change while the process runs
 * @param console whether logs go to the standard output
 * @param file the log file. A new one begins each day and at 100 MB, and 7 days are kept
 */
public record LoggingOptions(Format format, LogLevels levels, boolean console, Optional<Path> file) {
    private static final Path DEFAULT_FILE = Path.of("logs", "bourse.log");

    /** The format of a line. */
    public enum Format {
        /** Time, level, thread, logger and message. */
        TEXT,
        /** One JSON object a line. */
        JSON
    }

    /**
     * Reads the settings that begin with {@code log}. Logs that do not go to the standard output go to a file.
     *
     * @param console the default of {@code log.console}
     */
    public static LoggingOptions from(Settings settings, boolean console) {
        boolean toConsole = settings.flag("log.console", console);
        return new LoggingOptions(
                settings.choice("log.format", Format.TEXT),
                LogLevels.from(settings),
                toConsole,
                toConsole
                        ? settings.text("log.file").map(Path::of)
                        : Optional.of(settings.path("log.file", DEFAULT_FILE)));
    }
}
