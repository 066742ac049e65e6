package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelAfterDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.DescribeInstrumentDecoder;
import dev.bourse.client.protocol.HeartbeatDecoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.client.protocol.SubscribeDecoder;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Cuts the bytes of a connection into requests. After a wrong header, it ignores all further bytes. */
public final class BinaryFraming {

    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    /** Later versions can append fields to a message. */
    private static final int MAX_BLOCK = 1_024;

    private final FrameListener listener;
    private final Consumer<String> malformed;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExpandableArrayBuffer received = new ExpandableArrayBuffer();
    private final byte[] blockBytes = new byte[MAX_BLOCK];
    private final UnsafeBuffer block = new UnsafeBuffer(blockBytes);
    private int start;
    private int end;
    private boolean failed;

    /** Receives complete requests. */
    @FunctionalInterface
    public interface FrameListener {
        /** @param block the message without its header, at least as long as its template. Valid during the call */
        void onRequest(int template, DirectBuffer block);
    }

    /** @param malformed called once with the fault of a header */
    public BinaryFraming(FrameListener listener, Consumer<String> malformed) {
        this.listener = listener;
        this.malformed = malformed;
    }

    /** Takes the next bytes of the connection. Stop reading it while you do not ask for the {@link #next} request. */
    public void add(Buffer bytes) {
        if (!failed) {
            received.putBytes(0, received.byteArray(), start, end - start);
            end -= start;
            start = 0;
            received.checkLimit(end + bytes.length());
            bytes.getBytes(received.byteArray(), end);
            end += bytes.length();
        }
    }

    /** Passes all complete requests to the listener. */
    public void drain() {
        boolean more = true;
        while (more) {
            more = next();
        }
    }

    /** Passes the next request to the listener. Returns false if no complete one is left. */
    public boolean next() {
        if (failed || end - start < HEADER) {
            return false;
        }
        header.wrap(received, start);
        int template = header.templateId();
        int length = header.blockLength();
        int shortest = header.version() == 0 ? firstBlockLength(template) : blockLength(template);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            fail("schemaId must be " + MessageHeaderDecoder.SCHEMA_ID + ", but is " + header.schemaId());
        } else if (shortest == 0) {
            fail("templateId must be 1 to 8, 10 or 34, but is " + template);
        } else if (length < shortest || length > MAX_BLOCK) {
            fail("blockLength must be from %d to %d, but is %d".formatted(shortest, MAX_BLOCK, length));
        } else if (end - start >= HEADER + length) {
            block.wrap(blockBytes, 0, Math.max(length, blockLength(template)));
            received.getBytes(start + HEADER, blockBytes, 0, length);
            Arrays.fill(blockBytes, length, block.capacity(), (byte) 0);
            start += HEADER + length;
            listener.onRequest(template, block);
            return true;
        }
        return false;
    }

    private void fail(String fault) {
        failed = true;
        malformed.accept(fault);
    }

    /** A client of version 0 omits the later fields. They are read as zero bytes, which mean absent. */
    private static int firstBlockLength(int template) {
        return switch (template) {
            case SubscribeDecoder.TEMPLATE_ID -> SubscribeDecoder.balancesEncodingOffset();
            case PlaceOrderDecoder.TEMPLATE_ID -> PlaceOrderDecoder.sellShortEncodingOffset();
            case ReplaceOrderDecoder.TEMPLATE_ID -> ReplaceOrderDecoder.displayQuantityEncodingOffset();
            case CancelOrdersDecoder.TEMPLATE_ID -> CancelOrdersDecoder.sideEncodingOffset();
            default -> blockLength(template);
        };
    }

    private static int blockLength(int template) {
        return switch (template) {
            case LogonDecoder.TEMPLATE_ID -> LogonDecoder.BLOCK_LENGTH;
            case SubscribeDecoder.TEMPLATE_ID -> SubscribeDecoder.BLOCK_LENGTH;
            case PlaceOrderDecoder.TEMPLATE_ID -> PlaceOrderDecoder.BLOCK_LENGTH;
            case ReplaceOrderDecoder.TEMPLATE_ID -> ReplaceOrderDecoder.BLOCK_LENGTH;
            case CancelOrderDecoder.TEMPLATE_ID -> CancelOrderDecoder.BLOCK_LENGTH;
            case CancelOrdersDecoder.TEMPLATE_ID -> CancelOrdersDecoder.BLOCK_LENGTH;
            case CancelAfterDecoder.TEMPLATE_ID -> CancelAfterDecoder.BLOCK_LENGTH;
            case DescribeInstrumentDecoder.TEMPLATE_ID -> DescribeInstrumentDecoder.BLOCK_LENGTH;
            case BatchDecoder.TEMPLATE_ID -> BatchDecoder.BLOCK_LENGTH;
            case HeartbeatDecoder.TEMPLATE_ID -> HeartbeatDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }
}
