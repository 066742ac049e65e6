package dev.bourse.exchange.core;

import static dev.bourse.exchange.core.TestExchange.ACME;
import static dev.bourse.exchange.core.TestExchange.ACME_USD;
import static dev.bourse.exchange.core.TestExchange.USD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsEncoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.CorporateAction.Terms;
import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.exchange.state.ExchangeOrder;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Poor accounts sell short at prices that jump. The core checks its invariants after each command. */
class ShortSalePropertiesTest {

    private static final int FIRST_POOR = 3;
    private static final int LAST = 6;
    private static final int OTHER_INSTRUMENT = 8;

    private final TestExchange exchange = TestExchange.open();
    private final List<ExchangeOrder> open = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom(0);
    private long centre = 100;
    private boolean hadExitOfShortSale;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Boolean.getBoolean("bourse.all") ? 6 : 2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void whatIsOwedIsSecuredAndARestoredCoreGoesOnAlike(long seed) {
        random = new SplittableRandom(seed);
        exchange.send(w -> w.lengthOf(w.instrument(0, OTHER_INSTRUMENT, ACME, USD, "ACME3/USD")
                .takerFeeBps(5)
                .lotBaseUnits(3)
                .tickQuoteUnits(3)));
        exchange.send(w -> w.changePhase(0, OTHER_INSTRUMENT, Phase.CONTINUOUS));
        for (int i = FIRST_POOR; i <= LAST; i++) {
            int account = i;
            exchange.send(w -> w.openAccount(0, account));
            exchange.send(w -> w.changeKyc(0, account, Kyc.VERIFIED));
            exchange.send(w -> w.setShortLimit(0, account, USD, 20_000));
            exchange.deposit(account, USD, 3_000);
        }
        TestExchange restored = new TestExchange();
        for (int i = 0; i < 4_000; i++) {
            if (i % 100 == 0) {
                SnapshotBytes.restore(SnapshotBytes.of(exchange.core), restored.core);
            }
            int length = next(i);
            restored.buffer.putBytes(0, exchange.buffer, 0, length);
            assertThat(restored.apply(length)).isEqualTo(exchange.apply(length));
            check();
        }

        assertThat(restored.core.stateHash()).isEqualTo(exchange.core.stateHash());
        assertThat(exchange.outputs.stream().filter(output -> output.startsWith("ShortMarked")))
                .isNotEmpty();
        assertThat(hadExitOfShortSale).isTrue();
    }

    private int next(int reference) {
        CommandWriter writer = exchange.writer;
        int account = 1 + random.nextInt(LAST);
        int kind = random.nextInt(100);
        if (kind < 25 && !open.isEmpty()) {
            ExchangeOrder order = open.get(random.nextInt(open.size()));
            if (kind < 15) {
                return writer.cancelOrder(0, order.account(), order.id());
            }
            writer.replace(0, order.account(), order.id()).price(price()).quantity(quantity());
            return CommandWriter.REPLACE;
        }
        int asset = random.nextBoolean() ? USD : ACME;
        long amount = 1L + random.nextInt(asset == USD ? 1_000 : 5);
        centre = kind == 25 || kind == 30 ? 50 + random.nextInt(300) : centre;
        return switch (kind) {
            case 26 -> writer.deposit(0, account, asset, amount, 1_000 + reference);
            case 27, 28 -> writer.withdraw(0, account, asset, amount, 1_000 + reference);
            case 29 -> writer.setShortLimit(0, account, USD, random.nextInt(4) * 5_000L);
            case 30 -> writer.endDay(0);
            case 31 -> writer.changePhase(0, ACME_USD, random.nextBoolean() ? Phase.CLOSED : Phase.CLOSING_AUCTION);
            case 32, 33, 34, 35 -> writer.changePhase(0, ACME_USD, Phase.CONTINUOUS);
            case 36 -> random.nextInt(4) == 0 ? writer.scheduleAction(0, ACME_USD, 0, action()) : place(account);
            case 37 ->
                exchange.trades.isEmpty()
                        ? place(account)
                        : writer.amendTrade(0, exchange.trades.getLast(), 0, 0, 0, "wrong");
            default -> place(account);
        };
    }

    private Terms action() {
        return switch (random.nextInt(3)) {
            case 0 -> Terms.split(3, 2);
            case 1 -> Terms.split(2, 3);
            default -> Terms.dividend(200_000);
        };
    }

    private int place(int account) {
        boolean buy = random.nextBoolean();
        long price = price();
        PlaceOrderEncoder order = exchange.writer
                .place(0, account, random.nextInt(10) == 0 ? OTHER_INSTRUMENT : ACME_USD)
                .side(buy ? Side.BUY : Side.SELL)
                .price(price)
                .quantity(quantity());
        PlaceOrderWithOptionsEncoder options = exchange.writer.options();
        options.sellShort(!buy && account >= FIRST_POOR && random.nextInt(4) != 0 ? Flag.YES : Flag.NO);
        switch (random.nextInt(12)) {
            case 0 ->
                order.orderType(OrderType.MARKET)
                        .timeInForce(TimeInForce.IOC)
                        .price(PlaceOrderEncoder.priceNullValue());
            case 1 -> order.orderType(OrderType.STOP_LIMIT).stopPrice(price());
            case 2 -> options.orderType(OrderType.STOP_LIMIT).trailingDistance(5);
            case 3 -> options.ocoStopPrice(price + (buy ? 9 : -9)).ocoLimitPrice(price + (buy ? 15 : -15));
            case 4, 5, 6 ->
                options.takeProfitPrice(price + (buy ? 9 : -9))
                        .stopLossPrice(price + (buy ? -9 : 9))
                        .stopLossLimitPrice(price + (buy ? -15 : 15));
            default -> {}
        }
        options.reduceOnly(random.nextInt(4) == 0 ? Flag.YES : Flag.NO);
        return CommandWriter.PLACE_WITH_OPTIONS;
    }

    private long price() {
        return centre + random.nextInt(-10, 11);
    }

    private long quantity() {
        return 1L + random.nextInt(30);
    }

    private void check() {
        open.clear();
        List<Integer> reducing = new ArrayList<>();
        exchange.core.view().exchangeState().visit(new ExchangeStateVisitor() {
            @Override
            public void collateral(int account, int asset, ExchangeCollateral of) {
                assertThat(exchange.available(account, USD) >= 0 || of.uncovered())
                        .isTrue();
                if (exchange.available(account, USD) > 0) {
                    assertThat(exchange.held(account, USD))
                            .isGreaterThanOrEqualTo(of.shortValue() * 3 / 2 + of.orderValue() / 2);
                }
                if (of.uncovered()) {
                    reducing.add(account);
                }
            }

            @Override
            public void order(ExchangeOrder order) {
                open.add(order);
                hadExitOfShortSale |= order.side() == Side.BUY && order.terms().parentId() != 0;
                assertThat(order.terms().sellsShort() && reducing.contains(order.account()))
                        .isFalse();
            }
        });
    }
}
