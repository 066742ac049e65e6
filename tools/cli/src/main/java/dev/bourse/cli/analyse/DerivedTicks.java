package dev.bourse.cli.analyse;

import dev.bourse.files.record.TickSink;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.state.derived.ClosingPrices;
import dev.bourse.state.derived.DerivedTopics;
import dev.bourse.state.derived.TopicCalculator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Computes the ticks of derived topics between the ticks of a file. If the index is the only topic, it is computed only
 * when needed.
 */
final class DerivedTicks {
    private final DerivedTopics topics;
    private final List<String> symbols;
    private final int firstId;
    private final List<ClosingPrices> closes;
    private final TickSink sink;
    private final TopicCalculator calculator;
    private final Map<String, String> reasons = new TreeMap<>();
    private final Set<String> published = new HashSet<>();
    private long intervalEnd = Long.MAX_VALUE;

    /** @param universe the instruments of the file. The topics get the ids after them */
    DerivedTicks(
            DerivedTopics topics,
            boolean needsIndex,
            TradingCalendar calendar,
            Universe universe,
            List<ClosingPrices> closes,
            TickSink sink) {
        this.topics = topics;
        this.symbols = needsIndex || topics.symbols().size() > 1 ? topics.symbols() : List.of();
        this.firstId =
                universe.instruments().stream().mapToInt(Instrument::id).max().orElse(0) + 1;
        this.closes = closes;
        this.sink = sink;
        this.calculator = new TopicCalculator(calendar, reasons::put);
        if (!symbols.isEmpty()) {
            closes.forEach(partition -> partition.interval(topics.intervalMillis()));
        }
    }

    boolean isEmpty() {
        return symbols.isEmpty();
    }

    List<Instrument> instruments() {
        return IntStream.range(0, symbols.size())
                .mapToObj(index -> DerivedTopics.instrument(symbols.get(index)).withId(firstId + index))
                .toList();
    }

    /** Notes the time of a tick in the file. All intervals that ended before it have been published. */
    void note(long time) {
        if (intervalEnd == Long.MAX_VALUE && !symbols.isEmpty()) {
            intervalEnd = (Math.floorDiv(time, topics.intervalMillis()) + 1) * topics.intervalMillis();
        }
    }

    /** The end of the unpublished interval that has ticks, or {@code Long.MAX_VALUE} if there is none. */
    long nextClose() {
        return intervalEnd;
    }

    /** Passes on the ticks of that interval. */
    void close() {
        long end = intervalEnd;
        intervalEnd = Long.MAX_VALUE;
        publishUntil(end);
    }

    /** The topics that never had a value, each with the reason. */
    Map<String, String> undefined() {
        reasons.keySet().removeAll(published);
        return reasons;
    }

    private void publishUntil(long time) {
        for (TopicCalculator.DerivedTick tick : calculator.calculateUntil(time, topics, closes)) {
            published.add(tick.symbol());
            sink.tick(firstId + symbols.indexOf(tick.symbol()), tick.time(), tick.price(), 0, tick.flags());
        }
    }
}
