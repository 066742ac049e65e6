package dev.bourse.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.BarSize;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.web.market.RowQuery;
import dev.bourse.web.market.Sort;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Views need no login, so their work and their memory have limits. */
class ViewLimitsTest extends ClientsFixture {
    @Test
    void aClientThatKeepsAskingForNewChartsWaitsAndThenGetsItsNewestView() {
        BrowserClient client = connect(sixteenCharts(0));
        int queries = charts.due(now).size();
        for (int number = 1; number <= 50; number++) {
            clients.view(client, sixteenCharts(number), now);
            queries += charts.due(now).size();
        }
        assertThat(queries).isEqualTo(48);

        IntStream.rangeClosed(1, 10).forEach(frame -> tickAt(frame * 100L));

        assertThat(client.view).isEqualTo(sixteenCharts(50));
    }

    @Test
    void scrollingNeverWaits() {
        BrowserClient client = connect(rows(0, 40));
        IntStream.rangeClosed(1, 100).forEach(offset -> clients.view(client, rows(offset, 40), now));

        assertThat(client.view).isEqualTo(rows(100, 40));
    }

    @Test
    void anAddressThatHasItsShareOfChartsGetsOnlyThoseThatExistAndAnotherOneGetsNewOnes() {
        List<BrowserClient> greedy = IntStream.range(0, 10)
                .mapToObj(number -> connect(sixteenCharts(number)))
                .toList();
        tickAt(100);

        assertThat(charts.size()).isEqualTo(MAX_CHARTS / 4);
        assertThat(sink(greedy.getLast()).take()).singleElement().asString().contains("distinct charts");
        assertThat(chartOf(connect(sixteenCharts(0))).instrument().symbol()).isEqualTo("S00000");

        Party first = party;
        party = Party.of(Address.parse("192.0.2.2"));
        assertThat(chartOf(connect(sixteenCharts(10))).instrument().symbol()).isEqualTo("S00160");

        greedy.forEach(clients::disconnect);
        party = first;
        assertThat(chartOf(connect(sixteenCharts(9))).instrument().symbol()).isEqualTo("S00144");
    }

    @Test
    void anAddressThatHasItsShareOfSortedListsIsDisconnectedAndAnotherOneIsServed() {
        IntStream.range(0, 300).forEach(number -> connect(search("S" + number)));
        assertThat(cache.size()).isEqualTo(200);
        assertThat(clients.size()).isEqualTo(200);

        party = Party.of(Address.parse("192.0.2.2"));
        assertThat(connect(search("other")).view).isEqualTo(search("other"));
    }

    private static PageView search(String text) {
        return new PageView(
                List.of(new PageView.Range(1, new RowQuery(text, Sort.LAST, false), 0, 10)), List.of(), false, false);
    }

    private static PageView sixteenCharts(int number) {
        return charts(
                false,
                IntStream.range(16 * number, 16 * number + 16)
                        .mapToObj(id -> new PageView.Bars(id, "S%05d".formatted(id), BarSize.MINUTE, List.of()))
                        .toArray(PageView.ChartView[]::new));
    }
}
