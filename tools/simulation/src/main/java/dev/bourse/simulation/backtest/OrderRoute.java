package dev.bourse.simulation.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.CancelReason;
import java.math.BigDecimal;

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

    /** What is added to prices in the core, where they must be positive. */
    default long offset() {
        return 0;
    }

    /** The order as the core gets it. */
    default NewOrder.Builder forCore(OwnOrder order) {
        return order.rest();
    }

    /** Takes note of a trade of an own order, and returns its price. */
    default BigDecimal traded(BigDecimal inCore, long lots) {
        return inCore;
    }

    /** Whether an order that the core has cancelled keeps waiting outside the core. */
    default boolean keeps(OwnOrder order, CancelReason reason) {
        return false;
    }
}
