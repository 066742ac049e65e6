package dev.bourse.platform.cluster.store;

import java.util.List;

/** The in-memory state of a replicated file, which is stored as a snapshot followed by changes. */
interface ReplicaContent {
    /** Starts without data. {@code loss} is the number of the accepted loss that removed it, or 0 for a new file. */
    void reset(long loss);

    void restore(byte[] snapshot, List<byte[]> changes);

    byte[] snapshot();
}
