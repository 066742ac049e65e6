package dev.bourse.market.score;

import dev.bourse.market.bar.RegularHours;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Computes the scorecards of all engines. Each date is reduced to its intraday statistics and its opening prices, so
 * memory holds the minutes of only one date. Times are epoch milliseconds. Used by one thread at a time.
 */
public final class Scorer {
    private static final List<Integer> MINUTE_HORIZONS = List.of(1, 5, 30);
    private static final List<Integer> DAY_HORIZONS = List.of(1, 5, 10);
    private static final long MINUTE = 60_000;

    private final List<ScoredDate> dates = new ArrayList<>();

    /**
     * The scorecard of one class.
     *
     * @param signals the number of signals, including those without a return yet
     * @param from the start of the first signal's minute
     * @param to the start of the latest signal's minute
     * @param horizons shortest first
     */
    public record ClassScore(ScoredClass scored, long signals, long from, long to, List<HorizonScore> horizons) {}

    private static final class ScoredDate {
        private final RegularHours.Day hours;
        private final Map<ScoredClass, LongSummaryStatistics> signalTimes = new HashMap<>();
        private final List<Map<ScoredClass, ReturnSample>> intraday = new ArrayList<>();
        private final ForwardReturns.Step opening = new ForwardReturns.Step(new CrossSection(), new SignalSet());
        private final SignalSet awaitingMinute = new SignalSet();
        private final SignalSet awaitingOpening = new SignalSet();

        ScoredDate(RegularHours.Day hours) {
            this.hours = hours;
        }
    }

    /** Starts a date, which must be later than all finished dates. */
    public DateInput begin(RegularHours.Day hours) {
        return new DateInput(hours);
    }

    /** Forgets the dates that do not end within {@code (from, to]}. The later ones can then be added again. */
    public void retain(long from, long to) {
        dates.removeIf(date -> date.hours.end() <= from || date.hours.end() > to);
    }

    /** Collects the prices and signals of one date, in any order. Instruments are numbered densely from 0. */
    public final class DateInput {
        private final ScoredDate date;
        private final NavigableMap<Integer, CrossSection> prices = new TreeMap<>();
        private final NavigableMap<Integer, SignalSet> signals = new TreeMap<>();

        private DateInput(RegularHours.Day hours) {
            this.date = new ScoredDate(hours);
        }

        /** Sets the first price of the minute that contains the time, adjusted for splits. 0 removes the price. */
        public void open(int instrument, long time, double price) {
            prices.computeIfAbsent(minuteOf(time), absent -> new CrossSection()).put(instrument, price);
        }

        /** Adds {@code count} signals in the minute that contains the time. */
        public void signals(ScoredClass scored, int instrument, long time, long count) {
            signals.computeIfAbsent(minuteOf(time), absent -> new SignalSet()).add(scored, instrument);
            long minute = time - Math.floorMod(time, MINUTE);
            date.signalTimes
                    .computeIfAbsent(scored, absent -> new LongSummaryStatistics())
                    .combine(new LongSummaryStatistics(count, minute, minute, count * minute));
        }

        /** Adds the date to the scorecards. */
        public void finish() {
            if (!dates.isEmpty()) {
                assert dates.getLast().hours.end() <= date.hours.start() : "dates are added in order";
                date.awaitingMinute.addAll(dates.getLast().awaitingMinute);
                date.awaitingOpening.addAll(dates.getLast().awaitingOpening);
            }
            prices.values().removeIf(CrossSection::isEmpty);
            ForwardReturns minutes = new ForwardReturns();
            prices.forEach((minute, opens) -> {
                releaseSignalsBefore(minute);
                minutes.add(minute, new ForwardReturns.Step(opens, date.awaitingMinute.enterAt(opens)));
                if (canOpenSession(minute)) {
                    openSession(opens);
                }
            });
            releaseSignalsBefore(Integer.MAX_VALUE);
            MINUTE_HORIZONS.forEach(horizon -> date.intraday.add(minutes.over(horizon)));
            dates.add(date);
        }

        private void releaseSignalsBefore(int minute) {
            Collection<SignalSet> earlier = signals.headMap(minute).values();
            earlier.forEach(date.awaitingMinute::addAll);
            earlier.forEach(date.awaitingOpening::addAll);
            earlier.clear();
        }

        /** Daily bars are their date's only prices, and their timestamp can be outside the regular session. */
        private boolean canOpenSession(int minute) {
            return prices.size() == 1 || date.hours.isRegular(date.hours.start() + minute * MINUTE, 0);
        }

        private void openSession(CrossSection opens) {
            CrossSection first = new CrossSection();
            opens.instruments()
                    .filter(instrument -> !date.opening.prices().has(instrument))
                    .forEach(instrument -> first.put(instrument, opens.price(instrument)));
            date.opening.prices().putAll(first);
            date.opening.entries().addAll(date.awaitingOpening.enterAt(first));
        }

        private int minuteOf(long time) {
            return (int) ((time - date.hours.start()) / MINUTE);
        }
    }

    /** The scores over all finished dates, sorted by engine, version and class. */
    public List<ClassScore> scores() {
        Map<ScoredClass, LongSummaryStatistics> signalTimes = new TreeMap<>(ScoredClass.ORDER);
        for (ScoredDate date : dates) {
            date.signalTimes.forEach((scored, times) -> signalTimes
                    .computeIfAbsent(scored, absent -> new LongSummaryStatistics())
                    .combine(times));
        }
        Map<String, Map<ScoredClass, ReturnSample>> samples = samplesByHorizon();
        List<ClassScore> scores = new ArrayList<>();
        signalTimes.forEach((scored, times) -> {
            List<HorizonScore> horizons = new ArrayList<>();
            samples.forEach((horizon, byClass) -> horizons.add(
                    byClass.getOrDefault(scored, new ReturnSample()).score(horizon)));
            scores.add(new ClassScore(scored, times.getCount(), times.getMin(), times.getMax(), horizons));
        });
        return scores;
    }

    private Map<String, Map<ScoredClass, ReturnSample>> samplesByHorizon() {
        Map<String, Map<ScoredClass, ReturnSample>> samples = new LinkedHashMap<>();
        for (int index = 0; index < MINUTE_HORIZONS.size(); index++) {
            Map<ScoredClass, ReturnSample> total = new HashMap<>();
            for (ScoredDate date : dates) {
                date.intraday
                        .get(index)
                        .forEach((scored, sample) -> total.computeIfAbsent(scored, absent -> new ReturnSample())
                                .add(sample));
            }
            samples.put(MINUTE_HORIZONS.get(index) + "m", total);
        }
        ForwardReturns days = new ForwardReturns();
        int tradingDay = 0;
        for (ScoredDate date : dates) {
            if (!date.opening.prices().isEmpty()) {
                days.add(tradingDay++, date.opening);
            }
        }
        DAY_HORIZONS.forEach(horizon -> samples.put(horizon + "d", days.over(horizon)));
        return samples;
    }
}
