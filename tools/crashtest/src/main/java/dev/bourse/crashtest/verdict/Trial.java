package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.Fault;
import java.util.List;

/**
 * The conditions of one run.
 *
 * @param seed the seed of the market
 * @param paused whether the market stands still. Then only the program and the faults move it, however fast they are
 */
public record Trial(long seed, List<Fault> faults, boolean paused) {
    public Trial {
        faults = List.copyOf(faults);
    }

    /** Whether one of its faults moves the clock. */
    public boolean movesClock() {
        return faults.stream().anyMatch(fault -> fault.kind().movesClock());
    }

    public Trial with(List<Fault> others) {
        return new Trial(seed, others, paused);
    }
}
