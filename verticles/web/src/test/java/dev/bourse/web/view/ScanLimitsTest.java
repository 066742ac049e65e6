package dev.bourse.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.limit.Party;
import dev.bourse.web.StateBatches;
import dev.bourse.web.rest.AlertScans;
import dev.bourse.web.scan.Scan;
import dev.bourse.web.scan.Scans;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scans need no login, so their number and their work have limits. Work is counted in steps, and not timed. */
class ScanLimitsTest extends ClientsFixture {
    private static final String GAINERS = "change > 0 order by change desc";

    /** The steps of the costly scan of these tests, at most. */
    private static final long COSTLY = 700_000;

    private long sequence = 1;
    private long largestTurn;

    @BeforeEach
    void allHaveTraded() {
        StateBatches all = new StateBatches();
        IntStream.range(0, 5_000).forEach(id -> all.state(id, 1, 0, 10_000));
        states(all);
    }

    @Test
    void aPageGetsAResultWhenItHasChangedAndAnErrorWithItsPlace() {
        BrowserClient client = connect(scans(2, List.of(GAINERS, "change > x")::get));
        states(new StateBatches().state(7, 2, 0, 10_250));
        IntStream.rangeClosed(1, 300).forEach(turn -> tickAt(turn * 10L));

        assertThat(String.join("", sink(client).take()))
                .containsOnlyOnce("""
                    {"id":0,"total":1,"columns":[["last","price"],["change","percent"],["session_volume","volume"]],\
                    "rows":[["S00007","102.50","2.50","20"]]}""")
                .containsOnlyOnce("but found 'x'\",\"start\":9,\"end\":10}");
    }

    @Test
    void anAddressWithManyConnectionsGetsItsShareOfScansAndOfWorkAndAnotherPageLosesNothing() {
        // The ready-made scan is first asked for by the address that has no work to spare.
        connect(scans(1, id -> GAINERS));
        List<BrowserClient> greedy = attack("greedy", 50);
        party = Party.of("neighbour");
        BrowserClient neighbour = connect(scans(1, id -> GAINERS));

        assertThat(resultsIn(5, neighbour)).isEqualTo(5);
        assertThat(clients.scans().steps()).isBetween(4 * Scans.STEPS_OF_PARTY, 6 * Scans.STEPS_OF_PARTY + 2 * COSTLY);
        assertThat(sink(greedy.getLast()).take().getFirst()).contains("can have at most 100 distinct scans");
    }

    @Test
    void manyAddressesTogetherGetABoundedPartOfEachTurnAndAnotherPageStillHasItsTurns() {
        IntStream.range(0, 19).forEach(number -> attack("greedy" + number, 9));
        party = Party.of("neighbour");
        BrowserClient neighbour = connect(scans(1, id -> GAINERS));

        // Each result waits for one run of each of the others.
        assertThat(resultsIn(3, neighbour)).isGreaterThanOrEqualTo(2);
        assertThat(largestTurn).isLessThan(Scans.BURST + COSTLY);
        assertThat(clients.scans().steps()).isLessThan(3 * Scans.STEPS + Scans.BURST + COSTLY);
    }

    @Test
    void changingScansAllTheTimeGainsNoWork() {
        BrowserClient greedy = connect(scans(0, id -> ""));
        for (int turn = 1; turn <= 200; turn++) {
            int first = 12 * (turn / 20);
            clients.view(greedy, scans(12, id -> costly(first + id)), now);
            tickAt(turn * 10L);
            acknowledgeAll(greedy);
        }

        assertThat(clients.scans().steps()).isBetween(Scans.STEPS_OF_PARTY, 3 * Scans.STEPS_OF_PARTY + COSTLY);
    }

    @Test
    void theScansOfClosedPagesMakeRoom() {
        attack("greedy", 9).forEach(clients::disconnect);

        assertThat(connect(scans(1, id -> GAINERS)).scans[0].scan).isNotNull();
    }

    @Test
    void alertsWaitForAllStatesAndTakeNoPlacesFromPages() {
        tickAt(0);
        assertThat(new AlertScans(clients.scans(), () -> false)
                        .check(GAINERS, party, 0)
                        .status())
                .isEqualTo("unavailable");
        AlertScans alerts = new AlertScans(clients.scans(), () -> true);
        IntStream.range(0, 100).forEach(number -> alerts.check(costly(number), party, 0));

        assertThat(alerts.check(GAINERS, party, 0).detail().orElseThrow()).contains("100 distinct alert scans");
        assertThat(connect(scans(1, id -> "last > 0")).scans[0].scan).isNotNull();
        assertThat(alerts.check("symbol(S00001)", party, 61_000).symbols()).containsExactly("S00001");
    }

    /** Lets one instrument rise for some seconds, and counts the results that a client gets. */
    private long resultsIn(int seconds, BrowserClient client) {
        for (int turn = 1; turn <= 100 * seconds; turn++) {
            sequence++;
            states(new StateBatches().state(7, sequence, 0, 10_000 + sequence));
            long before = clients.scans().steps();
            tickAt(turn * 10L);
            largestTurn = Math.max(largestTurn, clients.scans().steps() - before);
            acknowledgeAll(client);
        }
        return sink(client).take().stream()
                .filter(frame -> frame.contains("S00007"))
                .count();
    }

    private List<BrowserClient> attack(String name, int connections) {
        party = name.equals("greedy") ? party : Party.of(name);
        return IntStream.range(0, connections)
                .mapToObj(number -> connect(scans(12, id -> costly(name.hashCode() + 12 * number + id))))
                .toList();
    }

    private static String costly(int number) {
        return "last" + " / 1".repeat(46) + " != " + number + " order by last";
    }

    private static PageView scans(int count, IntFunction<String> text) {
        List<PageView.ScanView> scans = IntStream.range(0, count)
                .mapToObj(id -> new PageView.ScanView(id, new Scan.Query(text.apply(id), Scan.MAX_ROWS)))
                .toList();
        return new PageView(List.of(), List.of(), scans, false, false, false, false);
    }
}
