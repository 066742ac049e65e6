package dev.bourse.chaos.seed;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs events in the order of their virtual times, on one thread. Time only passes between events, so a minute of
 * waiting costs nothing. Every choice comes from one seed, which therefore repeats the run.
 */
public final class World {
    /** The time of day at the start, a Monday morning in New York. */
    public static final Instant START = Instant.parse("2026-01-05T15:00:00Z");

    /** Ends a run whose events never let time pass. */
    private static final long MAX_EVENTS = 5_000_000;

    private final long seed;
    private final RandomGenerator random;
    private final @Nullable Consumer<String> trace;
    private final PriorityQueue<Event> queue = new PriorityQueue<>();
    private final SortedMap<String, Long> counts = new TreeMap<>();
    private final SimulatedNetwork network;
    private final SimulatedBus bus;
    private long now;
    private long scheduled;
    private long events;
    private long digest;
    private int processes;
    private @Nullable SimulatedProcess current;
    private @Nullable Throwable failure;

    private record Event(long time, long number, @Nullable SimulatedProcess process, Runnable task)
            implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return time == other.time ? Long.compare(number, other.number) : Long.compare(time, other.time);
        }
    }

    World(long seed, @Nullable Consumer<String> trace) {
        this.seed = seed;
        this.trace = trace;
        random = new SplittableRandom(seed);
        network = new SimulatedNetwork(this);
        bus = new SimulatedBus(this);
    }

    /** The source of all choices. */
    public RandomGenerator random() {
        return random;
    }

    /** True with this probability, from 0 to 1. */
    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** One of these values. */
    public <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** A duration between two numbers of milliseconds. */
    public Duration millis(long min, long max) {
        return Duration.ofNanos(random.nextLong(min * 1_000_000, max * 1_000_000 + 1));
    }

    /** Nanoseconds since the start. */
    public long now() {
        return now;
    }

    public SimulatedNetwork network() {
        return network;
    }

    /** The event bus between the Vert.x instances of all processes. */
    public SimulatedBus bus() {
        return bus;
    }

    /** Starts a process. After a death, start another one, which may have the same name. */
    public SimulatedProcess start(String name) {
        note(name + " starts");
        return new SimulatedProcess(this, name, processes++);
    }

    /** Runs a task later, outside of all processes: a fault, or a step of a model. */
    public void after(Duration delay, Runnable task) {
        schedule(now + delay.toNanos(), null, task);
    }

    /** Runs events for this much virtual time. */
    public void runFor(Duration time) {
        runUntil(() -> false, time);
    }

    /**
     * Runs events until the condition holds, which is checked after each event.
     *
     * @return false if the limit was reached first
     * @throws AssertionError if an event has failed
     */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        long end = now + limit.toNanos();
        while (failure == null && !condition.getAsBoolean()) {
            if (queue.isEmpty() || queue.element().time() > end) {
                now = end;
                return false;
            }
            run(queue.remove());
        }
        if (failure != null) {
            throw new AssertionError("an event has failed", failure);
        }
        return true;
    }

    /** Adds a line to the trace and to its digest. The text must be the same in each run of the seed. */
    public void note(String text) {
        mix(text.hashCode());
        print(() -> text);
    }

    /** Counts a fault or a rare situation, so that a test can tell that the seeds still reach it. */
    public void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    /** Ends the run with a failure, even if the calling code would catch an exception. The first failure counts. */
    public void fail(Throwable cause) {
        if (failure == null) {
            failure = cause;
            print(() -> "FAILED: " + cause);
        }
    }

    /** Fails the run unless the condition holds. */
    public void check(boolean condition, Supplier<String> otherwise) {
        if (!condition) {
            fail(new AssertionError(otherwise.get()));
        }
    }

    /** Adds a line to the trace if somebody reads it, but not to the digest. */
    public void print(Supplier<String> line) {
        if (trace != null) {
            trace.accept(String.format(
                    Locale.ROOT, "%11.6f %-18s %s", now / 1e9, current == null ? "" : current, line.get()));
        }
    }

    /** The process whose event is running. */
    public Optional<SimulatedProcess> current() {
        return Optional.ofNullable(current);
    }

    void schedule(long time, @Nullable SimulatedProcess process, Runnable task) {
        queue.add(new Event(Math.max(now, time), scheduled++, process, task));
    }

    void mix(long value) {
        digest = Long.rotateLeft((digest ^ value) * 0x9e3779b97f4a7c15L, 29);
    }

    Outcome outcome(String simulation) {
        return new Outcome(
                simulation, seed, digest, events, Duration.ofNanos(now), counts, Optional.ofNullable(failure));
    }

    private void run(Event event) {
        now = event.time();
        SimulatedProcess process = event.process();
        if (process != null && !process.admits(event.task())) {
            return;
        }
        mix(now + (process == null ? -1 : process.number()));
        check(++events < MAX_EVENTS, () -> "the run has not ended after " + MAX_EVENTS + " events");
        current = process;
        try {
            event.task().run();
        } catch (RuntimeException | AssertionError | SimulatedProcess.Killed thrown) {
            unhandled(thrown);
        } finally {
            current = null;
        }
    }

    /** A process that was killed during an event has no further effect, so its exceptions do not fail the run. */
    void unhandled(Throwable thrown) {
        if (current == null || current.isAlive()) {
            fail(thrown);
        }
    }
}
