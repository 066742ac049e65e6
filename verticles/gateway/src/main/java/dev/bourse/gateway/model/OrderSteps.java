package dev.bourse.gateway.model;

import dev.bourse.exchange.order.OrderField;
import org.jspecify.annotations.Nullable;

/** What it takes to read an order for an instrument, in a running market or in a backtest. */
public interface OrderSteps {
    /** The instrument's number in the exchange. */
    int id();

    /** The step of a field that is a price, a quantity or money. */
    Step step(OrderField field);

    /** Fails if there are steps for ranges of prices, and a price is not on that of its range. */
    default void requireOnGrid(String field, @Nullable Object price) {}
}
