package dev.bourse.web.market;

import dev.bourse.market.bar.Bar;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How the price changed within some minutes after earlier signals. Each measurement, called a case, begins at the close
 * of its signal's minute, since nobody can trade at the price that caused a signal. Cases do not overlap, because they
 * would count one move many times.
 *
 * @param changes the relative change of each case, ascending. 0.01 is 1 %
 */
public record SignalOutcome(int minutes, List<BigDecimal> changes) {
    /** Milliseconds of a minute. */
    public static final long MINUTE = 60_000;

    /**
     * Finds the cases that had ended by {@code until}, so that no later price is used.
     *
     * @param signals the times of the signals. All times are milliseconds since 1970
     * @param candles candles of a minute
     */
    public static SignalOutcome of(int minutes, Collection<Long> signals, List<Bar> candles, long until) {
        NavigableMap<Long, BigDecimal> closes = new TreeMap<>();
        candles.forEach(bar ->
                bar.prices().ifPresent(prices -> closes.put(bar.start() / 1_000 + MINUTE, prices.close())));
        List<BigDecimal> changes = new ArrayList<>();
        long free = until;
        for (long time : signals.stream().sorted(Comparator.reverseOrder()).toList()) {
            long begin = time - time % MINUTE + MINUTE;
            long end = begin + minutes * MINUTE;
            BigDecimal first = closes.get(begin);
            Map.Entry<Long, BigDecimal> last = closes.floorEntry(end);
            if (end <= free && first != null && first.signum() != 0 && last != null && last.getKey() > begin) {
                changes.add(last.getValue().subtract(first).divide(first.abs(), MathContext.DECIMAL64));
                free = begin;
            }
        }
        return new SignalOutcome(minutes, changes.stream().sorted().toList());
    }

    /** The number of cases in which the price rose, for the sign 1, or fell, for -1. */
    public long count(int sign) {
        return changes.stream().filter(change -> change.signum() == sign).count();
    }

    /** The median change, unless there is no case. */
    public Optional<BigDecimal> median() {
        int cases = changes.size();
        return cases == 0
                ? Optional.empty()
                : Optional.of(
                        changes.get((cases - 1) / 2).add(changes.get(cases / 2)).divide(BigDecimal.TWO));
    }
}
