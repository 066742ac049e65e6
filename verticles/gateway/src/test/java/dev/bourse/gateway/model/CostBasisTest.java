package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Cost and profit of a position. */
class CostBasisTest {
    private final MarkPrices prices = new MarkPrices();
    private CostBasis basis = CostBasis.EMPTY;

    @Test
    void aSaleRealisesTheDifferenceToTheAveragePriceMinusFees() {
        trade(10, 100, 1);
        trade(10, 120, 1);
        trade(-5, 130, 2);

        assertThat(result()).isEqualTo("cost 1650, realised 96, unrealised 300, day 396");
    }

    @Test
    void roundingLosesNothing() {
        trade(1, 100, 0);
        trade(2, 101, 0);
        trade(-1, 101, 0);
        assertThat(result()).isEqualTo("cost 201, realised 0, unrealised 1, day 1");

        trade(-2, 101, 0);
        assertThat(result()).isEqualTo("cost 0, realised 1, unrealised 0, day 1");
    }

    @Test
    void theProfitOfADayCountsFromThePreviousClose() {
        trade(10, 100, 0);
        prices.endDay();
        prices.trade(110);
        prices.endDay();
        assertThat(result()).isEqualTo("cost 1000, realised 0, unrealised 100, day 0");

        trade(-4, 107, 0);
        assertThat(result()).isEqualTo("cost 600, realised 28, unrealised 42, day -30");
    }

    @Test
    void aDepositIsNoProfit() {
        prices.trade(90);
        prices.trade(100);
        basis = basis.change(10, 0, prices);

        assertThat(result()).isEqualTo("cost 1000, realised 0, unrealised 0, day 0");
    }

    @Test
    void aDepositBeforeTheFirstTradeCostsItsPrice() {
        basis = basis.change(10, 0, prices);
        prices.endDay();
        assertThat(result()).isEqualTo("cost 0, realised 0, unrealised 0, day 0");

        prices.trade(100);
        trade(-1, 103, 0);
        assertThat(result()).isEqualTo("cost 900, realised 3, unrealised 27, day 30");
    }

    @Test
    void aPositionThatChangesItsSignStartsAtThePriceOfThatTrade() {
        trade(10, 100, 0);
        trade(-15, 110, 0);
        trade(1, 105, 0);

        assertThat(result()).isEqualTo("cost -440, realised 105, unrealised 20, day 125");
    }

    private void trade(long lots, long price, long fee) {
        prices.trade(price);
        basis = basis.change(lots, fee, prices);
    }

    private String result() {
        Valuation now = basis.valuation(prices);
        return "cost %s, realised %s, unrealised %s, day %s"
                .formatted(now.cost(), now.realisedProfit(), now.unrealisedProfit(), now.dayProfit());
    }
}
