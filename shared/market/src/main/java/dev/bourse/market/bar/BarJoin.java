package dev.bourse.market.bar;

import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingCalendar;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Joins bars of time to longer ones. Used by one thread. */
public final class BarJoin {
    private final TradingCalendar calendar;
    private final BarSize size;
    private final List<Bar> joined = new ArrayList<>();
    private boolean exact = true;

    /** Joins to bars of this size. */
    public BarJoin(TradingCalendar calendar, BarSize size) {
        this.calendar = calendar;
        this.size = size;
    }

    /** Adds a bar that is newer than all others. */
    public void add(Bar part) {
        if (!joined.isEmpty() && part.end() <= joined.getLast().end()) {
            Bar bar = joined.removeLast();
            Optional<Bar.Prices> prices = bar.prices()
                    .map(earlier -> part.prices().map(earlier::followedBy).orElse(earlier))
                    .or(part::prices);
            joined.add(new Bar(bar.start(), bar.end(), prices, bar.totals().plus(part.totals())));
            return;
        }
        Interval interval = size.interval(calendar, Instant.ofEpochMilli(part.start() / 1_000));
        long start = interval.start().toEpochMilli() * 1_000;
        long end = interval.end().toEpochMilli() * 1_000;
        if (part.start() >= start && part.end() <= end) {
            joined.add(new Bar(start, end, part.prices(), part.totals()));
        } else if (part.start() < end && part.end() > start) {
            exact = false;
        }
    }

    /** False if an added bar crossed the boundary of a longer bar. The result must not be used then. */
    public boolean isExact() {
        return exact;
    }

    /**
     * The newest {@code limit} complete bars, oldest first.
     *
     * @param completeFrom no part is missing from this microsecond on
     */
    public List<Bar> newest(int limit, long completeFrom) {
        return joined.stream()
                .skip(Math.max(0, joined.size() - limit))
                .filter(bar -> bar.start() >= completeFrom)
                .toList();
    }
}
