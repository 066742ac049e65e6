package dev.bourse.data.feed;

import com.hazelcast.map.IMap;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;

/**
 * The last durable sequence of each vendor, in the Hazelcast map {@code bourse.data.vendors} of all data processes. A
 * sequence is acknowledged only after it was stored here, so a vendor can continue at any process.
 */
final class VendorSequenceStore {
    /** Key suffix of a vendor's latest event time. */
    private static final String TIME = "/time";

    private final Node node;
    private final String feed;
    private final IMap<String, Long> map;

    VendorSequenceStore(Node node, String feed) {
        this.node = node;
        this.feed = feed;
        this.map = node.hazelcast().getMap("bourse.data.vendors");
    }

    /** The last durable sequence of a vendor, 0 if the vendor is unknown. */
    Future<Long> find(String vendor) {
        return get(key(vendor), 0);
    }

    /** See {@link Vendor#latestTime}. Read it after the sequence. Members of release 0.3.0 do not update it. */
    Future<Long> findLatestTime(String vendor) {
        return DataVersion.ofCluster() >= 4
                ? get(key(vendor) + TIME, Vendor.UNKNOWN_TIME)
                : Future.succeededFuture(Vendor.UNKNOWN_TIME);
    }

    private Future<Long> get(String key, long absent) {
        return Future.fromCompletionStage(map.getAsync(key), node.vertx().getOrCreateContext())
                .map(value -> value == null ? absent : value);
    }

    /** Stores a durable sequence and the latest event time, unless higher ones are stored already. */
    Future<Void> raise(String vendor, long sequence, long latestTime) {
        return node.vertx()
                .executeBlocking(
                        () -> {
                            raiseNow(key(vendor) + TIME, latestTime);
                            return raiseNow(key(vendor), sequence);
                        },
                        false);
    }

    private Void raiseNow(String key, long sequence) {
        Long before = map.get(key);
        while (before == null || before < sequence) {
            boolean written =
                    before == null ? map.putIfAbsent(key, sequence) == null : map.replace(key, before, sequence);
            if (written) {
                break;
            }
            before = map.get(key);
        }
        return null;
    }

    private String key(String vendor) {
        return feed + '/' + vendor;
    }
}
