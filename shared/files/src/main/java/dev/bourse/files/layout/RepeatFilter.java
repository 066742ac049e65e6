package dev.bourse.files.layout;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.message.TickFlags;
import java.util.Map;
import java.util.TreeMap;

/**
 * Recognises ticks that come again with the same symbol, time and id. The time belongs to this key, since ids begin
 * again with each day or venue. So sorted ticks need memory for one moment only.
 */
public final class RepeatFilter {
    private final Map<Key, Values> seen = new TreeMap<>();
    private long nanos;
    private long number;

    private record Key(int symbol, int kind, long id) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            return id != other.id
                    ? Long.compare(id, other.id)
                    : symbol != other.symbol ? symbol - other.symbol : kind - other.kind;
        }
    }

    private record Values(long price, long size) {}

    /** Takes the next tick. It is accepted, repeated, or a duplicate that contradicts the first one. */
    public RecordVerdict check(FileTick tick) {
        if (tick.bar != null
                || tick.id == FileTick.NO_ID
                || tick.id == FileTick.LAST
                || TickFlags.isQuote(tick.flags)) {
            return RecordVerdict.ACCEPTED;
        }
        if (tick.nanos != nanos || Math.max(0, tick.id) != number) {
            nanos = tick.nanos;
            number = Math.max(0, tick.id);
            seen.clear();
        }
        Values values = new Values(tick.price, tick.size);
        Values first = seen.putIfAbsent(new Key(tick.symbol, TickFlags.kind(tick.flags), tick.id), values);
        return first == null
                ? RecordVerdict.ACCEPTED
                : first.equals(values) ? RecordVerdict.REPEATED : RecordVerdict.DUPLICATE;
    }
}
