package dev.bourse.data.feed;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.market.calendar.TradingCalendar;
import java.util.HashSet;
import java.util.Set;

/**
 * Passes on the ticks of a venue, and its watermark: the time of the newest tick. If the venue is silent, it follows
 * the clock with a delay. Runs on the context of the data verticle.
 */
final class LiveIntake {
    /** Delay behind the clock, in which late ticks are still expected. */
    static final long DELAY_MILLIS = 5_000;

    private static final long INTERVAL_MILLIS = 500;

    private final FeedContext context;
    private final Set<Integer> partitions = new HashSet<>();
    private final long timer;
    private final String feed;
    private final SilenceMetrics silence;
    private long newest;

    LiveIntake(FeedContext context, String feed, TradingCalendar calendar) {
        this.feed = feed;
        this.silence = new SilenceMetrics(context.node(), feed, Set.of(), calendar);
        this.context = context;
        this.timer = context.node().vertx().setPeriodic(INTERVAL_MILLIS, tick -> update());
    }

    void acquire(int partition) {
        partitions.add(partition);
    }

    void release(int partition) {
        partitions.remove(partition);
    }

    TickIntake.Result offer(LiveTick tick) {
        TickIntake.Result result = context.intake().offer(tick);
        if (result == TickIntake.Result.ACCEPTED) {
            newest = Math.max(newest, tick.time());
            silence.heard(feed, 0);
        }
        return result;
    }

    void stop() {
        silence.stop();
        context.node().vertx().cancelTimer(timer);
    }

    private void update() {
        long now = context.node().clock().millis();
        long watermark = Math.max(Math.min(newest, now), now - DELAY_MILLIS);
        partitions.forEach(partition -> context.intake().watermark(partition, watermark));
    }
}
