package dev.bourse.platform.cluster.ownership;

import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.ClusterRetry;
import dev.bourse.platform.cluster.member.MapMirror;
import dev.bourse.platform.cluster.member.Members;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Ownership} with three sources in Hazelcast: the members, the map {@code bourse.participants} with
 * the processes of each group, and the map {@code bourse.leases} with the owners. It passes changes to
 * {@link GroupOwnership}, which decides.
 */
public final class HazelcastOwnership implements Ownership {
    private static final Logger LOG = LoggerFactory.getLogger(HazelcastOwnership.class);
    /** Interval of checks, in case an event was lost. */
    private static final long CHECK_MILLIS = 1_000;
    /** Every fifth check also reads the leases and the participants from the cluster. */
    private static final long VERIFY_CHECKS = 5;

    /** The participant entry of a process that gets partitions only if no other can take them. */
    private static final String LAST_RESORT = "unwritable";

    private final Vertx vertx;
    private final HazelcastInstance hazelcast;
    private final String node;
    private final Partitions partitions;
    private final Telemetry telemetry;
    private final Clock clock;
    private final IMap<String, Lease> leases;
    private final IMap<String, String> participantMap;
    private final MapMirror<String, String> participants;
    private final MapMirror<String, Lease> leaseMirror;
    private final Quorum quorum;
    private final Failovers failovers;
    private final Members members = new Members();
    private final ClusterView view;
    private final Map<String, GroupOwnership> groups = new ConcurrentHashMap<>();
    private final Set<String> registered = ConcurrentHashMap.newKeySet();
    private BooleanSupplier writable = () -> true;
    private long checks;
    private long timer;

    public HazelcastOwnership(
            Vertx vertx,
            HazelcastInstance hazelcast,
            String node,
            Partitions partitions,
            Duration releaseTimeout,
            Quorum quorum,
            Telemetry telemetry,
            Clock clock) {
        this.vertx = vertx;
        this.quorum = quorum;
        this.hazelcast = hazelcast;
        this.node = node;
        this.partitions = partitions;
        this.telemetry = telemetry;
        this.clock = clock;
        this.leases = hazelcast.getMap(ClusterNames.LEASES);
        this.participantMap = hazelcast.getMap("bourse.participants");
        this.participants = new MapMirror<>(vertx, participantMap, (key, before, after) -> checkAll());
        this.leaseMirror = new MapMirror<>(vertx, leases, this::leaseChanged);
        this.failovers = new Failovers(leaseMirror.entries(), members::dead);
        this.view = new ClusterView(
                vertx,
                node,
                partitions.count(),
                releaseTimeout,
                leases,
                leaseMirror.entries(),
                members,
                quorum,
                failovers);
    }

    /**
     * Starts to follow the cluster. Completes when leases and participants are loaded.
     *
     * @param canWrite while it is false, this process hands over its partitions
     */
    public Future<Void> start(BooleanSupplier canWrite) {
        writable = canWrite;
        hazelcast.getCluster().addMembershipListener(new MembershipAdapter() {
            @Override
            public void memberAdded(MembershipEvent event) {
                membersChanged();
            }

            @Override
            public void memberRemoved(MembershipEvent event) {
                String nodeId = event.getMember().getAttribute(ClusterNames.NODE);
                String name = event.getMember().getAttribute(ClusterNames.NAME);
                if (nodeId != null && name != null) {
                    failovers.memberLeft(nodeId, name, clock.millis());
                }
                membersChanged();
                removeParticipant(nodeId);
            }
        });
        hazelcast.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleEvent.LifecycleState.MERGED) {
                merged();
            }
        });
        membersChanged();
        timer = vertx.setPeriodic(CHECK_MILLIS, tick -> {
            participate();
            if (++checks % VERIFY_CHECKS == 0) {
                groups.values().forEach(GroupOwnership::verify);
                returnUnusedLeases();
                reload();
            }
            checkAll();
        });
        return participants.start().compose(loaded -> leaseMirror.start());
    }

    @Override
    public Partitions partitions() {
        return partitions;
    }

    @Override
    public Future<Void> register(String group, PartitionOwner owner) {
        if (group.indexOf('/') >= 0) {
            throw new IllegalArgumentException("group must be a word without /, but is '" + group + "'");
        }
        GroupOwnership share = new GroupOwnership(group, owner, view, () -> participantsOf(group), clock, telemetry);
        if (groups.putIfAbsent(group, share) != null) {
            throw new IllegalStateException("group: '" + group + "' is already registered");
        }
        registered.add(group);
        return ClusterRetry.call(
                        vertx,
                        vertx.getOrCreateContext(),
                        () -> participantMap.setAsync(participant(group), standing()))
                // If the cluster is unavailable, participate() registers this process later.
                .recover(failure ->
                        failure instanceof HazelcastException ? Future.succeededFuture() : Future.failedFuture(failure))
                .onSuccess(known -> share.check());
    }

    @Override
    public Map<Integer, Long> held(String group) {
        GroupOwnership share = groups.get(group);
        return share == null ? Map.of() : share.held();
    }

    @Override
    public void fenced(String group, int partition, long epoch) {
        GroupOwnership share = groups.get(group);
        if (share != null) {
            share.fenced(partition, epoch);
        }
    }

    /** The known leases of all groups, by group and partition. */
    public Map<String, Lease> leases() {
        return Map.copyOf(leaseMirror.entries());
    }

    /** The last failover of each group to this process. */
    public Map<String, Failover> failovers() {
        return failovers.last();
    }

    /** The groups of this process. */
    public Set<String> groups() {
        return Set.copyOf(groups.keySet());
    }

    /** Stops all checks without releasing partitions. */
    public void stop() {
        vertx.cancelTimer(timer);
        registered.clear();
    }

    @Override
    public Future<Void> leave() {
        stop();
        return leave(/* last= */ false).eventually(() -> leave(/* last= */ true));
    }

    private Future<Void> leave(boolean last) {
        List<Future<Void>> left = groups.entrySet().stream()
                .filter(entry -> entry.getValue().leavesLast() == last)
                .map(entry -> unregister(entry.getKey())
                        .transform(known -> entry.getValue().leave()))
                .toList();
        return Future.join(left).mapEmpty();
    }

    private Future<String> unregister(String group) {
        return ClusterRetry.call(
                vertx, vertx.getOrCreateContext(), () -> participantMap.removeAsync(participant(group)));
    }

    private String participant(String group) {
        return group + '/' + node;
    }

    private Collection<String> participantsOf(String group) {
        Set<String> live = members.live();
        String prefix = group + '/';
        List<String> all = participants.entries().keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .filter(live::contains)
                .toList();
        List<String> healthy = all.stream()
                .filter(id -> !LAST_RESORT.equals(participants.entries().get(prefix + id)))
                .toList();
        return healthy.isEmpty() ? all : healthy;
    }

    private String standing() {
        return writable.getAsBoolean() ? "" : LAST_RESORT;
    }

    private void checkAll() {
        groups.values().forEach(GroupOwnership::check);
    }

    private void returnUnusedLeases() {
        leaseMirror.entries().forEach((key, lease) -> {
            int slash = key.indexOf('/');
            GroupOwnership share = groups.get(key.substring(0, slash));
            if (share != null && lease.owner().equals(node)) {
                share.returnUnusedLease(Integer.parseInt(key.substring(slash + 1)), lease);
            }
        });
    }

    private void leaseChanged(String key, @Nullable Lease before, @Nullable Lease after) {
        int slash = key.indexOf('/');
        GroupOwnership share = groups.get(key.substring(0, slash));
        if (share != null && after != null) {
            share.leaseChanged(Integer.parseInt(key.substring(slash + 1)), after);
        }
    }

    private void membersChanged() {
        members.update(hazelcast.getCluster().getMembers().stream()
                .map((Member member) -> member.getAttribute(ClusterNames.NODE))
                .filter(Objects::nonNull)
                .toList());
        checkAll();
    }

    /** Removes a member that left from the participants. Every process does so, and repeated removals do no harm. */
    private void removeParticipant(@Nullable String nodeId) {
        participants.entries().keySet().stream()
                .filter(key -> nodeId != null && key.endsWith('/' + nodeId))
                .forEach(key -> ClusterRetry.call(
                                vertx, vertx.getOrCreateContext(), () -> participantMap.removeAsync(key))
                        .onFailure(failure ->
                                LOG.warn("cannot remove {} from the participants: {}", key, failure.toString())));
    }

    /** Registers this process again if others removed it while it was paused, or if its disk failed or recovered. */
    private void participate() {
        if (!quorum.isMet()) {
            return;
        }
        for (String group : registered) {
            if (!standing().equals(participants.entries().get(participant(group)))) {
                ClusterRetry.once(
                                vertx.getOrCreateContext(),
                                () -> participantMap.setAsync(participant(group), standing()))
                        .onFailure(failure ->
                                LOG.warn("{}: cannot register this process, retrying: {}", group, failure.toString()));
            }
        }
    }

    /**
     * Reads participants and leases again. Events may be lost while the cluster heals, and no event reports that the
     * release of a lease was lost with a member.
     */
    private void reload() {
        if (quorum.isMet()) {
            participants
                    .reload()
                    .compose(loaded -> leaseMirror.reload())
                    .onFailure(failure ->
                            LOG.warn("cannot read participants and leases, retrying: {}", failure.toString()));
        }
    }

    private void merged() {
        quorum.merged();
        membersChanged();
        participants
                .reload()
                .compose(loaded -> leaseMirror.reload())
                .onSuccess(loaded -> {
                    participate();
                    groups.values().forEach(GroupOwnership::verify);
                    checkAll();
                })
                .onFailure(failure -> LOG.error("cannot load leases and participants after a cluster merge", failure));
    }
}
