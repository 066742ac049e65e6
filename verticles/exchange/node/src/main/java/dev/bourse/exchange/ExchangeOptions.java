package dev.bourse.exchange;

import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.NodeOptions.JournalOptions;
import dev.bourse.exchange.sequencer.NodeOptions.NodeResources;
import dev.bourse.exchange.sequencer.NodeOptions.NodeTimeouts;
import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.time.Duration;

/** Reads the settings {@code exchange.*}. {@link NodeOptions} describes them. */
public final class ExchangeOptions {
    private static final int MAX_NODES = 9;
    private static final Duration MIN = Duration.ofMillis(10);
    private static final Duration MAX = Duration.ofMinutes(1);
    private static final int MIN_TERM = 64 << 10;
    private static final int MAX_TERM = 1 << 30;

    private ExchangeOptions() {}

    /** Reads the options. Invalid values are reported as faults of the settings. */
    public static NodeOptions from(Settings settings) {
        int node = settings.integer("exchange.node", 0, 0, MAX_NODES - 1);
        NodePorts ports = ExchangeAddress.ports(settings);
        int members = ports.hosts().size();
        if (node >= members) {
            settings.fault(
                    "exchange.node",
                    "must be from 0 to " + (members - 1) + " because exchange.members is " + members + ", but is "
                            + node);
        }
        NodeOptions defaults =
                NodeOptions.local(Path.of("data", "exchange", "node-" + node), node, members, NodePorts.DEFAULT_BASE);
        NodeResources resources = defaults.resources();
        Path directory = settings.path("exchange.directory", defaults.directory());
        return new NodeOptions(
                directory,
                node,
                ports,
                ExchangeAddress.secrets(settings, directory, ports),
                timeouts(settings, defaults.timeouts()),
                journal(settings, defaults.journal()),
                new NodeResources(
                        powerOfTwo(settings, "exchange.log-term-bytes", resources.logTermBytes()),
                        powerOfTwo(settings, "exchange.output-term-bytes", resources.outputTermBytes()),
                        settings.integer("exchange.expected-orders", resources.expectedOrders(), 1_000, 8_000_000),
                        settings.integer("exchange.park-micros", resources.maxParkMicros(), 0, 1_000_000),
                        settings.integer(
                                "exchange.matching-cpu",
                                resources.matchingCpu(),
                                NodeResources.ANY_CPU,
                                NodeResources.MAX_CPU)),
                defaults.sessions());
    }

    private static NodeTimeouts timeouts(Settings settings, NodeTimeouts defaults) {
        return new NodeTimeouts(
                settings.duration("exchange.heartbeat-timeout", defaults.heartbeat(), MIN, MAX),
                settings.duration("exchange.election-timeout", defaults.election(), MIN, MAX));
    }

    private static JournalOptions journal(Settings settings, JournalOptions defaults) {
        return new JournalOptions(
                settings.integer("exchange.sync-level", defaults.syncLevel(), 0, 2),
                powerOfTwo(settings, "exchange.segment-bytes", defaults.segmentBytes()),
                settings.duration(
                        "exchange.snapshot-interval", defaults.snapshotInterval(), Duration.ZERO, Duration.ofDays(7)),
                settings.integer("exchange.retained-snapshots", defaults.retainedSnapshots(), 2, 1_000),
                settings.number("exchange.retained-output-bytes", defaults.retainedOutputBytes(), 1 << 20, 1L << 50),
                settings.number("exchange.minimum-free-bytes", defaults.minimumFreeBytes(), 0, 1L << 50),
                settings.text("exchange.archive", defaults.archive()),
                settings.duration(
                        "exchange.archive-interval", defaults.archiveInterval(), Duration.ZERO, Duration.ofDays(7)),
                settings.number("exchange.unverified-until", defaults.unverifiedUntil(), 0, 1L << 53),
                archiveFetch(settings));
    }

    private static String archiveFetch(Settings settings) {
        String command = settings.text("exchange.archive-fetch", "");
        if (!command.isEmpty() && !(command.contains("%f") && command.contains("%p"))) {
            settings.fault(
                    "exchange.archive-fetch",
                    "must contain %f for the archived file's name and %p for the destination path");
        }
        return command;
    }

    private static int powerOfTwo(Settings settings, String key, int fallback) {
        int value = settings.integer(key, fallback, MIN_TERM, MAX_TERM);
        if (Integer.bitCount(value) != 1) {
            settings.fault(key, "must be a power of two from " + MIN_TERM + " to " + MAX_TERM + ", but is " + value);
        }
        return value;
    }
}
