package dev.bourse.data.resume;

import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogHead;
import dev.bourse.platform.partition.Partitions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds in the log of a partition where its next owner continues. The newest entry has the positions of the feeds. The
 * mark and the batches after it have the sequences of the instruments. Used by one thread.
 */
public final class PartitionRecovery {
    private final Partitions partitions;
    private final long end;
    private final long after;
    private final PartitionNote note;
    private final RecentRecords recent;
    private long read;
    private long[] sequences;

    /**
     * Continues after the last entry of the log.
     *
     * @throws IllegalArgumentException if its note or mark has an unknown version
     */
    public PartitionRecovery(Partitions partitions, LogHead head) {
        this(partitions, head, head.last());
    }

    /**
     * As {@link #PartitionRecovery(Partitions, LogHead)}, for a log that may be lost.
     *
     * @param after sequence after which the next batch is numbered, higher than the last entry if the log was lost
     */
    public PartitionRecovery(Partitions partitions, LogHead head, long after) {
        this.partitions = partitions;
        this.end = head.last();
        this.after = after;
        this.note = PartitionNote.of(head.note());
        // If a log was lost while its writer was running, the new one has no mark at first. The state group accepts
        // sequences that start from 1 again in a later epoch.
        this.read = Math.max(head.mark().sequence(), head.first() - 1);
        PartitionMark mark = PartitionMark.of(head.mark().bytes());
        this.sequences = mark.sequences();
        this.recent = new RecentRecords(partitions, mark);
    }

    /** The last batch in the log. */
    public long last() {
        return end;
    }

    /** The sequence after which the next batch is numbered. */
    public long after() {
        return after;
    }

    /** The last batch that was lost, 0 if the log is complete. */
    public long lostUpTo() {
        return after > end ? after : 0;
    }

    /** The last processed batch. Batches up to {@link #last} are needed. */
    public long read() {
        return read;
    }

    /** Whether all batches after the mark were processed. */
    public boolean complete() {
        return read >= end;
    }

    /**
     * Processes the next batch after {@link #read}.
     *
     * @throws IllegalArgumentException if it has no ticks or is not the next one
     */
    public void take(LogEntry entry) {
        if (entry.sequence() > read + 1) {
            throw new IllegalArgumentException(
                    "the log has a gap: batch " + entry.sequence() + " follows batch " + read);
        }
        Batch batch = BatchCodec.decode(ByteBuffer.wrap(entry.batch()));
        if (!(batch instanceof TickBatch ticks)) {
            throw new IllegalArgumentException("batch " + entry.sequence() + " of the log holds no ticks");
        }
        if (entry.sequence() == read + 1 && !complete()) {
            for (int i = 0; i < ticks.size(); i++) {
                raise(partitions.slot(ticks.instrument(i)), ticks.sequence(i));
            }
            recent.add(ticks);
            read = entry.sequence();
        }
    }

    /** The last sequence of each instrument, by its slot in the partition. Valid after {@link #complete}. */
    public long[] sequences() {
        return sequences.clone();
    }

    /** The vendors' recent records. Valid after {@link #complete}. */
    public RecentRecords recent() {
        return recent;
    }

    /** The position of a feed, empty if it has none. */
    public Optional<FeedPosition> position(String feed) {
        return Optional.ofNullable(note.positions().get(feed));
    }

    /** The watermark of the newest batch. Later ones must not be lower. */
    public long watermark() {
        return note.watermark();
    }

    private void raise(int slot, long sequence) {
        if (slot >= sequences.length) {
            sequences = Arrays.copyOf(sequences, Math.max(slot + 1, sequences.length * 2));
        }
        sequences[slot] = Math.max(sequences[slot], sequence);
    }
}
