package dev.bourse.cli.strategy;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Makes the bars of a strategy from trades or from shorter bars. Those of all symbols end together. */
final class StrategyBars {
    private final BarSize size;
    private final TradingCalendar calendar;
    private final Map<String, BarPrices> growing = new TreeMap<>();
    private long start;
    private long end = Long.MAX_VALUE;

    StrategyBars(BarSize size, TradingCalendar calendar) {
        this.size = size;
        this.calendar = calendar;
    }

    /** The first microsecond after the growing bars, or {@link Long#MAX_VALUE} if there is none. */
    long end() {
        return end;
    }

    /** Adds prices of a time in microseconds, which is before {@link #end}. */
    void add(String symbol, long time, BarPrices prices) {
        if (growing.isEmpty()) {
            Interval interval = size.interval(calendar, Instant.ofEpochMilli(Math.floorDiv(time, 1_000)));
            start = interval.start().toEpochMilli() * 1_000;
            end = interval.end().toEpochMilli() * 1_000;
        }
        growing.merge(symbol, prices, BarPrices::then);
    }

    /** Ends the growing bars. */
    void close(StrategyEvents events) {
        growing.forEach((symbol, prices) -> prices.write(events, symbol, start, end));
        growing.clear();
        end = Long.MAX_VALUE;
    }
}
