package dev.bourse.adapter.data;

import java.util.concurrent.TimeUnit;

/**
 * When the next block of the exchange's ticks is due. Each block becomes a batch in each of its partitions, and all
 * stages pay far more for a batch than for a tick. So the more ticks a block had, the longer the next one collects.
 * Used by one thread.
 */
final class BlockPace {
    /** Blocks grow if more than 500 ticks arrive in a second, and shrink otherwise. */
    private static final long NANOS_FOR_A_TICK = TimeUnit.MILLISECONDS.toNanos(2);

    /** Also the interval of blocks without ticks, which only move the position and the watermark. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private long handedOverAt;
    private long pauseNanos;

    BlockPace(long nowNanos) {
        handedOverAt = nowNanos - MAX_NANOS;
    }

    /** The time until a block with this number of ticks is due, 0 or less if it is. */
    long dueInNanos(int ticks, long nowNanos) {
        return handedOverAt + (ticks == 0 ? MAX_NANOS : pauseNanos) - nowNanos;
    }

    void handedOver(int ticks, long nowNanos) {
        handedOverAt = nowNanos;
        pauseNanos = Math.min(ticks * NANOS_FOR_A_TICK, MAX_NANOS);
    }
}
