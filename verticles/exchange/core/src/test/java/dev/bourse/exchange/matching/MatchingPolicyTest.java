package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.Trader.iceberg;
import static dev.bourse.exchange.matching.Trader.ofAccount;
import static dev.bourse.exchange.matching.Trader.order;
import static dev.bourse.exchange.matching.Trader.preventing;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The rules and examples of docs/concepts/matching.md")
class MatchingPolicyTest {
    private final Trader trader = new Trader();

    @ParameterizedTest
    @CsvSource({
        "PRICE_TIME, 3:55/55@100",
        "PRO_RATA, 1:5/5@100 2:17/17@100 3:33/33@100",
        "PRICE_SIZE_TIME, 1:10/10@100 2:30/30@100 3:15/15@100"
    })
    void anAuctionDividesTheLastLevelByThePolicy(MatchingPolicy policy, String left) {
        trader.book.changePhase(Phase.OPENING_AUCTION);
        offer(policy, 10, 30, 60);
        trader.sell(4, 99, 5);
        trader.buy(5, 101, 20);
        trader.buy(6, 100, 30);

        trader.book.changePhase(Phase.CONTINUOUS);

        assertThat(trader.orders(Side.SELL)).containsExactly(left.split(" "));
        assertThat(trader.orders(Side.BUY)).isEmpty();
    }

    @Test
    void proRataGivesTheRemainingLotsToTheOldestOrders() {
        offer(MatchingPolicy.PRO_RATA, 10, 10, 10);

        trader.buy(4, 100, 2);

        assertThat(trader.orders(Side.SELL)).containsExactly("1:9/9@100", "2:9/9@100", "3:10/10@100");
    }

    @Test
    void aReducedOrderRanksByItsNewSizeAndItsOldTime() {
        offer(MatchingPolicy.PRICE_SIZE_TIME, 60, 30, 40);
        trader.book.replace(1, 1, 100, 30, 0);

        trader.buy(4, 100, 45);

        assertThat(trader.orders(Side.SELL)).containsExactly("1:25/25@100", "2:30/30@100");
    }

    @ParameterizedTest
    @CsvSource({"PRO_RATA, 1:5/85@100 2:15/55@100", "PRICE_SIZE_TIME, 2:10/50@100 1:10/90@100"})
    void theNextPartOfAnIcebergJoinsTheNextRound(MatchingPolicy policy, String left) {
        trader.book.setPolicy(policy);
        trader.place(iceberg(1, Side.SELL, 100, 100, 10));
        trader.place(iceberg(2, Side.SELL, 100, 100, 30));

        trader.buy(3, 100, 60);

        assertThat(trader.orders(Side.SELL)).containsExactly(left.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "CANCEL_RESTING, 1:8/8@100 2:24/24@100",
        "CANCEL_INCOMING, 1:10/10@100 2:30/30@100 3:60/60@100",
        "CANCEL_BOTH, 1:10/10@100 2:30/30@100"
    })
    void selfTradePreventionAppliesBeforeTheFirstTradeAtAPrice(SelfTradePrevention rule, String left) {
        offer(MatchingPolicy.PRO_RATA, 10, 30, 60);

        trader.place(preventing(rule, ofAccount(3, order(4, Side.BUY, 100, 8))));

        assertThat(trader.orders(Side.SELL)).containsExactly(left.split(" "));
        assertThat(trader.orders(Side.BUY)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PRO_RATA", "PRICE_SIZE_TIME"})
    void dryRunAndFillOrKillDoNotCountAPriceAtWhichTheOrderStops(MatchingPolicy policy) {
        offer(policy, 10, 30, 60);
        trader.sell(4, 99, 5);
        OrderRequest buy = preventing(
                SelfTradePrevention.CANCEL_INCOMING, ofAccount(3, order(5, Side.BUY, TimeInForce.FOK, 100, 8)));
        SweepEstimate estimate = new SweepEstimate();

        trader.book.preview().estimate(buy, estimate);

        assertThat(estimate.quantity).isEqualTo(5);
        assertThat(estimate.cancelsRest).isTrue();
        assertThat(trader.place(buy)).isEqualTo(RejectReason.CANNOT_FILL);
    }

    /** Sells at 100. Ids and accounts count from 1. */
    private void offer(MatchingPolicy policy, long... quantities) {
        trader.book.setPolicy(policy);
        for (int id = 1; id <= quantities.length; id++) {
            trader.place(ofAccount(id, order(id, Side.SELL, 100, quantities[id - 1])));
        }
    }
}
