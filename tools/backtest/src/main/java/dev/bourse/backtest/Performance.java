package dev.bourse.backtest;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows the account and computes its measures. Amounts are exact. Only the statistics of returns use doubles. */
final class Performance {
    private static final int RATIO_DECIMALS = 6;
    /** With fewer days, annual figures are meaningless. */
    private static final int MIN_DAYS = 5;

    private static final int TRADING_DAYS = 252;
    private static final int CALENDAR_DAYS = 365;
    private static final double MAX_STATISTIC = 1e12;

    private final BacktestTerms terms;
    private final NavigableMap<LocalDate, BigDecimal> closes = new TreeMap<>();
    private final NavigableMap<YearMonth, MonthEnd> monthEnds = new TreeMap<>();
    private final Drawdown drawdown;
    private final Drawdown worstCase;
    private BigDecimal maxExposure = BigDecimal.ZERO;
    private BigDecimal won = BigDecimal.ZERO;
    private BigDecimal lost = BigDecimal.ZERO;
    private long wins;
    private long roundTrips;

    private record MonthEnd(BigDecimal equity, BigDecimal benchmark) {}

    Performance(BacktestTerms terms) {
        this.terms = terms;
        this.drawdown = new Drawdown(terms.cash());
        this.worstCase = new Drawdown(terms.cash());
    }

    BigDecimal peak() {
        return drawdown.peak();
    }

    /** @param uncertainty how much lower the equity may be, because some prices are only known to be within a bar */
    void follow(BigDecimal equity, BigDecimal uncertainty, BigDecimal exposure) {
        maxExposure = maxExposure.max(exposure);
        BigDecimal atLeast = equity.subtract(uncertainty);
        drawdown.follow(atLeast, equity);
        worstCase.follow(atLeast, equity);
    }

    /** Takes an equity that the account had only if the extremes of different bars coincided. */
    void followWorstCase(BigDecimal equity) {
        worstCase.follow(equity, equity);
    }

    void roundTrip(BigDecimal profit) {
        roundTrips++;
        if (profit.signum() > 0) {
            wins++;
            won = won.add(profit);
        } else {
            lost = lost.subtract(profit);
        }
    }

    void closeDay(LocalDate date, BigDecimal equity, BigDecimal benchmark) {
        closes.put(date, equity);
        monthEnds.put(YearMonth.from(date), new MonthEnd(equity, benchmark));
    }

    List<BacktestResult.Month> months() {
        List<BacktestResult.Month> months = new ArrayList<>();
        MonthEnd before = new MonthEnd(terms.cash(), terms.cash());
        for (Map.Entry<YearMonth, MonthEnd> each : monthEnds.entrySet()) {
            MonthEnd end = each.getValue();
            BigDecimal profit = end.equity().subtract(before.equity());
            months.add(new BacktestResult.Month(
                    each.getKey(),
                    terms.money(end.equity()).subtract(terms.money(before.equity())),
                    ratio(profit, before.equity()),
                    ratio(end.benchmark().subtract(before.benchmark()), before.benchmark())));
            before = end;
        }
        return List.copyOf(months);
    }

    /** @param known the measures that the caller has computed */
    Map<Measure, BigDecimal> measures(
            BigDecimal equity, Map<Measure, BigDecimal> known, List<BacktestResult.Contribution> instruments) {
        Map<Measure, BigDecimal> all = new EnumMap<>(known);
        BigDecimal profit = equity.subtract(terms.cash());
        all.put(Measure.NET_PROFIT, terms.money(profit));
        all.put(Measure.TOTAL_RETURN, ratio(profit, terms.cash()).orElseThrow());
        all.put(Measure.FINAL_EQUITY, terms.money(equity));
        all.put(Measure.MAX_DRAWDOWN, drawdown.maxRatio());
        all.put(Measure.MAX_DRAWDOWN_AMOUNT, terms.money(drawdown.maxAmount()));
        all.put(Measure.WORST_CASE_DRAWDOWN, worstCase.maxRatio());
        all.put(Measure.MAX_EXPOSURE, terms.money(maxExposure));
        all.put(Measure.DAYS, BigDecimal.valueOf(closes.size()));
        addInstruments(instruments, all);
        addRoundTrips(all);
        if (closes.size() >= MIN_DAYS && closes.values().stream().allMatch(close -> close.signum() > 0)) {
            addAnnual(all);
        }
        return Collections.unmodifiableMap(all);
    }

    private static void addInstruments(List<BacktestResult.Contribution> instruments, Map<Measure, BigDecimal> all) {
        for (BacktestResult.Contribution instrument : instruments) {
            all.merge(Measure.ORDERS, BigDecimal.valueOf(instrument.orders()), BigDecimal::add);
            all.merge(Measure.TRADES, BigDecimal.valueOf(instrument.trades()), BigDecimal::add);
            all.merge(Measure.TURNOVER, instrument.turnover(), BigDecimal::add);
            all.merge(Measure.FEES, instrument.fees(), BigDecimal::add);
            if (instrument.dividends().signum() != 0) {
                all.merge(Measure.DIVIDENDS, instrument.dividends(), BigDecimal::add);
            }
        }
    }

    private void addRoundTrips(Map<Measure, BigDecimal> all) {
        all.put(Measure.ROUND_TRIPS, BigDecimal.valueOf(roundTrips));
        ratio(BigDecimal.valueOf(wins), BigDecimal.valueOf(roundTrips))
                .ifPresent(rate -> all.put(Measure.WIN_RATE, rate));
        ratio(won, lost).ifPresent(factor -> all.put(Measure.PROFIT_FACTOR, factor));
        if (wins > 0) {
            all.put(Measure.AVERAGE_WIN, average(won, wins));
        }
        if (roundTrips > wins) {
            all.put(Measure.AVERAGE_LOSS, average(lost, roundTrips - wins));
        }
    }

    private BigDecimal average(BigDecimal sum, long count) {
        return terms.money(sum.divide(BigDecimal.valueOf(count), MathContext.DECIMAL128));
    }

    private void addAnnual(Map<Measure, BigDecimal> all) {
        double[] values = Stream.concat(Stream.of(terms.cash()), closes.values().stream())
                .mapToDouble(BigDecimal::doubleValue)
                .toArray();
        int days = closes.size();
        double[] returns = IntStream.range(0, days)
                .mapToDouble(day -> values[day + 1] / values[day] - 1)
                .toArray();
        double mean = Arrays.stream(returns).sum() / days;
        double variance = Arrays.stream(returns)
                        .map(each -> (each - mean) * (each - mean))
                        .sum()
                / (days - 1);
        double downside =
                Arrays.stream(returns).map(each -> each < 0 ? each * each : 0).sum() / days;
        double perYear = daysPerYear();
        double annual = StrictMath.pow(values[days] / values[0], perYear / days) - 1;
        addStatistic(all, Measure.ANNUAL_RETURN, annual);
        addStatistic(all, Measure.ANNUAL_VOLATILITY, Math.sqrt(variance * perYear));
        addStatistic(all, Measure.SHARPE_RATIO, mean * Math.sqrt(perYear / variance));
        addStatistic(all, Measure.SORTINO_RATIO, mean * Math.sqrt(perYear / downside));
        addStatistic(all, Measure.CALMAR_RATIO, annual / drawdown.maxRatio().doubleValue());
    }

    /** The usual 252 for a market that trades on weekdays. Otherwise as in the data: 365 for all days, 52 for weeks. */
    private double daysPerYear() {
        double observed =
                CALENDAR_DAYS * (closes.size() - 1.0) / ChronoUnit.DAYS.between(closes.firstKey(), closes.lastKey());
        boolean weekdays =
                closes.keySet().stream().allMatch(date -> date.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0);
        return weekdays && observed > TRADING_DAYS / 2.0 ? TRADING_DAYS : observed;
    }

    /** Leaves out the result of a division by zero. */
    static void addStatistic(Map<Measure, BigDecimal> all, Measure measure, double value) {
        if (Math.abs(value) < MAX_STATISTIC) {
            all.put(measure, BigDecimal.valueOf(value).setScale(RATIO_DECIMALS, RoundingMode.HALF_EVEN));
        }
    }

    /** Empty unless the whole is positive. */
    static Optional<BigDecimal> ratio(BigDecimal part, BigDecimal whole) {
        return whole.signum() > 0
                ? Optional.of(part.divide(whole, RATIO_DECIMALS, RoundingMode.HALF_EVEN))
                : Optional.empty();
    }
}
