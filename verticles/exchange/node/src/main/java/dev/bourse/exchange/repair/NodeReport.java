package dev.bourse.exchange.repair;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.JournalHead;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status that a node reports to the others.
 *
 * @param inventory null if it is empty, or does not know any more how far its journal went
 * @param committed position up to which it has applied the journal, 0 if it does not run
 * @param head says which exchange and which restore its journal comes from
 */
record NodeReport(
        int node,
        Condition condition,
        Role role,
        long committed,
        JournalHead head,
        @Nullable Inventory inventory) {

    /** The state of a node's files. The order is part of the protocol. */
    enum Condition {
        /** It has no journal. */
        EMPTY,
        /** It cannot start with its files. */
        DAMAGED,
        /** It can run, but some of its files are damaged. */
        FLAWED,
        SOUND
    }

    /** What a node does. The order is part of the protocol. */
    enum Role {
        /** It does not run, or has no leader, or is catching up. */
        NONE,
        FOLLOWER,
        LEADER
    }

    /** Returns whether the node has no commands, so that starting a new exchange would lose nothing. */
    boolean hasNothing() {
        return inventory == null
                ? condition == Condition.EMPTY
                : inventory.journal().stop() == 0;
    }

    /**
     * Returns whether the node's journal has a different origin than this head, so that terms and positions are not
     * comparable.
     */
    boolean isForeignTo(JournalHead other) {
        return inventory != null && !head.hasSameOrigin(other);
    }

    boolean canRun() {
        return inventory != null && condition != Condition.DAMAGED;
    }

    /** Returns the end of the journal. Without a journal, the result sorts before all others. */
    Inventory.End end() {
        return inventory == null ? new Inventory.End(-1, 0) : inventory.end();
    }

    byte[] encode() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(condition.ordinal());
            out.writeByte(role.ordinal());
            out.writeLong(committed);
            out.writeUTF(head.text());
            out.writeBoolean(inventory != null);
            if (inventory != null) {
                out.writeLong(inventory.vote());
                write(out, RecordingLogEntry.bytes(inventory.current().entries()));
                out.writeInt(inventory.recordings().size());
                for (CatalogEntry each : inventory.recordings()) {
                    write(out, each.descriptor());
                }
            }
        }
        return bytes.toByteArray();
    }

    static NodeReport decode(int node, byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        Condition condition = Condition.values()[in.readByte()];
        Role role = Role.values()[in.readByte()];
        long committed = in.readLong();
        JournalHead head = JournalHead.parse(in.readUTF());
        if (!in.readBoolean()) {
            return new NodeReport(node, condition, role, committed, head, null);
        }
        long vote = in.readLong();
        List<RecordingLogEntry> entries = RecordingLogEntry.all(in.readNBytes(in.readInt()));
        List<CatalogEntry> recordings = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            recordings.add(new CatalogEntry(in.readNBytes(in.readInt())));
        }
        return new NodeReport(node, condition, role, committed, head, new Inventory(entries, recordings, vote));
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
