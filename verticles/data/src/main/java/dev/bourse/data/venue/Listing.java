package dev.bourse.data.venue;

import dev.bourse.market.instrument.InstrumentDraft;
import java.math.BigDecimal;

/**
 * A market as its venue describes it.
 *
 * @param tickSize smallest step of a price
 * @param lotSize smallest step of a size
 */
public record Listing(String symbol, BigDecimal tickSize, BigDecimal lotSize) {
    /** The instrument of this market. */
    public InstrumentDraft draft() {
        return new InstrumentDraft(symbol, priceDecimals(), sizeDecimals(), units(tickSize), units(lotSize), 0);
    }

    int priceDecimals() {
        return decimalsOf(tickSize);
    }

    int sizeDecimals() {
        return decimalsOf(lotSize);
    }

    /** The fewest decimals that hold a number exactly. */
    static int decimalsOf(BigDecimal number) {
        return Math.max(0, number.stripTrailingZeros().scale());
    }

    private static long units(BigDecimal step) {
        return Math.max(1, step.movePointRight(decimalsOf(step)).longValueExact());
    }
}
