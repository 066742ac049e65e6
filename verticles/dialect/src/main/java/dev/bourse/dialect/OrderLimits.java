package dev.bourse.dialect;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.gateway.model.ListedInstrument;
import java.math.BigDecimal;

/** The limits of an order in an instrument as decimals, for a dialect that publishes them. */
public record OrderLimits(ListedInstrument instrument) {
    /** The longest distance of a trailing stop, in basis points. */
    public static final long MAX_TRAILING_BPS = OrderOptions.MAX_TRAILING_BPS;

    public BigDecimal maxQuantity() {
        return instrument.lot().times(limit(instrument.rules().maxOrderQuantity(), OrderRequest.MAX_QUANTITY));
    }

    public BigDecimal minValue() {
        return instrument.quote().step().times(instrument.bounds().minOrderValue());
    }

    public BigDecimal maxValue() {
        return instrument.quote().step().times(limit(instrument.rules().maxOrderValue(), Money.MAX));
    }

    /** A rule of 0 means no limit, and -1 allows nothing. */
    private static long limit(long rule, long highest) {
        return rule == 0 ? highest : Math.max(0, rule);
    }
}
