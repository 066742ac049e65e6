package dev.bourse.state.bar;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.message.Scale;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Bars over the intervals of a calendar. An interval without ticks has no bar. A bar stays open for the lateness after
 * its end, so a late tick counts as if it had come in time.
 */
final class TimeBars extends BarSeries {
    private final MarketCalendar.Intervals intervals;
    private final long latenessMillis;
    private @Nullable MutableBar newest;

    TimeBars(BarSize size, BarRules rules, Scale scale, MarketCalendar calendar, long latenessMillis) {
        super(size, rules, scale);
        this.intervals = calendar.of(size);
        this.latenessMillis = latenessMillis;
    }

    @Override
    void add(long time, long price, long tickSize, int flags) {
        MutableBar bar = newest;
        if (bar == null || time < bar.start || time >= bar.end) {
            if (isClosedAt(time)) {
                // The lateness was shorter before a restart.
                insert(new ScaledTrade(time, price, tickSize, flags), (range, from, until) -> false);
                return;
            }
            bar = barAt(time);
        }
        if (bar != null) {
            bar.add(time, price, tickSize, flags);
        }
    }

    /** Creates the bar if it is missing, because the cancel before this correction may have removed it. */
    @Override
    void insert(ScaledTrade trade, KnownPrices keptTrades) {
        long time = trade.time();
        if (time >= (open.isEmpty() ? newestEnd() : open.getFirst().start)) {
            add(time, trade.price(), trade.size(), trade.flags());
            completedBarsChanged();
            return;
        }
        long start = intervals.start(time);
        if (time < start || time >= intervals.end() || start * 1_000 < keptFrom()) {
            return;
        }
        List<MutableBar> bars = unpack();
        int index = (int) bars.stream().filter(bar -> bar.start < start).count();
        if (index == bars.size() || bars.get(index).start != start) {
            bars.add(index, new MutableBar());
            bars.get(index).reset(start, intervals.end());
        }
        bars.get(index).insert(trade, keptTrades, intervals.end());
        replace(bars, scale());
    }

    /**
     * Extends this series with the later kept bars of another one, if each of them lies within one bar of this size.
     * Returns whether they do.
     */
    boolean fillFrom(TimeBars parts) {
        List<MutableBar> bars = parts.unpack();
        if (!(size().equals(parts.size()) || size().isMultipleOf(parts.size()))
                || bars.stream().anyMatch(bar -> startAt(bar.start) != startAt(bar.end - 1))) {
            return false;
        }
        long from = Math.max(parts.keptFrom(), newestEnd() * 1_000);
        // Skips a bar whose first parts were evicted, because it would be wrong.
        bars.stream()
                .filter(part -> intervals.start(part.start) * 1_000 >= from)
                .forEach(this::append);
        return true;
    }

    /** Adds a part of the latest bar, or of a later one. */
    void append(MutableBar part) {
        MutableBar bar = barAt(part.start);
        if (bar != null) {
            bar.merge(part);
        }
    }

    /**
     * Merges imported bars, and recomputes the indicators. An imported bar replaces one of an earlier import, and a
     * live one that has less volume, because the feed missed part of it.
     *
     * @param joined bars that replace those of both series
     */
    void adopt(TimeBars past, List<MutableBar> joined, long firstLiveTrade) {
        TreeMap<Long, MutableBar> bars = new TreeMap<>();
        unpack().forEach(bar -> bars.put(bar.start, bar));
        long forming = newest == null || newest.end <= firstLiveTrade ? Long.MAX_VALUE : newest.start;
        for (MutableBar bar : past.unpack()) {
            bars.merge(
                    bar.start,
                    bar,
                    (own, imported) ->
                            own.end <= firstLiveTrade || (own.start < forming && imported.hasMoreVolumeThan(own))
                                    ? imported
                                    : own);
        }
        joined.forEach(bar -> bars.put(bar.start, bar));
        // Indicators continue from the evicted bars of whichever series reaches back further without a gap.
        restartAfter(past.keptFrom() > Long.MIN_VALUE && keptFrom() <= past.newestEnd() * 1_000 ? past : this);
        for (MutableBar part : bars.values()) {
            if (part.start * 1_000 >= keptFrom()) {
                append(part);
            }
        }
    }

    private long startAt(long time) {
        long start = intervals.start(time);
        return time >= start && time < intervals.end() ? start : Long.MIN_VALUE;
    }

    /**
     * Narrows the interval of another bar to its overlap with the newest open bar. Without an open bar, it becomes
     * empty.
     */
    void narrowToNewest(MutableBar other) {
        MutableBar bar = newest;
        other.start = Math.max(other.start, bar == null ? Long.MAX_VALUE : bar.start);
        other.end = Math.min(other.end, bar == null ? 0 : bar.end);
    }

    /** Finds or opens the bar of a time. A series of sessions has none outside the regular hours. */
    private @Nullable MutableBar barAt(long time) {
        while (!open.isEmpty() && open.getFirst().end <= time - latenessMillis) {
            closeOldest();
        }
        long start = intervals.start(time);
        MutableBar bar = null;
        if (time >= start && time < intervals.end()) {
            int index = open.size();
            while (index > 0 && open.get(index - 1).start >= start) {
                index--;
            }
            boolean exists = index < open.size() && open.get(index).start == start;
            bar = exists ? open.get(index) : openBar(index, start, intervals.end());
            completedBarsChanged();
        }
        replaced();
        return bar;
    }

    @Override
    void replaced() {
        newest = open.isEmpty() ? null : open.getLast();
    }
}
