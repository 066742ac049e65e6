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
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The bars of the ten years before a crowd began. They come from the crowd's model without its book: the walks of
 * market, sector and stock with their volatilities, the gaps between days, the pace of the day, and each stock's
 * activity. All periods show the same course, which ends at the opening price. Bars are computed on request. Safe for
 * all threads.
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

    /** The trading days that {@link #lead} covers at least, so that a usual volume can be learnt from them. */
    private static final int LEAD_DAYS = 6;

    private static final long HALF_HOUR = 1_800_000_000L;

    /**
     * A date.
     *
     * @param minutesBefore from its start to the end of the crowd's first date, weighted by the pace of the day
     * @param later the trading days after it, up to and including that date
     */
    private record PastDay(DayShape shape, double minutesBefore, int later) {}

    private record PricePath(
            CrowdStock stock,
            SeekableRandomWalk market,
            SeekableRandomWalk sector,
            SeekableRandomWalk own,
            SeekableRandomWalk activity,
            SeekableRandomWalk nights) {
        /** The gap with which a day has opened. */
        double gap(int later) {
            return stock.beta() * Earnings.gap(nights.bits(later));
        }

        /** The logarithm of the price, plus a constant. */
        double at(double minutesBefore) {
            return stock.beta() * (market.at(minutesBefore) + sector.at(minutesBefore) + own.at(minutesBefore));
        }
    }

    private final Map<String, PricePath> paths = new HashMap<>();
    private final TradingCalendar calendar;
    private final Instant start;
    private final boolean seamless;
    /** The times at which the past has the opening price. */
    private final NavigableSet<Long> anchors = new TreeSet<>();
    /** The dates by their starts, as far back as they were needed. */
    private final NavigableMap<Long, PastDay> days = new TreeMap<>();

    /** @param start when the crowd began */
    public CrowdHistory(CrowdScenario scenario, long seed, TradingCalendar calendar, Instant start) {
        this(scenario, seed, calendar, start, false);
    }

    /**
     * A past without gaps, for a market whose first bars do not get its {@link #lead}. These open at the opening price,
     * so the past has that price at the start of each of them.
     */
    public static CrowdHistory seamless(CrowdScenario scenario, long seed, TradingCalendar calendar, Instant start) {
        return new CrowdHistory(scenario, seed, calendar, start, true);
    }

    private CrowdHistory(CrowdScenario scenario, long seed, TradingCalendar calendar, Instant start, boolean seamless) {
        this.seamless = seamless;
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
            SeekableRandomWalk nights = new SeekableRandomWalk(seed, "nights " + stock.symbol(), 1);
            paths.put(stock.symbol(), new PricePath(stock, market, sector, own, activity, nights));
        }
        Stream.of("1s", "1m", "5m", "15m", "1h", "4h", "1d", "1w", "1mo")
                .map(size ->
                        seamless ? BarSize.parse(size).interval(calendar, start).start() : start)
                .forEach(time -> anchors.add(DayShape.micros(time)));
        DayShape first = DayShape.of(calendar, DayShape.micros(start));
        days.put(first.start(), new PastDay(first, first.elapsed(first.end()) / MINUTE, 0));
    }

    /** When the {@link #lead} ends, in microseconds since 1970. The lowest long for a seamless past. */
    public long endOfLead() {
        return seamless ? Long.MIN_VALUE : DayShape.micros(start);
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
        // A bar that began before the crowd has the lead in it, and may open with a gap.
        Optional<Long> open = next.filter(_ -> seamless || !real.isBefore(start))
                .flatMap(Bar::prices)
                .map(first -> Math.round(first.open().doubleValue() / tick.doubleValue()));
        Course course = new Course(path);
        return intervals(period, Math.ceilDiv(Math.min(end, before), 1_000), limit).reversed().stream()
                .map(interval -> {
                    long to = DayShape.micros(interval.end());
                    return course.bar(DayShape.micros(interval.start()), to, open.filter(_ -> to == end));
                })
                .toList();
    }

    /**
     * The bars that lead up to the crowd's start, oldest first. They cover its week, its month and some days at least.
     * An earlier day has a few bars, which follow its pace. The last day has half hours, and its last hour minutes.
     */
    public List<Bar> lead(String symbol) {
        PricePath path = paths.get(symbol);
        if (path == null) {
            return List.of();
        }
        long now = DayShape.micros(start);
        long oldest = Stream.of("1w", "1mo")
                .mapToLong(size -> DayShape.micros(
                        BarSize.parse(size).interval(calendar, start).start()))
                .min()
                .orElseThrow();
        Course course = new Course(path);
        List<Bar> bars = new ArrayList<>();
        for (PastDay day = day(now);
                (day.shape().end() > oldest || day.later() < LEAD_DAYS)
                        && day.shape().end() > now - REACH.toNanos() / 1_000;
                day = day(day.shape().start() - 1)) {
            long[] cuts = cuts(day.shape(), now);
            for (int cut = cuts.length - 1; cut > 0; cut--) {
                bars.add(course.bar(cuts[cut - 1], cuts[cut], Optional.empty()));
            }
        }
        return bars.reversed();
    }

    private static long[] cuts(DayShape day, long now) {
        long open = day.open();
        LongStream cuts = day.end() <= now
                ? LongStream.of(
                        open, open + HALF_HOUR, open + 2 * HALF_HOUR, open + 4 * HALF_HOUR, day.close() - 2 * HALF_HOUR)
                : LongStream.iterate(
                        open,
                        time -> time < now,
                        time -> time + (time + 2 * HALF_HOUR <= now ? HALF_HOUR : (long) MINUTE));
        return LongStream.concat(cuts, LongStream.of(now))
                .map(time -> Math.clamp(time, open, day.close()))
                .sorted()
                .distinct()
                .toArray();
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

    private synchronized PastDay day(long time) {
        while (time < days.firstKey()) {
            DayShape day = DayShape.of(calendar, days.firstKey() - 1);
            PastDay next = days.firstEntry().getValue();
            double minutes = next.minutesBefore() + day.elapsed(day.end()) / MINUTE;
            days.put(
                    day.start(),
                    new PastDay(day, minutes, next.later() + (next.shape().trades() ? 1 : 0)));
        }
        return days.floorEntry(time).getValue();
    }

    /** Converts a time to the clock of the walks: minutes counted backwards, weighted by the pace of the day. */
    private double minutesBefore(long time) {
        PastDay day = day(time);
        return Math.max(0, day.minutesBefore() - day.shape().elapsed(time) / MINUTE);
    }

    /** The prices of one stock, for one request. */
    private final class Course {
        private final PricePath path;
        /** Each price needs the walks at the anchors, and neighbouring bars share their ends. */
        private final Map<Double, Double> known = new HashMap<>();
        /** The sums of the gaps of the last so many trading days. */
        private final List<Double> gaps = new ArrayList<>(List.of(0.0));

        Course(PricePath path) {
            this.path = path;
        }

        /** A cross has the walks of its legs. */
        private double walked(double minutesBefore) {
            Function<String, Double> ofLeg =
                    leg -> Objects.requireNonNull(paths.get(leg)).at(minutesBefore);
            return known.computeIfAbsent(
                    minutesBefore,
                    _ -> path.stock()
                            .cross()
                            .filter(legs ->
                                    legs.base().isPresent() || legs.quote().isPresent())
                            .map(legs -> legs.base().map(ofLeg).orElse(0.0)
                                    - legs.quote().map(ofLeg).orElse(0.0))
                            .orElseGet(() -> path.at(minutesBefore)));
        }

        private double gapsAfter(PastDay day) {
            while (!seamless && gaps.size() <= day.later()) {
                gaps.add(gaps.getLast() + path.gap(gaps.size() - 1));
            }
            return seamless ? 0 : gaps.get(day.later());
        }

        /** @param day that of the time, or the one before if the time is its end */
        private long ticksAt(long time, PastDay day) {
            Long earlier = anchors.floor(time);
            Long later = anchors.higher(time);
            double present = minutesBefore(time);
            double from = minutesBefore(earlier == null ? anchors.first() : earlier);
            double level = walked(from);
            if (earlier != null && later != null) {
                double to = minutesBefore(later);
                level += (walked(to) - level) * (from - present) / (from - to);
            }
            double factor = StrictMath.exp(Math.clamp(walked(present) - level - gapsAfter(day), -10, 10));
            FlowInstrument instrument = path.stock().instrument();
            return instrument.grid().nearest(Math.max(1, Math.round(instrument.referencePrice() * factor)));
        }

        /** @param closing the price at its end, if a real bar has decided that */
        Bar bar(long start, long end, Optional<Long> closing) {
            PastDay first = day(start);
            PastDay last = day(end - 1);
            long from = seamless ? start : Math.max(start, first.shape().open());
            long to = seamless ? end : Math.min(end, last.shape().close());
            long open = ticksAt(from, first);
            long close = closing.orElseGet(() -> ticksAt(to, last));
            LongSummaryStatistics ticks = LongStream.of(open, close).summaryStatistics();
            for (int sample = 1; sample < SAMPLES; sample++) {
                long time = from + (to - from) * sample / SAMPLES;
                ticks.accept(ticksAt(time, day(time)));
            }
            FlowInstrument instrument = path.stock().instrument();
            Bar.Prices range = new Bar.Prices(
                    instrument.price(open),
                    instrument.price(ticks.getMax()),
                    instrument.price(ticks.getMin()),
                    instrument.price(close));
            double direction = (close - open) / (ticks.getMax() - ticks.getMin() + 1.0);
            long volume = instrument.whole(volume(from, to, Math.abs(direction)));
            long bought = Math.round(volume * (0.5 + 0.2 * direction));
            Bar.Totals totals = new Bar.Totals(
                    instrument.quantity(volume),
                    instrument.quantity(bought),
                    instrument.quantity(volume - bought),
                    instrument.quantity(volume).multiply(instrument.price(ticks.getSum() / ticks.getCount())),
                    Math.ceilDiv(volume, path.stock().orderSize()));
            return new Bar(start, end, Optional.of(range), totals);
        }

        /** A bar with a clear direction has more volume, and so has a day that has opened with a large gap. */
        private long volume(long from, long to, double clearness) {
            PastDay day = day(from);
            double gap = Math.abs(path.gap(day.later())) / path.stock().beta();
            double interest = seamless || to > day.shape().end() ? 1 : 0.75 + 45 * gap;
            double orders = 60
                    * (minutesBefore(from) - minutesBefore(to))
                    * path.stock().activity();
            double scatter = Math.clamp(2 / Math.sqrt(orders), 0.2, 0.9);
            double luck = StrictMath.exp(scatter * (path.activity().normal(from) - scatter / 2));
            return 1
                    + Math.round(orders
                            * interest
                            * (0.5 + clearness)
                            * luck
                            * Takers.MEAN_SIZE
                            * path.stock().orderSize());
        }
    }
}
