package dev.bourse.web.view;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.platform.access.FormulaVisibility;
import dev.bourse.platform.http.limit.FairPool;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.chart.Charts;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.RowQuery;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.market.SignalRing;
import dev.bourse.web.market.SortedRowsCache;
import dev.bourse.web.scan.Scans;
import dev.bourse.web.view.BrowserClient.ShownChart;
import dev.bourse.web.view.FrameSink.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All clients of this process. They form {@link #TURNS} groups that are served in turn, which spreads the work over the
 * frame interval. A client without credit gets the newest values later. Used by one thread, which passes the time of
 * its clock in milliseconds.
 */
public final class BrowserClients {
    /** Number of turns in a frame interval. */
    public static final int TURNS = 10;

    /** Number of signals in the first frame after a client started to display them. */
    private static final int FIRST_SIGNALS = FrameWriter.MAX_SIGNALS;

    /** Signals for a client's list in each frame interval, on average. A faster list cannot be read. */
    private static final int SIGNALS_PER_FRAME = 3;

    /** The cost of a sort or a chart that no other client has. */
    private static final long COST_MILLIS = 100;

    private static final long MAX_DEBT_MILLIS = 4_000;

    /**
     * The limit of distinct sorted lists for all clients. Each is sorted repeatedly, on the thread that also forwards
     * orders.
     */
    private static final int MAX_SORTS = 2_000;
    /** One address may use at most a tenth of the sorted lists. */
    private static final int PARTS_OF_SORTS = 10;
    /** One address may use at most a quarter of the charts. */
    private static final int PARTS_OF_CHARTS = 4;

    private final MarketView market;
    private final SignalLog signals;
    private final SortedRowsCache sortedRowsCache;
    private final Charts charts;
    private final Scans scans;
    private final Timing timing;
    private final FrameWriter writer;
    private final List<List<BrowserClient>> groups =
            Stream.<List<BrowserClient>>generate(ArrayList::new).limit(TURNS).toList();
    private final FairPool sortPlaces =
            new FairPool("sorted lists", FairPool.Shares.inParts(MAX_SORTS, PARTS_OF_SORTS));
    private final FairPool chartPlaces;
    /** Each chart and each sorted list counts for the party that asked for it first. */
    private final Map<Object, FairPool.Place> places = new HashMap<>();

    private long lastTurn;
    private Runnable connected = () -> {};

    /** @param maxCharts different charts of all clients */
    public BrowserClients(
            MarketView market,
            SignalLog signals,
            SortedRowsCache sortedRowsCache,
            Charts charts,
            int maxCharts,
            Timing timing) {
        this.market = market;
        this.signals = signals;
        this.sortedRowsCache = sortedRowsCache;
        this.charts = charts;
        this.scans = new Scans(market);
        this.timing = timing;
        chartPlaces = new FairPool("distinct charts", FairPool.Shares.inParts(maxCharts, PARTS_OF_CHARTS));
        this.writer = new FrameWriter(market, signals);
    }

    /**
     * The time limits for clients in milliseconds.
     *
     * @param frame usual time between two frames
     * @param heartbeat longest time between two frames
     * @param timeout time after which a client is disconnected if it does not acknowledge a frame, or does not send its
     *     first view
     * @param calendar the hours in which ticks are expected. Empty in a sandbox, whose feed is never delayed
     */
    public record Timing(long frame, long heartbeat, long timeout, Optional<TradingCalendar> calendar) {}

    /** The scans of the clients, with which alerts share their results and their allowance. */
    public Scans scans() {
        return scans;
    }

    /** Sets what runs when a client has been added. */
    public void onConnect(Runnable action) {
        connected = action;
    }

    /** Adds a client. It gets frames after its first view. */
    public BrowserClient connect(
            FrameSink sink, Party party, Supplier<? extends FormulaVisibility> formulas, long nowMillis) {
        BrowserClient client = new BrowserClient(sink, party, formulas, nowMillis);
        Collections.min(groups, Comparator.comparingInt(List::size)).add(client);
        connected.run();
        return client;
    }

    /**
     * Changes the view of a client. Windows and charts that keep their ids continue with what they have received. If
     * the client has caused many new sorts and charts, the view waits.
     */
    public void view(BrowserClient client, PageView view, long nowMillis) {
        if (client.removed) {
            return;
        }
        if (client.debtMillis > MAX_DEBT_MILLIS) {
            client.waitingView = view;
        } else {
            client.waitingView = null;
            show(client, view, nowMillis);
        }
    }

    private void show(BrowserClient client, PageView view, long nowMillis) {
        if (!reserveSorts(client, view)) {
            disconnect(client);
            client.sink.close(Reason.TOO_MANY_SORTS);
            return;
        }
        int shared = sortedRowsCache.size() + charts.size();
        ShownWindow[] windows = view.windows().stream()
                .map(window -> acquire(client, window, nowMillis))
                .toArray(ShownWindow[]::new);
        ShownChart[] shownCharts =
                view.charts().stream().map(chart -> acquire(client, chart)).toArray(ShownChart[]::new);
        client.debtMillis += COST_MILLIS * (sortedRowsCache.size() + charts.size() - shared);
        ShownScan[] shownScans =
                view.scans().stream().map(scan -> acquire(client, scan)).toArray(ShownScan[]::new);
        release(client);
        PageView before = client.view;
        if (before == null || !before.signals() || before.neutral() != view.neutral()) {
            SignalRing ring = signals.ring(view.neutral());
            client.signalNumber = Math.max(ring.oldest(), ring.next() - FIRST_SIGNALS);
            client.signalAllowance = FIRST_SIGNALS;
        }
        if (before == null || !before.summary()) {
            client.summaryVersion = -1;
        }
        if (before == null || !before.strongest()) {
            client.rankingVersion = -1;
        }
        client.view = view;
        client.windows = windows;
        client.charts = shownCharts;
        client.scans = shownScans;
        client.instrumentsVersion = market.instrumentsVersion();
    }

    /** Reserves capacity for each new sorted list. If one is refused, nothing is reserved. */
    private boolean reserveSorts(BrowserClient client, PageView view) {
        Map<RowQuery, FairPool.Place> taken = new HashMap<>();
        try {
            for (PageView.Window window : view.windows()) {
                if (window instanceof PageView.Range range && !sortedRowsCache.has(range.query())) {
                    taken.computeIfAbsent(range.query(), query -> sortPlaces.take(client.party));
                }
            }
        } catch (Problem full) {
            taken.values().forEach(FairPool.Place::close);
            return false;
        }
        places.putAll(taken);
        return true;
    }

    /** Handles an acknowledgement as {@link FrameThrottle#acknowledge} does. */
    public void acknowledge(BrowserClient client, long sequence, long nowMillis) {
        client.throttle.acknowledge(sequence, nowMillis);
    }

    /** Removes a client. A second call has no effect. */
    public void disconnect(BrowserClient client) {
        for (List<BrowserClient> group : groups) {
            if (group.remove(client)) {
                client.removed = true;
                release(client);
                client.view = null;
                client.waitingView = null;
                return;
            }
        }
    }

    public int size() {
        return groups.stream().mapToInt(List::size).sum();
    }

    /** Serves the groups whose turn has come since the last call. Call it {@link #TURNS} times in each interval. */
    public void tick(long nowMillis, long timeOfDayMillis) {
        timing.calendar().ifPresent(calendar -> market.refresh(calendar, nowMillis, timeOfDayMillis));
        writer.refresh(nowMillis, timeOfDayMillis);
        long current = nowMillis * TURNS / timing.frame();
        for (long turn = Math.max(lastTurn, current - TURNS) + 1; turn <= current; turn++) {
            // A copy, because a client whose socket fails is removed at once.
            for (BrowserClient client : groups.get(Math.floorMod(turn, TURNS)).toArray(BrowserClient[]::new)) {
                serve(client, nowMillis);
            }
        }
        lastTurn = current;
        scans.work(nowMillis);
    }

    private void serve(BrowserClient client, long nowMillis) {
        client.debtMillis = Math.max(0, client.debtMillis - timing.frame());
        client.signalAllowance = Math.min(FrameWriter.MAX_SIGNALS, client.signalAllowance + SIGNALS_PER_FRAME);
        if (client.waitingView != null) {
            view(client, client.waitingView, nowMillis);
        }
        PageView view = client.view;
        if (client.removed) {
            return;
        }
        if (view == null) {
            closeAfterTimeout(client, nowMillis - client.connectedMillis, Reason.NEVER_VIEWED);
            return;
        }
        if (client.instrumentsVersion != market.instrumentsVersion()) {
            show(client, view, nowMillis);
        }
        for (ShownWindow window : client.windows) {
            if (window.sorted != null) {
                sortedRowsCache.refresh(window.sorted, nowMillis);
            }
        }
        for (ShownScan shown : client.scans) {
            if (shown.scan != null) {
                scans.request(shown.scan, client.party, nowMillis);
            }
        }
        if (!writer.hasNewData(client, view) && !client.throttle.isIdleFor(nowMillis, timing.heartbeat())) {
            return;
        }
        if (client.throttle.hasCredit() && client.sink.hasRoom()) {
            writer.send(client, view, nowMillis, !market.cadence().isDelayed());
        } else {
            client.sink.delayed();
            closeAfterTimeout(client, client.throttle.delay(nowMillis), Reason.NEVER_ACKNOWLEDGED);
        }
    }

    private void closeAfterTimeout(BrowserClient client, long waitedMillis, Reason reason) {
        if (waitedMillis >= timing.timeout()) {
            disconnect(client);
            client.sink.close(reason);
        }
    }

    private ShownWindow acquire(BrowserClient client, PageView.Window view, long nowMillis) {
        ShownWindow window = new ShownWindow(
                view, view instanceof PageView.Range range ? sortedRowsCache.acquire(range.query(), nowMillis) : null);
        for (ShownWindow before : client.windows) {
            // Slots and decimals are valid for one version of the instruments.
            if (before.view.id() == view.id() && client.instrumentsVersion == market.instrumentsVersion()) {
                window.continueFrom(before);
            }
        }
        return window;
    }

    private ShownChart acquire(BrowserClient client, PageView.ChartView view) {
        ShownChart shown =
                view instanceof PageView.Bars bars ? acquire(client.party, bars) : new ShownChart(view, null);
        for (ShownChart before : client.charts) {
            if (before.view.equals(view) && before.chart == shown.chart) {
                shown.sentVersion = before.sentVersion;
            }
        }
        return shown;
    }

    private ShownChart acquire(Party party, PageView.Bars bars) {
        int slot = market.instruments().slot(bars.symbol());
        if (slot < 0) {
            return new ShownChart(bars, null);
        }
        Instrument instrument = market.instruments().instrument(slot);
        if (charts.has(instrument, bars.period(), bars.indicators())) {
            return new ShownChart(bars, charts.acquire(instrument, bars.period(), bars.indicators()));
        }
        try {
            FairPool.Place place = chartPlaces.take(party);
            Chart chart = charts.acquire(instrument, bars.period(), bars.indicators());
            places.put(chart, place);
            return new ShownChart(bars, chart);
        } catch (Problem full) {
            return new ShownChart(new PageView.InvalidChart(bars.id(), full.detail()), null);
        }
    }

    private ShownScan acquire(BrowserClient client, PageView.ScanView view) {
        try {
            ShownScan shown = new ShownScan(view, scans.acquire(view.query(), client.party), "");
            for (ShownScan before : client.scans) {
                if (before.view.equals(view) && before.scan == shown.scan) {
                    shown.sentVersion = before.sentVersion;
                }
            }
            return shown;
        } catch (Problem full) {
            return new ShownScan(view, null, full.detail());
        }
    }

    private void release(BrowserClient client) {
        for (ShownScan shown : client.scans) {
            if (shown.scan != null) {
                scans.release(shown.scan);
            }
        }
        for (ShownWindow window : client.windows) {
            if (window.sorted != null && sortedRowsCache.release(window.sorted)) {
                free(window.sorted.query());
            }
        }
        for (ShownChart shown : client.charts) {
            if (shown.chart != null && charts.release(shown.chart)) {
                free(shown.chart);
            }
        }
    }

    private void free(Object shared) {
        Objects.requireNonNull(places.remove(shared)).close();
    }
}
