package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static dev.bourse.exchange.order.OrderField.AMOUNT;
import static dev.bourse.exchange.order.OrderField.DISPLAY_QUANTITY;
import static dev.bourse.exchange.order.OrderField.EXPIRE_TIME;
import static dev.bourse.exchange.order.OrderField.POST_ONLY;
import static dev.bourse.exchange.order.OrderField.SELF_TRADE_PREVENTION;
import static dev.bourse.exchange.order.OrderField.SELF_TRADE_SCOPE;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_LIMIT_PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_PRICE;
import static dev.bourse.exchange.order.OrderField.TAKE_PROFIT_PRICE;
import static dev.bourse.exchange.order.OrderField.TRAILING_BPS;
import static dev.bourse.exchange.order.OrderField.TRAILING_DISTANCE;
import static dev.bourse.exchange.order.OrderField.TRIGGER_AT_ONCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.order.SpotFlags;
import dev.bourse.exchange.protocol.MatchingPolicy;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The examples of "Order handling" in {@code docs/concepts/rule-book.md}, in cents. */
class OrderRulesTest {
    private static final int FIRM = Accounts.FIRST_OF_FIRMS;
    private static final int NORTH = FIRM + 1;
    private static final int SOUTH = FIRM + 2;
    private static final long KEEP = CommandWriter.KEEP;
    private static final long SECOND = 1_000_000;

    private TestExchange exchange = new TestExchange();
    private OrderKey key = OrderKey.NONE;

    @Test
    void aReplaceKeepsPostOnlyAndSelfTradePrevention() {
        long quiet = place(ALICE, buy(10, 990).set(POST_ONLY, 1));
        long careful =
                place(ALICE, buy(10, 980).set(SELF_TRADE_PREVENTION, SelfTradePrevention.CANCEL_INCOMING.value()));
        place(ALICE, sell(10, 1010));

        assertThat(reason(replace(quiet, 1010, KEEP))).isEqualTo("WOULD_TRADE");
        assertThat(replace(careful, 1010, KEEP).getLast()).endsWith("reason=SELF_TRADE");
    }

    @ParameterizedTest
    @CsvSource({"11, 900, NO", "10, 910, NO", "9, 900, YES"})
    void aWaitingStopKeepsItsPlaceOnlyIfItShrinks(long quantity, long limit, String kept) {
        long stop = place(ALICE, sell(10, 900).type(OrderType.STOP_LIMIT).set(STOP_PRICE, 950));

        assertThat(replace(stop, limit, quantity).getFirst()).contains("keptPriority=" + kept);
    }

    @Test
    void aStopCannotGrowInAHalt() {
        long stop = place(ALICE, stopSell(950));
        exchange.phase(Phase.HALTED);

        assertThat(verdict(replace(stop, KEEP, 11))).isEqualTo("PHASE_REFUSES_ORDERS");
        assertThat(verdict(replace(stop, KEEP, 9))).isEqualTo("OrderReplaced");
    }

    @Test
    void anOrderOutsideTheCollarCanShrinkButNotGrow() {
        long stop = place(ALICE, sell(10, 860).type(OrderType.STOP_LIMIT).set(STOP_PRICE, 950));
        exchange.send(w -> w.setPriceBands(0, ACME_USD, 2000, 500, KEEP));

        assertThat(verdict(replace(stop, KEEP, 11))).isEqualTo("PRICE_COLLAR");
        assertThat(verdict(replace(stop, 860, 9))).isEqualTo("OrderReplaced");
    }

    @Test
    void aBuyForAnAmountStaysWithinIt() {
        long order = place(ALICE, buy(0, 990).set(AMOUNT, 10_000));

        assertThat(verdict(replace(order, 1000, KEEP))).isEqualTo("EXCEEDS_ORDER_AMOUNT");
        assertThat(verdict(replace(order, 1000, 9))).isEqualTo("OrderReplaced");
    }

    @Test
    void theFilledPartCountsForTheLimitOfAKey() {
        long order = place(ALICE, buy(10, 1000));
        place(BOB, sell(9, 1000));
        key = new OrderKey(1, 10_000, 0, 0);

        assertThat(verdict(replace(order, KEEP, 19))).isEqualTo("KEY_MAX_ORDER_VALUE");
    }

    @Test
    void aNewPeakLosesThePlaceAndTheSamePeakKeepsIt() {
        long iceberg = place(ALICE, sell(100, 1010).set(DISPLAY_QUANTITY, 10));
        place(BOB, sell(5, 1010));

        assertThat(change(iceberg, DISPLAY_QUANTITY, 10))
                .singleElement()
                .asString()
                .contains("keptPriority=YES");
        assertThat(reason(change(iceberg, DISPLAY_QUANTITY, 101))).isEqualTo("INVALID_DISPLAY_QUANTITY");
        List<String> outputs = change(iceberg, DISPLAY_QUANTITY, 20);
        assertThat(outputs.get(0)).startsWith("OrderTermsChanged").contains("displayQuantity=20");
        assertThat(outputs.get(1)).contains("keptPriority=NO");
        assertThat(outputs.get(2)).contains("displayed=20 remaining=100");
        place(NORTH, buy(5, 1010));
        assertThat(exchange.openOrders(BOB)).isEmpty();
    }

    @Test
    void aWaitingIcebergShowsItsNewPeakAfterItsTrigger() {
        long stop = place(
                ALICE,
                sell(100, 960).type(OrderType.STOP_LIMIT).set(STOP_PRICE, 950).set(DISPLAY_QUANTITY, 10));
        change(stop, DISPLAY_QUANTITY, 20);

        trade(950);

        assertThat(exchange.outputs.getLast()).contains("displayed=20 remaining=100");
    }

    @Test
    void aChangeThatTheBookRejectsChangesNothing() {
        long order = place(ALICE, expiring(10).set(POST_ONLY, 1).set(DISPLAY_QUANTITY, 5));
        place(BOB, sell(1, 1010));
        OrderChange change = OrderChange.NONE.with(EXPIRE_TIME, 20 * SECOND).with(DISPLAY_QUANTITY, 6);

        assertThat(reason(replace(order, 1010, KEEP, KEEP, change))).isEqualTo("WOULD_TRADE");

        assertThat(replace(order, 980, KEEP).getLast()).contains("displayed=5");
        assertThat(openAt(10)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5", "20", "10"})
    void anOrderEndsAtItsLatestExpiryAlsoAfterARestart(long second) {
        long order = place(ALICE, expiring(10));
        for (int i = 0; i < 200; i++) {
            change(order, EXPIRE_TIME, (3 + i % 30) * SECOND);
        }
        assertThat(change(order, EXPIRE_TIME, second * SECOND).getLast()).contains("keptPriority=YES");

        assertThat(openAt(second - 1)).hasSize(1);
        restart();
        assertThat(openAt(second - 1)).hasSize(1);
        assertThat(openAt(second)).isEmpty();
    }

    @Test
    void aNewTrailStartsFromTheLastPriceAndTakesTheLimitAlong() {
        long stop = place(ALICE, sell(10, 940).type(OrderType.STOP_LIMIT).set(TRAILING_DISTANCE, 50));
        trade(1040);
        trade(1020);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 980 stop 990");

        change(stop, TRAILING_BPS, 100);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 1000 stop 1010");

        restart();
        trade(1030);
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 at 1010 stop 1020");
    }

    @Test
    void aBracketChangesUntilItHasAnExit() {
        long order = place(ALICE, buy(10, 990).set(TAKE_PROFIT_PRICE, 1050));

        assertThat(reason(replace(order, 1050, KEEP))).isEqualTo("INVALID_BRACKET");
        assertThat(reason(change(order, STOP_LOSS_PRICE, 990))).isEqualTo("INVALID_BRACKET");
        assertThat(change(order, STOP_LOSS_PRICE, 950).getLast()).contains("keptPriority=YES");
        place(BOB, sell(4, 990));

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 6 at 990", "SELL 4 at 1050 stop 950");
        assertThat(reason(change(order, STOP_LOSS_PRICE, 960))).isEqualTo("BRACKET_HAS_EXIT");
        assertThat(verdict(change(order, STOP_LOSS_PRICE, 950))).isEqualTo("OrderReplaced");
    }

    @Test
    void aKeyCannotGiveABracketAStopLossThatItCouldNotPlace() {
        long order = place(ALICE, buy(10, 990).set(STOP_LOSS_PRICE, 950).set(STOP_LOSS_LIMIT_PRICE, 945));
        key = new OrderKey(1, 0, 0, 100);

        assertThat(reason(change(order, STOP_LOSS_LIMIT_PRICE, 900))).isEqualTo("KEY_PRICE_COLLAR");
    }

    @ParameterizedTest
    @CsvSource({
        "DISPLAY_QUANTITY, 5, INVALID_DISPLAY_QUANTITY",
        "EXPIRE_TIME, 9000000, INVALID_EXPIRE_TIME",
        "TRAILING_DISTANCE, 5, INVALID_TRAIL",
        "TAKE_PROFIT_PRICE, 1050, INVALID_BRACKET",
        "TRIGGER_AT_ONCE, 1, INVALID_TRIGGER_AT_ONCE"
    })
    void aReplaceAddsNothingThatTheOrderLacks(OrderField field, long value, String reason) {
        assertThat(reason(change(place(ALICE, buy(10, 990)), field, value))).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource({"1000, STOP_WOULD_TRIGGER", "999, OrderAccepted"})
    void aStopThatTheLastPriceHasReachedIsRefused(long stopPrice, String answer) {

        assertThat(verdict(send(stopSell(stopPrice).build().command(0, ALICE)))).isEqualTo(answer);
    }

    @Test
    void aStopTriggersAtOnceIfEachRequestAsksForIt() {
        place(BOB, buy(20, 990));
        place(ALICE, stopSell(1000).set(TRIGGER_AT_ONCE, 1));
        long waiting = place(ALICE, stopSell(950).set(TRIGGER_AT_ONCE, 1));

        assertThat(replace(waiting, KEEP, KEEP, 990, OrderChange.NONE).getFirst())
                .contains("allowed=990", "STOP_WOULD_TRIGGER");
        replace(waiting, KEEP, KEEP, 990, OrderChange.NONE.with(TRIGGER_AT_ONCE, 1));

        assertThat(exchange.openOrders(BOB)).isEmpty();
    }

    @Test
    void anOrderThatTakesAProfitWaitsForABetterPrice() {
        assertThat(verdict(send(takeProfit(1000).build().command(0, ALICE)))).isEqualTo("STOP_WOULD_TRIGGER");
        long order = place(ALICE, takeProfit(1050).set(DISPLAY_QUANTITY, 5));
        assertThat(change(order, DISPLAY_QUANTITY, 4).getLast()).contains("suspended=YES");
        assertThat(verdict(replace(order, KEEP, KEEP, 990, OrderChange.NONE))).isEqualTo("INVALID_STOP_PRICE");
        restart();

        trade(1049);
        assertThat(exchange.openOrders(ALICE)).singleElement().asString().contains("stop 1050");
        place(BOB, buy(11, 1050));
        place(NORTH, sell(1, 1050));

        assertThat(exchange.openOrders(ALICE)).isEmpty();
        assertThat(exchange.openOrders(BOB)).isEmpty();
    }

    @Test
    void aTrailBeginsAtItsActivationPriceAndCanKeepItsLimit() {
        NewOrder.Builder trailing = takeProfit(1050).set(STOP_PRICE, 0).set(TRAILING_DISTANCE, 20);
        place(ALICE, trailing.set(OrderField.FIXED_LIMIT, 1));
        restart();
        trade(990);
        trade(1060);
        restart();
        assertThat(exchange.openOrders(ALICE)).singleElement().asString().contains("stop 1040");

        trade(1090);
        place(BOB, buy(10, 1040));
        trade(1070);

        assertThat(exchange.openOrders(ALICE)).isEmpty();
    }

    @Test
    void aLenientOrderTakesTheIdOfOneThatHasEndedAndCanExpireUnfilled() {
        byte[] fillOrKill = buy(10, 990)
                .timeInForce(TimeInForce.FOK)
                .clientOrderId("a")
                .build()
                .command(0, ALICE);
        byte[] resting = buy(10, 990).clientOrderId("a").build().command(0, ALICE);

        assertThat(verdict(send(fillOrKill))).isEqualTo("CANNOT_FILL");
        assertThat(send(SpotFlags.lenient(fillOrKill)).getLast()).endsWith("reason=UNFILLED");
        assertThat(exchange.held(ALICE, USD)).isZero();
        assertThat(verdict(send(resting))).isEqualTo("DUPLICATE_CLIENT_ORDER_ID");
        assertThat(verdict(send(SpotFlags.lenient(resting)))).isEqualTo("OrderAccepted");
        restart();
        assertThat(verdict(send(SpotFlags.lenient(resting)))).isEqualTo("DUPLICATE_CLIENT_ORDER_ID");
    }

    @Test
    void anAuctionTakesAnyStopPrice() {
        exchange.phase(Phase.OPENING_AUCTION);

        place(ALICE, stopSell(1010));

        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 10 stop 1010");
    }

    @Test
    void theCloseOfYesterdayTriggersNoStopIfTheOpeningPriceIsAboveIt() {
        exchange.phase(Phase.CLOSING_AUCTION);
        exchange.buy(ALICE, 1, 990);
        exchange.sell(BOB, 1, 990);
        exchange.phase(Phase.CLOSED);
        exchange.phase(Phase.OPENING_AUCTION);
        place(ALICE, stopSell(1000));
        exchange.buy(ALICE, 1, 1050);
        exchange.sell(BOB, 1, 1050);

        exchange.phase(Phase.CONTINUOUS);

        assertThat(exchange.openOrders(ALICE)).hasSize(1);
    }

    @Test
    void theExitOfABracketTriggersAtOnce() {
        place(BOB, buy(10, 930));
        place(BOB, sell(10, 940));

        place(ALICE, buy(10, 990).set(STOP_LOSS_PRICE, 950));

        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_000);
        assertThat(exchange.openOrders(BOB)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"PRICE_TIME", "PRO_RATA"})
    void ordersOfAFirmAvoidEachOtherIfBothAskForIt(MatchingPolicy policy) {
        exchange.send(w -> w.setMatchingPolicy(0, ACME_USD, policy));
        place(NORTH, ofFirm(sell(10, 1000)));
        place(NORTH, sell(10, 1010));
        restart();

        assertThat(reason(send(ofFirm(buy(20, 1010))
                        .timeInForce(TimeInForce.FOK)
                        .build()
                        .command(0, SOUTH))))
                .isEqualTo("CANNOT_FILL");
        assertThat(send(ofFirm(buy(20, 1010)).build().dryRun(0, SOUTH)).getLast())
                .contains("filled=10");
        place(SOUTH, ofFirm(buy(20, 1010)));

        assertThat(exchange.openOrders(NORTH)).isEmpty();
        assertThat(exchange.openOrders(SOUTH)).containsExactly("BUY 10 at 1010");
        place(NORTH, sell(10, 1010));
        assertThat(exchange.openOrders(SOUTH)).isEmpty();
    }

    @Test
    void aFirmDoesNotSetTheCloseAlone() {
        exchange.phase(Phase.CLOSING_AUCTION);
        place(NORTH, ofFirm(buy(1, 950)));
        place(SOUTH, ofFirm(sell(1, 950)));

        exchange.phase(Phase.CLOSED);

        assertThat(exchange.openOrders(NORTH)).isEmpty();
        assertThat(exchange.openOrders(SOUTH)).containsExactly("SELL 1 at 950");
    }

    @Test
    void anExitInheritsTheScopeAlsoForItsStopLeg() {
        place(BOB, sell(10, 1000));
        place(NORTH, ofFirm(buy(10, 1000)).set(TAKE_PROFIT_PRICE, 1050).set(STOP_LOSS_PRICE, 950));
        place(SOUTH, ofFirm(buy(10, 940)));

        trade(950);

        assertThat(exchange.outputs).anyMatch(output -> output.endsWith("reason=SELF_TRADE"));
        assertThat(exchange.available(SOUTH, ACME)).isEqualTo(1_000);
    }

    @Test
    void onlyAnAccountOfAFirmHasItsScope() {
        assertThat(reason(send(ofFirm(buy(1, 990)).build().command(0, ALICE)))).isEqualTo("INVALID_SELF_TRADE_SCOPE");
    }

    @ParameterizedTest
    @CsvSource({"account, 2", "account in instrument, 2", "firm, 3", "instrument, 4"})
    void aMassCancelOfTheSellsTakesTheirStopsAndLeavesTheBuys(String scope, int cancelled) {
        place(NORTH, sell(1, 1010));
        place(NORTH, buy(1, 990));
        place(NORTH, stopSell(950));
        place(SOUTH, sell(1, 1010));
        place(BOB, sell(1, 1010));

        List<String> outputs = exchange.send(w -> switch (scope) {
            case "account" -> w.cancelAllOfAccount(0, NORTH, CommandWriter.ALL_INSTRUMENTS, Sides.SELL);
            case "firm" -> w.cancelAllOfAccount(0, FIRM, CommandWriter.ALL_INSTRUMENTS, Sides.SELL);
            case "instrument" -> w.cancelAllOfInstrument(0, ACME_USD, Sides.SELL);
            default -> w.cancelAllOfAccount(0, NORTH, ACME_USD, Sides.SELL);
        });

        assertThat(outputs.getLast()).contains("orders=" + cancelled, "sides=SELL");
        assertThat(exchange.openOrders(NORTH)).containsExactly("BUY 1 at 990");
    }

    @Test
    void aMassCancelOfOneSideReachesTheOrdersOfAuctions() {
        exchange.phase(Phase.OPENING_AUCTION);
        place(ALICE, sell(1, 0).type(OrderType.MARKET).timeInForce(TimeInForce.IOC));
        place(ALICE, sell(1, 1010).timeInForce(TimeInForce.CLS));
        place(ALICE, buy(1, 990).timeInForce(TimeInForce.CLS));

        exchange.send(w -> w.cancelAllOfInstrument(0, ACME_USD, Sides.SELL));

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 1 at 990");
    }

    @Test
    void aRepeatedMassCancelFindsTheNewOrdersOfItsSide() {
        place(ALICE, buy(1, 990));
        for (Sides sides : List.of(Sides.SELL, Sides.SELL, Sides.BUY)) {
            place(ALICE, sell(1, 1010));

            assertThat(exchange.send(w -> w.cancelAllOfAccount(0, ALICE, CommandWriter.ALL_INSTRUMENTS, sides))
                            .getLast())
                    .contains("orders=1");
        }
        assertThat(exchange.openOrders(ALICE)).containsExactly("SELL 1 at 1010");
    }

    @BeforeEach
    void begin() {
        exchange = TestExchange.openWithPriceLimits();
        exchange.send(w -> w.setFirm(0, "firm", 2));
        for (int account : new int[] {NORTH, SOUTH}) {
            exchange.send(w -> w.openFirmAccount(0, FIRM, "desk " + account, false));
            exchange.deposit(account, USD, 1_000_000);
            exchange.deposit(account, ACME, 1_000);
        }
        trade(1000);
    }

    private void trade(long price) {
        exchange.buy(BOB, 1, price);
        exchange.sell(BOB, 1, price);
    }

    private void restart() {
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), exchange.core);
    }

    private static NewOrder.Builder buy(long quantity, long price) {
        return NewOrder.of(ACME_USD).quantity(quantity).price(price);
    }

    private static NewOrder.Builder sell(long quantity, long price) {
        return buy(quantity, price).side(Side.SELL);
    }

    private static NewOrder.Builder stopSell(long stopPrice) {
        return sell(10, 0).type(OrderType.STOP).timeInForce(TimeInForce.IOC).set(STOP_PRICE, stopPrice);
    }

    private static NewOrder.Builder takeProfit(long price) {
        return sell(10, 1040)
                .type(OrderType.STOP_LIMIT)
                .set(STOP_PRICE, price)
                .set(OrderField.ACTIVATION_PRICE, price)
                .set(OrderField.IF_TOUCHED, 1);
    }

    private static NewOrder.Builder expiring(long second) {
        return buy(10, 990).timeInForce(TimeInForce.GTD).set(EXPIRE_TIME, second * SECOND);
    }

    private static NewOrder.Builder ofFirm(NewOrder.Builder order) {
        return order.set(SELF_TRADE_SCOPE, 1);
    }

    private List<String> openAt(long second) {
        exchange.now = second * SECOND;
        exchange.tick();
        return exchange.openOrders(ALICE);
    }

    private long place(int account, NewOrder.Builder order) {
        assertThat(send(order.build().command(0, account)).getFirst()).startsWith("OrderAccepted");
        return exchange.lastOrderId;
    }

    private List<String> change(long order, OrderField field, long value) {
        return replace(order, KEEP, KEEP, KEEP, OrderChange.NONE.with(field, value));
    }

    private List<String> replace(long order, long price, long quantity) {
        return replace(order, price, quantity, KEEP, OrderChange.NONE);
    }

    private List<String> replace(long order, long price, long quantity, long stopPrice, OrderChange change) {
        exchange.writer.replace(0, ALICE, order).price(price).quantity(quantity).stopPrice(stopPrice);
        return send(key.limit(change.addTo(Arrays.copyOf(exchange.buffer.byteArray(), CommandWriter.REPLACE))));
    }

    private List<String> send(byte[] command) {
        exchange.buffer.putBytes(0, command);
        return List.copyOf(exchange.apply(command.length));
    }

    /** The reason of a rejection, or else the name of the first output. */
    private static String verdict(List<String> outputs) {
        return outputs.getFirst().startsWith("Rejected")
                ? reason(outputs)
                : outputs.getFirst().replaceFirst(" .*", "");
    }
}
