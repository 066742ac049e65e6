package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyEncoder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Sets the flags of a command that make the core behave as the clients of another spot market expect. */
public final class SpotFlags {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private SpotFlags() {}

    /** Returns a command that places or replaces an order, and that the core rejects if it would borrow. */
    public static byte[] cashOnly(byte[] command) {
        // The longer commands start with the fields of the plain ones.
        if (TickDivisor.replaces(command)) {
            byte[] marked = Arrays.copyOf(command, HEADER + ReplaceOrderWithKeyEncoder.BLOCK_LENGTH);
            new ReplaceOrderWithKeyEncoder()
                    .wrapAndApplyHeader(new UnsafeBuffer(marked), 0, new MessageHeaderEncoder())
                    .cashOnly(Flag.YES);
            return marked;
        }
        byte[] marked = Arrays.copyOf(command, HEADER + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH);
        new PlaceOrderWithOptionsEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(marked), 0, new MessageHeaderEncoder())
                .cashOnly(Flag.YES);
        return marked;
    }

    /**
     * Returns a place command whose client order id has to be unique only among open orders. If it is fill-or-kill and
     * cannot be filled, it is accepted and cancelled.
     */
    public static byte[] lenient(byte[] command) {
        byte[] marked = Arrays.copyOf(command, HEADER + PlaceOrderWithOptionsEncoder.BLOCK_LENGTH);
        new PlaceOrderWithOptionsEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(marked), 0, new MessageHeaderEncoder())
                .lenient(Flag.YES);
        return marked;
    }
}
