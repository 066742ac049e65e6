package dev.bourse.platform.cluster.member;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryRemovedListener;
import dev.bourse.platform.bus.Retry;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Vert.x's cluster manager with a faster reaction to the death of a member. In the original, every other member removes
 * the addresses of the dead one, writes its own again, and looks up each changed address. That takes seconds, in which
 * messages still go to the dead member. Here, {@link Subscriptions} excludes a dead member at once, and the oldest
 * member cleans up later. Members do not detect changes at the same moment, so one may remove the addresses of a live
 * member. Each process therefore watches its own addresses and writes missing ones again.
 */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // shared state is in Subscriptions or under the parent's lock
public final class VertxCluster extends HazelcastClusterManager {
    private static final Logger LOG = LoggerFactory.getLogger(VertxCluster.class);
    /** Delay of the cleanup, so that it does not slow down a failover. */
    private static final long CLEANUP_MILLIS = 3_000;

    /**
     * Number of cleanups after a change, with growing delays. After a split, events of new registrations may be lost.
     */
    private static final int ROUNDS = 4;

    /** Interval at which each process checks its addresses, even without an event. */
    private static final long CHECK_MILLIS = 20_000;

    private static final Retry RETRY = new Retry(Duration.ofMillis(50), Duration.ofMillis(100), 4);

    private final HazelcastInstance hazelcast;
    private final IMap<String, Object> nodes;
    private final String self;
    private final Subscriptions subscriptions;
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final AtomicInteger rounds = new AtomicInteger();
    private @Nullable Vertx vertx;

    public VertxCluster(HazelcastInstance hazelcast) {
        super(hazelcast);
        this.hazelcast = hazelcast;
        this.nodes = hazelcast.getMap("__vertx.nodeInfo");
        this.self = hazelcast.getCluster().getLocalMember().getAttribute(ClusterNames.NODE);
        this.subscriptions =
                new Subscriptions(hazelcast.getMultiMap("__vertx.subs"), self, this::isAbsent, this::restore);
    }

    @Override
    public void init(Vertx of) {
        vertx = of;
        super.init(of);
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        subscriptions.listener(listener);
        super.registrationListener(new RegistrationListener() {
            @Override
            public boolean wantsUpdatesFor(String address) {
                return false;
            }
        });
    }

    @Override
    public void join(Completable<Void> joined) {
        subscriptions.start();
        nodes.addEntryListener((EntryRemovedListener<String, Object>) removed -> restoreNode(), self, false);
        Objects.requireNonNull(vertx).setPeriodic(CHECK_MILLIS, timer -> cleanUp());
        super.join(joined);
    }

    /** Succeeds at once if the Hazelcast member has already stopped. */
    @Override
    public void leave(Completable<Void> left) {
        if (hazelcast.getLifecycleService().isRunning()) {
            // Waits for the answers of all members, so it needs a worker.
            Objects.requireNonNull(vertx)
                    .executeBlocking(() -> {
                        subscriptions.stop();
                        return null;
                    })
                    .onComplete(stopped -> super.leave(left));
        } else {
            left.succeed();
        }
    }

    /** Retries, because partitions may move while a process starts. */
    @Override
    public void setNodeInfo(NodeInfo node, Completable<Void> set) {
        retry(set, () -> true, outcome -> super.setNodeInfo(node, outcome));
    }

    /** Retries, unless the registration was removed in the meantime. */
    @Override
    public void addRegistration(String address, RegistrationInfo registration, Completable<Void> added) {
        subscriptions.ownAdded(address, registration);
        retry(
                added,
                () -> subscriptions.isOwn(address, registration),
                outcome -> super.addRegistration(address, registration, outcome));
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo registration, Completable<Void> removed) {
        subscriptions.ownRemoved(address, registration);
        retry(removed, () -> true, outcome -> super.removeRegistration(address, registration, outcome));
    }

    /** Repeats a change while it is wanted, if Hazelcast does not know whether the backups have it. */
    private void retry(Completable<Void> settled, BooleanSupplier wanted, Consumer<Completable<Void>> change) {
        RETRY.call(
                        Objects.requireNonNull(vertx),
                        failure -> failure instanceof IndeterminateOperationStateException && wanted.getAsBoolean(),
                        () -> Future.<Void>future(change::accept))
                .onComplete(settled);
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        long changes = subscriptions.lookUp(address);
        super.getRegistrations(address, (found, failure) -> {
            if (failure != null) {
                subscriptions.notFound(address);
                promise.fail(failure);
                return;
            }
            Optional<List<RegistrationInfo>> settled = subscriptions.found(address, changes, found);
            if (settled.isPresent()) {
                promise.succeed(settled.get());
            } else {
                getRegistrations(address, promise);
            }
        });
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        String node = event.getMember().getAttribute(ClusterNames.NODE);
        if (node != null) {
            super.memberAdded(event);
            if (subscriptions.memberJoined(node)) {
                cleanUpLater();
            }
        }
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        String node = event.getMember().getAttribute(ClusterNames.NODE);
        if (node != null && isActive()) {
            subscriptions.memberLeft(node);
            cleanUpLater();
        }
    }

    /** Replaces the parent's method, which handles a merge like the death of a member. */
    @Override
    public void stateChanged(LifecycleEvent event) {
        if (event.getState() == LifecycleEvent.LifecycleState.MERGED && isActive()) {
            subscriptions.compare();
            // There were no events from the other half of the split, and its members write their registrations slightly
            // later.
            later(1, this::cleanUp);
            cleanUpLater();
        }
    }

    /** Writes an address of this process again after another process removed it by mistake. */
    private void restore(String address, RegistrationInfo info) {
        if (isActive()) {
            blocking(() -> subscriptions.restore(address, info)).onFailure(this::later);
        }
    }

    /** Writes the network address of this process again after it was removed or lost. */
    private void restoreNode() {
        NodeInfo node = getNodeInfo();
        if (isActive() && node != null) {
            setNodeInfo(node, (set, failure) -> {
                if (failure != null) {
                    later(failure);
                }
            });
        }
    }

    private void cleanUpLater() {
        rounds.set(ROUNDS);
        cleanUpAgain();
    }

    private void cleanUpAgain() {
        if (waiting.compareAndSet(false, true)) {
            long pause = CLEANUP_MILLIS + ThreadLocalRandom.current().nextLong(CLEANUP_MILLIS);
            later(pause * (ROUNDS + 1 - rounds.get()), () -> {
                waiting.set(false);
                cleanUp().onSuccess(tidied -> {
                    if (rounds.decrementAndGet() > 0) {
                        cleanUpAgain();
                    }
                });
            });
        }
    }

    private Future<Void> cleanUp() {
        return isActive()
                ? blocking(() -> {
                            boolean oldest = hazelcast
                                    .getCluster()
                                    .getMembers()
                                    .iterator()
                                    .next()
                                    .localMember();
                            subscriptions.cleanUp(oldest);
                            cleanUpNodes(oldest);
                        })
                        .onFailure(this::later)
                : Future.succeededFuture();
    }

    private void later(Throwable failure) {
        if (isActive() && hazelcast.getLifecycleService().isRunning()) {
            LOG.warn("cannot clean up the event bus addresses, retrying", failure);
            cleanUpLater();
        }
    }

    /** Removes the network addresses of dead members, and restores that of this process if it is missing. */
    private void cleanUpNodes(boolean oldest) {
        if (oldest) {
            nodes.keySet().stream().filter(this::isAbsent).forEach(nodes::delete);
        }
        if (!nodes.containsKey(getNodeId())) {
            restoreNode();
        }
    }

    /**
     * While a process joins the other half of a split cluster, its list of members is empty. Then no member counts as
     * absent.
     */
    private boolean isAbsent(String node) {
        Set<Member> members = hazelcast.getCluster().getMembers();
        return !members.isEmpty()
                && members.stream().noneMatch(member -> node.equals(member.getAttribute(ClusterNames.NODE)));
    }

    private Future<Void> blocking(Runnable action) {
        return Objects.requireNonNull(vertx)
                .executeBlocking(
                        () -> {
                            action.run();
                            return null;
                        },
                        false);
    }

    private void later(long millis, Runnable action) {
        Objects.requireNonNull(vertx).setTimer(millis, timer -> action.run());
    }
}
