package dev.bourse.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.CancelReason;

/**
 * Routes a broker's orders to the book of one instrument. The defaults suit a book that has the orders of other
 * traders. A book for a file is empty, so its route has more to do.
 */
interface OrderRoute {
    /** Sends an order to the core, now or later. The order's latency has already passed. */
    void enter(OwnOrder order);

    /** Carries out a command that has arrived. */
    default void execute(Runnable command) {
        command.run();
    }

    /** Carries out the command that places an order. */
    default void execute(Runnable placing, OwnOrder order) {
        execute(placing);
    }

    /** What is added to prices in the core, where they must be positive. */
    default long offset() {
        return 0;
    }

    /** Turns what is left of an order into the order that the core gets. */
    default NewOrder.Builder forCore(OwnOrder order, NewOrder.Builder rest) {
        return rest;
    }

    /** Takes note of a trade of an own order. */
    default void traded(long lots) {}

    /** Whether an order that the core has cancelled keeps waiting outside the core. */
    default boolean keeps(OwnOrder order, CancelReason reason) {
        return false;
    }
}
