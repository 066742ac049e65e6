package dev.bourse.fix.store;

import dev.bourse.fix.message.FixFramer;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.market.snapshot.Snapshot;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Locates the messages that a session has sent since its last reset. It holds the latest ones, and marks from which a
 * reader finds the others in the outputs. Not thread-safe.
 */
final class SentMessages {
    private static final int RECENT_BYTES = 1 << 18;
    private static final int SAVED_BYTES = 1 << 14;
    private static final int MAX_MARKS = 128;
    private static final long OUTPUTS_A_MARK = 100_000;
    private static final long MILLIS_A_MARK = 3_600_000;

    private final ArrayDeque<Batch> recent = new ArrayDeque<>();
    private final List<Mark> marks = new ArrayList<>();
    private long resetEntry;
    private long recentBytes;
    private int recentFrom = 1;
    private int next = 1;

    /**
     * The messages from MsgSeqNum {@code number} on were published after {@code output}. All earlier messages were
     * published by the time {@code millis}.
     */
    record Mark(int number, long output, long millis) {}

    /** The messages of one entry, whose numbers are below {@code next}. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Batch(long resetEntry, int next, byte[] text) {
        private static final int HEADER = Long.BYTES + Integer.BYTES;

        static Batch of(byte[] published) {
            ByteBuffer bytes = ByteBuffer.wrap(published);
            return new Batch(bytes.getLong(), bytes.getInt(), Arrays.copyOfRange(published, HEADER, published.length));
        }

        byte[] published() {
            return text.length == 0
                    ? text
                    : ByteBuffer.allocate(HEADER + text.length)
                            .putLong(resetEntry)
                            .putInt(next)
                            .put(text)
                            .array();
        }

        List<String> between(int from, int end) {
            List<String> found = new ArrayList<>();
            FixFramer framer = new FixFramer();
            framer.add(next > from ? new String(text, StandardCharsets.ISO_8859_1) : "");
            for (String message = framer.next(); message != null; message = framer.next()) {
                int number = FixFrames.numberOf(message);
                if (number >= from && number < end) {
                    found.add(message);
                }
            }
            return found;
        }
    }

    /** Forgets all messages if an entry has new sequence numbers. */
    void follow(SessionPosition position) {
        if (resetEntry != position.resetEntry()) {
            resetEntry = position.resetEntry();
            marks.clear();
            next = 1;
            dropRecent();
        }
    }

    /** Notes that the new messages below {@code nextSent} are published after the given output. */
    void mark(int nextSent, long output, long millis) {
        if (marks.isEmpty()
                || output - marks.getLast().output() >= OUTPUTS_A_MARK
                || millis - marks.getLast().millis() >= MILLIS_A_MARK) {
            marks.add(new Mark(next, output, millis));
        }
        if (marks.size() > MAX_MARKS) {
            // Drop the mark whose neighbours are closest together. Keep the newer half, which clients ask for most.
            marks.remove((int) IntStream.range(1, MAX_MARKS / 2)
                    .boxed()
                    .min(Comparator.comparingLong(
                            i -> marks.get(i + 1).output() - marks.get(i - 1).output()))
                    .orElseThrow());
        }
        next = nextSent;
    }

    void addRecent(Batch batch) {
        recent.add(batch);
        recentBytes += batch.text().length;
        while (recentBytes > RECENT_BYTES) {
            Batch oldest = recent.remove();
            recentBytes -= oldest.text().length;
            recentFrom = oldest.next();
        }
    }

    /** All messages so far are only in the outputs. */
    void dropRecent() {
        recent.clear();
        recentBytes = 0;
        recentFrom = next;
    }

    /** Drops the marks whose messages are all older than a time. */
    void expire(long oldestMillis) {
        while (marks.size() > 1 && marks.get(1).millis() < oldestMillis) {
            marks.removeFirst();
        }
    }

    long resetEntry() {
        return resetEntry;
    }

    /** The MsgSeqNum from which {@link #recent} has all messages. */
    int recentFrom() {
        return recentFrom;
    }

    List<String> recent(int from, int end) {
        return recent.stream()
                .flatMap(batch -> batch.between(from, end).stream())
                .toList();
    }

    /** The marks of the messages from {@code from} up to, but not including, {@code end}. */
    List<Mark> marks(int from, int end) {
        return IntStream.range(0, marks.size())
                .filter(i -> from < end
                        && marks.get(i).number() < end
                        && (i + 1 == marks.size() || marks.get(i + 1).number() > from))
                .mapToObj(marks::get)
                .toList();
    }

    /** Saves the marks and the very latest messages, or loads them into a new object. */
    void transfer(Snapshot snapshot) {
        ArrayDeque<Batch> saved = new ArrayDeque<>(recent);
        int from = recentFrom;
        for (long bytes = recentBytes;
                bytes > SAVED_BYTES;
                bytes -= saved.remove().text().length) {
            from = saved.element().next();
        }
        from = snapshot.integer("first recent message", from);
        recentFrom = snapshot.isLoading() ? from : recentFrom;
        next = snapshot.integer("next message", next);
        snapshot.values("marks", marks, Mark.class, marks::add);
        snapshot.values("recent messages", saved, Batch.class, this::addRecent);
    }
}
