package dev.bourse.exchange.sequencer;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps an error that repeats from flooding the log. Aeron retries at once, so one fault can cause hundreds of errors
 * in a second. Errors are alike if their class and the beginning of their text are, without the numbers. Thread-safe.
 */
final class RepeatedErrors {
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int BEGINNING = 60;
    /** Further kinds count as one. */
    private static final int MAX_KINDS = 100;

    private final LongSupplier nanoTime;
    private final Map<String, Kind> kinds = new HashMap<>();

    private record Kind(long loggedAt, long skipped) {}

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
        Kind kind = kinds.get(key);
        if (kind != null && now - kind.loggedAt() < PERIOD_NANOS) {
            kinds.put(key, new Kind(kind.loggedAt(), kind.skipped() + 1));
            return OptionalLong.empty();
        }
        kinds.put(key, new Kind(now, 0));
        return OptionalLong.of(kind == null ? 0 : kind.skipped());
    }
}
