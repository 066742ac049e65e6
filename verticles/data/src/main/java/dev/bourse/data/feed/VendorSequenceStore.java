package dev.bourse.data.feed;

import dev.bourse.data.vendor.Vendor;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.replica.MapChange;
import io.vertx.core.Future;
import java.util.List;

/**
 * The last durable sequence of each vendor, which all data processes share. A sequence is acknowledged only after it
 * was stored here, so a vendor can continue at any process.
 */
final class VendorSequenceStore {
    /** Key suffix of a vendor's latest event time. */
    private static final String TIME = "/time";

    private final String feed;
    private final SharedMaps maps;

    VendorSequenceStore(Node node, String feed) {

        this.feed = feed;
        this.maps = node.maps();
    }

    /** The last durable sequence of a vendor, 0 if the vendor is unknown. */
    Future<Long> find(String vendor) {
        return get(key(vendor), 0);
    }

    /** See {@link Vendor#latestTime}. Read it after the sequence. */
    Future<Long> findLatestTime(String vendor) {
        return get(key(vendor) + TIME, Vendor.UNKNOWN_TIME);
    }

    private Future<Long> get(String key, long absent) {
        return maps.read(MapType.VENDORS, key).map(stored -> stored.orElse(absent));
    }

    /** Stores a durable sequence and the latest event time, unless higher ones are stored already. */
    Future<Void> raise(String vendor, long sequence, long latestTime) {
        return maps.transact(() -> List.of(raised(key(vendor) + TIME, latestTime), raised(key(vendor), sequence)));
    }

    private MapChange raised(String key, long value) {
        return maps.set(
                MapType.VENDORS,
                key,
                Math.max(value, maps.get(MapType.VENDORS, key).orElse(value)));
    }

    private String key(String vendor) {
        return feed + '/' + vendor;
    }
}
