package dev.bourse.platform.time;

import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** The source of randomness that spreads out retries and timers. A simulation replaces it with a seeded one. */
public final class Jitter {
    private static final ScopedValue<RandomGenerator> SEEDED = ScopedValue.newInstance();

    private Jitter() {}

    /** The generator of this thread. Not for secrets. */
    public static RandomGenerator random() {
        return SEEDED.orElse(ThreadLocalRandom.current());
    }

    /** Runs a simulation, in which {@link #random} returns this generator. */
    public static void with(RandomGenerator seeded, Runnable simulation) {
        ScopedValue.where(SEEDED, seeded).run(simulation);
    }
}
