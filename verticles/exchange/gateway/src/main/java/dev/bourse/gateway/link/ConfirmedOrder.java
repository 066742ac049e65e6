package dev.bourse.gateway.link;

import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.session.Messages;
import org.agrona.DirectBuffer;

/** Finds the order that a command has placed or cancelled, without copying the outputs. Not thread-safe. */
final class ConfirmedOrder implements OutputConsumer {
    private long orderId;
    private boolean rejected;

    /** Returns the same ID as {@code CommandOutcome}, or 0 if there is none or the command was rejected. */
    long idIn(ExchangeAnswer answer) {
        orderId = 0;
        rejected = false;
        answer.forEach(this);
        return rejected ? 0 : orderId;
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        switch (Messages.templateId(buffer, offset)) {
            case RejectedDecoder.TEMPLATE_ID -> rejected = true;
            case OrderAcceptedDecoder.TEMPLATE_ID ->
                read(buffer, offset + OrderAcceptedDecoder.orderIdEncodingOffset());
            case OrderCancelledDecoder.TEMPLATE_ID ->
                read(buffer, offset + OrderCancelledDecoder.orderIdEncodingOffset());
            default -> {}
        }
    }

    private void read(DirectBuffer buffer, int field) {
        if (orderId == 0) {
            orderId = buffer.getLong(field + Messages.HEADER, MessageHeaderDecoder.BYTE_ORDER);
        }
    }
}
