package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.market.snapshot.Snapshot;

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

    /** Saves these options, or returns loaded ones. Those of a plain order take one number. */
    public OrderOptions transfer(Snapshot snapshot) {
        return snapshot.flag("plain order", equals(NONE)) ? NONE : snapshot.value("options", this);
    }
}
