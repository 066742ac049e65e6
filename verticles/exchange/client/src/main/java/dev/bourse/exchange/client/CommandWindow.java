package dev.bourse.exchange.client;

import dev.bourse.exchange.envelope.CommandBatchEncoder;
import dev.bourse.exchange.envelope.MessageHeaderEncoder;
import dev.bourse.exchange.session.Messages;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Buffers the commands that are not answered yet, so that they can be sent again, and builds batches of those that are
 * due. It is independent of connections and clocks. Not thread-safe.
 *
 * <p>The commands are stored in a ring without gaps, in the format of a batch. So a batch needs only one or two copies.
 *
 * <p>A command is <i>waiting</i> until it is answered or expires. An expired command may still be applied if it was
 * sent. If a batch is sent again, it has only a placeholder for an expired command.
 */
final class CommandWindow {
    /** Maximum length of a command in bytes. */
    static final int MAX_LENGTH = 512;
    /** Maximum number of unanswered commands. The sequencer stores as many answers for each client. */
    static final int MAX_SIZE = 8_192;
    /** Maximum number of commands that stay together in one batch. */
    static final int MAX_GROUP = 20;

    private static final int PREFIX = MessageHeaderEncoder.ENCODED_LENGTH + CommandBatchEncoder.BLOCK_LENGTH;
    /** Bytes of the ring for each command. If commands are longer, fewer fit. */
    private static final int AVERAGE_LENGTH = 128;

    private static final byte WAITING = 0;
    private static final byte EXPIRED = 1;
    private static final byte DONE = 2;

    private final long clientId;
    private final int mask;
    private final UnsafeBuffer commands;
    /** By masked sequence: the position of a command in the stream of all commands' bytes, and its length. */
    private final long[] starts;

    private final int[] lengths;
    /** The space that a command reserves in a batch. The first command of a group reserves it for the whole group. */
    private final int[] claims;
    /**
     * Kept apart from the commands' bytes. An answer then does not read these bytes, which have left the cache by that
     * time.
     */
    private final long[] correlationIds;

    private final long[] deadlines;
    private final byte[] states;
    private final UnsafeBuffer batch;
    private final int batchBytes;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CommandBatchEncoder encoder = new CommandBatchEncoder();
    private long first = 1;
    private long nextToSend = 1;
    private long next = 1;
    private long nextDeadline = 1;
    /** Position behind the last command, including the bytes skipped at the ends of the ring. */
    private long end;

    private int batchCount;
    private int open;
    private long timeline;

    /**
     * Creates an empty window.
     *
     * @param size maximum number of unanswered commands, a power of two up to {@value #MAX_SIZE}
     * @param batchBytes maximum size of a batch in bytes
     */
    CommandWindow(long clientId, int size, int batchBytes) {
        if (Integer.bitCount(size) != 1 || size > MAX_SIZE) {
            throw new IllegalArgumentException("window must be a power of two up to " + MAX_SIZE + ", but is " + size);
        }
        this.clientId = clientId;
        this.batchBytes = batchBytes;
        mask = size - 1;
        commands = new UnsafeBuffer(new byte[Math.max(size * AVERAGE_LENGTH, 4 * MAX_LENGTH)]);
        starts = new long[size];
        lengths = new int[size];
        claims = new int[size];
        correlationIds = new long[size];
        deadlines = new long[size];
        states = new byte[size];
        Arrays.fill(states, DONE);
        batch = new UnsafeBuffer(new byte[Math.max(batchBytes, PREFIX + MAX_GROUP * MAX_LENGTH)]);
    }

    long clientId() {
        return clientId;
    }

    /** Returns the id of the only timeline on which the commands may be applied, or 0 for any. */
    long timeline() {
        return timeline;
    }

    void setTimeline(long id) {
        timeline = id;
    }

    /** Returns whether there is no room for another command. */
    boolean isFull() {
        return next - first > mask
                || (first < next && nextPosition() + MAX_LENGTH - starts[slot(first)] > commands.capacity());
    }

    /** Returns how many commands are neither answered nor expired. */
    int open() {
        return open;
    }

    /** Returns the sequence of the first command without an answer. */
    long first() {
        return first;
    }

    /** Adds a command and returns its sequence. The window must not be full. */
    long add(DirectBuffer command, int offset, int length, long deadline) {
        if (isFull()) {
            throw new IllegalStateException("the window is full");
        }
        if (length > MAX_LENGTH || Messages.lengthAt(command, offset, offset + length) != length) {
            throw new IllegalArgumentException("invalid command of " + length
                    + " bytes, expected one SBE message of at most " + MAX_LENGTH + " bytes");
        }
        int slot = slot(next);
        long start = nextPosition();
        commands.putBytes(at(start), command, offset, length);
        end = start + length;
        starts[slot] = start;
        lengths[slot] = length;
        claims[slot] = length;
        correlationIds[slot] = Messages.correlationOfCommand(command, offset, length);
        deadlines[slot] = deadline;
        states[slot] = WAITING;
        open++;
        return next++;
    }

    /** Adds up to {@value #MAX_GROUP} commands that stay in one batch. Adds none and returns false without room. */
    boolean addGroup(DirectBuffer group, int offset, int length, long deadline) {
        int groupEnd = offset + length;
        // One more length for the bytes that are skipped at the end of the ring, and one because isFull expects the
        // longest command.
        long needed = (first < next ? end - starts[slot(first)] : 0) + length + 2L * MAX_LENGTH;
        if (next - first + Messages.count(group, offset, groupEnd) > mask + 1 || needed > commands.capacity()) {
            return false;
        }
        for (int at = offset; at < groupEnd; at += Messages.lengthAt(group, at, groupEnd)) {
            long sequence = add(group, at, Messages.lengthAt(group, at, groupEnd), deadline);
            claims[slot(sequence)] = at == offset ? length : 0;
        }
        return true;
    }

    /** Builds the next batch. Returns its length, or 0 if no command is due. */
    int makeBatch() {
        batchCount = 0;
        if (nextToSend == next) {
            return 0;
        }
        encoder.wrapAndApplyHeader(batch, 0, header)
                .clientId(clientId)
                .firstSequence(nextToSend)
                .answeredBelow(first)
                .timeline(timeline);
        int filled = PREFIX;
        int copied = PREFIX;
        long copyEnd = 0;
        for (long sequence = nextToSend; sequence < next; sequence++) {
            int slot = slot(sequence);
            boolean skip = states[slot] == EXPIRED;
            int length = skip ? Messages.HEADER : lengths[slot];
            if (claims[slot] != 0 && filled + claims[slot] > batchBytes && batchCount > 0) {
                break;
            }
            if (skip || starts[slot] != copyEnd || at(copyEnd) == 0) {
                copy(copied, copyEnd, filled);
                copied = filled;
            }
            if (skip) {
                batch.putLong(filled, Messages.SKIP);
                copied += length;
            }
            copyEnd = starts[slot] + length;
            filled += length;
            batchCount++;
        }
        copy(copied, copyEnd, filled);
        return filled;
    }

    /** Copies consecutive commands, up to a position of the ring, into a part of the batch. */
    private void copy(int from, long ringEnd, int to) {
        int length = to - from;
        if (length > 0) {
            batch.putBytes(from, commands, at(ringEnd - length), length);
        }
    }

    /** Returns the batch that was built last. */
    DirectBuffer batch() {
        return batch;
    }

    /** Marks the last batch as sent. Returns how many commands it has. */
    int sent() {
        int count = batchCount;
        nextToSend += count;
        batchCount = 0;
        return count;
    }

    /** Schedules all unanswered commands to be sent again. */
    void sendAgain() {
        nextToSend = first;
        batchCount = 0;
    }

    /** Marks a command as answered. Returns true if this is its first answer and it has not expired. */
    boolean answered(long sequence) {
        if (sequence < first || sequence >= next) {
            return false;
        }
        int slot = slot(sequence);
        boolean waiting = states[slot] == WAITING;
        if (waiting) {
            open--;
        }
        states[slot] = DONE;
        while (first < next && states[slot(first)] == DONE) {
            first++;
        }
        nextToSend = Math.max(nextToSend, first);
        assert nextToSend <= next && open >= 0 && open <= next - first : "all open commands are in the window";
        return waiting;
    }

    /**
     * Expires the next command whose deadline has passed. Returns its sequence, or 0 if there is none. Deadlines never
     * decrease.
     */
    long expire(long now) {
        nextDeadline = Math.max(nextDeadline, first);
        while (nextDeadline < next) {
            int slot = slot(nextDeadline);
            if (states[slot] == WAITING && deadlines[slot] - now > 0) {
                return 0;
            }
            nextDeadline++;
            if (states[slot] == WAITING) {
                states[slot] = EXPIRED;
                open--;
                return nextDeadline - 1;
            }
        }
        return 0;
    }

    /** Returns the correlation id of a command in the window. */
    long correlationOf(long sequence) {
        return correlationIds[slot(sequence)];
    }

    /** Returns the position of the next command. A command never wraps around the end of the ring. */
    private long nextPosition() {
        int untilEnd = commands.capacity() - at(end);
        return untilEnd < MAX_LENGTH ? end + untilEnd : end;
    }

    private int slot(long sequence) {
        return (int) sequence & mask;
    }

    private int at(long position) {
        return (int) position & (commands.capacity() - 1);
    }
}
