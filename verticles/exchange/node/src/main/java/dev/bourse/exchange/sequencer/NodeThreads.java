package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.wake.DutyCycleHook;
import dev.bourse.exchange.wake.Sleeper;
import dev.bourse.exchange.wake.Wakeups;
import io.aeron.archive.Archive;
import io.aeron.driver.MediaDriver;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * How the threads of a node hand a command to each other. In the only node of an exchange, the thread of the consensus
 * runs the transport and the local clients itself, and wakes the service. So a command passes two threads, and all
 * sleep in between. The transport's own thread remains for the moments in which the consensus waits for the driver.
 *
 * <p>If the journal is forced, the transport stays on its own thread, and the consensus polls while that works.
 * Otherwise each commit would also wait until the outputs of earlier commands are on the disk.
 *
 * <p>In a cluster, each thread polls by itself. Other machines could not wake it, and a slow disk must not hold up the
 * heartbeats.
 */
final class NodeThreads implements AutoCloseable {

    /**
     * The consensus module polls this often for work that sends no wake-up, such as the first datagram of a remote
     * client. It polls less often while no commands come.
     */
    private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private static final long SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long maxPauseNanos;
    private final boolean shares;
    private final boolean forces;
    /** A pinned service runs no clients, because threads that their callbacks start would inherit the pin. */
    private final boolean pinned;

    private final Wakeups wakeups;
    private final Sleeper transport;
    private final Sleeper consensus;
    private final Sleeper service;
    private volatile @Nullable TransportAgent agent;
    private volatile @Nullable ConsensusCounters counters;
    private volatile @Nullable Thread consensusThread;
    private volatile boolean writing;
    private volatile long timerAt = System.nanoTime();
    private volatile long committedAt = System.nanoTime();

    /** Used by the thread of the consensus only. */
    private long committed;

    NodeThreads(NodeOptions options) {
        maxPauseNanos = TimeUnit.MICROSECONDS.toNanos(options.resources().maxParkMicros());
        shares = options.isAlone() && maxPauseNanos > 0;
        forces = shares && options.journal().syncLevel() > 0;
        pinned = options.resources().matchingCpu() != NodeOptions.NodeResources.ANY_CPU;
        wakeups = new Wakeups(this::wakeCarriers, /* runsClients= */ true);
        transport = wakeups.sleeper(polling(), () -> timeout(forces ? WATCH_NANOS : SLEEP_NANOS));
        consensus = wakeups.sleeper(polling(), () -> writing ? 0 : untilTimer());
        service = wakeups.sleeper(polling(), () -> timeout(SLEEP_NANOS));
        if (shares) {
            wakeups.open(options.driverDirectory().toString());
        }
    }

    /** Returns the idle strategy for a thread that gets no wake-ups. */
    IdleStrategy polling() {
        return maxPauseNanos == 0 ? YieldingIdleStrategy.INSTANCE : Sleeper.backOff(maxPauseNanos);
    }

    /** Returns the pauses of the thread on which the driver looks up the names of hosts. */
    IdleStrategy ofResolver() {
        return wakeups.sleeper(new SleepingIdleStrategy(TimeUnit.MILLISECONDS.toNanos(1)), () -> timeout(SLEEP_NANOS));
    }

    IdleStrategy ofConsensus() {
        return shares ? new DutyCycleHook(this::afterConsensus, consensus, wakeups) : polling();
    }

    IdleStrategy ofService() {
        return shares ? new DutyCycleHook(this::afterService, service, wakeups) : polling();
    }

    /** Returns the runner of archive and driver, which is not started yet. */
    AgentRunner transport(MediaDriver mediaDriver, Archive archive, ErrorHandler errors) {
        TransportAgent created = new TransportAgent(mediaDriver, archive, wakeups, this::isArchiveThread);
        agent = created;
        return new AgentRunner(new DutyCycleHook(this::afterTransport, transport, wakeups), errors, null, created);
    }

    /** Lets the threads sleep as soon as these counters show a leader. */
    void watch(ConsensusCounters launched) {
        counters = launched;
    }

    /** Makes the consensus look at its timers after some time. */
    void onTimerIn(long nanos) {
        timerAt = System.nanoTime() + nanos;
        consensus.wake();
    }

    @Override
    public void close() {
        wakeups.close();
    }

    private long untilTimer() {
        long left = timerAt - System.nanoTime();
        return left > 0 ? Math.min(left, timeout(WATCH_NANOS)) : timeout(WATCH_NANOS);
    }

    private long timeout(long shortestNanos) {
        return Sleeper.timeout(shortestNanos, System.nanoTime() - committedAt);
    }

    private boolean isArchiveThread() {
        return !shares || forces || Thread.currentThread().equals(consensusThread);
    }

    private void wakeCarriers() {
        consensus.wake();
        if (forces) {
            transport.wake();
        }
    }

    private int afterTransport(int work) {
        writing = forces && work > 0;
        if (writing) {
            consensus.wake();
        }
        if (counters == null) {
            wakeups.pollForAWhile();
        }
        return work;
    }

    private int afterConsensus(int work) {
        ConsensusCounters state = counters;
        long position = state == null ? -1 : state.committedUnderLeader();
        if (position < 0) {
            wakeups.pollForAWhile();
        } else if (position != committed) {
            committed = position;
            committedAt = System.nanoTime();
            service.wake();
        }
        if (forces && work > 0) {
            writing = true;
            transport.wake();
        }
        TransportAgent shared = forces ? null : agent;
        consensusThread = Thread.currentThread();
        return work + wakeups.runClients() + (shared == null ? 0 : shared.help());
    }

    private int afterService(int work) {
        if (work == 0) {
            return pinned ? 0 : wakeups.runClients();
        }
        // The service is a node's bottleneck, so while it has commands, the consensus thread runs the clients.
        wakeCarriers();
        return work;
    }
}
