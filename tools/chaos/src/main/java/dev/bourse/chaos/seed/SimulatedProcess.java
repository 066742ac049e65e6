package dev.bourse.chaos.seed;

import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One run of a program, from its start to its death. Its events wait while it is paused, and end with it. */
public final class SimulatedProcess {
    private static final long START_NANOS = TimeUnit.SECONDS.toNanos(World.START.getEpochSecond());
    private static final long MAX_STEP_NANOS = 50_000;

    private final World world;
    private final String name;
    private final int number;
    private final List<Runnable> overdue = new ArrayList<>();
    private final List<Runnable> mourners = new ArrayList<>();
    private @Nullable SimulatedVertx vertx;
    private boolean alive = true;
    private long pausedUntil;
    private long clockOffset;

    /** Unwinds the stack of a process that dies in the middle of an event. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("the process is dead", null, false, false);
        }
    }

    /** Tasks that run in their order, as on one thread or over one connection. */
    public final class Lane {
        private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
        private long last;

        /** Runs a task after some microseconds. */
        public void add(Runnable task) {
            add(world.random().nextLong(MAX_STEP_NANOS), task);
        }

        /** Runs a task after this time, and after all earlier tasks. */
        public void add(long delayNanos, Runnable task) {
            if (alive) {
                tasks.add(task);
                last = Math.max(last, world.now() + delayNanos);
                world.schedule(last, SimulatedProcess.this, () -> tasks.remove().run());
            }
        }
    }

    SimulatedProcess(World world, String name, int number) {
        this.world = world;
        this.name = name;
        this.number = number;
    }

    public String name() {
        return name;
    }

    /** A number that no other process of the world has. */
    public int number() {
        return number;
    }

    /** The clock of the process, on virtual time. */
    public Clock clock() {
        return new Clock() {
            @Override
            public long nanos() {
                return monotonicNanos() + clockOffset;
            }

            @Override
            public long monotonicNanos() {
                return START_NANOS + world.now();
            }
        };
    }

    /** Sets the time of day forward or back. Timers are not affected. */
    public void stepClock(Duration step) {
        clockOffset += step.toNanos();
    }

    /** A Vert.x with contexts, timers, workers, verticles and the event bus, but without sockets and files. */
    public Vertx vertx() {
        if (vertx == null) {
            vertx = new SimulatedVertx(world, this);
        }
        return vertx.api();
    }

    /** A new thread of this process. */
    public Lane lane() {
        return new Lane();
    }

    /** Runs a task in this process later. */
    public void after(Duration delay, Runnable task) {
        world.schedule(world.now() + delay.toNanos(), this, task);
    }

    public boolean isAlive() {
        return alive;
    }

    /** Whether it is alive and not paused. */
    public boolean isRunning() {
        return alive && world.now() >= pausedUntil;
    }

    /** Ends the process at once, as SIGKILL does. What it has sent still arrives. */
    public void kill() {
        if (alive) {
            alive = false;
            world.note(this + " dies");
            mourners.forEach(Runnable::run);
        }
    }

    /** Calls a model when the process dies. */
    public void onDeath(Runnable listener) {
        mourners.add(listener);
    }

    /** Stops the process for this time, as SIGSTOP does. Its threads then resume in any order. */
    public void pause(Duration time) {
        world.note(this + " pauses for " + time.toMillis() + " ms");
        pausedUntil = Math.max(pausedUntil, world.now() + time.toNanos());
        world.after(time, () -> {
            if (isRunning()) {
                world.note(this + " resumes");
                overdue.forEach(task -> after(world.millis(0, 1), task));
                overdue.clear();
            }
        });
    }

    /** Whether an event can run now. A paused process keeps the event for later. */
    boolean admits(Runnable task) {
        if (alive && !isRunning()) {
            overdue.add(task);
        }
        return isRunning();
    }

    /** The same in each run, so that maps of processes keep their order. */
    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    @Override
    public String toString() {
        return name + "#" + number;
    }
}
