package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.Portfolio.Margin;
import dev.bourse.exchange.margin.Portfolio.Prices;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoansTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void theModelValuesEachAccountAndCountsEachLoanAsTheCoreDoes(long seed) {
        TradedExchange exchange = new TradedExchange(seed);
        ReadModel model = new ReadModel(new ReadModel.Bounds(100, 100), event -> {});
        CoreView core = exchange.core.view();
        long mostBorrowed = 0;

        for (int command = 0; command < 3_000; command++) {
            int before = exchange.outputs.size();
            exchange.trade(1);
            exchange.apply(model, before);

            for (int account : model.loans().credits().keySet()) {
                MarginStatus shown = model.loans().status(account).orElseThrow();
                Portfolio decided = core.portfolio(account).orElseThrow();
                assertThat(List.of(shown.buyingPower(), shown.borrowed(), shown.equity(), shown.initialMargin()))
                        .as("account %d after command %d", account, command)
                        .containsExactly(
                                decided.buyingPower(),
                                decided.borrowed(),
                                decided.equity(Prices.PRESENT),
                                decided.requirement(Prices.PRESENT, Margin.INITIAL));
                mostBorrowed = Math.max(mostBorrowed, shown.borrowed());
            }
            for (Asset asset : model.assets()) {
                assertThat(model.loans().lendable(asset)).isEqualTo(core.lendable(asset.id()));
            }
        }

        assertThat(mostBorrowed).isPositive();
    }
}
