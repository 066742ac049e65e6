package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderEncoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyEncoder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * States the ticks in which a command's prices are expressed. The core rejects the command if the instrument's ticks
 * have become finer in the meantime.
 */
public final class TickDivisor {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private TickDivisor() {}

    /** Adds the sender's tick divisor to a command that places, previews or replaces an order. */
    public static byte[] name(byte[] command, int divisor) {
        if (divisor == 1) {
            return command;
        }
        // The longer commands start with the fields of the plain ones.
        boolean replaces = replaces(command);
        byte[] named = Arrays.copyOf(
                command,
                HEADER
                        + (replaces
                                ? ReplaceOrderWithKeyEncoder.BLOCK_LENGTH
                                : PlaceOrderWithOptionsEncoder.BLOCK_LENGTH));
        UnsafeBuffer buffer = new UnsafeBuffer(named);
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        if (replaces) {
            new ReplaceOrderWithKeyEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .tickDivisor(divisor);
        } else {
            new PlaceOrderWithOptionsEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .tickDivisor(divisor);
        }
        return named;
    }

    /** Adds the sender's tick divisor to a new order. */
    public static void name(EncodedOrder command, int divisor) {
        if (divisor != 1) {
            command.options().tickDivisor(divisor);
        }
    }

    static boolean replaces(byte[] command) {
        int template =
                new MessageHeaderDecoder().wrap(new UnsafeBuffer(command), 0).templateId();
        return template == ReplaceOrderEncoder.TEMPLATE_ID || template == ReplaceOrderWithKeyEncoder.TEMPLATE_ID;
    }
}
