package dev.bourse.platform.cluster;

import com.hazelcast.cluster.Member;
import dev.bourse.platform.bus.ReceiverProgress;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.member.ClusterNames;
import dev.bourse.platform.cluster.member.Quorum;
import dev.bourse.platform.cluster.ownership.HazelcastOwnership;
import dev.bourse.platform.cluster.store.ClusterStore;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.replica.LossReport;
import dev.bourse.platform.survey.ProcessReport;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Describes the whole cluster: its members, the owners of partitions, the lag of each stage and the size of the logs.
 * It collects this data from Hazelcast and all members on request. So every process can answer, and nothing is stored.
 */
public final class ClusterRegistry {
    private static final long TIMEOUT_MILLIS = 2_000;
    private static final String ADDRESS = "cluster.report.";

    private final Node node;
    private final HazelcastOwnership ownership;
    private final Quorum quorum;
    private final Optional<ClusterStore> store;
    private final String id;

    ClusterRegistry(Node node, HazelcastOwnership ownership, Quorum quorum, Optional<ClusterStore> store, String id) {
        this.store = store;
        this.node = node;
        this.ownership = ownership;
        this.quorum = quorum;
        this.id = id;
    }

    /** Starts to answer requests for the report of this process. */
    Future<Void> start() {
        return node.vertx()
                .eventBus()
                .<JsonObject>consumer(ADDRESS + id, this::answer)
                .completion();
    }

    /** Collects the reports of all members. A member that does not answer within 2 s is marked as silent. */
    public Future<JsonObject> view() {
        List<Member> members = List.copyOf(node.hazelcast().getCluster().getMembers());
        List<Future<JsonObject>> reports = members.stream().map(this::report).toList();
        List<Future<Optional<LogHead>>> heads = IntStream.range(
                        0, node.partitions().count())
                .mapToObj(this::head)
                .toList();
        Future<Boolean> safe = safe();
        List<Future<?>> all = new ArrayList<>(reports);
        all.addAll(heads);
        all.add(safe);
        return Future.join(all)
                .map(asked -> describe(
                                members,
                                reports.stream().map(Future::result).toList(),
                                heads.stream().map(Future::result).toList())
                        .put("safe", safe.result()));
    }

    /**
     * Whether all data in the cluster has its copies. If not, the loss of another member may lose data. Returns false
     * if a member does not answer within 2 s.
     */
    public Future<Boolean> safe() {
        return node.vertx()
                .executeBlocking(
                        () -> node.hazelcast().getPartitionService().isClusterSafe()
                                && store.map(ClusterStore::isSafe).orElse(true),
                        false)
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwise(false);
    }

    /**
     * The owners and failovers. Empty unless this process is the oldest member that can own partitions, so that only
     * one member collects them.
     */
    public Future<Optional<ProcessReport.Analysis>> analysis() {
        boolean oldest = node.hazelcast().getCluster().getMembers().stream()
                .filter(ClusterDocument::ownsPartitions)
                .findFirst()
                .filter(Member::localMember)
                .isPresent();
        return oldest
                ? view().map(view -> Optional.of(ClusterDocument.analysis(view)))
                : Future.succeededFuture(Optional.empty());
    }

    /** The response to {@code POST /v1/cluster/acceptLoss}, see {@link ClusterStore#acceptLoss}. */
    public Future<JsonObject> acceptLoss(String confirm) {
        return store.map(cluster -> cluster.acceptLoss(confirm))
                .orElseGet(() -> Future.succeededFuture(LossReport.NONE))
                .map(ClusterDocument::loss);
    }

    private void answer(Message<JsonObject> query) {
        ReceiverProgress progress = ReceiverProgress.of(node.vertx());
        JsonObject failovers = new JsonObject();
        ownership
                .failovers()
                .forEach((group, failover) -> failovers.put(
                        group,
                        new JsonObject()
                                .put("from", failover.from())
                                .put("partitions", failover.partitions())
                                .put("at", failover.beganMillis())
                                .put("durationMicros", failover.millis() * 1_000)));
        JsonObject held = new JsonObject();
        ownership.groups().forEach(group -> held.put(group, sequences(ownership.held(group))));
        query.reply(new JsonObject()
                .put("held", held)
                .put("ticks", sequences(progress.of(Stage.TICKS)))
                .put("states", sequences(progress.of(Stage.STATES)))
                .put("failovers", failovers));
    }

    private static JsonObject sequences(Map<Integer, Long> byPartition) {
        JsonObject json = new JsonObject();
        byPartition.forEach((partition, sequence) -> json.put(String.valueOf(partition), sequence));
        return json;
    }

    private Future<JsonObject> report(Member member) {
        String address = ADDRESS + member.getAttribute(ClusterNames.NODE);
        return node.vertx()
                .eventBus()
                .<JsonObject>request(address, new JsonObject(), new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS))
                .map(Message::body)
                .otherwise(new JsonObject());
    }

    private Future<Optional<LogHead>> head(int partition) {
        return node.logs()
                .ticks()
                .head(partition)
                .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .map(Optional::of)
                .otherwise(Optional.empty());
    }

    private JsonObject describe(List<Member> members, List<JsonObject> reports, List<Optional<LogHead>> heads) {
        Map<String, String> names = new TreeMap<>();
        JsonArray described = new JsonArray();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            names.put(attribute(member, ClusterNames.NODE), attribute(member, ClusterNames.NAME));
            described.add(
                    ClusterDocument.member(member, reports.get(i), node.clock().millis()));
        }
        return new JsonObject()
                .put("cluster", node.hazelcast().getConfig().getClusterName())
                .put("minimum", quorum.minimum())
                .put("suspended", !quorum.isMet())
                .put("self", ClusterDocument.self(node.hazelcast().getCluster().getLocalMember()))
                .put("members", described)
                .put("storage", ClusterDocument.storage(store, node.maps().losses()))
                .put("partitions", ClusterDocument.partitions(ownership.leases(), names, reports, heads))
                .put("failovers", ClusterDocument.failovers(described, reports));
    }

    private static String attribute(Member member, String name) {
        return Optional.ofNullable(member.getAttribute(name)).orElse("");
    }
}
