package dev.bourse.web.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.message.Signal;
import dev.bourse.web.StateBatches;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Candles and signals of the history are joined with those of the analysis")
class HistoryQueriesTest {
    private static Bar candle(long start, long trades) {
        return StateBatches.bar(start, "101.00", trades);
    }

    @Test
    @DisplayName("each one once")
    void sameCandle() {
        assertThat(HistoryQueries.join(List.of(candle(1, 5), candle(2, 6)), List.of(candle(2, 7), candle(3, 1))))
                .isEqualTo(List.of(candle(1, 5), candle(2, 7), candle(3, 1)));
    }

    @Test
    @DisplayName("the one with more trades, because the analysis may have begun in the middle of it")
    void partOfACandle() {
        assertThat(HistoryQueries.join(List.of(candle(1, 5), candle(2, 6)), List.of(candle(2, 3), candle(3, 1))))
                .isEqualTo(List.of(candle(1, 5), candle(2, 6), candle(3, 1)));
    }

    @Test
    @DisplayName("but not one that lacks the volume of a simulation's past")
    void inventedVolume() {
        BigDecimal much = new BigDecimal("1000000");
        Bar plain = candle(2, 3);
        Bar withPast = new Bar(plain.start(), plain.end(), plain.prices(), new Bar.Totals(much, much, much, much, 3));

        assertThat(HistoryQueries.join(List.of(candle(2, 6)), List.of(withPast)))
                .isEqualTo(List.of(withPast));
    }

    @Test
    @DisplayName("without those that the analysis has not sent, or without any of the analysis")
    void others() {
        assertThat(HistoryQueries.join(List.of(candle(1, 5), candle(4, 6)), List.of(candle(3, 3))))
                .isEqualTo(List.of(candle(1, 5), candle(3, 3)));
        assertThat(HistoryQueries.join(List.of(candle(1, 5)), List.of())).isEqualTo(List.of(candle(1, 5)));
        assertThat(HistoryQueries.join(List.of(), List.of(candle(3, 3)))).isEqualTo(List.of(candle(3, 3)));
    }

    private static Signal signal(String symbol, long time) {
        return new Signal(
                1, symbol, new Signal.Source("range", "1"), "HIGH", 1, new Signal.Cause(time, time), List.of());
    }

    @Test
    @DisplayName("signals once, newest first")
    void signals() {
        List<Signal> older = List.of(signal("A", 4), signal("A", 3), signal("B", 2), signal("A", 1));
        List<Signal> newer = List.of(signal("A", 5), signal("A", 4));

        assertThat(HistoryQueries.join(older, newer, 4))
                .containsExactly(signal("A", 5), signal("A", 4), signal("A", 3), signal("B", 2));
    }
}
