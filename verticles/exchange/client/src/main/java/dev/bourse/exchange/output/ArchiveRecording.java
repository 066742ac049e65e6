package dev.bourse.exchange.output;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.RecordingDescriptorConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A recording in an archive.
 *
 * @param id the archive's number of the recording
 * @param start the first position that is available
 * @param stop the position after the last byte, {@link AeronArchive#NULL_POSITION} while the recording is active
 * @param termLength length of a term in bytes
 * @param segmentLength length of a file in bytes
 * @param channel the recorded channel
 */
public record ArchiveRecording(long id, long start, long stop, int termLength, int segmentLength, String channel) {
    private static final int ALL = Integer.MAX_VALUE;

    /** Returns the recordings of a stream whose channel contains a text, in the order in which they began. */
    public static List<ArchiveRecording> list(AeronArchive archive, String part, int stream) {
        List<ArchiveRecording> found = new ArrayList<>();
        archive.listRecordingsForUri(0, ALL, part, stream, into(found));
        return found;
    }

    /** Returns all recordings that were not deleted. */
    public static List<ArchiveRecording> all(AeronArchive archive) {
        List<ArchiveRecording> found = new ArrayList<>();
        archive.listRecordings(0, ALL, into(found));
        return found;
    }

    /** Returns the recording with this number. */
    public static Optional<ArchiveRecording> find(AeronArchive archive, long id) {
        List<ArchiveRecording> found = new ArrayList<>();
        archive.listRecording(id, into(found));
        return found.stream().findFirst();
    }

    /** Returns whether the recording is still active. */
    public boolean grows() {
        return stop == AeronArchive.NULL_POSITION;
    }

    private static RecordingDescriptorConsumer into(List<ArchiveRecording> found) {
        return (control,
                correlation,
                id,
                began,
                ended,
                start,
                stop,
                initialTerm,
                segmentLength,
                termLength,
                mtu,
                session,
                stream,
                stripped,
                channel,
                source) -> found.add(new ArchiveRecording(id, start, stop, termLength, segmentLength, channel));
    }
}
