package dev.bourse.state.bar;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.TickFlags;
import java.util.List;
import java.util.Objects;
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
        if ((trade.flags() & TickFlags.CORRECTION) == 0
                && !isClosedAt(time)
                && !open.isEmpty()
                && intervals.end() > open.getLast().start - latenessMillis) {
            // Trades within the lateness can still reach this bar, so it must be open.
            add(time, trade.price(), trade.size(), trade.flags());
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

    /** Adds a vendor's bar to the bar that contains its last millisecond. */
    void merge(MutableBar part) {
        MutableBar bar = newest;
        if (bar == null || part.end <= bar.start || part.end > bar.end) {
            bar = barAt(part.end - 1);
        }
        if (bar != null) {
            bar.merge(part);
        }
    }

    /** Recomputes the latest bar from daily bars, after an official one has replaced the last of them. */
    void restate(List<MutableBar> days, long keptFrom) {
        MutableBar bar = Objects.requireNonNull(barAt(days.getLast().end - 1));
        if (bar.start * 1_000 >= keptFrom) {
            bar.reset(bar.start, bar.end);
            days.stream().filter(day -> day.start >= bar.start).forEach(bar::merge);
        } else {
            bar.add(days.getLast());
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
