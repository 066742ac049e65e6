package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyEncoder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The limits of the API key that places or changes an order. They never change, so each command carries them, and the
 * core only stores what the key has used. A limit of 0 means none.
 *
 * @param id stands for the key in the core, 0 for a caller without limits
 * @param maxOrderValue maximum value of an order in quote units
 * @param maxDayValue maximum value of the key's trades in a day of UTC and of its open orders, in quote units
 * @param collarBps maximum distance of a buy above the market price, and of a sell below it, in basis points
 */
public record OrderKey(long id, long maxOrderValue, long maxDayValue, int collarBps) {
    /** A caller without limits. */
    public static final OrderKey NONE = new OrderKey(0, 0, 0, 0);

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Returns a command that places, previews or replaces an order, with these limits. */
    public byte[] limit(byte[] command) {
        if (id == 0) {
            return command;
        }

        // The longer commands start with the fields of the plain ones.
        if (TickDivisor.replaces(command)) {
            byte[] limited = Arrays.copyOf(command, HEADER + ReplaceOrderWithKeyEncoder.BLOCK_LENGTH);
            new ReplaceOrderWithKeyEncoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(limited), 0, new MessageHeaderEncoder())
                    .keyId(id)
                    .keyMaxOrderValue(maxOrderValue)
                    .keyMaxDayValue(maxDayValue)
                    .keyCollarBps(collarBps);
            return limited;
        }
        byte[] limited = Arrays.copyOf(command, HEADER + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH);
        write(new PlaceOrderWithOptionsEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(limited), 0, new MessageHeaderEncoder()));
        return limited;
    }

    /** Adds these limits to a new order. */
    public void limit(EncodedOrder command) {
        if (id != 0) {
            write(command.options());
        }
    }

    private void write(PlaceOrderWithOptionsEncoder command) {
        command.keyId(id)
                .keyMaxOrderValue(maxOrderValue)
                .keyMaxDayValue(maxDayValue)
                .keyCollarBps(collarBps);
    }
}
