package dev.bourse.reporting.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How often the row of an order is written. */
class OrderRowsTest {
    private static final int USD = 1;
    private static final int ACME = 2;
    private static final int STOCK = 1;
    private static final int ACCOUNT = 7;
    private static final int REASON = 14;
    private static final long DAY_MICROS = 86_400_000_000L;

    private ReportingModel model = new ReportingModel(StoredState.EMPTY);
    private long now = 1;
    private final ExchangeDriver core =
            new ExchangeDriver(64, () -> now, (buffer, offset, length) -> model.onOutput(buffer, offset, length));
    private final CommandWriter writer = core.writer();
    private final ReportedOrder order;

    OrderRowsTest() {
        core.send(writer.addAsset(0, ACME, 0, "ACME"));
        core.send(writer.addAsset(0, USD, 2, "USD"));
        core.send(writer.addInstrument(0, STOCK, ACME, USD, "ACME"));
        core.send(writer.changePhase(0, STOCK, Phase.CONTINUOUS));
        core.send(writer.openAccount(0, ACCOUNT));
        core.send(writer.changeKyc(0, ACCOUNT, Kyc.VERIFIED));
        core.send(writer.deposit(0, ACCOUNT, USD, 1_000, "cash"));
        writer.place(0, ACCOUNT, STOCK).side(Side.BUY).quantity(1).price(100);
        core.send(CommandWriter.PLACE);
        order = model.orders.values().iterator().next();
    }

    @Test
    void anOrderThatEndsInItsBatchIsWrittenOnce() {
        replaceAndCancel();

        RowBatch batch = model.takeBatch();

        assertThat(batch.acceptedOrders().size()).isOne();
        assertThat(batch.acceptedOrders().get(0, REASON)).isEqualTo("requested");
        assertThat(batch.orders().size()).isZero();
    }

    @Test
    void anOrderOfAnEarlierBatchIsWrittenOnceMoreInThePartitionOfItsDay() {
        RowBatch first = model.takeBatch();
        now += DAY_MICROS;
        replaceAndCancel();

        RowBatch second = model.takeBatch();

        assertThat(first.acceptedOrders().get(0, REASON)).isEqualTo("");
        assertThat(second.size()).isOne();
        assertThat(second.orders().get(0, REASON)).isEqualTo("requested");
        assertThat(second.days()).containsExactly(0L);
    }

    @Test
    void aModelLeavesTheStoredOrdersAsTheyAreForTheNextOne() {
        List<StoredState.StoredInstrument> listed = List.of(new StoredState.StoredInstrument(STOCK, ACME, USD, 1));
        model = new ReportingModel(
                new StoredState(1, model.number(), now, 0, model.timelines, List.of(), listed, List.of(order)));
        assertThat(model.orders.get(order.id)).usingRecursiveComparison().isEqualTo(order);

        replaceAndCancel();

        assertThat(order).extracting("price", "resting", "ended").containsExactly(100L, true, 0L);
        assertThat(model.takeBatch().orders().size()).isOne();
    }

    private void replaceAndCancel() {
        writer.replace(0, ACCOUNT, order.id).price(99);
        core.send(CommandWriter.REPLACE);
        core.send(writer.cancelOrder(0, ACCOUNT, order.id));
    }
}
