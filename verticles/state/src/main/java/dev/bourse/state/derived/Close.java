package dev.bourse.state.derived;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The last price of an instrument in an interval.
 *
 * @param end first millisecond after the interval, since 1970
 * @param last in units of 10^-decimals
 * @param base the previous close, or in the first session the open, in the same units
 */
public record Close(String symbol, long end, long last, long base, int decimals) {
    private static final int RETURN_DECIMALS = 9;

    BigDecimal price() {
        return BigDecimal.valueOf(last, decimals);
    }

    /** The return since the previous close, rounded towards 0. Empty unless that close is positive. */
    Optional<BigDecimal> sessionReturn() {
        BigDecimal from = BigDecimal.valueOf(base, decimals);
        return base > 0
                ? Optional.of(price().subtract(from).divide(from, RETURN_DECIMALS, RoundingMode.DOWN))
                : Optional.empty();
    }
}
