package dev.bourse.cli.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.backtest.BacktestListener;
import dev.bourse.backtest.BacktestTerms;
import dev.bourse.backtest.Broker;
import dev.bourse.backtest.ContractTerms;
import dev.bourse.backtest.OrderStatus;
import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.sandbox.market.MarketBlueprint;
import dev.bourse.sandbox.market.MarketInputLog;
import dev.bourse.sandbox.market.MarketPace;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.FlowInstrument;
import dev.bourse.simulator.FlowStart;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.OutputObserver;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Carol sends the same random orders to a backtest and to the market of a sandbox, in which Dave keeps the same books.
 * Each side gets its terms in its own way, and Carol's fills are read from the broker and from the sandbox's outputs.
 */
class BacktestEqualsSandboxTest {
    private static final int CAROL = 1;
    private static final int DAVE = 2;
    private static final long START = Instant.parse("2025-01-06T23:00:00Z").toEpochMilli() * 1_000;
    private static final MarketBlueprint BLUEPRINT = new MarketBlueprint(
            SandboxScenario.parse("s.yaml", """
                instruments:
                  - {symbol: ACME, price: 100, tick: 0.01, lot: 1}
                  - {symbol: BOLT, price: 100, tick: 0.01, lot: 1}
                traders:
                  - {name: carol, balances: {USD: 10000}}
                  - {name: dave, balances: {USD: 1000000000, ACME: 10000000, BOLT: 10000000}}
                """), new MarketBlueprint.Counterparties.Absent(), () -> "key");

    private record Traded(long time, int instrument, long lots, long ticks, long feeCents, String cause) {}

    private record Outcome(List<Traded> fills, long equityCents) {}

    @Property(tries = 50, shrinking = ShrinkingMode.OFF)
    void theSameOrdersGiveTheSameFillsFeesExitsAndLiquidations(@ForAll long seed) {
        List<Outcome> outcomes = play(seed, 5);

        assertThat(outcomes.getFirst()).isEqualTo(outcomes.getLast());
        Statistics.label("exit")
                .collect(outcomes.getFirst().fills().stream().anyMatch(fill -> "exit".equals(fill.cause())))
                .coverage(checker -> checker.check(true).count(count -> count > 0));
    }

    /** Only one seed in twenty leads to a liquidation, so the property alone could miss them. */
    @Test
    void liquidationsAreEqualToo() {
        for (long seed : new long[] {44, 53, 70}) {
            List<Outcome> outcomes = play(seed, 5);

            assertThat(outcomes.getFirst().fills()).extracting(Traded::cause).contains("liquidation");
            assertThat(outcomes.getFirst()).isEqualTo(outcomes.getLast());
        }
    }

    @Test
    void anotherLeverageInTheBacktestIsNoticed() {
        List<Outcome> outcomes = play(1, 4);

        assertThat(outcomes.getFirst()).isNotEqualTo(outcomes.getLast());
    }

    private static List<Outcome> play(long seed, int leverageOfBacktest) {
        try (SandboxMarket sandbox = new SandboxMarket(BLUEPRINT, MarketInputLog.fresh(7, START), () -> 0)) {
            sandbox.begin(new MarketPace(true, BigDecimal.ONE), _ -> Future.succeededFuture())
                    .await();
            InBacktest backtest = new InBacktest(leverageOfBacktest);
            InSandbox real = new InSandbox(sandbox);
            Random random = new Random(seed);
            long[] prices = {0, 100_00, 100_00};
            for (int step = 0; step < 150; step++) {
                int id = random.nextInt(1, 3);
                prices[id] += prices[id] * random.nextInt(-45, 46) / 1_000;
                List<byte[]> quotes = quotes(random, id, prices[id]);
                quotes.forEach(backtest::send);
                quotes.forEach(real::send);
                NewOrder order = anyOrder(random, id, prices[id]);
                if (random.nextInt(3) == 0) {
                    backtest.broker.place(order);
                    real.send(order.command(0, CAROL));
                }
                sandbox.step(Duration.ofSeconds(random.nextInt(1, 120))).await();
                backtest.broker.runUntil(sandbox.now());
            }
            return List.of(backtest.outcome(), real.outcome());
        }
    }

    /** Dave replaces his orders by three levels on each side, and trades at the price with himself. */
    private static List<byte[]> quotes(Random random, int id, long price) {
        List<byte[]> commands = new ArrayList<>(List.of(command(writer -> writer.cancelAllOfAccount(0, DAVE, id))));
        for (int level : new int[] {3, 2, 1, 0}) {
            for (Side side : List.of(Side.BUY, Side.SELL)) {
                commands.add(NewOrder.of(id)
                        .side(side)
                        .price(price + (side == Side.BUY ? -7L : 7L) * level)
                        .quantity(level == 0 ? 1 : random.nextInt(20, 150))
                        .set(OrderField.SELF_TRADE_PREVENTION, SelfTradePrevention.NONE.value())
                        .build()
                        .command(0, DAVE));
            }
        }
        return commands;
    }

    private static NewOrder anyOrder(Random random, int id, long price) {
        boolean buy = random.nextBoolean();
        long away = (buy ? 1 : -1) * random.nextLong(50, 600);
        NewOrder.Builder order =
                NewOrder.of(id).side(buy ? Side.BUY : Side.SELL).quantity(random.nextInt(1, 400));
        int kind = random.nextInt(8);
        if (kind < 5) {
            order.type(OrderType.MARKET).timeInForce(TimeInForce.IOC);
        }
        switch (kind) {
            case 0 ->
                order.set(OrderField.TAKE_PROFIT_PRICE, price + away).set(OrderField.STOP_LOSS_PRICE, price - away);
            case 1 -> order.quantity(0).set(OrderField.CLOSE_POSITION, 1);
            case 5 -> order.price(price - away / 4).timeInForce(TimeInForce.DAY);
            case 6 -> order.price(price - away).set(OrderField.STOP_LOSS_PRICE, price - 2 * away);
            case 7 ->
                order.type(OrderType.STOP).set(OrderField.TRAILING_BPS, 500).set(OrderField.REDUCE_ONLY, 1);
            default -> {
                // A plain market order.
            }
        }
        return order.set(OrderField.SELL_SHORT, buy || kind == 1 || kind == 7 ? 0 : 1)
                .build();
    }

    private static byte[] command(ToIntFunction<CommandWriter> write) {
        byte[] bytes = new byte[CommandWriter.LONGEST];
        int length = write.applyAsInt(new CommandWriter(new UnsafeBuffer(bytes)));
        return Arrays.copyOf(bytes, length);
    }

    /** A backtest whose flow is only an account for Dave. */
    private static final class InBacktest extends OrderFlow implements BacktestListener {
        private final List<Traded> fills = new ArrayList<>();
        private final List<Fill> reported = new ArrayList<>();
        private final Broker broker;

        InBacktest(int leverage) {
            var fees = new BacktestTerms.Fees(BigDecimal.TEN, BigDecimal.TWO, new BigDecimal("0.005"), BigDecimal.ONE);
            var contract = new ContractTerms(BigDecimal.ONE, new BigDecimal(leverage), ContractTerms.SHARE.rate());
            BacktestTerms terms = new BacktestTerms(
                            new BigDecimal(10_000),
                            Duration.ZERO,
                            fees,
                            BigDecimal.ZERO,
                            2,
                            Duration.ofMinutes(1),
                            BLUEPRINT.calendar())
                    .with(Map.of("ACME", contract, "BOLT", contract), Optional.empty(), 0);
            broker = new Broker(new Broker.Market(this, BLUEPRINT.calendar(), START, 7), terms, this);
        }

        void send(byte[] command) {
            broker.exchange().send(command);
            broker.runUntil(broker.now());
        }

        Outcome outcome() {
            return new Outcome(fills, cents(broker.account().equity()));
        }

        private static long cents(BigDecimal amount) {
            return amount.movePointRight(2).longValueExact();
        }

        @Override
        public void filled(Fill fill, BigDecimal position) {
            reported.add(fill);
        }

        @Override
        public void ordered(OrderStatus status) {
            if (status.event() == OrderStatus.Event.FILLED) {
                Fill fill = reported.getLast();
                fills.add(new Traded(
                        fill.time(),
                        status.order().instrumentId(),
                        fill.quantity().longValueExact(),
                        cents(fill.price()),
                        cents(fill.fee()),
                        fill.kind() == FillKind.LIQUIDATION ? "liquidation" : status.parent() == 0 ? "" : "exit"));
            }
        }

        @Override
        public void valued(Valuation valuation) {
            // Only the last equity is compared.
        }

        @Override
        public List<FlowInstrument> instruments() {
            return BLUEPRINT.instruments();
        }

        @Override
        public int accounts() {
            return 1;
        }

        @Override
        public void join(FlowStart start) {
            // The test sends the orders.
        }

        @Override
        public long nextTime() {
            return NEVER;
        }

        @Override
        public void act(long now, FlowCommands commands) {
            throw new AssertionError("nothing is due");
        }
    }

    /** The sandbox with the terms that the guide names for a leverage of 5. */
    private static final class InSandbox extends OutputObserver {
        private final SandboxMarket market;
        private final List<Traded> fills = new ArrayList<>();
        private final Map<Long, String> causes = new HashMap<>();

        InSandbox(SandboxMarket market) {
            this.market = market;
            market.setCredit(CAROL, "USD", new BigDecimal(1_000_000)).await();
            int dollars = market.call(core -> core.view().quoteAssetId(1)).await();
            send(command(
                    writer -> writer.setFeeSchedule(0, CAROL, new FeeSchedule(200, 1_000, 100, 500_000, dollars))));
            for (int id : new int[] {1, 2}) {
                send(command(writer -> writer.lengthOf(writer.setMarginTerms(0)
                        .instrumentId(id)
                        .initialBps(2_000)
                        .maintenanceBps(1_000)
                        .shortInitialBps(2_000)
                        .shortMaintenanceBps(1_000))));
            }
        }

        void send(byte[] command) {
            market.submit(command).await();
        }

        Outcome outcome() {
            OutputDecoder decoder = new OutputDecoder(this);
            market.observe((number, buffer, offset, length) -> decoder.decode(buffer, offset))
                    .await();
            long equity = market.call(
                            core -> core.view().portfolio(CAROL).orElseThrow().equity(Portfolio.Prices.PRESENT))
                    .await();
            return new Outcome(fills, equity);
        }

        @Override
        public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
            causes.put(event.orderId(), event.liquidation() != 0 ? "liquidation" : event.parentId() == 0 ? "" : "exit");
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            if (event.accountId() == CAROL) {
                fills.add(new Traded(
                        TimeUnit.MICROSECONDS.toMillis(outputTime()),
                        event.instrumentId(),
                        event.side() == Side.BUY ? event.quantity() : -event.quantity(),
                        event.price(),
                        event.fee(),
                        causes.getOrDefault(event.orderId(), "")));
            }
        }
    }
}
