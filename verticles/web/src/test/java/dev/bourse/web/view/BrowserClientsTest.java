package dev.bourse.web.view;

import static dev.bourse.web.StateBatches.bar;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.shared.bar.BarSize;
import dev.bourse.shared.message.Signal;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** D1 and D3: a client gets the data of its view, as fast as it can process them. */
class BrowserClientsTest {
    private static final PageView.ChartView CHART = new PageView.ChartView("S00001", BarSize.MINUTE, List.of());

    private final MarketView market = new MarketView();
    private final SignalLog log = new SignalLog();
    private final ConflatingBuffer updates = new ConflatingBuffer();
    private final Charts charts = new Charts(market, 1_000);
    private final SortedRowsCache cache = new SortedRowsCache(market, 1_000);
    private final BrowserClients clients =
            new BrowserClients(market, log, cache, charts, new BrowserClients.Timing(100, 1_000, 30_000, 5_000));
    private final RecordingSink sink = new RecordingSink();
    private long now;

    @BeforeEach
    void fiveThousandInstruments() {
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(5_000)), market, log);
    }

    @Test
    void theFirstFrameIsCompleteAndLaterOnesContainOnlyChanges() {
        states(new StateBatches().state(0, 1, 50, 10_100).state(2, 3, 60, 9_900).state(4_000, 1, 60, 9_900));
        BrowserClient client = connect(rows(0, 3));
        tickAt(100);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":1,"time":100,"skipped":0,"live":true,"total":5000,\
            "window":{"offset":0,"instruments":[[0,"S00000",2,0],[1,"S00001",2,0],[2,"S00002",2,0]]},\
            "rows":[[0,50,10100,10000,10100,10000,10,10100,1,null],[2,60,9900,10000,10000,9900,30,9900,3,null]]}\
            """);
        states(new StateBatches().state(1, 1, 70, 10_001).state(4_000, 2, 70, 9_901));
        tickAt(200);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":true,\
            "rows":[[1,70,10001,10000,10001,10000,10,10001,1,null]]}\
            """);
    }

    @Test
    void changesOutsideTheWindowAreNotSent() {
        BrowserClient client = connect(rows(0, 3));
        tickAt(100);
        sink.take(client);
        for (int step = 2; step <= 10; step++) {
            states(new StateBatches().state(4_000, step, 60, 9_900));
            tickAt(step * 100L);
        }
        assertThat(sink.take(client)).isEmpty();
    }

    @Test
    void aRowThatEntersTheWindowAgainIsSentAgain() {
        states(new StateBatches()
                .state(0, 1, 50, 10_100)
                .state(1, 1, 50, 10_200)
                .state(2, 1, 50, 10_300));
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        clients.view(client, rows(1, 2), now);
        tickAt(200);
        clients.acknowledge(client, 2, now);
        clients.view(client, rows(0, 2), now);
        sink.take(client);
        tickAt(300);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":3,"time":300,"skipped":0,"live":true,\
            "window":{"offset":0,"instruments":[[0,"S00000",2,0],[1,"S00001",2,0]]},\
            "rows":[[0,50,10100,10000,10100,10000,10,10100,1,null]]}\
            """);
    }

    /** The latency of a frame is that of its changes. A page that opens also shows ticks that may be hours old. */
    @Test
    void rowsThatEnterTheWindowDoNotCountForTheLatency() {
        states(new StateBatches().state(0, 1, 50, 10_100).state(1, 1, 50, 10_200));
        BrowserClient client = connect(rows(0, 1));
        tickAt(100);
        assertThat(sink.ingested).isZero();
        states(new StateBatches().state(0, 2, 60, 10_100));
        tickAt(200);
        assertThat(sink.ingested).isEqualTo(1_000_000);
        clients.acknowledge(client, 2, now);
        clients.view(client, rows(1, 1), now);
        tickAt(300);
        assertThat(sink.ingested).isZero();
    }

    @Test
    void framesAreSentAtMostTenTimesASecondAndAtLeastOnce() {
        BrowserClient client = connect(rows(0, 3));
        for (long time = 100; time <= 3_000; time += 20) {
            states(new StateBatches().state(0, time, time, 10_000));
            tickAt(time);
            acknowledgeAll(client);
        }
        assertThat(sink.take(client)).hasSize(30);
        for (long time = 3_020; time <= 6_000; time += 20) {
            tickAt(time);
            acknowledgeAll(client);
        }
        assertThat(sink.take(client))
                .containsExactly(
                        "{\"type\":\"frame\",\"sequence\":31,\"time\":4000,\"skipped\":0,\"live\":true}",
                        "{\"type\":\"frame\",\"sequence\":32,\"time\":5000,\"skipped\":0,\"live\":true}",
                        "{\"type\":\"frame\",\"sequence\":33,\"time\":6000,\"skipped\":0,\"live\":true}");
    }

    @Test
    void afterFiveSecondsWithoutTicksFramesAreNotLive() {
        BrowserClient client = connect(rows(0, 1));
        states(new StateBatches().state(0, 1, 1, 10_000));
        tickAt(5_000);
        tickAt(6_000);
        assertThat(sink.take(client)).last().asString().contains("\"live\":false");
    }

    @Test
    void aClientThatDoesNotAcknowledgeGetsTwoFramesAndLaterTheNewestValues() {
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        for (int step = 2; step <= 9; step++) {
            states(new StateBatches().state(0, step, step, 10_000 + step));
            tickAt(step * 100L);
        }
        assertThat(sink.take(client)).hasSize(2);
        assertThat(sink.delayed).isEqualTo(7);
        clients.acknowledge(client, 1, 950);
        tickAt(950);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":3,"time":950,"skipped":7,"live":true,\
            "rows":[[0,9,10009,10000,10009,10000,90,10009,9,null]]}\
            """);
    }

    @Test
    void aFullSocketDelaysFramesLikeMissingAcknowledgements() {
        BrowserClient client = connect(rows(0, 2));
        sink.full = true;
        tickAt(100);
        tickAt(200);
        sink.full = false;
        tickAt(300);
        assertThat(sink.take(client)).singleElement().asString().contains("\"sequence\":1,", "\"skipped\":2");
    }

    @Test
    void aClientThatDoesNotAcknowledgeForThirtySecondsIsDisconnected() {
        BrowserClient unresponsive = connect(rows(0, 2));
        BrowserClient good = connect(rows(0, 2));
        for (long time = 100; time <= 33_000; time += 100) {
            tickAt(time);
            acknowledgeAll(good);
        }
        assertThat(sink.closed).containsExactly(Reason.NEVER_ACKNOWLEDGED);
        assertThat(sink.take(unresponsive)).hasSize(2);
        assertThat(sink.take(good)).hasSizeGreaterThan(30);
        assertThat(clients.size()).isEqualTo(1);
    }

    @Test
    void aClientWithoutAViewIsDisconnected() {
        clients.connect(0);
        tickAt(29_999);
        assertThat(sink.closed).isEmpty();
        tickAt(30_000);
        assertThat(sink.closed).containsExactly(Reason.NEVER_VIEWED);
    }

    @Test
    void anAcknowledgementOfAnUnknownFrameIsRejected() {
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        assertThatThrownBy(() -> clients.acknowledge(client, 2, 0))
                .hasMessage("sequence: '2' is not allowed; allowed is 1 to 1, the last frame sent");
    }

    @Test
    void theFirstChartIsCompleteAndLaterOnesContainOnlyChangedBars() {
        BrowserClient client = connect(new PageView(rows(0, 0).query(), 0, 0, CHART, false));
        tickAt(100);
        charts.answered(charts.due(now).getFirst(), List.of(bar(0, "101.00", 6), bar(1, "101.00", 6)), List.of());
        tickAt(200);
        clients.acknowledge(client, 2, now);
        charts.answered(new Charts.BarRequest(chartOf(client), 10), List.of(bar(1, "99.00", 7)), List.of());
        tickAt(300);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":1,"time":100,"skipped":0,"live":false,"total":5000,\
            "window":{"offset":0,"instruments":[]}}\
            """, """
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":false,\
            "chart":{"symbol":"S00001","period":"1m","priceDecimals":2,"sizeDecimals":0,\
            "indicators":[],"bars":[[0,10000,10200,9900,10100,700,6,400,200,100.500000],\
            [60000,10000,10200,9900,10100,700,6,400,200,100.500000]]}}\
            """, """
            {"type":"frame","sequence":3,"time":300,"skipped":0,"live":false,\
            "chart":{"symbol":"S00001","period":"1m","priceDecimals":2,"sizeDecimals":0,\
            "indicators":[],"bars":[[60000,10000,10200,9900,9900,700,7,400,200,100.500000]]}}\
            """);
    }

    @Test
    void aViewWithAnUnknownChartIsRejectedAndThePreviousOneRemains() {
        BrowserClient client = connect(rows(0, 2));
        PageView bad =
                new PageView(rows(0, 9).query(), 0, 9, new PageView.ChartView("NOPE", BarSize.DAY, List.of()), true);
        assertThatThrownBy(() -> clients.view(client, bad, now))
                .hasMessage("chart.symbol: 'NOPE' is not allowed; allowed is the symbol of an instrument");
        assertThat(client.view()).isEqualTo(rows(0, 2));
    }

    @Test
    void aSignalIsSentOnceWithItsPriceAndMarksItsRow() {
        states(new StateBatches().state(0, 1, 50, 10_100));
        BrowserClient client = connect(new PageView(rows(0, 1).query(), 0, 1, null, true));
        tickAt(100);
        sink.take(client);
        updates.signals(List.of(StateBatches.signal(0, 1, "NEW_HIGH")));
        tickAt(200);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":true,\
            "rows":[[0,50,10100,10000,10100,10000,10,10100,1,"NEW_HIGH"]],\
            "signals":[{"sequence":1,"time":1000,"symbol":"S00000","engine":"range","version":"1",\
            "class":"NEW_HIGH","strength":5000,"price":10100,"priceDecimals":2}]}\
            """);
    }

    @Test
    void onlyTheNewestFiftySignalsAreSentAndTheOthersAreCounted() {
        BrowserClient client = connect(new PageView(rows(0, 0).query(), 0, 0, null, true));
        tickAt(100);
        sink.take(client);
        List<Signal> many = new ArrayList<>();
        for (int sequence = 1; sequence <= 5_000; sequence++) {
            many.add(StateBatches.signal(7, sequence, "INSIDE"));
        }
        updates.signals(many);
        tickAt(200);
        assertThat(sink.take(client))
                .singleElement()
                .asString()
                .contains("\"signals\":[{\"sequence\":4951,", "{\"sequence\":5000,", "\"signalsSkipped\":4950}");
    }

    @Test
    void laterFramesContainAllSignalsOfTheChartAndTwelveOthers() {
        BrowserClient client = connect(new PageView(rows(0, 0).query(), 0, 0, CHART, true));
        updates.signals(List.of(StateBatches.signal(7, 1, "INSIDE")));
        tickAt(100);
        sink.take(client);
        List<Signal> many = new ArrayList<>();
        many.add(StateBatches.signal(1, 1, "NEW_HIGH"));
        for (int sequence = 2; sequence <= 100; sequence++) {
            many.add(StateBatches.signal(7, sequence, "INSIDE"));
        }
        updates.signals(many);

        tickAt(200);

        assertThat(sink.take(client))
                .singleElement()
                .asString()
                .contains(
                        "\"signals\":[{\"sequence\":1,\"time\":1000,",
                        "},{\"sequence\":89,",
                        "{\"sequence\":100,",
                        "\"signalsSkipped\":87}");
    }

    @Test
    void removedInstrumentsChangeTheWindow() {
        states(new StateBatches().state(1, 1, 50, 10_100));
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        sink.take(client);
        updates.setInstruments(InstrumentTable.of(StateBatches.without(StateBatches.universe(3), 0)), market, log);
        tickAt(200);
        assertThat(sink.take(client)).containsExactly("""
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":true,"total":2,\
            "window":{"offset":0,"instruments":[[1,"S00001",2,0],[2,"S00002",2,0]]},\
            "rows":[[1,50,10100,10000,10100,10000,10,10100,1,null]]}\
            """);
    }

    @Test
    void aDisconnectedClientLeavesNothingBehind() {
        BrowserClient client = connect(new PageView(rows(0, 1).query(), 0, 1, CHART, true));
        clients.disconnect(client);
        clients.disconnect(client);
        assertThat(List.of(clients.size(), cache.size(), charts.size())).containsOnly(0);
    }

    @Test
    void fineAveragesAreRoundedHalfEven() {
        assertThat(LongStream.of(10_000, 14_999, 15_000, 15_001, 25_000, 35_000, -15_000)
                        .map(fine -> FrameWriter.coarse(fine, 4)))
                .containsExactly(1L, 1L, 2L, 2L, 2L, 4L, -2L);
    }

    private BrowserClient connect(PageView view) {
        BrowserClient client = clients.connect(now);
        clients.view(client, view, now);
        return client;
    }

    private Chart chartOf(BrowserClient client) {
        Chart chart = client.chart();
        assertThat(chart).isNotNull();
        return Objects.requireNonNull(chart);
    }

    private static PageView rows(int offset, int limit) {
        return new PageView(new RowQuery("", Sort.SYMBOL, false), offset, limit, null, false);
    }

    private void states(StateBatches states) {
        updates.live(states.batch(), now);
    }

    private void tickAt(long time) {
        now = time;
        updates.drainTo(market, log);
        clients.tick(now, sink);
    }

    private void acknowledgeAll(BrowserClient client) {
        long sent =
                sink.frames.stream().filter(frame -> frame.client() == client).count() + sink.taken;
        if (sent > 0) {
            clients.acknowledge(client, sent, now);
        }
    }

    private static final class RecordingSink implements FrameSink {
        private record Frame(BrowserClient client, String json) {}

        private final List<Frame> frames = new ArrayList<>();
        private final List<Reason> closed = new ArrayList<>();
        private int taken;
        private int delayed;
        private boolean full;
        private long ingested = -1;

        List<String> take(BrowserClient client) {
            List<String> taken = frames.stream()
                    .filter(frame -> frame.client() == client)
                    .map(Frame::json)
                    .toList();
            frames.removeIf(frame -> frame.client() == client);
            this.taken += taken.size();
            return taken;
        }

        @Override
        public boolean hasRoom(BrowserClient client) {
            return !full;
        }

        @Override
        public void frame(BrowserClient client, CharSequence json, long ingestedNanos) {
            frames.add(new Frame(client, json.toString()));
            ingested = ingestedNanos;
        }

        @Override
        public void delayed(BrowserClient client) {
            delayed++;
        }

        @Override
        public void close(BrowserClient client, Reason reason) {
            closed.add(reason);
        }
    }
}
