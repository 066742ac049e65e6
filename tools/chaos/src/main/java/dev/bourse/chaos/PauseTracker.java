package dev.bourse.chaos;

import java.util.ArrayDeque;
import java.util.Deque;

/** Measures the pauses between heartbeats. Safe for all threads. */
final class PauseTracker {
    /** Shorter pauses are ignored. */
    private static final long MIN_PAUSE_MILLIS = 200;

    private static final int MAX_PAUSES = 1_000;

    private record Pause(long from, long to) {}

    private final Deque<Pause> pauses = new ArrayDeque<>();
    private long last;

    /** Records a heartbeat. */
    synchronized void heartbeat(long millis) {
        if (last > 0 && millis - last >= MIN_PAUSE_MILLIS) {
            pauses.addLast(new Pause(last, millis));
            if (pauses.size() > MAX_PAUSES) {
                pauses.removeFirst();
            }
        }
        last = Math.max(last, millis);
    }

    /** The time since the last heartbeat, 0 before the first one. */
    synchronized long now(long millis) {
        return last > 0 ? millis - last : 0;
    }

    /** The longest pause after a moment. A pause that has not ended counts until now. */
    synchronized long longestSince(long millis, long now) {
        long longest = last > 0 ? now - Math.max(last, millis) : 0;
        for (Pause pause : pauses) {
            if (pause.to() >= millis) {
                longest = Math.max(longest, pause.to() - Math.max(pause.from(), millis));
            }
        }
        return longest;
    }
}
