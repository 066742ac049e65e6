package dev.bourse.web.view;

import dev.bourse.platform.access.FormulaVisibility;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.market.SignalRing;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One browser: what it displays, and which data it has received. It stores versions and numbers instead of queues, so
 * its memory depends on its view only. Used by one thread.
 */
public final class BrowserClient {
    final FrameSink sink;
    final Party party;
    final Supplier<? extends FormulaVisibility> formulas;
    final FrameThrottle throttle;
    final long connectedMillis;

    @Nullable
    PageView view;

    /** The newest view, while it waits for {@link #debtMillis} to fall. */
    @Nullable
    PageView waitingView;

    /** The accumulated cost of recent views in milliseconds. It decreases as time passes. */
    long debtMillis;

    ShownWindow[] windows = {};
    ShownChart[] charts = {};
    ShownScan[] scans = {};
    boolean removed;
    long instrumentsVersion;
    long rowsVersion;
    long summaryVersion;
    long rankingVersion;
    long signalNumber;
    /** The number of signals that the next frame may have, besides those of the client's charts. */
    int signalAllowance;

    BrowserClient(FrameSink sink, Party party, Supplier<? extends FormulaVisibility> formulas, long nowMillis) {
        this.sink = sink;
        this.party = party;
        this.formulas = formulas;
        this.throttle = new FrameThrottle();
        this.connectedMillis = nowMillis;
    }

    /** Like {@link SignalRing#find}, for all instruments with a chart. */
    long findCharted(SignalRing signals, long from, long to) {
        long first = to;
        for (ShownChart shown : charts) {
            if (shown.chart != null) {
                first = signals.find(shown.chart.instrument().id(), from, first);
            }
        }
        return first;
    }

    /** A chart of the view. It has no bars if it is invalid or its symbol is unknown. */
    static final class ShownChart {
        final PageView.ChartView view;
        final @Nullable Chart chart;
        long sentVersion = -1;

        ShownChart(PageView.ChartView view, @Nullable Chart chart) {
            this.view = view;
            this.chart = chart;
        }

        long version() {
            return chart == null ? 0 : chart.version();
        }
    }
}
