package dev.bourse.data;

import dev.bourse.data.batch.OverflowPolicy;
import dev.bourse.data.batch.PartitionBatcher;
import dev.bourse.data.batch.PartitionBatchers;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.TickIntake;
import dev.bourse.data.tick.LiveTick;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Passes the ticks of one feed to the batchers, and remembers if one was refused. Runs on the context of the data
 * verticle.
 */
final class FeedIntake implements TickIntake {
    /** The index of a feed that has not been numbered yet. */
    static final int NEW = -1;

    /** Number of ticks that share one reading of the clock, since reading it costs more than accepting a tick. */
    private static final int CLOCK_EVERY = 64;

    /** The index of this feed among the feeds of the process. The batchers keep a watermark for each index. */
    private int place = NEW;

    private final Feed feed;
    private final SymbolClaims claims;
    private final OverflowPolicy policy;
    private final PartitionBatchers batchers;
    private final Clock clock;
    private final long latenessMillis;
    private long nowNanos;
    private int sinceClock = CLOCK_EVERY;
    private boolean refused;

    FeedIntake(
            Feed feed,
            SymbolClaims claims,
            OverflowPolicy policy,
            PartitionBatchers batchers,
            Clock clock,
            Duration lateness) {
        this.feed = feed;
        this.claims = claims;
        this.latenessMillis = lateness.toMillis();
        this.policy = policy;
        this.batchers = batchers;
        this.clock = clock;
    }

    @Override
    public Result offer(int instrument, long firstSequence, long time, long price, long size, int flags) {
        int partition = batchers.partitionOf(instrument);
        PartitionBatcher batcher = batchers.batcher(partition);
        if (batcher == null) {
            return Result.NOT_OWNED;
        }
        if (claims.claim(feed, instrument)
                && !batcher.offer(policy, instrument, firstSequence, time, price, size, flags, now())) {
            refused = true;
            return Result.FULL;
        }
        batchers.markDirty(partition);
        return Result.ACCEPTED;
    }

    @Override
    public Result offer(int instrument, BarRecord record) {
        return offer(instrument, record, false);
    }

    private Result offer(int instrument, BarRecord record, boolean isCorrection) {
        PartitionBatcher batcher = batchers.batcherOf(instrument);
        if (batcher == null) {
            return Result.NOT_OWNED;
        }
        if (claims.claim(feed, instrument) && !batcher.offer(instrument, record, isCorrection, now())) {
            refused = true;
            return Result.FULL;
        }
        batchers.markDirty(batchers.partitionOf(instrument));
        return Result.ACCEPTED;
    }

    @Override
    public Result admit(LiveTick tick, Consumer<RecordVerdict> outcome) {
        PartitionBatcher batcher = batchers.batcherOf(tick.instrument());
        if (batcher == null) {
            return Result.NOT_OWNED;
        }
        RecordVerdict verdict = claims.claim(feed, tick.instrument())
                ? batcher.recent().check(tick, latenessMillis)
                : RecordVerdict.OTHER_FEED;
        if (verdict.kind() == RecordVerdict.Kind.ACCEPTED) {
            Result result = tick.record() == null
                    ? offer(tick)
                    : offer(tick.instrument(), tick.record(), verdict != RecordVerdict.ACCEPTED);
            if (result != Result.ACCEPTED) {
                return result;
            }
            if (batcher.wasShed()) {
                verdict = RecordVerdict.SHED;
            } else {
                batcher.recent().add(tick);
            }
        }
        outcome.accept(verdict);
        return Result.ACCEPTED;
    }

    @Override
    public boolean hasOnlyVendors() {
        return claims.hasOnlyVendors();
    }

    @Override
    public void watermark(int partition, long time) {
        PartitionBatcher batcher = batchers.batcher(partition);
        if (batcher != null) {
            batcher.watermark(place, time);
            batchers.markDirty(partition);
        }
    }

    @Override
    public boolean isSeeding() {
        return batchers.isSeeding();
    }

    /** Reads the clock again for the next tick. Called in each turn of the event loop. */
    void refreshClock() {
        sinceClock = CLOCK_EVERY;
    }

    /**
     * Sets the place of the feed among all feeds of the process. Returns the earlier one, {@link #NEW} if it had none.
     */
    int move(int to) {
        int before = place;
        place = to;
        return before;
    }

    /** Whether a tick was refused since the last call. */
    boolean takeRefused() {
        boolean was = refused;
        refused = false;
        return was;
    }

    private long now() {
        if (++sinceClock >= CLOCK_EVERY) {
            sinceClock = 0;
            nowNanos = clock.nanos();
        }
        return nowNanos;
    }
}
