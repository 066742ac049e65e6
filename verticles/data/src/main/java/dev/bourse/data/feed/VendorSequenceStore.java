package dev.bourse.data.feed;

import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;

/**
 * The last durable sequence of each vendor, in the Hazelcast map {@code bourse.data.vendors} of all data processes. A
 * sequence is acknowledged only after it was stored here, so a vendor can continue at any process.
 */
final class VendorSequenceStore {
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
        return Future.fromCompletionStage(
                        map.getAsync(key(vendor)), node.vertx().getOrCreateContext())
                .map(sequence -> sequence == null ? 0L : sequence);
    }

    /** Stores a durable sequence, unless a higher one is stored already. */
    Future<Void> raise(String vendor, long sequence) {
        return node.vertx().executeBlocking(() -> raiseNow(key(vendor), sequence), false);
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
