package dev.bourse.exchange.session;

import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;
import org.agrona.collections.Long2LongHashMap;

/**
 * Numbered streams of commands, which any client can send and send again. A negative correlation id names a stream and
 * a number in it. Only the next command of a stream is applied, so a process can continue the work of another one that
 * may still be running. Not thread-safe.
 */
public final class CommandStreams {
    /** For each stream, the number of its last command. Numbers start at 1 and wrap around. */
    private final Long2LongHashMap last = new Long2LongHashMap(Long.MIN_VALUE);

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
        if (numberOf(correlationId) != next) {
            return false;
        }
        last.put(stream, next);
        return true;
    }

    void save(StateWriter out) {
        out.putLong(last.size());
        last.keySet().stream()
                .mapToLong(Long::longValue)
                .sorted()
                .forEach(stream -> out.putLong(correlationId((int) stream, (int) last.get(stream))));
    }

    void load(StateReader in) {
        last.clear();
        for (int left = in.getInt("streams", 0, Integer.MAX_VALUE); left > 0; left--) {
            long correlationId = in.getLong();
            last.put(streamOf(correlationId), numberOf(correlationId));
        }
    }
}
