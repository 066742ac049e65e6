package dev.bourse.standalone.participants;

import dev.bourse.exchange.order.TickDivisor;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.session.Messages;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Once the ticks of an instrument have become finer, the core takes only orders that name their tick divisor. This
 * class adds the divisor that a flow has seen, so a command from before the change is rejected. Not thread-safe.
 */
final class TickDivisors {
    private final Map<Integer, Integer> divisors;
    /** The instruments of the flow's open orders, since a replace does not name its instrument. */
    private final Map<Long, Integer> instruments = new HashMap<>();

    /** @param divisors by the number of each instrument whose ticks have become finer */
    TickDivisors(Map<Integer, Integer> divisors) {
        this.divisors = new HashMap<>(divisors);
    }

    void refined(int instrument, int divisor) {
        divisors.put(instrument, divisor);
    }

    void accepted(long order, int instrument) {
        instruments.put(order, instrument);
    }

    void ended(long order) {
        instruments.remove(order);
    }

    /** Returns the command, with the divisor if it needs one. */
    byte[] named(byte[] command) {
        if (divisors.isEmpty()) {
            return command;
        }
        UnsafeBuffer buffer = new UnsafeBuffer(command);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        int instrument = switch (Messages.templateId(buffer, 0)) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                new PlaceOrderDecoder().wrapAndApplyHeader(buffer, 0, header).instrumentId();
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                instruments.getOrDefault(
                        new ReplaceOrderDecoder()
                                .wrapAndApplyHeader(buffer, 0, header)
                                .orderId(),
                        0);
            default -> 0;
        };
        return TickDivisor.name(command, divisors.getOrDefault(instrument, 1));
    }
}
