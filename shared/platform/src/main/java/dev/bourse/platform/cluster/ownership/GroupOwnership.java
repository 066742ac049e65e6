package dev.bourse.platform.cluster.ownership;

import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.ClusterRetry;
import dev.bourse.platform.cluster.member.Members;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Acquires and releases this process's partitions of one group. After each change, it compares the held partitions with
 * the planned ones, and starts one step for each difference. Everything except {@link #held} and the health check runs
 * on one context.
 */
public final class GroupOwnership {
    private static final Logger LOG = LoggerFactory.getLogger(GroupOwnership.class);
    private static final long RETRY_MILLIS = 200;
    private static final int EPOCH_STEP = 1_000;

    private final Vertx vertx;
    private final Context context;
    private final String group;
    private final OwnerCalls owner;
    private final boolean leavesLast;
    private final int partitions;
    private final String node;
    private final IMap<String, Lease> leases;
    private final Map<String, Lease> knownLeases;
    private final Members members;
    private final Supplier<Collection<String>> participants;
    private final Quorum quorum;
    private final Failovers failovers;
    private final Clock clock;
    private final Map<String, Counter> changes = new ConcurrentHashMap<>();
    private final Telemetry telemetry;
    private final Map<Integer, Long> held = new ConcurrentHashMap<>();
    /** Partitions with a step in progress. This keeps calls to the owner from overlapping. */
    private final Set<Integer> busy = new HashSet<>();
    /** Busy partitions whose lease has changed. They are checked again after the step. */
    private final Set<Integer> changedWhileBusy = new HashSet<>();

    /** By partition, the lowest epoch that its log and checkpoints may still accept. */
    private final Map<Integer, Long> fences = new HashMap<>();

    private @Nullable Promise<Void> leaving;
    private volatile int planned;
    private int loggedCount;

    /** @param participants returns the processes that take part in the group */
    GroupOwnership(
            String group,
            PartitionOwner owner,
            ClusterView cluster,
            Supplier<Collection<String>> participants,
            Clock clock,
            Telemetry telemetry) {
        this.vertx = cluster.vertx();
        this.context = vertx.getOrCreateContext();
        this.group = group;
        this.owner = new OwnerCalls(vertx, context, group, owner, cluster.releaseTimeout(), () -> change("overdue"));
        this.leavesLast = owner.leavesLast();
        this.partitions = cluster.partitions();
        this.node = cluster.node();
        this.leases = cluster.leases();
        this.knownLeases = cluster.knownLeases();
        this.members = cluster.members();
        this.participants = participants;
        this.quorum = cluster.quorum();
        this.failovers = cluster.failovers();
        this.clock = clock;
        this.telemetry = telemetry;
        telemetry.gauge("partitions.held", "Partitions that this process holds", held::size, "group", group);
        telemetry.health().ready("partitions-" + group, this::status);
    }

    /** The key of a partition's lease. */
    public static String key(String group, int partition) {
        return group + '/' + partition;
    }

    Map<Integer, Long> held() {
        return Map.copyOf(held);
    }

    boolean leavesLast() {
        return leavesLast;
    }

    /** Compares held and planned partitions again. Safe for all threads. */
    void check() {
        context.runOnContext(now -> reconcile());
    }

    /** Handles a changed lease. Safe for all threads. */
    void leaseChanged(int partition, Lease lease) {
        context.runOnContext(now -> {
            Long epoch = held.get(partition);
            if (busy.contains(partition)) {
                changedWhileBusy.add(partition);
            } else if (epoch != null && lease.epoch() > epoch) {
                lose(partition);
            } else if (epoch == null && lease.owner().equals(Lease.NO_OWNER)) {
                reconcile();
            }
        });
    }

    /** Gives up the partition if it is still held with this epoch. Safe for all threads. */
    void fenced(int partition, long epoch) {
        context.runOnContext(now -> {
            fences.merge(partition, epoch + 1, Math::max);
            reconcile();
        });
    }

    /** Reads the lease of each held partition, in case the event that reported its loss never arrived. */
    void verify() {
        context.runOnContext(now -> held.forEach(this::verify));
    }

    private void verify(int partition, long epoch) {
        ClusterRetry.once(context, () -> leases.getAsync(key(group, partition)))
                .onSuccess(lease -> verified(partition, epoch, lease))
                .onFailure(failure -> LOG.warn(
                        "{}: cannot read the lease of partition {}: {}", group, partition, failure.toString()));
    }

    /** Checks a lease that was read, unless the partition is held with another epoch by now. */
    private void verified(int partition, long epoch, @Nullable Lease lease) {
        Long now = held.get(partition);
        if (now != null && now == epoch && (lease == null || !lease.isHeldBy(node, epoch))) {
            // Any lease that is not ours, even an older one, lets another process acquire the partition.
            leaseChanged(partition, new Lease(Long.MAX_VALUE, Lease.NO_OWNER));
        }
    }

    /** Releases all partitions and acquires no others. */
    Future<Void> leave() {
        Promise<Void> promise = Promise.promise();
        context.runOnContext(now -> {
            leaving = promise;
            reconcile();
        });
        return promise.future();
    }

    private void reconcile() {
        if (!quorum.isMet()) {
            suspend();
            return;
        }
        Collection<String> candidates = new HashSet<>(participants.get());
        if (leaving != null) {
            candidates.remove(node);
        }
        OwnershipPlan plan = OwnershipPlan.of(partitions, node, candidates, held.keySet());
        planned = plan.acquire().size() + held.size() - plan.release().size();
        plan.release().stream().filter(partition -> !busy.contains(partition)).forEach(this::release);
        held.forEach((partition, epoch) -> {
            if (epoch < fences.getOrDefault(partition, 0L) && !busy.contains(partition)) {
                release(partition);
            }
        });
        plan.acquire().stream().filter(partition -> !busy.contains(partition)).forEach(this::acquire);
        if (leaving != null && held.isEmpty() && busy.isEmpty()) {
            leaving.tryComplete();
        }
    }

    /** Stops all partitions without releasing their leases, because other processes own them or soon will. */
    private void suspend() {
        planned = 0;
        held.keySet().stream().filter(partition -> !busy.contains(partition)).forEach(partition -> {
            change("suspended");
            LOG.warn("{}: stopping partition {}, {}", group, partition, quorum.refusal());
            withdraw(partition);
        });
        if (leaving != null && held.isEmpty() && busy.isEmpty()) {
            leaving.tryComplete();
        }
    }

    private void acquire(int partition) {
        busy.add(partition);
        Optional<String> dead = failovers.deadOwner(key(group, partition));
        ClusterRetry.call(
                        vertx,
                        context,
                        () -> leases.submitToKey(
                                key(group, partition), new AcquireLease(node, members.dead(), minEpoch(partition))))
                .compose(lease -> lease.owner().equals(node) ? start(partition, lease.epoch()) : rejected(lease))
                .onSuccess(taken ->
                        dead.filter(owner -> taken).ifPresent(owner -> failovers.add(group, owner, clock.millis())))
                // The store logs what it is waiting for, once for all partitions.
                .onFailure(
                        failure -> LOG.atLevel(failure instanceof StoreUnavailableException ? Level.DEBUG : Level.WARN)
                                .log("{}: cannot acquire partition {}, retrying", group, partition, failure))
                .onComplete(done -> finished(partition, done.succeeded() && done.result()));
    }

    private Future<Boolean> start(int partition, long epoch) {
        assert !held.containsKey(partition) && busy.contains(partition) : "a partition is acquired once";
        return owner.acquire(partition, epoch)
                .map(acquired -> {
                    held.put(partition, epoch);
                    change("acquired");
                    return true;
                })
                .recover(failure -> {
                    change("failed");
                    return returnLease(partition, epoch)
                            .transform(given -> beforeRetry(partition, failure))
                            .transform(waited -> Future.failedFuture(failure));
                });
    }

    /**
     * Waits before the next attempt, which the returned lease would start at once. After a rejected epoch it does not
     * wait, because a higher epoch solves that.
     */
    private Future<Void> beforeRetry(int partition, Throwable failure) {
        if (failure instanceof ReplayLog.Fenced fenced) {
            fences.put(partition, fenced.successor());
            return Future.succeededFuture();
        }
        return vertx.timer(RETRY_MILLIS);
    }

    /**
     * The lowest epoch for a new lease. Logs and checkpoints can know a higher epoch than the lease does, because the
     * lease is lost when all processes end, and its last change can be lost when one dies. The time of day alone is
     * high enough only if no clock has ever been ahead.
     */
    private long minEpoch(int partition) {
        Lease lease = knownLeases.get(key(group, partition));
        long known = Math.max(lease == null ? 0 : lease.epoch(), fences.getOrDefault(partition, 0L));
        long now = clock.millis();
        // If epochs are far ahead of the clock, a random step avoids reusing the epoch of a lost lease update.
        return Math.max(
                now, known + 1 + (known > now + EPOCH_STEP ? Jitter.random().nextInt(EPOCH_STEP) : 0));
    }

    private Future<Boolean> rejected(Lease lease) {
        change("refused");
        members.ownerFound(lease.owner(), clock.monotonicMillis());
        return Future.succeededFuture(false);
    }

    /**
     * Returns a lease of this process for a partition that it does not hold. Otherwise no other process could acquire
     * it.
     */
    void returnUnusedLease(int partition, Lease lease) {
        context.runOnContext(now -> {
            if (quorum.isMet()
                    && lease.owner().equals(node)
                    && !held.containsKey(partition)
                    && !busy.contains(partition)) {
                busy.add(partition);
                returnLease(partition, lease.epoch())
                        .onFailure(failure ->
                                LOG.warn("{}: cannot release the lease on partition {}", group, partition, failure))
                        .onComplete(done -> finished(partition, true));
            }
        });
    }

    private void release(int partition) {
        busy.add(partition);
        long epoch = held.getOrDefault(partition, 0L);
        owner.release(partition)
                .compose(drained -> {
                    held.remove(partition);
                    change("released");
                    return returnLease(partition, epoch);
                })
                .onFailure(failure -> LOG.warn(
                        "{}: cannot release the lease on partition {}, another process can acquire it after"
                                + " this one exits",
                        group,
                        partition,
                        failure))
                .onComplete(done -> finished(partition, true));
    }

    private void lose(int partition) {
        change("lost");
        LOG.warn("{}: another process has acquired partition {}", group, partition);
        withdraw(partition);
    }

    /** Stops a partition without returning its lease. */
    private void withdraw(int partition) {
        busy.add(partition);
        held.remove(partition);
        owner.release(partition).onComplete(done -> finished(partition, true));
    }

    private Future<Boolean> returnLease(int partition, long epoch) {
        return ClusterRetry.call(
                vertx, context, () -> leases.submitToKey(key(group, partition), new GiveBackLease(node, epoch)));
    }

    private void finished(int partition, boolean changed) {
        context.runOnContext(now -> {
            busy.remove(partition);
            boolean checkAgain = changedWhileBusy.remove(partition);
            Long epoch = held.get(partition);
            if (checkAgain && epoch != null) {
                verify(partition, epoch);
            }
            if (changed || checkAgain || leaving != null) {
                reconcile();
            }
            if (busy.isEmpty()) {
                logHeld();
            }
        });
    }

    /** Logs the number of held partitions if it has changed. */
    private void logHeld() {
        if (held.size() != loggedCount) {
            loggedCount = held.size();
            LOG.info("{}: holds {} of {} partitions{}", group, loggedCount, partitions, failovers.newSummary(group));
        }
    }

    private void change(String what) {
        changes.computeIfAbsent(
                        what,
                        kind -> telemetry.counter(
                                "lease.changes", "Partition lease changes", "group", group, "change", kind))
                .increment();
    }

    private Health.Status status() {
        int have = held.size();
        String reason = have + " of " + planned + " partitions held";
        return have >= planned ? Health.Status.up(reason) : Health.Status.down(reason);
    }
}
