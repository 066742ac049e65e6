package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelAfterDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A complete request.
 *
 * @param block the message without its header
 * @param parts the requests of a batch
 */
record BinaryRequest(int template, DirectBuffer block, List<BinaryRequest> parts) {
    /** A request that outlives the read buffer. It has no parts yet. */
    static BinaryRequest copyOf(int template, DirectBuffer block) {
        byte[] bytes = new byte[block.capacity()];
        block.getBytes(0, bytes);
        return new BinaryRequest(template, new UnsafeBuffer(bytes), new ArrayList<>());
    }

    long id() {
        return idOf(block);
    }

    /** All requests begin with their id. */
    static long idOf(DirectBuffer block) {
        return block.getLong(LogonDecoder.requestIdEncodingOffset(), MessageHeaderDecoder.BYTE_ORDER);
    }

    /** Returns true if the request does nothing but cancel. */
    boolean cancels() {
        return switch (template) {
            case CancelOrderDecoder.TEMPLATE_ID, CancelOrdersDecoder.TEMPLATE_ID, CancelAfterDecoder.TEMPLATE_ID ->
                true;
            case BatchDecoder.TEMPLATE_ID -> parts.stream().allMatch(BinaryRequest::cancels);
            default -> false;
        };
    }
}
