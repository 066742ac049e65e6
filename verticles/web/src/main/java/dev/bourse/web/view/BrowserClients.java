package dev.bourse.web.view;

import dev.bourse.shared.instrument.Instrument;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.chart.Charts;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.market.SortedRows;
import dev.bourse.web.market.SortedRowsCache;
import dev.bourse.web.view.FrameSink.Reason;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * All clients of this process. {@link #tick} sends each client the frame that is due, if the client has credit. A
 * client without credit gets the newest values later. Used by one thread, which passes the time of its clock in
 * milliseconds.
 */
public final class BrowserClients {
    /** Number of signals in the first frame after a client started to display them. */
    private static final int FIRST_SIGNALS = FrameWriter.MAX_SIGNALS;

    private final MarketView market;
    private final SignalLog signals;
    private final SortedRowsCache sortedRowsCache;
    private final Charts charts;
    private final Timing timing;
    private final FrameWriter writer;
    private final Set<BrowserClient> clients = new LinkedHashSet<>();

    public BrowserClients(
            MarketView market, SignalLog signals, SortedRowsCache sortedRowsCache, Charts charts, Timing timing) {
        this.market = market;
        this.signals = signals;
        this.sortedRowsCache = sortedRowsCache;
        this.charts = charts;
        this.timing = timing;
        this.writer = new FrameWriter(market, signals);
    }

    /**
     * The time limits for clients in milliseconds.
     *
     * @param frame shortest time between two frames
     * @param heartbeat longest time between two frames
     * @param timeout time after which a client is disconnected if it does not acknowledge a frame, or does not send its
     *     first view
     * @param stale time without ticks after which frames are marked as not live
     */
    public record Timing(long frame, long heartbeat, long timeout, long stale) {}

    /** Adds a client. It gets frames after its first view. */
    public BrowserClient connect(long nowMillis) {
        BrowserClient client = new BrowserClient(new FrameThrottle(timing.frame(), nowMillis), nowMillis);
        clients.add(client);
        return client;
    }

    /**
     * Changes the view of a client.
     *
     * @return number of rows that match its search
     * @throws IllegalArgumentException with the field, its value and the allowed values. The client keeps its previous
     *     view then
     */
    public int view(BrowserClient client, PageView view, long nowMillis) {
        Instrument charted = charted(view);
        PageView.ChartView drawn = view.chart();
        Chart chart =
                charted == null || drawn == null ? null : charts.acquire(charted, drawn.period(), drawn.indicators());
        SortedRows sortedRows = sortedRowsCache.acquire(view.query(), nowMillis);
        SortedRows formerSortedRows = client.sortedRows();
        Chart formerChart = client.chart();
        client.show(view, sortedRows, chart, signals, FIRST_SIGNALS);
        release(formerSortedRows, formerChart);
        return sortedRows.count();
    }

    /** Handles an acknowledgement as {@link FrameThrottle#acknowledge} does. */
    public void acknowledge(BrowserClient client, long sequence, long nowMillis) {
        client.throttle().acknowledge(sequence, nowMillis);
    }

    /** Removes a client. A second call has no effect. */
    public void disconnect(BrowserClient client) {
        if (clients.remove(client)) {
            release(client.sortedRows(), client.chart());
        }
    }

    public int size() {
        return clients.size();
    }

    /** Sends the frames that are due. Call it several times in each frame interval. */
    public void tick(long nowMillis, FrameSink sink) {
        List<BrowserClient> silent = new ArrayList<>(0);
        for (BrowserClient client : clients) {
            if (!serve(client, nowMillis, sink)) {
                silent.add(client);
            }
        }
        for (BrowserClient client : silent) {
            disconnect(client);
            sink.close(client, client.view() == null ? Reason.NEVER_VIEWED : Reason.NEVER_ACKNOWLEDGED);
        }
    }

    /**
     * Sends the client's frame if it is due.
     *
     * @return false if the client must be disconnected
     */
    private boolean serve(BrowserClient client, long nowMillis, FrameSink sink) {
        SortedRows sortedRows = client.sortedRows();
        if (sortedRows == null) {
            return nowMillis - client.connectedMillis() < timing.timeout();
        }
        FrameThrottle throttle = client.throttle();
        if (!throttle.isDue(nowMillis)) {
            return true;
        }
        sortedRowsCache.refresh(sortedRows, nowMillis);
        if (!client.hasNewData(market, signals) && !throttle.isIdleFor(nowMillis, timing.heartbeat())) {
            return true;
        }
        if (!throttle.hasCredit() || !sink.hasRoom(client)) {
            if (throttle.delay(nowMillis)) {
                sink.delayed(client);
            }
            return throttle.delayMillis(nowMillis) < timing.timeout();
        }
        boolean live = Math.abs(nowMillis - market.lastTickMillis()) <= timing.stale();
        CharSequence frame = writer.write(client, nowMillis, live);
        sink.frame(client, frame, writer.ingestedNanos());
        return true;
    }

    private @Nullable Instrument charted(PageView view) {
        PageView.ChartView wanted = view.chart();
        if (wanted == null) {
            return null;
        }
        int slot = market.instruments().slot(wanted.symbol());
        if (slot < 0) {
            throw new IllegalArgumentException(
                    "chart.symbol: '" + wanted.symbol() + "' is not allowed; allowed is the symbol of an instrument");
        }
        return market.instruments().instrument(slot);
    }

    private void release(@Nullable SortedRows sortedRows, @Nullable Chart chart) {
        if (sortedRows != null) {
            sortedRowsCache.release(sortedRows);
        }
        if (chart != null) {
            charts.release(chart);
        }
    }
}
