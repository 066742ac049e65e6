package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;

/**
 * The options of an order. An option of 0 is not used.
 *
 * @param amount amount in quote units from which the core calculates the quantity
 * @param ocoStopPrice one-cancels-other: stop price in ticks at which the stop leg replaces the limit leg
 * @param ocoLimitPrice one-cancels-other: limit of the stop leg in ticks. A buy needs it
 * @param trailingDistance trailing stop: distance from the best traded price in ticks
 * @param trailingBps trailing stop: distance from the best traded price in basis points
 * @param takeProfitPrice bracket: limit of the exit order in ticks
 * @param stopLossPrice bracket: stop price of the exit order in ticks
 * @param stopLossLimitPrice bracket: limit of the exit order after its stop price in ticks
 * @param connectionId connection whose cancel timer cancels the order
 * @param parentId for an exit order, the id of its bracket order
 */
public record OrderOptions(
        long amount,
        long ocoStopPrice,
        long ocoLimitPrice,
        long trailingDistance,
        long trailingBps,
        long takeProfitPrice,
        long stopLossPrice,
        long stopLossLimitPrice,
        long connectionId,
        long parentId) {
    /** The options of a plain order. */
    public static final OrderOptions NONE = builder().build();

    /** Starts with no option set: {@code OrderOptions.builder().trailingBps(50).build()}. */
    public static OptionFields builder() {
        return new OptionFields();
    }

    /** Returns the options in an output. */
    public static OrderOptions of(OrderOptionsSetDecoder event) {
        return builder()
                .amount(event.amount())
                .ocoStopPrice(event.ocoStopPrice())
                .ocoLimitPrice(event.ocoLimitPrice())
                .trailingDistance(event.trailingDistance())
                .trailingBps(event.trailingBps())
                .takeProfitPrice(event.takeProfitPrice())
                .stopLossPrice(event.stopLossPrice())
                .stopLossLimitPrice(event.stopLossLimitPrice())
                .connectionId(event.connectionId())
                .parentId(event.parentId())
                .build();
    }

    /** Returns the same options for another connection, or with 0 for none. */
    public OrderOptions withConnection(long id) {
        OptionFields fields = builder();
        fields.set(this);
        return fields.connectionId(id).build();
    }

    /** Writes the options into a command. Only the core sets a parent. */
    public void write(PlaceOrderWithOptionsEncoder command) {
        command.amount(amount)
                .ocoStopPrice(ocoStopPrice)
                .ocoLimitPrice(ocoLimitPrice)
                .trailingDistance(trailingDistance)
                .trailingBps(trailingBps)
                .takeProfitPrice(takeProfitPrice)
                .stopLossPrice(stopLossPrice)
                .stopLossLimitPrice(stopLossLimitPrice)
                .connectionId(connectionId);
    }

    /** Returns whether the order is one-cancels-other. */
    public boolean isOco() {
        return ocoStopPrice != 0;
    }

    /** Writes the options into a snapshot. Those of a plain order take one number. */
    public void save(StateWriter out) {
        out.putFlag(equals(NONE));
        if (!equals(NONE)) {
            out.putLong(amount);
            out.putLong(ocoStopPrice);
            out.putLong(ocoLimitPrice);
            out.putLong(trailingDistance);
            out.putLong(trailingBps);
            out.putLong(takeProfitPrice);
            out.putLong(stopLossPrice);
            out.putLong(stopLossLimitPrice);
            out.putLong(connectionId);
            out.putLong(parentId);
        }
    }

    /** Reads saved options. */
    public static OrderOptions load(StateReader in) {
        if (in.getFlag("plain order")) {
            return NONE;
        }
        return builder()
                .amount(in.getLong())
                .ocoStopPrice(in.getLong())
                .ocoLimitPrice(in.getLong())
                .trailingDistance(in.getLong())
                .trailingBps(in.getLong())
                .takeProfitPrice(in.getLong())
                .stopLossPrice(in.getLong())
                .stopLossLimitPrice(in.getLong())
                .connectionId(in.getLong())
                .parentId(in.getLong())
                .build();
    }
}
