package dev.bourse.standalone.participants;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Options of the simulated participants.
 *
 * @param rate {@code participants.rate}: their speed in percent, 0 for none
 * @param seed {@code participants.seed}: empty for a secret one
 * @param stocks {@code participants.stocks}: number of stocks without a scenario
 * @param scenario {@code participants.scenario}: the file with the stocks, the crowd and the events
 * @param replay {@code participants.replay}: the files of a recording, which takes the place of the crowd
 * @param symbols {@code participants.symbols}: the instruments to trade, empty for all
 */
public record ParticipantsOptions(
        int rate, OptionalLong seed, int stocks, Optional<Path> scenario, List<Path> replay, List<String> symbols) {
    /** The key of {@link #rate}. */
    public static final String RATE = "participants.rate";
    /** The key of {@link #seed}. */
    public static final String SEED = "participants.seed";
    /** The key of {@link #scenario}. */
    public static final String SCENARIO = "participants.scenario";
    /** The key of {@link #replay}. */
    public static final String REPLAY = "participants.replay";
    /** The key of {@link #symbols}. */
    public static final String SYMBOLS = "participants.symbols";

    static final int MAX_STOCKS = 1_000;

    private static final String STOCKS = "participants.stocks";
    private static final int MAX_RATE = 100_000;

    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static ParticipantsOptions from(Settings settings) {
        List<Path> replay = replay(settings);
        if (!replay.isEmpty()) {
            List.of(SEED, STOCKS, SCENARIO)
                    .forEach(key -> settings.refuse(key, "because a recording replaces the simulated traders"));
            if (!CalendarOptions.from(settings).calendar().name().equals(TradingCalendar.CONTINUOUS)) {
                settings.fault(
                        "calendar",
                        "must be continuous with a recording, because the recording has its own" + " hours");
            }
        } else if (settings.text(SCENARIO).isPresent()) {
            settings.refuse(STOCKS, "because the scenario defines the stocks");
        }
        return new ParticipantsOptions(
                rate(settings),
                seed(settings),
                settings.integer(STOCKS, 100, 1, MAX_STOCKS),
                settings.readableFile(SCENARIO),
                replay,
                settings.list(SYMBOLS, List.of()));
    }

    /** Reads the rate, which can change while the participants trade. */
    static int rate(Settings settings) {
        return settings.integer(RATE, 100, 0, MAX_RATE);
    }

    private static OptionalLong seed(Settings settings) {
        long seed = settings.number(SEED, 0, Long.MIN_VALUE, Long.MAX_VALUE);
        return seed == 0 ? OptionalLong.empty() : OptionalLong.of(seed);
    }

    private static List<Path> replay(Settings settings) {
        List<Path> paths = new ArrayList<>();
        for (String name : settings.list(REPLAY, List.of())) {
            if (isReadable(name)) {
                paths.add(Path.of(name));
            } else {
                settings.fault(REPLAY, "'" + name + "' is not a readable file or directory");
            }
        }
        return List.copyOf(paths);
    }

    private static boolean isReadable(String name) {
        try {
            return Files.isReadable(Path.of(name));
        } catch (InvalidPathException notAPath) {
            return false;
        }
    }
}
