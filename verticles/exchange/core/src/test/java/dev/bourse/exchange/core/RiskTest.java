package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.message.CommandWriter.KEEP;
import static dev.bourse.exchange.message.CommandWriter.KEEP_INT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RiskTest {
    private final TestExchange exchange = TestExchange.open();

    private void limitInstrument(long quantity, long value, long position, long dayVolume) {
        exchange.send(w -> w.lengthOf(w.setInstrumentLimits(0)
                .instrumentId(ACME_USD)
                .maxOrderQuantity(quantity)
                .maxOrderValue(value)
                .maxPosition(position)
                .maxDayVolume(dayVolume)));
    }

    private void limitAccount(int openOrders, int rate, long quantity, long value, long position, long dayVolume) {
        exchange.send(w -> w.lengthOf(w.setAccountLimits(0)
                .accountId(ALICE)
                .maxOpenOrders(openOrders)
                .maxOrdersPerSecond(rate)
                .maxOrderQuantity(quantity)
                .maxOrderValue(value)
                .maxPosition(position)
                .maxDayVolume(dayVolume)));
    }

    @Test
    @DisplayName("an order above the maximum quantity of the instrument or of the account is rejected")
    void orderQuantity() {
        limitInstrument(10, 0, 0, 0);
        assertThat(reason(exchange.buy(ALICE, 11, 100))).isEqualTo("MAX_ORDER_QUANTITY");
        assertThat(exchange.buy(ALICE, 10, 100)).hasSize(2);
        limitAccount(0, 0, 9, 0, 0, 0);
        assertThat(reason(exchange.buy(ALICE, 10, 100))).isEqualTo("MAX_ORDER_QUANTITY");
    }

    @Test
    @DisplayName("an order above the maximum value is rejected")
    void orderValue() {
        limitAccount(0, 0, 0, 1_000, 0, 0);
        assertThat(reason(exchange.buy(ALICE, 10, 101))).isEqualTo("MAX_ORDER_VALUE");
        assertThat(exchange.buy(ALICE, 10, 100)).hasSize(2);
    }

    @Test
    @DisplayName("the owned lots and open buys of an account never exceed the maximum position")
    void position() {
        limitInstrument(0, 0, 1_010, 0);
        exchange.buy(ALICE, 6, 100);
        assertThat(reason(exchange.buy(ALICE, 5, 100))).isEqualTo("MAX_POSITION");
        assertThat(exchange.buy(ALICE, 4, 100)).hasSize(2);
        assertThat(exchange.sell(ALICE, 5, 110)).hasSize(2);
    }

    @Test
    @DisplayName("an account cannot have more open orders than its maximum, and a cancel allows another one")
    void openOrders() {
        limitAccount(1, 0, 0, 0, 0, 0);
        exchange.buy(ALICE, 1, 100);
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("MAX_OPEN_ORDERS");
        exchange.cancel(ALICE, exchange.lastOrderId);
        assertThat(exchange.buy(ALICE, 1, 100)).hasSize(2);
    }

    @Test
    @DisplayName("the traded and open lots of a day have a maximum, and restart from zero at the end of the day")
    void dayVolume() {
        limitInstrument(0, 0, 0, 10);
        exchange.sell(BOB, 6, 100);
        exchange.buy(ALICE, 6, 100);
        assertThat(reason(exchange.buy(ALICE, 5, 100))).isEqualTo("MAX_DAY_VOLUME");
        exchange.send(w -> w.endDay(0));
        assertThat(exchange.buy(ALICE, 5, 100)).hasSize(2);
    }

    @Test
    @DisplayName("a buy too far above the market price, or a sell too far below it, is rejected")
    void collar() {
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 0, 1_000, 200));
        assertThat(exchange.buy(ALICE, 1, 221)).singleElement().asString().contains(" allowed=220 ");
        assertThat(exchange.sell(ALICE, 1, 179)).singleElement().asString().contains(" allowed=180 ");
        assertThat(exchange.buy(ALICE, 1, 20)).hasSize(2);
        assertThat(exchange.sell(ALICE, 1, 900)).hasSize(2);
        exchange.sell(BOB, 1, 210);
        exchange.buy(ALICE, 1, 210);
        assertThat(exchange.buy(ALICE, 1, 231)).hasSize(2);
    }

    @Test
    @DisplayName("in a new instrument, the first offer is the market price for the collar")
    void firstTrade() {
        TestExchange exchange = TestExchange.openWithPriceLimits();
        exchange.sell(BOB, 1, 100);
        exchange.sell(BOB, 1, 99_000);
        assertThat(reason(exchange.buy(ALICE, 2, 99_000))).isEqualTo("PRICE_COLLAR");
        var outputs = exchange.place(
                ALICE,
                Side.BUY,
                2,
                0,
                order -> order.orderType(OrderType.MARKET).timeInForce(TimeInForce.IOC));
        assertThat(outputs).hasSize(5);
        assertThat(outputs.get(1)).startsWith("PriceBandsSet").contains("referencePrice=100 ");
        assertThat(outputs.get(2)).startsWith("Executed").contains("price=100 ");
        assertThat(outputs.get(4)).startsWith("OrderCancelled").endsWith("reason=PRICE_COLLAR");
        assertThat(exchange.held(ALICE, USD)).isZero();
    }

    @Test
    @DisplayName("the collar of a stop order is around its stop price, not around the market price")
    void collarOfStops() {
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 0, 1_000, KEEP));
        exchange.sell(BOB, 1, 100);
        exchange.buy(ALICE, 1, 100);
        assertThat(exchange.place(
                        ALICE,
                        Side.BUY,
                        1,
                        155,
                        order -> order.orderType(OrderType.STOP_LIMIT).stopPrice(150)))
                .hasSize(1);
        assertThat(reason(exchange.place(
                        ALICE,
                        Side.BUY,
                        1,
                        166,
                        order -> order.orderType(OrderType.STOP_LIMIT).stopPrice(150))))
                .isEqualTo("PRICE_COLLAR");
    }

    @Test
    @DisplayName("single limits can be changed, and the output has all limits before and after the change")
    void partOfTheLimits() {
        limitInstrument(10, 0, 0, 7);
        assertThat(exchange.send(w -> w.lengthOf(w.setInstrumentLimits(0)
                        .instrumentId(ACME_USD)
                        .maxOrderValue(5_000)
                        .maxDayVolume(0))))
                .containsExactly("InstrumentLimitsSet instrumentId=7 padding=[0,0,0,0] maxOrderQuantity=10"
                        + " maxOrderValue=5000 maxPosition=0 maxDayVolume=0 oldMaxOrderQuantity=10 oldMaxOrderValue=0"
                        + " oldMaxPosition=0 oldMaxDayVolume=7");
        limitAccount(5, 6, 0, 0, 0, 0);
        assertThat(exchange.send(
                        w -> w.lengthOf(w.setAccountLimits(0).accountId(ALICE).maxOrdersPerSecond(-1))))
                .singleElement()
                .asString()
                .contains("maxOpenOrders=5 maxOrdersPerSecond=-1 oldMaxOpenOrders=5 oldMaxOrdersPerSecond=6");
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("ORDER_RATE");
        assertThat(reason(exchange.send(w -> w.lengthOf(
                        w.setInstrumentLimits(0).instrumentId(ACME_USD).maxOrderQuantity(-2)))))
                .isEqualTo("INVALID_LIMIT");
        assertThat(exchange.send(w -> w.setFees(0, ACME_USD, KEEP_INT, 0)))
                .containsExactly(
                        "FeesSet instrumentId=7 makerFeeBps=10 takerFeeBps=0 oldMakerFeeBps=10 oldTakerFeeBps=20"
                                + " makerExtraPpm=0 takerExtraPpm=0 oldMakerExtraPpm=0 oldTakerExtraPpm=0"
                                + " feeAsset=QUOTE oldFeeAsset=QUOTE");
    }

    @Test
    @DisplayName("a limit of -1 allows nothing, so an account that may have no position can only sell")
    void nothingAllowed() {
        limitAccount(0, 0, 0, 0, -1, 0);
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("MAX_POSITION");
        assertThat(exchange.sell(ALICE, 1, 100)).hasSize(2);
    }

    @Test
    @DisplayName("orders per second are counted by the log's time, and the next second starts at zero")
    void rate() {
        limitAccount(0, 2, 0, 0, 0, 0);
        exchange.now = 5_999_998;
        exchange.buy(ALICE, 1, 100);
        exchange.buy(ALICE, 1, 100);
        exchange.now = 5_999_999;
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("ORDER_RATE");
        exchange.now = 6_000_000;
        assertThat(exchange.buy(ALICE, 1, 100)).hasSize(2);
    }

    @Test
    @DisplayName("only verified accounts can withdraw and place orders")
    void accountStatus() {
        exchange.send(w -> w.changeKyc(0, ALICE, Kyc.PENDING));
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("ACCOUNT_NOT_VERIFIED");
        assertThat(reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 1, 999))))
                .isEqualTo("ACCOUNT_NOT_VERIFIED");
        exchange.send(w -> w.changeKyc(0, ALICE, Kyc.VERIFIED));
        assertThat(reason(exchange.buy(99, 1, 100))).isEqualTo("UNKNOWN_ACCOUNT");
        assertThat(reason(exchange.buy(0, 1, 100))).isEqualTo("UNKNOWN_ACCOUNT");
    }

    @Test
    @DisplayName("an engaged kill switch cancels all orders, newest first, and blocks orders and withdrawals")
    void killSwitch() {
        exchange.buy(ALICE, 1, 100);
        long first = exchange.lastOrderId;
        exchange.sell(ALICE, 2, 110);
        long second = exchange.lastOrderId;

        var outputs = exchange.send(w -> w.setKillSwitch(0, ALICE, true));

        assertThat(outputs).hasSize(4);
        assertThat(outputs.get(0)).isEqualTo("KillSwitchSet accountId=1 engaged=YES");
        assertThat(outputs.get(1)).contains(" orderId=" + second).endsWith("reason=KILL_SWITCH");
        assertThat(outputs.get(2)).contains(" orderId=" + first).endsWith("reason=KILL_SWITCH");
        assertThat(outputs.get(3))
                .isEqualTo("AllCancelled accountId=1 instrumentId=0 orders=2 reason=KILL_SWITCH sides=BOTH");
        assertThat(exchange.held(ALICE, USD)).isZero();
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("ACCOUNT_KILLED");
        assertThat(reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 1, 999))))
                .isEqualTo("ACCOUNT_KILLED");
        exchange.send(w -> w.setKillSwitch(0, ALICE, false));
        assertThat(exchange.buy(ALICE, 1, 100)).hasSize(2);
    }

    @Test
    @DisplayName("a halted or closed instrument rejects orders, and an auction only accepts those that can wait")
    void instrumentStatus() {
        exchange.phase(Phase.HALTED);
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("PHASE_REFUSES_ORDERS");
        exchange.phase(Phase.CLOSED);
        assertThat(reason(exchange.buy(ALICE, 1, 100))).isEqualTo("PHASE_REFUSES_ORDERS");
        exchange.phase(Phase.OPENING_AUCTION);
        assertThat(reason(exchange.place(
                        ALICE,
                        Side.BUY,
                        1,
                        0,
                        order -> order.orderType(OrderType.MARKET).timeInForce(TimeInForce.FOK))))
                .isEqualTo("PHASE_REFUSES_ORDER_TYPE");
        assertThat(exchange.buy(ALICE, 1, 100)).hasSize(2);
    }

    @Test
    @DisplayName("A value of more than 62 bits is rejected and does not wrap")
    void overflow() {
        assertThat(reason(exchange.buy(ALICE, 1L << 40, 1L << 40))).isEqualTo("VALUE_OVERFLOW");
        assertThat(reason(exchange.buy(ALICE, 1, Long.MAX_VALUE))).isEqualTo("VALUE_OVERFLOW");
        assertThat(reason(exchange.deposit(ALICE, USD, Long.MAX_VALUE))).isEqualTo("AMOUNT_OVERFLOW");
    }
}
