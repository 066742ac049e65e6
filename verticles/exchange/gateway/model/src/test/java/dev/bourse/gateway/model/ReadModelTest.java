package dev.bourse.gateway.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The model has the same data as the core, from outputs alone. */
class ReadModelTest {
    private static final int USD = 1;
    private static final int ACME = 2;
    private static final int ACCOUNTS = 4;
    private static final ReadModel.Bounds WIDE = new ReadModel.Bounds(100_000, 100_000);

    private final ExchangeDriver core = new ExchangeDriver(16, () -> this.now, this::onOutput);
    private final CommandWriter writer = core.writer();
    private final List<byte[]> outputs = new ArrayList<>();
    private long now = 1_000_000;
    private static final long NONE = PlaceOrderEncoder.priceNullValue();

    private long clientOrderId;

    @Property(tries = 30)
    void balancesOrdersAndPositionsAreThoseOfTheCore(@ForAll long seed) {
        ReadModelTest exchange = new ReadModelTest();
        exchange.open();
        exchange.trade(new Random(seed), 400);
        ReadModel model = exchange.model(WIDE);
        for (int account = 0; account <= ACCOUNTS; account++) {
            Account known = model.account(account).orElseThrow();
            for (int asset : new int[] {USD, ACME}) {
                Balance balance = known.balance(model.asset(asset).orElseThrow());
                assertThat(balance.available()).isEqualTo(exchange.core.view().available(account, asset));
                assertThat(balance.held()).isEqualTo(exchange.core.view().held(account, asset));
            }
            if (account > 0) {
                assertThat(known.openOrders(0))
                        .hasSize((int) exchange.core.view().openOrders(account));
                long open =
                        known.openOrders(0).stream().mapToLong(Order::remaining).sum();
                Position position = known.position(model.instrument(7).orElseThrow());
                assertThat(position.openBuy() + position.openSell()).isEqualTo(open);
                Balance shares = known.balance(model.asset(ACME).orElseThrow());
                assertThat(1_000 + position.bought() - position.sold()).isEqualTo(shares.total());
                assertThat(position.lots()).isEqualTo(shares.total());
            }
        }
    }

    @Property(tries = 10)
    void allProfitsAndFeesAddUpToTheValueOfAllSharesThatCameWithoutACost(@ForAll long seed) {
        ReadModelTest exchange = new ReadModelTest();
        exchange.open();
        exchange.trade(new Random(seed), 400);
        exchange.core.send(exchange.writer.endDay(1));

        ReadModel model = exchange.model(WIDE);
        ListedInstrument acme = model.listed("ACME");
        long sum = model.accountOf(0).balance(acme.quote()).total();
        for (int account = 1; account <= ACCOUNTS; account++) {
            Valuation valuation = model.accountOf(account).position(acme).valuation();
            sum += valuation.realisedProfit().add(valuation.unrealisedProfit()).longValueExact();
            assertThat(valuation.dayProfit()).as("profit of the new day").isZero();
        }
        assertThat(sum).isEqualTo(ACCOUNTS * 1_000 * acme.prices.last);
    }

    @Property(tries = 10)
    void theHistoryIsLimitedAndOpenOrdersAreAlwaysStored(@ForAll long seed) {
        ReadModelTest exchange = new ReadModelTest();
        exchange.open();
        exchange.trade(new Random(seed), 400);
        ReadModel wide = exchange.model(WIDE);
        ReadModel narrow = exchange.model(new ReadModel.Bounds(5, 20));
        assertThat(narrow.eventCount()).isEqualTo(Math.min(20, wide.eventCount()));
        int events = 0;
        for (int account = 1; account <= ACCOUNTS; account++) {
            Account known = narrow.account(account).orElseThrow();
            Account all = wide.account(account).orElseThrow();
            assertThat(known.openOrders(0).stream().map(Order::id))
                    .isEqualTo(all.openOrders(0).stream().map(Order::id).toList());
            events += known.events().size();
            EventRing<AccountEvent> kept = known.events();
            assertThat(all.events().size() - all.events().firstAfter(known.forgotten()))
                    .isEqualTo(kept.size());
        }
        assertThat(events).isEqualTo(narrow.eventCount());
    }

    @Test
    void aRepeatedOutputAndAnOutputAfterAGapAreRejected() {
        open();
        ReadModel model = model(WIDE);
        assertThatThrownBy(() -> apply(model, 0)).hasMessage("output 1 came after output " + outputs.size());
        ReadModel fresh = new ReadModel(WIDE, event -> {});
        assertThatThrownBy(() -> apply(fresh, 1)).hasMessage("output 2 came after output 0");
    }

    @Test
    void stepsAreExactInBothDirections() {
        open();
        ListedInstrument instrument = model(WIDE).instrument("ACME").orElseThrow();
        assertThat(instrument.tick().toString()).isEqualTo("0.01");
        assertThat(instrument.tick().count("price", "12.34")).isEqualTo(1_234);
        assertThat(instrument.tick().text(1_234)).isEqualTo("12.34");
        assertThat(instrument.lot().text(7)).isEqualTo("7");
    }

    private ReadModel model(ReadModel.Bounds bounds) {
        ReadModel model = new ReadModel(bounds, event -> {});
        for (int i = 0; i < outputs.size(); i++) {
            apply(model, i);
        }
        return model;
    }

    private void apply(ReadModel model, int index) {
        byte[] output = outputs.get(index);
        model.onOutput(new UnsafeBuffer(output), 0, output.length);
    }

    private void open() {
        core.send(writer.addAsset(1, USD, 2, "USD"));
        core.send(writer.addAsset(2, ACME, 0, "ACME"));
        core.send(writer.lengthOf(
                writer.instrument(3, 7, ACME, USD, "ACME").makerFeeBps(10).takerFeeBps(20)));
        core.send(writer.changePhase(4, 7, Phase.CONTINUOUS));
        for (int account = 1; account <= ACCOUNTS; account++) {
            core.send(writer.openAccount(5, account));
            core.send(writer.changeKyc(6, account, Kyc.VERIFIED));
            core.send(writer.deposit(7, account, USD, 1_000_000, 1));
            core.send(writer.deposit(8, account, ACME, 1_000, 2));
        }
    }

    private void trade(Random random, int commands) {
        for (int i = 0; i < commands; i++) {
            now += random.nextInt(1_000);
            int account = 1 + random.nextInt(ACCOUNTS);
            switch (random.nextInt(10)) {
                case 0 -> core.send(writer.cancelOrder(9, account, 1 + random.nextInt(i + 1)));
                case 1 -> {
                    writer.replace(9, account, String.valueOf(1 + random.nextInt(i + 1)))
                            .price(90 + random.nextInt(20))
                            .quantity(1 + random.nextInt(30));
                    core.send(CommandWriter.REPLACE);
                }
                case 2 -> core.send(random.nextInt(10) == 0 ? writer.cancelAllOfAccount(9, account) : writer.tick(9));
                default -> place(random, account);
            }
        }
    }

    private void place(Random random, int account) {
        OrderType type = OrderType.get((short) (random.nextInt(4) == 0 ? random.nextInt(4) : 0));
        boolean buy = random.nextBoolean();
        boolean stops = type == OrderType.STOP || type == OrderType.STOP_LIMIT;
        boolean priced = type == OrderType.LIMIT || type == OrderType.STOP_LIMIT || (type == OrderType.STOP && buy);
        long quantity = 1L + random.nextInt(20);
        TimeInForce limited = random.nextInt(6) == 0 ? TimeInForce.IOC : TimeInForce.GTC;
        TimeInForce at = type == OrderType.LIMIT || type == OrderType.STOP_LIMIT ? limited : TimeInForce.IOC;
        writer.place(9, account, 7, ++clientOrderId)
                .side(buy ? Side.BUY : Side.SELL)
                .orderType(type)
                .timeInForce(at)
                .selfTradePrevention(SelfTradePrevention.get((short) random.nextInt(4)))
                .postOnly(Flag.NO)
                .price(priced ? 90 + random.nextInt(20) : NONE)
                .stopPrice(stops ? 90 + random.nextInt(20) : NONE)
                .displayQuantity(at == TimeInForce.GTC && random.nextInt(5) == 0 ? 1 : NONE)
                .quantity(quantity);
        core.send(CommandWriter.PLACE);
    }

    private void onOutput(DirectBuffer bytes, int offset, int size) {
        byte[] output = new byte[size];
        bytes.getBytes(offset, output);
        outputs.add(output);
    }
}
