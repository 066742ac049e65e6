package dev.bourse.reporting.rule;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * A position from its first share until it is flat again, or until now if it is open. Times are microseconds.
 *
 * @param closed 0 while it is open
 * @param quantity all shares with which it was opened or increased, adjusted for splits
 * @param entryValue the value of these shares at entry, without fees
 * @param exitValue the value at which shares were closed, without fees
 * @param dividends below 0 for a short position
 */
public record RoundTrip(
        int instrument,
        boolean isLong,
        long opened,
        long closed,
        BigDecimal quantity,
        BigDecimal entryValue,
        BigDecimal exitValue,
        BigDecimal fees,
        BigDecimal dividends) {

    static RoundTrip open(int instrument, boolean isLong, long time, BigDecimal noMoney) {
        return new RoundTrip(instrument, isLong, time, 0, BigDecimal.ZERO, noMoney, noMoney, noMoney, noMoney);
    }

    /** The result after fees and with dividends. It has no meaning while the round trip is open. */
    public BigDecimal profit() {
        BigDecimal gain = isLong ? exitValue.subtract(entryValue) : entryValue.subtract(exitValue);
        return gain.subtract(fees).add(dividends);
    }

    RoundTrip entered(BigDecimal shares, BigDecimal value, BigDecimal fee) {
        return with(closed, quantity.add(shares), entryValue.add(value), exitValue, fees.add(fee), dividends);
    }

    RoundTrip exited(BigDecimal value, BigDecimal fee) {
        return with(closed, quantity, entryValue, exitValue.add(value), fees.add(fee), dividends);
    }

    RoundTrip paid(BigDecimal dividend) {
        return with(closed, quantity, entryValue, exitValue, fees, dividends.add(dividend));
    }

    RoundTrip split(BigDecimal newShares, BigDecimal oldShares) {
        BigDecimal after = quantity.multiply(newShares).divide(oldShares, MathContext.DECIMAL128);
        return with(closed, after, entryValue, exitValue, fees, dividends);
    }

    RoundTrip closedAt(long time) {
        return with(time, quantity, entryValue, exitValue, fees, dividends);
    }

    private RoundTrip with(
            long end, BigDecimal shares, BigDecimal entry, BigDecimal exit, BigDecimal paidFees, BigDecimal income) {
        return new RoundTrip(instrument, isLong, opened, end, shares, entry, exit, paidFees, income);
    }
}
