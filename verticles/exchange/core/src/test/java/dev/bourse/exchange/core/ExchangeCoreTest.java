package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ExchangeCoreTest {
    private final TestExchange exchange = TestExchange.open();

    @Test
    @DisplayName("a match gives two executions with their fees, and the price improvement is released exactly")
    void match() {
        exchange.sell(ALICE, 10, 99);

        var outputs = exchange.buy(BOB, 10, 100);

        assertThat(outputs)
                .containsExactly(
                        "OrderAccepted clientOrderId=2 accountId=2 orderId=33554433 price=100"
                                + " quantity=10 stopPrice=0 displayQuantity=0 minimumQuantity=0 expireTime=0"
                                + " funds=0 held=1002 instrumentId=7 side=BUY orderType=LIMIT"
                                + " timeInForce=GTC selfTradePrevention=NONE postOnly=NO"
                                + " hasOptions=NO",
                        "Executed matchId=1 orderId=33554433 accountId=2 instrumentId=7 price=99"
                                + " quantity=10 remaining=0 value=990 fee=2 held=0 side=BUY liquidity=TAKER baseFee=0",
                        "Executed matchId=1 orderId=16777216 accountId=1 instrumentId=7 price=99"
                                + " quantity=10 remaining=0 value=990 fee=1 held=0 side=SELL"
                                + " liquidity=MAKER baseFee=0");
        assertThat(exchange.available(BOB, USD)).isEqualTo(1_000_000 - 990 - 2);
        assertThat(exchange.held(BOB, USD)).isZero();
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 + 990 - 1);
        assertThat(exchange.available(0, USD)).isEqualTo(3);
        assertThat(exchange.available(BOB, ACME)).isEqualTo(1_010);
    }
}
