package dev.bourse.simulation.backtest;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a backtest.
 *
 * @param measures the measures that are defined for it, in the order of {@link Measure}
 * @param instruments the part of each instrument, by symbol
 */
public record BacktestResult(Map<Measure, BigDecimal> measures, List<Contribution> instruments) {
    /**
     * The part of one instrument.
     *
     * @param profit after fees, with the open position at its last price
     * @param position the position at the end
     * @param priceReturn the return from the first price to the last, adjusted for splits
     */
    public record Contribution(
            String symbol,
            BigDecimal profit,
            BigDecimal fees,
            BigDecimal turnover,
            long orders,
            long trades,
            BigDecimal position,
            Optional<BigDecimal> priceReturn) {}
}
