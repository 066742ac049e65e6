package dev.bourse.sandbox.market;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;

/**
 * How the market's time follows the wall clock.
 *
 * @param speed market seconds per wall-clock second, while it is not paused
 */
public record MarketPace(boolean paused, BigDecimal speed) {

    private static final BigDecimal SLOWEST = new BigDecimal("0.01");
    private static final BigDecimal FASTEST = new BigDecimal("1000");

    /** Refuses a speed that is out of range. */
    public MarketPace {
        if (speed.compareTo(SLOWEST) < 0 || speed.compareTo(FASTEST) > 0) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            "speed must be from " + SLOWEST + " to " + FASTEST + ", but is " + speed)
                    .field("speed");
        }
    }

    /** Converts nanoseconds of the wall clock to microseconds of the market. */
    long micros(long wallNanos) {
        return paused ? 0 : speed.multiply(BigDecimal.valueOf(wallNanos, 3)).longValue();
    }
}
