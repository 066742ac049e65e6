package dev.bourse.exchange.repair;

import static io.aeron.logbuffer.FrameDescriptor.BEGIN_FRAG_FLAG;
import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import dev.bourse.exchange.archive.FrameCheck;
import dev.bourse.exchange.archive.StreamLayout;
import dev.bourse.exchange.envelope.MessageHeaderDecoder;
import dev.bourse.exchange.envelope.OutputBatchDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/** Follows the frames of a node's recording, and verifies that each is intact and in its place. Not thread-safe. */
final class Frames {
    /** The most bytes that are read at once. Aeron writes no more in one step either. */
    static final int CHUNK = 1 << 20;

    private static final int TIME =
            HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH + OutputBatchDecoder.timestampEncodingOffset();

    private final NodeFolder folder;
    private final CatalogEntry recording;
    private final StreamLayout layout;
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final FrameCheck check;
    private byte[] bytes = new byte[0];
    private long position;
    private long message;
    private long time;
    private long timeBefore;

    /** Begins at a frame. */
    Frames(NodeFolder folder, CatalogEntry recording, long from) {
        this.folder = folder;
        this.recording = recording;
        layout = recording.layout();
        check = new FrameCheck(from == recording.start());
        position = from;
        message = from;
    }

    /** Returns the first damage between two frames of a recording, or null if there is none. */
    static @Nullable Damage check(NodeFolder folder, CatalogEntry recording, long from, long to) throws IOException {
        Frames frames = new Frames(folder, recording, from);
        try {
            while (frames.position < to) {
                frames.read(to);
            }
            return null;
        } catch (Damage found) {
            return found;
        }
    }

    /** Returns the position of the next frame. */
    long position() {
        return position;
    }

    /**
     * Reads the next frames from the disk, at least one. They are valid until the next call.
     *
     * @throws Damage if the next frame is invalid or cannot be read
     */
    ByteBuffer read(long to) throws IOException {
        int length = (int) Math.min(CHUNK, Math.min(to - position, restOfTerm()));
        if (bytes.length < length) {
            bytes = new byte[length];
        }
        try {
            folder.read(recording, position, bytes, length);
        } catch (IOException unreadable) {
            if (Thread.currentThread().isInterrupted()) {
                throw unreadable;
            }
            throw damage(Files.exists(file()) ? "it cannot be read (" + unreadable + ")" : "it is missing");
        }
        return ByteBuffer.wrap(bytes, 0, accept(bytes, length));
    }

    /**
     * Moves past the valid frames with which these bytes begin, and returns their length.
     *
     * @throws Damage if there is none
     */
    int accept(byte[] frames, int length) throws Damage {
        int at = 0;
        int size = sizeAt(frames, at, length);
        if (size == 0) {
            throw damage("the frame at byte " + (position - recording.segment(position)) + " is invalid");
        }
        while (size > 0) {
            advance(frames, at, size);
            // For a long padding frame, the bytes contain only its header.
            at += size > CHUNK ? HEADER_LENGTH : size;
            size = size > CHUNK ? 0 : sizeAt(frames, at, length);
        }
        return at;
    }

    /** Returns whether a valid frame of this position begins at an offset, whatever came before. */
    static boolean isFrame(NodeFolder folder, CatalogEntry recording, long position, byte[] bytes, int at) {
        return new Frames(folder, recording, position).sizeAt(bytes, at, bytes.length) > 0;
    }

    /** Gives verified frames the headers of another recording, whose frames begin at the same positions. */
    static void adopt(CatalogEntry recording, long position, byte[] frames) {
        DataHeaderFlyweight header = new DataHeaderFlyweight();
        for (int at = 0; at < frames.length; at += BitUtil.align(header.frameLength(), FRAME_ALIGNMENT)) {
            header.wrap(frames, at, HEADER_LENGTH);
            header.termId(recording.layout().termId(position + at)).streamId(recording.stream());
        }
    }

    private void advance(byte[] frames, int at, int size) {
        if (header.headerType() == HeaderFlyweight.HDR_TYPE_DATA && (header.flags() & BEGIN_FRAG_FLAG & 0xFF) != 0) {
            message = position;
            timeBefore = time;
            if (recording.isOutputs() && size >= TIME + Long.BYTES) {
                time = Long.reverseBytes(ByteBuffer.wrap(frames).getLong(at + TIME));
            }
        }
        position += size;
    }

    /** Checks the next frame. Returns its length with its alignment, or 0 if it is invalid or incomplete. */
    private int sizeAt(byte[] frames, int at, int end) {
        if (end - at < HEADER_LENGTH) {
            return 0;
        }
        header.wrap(frames, at, HEADER_LENGTH);
        int length = header.frameLength();
        if (length < HEADER_LENGTH
                || header.version() != HeaderFlyweight.CURRENT_VERSION
                || !layout.matches(header, position)) {
            return 0;
        }
        int size = BitUtil.align(length, FRAME_ALIGNMENT);
        boolean padding = header.headerType() == HeaderFlyweight.HDR_TYPE_PAD;
        if (size > CHUNK || size > end - at) {
            return padding && size > CHUNK && size == restOfTerm() ? size : 0;
        }
        return check.accept(ByteBuffer.wrap(frames), at, size == restOfTerm()) ? size : 0;
    }

    private int restOfTerm() {
        return layout.restOfTerm(position);
    }

    private Path file() {
        return folder.segment(recording, position);
    }

    private Damage damage(String what) {
        return new Damage(file(), what, recording.id(), position, message, timeBefore);
    }

    static boolean isZero(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (bytes[at] != 0) {
                return false;
            }
        }
        return true;
    }
}
