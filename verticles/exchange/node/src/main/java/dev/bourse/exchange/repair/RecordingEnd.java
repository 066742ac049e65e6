package dev.bourse.exchange.repair;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import dev.bourse.exchange.archive.CatalogEntry;
import dev.bourse.exchange.archive.Damage;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the end of a recording that a kill or a loss of power left open. Aeron 1.51 would do this itself, but it
 * refuses an incomplete last frame, crashes if a complete one crosses the end of its read buffer, and takes a damaged
 * length for the end.
 *
 * <p>The last write may be torn: some of its sectors are still zero. It was never reported as recorded, so it is
 * removed. Anything else that is invalid is damage, and stays in the recording so that it gets repaired.
 */
final class RecordingEnd {
    private static final Logger LOG = LoggerFactory.getLogger(RecordingEnd.class);
    private static final int SECTOR = 512;
    private static final int MAX_FRAME = 1 << 16;

    private RecordingEnd() {}

    /**
     * Returns the end of a recording.
     *
     * @param lastSegment position at which its last file begins
     * @param committed a position up to which it is known to have been complete
     */
    static long find(NodeFolder folder, CatalogEntry recording, long lastSegment, long committed) throws IOException {
        // After a kill, the last write may be only in the page cache, and the node is about to report it as stored.
        try (FileChannel file = FileChannel.open(folder.segment(recording, lastSegment), StandardOpenOption.READ)) {
            file.force(false);
        }
        long limit = lastSegment + recording.segmentLength();
        long first = firstInvalid(folder, recording, Math.max(lastSegment, recording.start()), limit);
        long end = first;
        long next = nextFrame(folder, recording, end, limit, committed);
        while (next > end) {
            end = firstInvalid(folder, recording, next, limit);
            next = nextFrame(folder, recording, end, limit, committed);
        }
        byte[] invalid = read(folder, recording, first, limit, MAX_FRAME);
        if (end == first && Frames.isZero(invalid, 0, invalid.length)) {
            return end;
        }
        boolean unused = end == first && !resemblesFrame(recording, first, invalid);
        if (first >= committed && end - first <= Frames.CHUNK && (unused || isTorn(first, invalid))) {
            new SetAside(folder).copy(folder.segment(recording, first));
            folder.erase(recording, first);
            LOG.warn("removed an incomplete write from {}, at position {}", folder.segment(recording, first), first);
            return first;
        }
        byte[] last = read(folder, recording, end, limit, MAX_FRAME);
        return end + BitUtil.align(usedLength(last), FRAME_ALIGNMENT);
    }

    private static long firstInvalid(NodeFolder folder, CatalogEntry recording, long from, long limit)
            throws IOException {
        Damage damage = Frames.check(folder, recording, from, limit);
        return damage == null ? limit : damage.position();
    }

    /** Returns the next valid frame behind an invalid one, or -1. It gives up after a megabyte of zeros. */
    private static long nextFrame(NodeFolder folder, CatalogEntry recording, long invalid, long limit, long committed)
            throws IOException {
        for (long from = invalid + FRAME_ALIGNMENT; from < limit; from += Frames.CHUNK) {
            byte[] bytes = read(folder, recording, from, limit, Frames.CHUNK + MAX_FRAME);
            if (Frames.isZero(bytes, 0, bytes.length) && from >= committed) {
                break;
            }
            for (int at = 0; at < Math.min(Frames.CHUNK, bytes.length); at += FRAME_ALIGNMENT) {
                if (!Frames.isZero(bytes, at, at + Integer.BYTES)
                        && Frames.isFrame(folder, recording, from + at, bytes, at)) {
                    return from + at;
                }
            }
        }
        return -1;
    }

    private static boolean resemblesFrame(CatalogEntry recording, long position, byte[] bytes) {
        DataHeaderFlyweight header = new DataHeaderFlyweight(new UnsafeBuffer(bytes));
        return header.streamId() == recording.stream()
                || (header.termOffset() != 0 && header.termOffset() == position % recording.termLength());
    }

    /** Returns whether the part of a frame that lies in some sector is all zero. */
    private static boolean isTorn(long position, byte[] frame) {
        int stated = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN).getInt();
        int length = Math.clamp(stated, HEADER_LENGTH, frame.length);
        int from = 0;
        int to = SECTOR - (int) (position % SECTOR);
        while (from < length) {
            // An intact frame may also end with zeros, but then a later frame in the same sector would not be zero.
            if (Frames.isZero(frame, from, Math.min(to, frame.length))) {
                return true;
            }
            from = to;
            to += SECTOR;
        }
        return false;
    }

    /** Returns the length of a damaged last frame as far as it can be told, 0 if there is none. */
    private static int usedLength(byte[] frame) {
        int used = frame.length;
        while (used > 0 && frame[used - 1] == 0) {
            used--;
        }
        int stated = used == 0
                ? 0
                : ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN).getInt();
        return stated >= used && stated <= frame.length ? stated : used;
    }

    private static byte[] read(NodeFolder folder, CatalogEntry recording, long from, long limit, int maxBytes)
            throws IOException {
        byte[] bytes = new byte[(int) Math.min(maxBytes, limit - from)];
        if (bytes.length > 0) {
            folder.read(recording, from, bytes, bytes.length);
        }
        return bytes;
    }
}
