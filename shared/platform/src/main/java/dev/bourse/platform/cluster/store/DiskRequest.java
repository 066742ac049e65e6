package dev.bourse.platform.cluster.store;

import dev.bourse.platform.replica.ReplicaName;
import dev.bourse.platform.replica.Vote;
import java.util.List;

/** A request to a {@link LocalDisk}, which may belong to another member. */
sealed interface DiskRequest {
    /**
     * Writes and fsyncs a record, unless the replica is sealed. Responds with {@link Done}.
     *
     * @param index 0 creates the replica, and each later write has the next index
     * @param snapshot whether the record replaces all earlier ones
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Write(ReplicaName replica, long index, boolean snapshot, byte[] record) implements DiskRequest {}

    /** Responds with {@link Records}. After {@code seal}, no write that the response lacks can succeed. */
    record Read(ReplicaName replica, boolean seal) implements DiskRequest {}

    /** Deletes a replica that was never committed. Responds with {@link Done}. */
    record Discard(ReplicaName replica) implements DiskRequest {}

    /** Promises to reject lower ballots, and responds with a {@link Vote}. Ballot 0 only asks. */
    record Prepare(long ballot) implements DiskRequest {}

    /** Reads all replicas, and responds with the {@link Intact} ones. */
    record Verify() implements DiskRequest {}

    /** Converts the files of release 0.4.0 or of a restore, and responds with {@link LegacyFolder.Converted}. */
    record Convert() implements DiskRequest {}

    /** The response to a change. */
    record Done() {}

    /** A replica's snapshot and later records, and the index of the last one. */
    record Records(long index, List<byte[]> records) {}

    /** The replicas that are not damaged. */
    record Intact(List<ReplicaName> replicas) {}
}
