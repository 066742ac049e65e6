package dev.bourse.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.BarSize;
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
    void aFullProcessRejectsNewChartsAndSharesThoseThatItHas() {
        IntStream.range(0, 10).forEach(number -> connect(sixteenCharts(number)));
        BrowserClient late = connect(sixteenCharts(10));
        tickAt(100);

        assertThat(charts.size()).isEqualTo(MAX_CHARTS);
        assertThat(sink(late).take()).singleElement().asString().contains("web.max-charts");
        assertThat(chartOf(connect(sixteenCharts(0))).instrument().symbol()).isEqualTo("S00000");
    }

    private static PageView sixteenCharts(int number) {
        return charts(
                false,
                IntStream.range(16 * number, 16 * number + 16)
                        .mapToObj(id -> new PageView.Bars(id, "S%05d".formatted(id), BarSize.MINUTE, List.of()))
                        .toArray(PageView.ChartView[]::new));
    }
}
