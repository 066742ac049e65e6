package dev.bourse.backtest;

import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * Follows the strategy's account in the core, and measures it at the last prices. It decides nothing. Amounts are
 * exact, and in the account's currency. Instruments have the numbers of their {@link Broker}.
 */
public final class TradingAccount {
    private final BacktestTerms terms;
    private final BacktestListener listener;
    private final Performance performance;
    private final List<Holding> holdings = new ArrayList<>();
    private final List<Holding> invested = new ArrayList<>();
    private final List<Holding> benchmark = new ArrayList<>();
    private final Map<String, List<Holding>> convertedBy = new HashMap<>();
    private BigDecimal cash;
    private BigDecimal equity;
    private BigDecimal exposure = BigDecimal.ZERO;
    private BigDecimal uncertainty = BigDecimal.ZERO;
    private double moved;
    private boolean hasBorrowed;
    private boolean started;
    private boolean changed;
    private long now;
    private long intervalEnd = Long.MIN_VALUE;
    private long dayEnd = Long.MIN_VALUE;
    private long ruinedAt = Long.MAX_VALUE;

    TradingAccount(
            List<FlowInstrument> instruments, BacktestListing listing, BacktestTerms terms, BacktestListener listener) {
        this.terms = terms;
        this.listener = listener;
        this.performance = new Performance(terms);
        this.cash = terms.cash();
        this.equity = cash;
        for (FlowInstrument instrument : instruments) {
            int id = holdings.size() + 1;
            ContractTerms contract = terms.contract(instrument.symbol());
            Holding holding = new Holding(id, instrument, contract, listing.units(id), performance::roundTrip);
            holdings.add(holding);
            if (holding.contract().rate() instanceof ContractTerms.QuotedRate rate) {
                convertedBy
                        .computeIfAbsent(rate.symbol(), symbol -> new ArrayList<>())
                        .add(holding);
            }
        }
        for (Holding holding : holdings) {
            String symbol = holding.instrument().symbol();
            if (terms.benchmark().filter(symbol::equals).isPresent()) {
                benchmark.add(holding);
            }
            if (!convertedBy.containsKey(symbol) && (!benchmark.contains(holding) || holdings.size() == 1)) {
                invested.add(holding);
            }
        }
        // The sum of doubles must not depend on the order in which the market lists its instruments.
        invested.sort(Comparator.comparing(holding -> holding.instrument().symbol()));
    }

    /** The cash plus the value of all positions at their last prices. */
    public BigDecimal equity() {
        return equity;
    }

    /** The money, which is negative while the account borrows. */
    public BigDecimal cash() {
        return cash;
    }

    /** The value of long and short positions together. */
    public BigDecimal exposure() {
        return exposure;
    }

    /** The quantity that the account has of an instrument, negative if it is short. */
    public BigDecimal position(int instrumentId) {
        return holding(instrumentId).position();
    }

    /** What one share or contract is worth, or 0 before its first price. */
    public BigDecimal unitValue(int instrumentId) {
        Holding holding = holding(instrumentId);
        return holding.worth(BigDecimal.ONE, holding.price().abs());
    }

    /** The symbols of all instruments except those that only serve as an exchange rate or as the benchmark. */
    public List<String> investments() {
        return invested.stream().map(holding -> holding.instrument().symbol()).toList();
    }

    Holding holding(int instrumentId) {
        return holdings.get(instrumentId - 1);
    }

    /** The sum of all changes of the cash and of the positions' values so far, without their signs. */
    double moved() {
        return moved;
    }

    /** Advances to a time in milliseconds, and reports the interval and the day that have ended. */
    void advance(long time) {
        if (time < terms.from()) {
            return;
        }
        begin(time);
        if (time >= intervalEnd) {
            if (intervalEnd != Long.MIN_VALUE) {
                report(intervalEnd);
            }
            intervalEnd = intervalStart(time) + terms.interval().toMillis();
        }
        if (time >= dayEnd) {
            closeDay();
            dayEnd = terms.calendar().day(Instant.ofEpochMilli(time)).end().toEpochMilli();
        }
        now = time;
    }

    /** Announces that a bar opens. It belongs to the interval and the day of its last moment, when it becomes known. */
    void advanceToBar(long time, long last) {
        if (last >= terms.from()) {
            begin(time);
            if (time >= intervalEnd && intervalEnd != Long.MIN_VALUE) {
                report(intervalEnd);
                intervalEnd = Long.MIN_VALUE;
            }
            if (time >= dayEnd) {
                closeDay();
                dayEnd = Long.MIN_VALUE;
            }
            now = time;
        }
    }

    private void begin(long time) {
        if (!started) {
            report(intervalStart(time));
            started = true;
        }
    }

    private long intervalStart(long time) {
        return time - Math.floorMod(time, terms.interval().toMillis());
    }

    private void report(long time) {
        listener.valued(new BacktestListener.Valuation(
                time,
                terms.money(equity),
                terms.money(cash),
                terms.money(exposure),
                terms.money(performance.peak().subtract(equity)),
                terms.money(benchmarkValue())));
    }

    private void closeDay() {
        if (dayEnd != Long.MIN_VALUE) {
            performance.closeDay(terms.calendar().dateOf(Instant.ofEpochMilli(dayEnd - 1)), equity, benchmarkValue());
        }
    }

    private BigDecimal benchmarkValue() {
        double growth = growth(benchmark.isEmpty() ? invested : benchmark).orElse(1);
        return terms.cash().multiply(BigDecimal.valueOf(growth));
    }

    /** Each holding has an equal share, which is cash until it has a price. */
    private static OptionalDouble growth(List<Holding> holdings) {
        double sum = 0;
        boolean any = false;
        for (Holding holding : holdings) {
            OptionalDouble growth = holding.growth();
            sum += growth.orElse(1);
            any |= growth.isPresent();
        }
        return any ? OptionalDouble.of(sum / holdings.size()) : OptionalDouble.empty();
    }

    /** Sets a last price. Call {@link #measure} when all prices of this moment are set. */
    void mark(Holding holding, BigDecimal price) {
        if (holding.isPriced() && price.compareTo(holding.price()) == 0) {
            return;
        }
        if (holding.position().signum() == 0) {
            holding.mark(price, started);
        } else {
            change(holding, () -> holding.mark(price, started));
        }
        List<Holding> converted = convertedBy.isEmpty() || price.signum() <= 0
                ? List.of()
                : convertedBy.getOrDefault(holding.instrument().symbol(), List.of());
        for (Holding other : converted) {
            boolean inverse = other.contract().rate() instanceof ContractTerms.QuotedRate rate && rate.inverse();
            BigDecimal rate = inverse ? BigDecimal.ONE.divide(price, MathContext.DECIMAL64) : price;
            change(other, () -> other.convertAt(rate, started));
        }
    }

    void book(Holding holding, BacktestListener.Fill fill, BigDecimal cost) {
        change(holding, () -> holding.add(fill, cost));
        boolean isPaidFor = holding.contract().multiplier().compareTo(BigDecimal.ONE) == 0;
        hasBorrowed |= isPaidFor && (cash.signum() < 0 || holding.position().signum() < 0);
        measure();
        listener.filled(fill, holding.position());
    }

    /** Changes a holding and adds the difference to the account. */
    void change(Holding holding, Runnable change) {
        BigDecimal cashBefore = holding.cash();
        BigDecimal valueBefore = holding.value();
        change.run();
        BigDecimal received = holding.cash().subtract(cashBefore);
        BigDecimal value = holding.value();
        cash = cash.add(received);
        equity = equity.add(received).add(value).subtract(valueBefore);
        exposure = exposure.add(value.abs()).subtract(valueBefore.abs());
        moved += Math.abs(received.doubleValue()) + Math.abs(value.doubleValue() - valueBefore.doubleValue());
        changed = true;
    }

    /** Updates the highs, drawdowns and the time of a ruin with the current equity. */
    void measure() {
        if (changed) {
            changed = false;
            performance.follow(equity, uncertainty, exposure);
            ruinedAt = equity.signum() > 0 ? ruinedAt : Math.min(ruinedAt, now);
        }
    }

    /** Counts the current equity only for the worst case, because its prices may never have coincided. */
    void measureWorstCase() {
        performance.followWorstCase(equity);
    }

    /** Changes the amount by which the true equity may be below {@link #equity}. */
    void addUncertainty(BigDecimal amount) {
        uncertainty = uncertainty.add(amount);
        changed = true;
    }

    BacktestResult finish(long signals, List<String> aboutOrders) {
        if (intervalEnd != Long.MIN_VALUE) {
            report(intervalEnd);
        }
        closeDay();
        List<String> warnings = new ArrayList<>();
        if (ruinedAt != Long.MAX_VALUE) {
            warnings.add("The account was wiped out on " + terms.calendar().dateOf(Instant.ofEpochMilli(ruinedAt))
                    + ": its equity fell to 0 or less.");
        }
        warnings.addAll(aboutOrders);
        if (hasBorrowed) {
            warnings.add("The account borrowed money or shares. Interest and borrow fees are not modelled.");
        }
        List<BacktestResult.Contribution> instruments = holdings.stream()
                .filter(Holding::isPriced)
                .map(holding -> holding.contribution(terms))
                .sorted(Comparator.comparing(BacktestResult.Contribution::symbol))
                .toList();
        Map<Measure, BigDecimal> known = new HashMap<>(Map.of(Measure.SIGNALS, BigDecimal.valueOf(signals)));
        growth(invested).ifPresent(growth -> Performance.addStatistic(known, Measure.BUY_AND_HOLD_RETURN, growth - 1));
        growth(benchmark).ifPresent(growth -> Performance.addStatistic(known, Measure.BENCHMARK_RETURN, growth - 1));
        return new BacktestResult(
                performance.measures(equity, known, instruments),
                instruments,
                performance.months(),
                List.copyOf(warnings));
    }
}
