package dev.bourse.platform.telemetry;

import ch.qos.logback.classic.Level;
import dev.bourse.platform.config.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The levels of the log.
 *
 * @param all the level of all loggers without their own
 * @param single levels by the name of the logger, such as {@code dev.bourse.state=DEBUG}
 */
public record LogLevels(Level all, Map<String, Level> single) {
    /** The levels in settings. */
    private enum LevelName {
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE,
        OFF
    }

    /** Reads the levels. An invalid one becomes a fault of the settings. */
    public static LogLevels from(Settings settings) {
        Map<String, Level> levels = new LinkedHashMap<>();
        for (String pair : settings.list("log.levels", List.of())) {
            int equals = pair.indexOf('=');
            @Nullable Level level = equals < 1 ? null : Level.toLevel(pair.substring(equals + 1), null);
            if (level == null) {
                settings.fault(
                        "log.levels", "must be logger=level, such as dev.bourse.state=DEBUG, but is '" + pair + "'");
            } else {
                levels.put(pair.substring(0, equals), level);
            }
        }
        return new LogLevels(
                Level.toLevel(settings.choice("log.level", LevelName.INFO).name()), Map.copyOf(levels));
    }
}
