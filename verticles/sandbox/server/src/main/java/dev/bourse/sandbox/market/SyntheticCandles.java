package dev.bourse.sandbox.market;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.ToLongFunction;

/** The past of a simulation in ticks and lots. A series is computed when somebody first asks for it. */
final class SyntheticCandles implements CandleBackfill {

    /** More than a client can ask for at once, and enough minutes for a ticker of 24 hours. */
    private static final int CANDLES = 1_500;

    private static final int MAX_SERIES = 256;
    private static final int HOURS = 25;

    private final Simulation simulation;
    private final List<FlowInstrument> instruments;
    private final SequencedMap<String, List<Candle>> series = new LinkedHashMap<>();
    private final Set<String> onDemand;
    private final Map<String, List<Candle>> lastDays = new HashMap<>();

    SyntheticCandles(Simulation simulation, List<FlowInstrument> instruments, Set<String> onDemand) {
        this.onDemand = onDemand;
        this.simulation = simulation;
        this.instruments = instruments;
    }

    @Override
    public synchronized List<Candle> of(String symbol, Period period) {
        return cached(symbol, period, CANDLES);
    }

    /** Rounds up to a power of two, so that similar requests share a series. */
    @Override
    public synchronized List<Candle> newest(String symbol, Period period, long count) {
        return cached(symbol, period, Math.min(CANDLES, 2 * Integer.highestOneBit(Math.clamp(count, 1, CANDLES))));
    }

    /** An order waits for the average price, and a day's minutes of a thousand pairs take a minute to invent. */
    @Override
    public synchronized List<Candle> ofWindow(String symbol, Duration length) {
        if (length.compareTo(Duration.ofHours(1)) <= 0) {
            return cached(symbol, Period.MINUTE, (int) length.toMinutes() + 1);
        }
        return onDemand.contains(symbol) && length.toDays() == 1
                ? lastDays.computeIfAbsent(symbol, _ -> invent(symbol, Period.HOUR, HOURS))
                : of(symbol, Period.MINUTE);
    }

    private List<Candle> cached(String symbol, Period period, int count) {
        if (series.size() > MAX_SERIES) {
            series.pollFirstEntry();
        }
        return series.computeIfAbsent(symbol + " " + period + " " + count, _ -> invent(symbol, period, count));
    }

    private List<Candle> invent(String symbol, Period period, int count) {
        BarSize size = BarSize.parse(period.wireName());
        return instruments.stream()
                .filter(instrument -> instrument.symbol().equals(symbol))
                .flatMap(of -> simulation.past(symbol, size, Optional.empty(), Long.MAX_VALUE, count).stream()
                        .map(bar -> candle(of, bar)))
                .toList();
    }

    private static Candle candle(FlowInstrument of, Bar bar) {
        Bar.Prices prices = bar.prices().orElseThrow();
        ToLongFunction<BigDecimal> ticks = price -> count(price, of.tick()).longValue();
        BigInteger turnover = count(bar.totals().turnover(), of.tick().multiply(of.lot()));
        return new Candle(
                bar.start(),
                new Prices(
                        ticks.applyAsLong(prices.open()),
                        ticks.applyAsLong(prices.high()),
                        ticks.applyAsLong(prices.low()),
                        ticks.applyAsLong(prices.close())),
                count(bar.totals().volume(), of.lot()).longValue(),
                turnover,
                bar.totals().trades());
    }

    private static BigInteger count(BigDecimal value, BigDecimal step) {
        return value.divide(step, 0, RoundingMode.UNNECESSARY).toBigInteger();
    }
}
