package dev.bourse.standalone.participants;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.Transition;
import dev.bourse.web.proxy.Simulation;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Computes candles of the time before the simulation began, on request. All periods show the same course of prices. */
final class InventedPast implements Simulation {
    private static final Duration REACH = Duration.ofDays(3_653);
    /** Real candles below a minute are not kept for long. After a longer gap, the invented ones would not join them. */
    private static final Duration LONGEST_GAP = Duration.ofMinutes(1);

    private static final int SAMPLES = 12;
    private static final int SHARES_PER_TRADE = 100;

    private final Map<String, FairPrice> prices = new LinkedHashMap<>();
    private final TradingCalendar calendar;
    private final Instant start;
    /**
     * The starts of the first real candles. These open at the opening price, so the past must pass through it there.
     */
    private final NavigableSet<Long> anchors = new TreeSet<>();

    InventedPast(List<FairPrice> stocks, TradingCalendar calendar, Instant start) {
        stocks.forEach(price -> prices.put(price.stock().symbol(), price));
        this.calendar = calendar;
        this.start = start;
        Stream.of("1s", "1m", "5m", "15m", "1h", "4h", "1d", "1w", "1mo")
                .map(size -> BarSize.parse(size).interval(calendar, start))
                .forEach(first -> anchors.add(first.start().toEpochMilli()));
    }

    @Override
    public List<Company> companies() {
        return prices.values().stream().map(price -> price.stock().company()).toList();
    }

    @Override
    public List<Bar> past(String symbol, BarSize period, Optional<Bar> next, long before, int limit) {
        FairPrice price = prices.get(symbol);
        Instant real =
                next.map(bar -> Instant.ofEpochMilli(bar.start() / 1_000)).orElse(start);
        boolean joins = real.isBefore(start.plus(LONGEST_GAP));
        if (price == null || !period.isTime() || (!joins && period.compareTo(BarSize.MINUTE) < 0)) {
            return List.of();
        }
        long end = period.interval(calendar, joins ? real : start).start().toEpochMilli();
        Optional<Long> open =
                next.flatMap(Bar::prices).map(first -> Stock.ticks(first.open().toPlainString()));
        LongUnaryOperator course = millis -> millis == end && open.isPresent() ? open.get() : ticksAt(price, millis);
        return intervals(period, Math.min(end, Math.ceilDiv(before, 1_000)), limit).reversed().stream()
                .map(interval -> candle(price, course, interval))
                .toList();
    }

    /** Returns the intervals before a time in which the market traded, newest first. */
    private List<Interval> intervals(BarSize period, long endMillis, int limit) {
        List<Interval> found = new ArrayList<>();
        Instant time = Instant.ofEpochMilli(endMillis - 1);
        Transition phase = calendar.at(time);
        while (found.size() < limit && time.isAfter(start.minus(REACH))) {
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

    private long ticksAt(FairPrice price, long millis) {
        Long earlier = anchors.floor(millis);
        Long later = anchors.higher(millis);
        double level = price.past(earlier == null ? anchors.first() : earlier);
        if (earlier != null && later != null) {
            level += (price.past(later) - level) * (millis - earlier) / (later - earlier);
        }
        return price.ticks(price.past(millis) - level);
    }

    private static Bar candle(FairPrice price, LongUnaryOperator course, Interval interval) {
        long from = interval.start().toEpochMilli();
        long to = interval.end().toEpochMilli();
        LongSummaryStatistics ticks = new LongSummaryStatistics();
        for (int sample = 0; sample <= SAMPLES; sample++) {
            ticks.accept(course.applyAsLong(from + (to - from) * sample / SAMPLES));
        }
        long open = course.applyAsLong(from);
        long close = course.applyAsLong(to);
        // A candle with a clear direction has more volume, most of it in that direction.
        double direction = (close - open) / (ticks.getMax() - ticks.getMin() + 1.0);
        double sharesPerMilli = price.stock().isFeatured() ? 0.6 : 0.02;
        double activity = (0.6 + Math.abs(direction)) * StrictMath.exp(0.6 * price.random(from));
        long volume = 1 + Math.round((to - from) * sharesPerMilli * activity);
        long bought = Math.round(volume * (0.5 + 0.2 * direction));
        Bar.Totals totals = new Bar.Totals(
                BigDecimal.valueOf(volume),
                BigDecimal.valueOf(bought),
                BigDecimal.valueOf(volume - bought),
                money(volume * ticks.getSum() / ticks.getCount()),
                Math.ceilDiv(volume, SHARES_PER_TRADE));
        Bar.Prices range = new Bar.Prices(money(open), money(ticks.getMax()), money(ticks.getMin()), money(close));
        return new Bar(from * 1_000, to * 1_000, Optional.of(range), totals);
    }

    private static BigDecimal money(long ticks) {
        return BigDecimal.valueOf(ticks, Stock.CURRENCY_DECIMALS);
    }
}
