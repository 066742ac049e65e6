package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.core.PlannedMarket;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.telemetry.Telemetry;
import io.aeron.cluster.service.Cluster;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counters and state of a node's service. The service's thread writes them and any thread can read them. Values can be
 * slightly out of date and are updated independently.
 */
public final class SequencerCounts {
    final AtomicLong commandNumber = new AtomicLong();
    final AtomicLong outputNumber = new AtomicLong();
    final AtomicLong recorded = new AtomicLong();
    final AtomicLong verified = new AtomicLong();
    volatile int version;
    final AtomicLong batches = new AtomicLong();
    final AtomicLong refusedBatches = new AtomicLong();
    final AtomicLong closedSessions = new AtomicLong();
    final AtomicLong waitedAnswers = new AtomicLong();
    final AtomicLong snapshots = new AtomicLong();
    final AtomicLong snapshotFailures = new AtomicLong();
    final AtomicLong snapshotNanos = new AtomicLong();
    final AtomicLong snapshotCommand = new AtomicLong();
    final AtomicLong snapshotOutput = new AtomicLong();
    final AtomicLong clients = new AtomicLong();
    final AtomicLong openOrders = new AtomicLong();
    final AtomicLong maxOrders = new AtomicLong();
    volatile double fullness;
    final AtomicLong archiveFailures = new AtomicLong();
    volatile boolean archiveWaits;
    volatile boolean violated;
    /** Position in the journal up to which it is applied, and so committed. It is set before the time. */
    final AtomicLong position = new AtomicLong();

    volatile boolean archiveHasGap;
    final AtomicLong time = new AtomicLong();
    volatile List<PlannedMarket> markets = List.of();
    volatile boolean needsSeed;
    volatile Flag simulated = Flag.NULL_VAL;
    /** The first output that readers in this process still need. */
    volatile LongSupplier neededOutput = () -> Long.MAX_VALUE;

    volatile Timelines timelines = Timelines.NONE;
    volatile Cluster.Role role = Cluster.Role.FOLLOWER;

    private volatile @Nullable LeaderLatency latency;

    /** Records the latency of commands from now on, while this node is the leader. */
    public void measure(Telemetry telemetry) {
        latency = new LeaderLatency(telemetry);
    }

    /** Null on a follower, and before {@link #measure}. */
    @Nullable
    LeaderLatency latency() {
        return isLeader() ? latency : null;
    }

    /** Returns the log's time in microseconds. On a node that serves it is at most 1 s old. */
    public long time() {
        return time.get();
    }

    /** Returns whether the archive lacks a part of the journal that this node has deleted or never had. */
    public boolean archiveHasGap() {
        return archiveHasGap;
    }

    /** Returns the id of the exchange and its timelines, as far as the node has applied its journal. */
    public Timelines timelines() {
        return timelines;
    }

    /** Returns whether the money is play money, or NULL_VAL until the market is declared. */
    public Flag simulated() {
        return simulated;
    }

    /** Returns the planned trading days of each market. The list is empty until the node has applied a command. */
    public List<PlannedMarket> markets() {
        return markets;
    }

    /** Returns whether the auctions lack the secret for their random ends. */
    public boolean needsSeed() {
        return needsSeed;
    }

    /** Returns how many commands the core has applied since the exchange began. */
    public long commandNumber() {
        return commandNumber.get();
    }

    /** Returns the number of the last output. */
    public long outputNumber() {
        return outputNumber.get();
    }

    /** Returns the number of the last output that this node recorded. */
    public long recorded() {
        return recorded.get();
    }

    /** Returns the number of the last output that agrees with its checksum in the journal. */
    public long verified() {
        return verified.get();
    }

    /** Returns the version of the rules and formats that is in force, or 0 before the first command. */
    public int version() {
        return version;
    }

    /** Returns how many batches the service has applied since the node started, including those in its journal. */
    public long batches() {
        return batches.get();
    }

    /** Returns how many batches were rejected. */
    public long refusedBatches() {
        return refusedBatches.get();
    }

    /** Returns how many sessions this node closed because the client was too slow or a batch was rejected. */
    public long closedSessions() {
        return closedSessions.get();
    }

    /** Returns how many answers had to wait for a slow client. */
    public long waitedAnswers() {
        return waitedAnswers.get();
    }

    /** Returns how many snapshots were taken since the node started. */
    public long snapshots() {
        return snapshots.get();
    }

    /** Returns how many snapshots could not be completed in the background. */
    public long snapshotFailures() {
        return snapshotFailures.get();
    }

    /** Counts a complete snapshot. Any thread may call it. */
    void onSnapshot(SnapshotPoint point, long nanos) {
        violated = false;
        snapshotNanos.set(nanos);
        snapshotCommand.accumulateAndGet(point.command(), Math::max);
        snapshotOutput.accumulateAndGet(point.output(), Math::max);
        snapshots.incrementAndGet();
    }

    /** Returns how long the last snapshot took. */
    public long snapshotNanos() {
        return snapshotNanos.get();
    }

    /** Returns the number of the last command in the newest snapshot that this node took. */
    public long snapshotCommand() {
        return snapshotCommand.get();
    }

    /** Returns the number of the last output in the newest snapshot. */
    public long snapshotOutput() {
        return snapshotOutput.get();
    }

    /** Returns how many clients have stored answers. */
    public long clients() {
        return clients.get();
    }

    /** Returns the number of open orders. */
    public long openOrders() {
        return openOrders.get();
    }

    /** Returns the maximum number of open orders. */
    public long maxOrders() {
        return maxOrders.get();
    }

    /**
     * Returns the largest share of a capacity in use, from 0 to 1. At 1 the exchange rejects orders, accounts or
     * deposits.
     */
    public double fullness() {
        return fullness;
    }

    /** Returns how often archiving the journal has failed since the node started. */
    public long archiveFailures() {
        return archiveFailures.get();
    }

    /** Returns whether the last attempt to archive the journal failed. Then the journal is not deleted. */
    public boolean archiveWaits() {
        return archiveWaits;
    }

    /** Returns whether the last snapshot was refused, because money, shares or books were not in order. */
    public boolean isViolated() {
        return violated;
    }

    /** Returns whether this node is the leader. */
    public boolean isLeader() {
        return role == Cluster.Role.LEADER;
    }

    static void add(AtomicLong count) {
        count.lazySet(count.get() + 1);
    }
}
