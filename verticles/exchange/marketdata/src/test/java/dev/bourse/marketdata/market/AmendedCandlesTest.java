package dev.bourse.marketdata.market;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.MatchedTrades;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.market.bar.Period;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.marketdata.candle.Candles;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.agrona.DirectBuffer;

/** After amendments, a market looks like one in which the trades had been right at once. */
class AmendedCandlesTest {
    private static final long START = 1_705_312_800_000_000L;
    private static final int TRADES = 120;

    @Property(tries = 30)
    void withAllTradesInMemory(@ForAll long seed) {
        Market amended = new Market(MarketLimits.DEFAULTS);
        Market right = play(seed, amended);

        assertThat(amended.instrument().candles().estimates()).isEmpty();
        assertSame(amended, right);
        assertThat(amended.instrument().trades().between(0, Long.MAX_VALUE, TRADES).stream()
                        .map(trade -> trade.price() * trade.quantity()))
                .containsExactlyElementsOf(right.trades.stream()
                        .map(trade -> trade.buyer().terms().value())
                        .toList());
    }

    @Property(tries = 30)
    void withFewTradesInMemoryOnceTheHistoryHasAnswered(@ForAll long seed) {
        Map<Period, Integer> capacities = new EnumMap<>(Candles.CAPACITIES);
        capacities.put(Period.SECOND, 8);
        Market amended = new Market(new MarketLimits(capacities, 4, 1, 1, MarketLimits.DEFAULTS.calendar()));
        Market right = play(seed, amended);

        amended.restart();
        for (Candles.Estimate estimate : amended.instrument().candles().estimates()) {
            amended.instrument()
                    .settle(
                            estimate,
                            right.instrument()
                                    .candles()
                                    .ring(estimate.period())
                                    .between(estimate.start(), estimate.start() + 1)
                                    .getFirst());
        }
        assertThat(amended.instrument().candles().estimates()).isEmpty();
        assertSame(amended, right);
    }

    /** Trades and amends in one market, and returns another with the right trades. */
    private static Market play(long seed, Market amended) {
        SplittableRandom random = new SplittableRandom(seed);
        long[] times = LongStream.generate(() -> START + random.nextLong(1_200) * 500_000)
                .limit(TRADES)
                .sorted()
                .toArray();
        long[] prices = random.longs(TRADES, 950, 1_050).toArray();
        long[] lots = random.longs(TRADES, 1, 10).toArray();
        int[] revisions = new int[TRADES];
        for (int i = 0; i < TRADES; i++) {
            amended.trade(times[i], prices[i], lots[i]);
            int wrong = random.nextInt(i + 1);
            if (random.nextInt(3) == 0 && wrong > 0 && lots[wrong] > 0) {
                lots[wrong] = random.nextBoolean() ? 0 : 1 + random.nextLong(lots[wrong]);
                prices[wrong] = lots[wrong] == 0 ? 0 : prices[wrong] + (random.nextBoolean() ? 30 : -30);
                amended.core.send(amended.writer.amendTrade(
                        0, amended.trades.get(wrong), revisions[wrong]++, prices[wrong], lots[wrong], "why"));
            }
        }
        Market right = new Market(MarketLimits.DEFAULTS);
        IntStream.range(0, TRADES).filter(i -> lots[i] > 0).forEach(i -> right.trade(times[i], prices[i], lots[i]));
        return right;
    }

    private static void assertSame(Market amended, Market right) {
        for (Period period : Period.values()) {
            List<Candle> candles = amended.instrument().candles().ring(period).between(0, Long.MAX_VALUE);
            long from = period == Period.SECOND && !candles.isEmpty()
                    ? candles.getFirst().start()
                    : 0;
            assertThat(candles)
                    .isEqualTo(right.instrument().candles().ring(period).between(from, Long.MAX_VALUE));
        }
        assertThat(amended.instrument().day().copy())
                .isEqualTo(right.instrument().day().copy());
    }

    private static final class Market {
        final ExchangeDriver core = new ExchangeDriver(16, () -> this.now, this::onOutput);
        final CommandWriter writer = core.writer();
        final List<ExchangeTrade> trades = new ArrayList<>();
        private final MatchedTrades matches = new MatchedTrades(Timeline.NONE);
        private final MarketLimits limits;
        private MarketModel model;
        private long now = START;

        Market(MarketLimits limits) {
            this.limits = limits;
            model = new MarketModel(limits, new MarketListener() {});
            core.send(writer.addAsset(1, 1, 2, "USD"));
            core.send(writer.addAsset(1, 2, 0, "ACME"));
            core.send(writer.addInstrument(1, 1, 2, 1, "ACME"));
            core.send(writer.setPriceBands(1, 1, 0, 0, CommandWriter.KEEP));
            core.send(writer.changePhase(1, 1, Phase.CONTINUOUS));
            for (int account = 1; account <= 2; account++) {
                core.send(writer.openAccount(1, account));
                core.send(writer.changeKyc(1, account, Kyc.VERIFIED));
                core.send(writer.deposit(1, account, 1, 1_000_000_000, 1));
                core.send(writer.deposit(1, account, 2, 1_000_000, 2));
            }
        }

        InstrumentMarket instrument() {
            return model.instruments().getFirst();
        }

        void trade(long time, long price, long lots) {
            now = time;
            for (Side side : List.of(Side.BUY, Side.SELL)) {
                writer.place(1, side.value() + 1, 1)
                        .side(side)
                        .orderType(OrderType.LIMIT)
                        .timeInForce(TimeInForce.GTC)
                        .price(price)
                        .quantity(lots);
                core.send(CommandWriter.PLACE);
            }
        }

        void restart() {
            ByteSnapshot saved = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
            model.transfer(saved);
            model = new MarketModel(limits, new MarketListener() {});
            model.transfer(ByteSnapshot.loading(saved.toByteArray(), ByteOrder.LITTLE_ENDIAN));
        }

        private void onOutput(DirectBuffer output, int offset, int size) {
            model.onOutput(output, offset, size);
            matches.add(output, offset).ifPresent(trades::add);
        }
    }
}
