package dev.bourse.market.score;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The forward returns of one class at one horizon. Returns are fractions, so 0.01 is 1 %. Unknown values are null.
 *
 * @param horizon such as {@code 5m} or {@code 10d}
 * @param completed signals whose horizon has ended. Those with the same instrument and entry bar count once
 * @param meanReturn the mean return of the completed signals
 * @param compared completed signals for which another instrument has a return. The remaining values describe these
 * @param independent the effective sample size, after allowing for overlap
 * @param hitRate the fraction that beat the market
 * @param meanExcess the mean return relative to the market
 * @param low the lower end of the 95 % confidence interval of {@code meanExcess}
 * @param high its upper end
 */
public record HorizonScore(
        String horizon,
        long completed,
        @Nullable BigDecimal meanReturn,
        long compared,
        long independent,
        @Nullable BigDecimal hitRate,
        @Nullable BigDecimal meanExcess,
        @Nullable BigDecimal low,
        @Nullable BigDecimal high) {

    /**
     * One of {@code outperforms}, {@code underperforms}, {@code inconclusive}, {@code too-little-data} and
     * {@code no-market}.
     */
    public String verdict() {
        if (low == null || high == null) {
            return completed > 0 && compared == 0 ? "no-market" : "too-little-data";
        }
        if (low.signum() > 0) {
            return "outperforms";
        }
        return high.signum() < 0 ? "underperforms" : "inconclusive";
    }
}
