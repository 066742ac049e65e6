package dev.bourse.bench.pipeline;

import java.util.Arrays;

/**
 * Generates the ticks of a partition, one instrument after the other. A price starts at 10,000 and changes by -3 to 4.
 * Sizes are 1 to 16. The same partition and instruments give the same ticks. Used by one thread.
 */
final class RandomWalk {
    /** Event time of the first tick, milliseconds since 1970. */
    private static final long START = 1_700_000_000_000L;

    private final int[] instruments;
    private final long[] sequences;
    private final long[] prices;
    private long random;
    private long made;
    private int slot;
    private long roundMillis;
    private long time;
    private long nextTime = START;

    /**
     * Creates the generator of a partition.
     *
     * @param instruments ids of the instruments of the partition
     * @param roundMillis event time between two ticks of an instrument, or 0 for 1 ms after each tick of the partition
     */
    RandomWalk(int partition, int[] instruments, long roundMillis) {
        this.instruments = instruments.clone();
        this.roundMillis = roundMillis;
        this.sequences = new long[instruments.length];
        this.prices = new long[instruments.length];
        Arrays.fill(prices, 10_000);
        this.random = partition * 0x9e3779b97f4a7c15L + 1;
    }

    /** Moves on to the next tick. */
    void next() {
        slot = (int) (made % instruments.length);
        time = nextTime;
        random ^= random << 13;
        random ^= random >>> 7;
        random ^= random << 17;
        prices[slot] = Math.max(1, prices[slot] + (random & 7) - 3);
        sequences[slot]++;
        made++;
        if (roundMillis == 0) {
            nextTime++;
        } else if (made % instruments.length == 0) {
            nextTime += roundMillis;
        }
    }

    /** Changes the event time between two ticks of an instrument. 0 is as in the constructor. */
    void setRoundMillis(long millis) {
        roundMillis = millis;
    }

    /** Number of generated ticks. */
    long made() {
        return made;
    }

    /** Number of instruments. */
    int instruments() {
        return instruments.length;
    }

    /** All further ticks have this time or a later one. */
    long watermark() {
        return nextTime;
    }

    int instrument() {
        return instruments[slot];
    }

    long sequence() {
        return sequences[slot];
    }

    long time() {
        return time;
    }

    long price() {
        return prices[slot];
    }

    long size() {
        return 1 + (random >>> 60);
    }
}
