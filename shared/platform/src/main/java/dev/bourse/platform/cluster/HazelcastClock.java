package dev.bourse.platform.cluster;

import dev.bourse.platform.time.Clock;

/**
 * Gives Hazelcast the monotonic time. It measures heartbeats and the timeouts of operations by its clock, so with the
 * time of day a step would fail all calls in flight and could split the cluster.
 */
public final class HazelcastClock extends com.hazelcast.internal.util.Clock.ClockImpl {
    /** Call it before Hazelcast is used, which then creates an instance. */
    public static void install() {
        System.setProperty("com.hazelcast.clock.impl", HazelcastClock.class.getName());
    }

    @Override
    protected long currentTimeMillis() {
        return Clock.SYSTEM.monotonicMillis();
    }
}
