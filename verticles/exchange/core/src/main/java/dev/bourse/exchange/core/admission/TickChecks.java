package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;

/**
 * Checks that a command uses the current ticks of its instrument, and that its prices are on the grid. Each check
 * returns the reason for a rejection, or NULL_VAL. Not thread-safe.
 */
final class TickChecks {
    private long step;

    /** A command may have been on its way while the ticks became finer. Its prices would then be far too low. */
    static RejectReason checkDivisor(CoreInstrument instrument, int named) {
        boolean present = named == 0 ? !instrument.tickHistory.isRefined() : named == instrument.tickDivisor;
        return present ? RejectReason.NULL_VAL : RejectReason.TICKS_CHANGED;
    }

    /** After a rejection, returns the step of which the price was not a multiple. */
    long step() {
        return step;
    }

    /** Checks all prices of an order. A price of 0 is absent. */
    RejectReason check(CoreInstrument instrument, long price, long stopPrice, OrderOptions options) {
        RejectReason reason = check(instrument, price, stopPrice);
        for (int i = 0; i < OrderField.PRICES_OF_OPTIONS.size() && reason == RejectReason.NULL_VAL; i++) {
            reason = check(instrument, options.get(OrderField.PRICES_OF_OPTIONS.get(i)), 0);
        }
        return reason;
    }

    /** Checks two prices. */
    RejectReason check(CoreInstrument instrument, long first, long second) {
        TickTable grid = instrument.book.grid();
        long suspect = grid.contains(first) ? second : first;
        step = grid.step(suspect);
        return grid.contains(suspect) ? RejectReason.NULL_VAL : RejectReason.OFF_TICK;
    }
}
