package dev.bourse.exchange.repair;

import io.aeron.cluster.RecordingLog;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An entry of Aeron's recording log: the term of a leader, or one of the two parts of a snapshot.
 *
 * @param recording id of the journal, or of the part of the snapshot
 * @param base position in the journal at which the term begins
 * @param position where the snapshot was taken or the term ends, -1 for a term that has not ended
 * @param time the log's time in microseconds
 * @param service 0 for the exchange's part of a snapshot, -1 otherwise
 */
record RecordingLogEntry(long recording, long term, long base, long position, long time, int service, int type) {
    static final int LENGTH = 64;

    /** The bytes of an entry after this offset are not used. */
    static final int USED = RecordingLog.ENDPOINT_OFFSET;

    static RecordingLogEntry at(byte[] bytes, int offset) {
        ByteBuffer in = ByteBuffer.wrap(bytes, offset, USED).order(ByteOrder.LITTLE_ENDIAN);
        return new RecordingLogEntry(
                in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getInt(), in.getInt());
    }

    /** Returns the complete entries of a file's content. */
    static List<RecordingLogEntry> all(byte[] bytes) {
        List<RecordingLogEntry> entries = new ArrayList<>();
        for (int at = 0; at + LENGTH <= bytes.length; at += LENGTH) {
            entries.add(at(bytes, at));
        }
        return entries;
    }

    static byte[] bytes(List<RecordingLogEntry> entries) {
        ByteBuffer out = ByteBuffer.allocate(entries.size() * LENGTH);
        entries.forEach(entry -> out.put(entry.bytes()));
        return out.array();
    }

    byte[] bytes() {
        return ByteBuffer.allocate(LENGTH)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(recording)
                .putLong(term)
                .putLong(base)
                .putLong(position)
                .putLong(time)
                .putInt(service)
                .putInt(type)
                .array();
    }

    /** Returns the ids of the recordings that have the terms of these entries. */
    static Set<Long> journals(List<RecordingLogEntry> entries) {
        return entries.stream()
                .filter(RecordingLogEntry::isTerm)
                .map(RecordingLogEntry::recording)
                .collect(Collectors.toSet());
    }

    boolean isTerm() {
        return type == RecordingLog.ENTRY_TYPE_TERM;
    }

    boolean isSnapshot() {
        return type == RecordingLog.ENTRY_TYPE_SNAPSHOT;
    }

    /** Returns whether this is a snapshot that is not used. Aeron takes it again when it replays the journal. */
    boolean isWithdrawn() {
        return type == (RecordingLog.ENTRY_TYPE_SNAPSHOT | RecordingLog.ENTRY_TYPE_INVALID_FLAG);
    }

    RecordingLogEntry withdrawn() {
        return new RecordingLogEntry(
                recording, term, base, position, time, service, type | RecordingLog.ENTRY_TYPE_INVALID_FLAG);
    }

    RecordingLogEntry withPosition(long other) {
        return new RecordingLogEntry(recording, term, base, other, time, service, type);
    }
}
