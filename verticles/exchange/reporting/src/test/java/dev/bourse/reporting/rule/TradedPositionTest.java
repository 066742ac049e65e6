package dev.bourse.reporting.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TradedPositionTest {
    private final List<RoundTrip> closed = new ArrayList<>();
    private final TradedPosition position = new TradedPosition(1, 0, 2, closed::add);
    private long time;

    @Test
    void aRoundTripLastsUntilThePositionIsFlatAndPaysItsFees() {
        trade("10", "1000.00", "1.00");
        trade("-4", "420.00", "0.42");
        trade("2", "190.00", "0.19");
        assertThat(closed).isEmpty();

        trade("-8", "880.00", "0.88");

        assertThat(results()).containsExactly("long 12: 107.51");
    }

    @Test
    void aReversalEndsOneRoundTripAndBeginsAnotherWithoutLosingACent() {
        trade("1", "100.00", "0.10");
        trade("-3", "330.01", "0.32");
        position.dividend(new BigDecimal("-1.00"));
        trade("2", "200.00", "0.20");

        assertThat(results()).containsExactly("long 1: 9.80", "short 2: 18.59");
        assertThat(position.valuation().profit()).isEqualTo("28.39");
    }

    @Test
    void aSplitIsNoProfitAndItsFractionIsSold() {
        trade("10", "1000.00", "0.00");

        position.split(++time, BigDecimal.ONE, new BigDecimal(3), new BigDecimal("100.00"), BigDecimal.ZERO);
        assertThat(position.valuation().at(new BigDecimal("100.00"), 1).profit())
                .isEqualTo("0.00");
        trade("-3", "930.00", "0.00");

        assertThat(closed.getFirst().profit()).isEqualTo("30.00");
    }

    @Test
    void depositedSharesOnlyGainWhatTheyGainInTheAccount() {
        assertThat(position.transfer(++time, BigDecimal.TEN, new BigDecimal("100.00")))
                .isEqualTo("1000.00");
        assertThat(position.valuation().profit()).isEqualTo("0.00");

        trade("-10", "1050.00", "1.05");

        assertThat(results()).containsExactly("long 10: 48.95");
    }

    @Test
    void theResultsAverageWinsAndLossesAndFindTheDeepestFall() {
        TradingResults results = new TradingResults(2);
        for (String value : List.of("110.00", "105.01", "97.00", "100.00")) {
            trade("1", "100.00", "0.00");
            trade("-1", value, "0.00");
            results.add(closed.getLast());
            results.reach(position.valuation().profit());
        }

        assertThat(List.of(results.roundTrips(), results.wins(), results.losses()))
                .containsExactly(4, 2, 1);
        assertThat(results.averageWin()).contains(new BigDecimal("7.50"));
        assertThat(results.averageLoss()).contains(new BigDecimal("-3.00"));
        assertThat(results.maxDrawdown()).isEqualTo("3.00");
    }

    private void trade(String quantity, String value, String fee) {
        position.trade(++time, new BigDecimal(quantity), new BigDecimal(value), new BigDecimal(fee));
    }

    private List<String> results() {
        return closed.stream()
                .map(trip -> (trip.isLong() ? "long " : "short ") + trip.quantity() + ": " + trip.profit())
                .toList();
    }
}
