package dev.bourse.data.feed;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.market.message.TickFlags;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the ticks of a live feed, and its watermark: the time of the newest tick. If vendors are silent, it follows
 * the clock with a delay. Runs on the context of the data verticle.
 */
final class LiveIntake {
    /** Delay behind the clock, in which late ticks of vendors are still expected. */
    private static final long DELAY_MILLIS = 5_000;

    private static final long INTERVAL_MILLIS = 500;

    private final FeedContext context;
    private final Set<Integer> partitions = new HashSet<>();
    private final long timer;
    private long newest;

    /** The quote whose bid has just been accepted, while its ask has found no room. */
    private @Nullable LiveTick halfOffered;

    LiveIntake(FeedContext context) {
        this.context = context;
        this.timer = context.node().vertx().setPeriodic(INTERVAL_MILLIS, tick -> update());
    }

    void acquire(int partition) {
        partitions.add(partition);
    }

    void release(int partition) {
        partitions.remove(partition);
    }

    /**
     * Offers a tick or a quote. If a quote is refused, its bid may be passed on twice, which has no effect.
     *
     * @param whenLate runs if the tick is accepted, but too late for its bar
     */
    TickIntake.Result offer(LiveTick tick, Runnable whenLate) {
        TickIntake.Result result = tick.equals(halfOffered) ? TickIntake.Result.ACCEPTED : offer(tick);
        halfOffered = null;
        if (result == TickIntake.Result.ACCEPTED && tick.ask() != null) {
            result = offer(tick.ask());
            halfOffered = result == TickIntake.Result.FULL ? tick : null;
        }
        if (result == TickIntake.Result.ACCEPTED) {
            newest = Math.max(newest, tick.time());
            if (TickFlags.isTrade(tick.flags()) && !context.intake().recordTrade(tick.instrument(), tick.time())) {
                whenLate.run();
            }
        }
        return result;
    }

    private TickIntake.Result offer(LiveTick tick) {
        return context.intake().offer(tick.instrument(), 1, tick.time(), tick.price(), tick.size(), tick.flags());
    }

    void stop() {
        context.node().vertx().cancelTimer(timer);
    }

    private void update() {
        long now = context.node().clock().millis();
        long watermark = Math.max(Math.min(newest, now), now - DELAY_MILLIS);
        partitions.forEach(partition -> context.intake().watermark(partition, watermark));
    }
}
