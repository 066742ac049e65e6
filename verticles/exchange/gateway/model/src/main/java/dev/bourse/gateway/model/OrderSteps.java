package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderField;
import org.jspecify.annotations.Nullable;

/** The instrument data needed to parse an order, in a running market or in a backtest. */
public interface OrderSteps {
    /** The instrument's number in the exchange. */
    int id();

    /** The step of a field that is a price, a quantity or money. */
    Step step(OrderField field);

    /** Fails if the instrument has a tick table, and the price is not a multiple of the tick size of its range. */
    default void requireOnGrid(String field, @Nullable Object price) {}
}
