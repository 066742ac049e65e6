package dev.bourse.exchange.session;

import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The state of a client: the sequence of its next command, and the answers that it has not acknowledged. The answers
 * are stored as bytes in a ring buffer, which grows with their size. Not thread-safe.
 */
final class ClientRecord {
    private static final int MIN_ANSWERS = 64;
    private static final int MIN_BYTES = 1 << 14;

    final long clientId;
    /** The session that sent the last batch. Batches of earlier sessions are rejected. */
    long sessionId;
    /** Time of the last batch in microseconds of the log. */
    long lastSent;

    private long answeredBelow = 1;
    private long next = 1;
    /**
     * The position of each answer in the stream of answer bytes. The index is the sequence modulo the length of the
     * array.
     */
    private long[] starts = new long[MIN_ANSWERS];

    private int[] lengths = new int[MIN_ANSWERS];
    private UnsafeBuffer bytes = new UnsafeBuffer(new byte[MIN_BYTES]);
    /** Number of bytes ever written to the ring buffer, including those that were skipped at its end. */
    private long end;

    ClientRecord(long clientId) {
        this.clientId = clientId;
    }

    /** Returns the sequence of the next new command. */
    long next() {
        return next;
    }

    /** Returns the sequence of the first command whose answer is still stored. */
    long answeredBelow() {
        return answeredBelow;
    }

    /** Removes the answers before a sequence. */
    void removeAnswersBelow(long sequence) {
        answeredBelow = Math.max(answeredBelow, Math.min(sequence, next));
    }

    /** Stores the answer to command {@link #next}, which may be empty, and counts the command. */
    void store(DirectBuffer buffer, int offset, int length) {
        if (next - answeredBelow == lengths.length) {
            growIndex();
        }
        long start = place(length);
        while (start + length - oldest(start) > bytes.capacity()) {
            growBytes();
            start = place(length);
        }
        bytes.putBytes(at(start), buffer, offset, length);
        int slot = slot(next);
        starts[slot] = start;
        lengths[slot] = length;
        end = start + length;
        next++;
    }

    /** Returns the length of a stored answer. */
    int length(long sequence) {
        return lengths[slot(sequence)];
    }

    /** Copies a stored answer to a buffer. */
    void copy(long sequence, MutableDirectBuffer to, int offset) {
        int slot = slot(sequence);
        to.putBytes(offset, bytes, at(starts[slot]), lengths[slot]);
    }

    void transfer(Snapshot snapshot) {
        sessionId = snapshot.number("session id", sessionId);
        lastSent = snapshot.number("last sent", lastSent);
        answeredBelow = snapshot.number("answered below", answeredBelow);
        long last = snapshot.number("next sequence", next);
        next = snapshot.isLoading() ? answeredBelow : next;
        for (long sequence = answeredBelow; sequence < last; sequence++) {
            int from = at(starts[slot(sequence)]);
            byte[] answer = snapshot.bytes("answer", bytes.byteArray(), from, from + length(sequence));
            if (snapshot.isLoading()) {
                store(new UnsafeBuffer(answer), 0, answer.length);
            }
        }
    }

    /** Returns the next position from which the bytes fit without wrapping at the end of the ring buffer. */
    private long place(int length) {
        int untilBreak = bytes.capacity() - at(end);
        return untilBreak < length ? end + untilBreak : end;
    }

    private long oldest(long otherwise) {
        return answeredBelow == next ? otherwise : starts[slot(answeredBelow)];
    }

    private void growIndex() {
        long[] oldStarts = starts;
        int[] oldLengths = lengths;
        starts = new long[oldStarts.length * 2];
        lengths = Arrays.copyOf(oldLengths, starts.length);
        for (long sequence = answeredBelow; sequence < next; sequence++) {
            int old = (int) sequence & (oldStarts.length - 1);
            starts[slot(sequence)] = oldStarts[old];
            lengths[slot(sequence)] = oldLengths[old];
        }
    }

    private void growBytes() {
        UnsafeBuffer old = bytes;
        bytes = new UnsafeBuffer(new byte[old.capacity() * 2]);
        end = 0;
        for (long sequence = answeredBelow; sequence < next; sequence++) {
            int slot = slot(sequence);
            long start = place(lengths[slot]);
            bytes.putBytes(at(start), old, (int) starts[slot] & (old.capacity() - 1), lengths[slot]);
            starts[slot] = start;
            end = start + lengths[slot];
        }
    }

    private int slot(long sequence) {
        return (int) sequence & (lengths.length - 1);
    }

    private int at(long position) {
        return (int) position & (bytes.capacity() - 1);
    }
}
