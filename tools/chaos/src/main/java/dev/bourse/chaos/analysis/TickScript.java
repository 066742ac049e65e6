package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.World;
import dev.bourse.market.message.TickFlags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The ticks of a run by partition: trades and quotes of a random walk, in bursts with quiet times between them. Their
 * event time runs ten times as fast as the world's, so that bars close and the index moves.
 *
 * @param number chooses the ticks and the number of partitions
 */
record TickScript(int number, List<List<Tick>> partitions) {
    static final int INSTRUMENTS = 4;
    static final Duration LENGTH = Duration.ofSeconds(25);

    private static final int SPEED = 10;

    /** @param dueMillis the time of the world from which the source has the tick */
    record Tick(long dueMillis, int instrument, long price, long size, int flags) {
        long time() {
            return eventTime(dueMillis);
        }
    }

    static TickScript of(int number) {
        RandomGenerator random = new SplittableRandom(number);
        List<List<Tick>> partitions = new ArrayList<>();
        while (partitions.size() < 1 + number % 2) {
            partitions.add(new ArrayList<>());
        }
        long[] prices = random.longs(INSTRUMENTS, 2_000, 9_000).toArray();
        for (long due = 0; due < LENGTH.toMillis(); due += random.nextInt(10) == 0 ? 1_500 : random.nextLong(1, 300)) {
            for (int left = random.nextInt(1, 16); left > 0; left--) {
                int instrument = random.nextInt(INSTRUMENTS);
                prices[instrument] += random.nextLong(-5, 6);
                int flags = random.nextInt(8) == 0 ? TickFlags.BID : TickFlags.TRADE;
                partitions
                        .get(instrument % partitions.size())
                        .add(new Tick(due, instrument, prices[instrument], random.nextLong(1, 500), flags));
            }
        }
        return new TickScript(number, partitions);
    }

    /** The event time at a time of the world, in milliseconds since 1970. */
    static long eventTime(long worldMillis) {
        return World.START.toEpochMilli() + SPEED * worldMillis;
    }
}
