package dev.bourse.dialect;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.gateway.model.ListedInstrument;
import java.math.BigDecimal;
import java.util.Optional;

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

    /** The largest quantity that an account may own, empty if there is no limit. */
    public Optional<BigDecimal> maxPosition() {
        long lots = instrument.rules().maxPosition();
        return lots == 0 ? Optional.empty() : Optional.of(instrument.lot().times(Math.max(0, lots)));
    }

    /** The largest distance of an order's price from the market in basis points, 0 if there is no limit. */
    public int collarBps() {
        return instrument.rules().collarBps();
    }

    public int maxIcebergParts() {
        return instrument.bounds().maxIcebergParts();
    }

    /** Whether {@link #minValue} leaves market orders alone. */
    public boolean exemptsMarketOrders() {
        return instrument.bounds().exemptMarketOrders() != 0;
    }

    /** How many orders an account may have open. For this and the next three, 0 is no limit. */
    public int maxOpenOrders() {
        return instrument.bounds().maxOpenOrders();
    }

    public int maxStopOrders() {
        return instrument.bounds().maxStopOrders();
    }

    public int maxOcoOrders() {
        return instrument.bounds().maxOcoOrders();
    }

    public int maxIcebergOrders() {
        return instrument.bounds().maxIcebergOrders();
    }

    /** A rule of 0 means no limit, and -1 allows nothing. */
    private static long limit(long rule, long highest) {
        return rule == 0 ? highest : Math.clamp(rule, 0, highest);
    }
}
