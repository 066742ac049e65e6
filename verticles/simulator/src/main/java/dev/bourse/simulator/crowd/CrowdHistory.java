package dev.bourse.simulator.crowd;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.Transition;
import dev.bourse.simulator.FlowInstrument;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The bars of the ten years before a crowd began. They come from the crowd's model without its book: the walks of
 * market, sector and stock with their volatilities, the pace of the day, and each stock's activity. All periods show
 * the same course, which ends at the opening price. Bars are computed on request. Safe for all threads.
 */
public final class CrowdHistory {
    private static final Duration REACH = Duration.ofDays(3_653);
    /**
     * Bars shorter than a minute are invented only if the oldest real bar starts within this time of the crowd's start.
     * Real ones are not kept for long, so there would otherwise be a gap.
     */
    private static final Duration LONGEST_GAP = Duration.ofMinutes(1);

    private static final int SAMPLES = 12;
    private static final double MINUTE = 60e6;

    /** A date, and the minutes from its start to the end of the crowd's first date, weighted by the pace of the day. */
    private record PastDay(DayShape shape, double minutesBefore) {}

    private record PricePath(
            CrowdStock stock,
            SeekableRandomWalk market,
            SeekableRandomWalk sector,
            SeekableRandomWalk own,
            SeekableRandomWalk activity) {
        /** The logarithm of the price, plus a constant. */
        double at(double minutesBefore) {
            return stock.beta() * (market.at(minutesBefore) + sector.at(minutesBefore) + own.at(minutesBefore));
        }
    }

    private final Map<String, PricePath> paths = new HashMap<>();
    private final TradingCalendar calendar;
    private final Instant start;
    /**
     * The starts of the first real bars. They open at the opening price, so the invented past must have that price at
     * these times.
     */
    private final NavigableSet<Long> anchors = new TreeSet<>();
    /** The dates by their starts, as far back as they were needed. */
    private final NavigableMap<Long, PastDay> days = new TreeMap<>();

    /** @param start when the crowd began */
    public CrowdHistory(CrowdScenario scenario, long seed, TradingCalendar calendar, Instant start) {
        this.calendar = calendar;
        this.start = start;
        double ownVolatility = Math.sqrt(square(CrowdStock.VOLATILITY * 1e-4)
                - square(Economy.MARKET_VOLATILITY)
                - square(Economy.SECTOR_VOLATILITY));
        SeekableRandomWalk market = new SeekableRandomWalk(seed, "market", Economy.MARKET_VOLATILITY);
        for (CrowdStock stock : scenario.stocks()) {
            SeekableRandomWalk sector =
                    new SeekableRandomWalk(seed, "sector " + stock.sector(), Economy.SECTOR_VOLATILITY);
            SeekableRandomWalk own = new SeekableRandomWalk(seed, "stock " + stock.symbol(), ownVolatility);
            SeekableRandomWalk activity = new SeekableRandomWalk(seed, "activity " + stock.symbol(), 1);
            paths.put(stock.symbol(), new PricePath(stock, market, sector, own, activity));
        }
        Stream.of("1s", "1m", "5m", "15m", "1h", "4h", "1d", "1w", "1mo")
                .map(size -> BarSize.parse(size).interval(calendar, start))
                .forEach(first -> anchors.add(DayShape.micros(first.start())));
        DayShape first = DayShape.of(calendar, DayShape.micros(start));
        days.put(first.start(), new PastDay(first, first.elapsed(first.end()) / MINUTE));
    }

    private static double square(double number) {
        return number * number;
    }

    /**
     * Invents up to {@code limit} bars, oldest first. There are none of other symbols, and no bars of activity.
     *
     * @param next the oldest real bar, which the invented ones join
     * @param before only bars that start before this time, in microseconds since 1970
     */
    public List<Bar> bars(String symbol, BarSize period, Optional<Bar> next, long before, int limit) {
        PricePath path = paths.get(symbol);
        Instant real =
                next.map(bar -> Instant.ofEpochMilli(bar.start() / 1_000)).orElse(start);
        boolean joins = real.isBefore(start.plus(LONGEST_GAP));
        if (path == null || !period.isTime() || (!joins && period.compareTo(BarSize.MINUTE) < 0)) {
            return List.of();
        }
        long end =
                DayShape.micros(period.interval(calendar, joins ? real : start).start());
        BigDecimal tick = path.stock().instrument().tick();
        Optional<Long> open =
                next.flatMap(Bar::prices).map(first -> Math.round(first.open().doubleValue() / tick.doubleValue()));
        // Each price needs the course at two anchors, and neighbouring bars share their ends.
        Map<Double, Double> known = new HashMap<>();
        DoubleUnaryOperator course = minutes -> known.computeIfAbsent(minutes, _ -> logPrice(path, minutes));
        LongUnaryOperator prices = time -> time == end && open.isPresent() ? open.get() : ticksAt(path, course, time);
        return intervals(period, Math.ceilDiv(Math.min(end, before), 1_000), limit).reversed().stream()
                .map(interval -> bar(path, prices, DayShape.micros(interval.start()), DayShape.micros(interval.end())))
                .toList();
    }

    /** The intervals before a time in which the market traded, newest first. */
    private List<Interval> intervals(BarSize period, long endMillis, int limit) {
        List<Interval> found = new ArrayList<>();
        Instant time = Instant.ofEpochMilli(endMillis - 1);
        Instant oldest = start.minus(REACH);
        Transition phase = calendar.at(time.isAfter(oldest) ? time : oldest);
        while (found.size() < limit && time.isAfter(oldest)) {
            phase = time.isBefore(phase.time()) ? calendar.at(time) : phase;
            Interval interval = period.interval(calendar, time);
            boolean traded =
                    phase.phase() == DayPhase.CONTINUOUS && !interval.start().isAfter(time);
            if (traded) {
                found.add(interval);
            }
            time = (traded ? interval.start() : phase.time()).minusMillis(1);
        }
        return found;
    }

    /** Converts a time to the clock of the walks: minutes counted backwards, weighted by the pace of the day. */
    private synchronized double minutesBefore(long time) {
        while (time < days.firstKey()) {
            DayShape day = DayShape.of(calendar, days.firstKey() - 1);
            double later = days.firstEntry().getValue().minutesBefore();
            days.put(day.start(), new PastDay(day, later + day.elapsed(day.end()) / MINUTE));
        }
        PastDay day = days.floorEntry(time).getValue();
        return Math.max(0, day.minutesBefore() - day.shape().elapsed(time) / MINUTE);
    }

    /** A cross has the course of its legs. */
    private double logPrice(PricePath path, double minutesBefore) {
        Function<String, Double> ofLeg =
                leg -> Objects.requireNonNull(paths.get(leg)).at(minutesBefore);
        return path.stock()
                .cross()
                .filter(legs -> legs.base().isPresent() || legs.quote().isPresent())
                .map(legs -> legs.base().map(ofLeg).orElse(0.0)
                        - legs.quote().map(ofLeg).orElse(0.0))
                .orElseGet(() -> path.at(minutesBefore));
    }

    private long ticksAt(PricePath path, DoubleUnaryOperator course, long time) {
        Long earlier = anchors.floor(time);
        Long later = anchors.higher(time);
        double present = minutesBefore(time);
        double from = minutesBefore(earlier == null ? anchors.first() : earlier);
        double level = course.applyAsDouble(from);
        if (earlier != null && later != null) {
            double to = minutesBefore(later);
            level += (course.applyAsDouble(to) - level) * (from - present) / (from - to);
        }
        double factor = StrictMath.exp(Math.clamp(course.applyAsDouble(present) - level, -10, 10));
        return Math.max(1, Math.round(path.stock().instrument().referencePrice() * factor));
    }

    private Bar bar(PricePath path, LongUnaryOperator prices, long from, long to) {
        LongSummaryStatistics ticks = new LongSummaryStatistics();
        for (int sample = 0; sample <= SAMPLES; sample++) {
            ticks.accept(prices.applyAsLong(from + (to - from) * sample / SAMPLES));
        }
        long open = prices.applyAsLong(from);
        long close = prices.applyAsLong(to);
        // A bar with a clear direction has more volume, most of it in that direction.
        double direction = (close - open) / (ticks.getMax() - ticks.getMin() + 1.0);
        double minutes = minutesBefore(from) - minutesBefore(to);
        double scatter = Math.clamp(2 / Math.sqrt(60 * minutes * path.stock().activity()), 0.2, 0.9);
        double orders = 60
                * minutes
                * path.stock().activity()
                * (0.6 + Math.abs(direction))
                * StrictMath.exp(scatter * (path.activity().normal(from) - scatter / 2));
        long volume = 1 + Math.round(orders * Takers.MEAN_SIZE * path.stock().orderSize());
        long bought = Math.round(volume * (0.5 + 0.2 * direction));
        FlowInstrument instrument = path.stock().instrument();
        Bar.Totals totals = new Bar.Totals(
                instrument.quantity(volume),
                instrument.quantity(bought),
                instrument.quantity(volume - bought),
                instrument.quantity(volume).multiply(instrument.price(ticks.getSum() / ticks.getCount())),
                Math.ceilDiv(volume, path.stock().orderSize()));
        Bar.Prices range = new Bar.Prices(
                instrument.price(open),
                instrument.price(ticks.getMax()),
                instrument.price(ticks.getMin()),
                instrument.price(close));
        return new Bar(from, to, Optional.of(range), totals);
    }
}
