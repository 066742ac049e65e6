package dev.bourse.exchange.access;

import dev.bourse.exchange.output.JournalQuery;
import io.aeron.Aeron;
import io.aeron.archive.codecs.CloseSessionRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.Set;
import org.agrona.BitUtil;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Accepts only streams whose first frame is signed with the secret of an admitted role. Aeron creates no stream without
 * that frame, and drops data without a stream. So data of unknown senders is ignored.
 *
 * <p>At the port of an archive it also drops requests that the sender may not make. This is needed because an archive
 * identifies a session by its number alone, regardless of the sender.
 */
final class VerifyingReceiver extends ReceiveChannelEndpoint {
    private static final int FLAGS_OFFSET = 5;
    private static final int TYPE_OFFSET = 6;
    private static final int ALIGNMENT = 32;

    private final Keyring keys;
    private final Set<ProcessRole> admitted;
    private final boolean archive;
    private final SignedTransport transport;
    /** Sessions of nodes, at the port of an archive. */
    private final IntHashSet nodes = new IntHashSet();

    VerifyingReceiver(
            UdpChannel channel,
            DataPacketDispatcher dispatcher,
            AtomicCounter status,
            MediaDriver.Context context,
            Keyring keys,
            Set<ProcessRole> admitted,
            boolean archive,
            SignedTransport transport) {
        super(channel, dispatcher, status, context);
        this.keys = keys;
        this.admitted = admitted;
        this.archive = archive;
        this.transport = transport;
    }

    @Override
    public void onSetupMessage(
            SetupFlyweight header, UnsafeBuffer buffer, int length, InetSocketAddress source, int index) {
        ProcessRole role = FrameSignature.verify(keys, admitted, buffer, length);
        if (role == null) {
            transport.refuse(source, "connection without a valid secret");
            return;
        }
        if (archive) {
            if (role == ProcessRole.NODE) {
                nodes.add(header.sessionId());
            } else {
                nodes.remove(header.sessionId());
            }
        }
        super.onSetupMessage(header, buffer, length, source, index);
    }

    @Override
    public int onDataPacket(
            DataHeaderFlyweight header, UnsafeBuffer buffer, int length, InetSocketAddress source, int index) {
        boolean isRequest = archive && header.streamId() != JournalQuery.STREAM;
        if (isRequest && !nodes.contains(header.sessionId()) && !isReading(buffer, length)) {
            transport.refuse(source, "archive request that only nodes may send");
            return 0;
        }
        return super.onDataPacket(header, buffer, length, source, index);
    }

    /** Returns whether a datagram contains only complete messages that a reader may send. */
    private static boolean isReading(UnsafeBuffer buffer, int length) {
        int at = 0;
        while (at + DataHeaderFlyweight.HEADER_LENGTH < length) {
            int frame = buffer.getInt(at, ByteOrder.LITTLE_ENDIAN);
            if (frame < DataHeaderFlyweight.HEADER_LENGTH || !isReading(buffer, at, frame)) {
                return false;
            }
            at += BitUtil.align(frame, ALIGNMENT);
        }
        return true;
    }

    private static boolean isReading(UnsafeBuffer buffer, int at, int frame) {
        if (buffer.getShort(at + TYPE_OFFSET, ByteOrder.LITTLE_ENDIAN) == HeaderFlyweight.HDR_TYPE_PAD) {
            return true;
        }
        int template = at + DataHeaderFlyweight.HEADER_LENGTH + Short.BYTES;
        int whole = DataHeaderFlyweight.BEGIN_AND_END_FLAGS;
        int body = at + DataHeaderFlyweight.HEADER_LENGTH + MessageHeaderDecoder.ENCODED_LENGTH;
        if ((buffer.getByte(at + FLAGS_OFFSET) & whole) != whole || frame < body - at) {
            return false;
        }
        int action = buffer.getShort(template, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
        if (action == CloseSessionRequestDecoder.TEMPLATE_ID && frame >= body - at + Long.BYTES) {
            // The request could name the session of another client. The archive closes the reader's own session when
            // its stream ends.
            buffer.putLong(body, Aeron.NULL_VALUE, ByteOrder.LITTLE_ENDIAN);
            return true;
        }
        return ArchiveRights.isReading(action);
    }
}
