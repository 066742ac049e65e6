package dev.bourse.exchange.output;

import io.aeron.archive.client.AeronArchive;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A recording of outputs in a node's archive, from a start of the node until its end.
 *
 * @param id the archive's number of the recording
 * @param first number of the first output that was recorded
 * @param start the first position that is available, greater than 0 after old parts were purged
 * @param stop the position after the last byte, {@link AeronArchive#NULL_POSITION} while the recording is active
 * @param termLength length of a term in bytes. A batch of outputs starts at each multiple of it
 * @param segmentLength length of a file in bytes
 */
public record OutputRecording(long id, long first, long start, long stop, int termLength, int segmentLength) {
    /** The stream id of the outputs, the same in all nodes. */
    public static final int STREAM = 2001;

    private static final String ALIAS = "bourse-outputs-";

    /** Returns the channel on which a node publishes outputs to its own archive, starting at a number. */
    public static String channel(long first, int termLength) {
        return "aeron:ipc?term-length=" + termLength + "|alias=" + ALIAS + first;
    }

    /** Returns all recordings of outputs in an archive, ordered by the number of their first output. */
    public static List<OutputRecording> list(AeronArchive archive) {
        List<OutputRecording> found = new ArrayList<>();
        for (ArchiveRecording each : ArchiveRecording.list(archive, ALIAS, STREAM)) {
            found.add(new OutputRecording(
                    each.id(),
                    firstOf(each.channel()),
                    each.start(),
                    each.stop(),
                    each.termLength(),
                    each.segmentLength()));
        }
        found.sort(Comparator.comparingLong(OutputRecording::first).thenComparingLong(OutputRecording::id));
        return found;
    }

    /** Returns whether the recording is still active. */
    public boolean grows() {
        return stop == AeronArchive.NULL_POSITION;
    }

    /** Returns whether the recording has ended without any data. */
    public boolean isEmpty() {
        return stop == start && !grows();
    }

    private static long firstOf(String channel) {
        int from = channel.indexOf(ALIAS) + ALIAS.length();
        int to = from;
        while (to < channel.length() && Character.isDigit(channel.charAt(to))) {
            to++;
        }
        return Long.parseLong(channel, from, to, 10);
    }
}
