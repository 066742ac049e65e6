package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelAfterDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A complete request.
 *
 * @param block the message without its header
 * @param parts the requests of a batch
 */
record BinaryRequest(int template, DirectBuffer block, List<BinaryRequest> parts) {
    /** All requests begin with their id. */
    long id() {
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
