package dev.bourse.simulator;

import java.math.BigDecimal;

/**
 * An instrument of an order flow. The flow and the core count in its ticks and lots.
 *
 * @param currency the currency of its prices
 * @param tick the smallest step of a price
 * @param lot the smallest step of a quantity
 * @param referencePrice the price before the first trade, in ticks
 * @param banded whether the exchange's collar and price band apply. A recording was subject to those of its own venue
 */
public record FlowInstrument(
        String symbol, String currency, BigDecimal tick, BigDecimal lot, long referencePrice, boolean banded) {
    /** Converts ticks to a price. */
    public BigDecimal price(long ticks) {
        return tick.multiply(BigDecimal.valueOf(ticks));
    }

    /** Converts lots to a quantity. */
    public BigDecimal quantity(long lots) {
        return lot.multiply(BigDecimal.valueOf(lots));
    }
}
