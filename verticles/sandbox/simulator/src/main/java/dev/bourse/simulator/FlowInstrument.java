package dev.bourse.simulator;

import dev.bourse.exchange.matching.TickTable;
import java.math.BigDecimal;

/**
 * An instrument of an order flow. The flow and the core count in its ticks and lots.
 *
 * @param currency the currency of its prices
 * @param tick the smallest step of a price
 * @param lot the smallest step of a quantity
 * @param referencePrice the price before the first trade, in ticks
 * @param banded whether the exchange's collar and price band apply. A recording was subject to those of its own venue
 * @param grid the valid prices
 * @param shareLots the lots of a share, if only others than the flow trade fractions of it. Otherwise 1
 */
public record FlowInstrument(
        String symbol,
        String currency,
        BigDecimal tick,
        BigDecimal lot,
        long referencePrice,
        boolean banded,
        TickTable grid,
        long shareLots) {

    /** An instrument in which every tick and every lot is traded. */
    public FlowInstrument(
            String symbol, String currency, BigDecimal tick, BigDecimal lot, long referencePrice, boolean banded) {
        this(symbol, currency, tick, lot, referencePrice, banded, TickTable.EVERY_TICK, 1);
    }

    /** Rounds lots up to whole shares. */
    public long whole(long lots) {
        return shareLots == 1 ? lots : Math.ceilDiv(lots, shareLots) * shareLots;
    }
    /** Converts ticks to a price. */
    public BigDecimal price(long ticks) {
        return tick.multiply(BigDecimal.valueOf(ticks));
    }

    /** Converts lots to a quantity. */
    public BigDecimal quantity(long lots) {
        return lot.multiply(BigDecimal.valueOf(lots));
    }
}
