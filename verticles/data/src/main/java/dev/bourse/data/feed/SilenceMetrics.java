package dev.bourse.data.feed;

import dev.bourse.data.silence.Silence;
import dev.bourse.data.vendor.VendorTarget;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.cluster.Node;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Exports the {@link Silence} of a feed's vendors. A vendor can send to any data process, so the alert takes the
 * minimum over all processes. Runs on the context of the data verticle.
 */
final class SilenceMetrics {
    private static final long INTERVAL_MILLIS = 1_000;

    private final Node node;
    private final String feed;
    private final Map<String, Watched> vendors = new HashMap<>();
    private final long timer;

    private record Watched(Silence silence, AtomicLong silent, AtomicLong interval) {}

    /** @param expected the vendors that have a token. Without any, the whole feed counts as one vendor */
    SilenceMetrics(Node node, String feed, Set<String> expected, TradingCalendar calendar) {
        this.node = node;
        this.feed = feed;
        for (String vendor : expected.isEmpty() ? Set.of(feed) : expected) {
            Watched watched =
                    new Watched(new Silence(calendar, node.clock().millis()), new AtomicLong(), new AtomicLong());
            vendors.put(vendor, watched);
            node.telemetry()
                    .gauge(
                            "feed.silent.seconds",
                            "Trading time since a vendor's last accepted record here, or 0 while the market is closed",
                            () -> watched.silent.get() / 1e3,
                            "feed",
                            feed,
                            "vendor",
                            vendor);
            node.telemetry()
                    .gauge(
                            "feed.interval.seconds",
                            "Trading time expected between a vendor's records, or 0 before its first record",
                            () -> watched.interval.get() / 1e3,
                            "feed",
                            feed,
                            "vendor",
                            vendor);
        }
        timer = node.vertx()
                .setPeriodic(
                        INTERVAL_MILLIS,
                        due -> vendors.values().forEach(watched -> {
                            watched.silent.set(
                                    watched.silence.count(node.clock().millis()));
                            watched.interval.set(watched.silence.interval());
                        }));
    }

    /** Wraps a target. Duplicates and rejected records do not end a silence. */
    VendorTarget following(VendorTarget target, Duration pollInterval) {
        return (vendor, sequence, tick, outcome) -> target.offer(vendor, sequence, tick, outcome.andThen(verdict -> {
            if (verdict.kind() == RecordVerdict.Kind.ACCEPTED) {
                heard(vendor.name(), Math.max(pollInterval.toMillis(), tick.barMillis()));
            }
        }));
    }

    void heard(String vendor, long lengthMillis) {
        Watched watched = vendors.getOrDefault(vendor, vendors.get(feed));
        if (watched != null) {
            watched.silence.heard(lengthMillis);
        }
    }

    /** A feed that was removed is not silent. */
    void stop() {
        node.vertx().cancelTimer(timer);
        vendors.values().forEach(watched -> watched.silent.set(0));
    }
}
