package dev.bourse.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.SimulatedExchange;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The account has 10,000, the latency is 10 µs, and takers pay 10 basis points. The test is also the other traders. */
class BrokerTest extends OrderFlow implements BacktestListener {
    private static final TradingCalendar ALWAYS = TradingCalendar.of(TradingCalendar.CONTINUOUS);

    private final List<String> events = new ArrayList<>();
    private final Broker broker = new Broker(
            new Broker.Market(this, ALWAYS, 0, 1),
            new BacktestTerms(
                    new BigDecimal(10_000),
                    Duration.ofNanos(10_000),
                    new BacktestTerms.Fees(BigDecimal.TEN, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO),
                    BigDecimal.ZERO,
                    2,
                    Duration.ofMinutes(1),
                    ALWAYS),
            this);
    private final SimulatedExchange exchange = broker.exchange();

    @Test
    void eachFillOfAShortSaleJoinsTheExitOfItsBracket() {
        other(Side.BUY, 4, 100);
        broker.place(NewOrder.of(1)
                .side(Side.SELL)
                .price(100)
                .quantity(10)
                .set(OrderField.SELL_SHORT, 1)
                .set(OrderField.TAKE_PROFIT_PRICE, 95)
                .set(OrderField.STOP_LOSS_PRICE, 105)
                .set(OrderField.STOP_LOSS_LIMIT_PRICE, 106)
                .build());
        broker.runUntil(20);
        other(Side.BUY, 6, 100);
        broker.runUntil(30);
        other(Side.SELL, 20, 95);

        assertThat(events).contains("10: 2 ACCEPTED").endsWith("10 at 95, fee 0.00", "30: 2 FILLED");
    }

    @Test
    void anOrderMeetsTheBookOfItsArrivalAndItsBracketGetsAnExit() {
        other(Side.SELL, 10, 100);
        broker.place(NewOrder.of(1)
                .price(101)
                .quantity(10)
                .set(OrderField.TAKE_PROFIT_PRICE, 110)
                .build());
        broker.runUntil(9);
        exchange.send(NewOrder.of(1).price(100).quantity(10).build().command(0, 3));
        other(Side.SELL, 10, 101);
        broker.runUntil(20);
        other(Side.BUY, 10, 110);

        assertThat(events)
                .containsExactly(
                        "10: 1 ACCEPTED",
                        "10 at 101, fee 1.01",
                        "10: 1 FILLED",
                        "10: 2 ACCEPTED",
                        "-10 at 110, fee 0.00",
                        "20: 2 FILLED");
        assertThat(broker.finish().measures().get(Measure.NET_PROFIT)).isEqualTo("88.99");
    }

    @Test
    void anOrderThatTheCoreRefusesSaysWhy() {
        other(Side.BUY, 500, 100);
        broker.place(NewOrder.of(1)
                .side(Side.SELL)
                .type(OrderType.MARKET)
                .timeInForce(TimeInForce.IOC)
                .quantity(101)
                .set(OrderField.SELL_SHORT, 1)
                .build());
        broker.place(NewOrder.of(1).quantity(1).build());
        broker.place(NewOrder.of(1).price(50).quantity(1).build());
        broker.cancelAll();
        broker.target(1, -500);
        broker.runUntil(10);

        assertThat(events)
                .containsExactly(
                        "10: 1 REJECTED insufficient-margin",
                        "10: 2 REJECTED invalid-price",
                        "10: 3 ACCEPTED",
                        "10: 3 CANCELLED requested",
                        "10: 4 ACCEPTED",
                        "-100 at 100, fee 10.00",
                        "10: 4 FILLED");
    }

    private void other(Side side, long lots, long price) {
        exchange.send(
                NewOrder.of(1).side(side).price(price).quantity(lots).build().command(0, 2));
    }

    @Override
    public List<FlowInstrument> instruments() {
        return List.of(new FlowInstrument("ACME", "USD", BigDecimal.ONE, BigDecimal.ONE, 100, false));
    }

    @Override
    public int accounts() {
        return 2;
    }

    @Override
    public void join(FlowStart start) {
        // The tests send the orders.
    }

    @Override
    public long nextTime() {
        return NEVER;
    }

    @Override
    public void act(long now, FlowCommands commands) {
        throw new AssertionError("nothing is due");
    }

    @Override
    public void filled(Fill fill, BigDecimal position) {
        events.add(fill.quantity() + " at " + fill.price() + ", fee " + fill.fee());
    }

    @Override
    public void ordered(OrderStatus status) {
        events.add((status.time() + ": " + status.number() + " " + status.event() + " " + status.reason()).strip());
    }

    @Override
    public void valued(Valuation valuation) {
        // The test of the command compares the equity.
    }
}
