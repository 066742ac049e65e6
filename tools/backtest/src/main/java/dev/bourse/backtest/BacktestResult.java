package dev.bourse.backtest;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a backtest. Amounts are in the account's currency.
 *
 * @param measures the measures that are defined for it, in the order of {@link Measure}
 * @param instruments the part of each instrument that has had a price, by symbol
 * @param warnings sentences about what did not go as the strategy wanted
 */
public record BacktestResult(
        Map<Measure, BigDecimal> measures, List<Contribution> instruments, List<Month> months, List<String> warnings) {
    /** This result with further warnings before its own, such as those about the data. */
    public BacktestResult withWarnings(List<String> first) {
        return new BacktestResult(
                measures,
                instruments,
                months,
                Stream.concat(first.stream(), warnings.stream()).toList());
    }

    /**
     * The part of one instrument.
     *
     * @param profit after fees and with dividends, with the open position at its last price
     * @param position the position at the end
     * @param priceReturn the return from the first price to the last, adjusted for splits
     * @param dividends those received, less those paid for short positions
     */
    public record Contribution(
            String symbol,
            BigDecimal profit,
            BigDecimal fees,
            BigDecimal turnover,
            long orders,
            long trades,
            BigDecimal position,
            Optional<BigDecimal> priceReturn,
            BigDecimal dividends) {}

    /** The change of the equity in a month. A return is empty unless the value before was positive. */
    public record Month(
            YearMonth month, BigDecimal profit, Optional<BigDecimal> ownReturn, Optional<BigDecimal> benchmarkReturn) {}
}
