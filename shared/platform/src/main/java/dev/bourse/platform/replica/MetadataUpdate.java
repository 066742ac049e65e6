package dev.bourse.platform.replica;

import dev.bourse.market.snapshot.ByteSnapshot;
import java.util.List;

/**
 * A record of the metadata log.
 *
 * @param sequence 1, 2, 3, ... across all coordinators
 * @param snapshot whether the changes are the whole metadata
 */
public record MetadataUpdate(StoreView view, long sequence, boolean snapshot, List<MapChange> changes) {
    public static MetadataUpdate decode(byte[] encoded) {
        return ByteSnapshot.load("the metadata", MetadataUpdate.class, encoded);
    }

    public byte[] encode() {
        return ByteSnapshot.save("the metadata", this);
    }

    /** Brings a copy up to this update. Unless this is a snapshot, the copy must have the previous update. */
    public void applyTo(Metadata metadata) {
        if (snapshot) {
            metadata.restore(changes);
        } else {
            metadata.apply(changes);
        }
    }
}
