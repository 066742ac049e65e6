package dev.bourse.exchange.archive;

import dev.bourse.exchange.output.OutputRecording;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.RecordingDescriptorDecoder;
import io.aeron.archive.codecs.RecordingDescriptorEncoder;
import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An entry of the catalog: the journal, a part of a snapshot, or the outputs since a start of the node. Immutable. */
public final class CatalogEntry {
    /** The stop position of a recording that has not ended. */
    public static final long OPEN = AeronArchive.NULL_POSITION;

    static final int JOURNAL_STREAM = 100;

    private final byte[] descriptor;
    private final RecordingDescriptorDecoder fields = new RecordingDescriptorDecoder();

    /** What Aeron must know to replay and extend a recording. Lengths are in bytes. */
    public record Geometry(int termLength, int mtu, int initialTerm) {}

    /** @param descriptor Aeron's encoding of the entry, which the caller does not change afterwards */
    public CatalogEntry(byte[] descriptor) {
        this.descriptor = descriptor;
        fields.wrap(
                new UnsafeBuffer(descriptor),
                0,
                RecordingDescriptorDecoder.BLOCK_LENGTH,
                RecordingDescriptorDecoder.SCHEMA_VERSION);
    }

    /** Returns the entry of a recording that has ended. Positions and lengths are in bytes. */
    static CatalogEntry of(long id, long start, long stop, Geometry geometry, int segmentLength, int stream) {
        String channel = stream == JOURNAL_STREAM ? "aeron:udp?alias=log" : "aeron:ipc?alias=snapshot";
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        int length = new RecordingDescriptorEncoder()
                .wrap(buffer, 0)
                .recordingId(id)
                .startPosition(start)
                .stopPosition(stop)
                .initialTermId(geometry.initialTerm())
                .segmentFileLength(segmentLength)
                .termBufferLength(geometry.termLength())
                .mtuLength(geometry.mtu())
                .streamId(stream)
                .strippedChannel(channel)
                .originalChannel(channel)
                .sourceIdentity("aeron:ipc")
                .encodedLength();
        return new CatalogEntry(Arrays.copyOf(buffer.byteArray(), length));
    }

    Geometry geometry() {
        return new Geometry(termLength(), fields.mtuLength(), fields.initialTermId());
    }

    public byte[] descriptor() {
        return descriptor.clone();
    }

    public long id() {
        return fields.recordingId();
    }

    public long start() {
        return fields.startPosition();
    }

    public long stop() {
        return fields.stopPosition();
    }

    public long length() {
        return stop() - start();
    }

    public int stream() {
        return fields.streamId();
    }

    /** Returns the length of Aeron's term buffers. No message crosses a multiple of it. */
    public int termLength() {
        return fields.termBufferLength();
    }

    public int segmentLength() {
        return fields.segmentFileLength();
    }

    public boolean isJournal() {
        return stream() == JOURNAL_STREAM;
    }

    public boolean isOutputs() {
        return stream() == OutputRecording.STREAM;
    }

    public StreamLayout layout() {
        return new StreamLayout(stream(), termLength(), fields.initialTermId());
    }

    /** Returns the position of the first byte of the file that has this position. */
    public long segment(long position) {
        return AeronArchive.segmentFileBasePosition(start(), position, termLength(), segmentLength());
    }

    public long nextSegment(long position) {
        return segment(position) + segmentLength();
    }

    /** Returns the same recording with other bounds. */
    public CatalogEntry between(long start, long stop) {
        byte[] changed = descriptor();
        RecordingDescriptorEncoder encoder = new RecordingDescriptorEncoder()
                .wrap(new UnsafeBuffer(changed), 0)
                .startPosition(start)
                .stopPosition(stop);
        if (stop == OPEN) {
            encoder.stopTimestamp(AeronArchive.NULL_TIMESTAMP);
        }
        return new CatalogEntry(changed);
    }
}
