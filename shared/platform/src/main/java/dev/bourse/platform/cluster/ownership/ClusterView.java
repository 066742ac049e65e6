package dev.bourse.platform.cluster.ownership;

import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.Members;
import dev.bourse.platform.cluster.member.Quorum;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;

/**
 * The view of the cluster that all groups of this process share.
 *
 * @param node id of this process
 * @param partitions number of partitions of a group
 * @param knownLeases this process's copy of the leases
 * @param releaseTimeout maximum time for a partition to drain before it is handed over
 */
record ClusterView(
        Vertx vertx,
        String node,
        int partitions,
        Duration releaseTimeout,
        IMap<String, Lease> leases,
        Map<String, Lease> knownLeases,
        Members members,
        Quorum quorum,
        Failovers failovers) {}
