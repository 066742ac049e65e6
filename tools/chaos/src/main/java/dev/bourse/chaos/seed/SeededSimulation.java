package dev.bourse.chaos.seed;

/** A system that runs in a {@link World}, with its faults and its checks. */
public interface SeededSimulation {
    /** The name for {@code bourse chaos --only}. */
    String name();

    /**
     * Starts the processes, runs the world and checks the result. All choices must come from the world, and nothing
     * that a run changes may be kept for the next one.
     *
     * @throws AssertionError if the result is wrong
     */
    void run(World world);
}
