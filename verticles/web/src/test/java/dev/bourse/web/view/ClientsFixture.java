package dev.bourse.web.view;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.web.StateBatches;
import dev.bourse.web.chart.Chart;
import dev.bourse.web.chart.Charts;
import dev.bourse.web.market.ConflatingBuffer;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.RowQuery;
import dev.bourse.web.market.SignalLog;
import dev.bourse.web.market.Sort;
import dev.bourse.web.market.SortedRowsCache;
import dev.bourse.web.view.FrameSink.Reason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;

/** Clients of a market with 5,000 instruments, on a virtual clock. */
abstract class ClientsFixture {
    static final int MAX_CHARTS = 400;
    static final PageView.ChartView CHART = new PageView.Bars(7, "S00001", BarSize.MINUTE, List.of());

    final MarketView market = new MarketView();
    final SignalLog log = new SignalLog();
    final ConflatingBuffer updates = new ConflatingBuffer();
    /** The party of the next client. */
    Party party = Party.of(Address.parse("192.0.2.1"));

    final Charts charts = new Charts(market, 1_000);
    final SortedRowsCache cache = new SortedRowsCache(market, 1_000);
    final BrowserClients clients = new BrowserClients(
            market,
            log,
            cache,
            charts,
            MAX_CHARTS,
            new BrowserClients.Timing(100, 1_000, 30_000, Optional.of(TradingCalendar.of(TradingCalendar.CONTINUOUS))));
    long now;

    @BeforeEach
    void fiveThousandInstruments() {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(5_000)), market, log);
    }

    BrowserClient connect(PageView view) {
        BrowserClient client = clients.connect(new RecordingSink(), party, () -> FormulaFilter.SHOW_ALL, now);
        clients.view(client, view, now);
        return client;
    }

    Chart chartOf(BrowserClient client) {
        return Objects.requireNonNull(client.charts[0].chart);
    }

    static PageView rows(int offset, int limit) {
        return new PageView(List.of(range(offset, limit)), List.of(), false, false);
    }

    static PageView.Window range(int offset, int limit) {
        return new PageView.Range(1, new RowQuery("", Sort.SYMBOL, false), offset, limit);
    }

    static PageView charts(boolean signals, PageView.ChartView... shown) {
        return new PageView(List.of(), List.of(shown), signals, false);
    }

    void states(StateBatches states) {
        updates.live(states.batch(), now);
    }

    void tickAt(long time) {
        now = time;
        updates.drainTo(market, log);
        clients.tick(now, now);
    }

    void acknowledgeAll(BrowserClient client) {
        if (sink(client).sent > 0) {
            clients.acknowledge(client, sink(client).sent, now);
        }
    }

    static RecordingSink sink(BrowserClient client) {
        return (RecordingSink) client.sink;
    }

    static final class RecordingSink implements FrameSink {
        final List<String> frames = new ArrayList<>();
        final List<Reason> closed = new ArrayList<>();
        int sent;
        int delayed;
        boolean full;
        long ingested = -1;

        List<String> take() {
            List<String> taken = List.copyOf(frames);
            frames.clear();
            return taken;
        }

        @Override
        public boolean hasRoom() {
            return !full;
        }

        @Override
        public void frame(byte[] json, int length, long ingestedNanos) {
            frames.add(new String(json, 0, length, StandardCharsets.US_ASCII));
            sent++;
            ingested = ingestedNanos;
        }

        @Override
        public void delayed() {
            delayed++;
        }

        @Override
        public void close(Reason reason) {
            closed.add(reason);
        }
    }
}
