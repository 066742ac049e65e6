package dev.bourse.exchange.archive;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;
import static io.aeron.protocol.DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
import static io.aeron.protocol.DataHeaderFlyweight.BEGIN_FLAG;
import static io.aeron.protocol.DataHeaderFlyweight.END_FLAG;
import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;

/**
 * Verifies the frames of a recording, one after the other. Aeron's checksum covers only the payload, and a changed flag
 * in a header would drop a command in silence. Nodes and archives use the same check, so that a backup has no frame
 * that the restored node refuses. The caller compares the stream and the place in the term. Not thread-safe.
 */
public final class FrameCheck {
    private static final int MAX_FRAME = 1 << 16;

    private final DataHeaderFlyweight frame = new DataHeaderFlyweight();
    private final CRC32C checksum = new CRC32C();
    private boolean begun;
    private boolean inMessage;

    /** @param atMessage whether a message is known to begin with the first frame */
    public FrameCheck(boolean atMessage) {
        begun = atMessage;
    }

    /**
     * Returns whether the next frame is intact, and moves past it if so.
     *
     * @param bytes have all of the frame, with its alignment
     * @param at offset of the frame in bytes
     * @param endsTerm whether a term can end where the frame does
     */
    public boolean accept(ByteBuffer bytes, int at, boolean endsTerm) {
        frame.wrap(bytes, at, bytes.limit() - at);
        int length = frame.frameLength();
        if (length < HEADER_LENGTH || frame.version() != HeaderFlyweight.CURRENT_VERSION) {
            return false;
        }
        int size = BitUtil.align(length, FRAME_ALIGNMENT);
        boolean hasChecksum = hasChecksum(bytes, at, size);
        if (frame.headerType() == HeaderFlyweight.HDR_TYPE_PAD) {
            return (size == HEADER_LENGTH || !hasChecksum) && (endsTerm || isZero(HEADER_LENGTH, size));
        }
        boolean intact = hasChecksum && isData(length, size) && isInOrder() && isZero(length, size);
        if (intact) {
            inMessage = (frame.flags() & END_FLAG) == 0;
            begun = true;
        }
        return intact;
    }

    /**
     * Returns whether all of a frame's payload was written. Aeron keeps its checksum in the field of the session id.
     */
    boolean hasChecksum(ByteBuffer bytes, int at, int size) {
        frame.wrap(bytes, at, size);
        checksum.reset();
        checksum.update(bytes.slice(at + HEADER_LENGTH, size - HEADER_LENGTH));
        return (int) checksum.getValue() == frame.sessionId();
    }

    private boolean isData(int length, int size) {
        return frame.headerType() == HeaderFlyweight.HDR_TYPE_DATA
                && size <= MAX_FRAME
                && (frame.flags() & ~BEGIN_AND_END_FLAGS) == 0
                && ((frame.flags() & END_FLAG) != 0 || length == size);
    }

    /** The first frame that is read may continue a message, unless a term begins with it. */
    private boolean isInOrder() {
        return (frame.flags() & BEGIN_FLAG) != 0
                ? !inMessage || isOfNewLeader()
                : inMessage || (!begun && frame.termOffset() != 0);
    }

    /**
     * The journal is replicated by fragments, so a leader may die within a message. Those fragments stay before the
     * first message of the next leader for good, and no node ever applies them.
     */
    private boolean isOfNewLeader() {
        if (frame.frameLength() < HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH) {
            return false;
        }
        MessageHeaderDecoder message = new MessageHeaderDecoder().wrap(frame, HEADER_LENGTH);
        return message.schemaId() == MessageHeaderDecoder.SCHEMA_ID
                && message.templateId() == NewLeadershipTermEventDecoder.TEMPLATE_ID;
    }

    private boolean isZero(int from, int to) {
        int at = from;
        while (at < to && frame.getByte(at) == 0) {
            at++;
        }
        return at == to;
    }
}
