package dev.bourse.cli.supervise;

import dev.bourse.platform.flow.Backoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/**
 * Decides when an ended process is restarted. The pause doubles with each failure, with jitter so that several
 * processes do not restart at the same time. After too many failures within a time window, the process is not
 * restarted. Each process has its own policy. Not thread-safe.
 */
final class RestartPolicy {
    private final Limits limits;
    private final RandomGenerator random;
    private final Deque<Long> deaths = new ArrayDeque<>();

    /**
     * The limits of the policy. All times are in milliseconds.
     *
     * @param firstPause longest pause before the first restart
     * @param maxPause maximum pause
     * @param deaths number of failures within {@code window} after which the process is not restarted
     * @param window time for which a failure counts
     */
    record Limits(long firstPause, long maxPause, int deaths, long window) {
        static final Limits DEFAULT = new Limits(250, 15_000, 8, 120_000);
    }

    RestartPolicy(Limits limits, RandomGenerator random) {
        this.limits = limits;
        this.random = random;
    }

    /**
     * Records the end of the process.
     *
     * @param now current time in milliseconds, never decreases
     * @return the pause before the restart in milliseconds, or empty if the process is not restarted
     */
    OptionalLong died(long now) {
        while (!deaths.isEmpty() && now - deaths.peekFirst() >= limits.window()) {
            deaths.removeFirst();
        }
        deaths.addLast(now);
        if (deaths.size() >= limits.deaths()) {
            return OptionalLong.empty();
        }
        Backoff pauses =
                new Backoff(Duration.ofMillis(limits.firstPause()), Duration.ofMillis(limits.maxPause()), random);
        return LongStream.generate(pauses::nextMillis).skip(deaths.size() - 1L).findFirst();
    }

    /** Returns the number of failures within the time window. */
    int deaths() {
        return deaths.size();
    }
}
