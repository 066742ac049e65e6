package dev.bourse.reporting.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The row of an order that waits outside the book, for its stop price or as a suspended exit. */
class StopOrdersTest {
    private static final int USD = 1;
    private static final int ACME = 2;
    private static final int STOCK = 1;
    private static final int ACCOUNT = 7;

    private final ExchangeCore core = new ExchangeCore(64);
    private final ReportingModel model = new ReportingModel(StoredState.EMPTY);
    private final CommandWriter writer;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);

    StopOrdersTest() {
        writer = new CommandWriter(buffer);
        apply(writer.addAsset(0, ACME, 0, "ACME"));
        apply(writer.addAsset(0, USD, 2, "USD"));
        apply(writer.addInstrument(0, STOCK, ACME, USD, 0, 0, 1, 1, "ACME"));
        apply(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        apply(writer.openAccount(0, ACCOUNT));
        apply(writer.changeKyc(0, ACCOUNT, Kyc.VERIFIED));
        apply(writer.deposit(0, ACCOUNT, USD, 1_000, "cash"));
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
        apply(CommandWriter.PLACE);
        ReportedOrder order = model.orders.values().iterator().next();
        assertThat(order.stopPrice).isEqualTo(100);

        writer.replace(0, ACCOUNT, order.id).stopPrice(102);
        apply(CommandWriter.REPLACE);
        writer.replace(0, ACCOUNT, order.id).price(103);
        apply(CommandWriter.REPLACE);

        assertThat(order).extracting("timeInForce", "stopPrice", "price").containsExactly("day", 102L, 103L);
    }

    private void apply(int length) {
        core.apply(buffer, 0, length, core.commandNumber() + 1, model::onOutput);
    }
}
