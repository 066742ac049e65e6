package dev.bourse.exchange.sequencer;

import dev.bourse.platform.flow.LogThrottle;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Keeps an error that repeats from flooding the log. Aeron retries at once, so one fault can cause hundreds of errors
 * in a second. Errors are alike if their class and the beginning of their text are, without the numbers. Thread-safe.
 */
final class RepeatedErrors {
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final int BEGINNING = 60;
    /** Maximum number of error kinds that are tracked separately. All further kinds count as one. */
    private static final int MAX_KINDS = 100;

    private final LongSupplier nanoTime;
    private final Map<String, LogThrottle> kinds = new HashMap<>();

    RepeatedErrors(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns how many similar errors were suppressed before this one, or nothing if this one should be suppressed too.
     */
    synchronized OptionalLong admit(Throwable error) {
        String text = String.valueOf(error.getMessage()).replaceAll("-?\\d+", "");
        String name = error.getClass().getName() + text.substring(0, Math.min(BEGINNING, text.length()));
        String key = kinds.size() < MAX_KINDS || kinds.containsKey(name) ? name : "";
        long now = nanoTime.getAsLong();
        return kinds.computeIfAbsent(key, added -> new LogThrottle(1, PERIOD, now))
                .admit(now);
    }
}
