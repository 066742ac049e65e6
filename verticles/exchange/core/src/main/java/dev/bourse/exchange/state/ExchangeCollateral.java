package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.CollateralChangedDecoder;
import dev.bourse.exchange.protocol.Flag;

/**
 * The short sales of an account in one currency. Amounts are in its smallest units.
 *
 * @param limit maximum of the short value plus the order value, 0 if the account may not sell short
 * @param shortValue value of the short positions at their last mark, plus that of later sales
 * @param orderValue value of the open short sales for which the account has no shares
 * @param required the collateral that both need
 * @param collateral the part of the held balance that is collateral
 * @param uncovered whether so much is missing that the account may only reduce
 */
public record ExchangeCollateral(
        long limit, long shortValue, long orderValue, long required, long collateral, boolean uncovered) {

    /** The collateral of an account that may not sell short and owes nothing. */
    public static final ExchangeCollateral NONE = new ExchangeCollateral(0, 0, 0, 0, 0, false);

    /** Returns the collateral below which an account may only reduce. It may lack a fifth of the short value. */
    public static long minimum(long required, long shortValue) {
        return Math.max(0, required - shortValue / 5);
    }

    /** Returns the deposit that would cover an account with this available balance, or 0 if it is covered. */
    public long shortfall(long available) {
        return Math.max(0, minimum(required, shortValue) - collateral - available);
    }

    /** Returns a copy with another limit. */
    public ExchangeCollateral withLimit(long other) {
        return new ExchangeCollateral(other, shortValue, orderValue, required, collateral, uncovered);
    }

    /** Returns the state after a change. */
    public ExchangeCollateral after(CollateralChangedDecoder event) {
        return new ExchangeCollateral(
                limit,
                event.shortValue(),
                event.orderValue(),
                event.required(),
                event.collateral(),
                event.uncovered() == Flag.YES);
    }
}
