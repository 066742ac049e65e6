package dev.bourse.web.view;

import static dev.bourse.web.StateBatches.bar;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.message.Signal;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.web.StateBatches;
import dev.bourse.web.chart.Charts;
import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.view.FrameSink.Reason;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A client gets the data of its view, as fast as it can process them. */
class BrowserClientsTest extends ClientsFixture {
    @Test
    void theFirstFrameIsCompleteAndLaterOnesContainOnlyChanges() {
        states(new StateBatches().state(0, 1, 50, 10_100).state(2, 3, 60, 9_900).state(4_000, 1, 60, 9_900));
        BrowserClient client = connect(rows(0, 3));
        tickAt(100);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":1,"time":100,"skipped":0,"live":true,\
            "windows":[{"id":1,"total":5000,\
            "offset":0,"instruments":[[0,"S00000",2,0],[1,"S00001",2,0],[2,"S00002",2,0]]}],\
            "rows":[[0,50,10100,10,null,10100,10000,10000],[2,60,9900,30,null,10000,9900,10000]]}\
            """);
        states(new StateBatches().state(1, 1, 70, 10_001).state(4_000, 2, 70, 9_901));
        tickAt(200);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":true,\
            "rows":[[1,70,10001,10,null,10001,10000,10000]]}\
            """);
    }

    @Test
    void aRowEndsWhereItsChangesEndForEachClient() {
        states(new StateBatches().state(0, 1, 50, 9_900).previousClose(9_000));
        BrowserClient fast = connect(rows(0, 1));
        BrowserClient slow = connect(rows(0, 1));
        tickAt(100);
        sink(slow).full = true;
        updates.signals(List.of(StateBatches.signal(0, 1, "NEW_LOW")));
        tickAt(200);
        states(new StateBatches().state(0, 2, 60, 9_900).previousClose(9_000));
        tickAt(300);
        states(new StateBatches().state(0, 3, 70, 9_900).previousClose(9_500));
        tickAt(400);
        updates.signals(List.of(StateBatches.signal(0, 3, "INSIDE")));
        tickAt(500);
        sink(slow).full = false;
        states(new StateBatches().state(0, 4, 80, 9_900).previousClose(9_500));
        tickAt(600);

        assertThat(rowsOf(fast))
                .containsExactly(
                        "[[0,50,9900,10,null,10000,9900,9000]]",
                        "[[0,50,9900,10,\"NEW_LOW\"]]",
                        "[[0,60,9900,20]]",
                        "[[0,70,9900,30,\"NEW_LOW\",10000,9900,9500]]",
                        "[[0,70,9900,30,null]]",
                        "[[0,80,9900,40]]");
        assertThat(rowsOf(slow))
                .containsExactly("[[0,50,9900,10,null,10000,9900,9000]]", "[[0,80,9900,40,null,10000,9900,9500]]");
    }

    @Test
    void aRowThatEntersASecondWindowIsCompleteAlthoughTheFirstOneHasIt() {
        states(new StateBatches().state(0, 1, 50, 10_100));
        BrowserClient client = connect(rows(0, 1));
        tickAt(100);
        sink(client).take();
        PageView.Window named = new PageView.Named(2, List.of("S00000"));
        clients.view(client, new PageView(List.of(range(0, 1), named), List.of(), false, false), now);
        states(new StateBatches().state(0, 2, 60, 10_100));
        tickAt(200);
        assertThat(rowsOf(client)).containsExactly("[[0,60,10100,20,null,10100,10000,10000]]");
    }

    @Test
    void changesOutsideTheWindowAreNotSent() {
        BrowserClient client = connect(rows(0, 3));
        tickAt(100);
        sink(client).take();
        for (int step = 2; step <= 10; step++) {
            states(new StateBatches().state(4_000, step, 60, 9_900));
            tickAt(step * 100L);
        }
        assertThat(sink(client).take()).isEmpty();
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
        sink(client).take();
        tickAt(300);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":3,"time":300,"skipped":0,"live":true,\
            "windows":[{"id":1,"total":5000,\
            "offset":0,"instruments":[[0,"S00000",2,0],[1,"S00001",2,0]]}],\
            "rows":[[0,50,10100,10,null,10100,10000,10000]]}\
            """);
    }

    /** The latency of a frame is that of its changes. A page that opens also shows ticks that may be hours old. */
    @Test
    void rowsThatEnterTheWindowDoNotCountForTheLatency() {
        states(new StateBatches().state(0, 1, 50, 10_100).state(1, 1, 50, 10_200));
        BrowserClient client = connect(rows(0, 1));
        tickAt(100);
        assertThat(sink(client).ingested).isZero();
        states(new StateBatches().state(0, 2, 60, 10_100));
        tickAt(200);
        assertThat(sink(client).ingested).isEqualTo(1_000_000);
        clients.acknowledge(client, 2, now);
        clients.view(client, rows(1, 1), now);
        tickAt(300);
        assertThat(sink(client).ingested).isZero();
    }

    @Test
    void framesAreSentAtMostTenTimesASecondAndAtLeastOnce() {
        BrowserClient client = connect(rows(0, 3));
        for (long time = 100; time <= 3_000; time += 20) {
            states(new StateBatches().state(0, time, time, 10_000));
            tickAt(time);
            acknowledgeAll(client);
        }
        assertThat(sink(client).take()).hasSize(30);
        for (long time = 3_020; time <= 6_000; time += 20) {
            tickAt(time);
            acknowledgeAll(client);
        }
        assertThat(sink(client).take())
                .containsExactly(
                        "{\"type\":\"frame\",\"sequence\":31,\"time\":4000,\"skipped\":0,\"live\":true}",
                        "{\"type\":\"frame\",\"sequence\":32,\"time\":5000,\"skipped\":0,\"live\":true}",
                        "{\"type\":\"frame\",\"sequence\":33,\"time\":6000,\"skipped\":0,\"live\":true}");
    }

    @Test
    void framesAreNotLiveWhileTheFeedIsDelayed() {
        BrowserClient client = connect(rows(0, 1));
        states(new StateBatches().state(0, 1, 1, 10_000));
        tickAt(90_000);
        assertThat(sink(client).take()).last().asString().contains("\"live\":true");
        tickAt(95_000);
        assertThat(sink(client).take()).last().asString().contains("\"live\":false");
    }

    @Test
    void aClientThatDoesNotAcknowledgeGetsFifteenFramesAndLaterTheNewestValues() {
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        for (int step = 2; step <= 22; step++) {
            states(new StateBatches().state(0, step, step, 10_000 + step));
            tickAt(step * 100L);
        }
        assertThat(sink(client).take()).hasSize(15);
        assertThat(sink(client).delayed).isEqualTo(7);
        clients.acknowledge(client, 10, now);
        tickAt(2_300);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":16,"time":2300,"skipped":7,"live":true,\
            "rows":[[0,22,10022,220,null,10022,10000,10000]]}\
            """);
    }

    @Test
    void aFullSocketDelaysFramesLikeMissingAcknowledgements() {
        BrowserClient client = connect(rows(0, 2));
        sink(client).full = true;
        tickAt(100);
        tickAt(200);
        sink(client).full = false;
        tickAt(300);
        assertThat(sink(client).take()).singleElement().asString().contains("\"sequence\":1,", "\"skipped\":2");
    }

    @Test
    void aClientThatDoesNotAcknowledgeForThirtySecondsIsDisconnected() {
        BrowserClient unresponsive = connect(rows(0, 2));
        BrowserClient good = connect(rows(0, 2));
        for (long time = 100; time <= 46_000; time += 100) {
            tickAt(time);
            acknowledgeAll(good);
        }
        assertThat(sink(unresponsive).closed).containsExactly(Reason.NEVER_ACKNOWLEDGED);
        assertThat(sink(unresponsive).take()).hasSize(15);
        assertThat(sink(good).take()).hasSizeGreaterThan(30);
        assertThat(clients.size()).isEqualTo(1);
    }

    @Test
    void aClientWithoutAViewIsDisconnected() {
        BrowserClient client = clients.connect(new RecordingSink(), party, () -> FormulaFilter.SHOW_ALL, 0);
        tickAt(29_999);
        assertThat(sink(client).closed).isEmpty();
        tickAt(30_000);
        assertThat(sink(client).closed).containsExactly(Reason.NEVER_VIEWED);
    }

    @Test
    void anAcknowledgementOfAnUnknownFrameIsRejected() {
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        assertThatThrownBy(() -> clients.acknowledge(client, 2, 0))
                .hasMessage("sequence must be 1 to 1, the last frame sent, but is '2'");
    }

    @Test
    void theFirstChartIsCompleteAndLaterOnesContainOnlyChangedBars() {
        BrowserClient client = connect(charts(false, CHART));
        tickAt(100);
        charts.answered(charts.due(now).getFirst(), List.of(bar(0, "101.00", 6), bar(1, "101.00", 6)), List.of());
        tickAt(200);
        clients.acknowledge(client, 2, now);
        charts.answered(new Charts.BarRequest(chartOf(client), 10), List.of(bar(1, "99.00", 7)), List.of());
        tickAt(300);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":1,"time":100,"skipped":0,"live":false}\
            """, """
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":false,\
            "charts":[{"id":7,"replace":true,"priceDecimals":2,"sizeDecimals":0,\
            "indicators":[],"bars":[[0,10000,10200,9900,10100,700,6,400,200,100.500000],\
            [60000,10000,10200,9900,10100,700,6,400,200,100.500000]]}]}\
            """, """
            {"type":"frame","sequence":3,"time":300,"skipped":0,"live":false,\
            "charts":[{"id":7,"priceDecimals":2,"sizeDecimals":0,\
            "indicators":[],"bars":[[60000,10000,10200,9900,9900,700,7,400,200,100.500000]]}]}\
            """);
    }

    @Test
    void aChartOfAnUnknownSymbolHasAnErrorUntilTheSymbolIsListed() {
        BrowserClient client = connect(charts(false, new PageView.Bars(8, "S05000", BarSize.MINUTE, List.of())));
        tickAt(100);
        tickAt(200);
        assertThat(sink(client).take()).singleElement().asString().endsWith("""
            "charts":[{"id":8,"error":"symbol must be the symbol of an instrument, but is 'S05000'"}]}\
            """);
        updates.setInstruments(InstrumentTable.of(StateBatches.universe(5_001)), market, log);
        tickAt(300);
        charts.answered(charts.due(now).getFirst(), List.of(bar(0, "101.00", 6)), List.of());
        tickAt(400);
        assertThat(sink(client).take()).singleElement().asString().contains("{\"id\":8,\"replace\":true,");
    }

    @Test
    void aSecondChartGetsAllBarsAndTheFirstOneNoneAgain() {
        BrowserClient client = connect(charts(false, CHART));
        charts.answered(charts.due(now).getFirst(), List.of(bar(0, "101.00", 6)), List.of());
        tickAt(100);
        sink(client).take();
        clients.view(client, charts(false, CHART, new PageView.Bars(8, "S00001", BarSize.MINUTE, List.of())), now);
        tickAt(200);
        assertThat(sink(client).take())
                .singleElement()
                .asString()
                .contains("\"id\":8")
                .doesNotContain("\"id\":7");
    }

    @Test
    void namedRowsKeepTheirOrderAndARowOfTwoWindowsIsSentOnce() {
        states(new StateBatches().state(0, 1, 50, 10_100));
        PageView.Window named = new PageView.Named(2, List.of("S00009", "NOPE", "S00000"));
        BrowserClient client = connect(new PageView(List.of(range(0, 1), named), List.of(), false, false));
        tickAt(100);
        assertThat(sink(client).take()).singleElement().asString().endsWith("""
            "windows":[{"id":1,"total":5000,"offset":0,"instruments":[[0,"S00000",2,0]]},\
            {"id":2,"total":2,"offset":0,"instruments":[[9,"S00009",2,0],[0,"S00000",2,0]]}],\
            "rows":[[0,50,10100,10,null,10100,10000,10000]]}\
            """);
    }

    @Test
    void theSummaryCountsTheTradesOfASecondAndNamesTheBestAndTheWorst() {
        states(new StateBatches()
                .state(0, 500, 50, 10_000)
                .state(1, 1, 50, 9_950)
                .state(2, 1, 50, 10_001));
        BrowserClient client = connect(new PageView(List.of(), List.of(), false, true));
        tickAt(100);
        states(new StateBatches().state(0, 530, 60, 10_125));
        tickAt(900);
        tickAt(1_000);
        assertThat(sink(client).take()).hasSize(2).last().asString().endsWith("""
            "summary":{"tradesPerSecond":30,"instruments":5000,"advancing":2,"declining":1,\
            "index":{"level":100253,"change":25},\
            "best":{"symbol":"S00000","change":125},"worst":{"symbol":"S00001","change":-50},\
            "session":"regular","lastTick":60,"dayStart":0,"barMinutes":0,"companiesHash":0}}\
            """);
    }

    @Test
    void clientsAreServedInTurnsThatSpreadOverTheInterval() {
        List<BrowserClient> many =
                Stream.generate(() -> connect(rows(0, 1))).limit(30).toList();
        for (long time = 10; time <= 100; time += 10) {
            tickAt(time);
            assertThat(many.stream().flatMap(client -> sink(client).take().stream()))
                    .hasSize(3);
        }
    }

    @Test
    void theChangeOfTheDayCountsFromThePreviousCloseAndOnTheFirstDayFromTheOpen() {
        states(new StateBatches().state(0, 1, 50, 10_100).previousClose(20_200).state(1, 1, 50, 10_050));
        BrowserClient client = connect(new PageView(List.of(range(0, 1)), List.of(), false, true));

        tickAt(1_000);

        assertThat(sink(client).take())
                .singleElement()
                .asString()
                .contains(
                        ",10100,10000,20200]]",
                        "\"advancing\":1,\"declining\":1,\"index\":{\"level\":75250,",
                        "\"best\":{\"symbol\":\"S00001\",\"change\":50}",
                        "\"worst\":{\"symbol\":\"S00000\",\"change\":-5000}");
    }

    @Test
    void aSignalIsSentOnceWithItsPriceAndMarksItsRow() {
        states(new StateBatches().state(0, 1, 50, 10_100));
        BrowserClient client = connect(new PageView(List.of(range(0, 1)), List.of(), true, false));
        tickAt(100);
        sink(client).take();
        updates.signals(List.of(StateBatches.signal(0, 1, "NEW_HIGH")));
        tickAt(200);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":true,\
            "rows":[[0,50,10100,10,"NEW_HIGH"]],\
            "signals":[[1,1000,"S00000","range","1","NEW_HIGH",\
            "The engine provides no reason. Inputs: last 101.00",10100,2]]}\
            """);
    }

    @Test
    void neutralSignalsTakeNoPlaceUnlessTheViewAsksForThem() {
        BrowserClient client = connect(charts(true));
        List<Signal> many = new ArrayList<>(List.of(StateBatches.signal(7, 1, "NEW_HIGH")));
        IntStream.range(2, 200).forEach(sequence -> many.add(StateBatches.signal(7, sequence, "INSIDE")));
        updates.signals(many);
        tickAt(100);
        assertThat(sink(client).take())
                .singleElement()
                .asString()
                .contains("NEW_HIGH")
                .doesNotContain("INSIDE", "signalsSkipped");

        clients.view(client, new PageView(List.of(), List.of(), List.of(), true, false, true, false), now);
        tickAt(200);
        assertThat(sink(client).take()).singleElement().asString().contains("[199,199000,", ",10100,2,true]");
    }

    @Test
    void onlyTheNewestFiftySignalsAreSentAndTheOthersAreCounted() {
        BrowserClient client = connect(charts(true));
        tickAt(100);
        sink(client).take();
        List<Signal> many = new ArrayList<>();
        for (int sequence = 1; sequence <= 5_000; sequence++) {
            many.add(StateBatches.signal(7, sequence, "NEW_LOW"));
        }
        updates.signals(many);
        tickAt(200);
        assertThat(sink(client).take())
                .singleElement()
                .asString()
                .contains("\"signals\":[[4951,", "[5000,", "\"signalsSkipped\":4950}");
    }

    @Test
    void afterABurstAFrameHasAllSignalsOfTheChartAndThreeOthers() {
        BrowserClient client = connect(charts(true, CHART));
        updates.signals(IntStream.range(10, 60)
                .mapToObj(id -> StateBatches.signal(id, 1, "NEW_LOW"))
                .toList());
        tickAt(100);
        sink(client).take();
        List<Signal> many = new ArrayList<>();
        many.add(StateBatches.signal(1, 1, "NEW_HIGH"));
        for (int sequence = 2; sequence <= 100; sequence++) {
            many.add(StateBatches.signal(7, sequence, "NEW_LOW"));
        }
        updates.signals(many);

        tickAt(200);

        assertThat(sink(client).take())
                .singleElement()
                .asString()
                .contains("\"signals\":[[1,1000,", "],[98,", "[100,", "\"signalsSkipped\":96}");
    }

    @Test
    void removedInstrumentsChangeTheWindow() {
        states(new StateBatches().state(1, 1, 50, 10_100));
        BrowserClient client = connect(rows(0, 2));
        tickAt(100);
        sink(client).take();
        updates.setInstruments(InstrumentTable.of(StateBatches.without(StateBatches.universe(3), 0)), market, log);
        tickAt(200);
        assertThat(sink(client).take()).containsExactly("""
            {"type":"frame","sequence":2,"time":200,"skipped":0,"live":true,\
            "windows":[{"id":1,"total":2,\
            "offset":0,"instruments":[[1,"S00001",2,0],[2,"S00002",2,0]]}],\
            "rows":[[1,50,10100,10,null,10100,10000,10000]]}\
            """);
    }

    @Test
    void aDisconnectedClientLeavesNothingBehind() {
        BrowserClient client = connect(new PageView(List.of(range(0, 1)), List.of(CHART), true, true));
        clients.disconnect(client);
        clients.disconnect(client);
        assertThat(List.of(clients.size(), cache.size(), charts.size())).containsOnly(0);
    }

    private static Stream<String> rowsOf(BrowserClient client) {
        return sink(client).take().stream()
                .map(frame -> new JsonObject(frame).getJsonArray("rows").encode());
    }
}
