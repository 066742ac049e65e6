package dev.bourse.standalone.analyse;

import dev.bourse.data.record.TickSink;
import dev.bourse.shared.calendar.TradingCalendar;
import dev.bourse.shared.instrument.Instrument;
import dev.bourse.shared.instrument.Universe;
import dev.bourse.state.derived.ClosingPrices;
import dev.bourse.state.derived.DerivedTopics;
import dev.bourse.state.derived.TopicCalculator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The ticks of derived topics between those of a file. There are none if the index is the only topic. */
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
            TradingCalendar calendar,
            Universe universe,
            List<ClosingPrices> closes,
            TickSink sink) {
        this.topics = topics;
        this.symbols = topics.symbols();
        this.firstId =
                universe.instruments().stream().mapToInt(Instrument::id).max().orElse(0) + 1;
        this.closes = closes;
        this.sink = sink;
        this.calculator = new TopicCalculator(calendar, reasons::put);
        if (symbols.size() > 1) {
            closes.forEach(partition -> partition.interval(topics.intervalMillis()));
            intervalEnd = Long.MIN_VALUE;
        }
    }

    Instrument instrument(int id) {
        return DerivedTopics.instrument(symbols.get(id - firstId)).withId(id);
    }

    /** The file has reached this time. Passes on the ticks of the intervals that have ended. */
    void advance(long time) {
        if (time >= intervalEnd) {
            intervalEnd = (Math.floorDiv(time, topics.intervalMillis()) + 1) * topics.intervalMillis();
            publishUntil(time);
        }
    }

    /** Ends the last interval. Returns the topics that never had a value, each with the reason. */
    Map<String, String> finish() {
        publishUntil(intervalEnd);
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
