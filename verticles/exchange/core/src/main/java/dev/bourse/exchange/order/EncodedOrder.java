package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.CancelOrderEncoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A reusable buffer for the command that places or cancels one order. Encoding allocates nothing. Not thread-safe. */
public final class EncodedOrder {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final byte[] bytes = new byte[HEADER + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PlaceOrderEncoder plain = new PlaceOrderEncoder();
    private final PlaceOrderWithOptionsEncoder options = new PlaceOrderWithOptionsEncoder();
    private final CancelOrderEncoder cancel = new CancelOrderEncoder();
    private int length;

    /** @param values by the ordinal of their {@link OrderField} */
    EncodedOrder place(long correlationId, int accountId, int instrumentId, CharSequence clientOrderId, long[] values) {
        clear(PlaceOrderEncoder.BLOCK_LENGTH);
        plain.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId)
                .instrumentId(instrumentId)
                .clientOrderId(clientOrderId);
        int used = NewOrder.usedFields(values);
        if (used > NewOrder.PLAIN) {
            options();
        }
        for (int i = 0; i < used; i++) {
            OrderField.ALL.get(i).writeCommand(buffer, HEADER, values[i]);
        }
        return this;
    }

    /** Extends a new order to the longer command, which starts with the same fields, and returns its encoder. */
    public PlaceOrderWithOptionsEncoder options() {
        length = bytes.length;
        return options.wrapAndApplyHeader(buffer, 0, header);
    }

    /** Encodes a cancel by order ID, or by client order ID if the order ID is 0. */
    public EncodedOrder cancel(long correlationId, int accountId, long orderId, CharSequence clientOrderId) {
        clear(CancelOrderEncoder.BLOCK_LENGTH);
        cancel.wrapAndApplyHeader(buffer, 0, header)
                .correlationId(correlationId)
                .accountId(accountId);
        if (orderId == 0) {
            cancel.orderId(CancelOrderEncoder.orderIdNullValue()).clientOrderId(clientOrderId);
        } else {
            cancel.orderId(orderId);
        }
        return this;
    }

    /** Has the command with its header at offset 0, until the next one is encoded. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** The command's length in bytes, including its header. */
    public int length() {
        return length;
    }

    /** A copy of the command. */
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, length);
    }

    private void clear(int blockLength) {
        Arrays.fill(bytes, 0, length, (byte) 0);
        length = HEADER + blockLength;
    }
}
