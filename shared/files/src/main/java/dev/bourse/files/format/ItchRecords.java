package dev.bourse.files.format;

import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.files.record.TickSink;

/**
 * Splits a stream into ITCH messages, each after its length in two bytes. Some published samples have 0 as length, and
 * the type defines it then. A message of an unknown type is skipped by its length. If that is 0 too, the rest of the
 * stream counts as one rejected record.
 */
final class ItchRecords implements RecordFormat {
    private static final int LONGEST = 2 + 0xffff;

    private final ItchMessages messages;
    private boolean lost;

    ItchRecords(ItchMessages messages) {
        this.messages = messages;
    }

    /** Whether a stream begins with an ITCH system event message. */
    static boolean isItch(byte[] bytes, int to) {
        if (to < 3) {
            return false;
        }
        int framed = framed(bytes, 0);
        int length = ItchMessages.length(bytes[2]);
        return length > 0 && (framed == length || framed == 0) && bytes[2] == 'S';
    }

    @Override
    public long tradeId() {
        return messages.matchNumber();
    }

    @Override
    public int window() {
        return LONGEST;
    }

    @Override
    public int take(byte[] bytes, int from, int to, boolean end, TickSink sink, RecordCounters counters) {
        int at = from;
        while (!lost && to - at >= 3) {
            int framed = framed(bytes, at);
            int expected = ItchMessages.length(bytes[at + 2]);
            int length = framed == 0 ? expected : framed;
            if (length == 0) {
                counters.count(RecordVerdict.UNKNOWN_MESSAGE, bytes, at, to);
                lost = true;
            } else if (at + 2 + length > to) {
                break;
            } else {
                RecordVerdict verdict =
                        expected == length ? messages.message(bytes, at + 2, sink) : RecordVerdict.UNKNOWN_MESSAGE;
                counters.count(verdict, bytes, at + 2, at + 2 + length);
                at += 2 + length;
            }
        }
        if (lost) {
            return to;
        }
        if (end && at < to) {
            counters.count(RecordVerdict.TRUNCATED, bytes, at, to);
            return to;
        }
        return at;
    }

    private static int framed(byte[] bytes, int at) {
        return (bytes[at] & 0xff) << 8 | (bytes[at + 1] & 0xff);
    }
}
