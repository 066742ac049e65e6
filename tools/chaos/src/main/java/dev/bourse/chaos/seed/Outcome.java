package dev.bourse.chaos.seed;

import dev.bourse.platform.time.Jitter;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of one seed.
 *
 * @param digest a hash of all events with their times, which is the same in each run of the seed
 * @param events the number of events
 * @param simulated the virtual time that has passed
 * @param counts how often each fault and each rare situation occurred, see {@link World#count}
 * @param failure the first broken invariant or unhandled exception
 */
public record Outcome(
        String simulation,
        long seed,
        long digest,
        long events,
        Duration simulated,
        SortedMap<String, Long> counts,
        Optional<Throwable> failure) {

    /** Runs a seed on this thread. */
    public static Outcome of(SeededSimulation simulation, long seed) {
        return of(simulation, seed, null);
    }

    /** Runs a seed, and passes each note and each line of the processes' logs to {@code trace}. */
    public static Outcome of(SeededSimulation simulation, long seed, @Nullable Consumer<String> trace) {
        World world = new World(seed, trace);
        try (SimulatedLog _ = new SimulatedLog(world)) {
            Jitter.with(world.random(), () -> simulation.run(world));
        } catch (RuntimeException | AssertionError failure) {
            world.fail(failure);
        }
        return world.outcome(simulation.name());
    }

    /** The command that repeats this run. */
    public String command() {
        return "./bourse chaos --only=" + simulation + " --seed=" + seed + " --trace";
    }

    /**
     * For tests.
     *
     * @throws AssertionError if the run has failed, with the command that repeats it
     */
    public Outcome orThrow() {
        if (failure.isPresent()) {
            throw new AssertionError(failure.get() + "\nRepeat it with: " + command(), failure.get());
        }
        return this;
    }
}
