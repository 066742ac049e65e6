package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OrderLifeTest {
    private final TestExchange exchange = TestExchange.open();

    @Test
    @DisplayName("a buy holds its value with the higher fee, a sell holds its shares, and a cancel releases both")
    void holdAndRelease() {
        exchange.buy(ALICE, 7, 999);
        // 7 x 999 = 6993, and 20 basis points of it rounded up are 14.
        assertThat(exchange.held(ALICE, USD)).isEqualTo(7_007);
        exchange.cancel(ALICE, exchange.lastOrderId);
        assertThat(exchange.held(ALICE, USD)).isZero();
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);
        exchange.sell(ALICE, 30, 5_000);
        assertThat(exchange.held(ALICE, ACME)).isEqualTo(30);
        exchange.cancel(ALICE, exchange.lastOrderId);
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_000);
    }

    @Test
    @DisplayName("after a partial fill, an order holds exactly the amount for its open quantity")
    void partialFill() {
        exchange.buy(ALICE, 10, 1_000);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(10_020);
        exchange.sell(BOB, 4, 1_000);
        // 6 x 1000 are held with 20 basis points, and 4 x 1000 are paid with the maker's 10.
        assertThat(exchange.held(ALICE, USD)).isEqualTo(6_012);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 - 6_012 - 4_004);
        assertThat(exchange.available(BOB, USD)).isEqualTo(1_000_000 + 4_000 - 8);
        assertThat(exchange.available(0, USD)).isEqualTo(12);
    }

    @Test
    @DisplayName("an order that exceeds the available balance is rejected and changes nothing")
    void insufficient() {
        assertThat(reason(exchange.buy(ALICE, 1_000, 1_000))).isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(reason(exchange.sell(ALICE, 1_001, 1))).isEqualTo("INSUFFICIENT_SHARES");
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000);
        assertThat(exchange.core.view().openOrders()).isZero();
    }

    @Test
    @DisplayName("a client order id is any text, and an account can use it once, even if the order has ended")
    void clientOrderIds() {
        List<String> reasons = new ArrayList<>();
        String uuid = "6f1c2b9e-6a0b-4c9e-9d3e-1b2a3c4d5e6f";
        for (String id : new String[] {"9223372036854775807", "1", "my order", uuid, uuid, "1", "", "", "\u0001"}) {
            reasons.add(placeUnfilled(ALICE, id));
        }
        assertThat(reasons)
                .containsExactly(
                        "taken",
                        "taken",
                        "taken",
                        "taken",
                        "DUPLICATE_CLIENT_ORDER_ID",
                        "DUPLICATE_CLIENT_ORDER_ID",
                        "taken",
                        "taken",
                        "INVALID_CLIENT_ORDER_ID");
        assertThat(placeUnfilled(BOB, uuid)).isEqualTo("taken");
    }

    @Test
    @DisplayName("a repeated order is reported as a duplicate, even if its account can no longer trade")
    void aRepeatedOrderIsADuplicateAfterTheKillSwitch() {
        assertThat(placeUnfilled(ALICE, "x")).isEqualTo("taken");
        exchange.send(w -> w.setKillSwitch(0, ALICE, true));
        assertThat(placeUnfilled(ALICE, "x")).isEqualTo("DUPLICATE_CLIENT_ORDER_ID");
        assertThat(placeUnfilled(ALICE, "y")).isEqualTo("ACCOUNT_KILLED");
    }

    private String placeUnfilled(int account, String id) {
        exchange.writer
                .place(0, account, ACME_USD)
                .clientOrderId(id)
                .timeInForce(TimeInForce.IOC)
                .price(1)
                .quantity(1);
        List<String> outputs = exchange.apply(CommandWriter.PLACE);
        return outputs.size() == 1 ? reason(outputs) : "taken";
    }

    @Test
    @DisplayName("the value 0 is rejected in optional fields, because it is not the same as no value")
    void zeroIsNotAbsent() {
        exchange.sell(BOB, 5, 100);
        assertThat(reason(exchange.place(
                        ALICE,
                        Side.BUY,
                        1,
                        0,
                        order -> order.orderType(OrderType.MARKET)
                                .timeInForce(TimeInForce.IOC)
                                .funds(0))))
                .isEqualTo("INVALID_FUNDS");
        assertThat(reason(exchange.place(
                        ALICE,
                        Side.BUY,
                        1,
                        1,
                        order -> order.orderType(OrderType.MARKET)
                                .timeInForce(TimeInForce.IOC)
                                .price(0))))
                .isEqualTo("INVALID_PRICE");
        assertThat(reason(exchange.place(ALICE, Side.BUY, 1, 1, order -> order.stopPrice(0))))
                .isEqualTo("INVALID_STOP_PRICE");
        assertThat(reason(exchange.place(ALICE, Side.BUY, 1, 1, order -> order.displayQuantity(0))))
                .isEqualTo("INVALID_DISPLAY_QUANTITY");
        assertThat(reason(exchange.place(ALICE, Side.BUY, 1, 1, order -> order.minimumQuantity(0))))
                .isEqualTo("INVALID_MINIMUM_QUANTITY");
        assertThat(reason(exchange.place(ALICE, Side.BUY, 1, 1, order -> order.expireTime(0))))
                .isEqualTo("INVALID_EXPIRE_TIME");
        exchange.buy(ALICE, 2, 10);
        long order = exchange.lastOrderId;
        assertThat(reason(
                        exchange.replace(ALICE, order, change -> change.price(9).quantity(0))))
                .isEqualTo("INVALID_QUANTITY");
        assertThat(reason(
                        exchange.replace(ALICE, order, change -> change.price(0).quantity(1))))
                .isEqualTo("INVALID_PRICE");
        assertThat(reason(exchange.replace(ALICE, order, change -> change.stopPrice(0))))
                .isEqualTo("INVALID_STOP_PRICE");
        assertThat(reason(exchange.replace(ALICE, order, change -> {}))).isEqualTo("NOTHING_TO_REPLACE");
        assertThat(reason(exchange.cancel(ALICE, 0))).isEqualTo("UNKNOWN_ORDER");
        assertThat(reason(exchange.send(w -> w.cancelAllOfAccount(0, ALICE, 0))))
                .isEqualTo("UNKNOWN_INSTRUMENT");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(21);
    }

    @Test
    @DisplayName("an order that is filled in parts pays the fee of its total value")
    void feeOfParts() {
        // Given an order of 4,000, of which the maker pays 10 basis points and the taker 20
        exchange.sell(BOB, 40, 100);

        // When it is filled in forty parts, each of which alone would pay 1
        for (int i = 0; i < 40; i++) {
            exchange.buy(ALICE, 1, 100);
        }

        // Then its fee is 4, and the forty takers of 100 each pay 1
        assertThat(exchange.available(BOB, USD)).isEqualTo(1_000_000 + 4_000 - 4);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 - 4_000 - 40);
        assertThat(exchange.available(0, USD)).isEqualTo(4 + 40);
    }

    @Test
    @DisplayName("the taker and maker fees of an order are added, each at its own rate, and rounded once")
    void feeOfBothSides() {
        // Given a buy that takes 4 x 100 at 20 basis points, which is 0.8, and rests with the other 16
        exchange.sell(BOB, 4, 100);
        exchange.buy(ALICE, 20, 100);
        assertThat(exchange.available(ALICE, USD) + exchange.held(ALICE, USD)).isEqualTo(1_000_000 - 400 - 1);

        // When it buys 2 more as the maker at 10 basis points, which is 0.2
        exchange.sell(BOB, 2, 100);

        // Then the fee is still 1, and what is held covers the other 14 x 100 with 20 basis points, 2.8
        assertThat(exchange.available(ALICE, USD) + exchange.held(ALICE, USD)).isEqualTo(1_000_000 - 600 - 1);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(1_403);
        exchange.cancel(ALICE, exchange.lastOrderId - 1);
    }

    @Test
    @DisplayName("a repeated transfer is made only once, and no other transfer can have its reference")
    void references() {
        long highest = Long.MAX_VALUE;
        assertThat(exchange.send(w -> w.deposit(0, ALICE, USD, 5, highest))).hasSize(1);
        assertThat(exchange.send(w -> w.deposit(0, ALICE, USD, 5, 77))).hasSize(1);
        assertThat(exchange.send(w -> w.deposit(0, BOB, USD, 5, highest))).hasSize(1);
        assertThat(reason(exchange.send(w -> w.deposit(0, ALICE, USD, 5, highest))))
                .isEqualTo("TRANSFER_REPEATED");
        assertThat(reason(exchange.send(w -> w.deposit(0, ALICE, USD, 6, highest))))
                .isEqualTo("DUPLICATE_REFERENCE");
        assertThat(reason(exchange.send(w -> w.deposit(0, ALICE, ACME, 5, highest))))
                .isEqualTo("DUPLICATE_REFERENCE");
        assertThat(reason(exchange.send(w -> w.withdraw(0, ALICE, USD, 5, highest))))
                .isEqualTo("DUPLICATE_REFERENCE");
        assertThat(reason(exchange.send(w -> w.deposit(0, ALICE, USD, 5, "")))).isEqualTo("INVALID_REFERENCE");
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_010);
    }

    @Test
    @DisplayName("a cancellation contains the client order id and the filled quantity")
    void aCancellationContainsTheFilledQuantity() {
        exchange.buy(ALICE, 5, 100);
        long order = exchange.lastOrderId;
        exchange.sell(BOB, 2, 100);
        assertThat(exchange.cancel(ALICE, order))
                .containsExactly("OrderCancelled clientOrderId=1 accountId=1 orderId=" + order
                        + " quantity=3 filled=2 price=100 instrumentId=7 side=BUY reason=REQUESTED");
    }

    @Test
    @DisplayName("An account can cancel its orders by client order id, but not those of another account")
    void cancelByClientOrderId() {
        exchange.buy(ALICE, 1, 100);
        long order = exchange.lastOrderId;
        assertThat(reason(exchange.cancel(BOB, order))).isEqualTo("NOT_THE_OWNER");
        assertThat(reason(exchange.send(w -> w.cancelOrder(0, BOB, "1")))).isEqualTo("UNKNOWN_ORDER");
        assertThat(exchange.send(w -> w.cancelOrder(0, ALICE, "1"))).hasSize(1);
        assertThat(reason(exchange.cancel(ALICE, order))).isEqualTo("UNKNOWN_ORDER");
    }

    @Test
    @DisplayName("A market buy costs at most its funds with the fee or is rejected, and the rest is released")
    void marketBuy() {
        exchange.sell(BOB, 5, 100);
        exchange.sell(BOB, 5, 200);
        // 5 x 100 + 3 x 200 = 1100, and 20 basis points rounded up are 3.
        assertThat(reason(market(1_102))).isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(market(1_103)).hasSize(5);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 - 1_100 - 3);
        assertThat(exchange.held(ALICE, USD)).isZero();
    }

    private List<String> market(long funds) {
        return exchange.place(
                ALICE,
                Side.BUY,
                8,
                0,
                order -> order.orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.IOC)
                        .funds(funds));
    }

    @Test
    @DisplayName("A budget buy is filled completely within its budget or is rejected, and its fee is added")
    void budget() {
        exchange.sell(BOB, 5, 100);
        assertThat(reason(budget(499))).isEqualTo("CANNOT_FILL");
        assertThat(exchange.held(ALICE, USD)).isZero();
        assertThat(budget(600)).hasSize(3);
        assertThat(exchange.available(ALICE, USD)).isEqualTo(1_000_000 - 500 - 1);
    }

    private List<String> budget(long funds) {
        return exchange.place(
                ALICE,
                Side.BUY,
                5,
                0,
                order -> order.timeInForce(TimeInForce.FOK_BUDGET).funds(funds));
    }

    @Test
    @DisplayName("A GTD order expires before the first command at or after its expiry time")
    void expiry() {
        exchange.place(
                ALICE,
                Side.BUY,
                1,
                100,
                order -> order.timeInForce(TimeInForce.GTD).expireTime(exchange.now + 50));
        exchange.now += 49;
        assertThat(exchange.tick()).isEmpty();
        exchange.now += 1;
        var outputs = exchange.sell(BOB, 1, 100);
        assertThat(outputs).hasSize(3);
        assertThat(outputs.get(0)).startsWith("OrderCancelled clientOrderId=1 ").endsWith("reason=EXPIRED");
        assertThat(outputs.get(2)).startsWith("OrderRested ");
    }

    @Test
    @DisplayName("A DAY order is cancelled at the end of the day, and when its instrument closes")
    void day() {
        exchange.place(ALICE, Side.BUY, 1, 100, order -> order.timeInForce(TimeInForce.DAY));
        exchange.buy(ALICE, 1, 100);
        assertThat(exchange.send(w -> w.endDay(0)))
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("OrderCancelled ").endsWith("reason=END_OF_DAY"),
                        last -> assertThat(last).isEqualTo("DayEnded orders=1 marketId=0 date=0"));
        exchange.place(ALICE, Side.BUY, 1, 100, order -> order.timeInForce(TimeInForce.DAY));
        assertThat(exchange.phase(Phase.CLOSED))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("PhaseChanged instrumentId=7 phase=CLOSED byPriceBand=NO"),
                        last -> assertThat(last).startsWith("OrderCancelled ").endsWith("reason=END_OF_DAY"));
        assertThat(exchange.core.view().openOrders()).isEqualTo(1);
    }

    @Test
    @DisplayName("A replace adjusts the held amount, and is rejected if the available balance is too low")
    void replace() {
        exchange.buy(ALICE, 10, 1_000);
        long order = exchange.lastOrderId;
        assertThat(reason(exchange.replace(ALICE, order, change -> change.price(100_000))))
                .isEqualTo("INSUFFICIENT_FUNDS");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(10_020);
        assertThat(exchange.replace(ALICE, order, change -> change.quantity(4)))
                .containsExactly("OrderReplaced orderId=" + order + " accountId=1 instrumentId=7"
                        + " price=1000 quantity=4 remaining=4 held=4008 stopPrice=0 side=BUY"
                        + " keptPriority=YES automatic=NO suspended=NO");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(4_008);
        assertThat(exchange.replace(ALICE, order, change -> change.price(2_000)))
                .hasSize(2);
        assertThat(exchange.held(ALICE, USD)).isEqualTo(8_016);
    }

    @Test
    @DisplayName("An account with a balance cannot be closed, and the number of a closed one cannot be reused")
    void closing() {
        exchange.send(w -> w.openAccount(0, 3));
        exchange.send(w -> w.changeKyc(0, 3, dev.bourse.exchange.protocol.Kyc.VERIFIED));
        exchange.deposit(3, USD, 5);
        assertThat(reason(exchange.send(w -> w.closeAccount(0, 3)))).isEqualTo("ACCOUNT_NOT_EMPTY");
        exchange.withdrawn(3, USD, 5);
        assertThat(exchange.send(w -> w.closeAccount(0, 3))).containsExactly("AccountClosed accountId=3");
        assertThat(reason(exchange.send(w -> w.openAccount(0, 3)))).isEqualTo("ACCOUNT_EXISTS");
        assertThat(reason(exchange.deposit(3, USD, 5))).isEqualTo("ACCOUNT_CLOSED");
    }

    @Test
    @DisplayName("bytes that are not a command are rejected and counted, and change nothing else")
    void malformed() {
        exchange.buy(ALICE, 1, 100);
        for (int length = 0; length < CommandWriter.PLACE; length++) {
            exchange.writer.place(0, ALICE, ACME_USD, 50).price(1).quantity(1);
            assertThat(reason(exchange.apply(length))).isEqualTo("MALFORMED");
        }
        exchange.buffer.putShort(2, (short) 99);
        assertThat(reason(exchange.apply(CommandWriter.PLACE))).isEqualTo("UNKNOWN_TEMPLATE");
        exchange.buffer.putShort(4, (short) 9);
        assertThat(reason(exchange.apply(CommandWriter.PLACE))).isEqualTo("UNKNOWN_VERSION");
        assertThat(exchange.core.view().openOrders()).isEqualTo(1);
    }

    @Test
    @DisplayName("Time never goes back")
    void time() {
        exchange.now = 100;
        exchange.tick();
        assertThat(exchange.core.timestamp()).isEqualTo(1_000_000);
    }
}
