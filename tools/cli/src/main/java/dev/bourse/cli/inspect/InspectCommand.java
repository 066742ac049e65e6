package dev.bourse.cli.inspect;

import dev.bourse.adapter.data.ExchangeFeed;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.cli.backup.Backup;
import dev.bourse.cli.backup.PointInTimeOption;
import dev.bourse.cli.cluster.RunsGroups;
import dev.bourse.data.DataGroup;
import dev.bourse.exchange.archive.ArchivedExchange;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.time.Clock;
import dev.bourse.state.StateGroup;
import dev.bourse.web.proxy.Upstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/** {@code bourse inspect}: shows the exchange as it was at a moment of its archive. */
@Command(
        name = "inspect",
        exitCodeOnInvalidInput = 1,
        customSynopsis = "bourse inspect --at=TIME [--archive=DIR] [OPTIONS] [--KEY=VALUE...]",
        description = {
            "Inspect the exchange at a point in time, or follow its archive.",
            "Starts a separate read-only process with a web UI on port 8180. Accepts --web.port and other"
                    + " settings of 'run'."
        })
public final class InspectCommand implements Callable<Integer>, RunsGroups {
    /**
     * Settings that isolate the process. Otherwise it could reach a running Bourse, or others could mistake its data
     * for current data.
     */
    private static final Map<String, String> ISOLATION = isolation();

    private static final Duration MAX_HISTORY = Duration.ofDays(3_650);

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Timestamp with a time zone, such as 2026-12-22T14:30:05.123456Z, or microseconds since 1970.")
    private @Nullable String at;

    @Option(
            names = "--sequence",
            paramLabel = "N",
            description =
                    "Instead of --at, stop just after this sequence number, as reported in trades and order books.")
    private @Nullable Long sequence;

    @Option(
            names = "--order",
            paramLabel = "ID",
            description = "Instead of --at, stop just before this order's first trade.")
    private @Nullable Long order;

    @Option(names = "--follow", description = "Instead of --at, follow the archive as the node updates it.")
    private boolean follow;

    @Option(
            names = "--archive",
            paramLabel = "DIR",
            description = "Journal archive or backup (default: exchange.archive).")
    private @Nullable Path archive;

    @Option(
            names = "--history",
            paramLabel = "TIME",
            description = "How much history to load for trades, bars and signals (default: 1h).")
    private String history = "1h";

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "New directory for bars and logs (default: a temporary directory).")
    private @Nullable Path to;

    @Unmatched
    private List<String> words = new ArrayList<>();

    /** Reads the exchange from its archive. */
    @FunctionalInterface
    interface Moment {
        Restored restore() throws IOException;
    }

    @Override
    public Integer call() throws IOException {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        SettingSources sources = SettingSources.read(words, System.getenv());
        Moment moment = moment(sources, Instant.ofEpochMilli(Clock.SYSTEM.millis()));
        line.getOut().println("Reading " + archive + " ...");
        Restored restored = moment.restore();
        Path folder = to == null ? Files.createTempDirectory("bourse-restored-") : PrivateFiles.folder(to);
        RestoredGroup services = new RestoredGroup(restored, () -> {
            if (to == null) {
                IoUtil.delete(folder.toFile(), false);
            }
        });
        return Application.start(
                settings(sources, folder),
                new DataGroup(settings -> Optional.of(new ExchangeFeed(reading -> restored.exchange()))),
                new StateGroup(),
                new ClassificationGroup(),
                services.page(),
                services);
    }

    /**
     * The moment that the options name.
     *
     * @throws StartFailure with all faults of the options
     */
    Moment moment(SettingSources sources, Instant now) throws IOException {
        Settings own = Settings.of(Map.of("history", history));
        Duration before = own.duration("history", Duration.ofHours(1), Duration.ZERO, MAX_HISTORY);
        Instant time = at == null ? now : PointInTimeOption.time(own, at, now);
        Path folder = archive(own, Settings.of(sources).text("exchange.archive", ""));
        if (Stream.of(at, sequence, order).filter(Objects::nonNull).count() + (follow ? 1 : 0) != 1) {
            own.fault("at", "is required unless you specify --sequence, --order or --follow");
        }
        long number = Objects.requireNonNullElse(sequence, Objects.requireNonNullElse(order, 1L));
        if (number < 1) {
            own.fault(sequence == null ? "order" : "sequence", "must be 1 or more, but is " + number);
        }
        if (to != null && Files.exists(to)) {
            own.fault("to", "'" + to + "' already exists, specify a new directory");
        }
        ISOLATION.keySet().stream()
                .filter(sources.arguments()::containsKey)
                .forEach(key -> own.fault(key, "is not allowed, because a restored exchange has no connections"));
        StartFailure.unlessEmpty(own.faults());
        if (follow) {
            return () -> Restored.present(folder, before, now);
        }
        if (order != null) {
            return () -> Restored.past(ArchivedExchange.beforeTradeOf(folder, number, before));
        }
        return () -> Restored.past(
                sequence == null
                        ? ArchivedExchange.at(folder, time, before)
                        : ArchivedExchange.atOutput(folder, number, before));
    }

    private Path archive(Settings own, String configured) throws IOException {
        Path folder = Objects.requireNonNullElse(archive, Path.of(configured));
        if (folder.toString().isEmpty()) {
            own.fault("archive", "is not set, specify a node's archive directory (exchange.archive)");
        } else if (!Files.exists(folder)) {
            own.fault(
                    "archive",
                    "'" + folder + "' is not a directory, specify a node's archive directory, or a copy of it");
        }
        Path journal = Backup.exists(folder) ? Backup.open(folder).archive() : folder;
        archive = journal;
        return journal;
    }

    private static Map<String, String> isolation() {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("redis.url", "");
        values.put("redis.tls-ca", "");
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

    /** The arguments of the process. Its ports and files differ from those of a running Bourse. */
    static List<String> settings(SettingSources given, Path folder) {
        Map<String, String> all = new LinkedHashMap<>(ISOLATION);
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
        all.putAll(given.arguments());
        return SettingSources.asArguments(all);
    }
}
