package dev.bourse.web.market;

import static dev.bourse.web.market.SignalOutcome.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.web.StateBatches;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Measures the price after earlier signals. */
class SignalOutcomeTest {
    private static final List<String> CLOSES = List.of("100.00", "110.00", "99.00", "99.00", "198.00");
    private static final List<Bar> CANDLES = IntStream.range(0, CLOSES.size())
            .mapToObj(minute -> StateBatches.bar(minute, CLOSES.get(minute), 1))
            .toList();
    private static final List<Long> SIGNALS = List.of(1L, 2L, MINUTE, 2 * MINUTE, 3 * MINUTE);

    @Test
    void aCaseRunsFromTheCloseOfItsMinuteAndMustHaveEnded() {
        SignalOutcome outcome = SignalOutcome.of(1, SIGNALS, CANDLES, 4 * MINUTE);

        assertThat(outcome.changes()).map(BigDecimal::doubleValue).containsExactly(-0.1, 0.0, 0.1);
        assertThat(List.of(outcome.count(1), outcome.count(-1))).containsExactly(1L, 1L);
    }

    @Test
    void casesDoNotOverlap() {
        SignalOutcome outcome = SignalOutcome.of(2, SIGNALS, CANDLES, 5 * MINUTE);

        assertThat(outcome.changes()).map(BigDecimal::doubleValue).containsExactly(-0.01, 1.0);
        assertThat(outcome.median().map(BigDecimal::doubleValue)).contains(0.495);
    }

    @Test
    void aSignalWithoutLaterTradesIsNoCase() {
        assertThat(SignalOutcome.of(5, List.of(4 * MINUTE), CANDLES, 60 * MINUTE)
                        .median())
                .isEmpty();
    }
}
