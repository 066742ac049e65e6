package dev.bourse.reporting.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import org.junit.jupiter.api.Test;

/** The row of an order that waits outside the book, for its stop price or as a suspended exit. */
class StopOrdersTest {
    private static final int USD = 1;
    private static final int ACME = 2;
    private static final int STOCK = 1;
    private static final int ACCOUNT = 7;

    private final ReportingModel model = new ReportingModel(StoredState.EMPTY);
    private final ExchangeDriver core = new ExchangeDriver(64, () -> 1, model::onOutput);
    private final CommandWriter writer = core.writer();

    StopOrdersTest() {
        core.send(writer.addAsset(0, ACME, 0, "ACME"));
        core.send(writer.addAsset(0, USD, 2, "USD"));
        core.send(writer.addInstrument(0, STOCK, ACME, USD, "ACME"));
        core.send(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        core.send(writer.openAccount(0, ACCOUNT));
        core.send(writer.changeKyc(0, ACCOUNT, Kyc.VERIFIED));
        core.send(writer.deposit(0, ACCOUNT, USD, 1_000, "cash"));
    }

    @Test
    void followsChangesOfTheStopPriceAndOfTheLimit() {
        writer.place(0, ACCOUNT, STOCK)
                .side(Side.BUY)
                .orderType(OrderType.STOP_LIMIT)
                .timeInForce(TimeInForce.DAY)
                .quantity(1)
                .stopPrice(100)
                .price(101);
        core.send(CommandWriter.PLACE);
        ReportedOrder order = model.orders.values().iterator().next();
        assertThat(order.stopPrice).isEqualTo(100);

        writer.replace(0, ACCOUNT, order.id).stopPrice(102);
        core.send(CommandWriter.REPLACE);
        writer.replace(0, ACCOUNT, order.id).price(103);
        core.send(CommandWriter.REPLACE);

        assertThat(order).extracting("timeInForce", "stopPrice", "price").containsExactly("day", 102L, 103L);
    }
}
