package dev.bourse.state.bar;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarJoin;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Scale;
import java.util.ArrayList;
import java.util.List;

/**
 * A copy of an instrument's kept bars that another thread can decode. Immutable.
 *
 * @param sources the series that bars of this size can be joined from, longest first
 * @param now the millisecond up to which bars are complete
 */
public record BarSnapshot(
        BarSize size, Scale scale, TradingCalendar calendar, List<Source> sources, Revision revision, long now) {

    /** Counts the changes of the sources: those of closed bars, and all others. */
    public record Revision(long rewrites, long changes) {}

    record Source(BarSize size, ClosedBars closed, List<Bar> open, long keptFrom) {}

    /**
     * Bars, oldest first. Times are microseconds.
     *
     * @param keptFrom bars that start earlier were evicted
     * @param closedUntil bars that end by then change only with a rewrite
     */
    record Tail(List<Bar> bars, long keptFrom, long closedUntil) {}

    /** The bars that start at this microsecond or later. */
    Tail since(long from) {
        for (Source source : sources) {
            List<Bar> bars = decode(source, from);
            if (!source.size().equals(size)) {
                BarJoin join = new BarJoin(calendar, size);
                bars.forEach(join::add);
                if (!join.isExact()) {
                    continue;
                }
                bars = join.newest(Integer.MAX_VALUE, Math.max(from, source.keptFrom()));
            }
            return new Tail(bars, source.keptFrom(), source.closed().newestEnd() * 1_000);
        }
        return new Tail(List.of(), Long.MIN_VALUE, 0);
    }

    private List<Bar> decode(Source source, long from) {
        List<Bar> bars = new ArrayList<>();
        ClosedBars.Cursor cursor = source.closed().cursor();
        MutableBar bar = new MutableBar();
        while (cursor.next(bar)) {
            if (bar.start * 1_000 >= from) {
                bars.add(bar.toBar(bar.start * 1_000, scale));
            }
        }
        source.open().stream().filter(open -> open.start() >= from).forEach(bars::add);
        return bars;
    }
}
