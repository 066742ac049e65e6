package dev.bourse.exchange.archive;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the messages of a recording from its files without a media driver, and verifies each fragment. Not thread-safe.
 */
final class RecordedMessages implements AutoCloseable {
    private final List<NodeFiles.Segment> segments;
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer(1 << 16);
    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final FrameCheck check = new FrameCheck(/* atMessage= */ true);
    private int next;
    private int length;
    private int offset;
    /** Position after the last complete message. */
    private long position;

    /** Position after the current file. */
    private long end;

    private ByteBuffer bytes = ByteBuffer.allocate(0);
    private NodeFiles.Segment segment;
    /** The stream's parameters, as far as the fragments read so far reveal them. */
    private int termLength;

    private int mtu;
    private int initialTerm;

    /** Opens a recording. A message must begin at the given position. */
    RecordedMessages(List<NodeFiles.Segment> segments, long from) throws IOException {
        this.segments = segments;
        position = from;
        while (next + 1 < segments.size() && segments.get(next + 1).first() <= from) {
            next++;
        }
        if (segments.isEmpty() || segments.get(next).first() > from) {
            throw new IOException("the archive has no journal at position " + from);
        }
        segment = segments.get(next);
        open(from);
    }

    /**
     * Reads parts of a recording, and fails if one of them is damaged.
     *
     * @return the geometry that the fragments reveal, if the parts are a whole recording. The term length is 0 if there
     *     is only one term
     */
    static CatalogEntry.Geometry check(List<NodeFiles.Segment> parts) throws IOException {
        try (RecordedMessages messages =
                new RecordedMessages(parts, parts.getFirst().first())) {
            while (messages.next()) {
                // Each call checks the fragments of one message.
            }
            return new CatalogEntry.Geometry(messages.termLength, messages.mtu, messages.initialTerm);
        }
    }

    /** Reads the next message. Returns false at the end. */
    boolean next() throws IOException {
        length = 0;
        while (true) {
            if (offset + DataHeaderFlyweight.HEADER_LENGTH > bytes.limit()) {
                if (next == segments.size()) {
                    // A part ends with a message or with a term. In the next term, a new leader may begin.
                    if (length > 0 && segment.end() != NodeFiles.Segment.OPEN && !canBeginTerm(end)) {
                        throw damagedAt(offset);
                    }
                    return false;
                }
                open(end);
                continue;
            }
            int at = offset;
            int frameLength = frame.getInt(at, ByteOrder.LITTLE_ENDIAN);
            int aligned = BitUtil.align(frameLength, FrameDescriptor.FRAME_ALIGNMENT);
            boolean fits = aligned >= DataHeaderFlyweight.HEADER_LENGTH && aligned <= bytes.limit() - at;
            if (!fits || !isIntact(at, aligned)) {
                boolean complete = fits && check.hasChecksum(bytes, at, aligned);
                if (!complete && isLast(at, at + Math.clamp(aligned, 0, bytes.limit() - at))) {
                    return false;
                }
                throw damagedAt(at);
            }
            offset += aligned;
            observe(at, aligned);
            if (FrameDescriptor.isPaddingFrame(frame, at)) {
                continue;
            }
            if ((FrameDescriptor.frameFlags(frame, at) & FrameDescriptor.BEGIN_FRAG_FLAG) != 0) {
                length = 0;
            }
            int payload = frameLength - DataHeaderFlyweight.HEADER_LENGTH;
            message.putBytes(length, frame, at + DataHeaderFlyweight.HEADER_LENGTH, payload);
            length += payload;
            if ((FrameDescriptor.frameFlags(frame, at) & FrameDescriptor.END_FRAG_FLAG) != 0) {
                position = segment.base() + offset;
                return true;
            }
        }
    }

    /** Returns the buffer of the current message, which begins at offset 0. */
    DirectBuffer message() {
        return message;
    }

    /** Returns the length of the current message in bytes. */
    int length() {
        return length;
    }

    /** Returns the position after the current message, at which a later reader can continue. */
    long position() {
        return position;
    }

    @Override
    public void close() {
        bytes = ByteBuffer.allocate(0);
    }

    private void open(long from) throws IOException {
        segment = segments.get(next++);
        if (segment.first() > from) {
            throw new IOException("the archive has a gap: " + (segment.first() - from) + " bytes are missing before "
                    + segment.file());
        }
        if (segment.layout().isEmpty()) {
            // The file's checksum is enough, because the frame headers were checked against a catalog before it was
            // computed.
            segment.check();
        }
        try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.READ)) {
            long size = segment.end() == NodeFiles.Segment.OPEN ? channel.size() : segment.end() - segment.base();
            if (size > channel.size()) {
                throw segment.tooShort();
            }
            bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, size);
        }
        frame.wrap(bytes);
        end = segment.base() + bytes.limit();
        offset = (int) (Math.min(from, end) - segment.base());
    }

    private IOException damagedAt(int at) {
        return new IOException(segment.file() + " is damaged at byte " + at);
    }

    private void observe(int at, int aligned) {
        long where = segment.base() + at;
        if (where == 0) {
            initialTerm = header.termId();
        } else if (termLength == 0 && header.termOffset() == 0) {
            termLength = (int) where;
        }
        if (!FrameDescriptor.isPaddingFrame(frame, at)) {
            mtu = Math.max(mtu, aligned);
        }
    }

    private boolean isIntact(int at, int aligned) {
        header.wrap(frame, at, DataHeaderFlyweight.HEADER_LENGTH);
        long where = segment.base() + at;
        Optional<StreamLayout> layout = segment.layout();
        return (layout.isEmpty() || layout.get().matches(header, where))
                && check.accept(bytes, at, canBeginTerm(where + aligned));
    }

    private boolean canBeginTerm(long position) {
        Optional<StreamLayout> layout = segment.layout();
        return position % (layout.isPresent() ? layout.get().termLength() : LogBufferDescriptor.TERM_MIN_LENGTH) == 0;
    }

    /** Returns whether nothing follows. The last fragment is incomplete if the file was copied while it was written. */
    private boolean isLast(int at, int behind) {
        return next == segments.size()
                && segment.end() == NodeFiles.Segment.OPEN
                && (behind + DataHeaderFlyweight.HEADER_LENGTH > bytes.limit() || frame.getInt(behind) == 0)
                && !coversAnotherFrame(at, behind);
    }

    /** A damaged length can reach beyond all later frames, which must not be taken for an incomplete payload. */
    private boolean coversAnotherFrame(int at, int behind) {
        int step = DataHeaderFlyweight.HEADER_LENGTH;
        header.wrap(frame, at, step);
        int ownStream = header.streamId();
        for (int other = at + step; other + step <= behind; other += step) {
            header.wrap(frame, other, step);
            if (header.frameLength() > 0
                    && header.streamId() == ownStream
                    && canBeginTerm(segment.base() + other - header.termOffset())) {
                return true;
            }
        }
        return false;
    }
}
