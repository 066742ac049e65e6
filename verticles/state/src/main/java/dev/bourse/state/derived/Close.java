package dev.bourse.state.derived;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/**
 * The last price of an instrument in an interval.
 *
 * @param end first millisecond after the interval, since 1970
 * @param last in units of 10^-decimals
 * @param sessionOpen first price of the session, in the same units
 */
public record Close(String symbol, long end, long last, long sessionOpen, int decimals) {
    private static final int RETURN_DECIMALS = 9;

    BigDecimal price() {
        return BigDecimal.valueOf(last, decimals);
    }

    /** The return since the open, rounded towards 0. There is none unless the open is positive. */
    Optional<BigDecimal> sessionReturn() {
        BigDecimal open = BigDecimal.valueOf(sessionOpen, decimals);
        return sessionOpen > 0
                ? Optional.of(price().subtract(open).divide(open, RETURN_DECIMALS, RoundingMode.DOWN))
                : Optional.empty();
    }
}
