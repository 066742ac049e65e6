package dev.bourse.platform.launch;

import java.util.Optional;
import java.util.function.Consumer;

/** Prints each step of the startup once, and repeats what it is waiting for while it makes no progress. */
final class StartProgress {
    private static final long REMINDER_MILLIS = 15_000;

    private final Consumer<String> out;
    private Optional<StartStep> shown = Optional.empty();
    private long since;
    private long printed;

    StartProgress(Consumer<String> out) {
        this.out = out;
    }

    /**
     * @param millis time since the start began
     * @param awaited the parts that are not up yet
     */
    void update(long millis, Optional<StartStep> step, String awaited) {
        if (!step.equals(shown)) {
            shown = step;
            since = millis;
            printed = millis;
            step.ifPresent(next -> out.accept("[" + next.number() + "/" + next.steps() + "] " + next.text()));
        } else if (millis - printed >= REMINDER_MILLIS) {
            printed = millis;
            out.accept("Still waiting for " + awaited + " after " + (millis - since) / 1_000 + " s"
                    + step.map(same -> ": " + same.text()).orElse(""));
        }
    }
}
