package dev.bourse.chaos;

import java.time.Duration;
import java.util.OptionalInt;

/**
 * How much the scenarios do.
 *
 * @param isShort whether each fault is injected only as often as needed to show it
 * @param seconds duration of the ticks, empty to let each scenario choose it
 * @param rate ticks a second
 * @param symbols instruments of the ticks
 * @param orders orders a second
 */
record Size(boolean isShort, OptionalInt seconds, int rate, int symbols, int orders) {
    static final Size FULL = new Size(false, OptionalInt.empty(), 100_000, 512, 5_000);
    static final Size SHORT = new Size(true, OptionalInt.empty(), 1_000, 32, 300);

    /** One of two numbers, such as how often a fault is injected. */
    int choose(int full, int ifShort) {
        return isShort ? ifShort : full;
    }

    /** The time after which a scenario is stopped, at least twice what the longest one needs. */
    Duration deadline() {
        return Duration.ofHours(1).plusSeconds(4L * seconds.orElse(0));
    }
}
