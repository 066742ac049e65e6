package dev.bourse.cli.restore;

import dev.bourse.data.feed.ExchangeFeed;
import dev.bourse.exchange.archive.ArchivedExchange;
import dev.bourse.platform.config.Settings;
import dev.bourse.web.proxy.Upstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of {@code ./bourse restore --at}.
 *
 * @param moment the moment to show
 * @param archive the archive of a node's journal
 * @param history how long before the moment trades and candles begin
 * @param folder the folder for candles and logs, empty for a temporary one
 * @param settings the settings that the user gave for the process
 * @param faults faults in the options, one sentence each
 */
record RestoreOptions(
        Moment moment,
        Path archive,
        Duration history,
        Optional<Path> folder,
        Map<String, String> settings,
        List<String> faults) {
    /** A moment in an archive. */
    @FunctionalInterface
    interface Moment {
        /** Restores the exchange as it was at this moment. */
        Restored restore(Path archive, Duration history) throws IOException;
    }

    private static final Set<String> OWN = Set.of("at", "sequence", "order", "follow", "archive", "history", "to");

    /** With other values, the process could reach a running Bourse, or others could take its data for the present. */
    private static final Map<String, String> ISOLATION = isolation();

    /**
     * Reads the options.
     *
     * @param arguments the command line
     * @param archive the setting {@code exchange.archive}, used without {@code --archive}
     */
    static RestoreOptions from(Map<String, String> arguments, String archive, Instant now) {
        Settings own = Settings.of(arguments.entrySet().stream()
                .filter(argument -> OWN.contains(argument.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        Map<String, String> settings = new LinkedHashMap<>(arguments);
        settings.keySet().removeAll(OWN);
        ISOLATION.keySet().stream()
                .filter(settings::containsKey)
                .forEach(key -> own.fault(key, "is not allowed, because a restored exchange has no connections"));
        return new RestoreOptions(
                moment(own, now),
                archive(own, archive),
                own.duration("history", "1h", "0ms", "3650d"),
                own.text("to").map(Path::of).filter(folder -> isNew(own, folder)),
                settings,
                own.faults());
    }

    private static Moment moment(Settings own, Instant now) {
        Optional<String> at = own.text("at");
        long sequence = own.number("sequence", 0, 0, Long.MAX_VALUE);
        long order = own.number("order", 0, 0, Long.MAX_VALUE);
        boolean follow = own.flag("follow", false);
        if (Stream.of(at.isPresent(), sequence > 0, order > 0, follow)
                        .filter(given -> given)
                        .count()
                != 1) {
            own.fault("at", "is needed, or one of --sequence, --order and --follow in its place");
        }
        if (follow) {
            return (archive, history) -> Restored.present(archive, history, now);
        }
        if (order > 0) {
            return (archive, history) -> Restored.past(ArchivedExchange.beforeTradeOf(archive, order, history));
        }
        if (sequence > 0) {
            return (archive, history) -> Restored.past(ArchivedExchange.atOutput(archive, sequence, history));
        }
        Instant time = at.map(text -> time(own, text, now)).orElse(now);
        return (archive, history) -> Restored.past(ArchivedExchange.at(archive, time, history));
    }

    private static Instant time(Settings own, String text, Instant now) {
        try {
            Instant time = text.matches("\\d{1,18}")
                    ? Instant.EPOCH.plus(Long.parseLong(text), ChronoUnit.MICROS)
                    : OffsetDateTime.parse(text).toInstant();
            if (time.isAfter(now)) {
                own.fault("at", "'" + text + "' is in the future, it is now " + now.truncatedTo(ChronoUnit.SECONDS));
            }
            return time;
        } catch (DateTimeException invalid) {
            own.fault(
                    "at",
                    "'" + text + "' is not allowed, allowed is a time with its zone, such as"
                            + " 2026-12-22T14:30:05.123456Z, or the microseconds since 1970 UTC");
            return now;
        }
    }

    private static Path archive(Settings own, String configured) {
        Path archive = Path.of(own.text("archive", configured));
        if (archive.toString().isEmpty()) {
            own.fault("archive", "is not set, name the folder of a node's archive (exchange.archive)");
        } else if (!Files.isDirectory(archive)) {
            own.fault(
                    "archive",
                    "'" + archive + "' is not a folder, name the folder of a node's archive, or a copy of it");
        }
        return archive;
    }

    private static boolean isNew(Settings own, Path folder) {
        if (Files.exists(folder)) {
            own.fault("to", "'" + folder + "' exists already, name a new folder");
        }
        return true;
    }

    private static Map<String, String> isolation() {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("redis.url", "");
        values.put("cluster.join", "false");
        values.put("cluster.members", "");
        values.put("sessions.gateway", "none");
        values.put("data.feed", ExchangeFeed.NAME);
        values.put("marketdata.multicast", "false");
        for (Upstream upstream : Upstream.values()) {
            values.put(upstream.setting(), "");
        }
        return values;
    }

    /** Returns the arguments of the process. Its ports and files differ from those of a running Bourse. */
    List<String> arguments(Path folder) {
        Map<String, String> all = new LinkedHashMap<>();
        all.putAll(ISOLATION);
        for (String group : List.of("web", "management", "marketdata", "reporting")) {
            all.put(group + ".host", "127.0.0.1");
            all.put(group + ".port", group.equals("web") ? "8180" : "0");
        }
        all.put("cluster.partitions", "8");
        all.put("marketdata.folder", folder.resolve("marketdata").toString());
        all.put("marketdata.snapshot-interval", "0s");
        all.put("reporting.snapshot-interval", "0s");
        // The feed would otherwise skip old trades.
        all.put("data.exchange.history", "3650d");
        all.put("log.folder", "");
        all.put("classification.log", "off");
        all.put("classification.payload-folder", folder.resolve("engines").toString());
        all.put("log.file", folder.resolve("bourse.log").toString());
        all.putAll(settings);
        return all.entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toList();
    }
}
