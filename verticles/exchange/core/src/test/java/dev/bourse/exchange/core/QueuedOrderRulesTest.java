package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.ALICE;
import static dev.bourse.exchange.core.TestExchange.BOB;
import static dev.bourse.exchange.core.TestExchange.USD;
import static dev.bourse.exchange.core.TestExchange.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.state.CorporateAction;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The examples of "Queuing orders while closed" in {@code docs/concepts/rule-book.md}, in cents. */
class QueuedOrderRulesTest {
    private static final long HOUR = 3_600_000_000L;
    private static final int FRIDAY = 1;
    private static final int SUNDAY = 3;
    private static final int MONDAY = 4;

    private final TestExchange exchange = TestExchange.openWithPriceLimits();

    /** The opening auction is from 8 to 9, and the closing auction from 16 to 17. */
    QueuedOrderRulesTest() {
        exchange.sell(BOB, 1, 1000);
        exchange.buy(ALICE, 1, 1000);
        queueOrders(1);
        for (int day = FRIDAY; day <= MONDAY + 1; day++) {
            if (day == FRIDAY || day >= MONDAY) {
                schedule(day, 8, Phase.OPENING_AUCTION, false);
                schedule(day, 9, Phase.CONTINUOUS, false);
                schedule(day, 16, Phase.CLOSING_AUCTION, false);
                schedule(day, 17, Phase.CLOSED, false);
            }
            schedule(day, 24, Phase.CLOSED, true);
        }
    }

    @Test
    void ordersOfFridayEveningTradeInTheOpeningAuctionOfMonday() {
        at(FRIDAY, 18);
        market(ALICE, Side.BUY, TimeInForce.IOC);
        limit(BOB, Side.SELL, 990, TimeInForce.DAY);
        restart();

        at(SUNDAY, 12);
        assertThat(phaseAndPrice()).isEqualTo("CLOSED 1000");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(12_024);
        at(MONDAY, 9);

        assertThat(exchange.trades).hasSize(2);
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(1_011);
        assertThat(exchange.held(ALICE, USD)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"DAY", "CLS", "GFA"})
    void anOrderAfterTheCloseLastsUntilTheNextClose(TimeInForce time) {
        at(FRIDAY, 12);
        limit(ALICE, Side.BUY, 940, time);
        at(FRIDAY, 18);
        limit(ALICE, Side.BUY, 950, time);
        restart();

        at(MONDAY, 16);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 10 at 950");
        at(MONDAY, 17);
        assertThat(exchange.openOrders(ALICE)).isEmpty();
    }

    @Test
    void stopsAndExitsWaitForTheOpen() {
        at(FRIDAY, 18);
        exchange.place(
                BOB,
                Side.SELL,
                1,
                0,
                order -> order.orderType(OrderType.STOP).stopPrice(1010).timeInForce(TimeInForce.DAY));
        exchange.placeWith(
                BOB, Side.SELL, 2, 0, order -> order.orderType(OrderType.STOP).trailingDistance(50));
        exchange.placeWith(BOB, Side.SELL, 3, 1100, order -> order.ocoStopPrice(900));
        exchange.placeWith(
                ALICE,
                Side.BUY,
                5,
                1000,
                order ->
                        order.timeInForce(TimeInForce.DAY).takeProfitPrice(1050).stopLossPrice(920));
        limit(BOB, Side.SELL, 1000, TimeInForce.OPG);
        limit(ALICE, Side.BUY, 990, TimeInForce.GTC);

        at(MONDAY, 8);
        assertThat(exchange.outputs).noneMatch(output -> output.matches("(Rejected|OrderTriggered|OrderCancelled) .*"));
        at(MONDAY, 9);

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 9 at 990", "SELL 5 at 1050 stop 920");
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 2 stop 950", "SELL 3 at 1100 stop 900");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSED", "HALTED"})
    void whatCannotWaitIsRefusedAndThereIsNoCollar(Phase phase) {
        exchange.phase(phase);

        assertThat(reason(limit(ALICE, Side.BUY, 1000, TimeInForce.IOC))).isEqualTo("PHASE_REFUSES_ORDER_TYPE");
        assertThat(reason(limit(ALICE, Side.BUY, 1000, TimeInForce.FOK))).isEqualTo("PHASE_REFUSES_ORDER_TYPE");
        limit(BOB, Side.SELL, 700, TimeInForce.GTC);
        limit(ALICE, Side.BUY, 600, TimeInForce.GTC);
        exchange.replace(ALICE, exchange.lastOrderId, change -> change.price(1300));

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 10 at 1300");
        assertThat(exchange.openOrders(BOB)).containsExactly("SELL 10 at 700");
    }

    @Test
    void aHaltTakesNoMarketOrderAndKeepsThoseThatWait() {
        at(FRIDAY, 18);
        market(ALICE, Side.BUY, TimeInForce.IOC);
        long waiting = exchange.lastOrderId;
        exchange.phase(Phase.HALTED);

        assertThat(reason(market(BOB, Side.SELL, TimeInForce.IOC))).isEqualTo("PHASE_REFUSES_ORDERS");
        assertThat(reason(exchange.replace(ALICE, waiting, change -> change.quantity(11))))
                .isEqualTo("PHASE_REFUSES_ORDERS");
        limit(ALICE, Side.BUY, 950, TimeInForce.DAY);
        limit(ALICE, Side.BUY, 940, TimeInForce.CLS);
        exchange.phase(Phase.CLOSED);

        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 10", "BUY 10 at 950", "BUY 10 at 940");
    }

    @Test
    void inAHaltOfSeveralDaysAnOrderEndsWithTheDayToWhichItBelongs() {
        at(FRIDAY, 12);
        exchange.phase(Phase.HALTED);
        limit(ALICE, Side.BUY, 940, TimeInForce.DAY);
        at(FRIDAY, 18);
        limit(ALICE, Side.BUY, 950, TimeInForce.DAY);

        at(MONDAY, 12);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 10 at 950");
        at(MONDAY, 24);
        assertThat(exchange.openOrders(ALICE)).isEmpty();
    }

    @Test
    void aDayThatEndsAsTheNextOneOpensLeavesTheOrdersForThatOne() {
        schedule(MONDAY + 2, 9, Phase.CONTINUOUS, false);
        schedule(MONDAY + 2, 17, Phase.CLOSED, false);
        schedule(MONDAY + 2, 24, Phase.CONTINUOUS, true);
        schedule(MONDAY + 3, 24, Phase.CONTINUOUS, true);
        at(MONDAY + 2, 18);
        limit(ALICE, Side.BUY, 950, TimeInForce.DAY);

        at(MONDAY + 3, 12);
        assertThat(exchange.openOrders(ALICE)).hasSize(1);
        at(MONDAY + 3, 24);
        assertThat(exchange.openOrders(ALICE)).isEmpty();
    }

    @Test
    void withoutAnOpeningAuctionAMarketOrderStartsOne() {
        schedule(MONDAY + 2, 9, Phase.CONTINUOUS, false);
        at(MONDAY + 1, 18);
        market(ALICE, Side.BUY, TimeInForce.IOC);

        at(MONDAY + 2, 9);
        assertThat(phaseAndPrice()).isEqualTo("VOLATILITY_AUCTION 1000");
        exchange.sell(BOB, 10, 1020);
        at(MONDAY + 2, 10);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 1020");
    }

    @Test
    void marketOrdersPassThroughASplitAndADividend() {
        at(FRIDAY, 18);
        market(ALICE, Side.BUY, TimeInForce.IOC);
        market(BOB, Side.SELL, TimeInForce.IOC);
        exchange.send(w -> w.scheduleAction(0, ACME_USD, SUNDAY, CorporateAction.Terms.split(2, 1)));
        long dividend = 20 * CorporateAction.DIVIDEND_SCALE;
        exchange.send(w -> w.scheduleAction(0, ACME_USD, MONDAY, CorporateAction.Terms.dividend(dividend)));

        at(MONDAY, 8);
        assertThat(exchange.openOrders(ALICE)).containsExactly("BUY 20");
        assertThat(exchange.held(ALICE, USD)).isEqualTo(12_024);
        at(MONDAY, 9);

        assertThat(phaseAndPrice()).isEqualTo("CONTINUOUS 480");
        assertThat(exchange.available(ALICE, ACME)).isEqualTo(2_022);
    }

    @Test
    void switchingTheRuleOffCancelsNothing() {
        at(FRIDAY, 18);
        limit(ALICE, Side.BUY, 950, TimeInForce.DAY);
        queueOrders(Bounds.OFF);

        assertThat(reason(limit(ALICE, Side.BUY, 950, TimeInForce.DAY))).isEqualTo("PHASE_REFUSES_ORDERS");
        at(MONDAY, 12);
        assertThat(exchange.openOrders(ALICE)).hasSize(1);
    }

    @Test
    void aDelistedInstrumentQueuesNothing() {
        exchange.send(w -> w.delistInstrument(0, ACME_USD));

        assertThat(reason(limit(ALICE, Side.BUY, 950, TimeInForce.GTC))).isEqualTo("INSTRUMENT_DELISTED");
    }

    private void queueOrders(int change) {
        exchange.send(w -> w.setBounds(0, ACME_USD, new Bounds(0, 100, 20, 1_000, 100, 0, 0, 0, 0, 0, change)));
    }

    private void schedule(int day, int hour, Phase phase, boolean endsDay) {
        exchange.send(w -> w.scheduleTransition(0, 0, (24L * day + hour) * HOUR, phase, day, endsDay));
    }

    private void at(int day, int hour) {
        exchange.now = (24L * day + hour) * HOUR;
        exchange.tick();
    }

    private List<String> market(int account, Side side, TimeInForce time) {
        return exchange.place(
                account, side, 10, 0, order -> order.orderType(OrderType.MARKET).timeInForce(time));
    }

    private List<String> limit(int account, Side side, long price, TimeInForce time) {
        return exchange.place(account, side, 10, price, order -> order.timeInForce(time));
    }

    private void restart() {
        ExchangeCore other = new ExchangeCore(16);
        SnapshotBytes.restore(SnapshotBytes.of(exchange.core), other);
        assertThat(other.stateHash()).isEqualTo(exchange.core.stateHash());
        SnapshotBytes.restore(SnapshotBytes.of(other), exchange.core);
    }

    private String phaseAndPrice() {
        OrderBook book = exchange.core.view().book(ACME_USD);
        return book.phase() + " " + book.lastPrice();
    }
}
