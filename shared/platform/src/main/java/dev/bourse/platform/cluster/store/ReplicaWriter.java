package dev.bourse.platform.cluster.store;

import dev.bourse.platform.replica.Disk;
import dev.bourse.platform.replica.ReplicaName;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;

/** Writes one version of a file to all its disks, one record at a time. After a failure, it must not be used again. */
final class ReplicaWriter {
    /** A replica is compacted when its appended records exceed its snapshot by this much. */
    private static final long SPARE_BYTES = 1 << 18;

    private final Peers peers;
    private final ReplicaName replica;
    private final Supplier<byte[]> snapshot;
    private long index;
    private long room;

    /** @param snapshot returns the whole content, including the record that is being written */
    ReplicaWriter(Peers peers, ReplicaName replica, Supplier<byte[]> snapshot) {
        this.peers = peers;
        this.replica = replica;
        this.snapshot = snapshot;
    }

    Future<Void> writeSnapshot(List<Disk> disks) {
        byte[] whole = snapshot.get();
        room = whole.length + SPARE_BYTES;
        return write(disks, true, whole);
    }

    Future<Void> append(List<Disk> disks, byte[] record) {
        room -= record.length;
        return room < 0 ? writeSnapshot(disks) : write(disks, false, record);
    }

    private Future<Void> write(List<Disk> disks, boolean whole, byte[] record) {
        assert !disks.isEmpty() : "a write needs a disk";
        return peers.askAll(disks, new DiskRequest.Write(replica, index++, whole, record), DiskRequest.Done.class)
                .mapEmpty();
    }
}
