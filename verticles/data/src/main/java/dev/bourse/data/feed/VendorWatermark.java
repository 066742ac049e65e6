package dev.bourse.data.feed;

import dev.bourse.data.vendor.EventClock;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorTarget;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The watermark of a vendor feed. Only the process that receives a vendor's records knows their order across
 * partitions. It publishes its {@link EventClock} to all data processes once the earlier records are durable, so the
 * watermark never overtakes a record that is still being forwarded or must be resent. Runs on the context of the data
 * verticle.
 */
final class VendorWatermark {
    private static final String ADDRESS = "data.watermark";
    private static final long INTERVAL_MILLIS = 100;

    /** An unchanged watermark is repeated after this many intervals, for processes that have started since. */
    private static final int REPEAT_INTERVALS = 10;

    private final FeedContext context;
    private final EventClock clock;
    private final Supplier<List<Vendor>> vendors;
    private final Set<Integer> partitions = new HashSet<>();
    private final MessageConsumer<Long> consumer;
    private final long timer;
    private List<Awaited> awaited = List.of();
    private Universe counted = Universe.EMPTY;
    private int instruments;
    private long candidate;
    private long watermark;
    private long intervals;

    /** Whether the last record found no room. A vendor that waits is not silent. */
    private boolean blocked;

    private record Awaited(Vendor vendor, long sequence, long losses) {}

    VendorWatermark(FeedContext context, Duration lateness, Supplier<List<Vendor>> vendors) {
        this.context = context;
        this.clock = new EventClock(Math.max(LiveIntake.DELAY_MILLIS, lateness.toMillis()));
        this.vendors = vendors;
        this.consumer = context.node().vertx().eventBus().consumer(ADDRESS, message -> advance(message.body()));
        this.timer = context.node().vertx().setPeriodic(INTERVAL_MILLIS, due -> update());
    }

    /** Wraps a target, to follow the records that it takes. */
    VendorTarget following(VendorTarget target) {
        return (vendor, sequence, tick, outcome) -> {
            blocked = !target.offer(vendor, sequence, tick, outcome.andThen(verdict -> {
                if (!verdict.rejected()) {
                    clock.add(tick, context.node().clock().millis());
                }
            }));
            return !blocked;
        };
    }

    void acquire(int partition) {
        partitions.add(partition);
    }

    void release(int partition) {
        partitions.remove(partition);
    }

    void stop() {
        context.node().vertx().cancelTimer(timer);
        consumer.unregister();
    }

    private void update() {
        long now = context.node().clock().millis();
        intervals++;
        // Silent vendors must not hold back other feeds.
        if (!context.intake().hasOnlyVendors()) {
            advance(now - LiveIntake.DELAY_MILLIS);
        }
        if (awaited.stream().anyMatch(each -> each.vendor.losses() != each.losses)) {
            // The clock has seen records that must be resent.
            clock.reset();
            candidate = 0;
        } else if (awaited.stream().anyMatch(each -> each.vendor.durable() < each.sequence)) {
            return;
        }
        if (candidate > watermark || intervals % REPEAT_INTERVALS == 0) {
            context.node().vertx().eventBus().publish(ADDRESS, Math.max(candidate, watermark));
        }
        candidate = blocked ? Math.min(clock.latest(), now) : clock.watermark(now, instruments());
        awaited = vendors.get().stream()
                .map(vendor -> new Awaited(vendor, vendor.lastSequence(), vendor.losses()))
                .toList();
    }

    private void advance(long time) {
        watermark = Math.max(watermark, time);
        partitions.forEach(partition -> context.intake().watermark(partition, watermark));
    }

    private int instruments() {
        Universe universe = context.node().instruments().universe();
        if (!universe.equals(counted)) {
            counted = universe;
            instruments = (int) universe.instruments().stream()
                    .filter(each -> !Instrument.isDerived(each.symbol()))
                    .count();
        }
        return instruments;
    }
}
