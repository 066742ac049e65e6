package dev.bourse.chaos.seed;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Carries messages between processes. From one process to another they keep their order, but they can be lost. */
public final class SimulatedNetwork {
    private static final long MIN_NANOS = 50_000;
    private static final long MAX_NANOS = 500_000;

    private final World world;
    private final Map<Link, SimulatedProcess.Lane> lanes = new HashMap<>();
    private final Set<Link> cut = new HashSet<>();
    private Set<SimulatedProcess> isolated = Set.of();
    private double loss;
    private double congestion;
    private long congestionNanos;

    private record Link(SimulatedProcess from, SimulatedProcess to) {}

    SimulatedNetwork(World world) {
        this.world = world;
    }

    /** Runs {@code arrival} in the other process, unless the message is lost. */
    public void send(SimulatedProcess from, SimulatedProcess to, Runnable arrival) {
        if (from.equals(to) || (connects(from, to) && !world.chance(loss))) {
            sendReliably(from, to, arrival);
        }
    }

    /** As {@link #send}, for a model that has its own rules for losses. */
    public void sendReliably(SimulatedProcess from, SimulatedProcess to, Runnable arrival) {
        if (from.isAlive()) {
            lanes.computeIfAbsent(new Link(from, to), link -> to.lane()).add(from.equals(to) ? 0 : delay(), arrival);
        }
    }

    /** The time of one message in nanoseconds. */
    public long delay() {
        return world.random().nextLong(MIN_NANOS, world.chance(congestion) ? MAX_NANOS + congestionNanos : MAX_NANOS);
    }

    /** Whether messages can pass in this direction now. */
    public boolean connects(SimulatedProcess from, SimulatedProcess to) {
        return isolated.contains(from) == isolated.contains(to) && (cut.isEmpty() || !cut.contains(new Link(from, to)));
    }

    /** Divides the network: these processes reach only each other. */
    public void partition(Collection<SimulatedProcess> side) {
        world.note("the network separates " + side);
        isolated = Set.copyOf(side);
    }

    /** Loses all messages in one direction. */
    public void cut(SimulatedProcess from, SimulatedProcess to) {
        world.note("the network loses all from " + from + " to " + to);
        cut.add(new Link(from, to));
    }

    /** Ends the partition and all cuts. */
    public void heal() {
        world.note("the network heals");
        isolated = Set.of();
        cut.clear();
    }

    /** Loses this share of the messages from now on, from 0 to 1. */
    public void lose(double share) {
        loss = share;
    }

    /** From now on, delays this share of the messages by up to {@code max}. The messages behind them wait too. */
    public void congest(double share, Duration max) {
        congestion = share;
        congestionNanos = max.toNanos();
    }
}
