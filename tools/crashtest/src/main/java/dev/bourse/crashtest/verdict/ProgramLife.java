package dev.bourse.crashtest.verdict;

import java.util.List;

/**
 * What is known of the program's process.
 *
 * @param restarts when a fault has started it again, in microseconds on the wall clock
 * @param keepsFiles whether it has written files other than logs and caches, in which it may remember its state
 */
public record ProgramLife(List<Long> restarts, boolean keepsFiles) {
    /** The time of the last restart, or 0. */
    long lastRestart() {
        return restarts.isEmpty() ? 0 : restarts.getLast();
    }
}
