package dev.bourse.gateway.backoffice.routing.venue;

import java.math.BigDecimal;

/** The sum of executions. Value and fee are in the quote asset. */
public record FillTotals(BigDecimal quantity, BigDecimal value, BigDecimal fee) {
    public static final FillTotals NONE = new FillTotals(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO);

    /** The sum of both. */
    public FillTotals plus(FillTotals other) {
        return new FillTotals(quantity.add(other.quantity), value.add(other.value), fee.add(other.fee));
    }
}
