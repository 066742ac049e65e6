package dev.bourse.exchange.session;

import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.market.snapshot.Snapshot;
import java.nio.ByteOrder;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Numbered streams of commands, which any client can send and send again. A negative correlation id names a stream and
 * a number in it. Only the next command of a stream is applied, so a process can continue the work of another one that
 * may still be running. Not thread-safe.
 */
public final class CommandStreams {
    /** For each stream, the number of its last command. Numbers start at 1 and wrap around. */
    private final Long2LongHashMap last = new Long2LongHashMap(Long.MIN_VALUE);

    /** A stream whose requests were not stored, so that its commands are skipped. It lasts only for one batch. */
    private int held;

    CommandStreams() {}

    /** Returns the correlation id of a command in a stream. The id of a stream is 1 or more. */
    public static long correlationId(int stream, int number) {
        return Long.MIN_VALUE | ((long) stream << Integer.SIZE) | Integer.toUnsignedLong(number);
    }

    /** Returns the stream of a correlation id, or 0 if it has none. */
    public static int streamOf(long correlationId) {
        return correlationId < 0 ? (int) (correlationId >>> Integer.SIZE) & Integer.MAX_VALUE : 0;
    }

    /** Returns the number in the stream. */
    public static int numberOf(long correlationId) {
        return (int) correlationId;
    }

    /** Counts a command. Returns false if it belongs to a stream and is not the next one. */
    boolean admit(long correlationId) {
        int stream = streamOf(correlationId);
        if (stream == 0) {
            return true;
        }
        int next = (int) last.getOrDefault(stream, 0) + 1;
        if (numberOf(correlationId) != next || stream == held) {
            return false;
        }
        last.put(stream, next);
        return true;
    }

    void beginBatch() {
        held = 0;
    }

    /**
     * Handles a {@code SessionChanged}. The commands for FIX requests directly follow the entry that stores the
     * requests.
     */
    void onSessionChanged(DirectBuffer output, int offset) {
        held = output.getInt(
                offset + Messages.HEADER + SessionChangedDecoder.streamEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            last.clear();
        }
        List<Long> ids = last.keySet().stream()
                .sorted()
                .map(stream -> correlationId(stream.intValue(), (int) last.get(stream.longValue())))
                .toList();
        snapshot.values("streams", ids, long.class, id -> last.put(streamOf(id), numberOf(id)));
    }
}
