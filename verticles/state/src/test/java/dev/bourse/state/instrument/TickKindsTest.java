package dev.bourse.state.instrument;

import static dev.bourse.market.message.TickFlags.ASK;
import static dev.bourse.market.message.TickFlags.ASK_FOLLOWS;
import static dev.bourse.market.message.TickFlags.BID;
import static dev.bourse.market.message.TickFlags.BUY;
import static dev.bourse.market.message.TickFlags.CANCEL;
import static dev.bourse.market.message.TickFlags.EMPTY;
import static dev.bourse.market.message.TickFlags.NO_LAST;
import static dev.bourse.market.message.TickFlags.NO_VOLUME;
import static dev.bourse.market.message.TickFlags.SELL;
import static dev.bourse.market.message.TickFlags.SPLIT;
import static dev.bourse.market.message.TickFlags.TRADE;
import static dev.bourse.market.message.TickFlags.VOLUME_ONLY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.state.bar.MarketCalendar;
import dev.bourse.state.bar.ScaledTrade;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Quotes, sale conditions, cancels, splits and numbers at the limits. Each state passes a checkpoint before it is read.
 */
class TickKindsTest {
    private static final long DAY = 86_400_000;
    private static final long NOON = Instant.parse("2025-03-04T12:00:00Z").toEpochMilli();
    private static final int[] CONDITIONS = {TRADE, BUY, SELL, BUY, SELL, VOLUME_ONLY, NO_LAST};

    private final Market market = new Market(2, 0);

    @Test
    void aTradeHasTheQuoteOfItsTimeEvenIfNewerQuotesCameFirst() {
        market.quote(0, 1_000, 1_002);
        market.quote(20, 1_004, 1_007);
        market.tick(10, 1_002, 5, BUY);

        assertThat(market.values("bid ask mid spread last_bid last_ask last_side"))
                .isEqualTo("10.04 10.07 10.055 0.03 10 10.02 1");
    }

    @Test
    void anInventedPastGivesTheFirstTradeItsSessionButIsNoTrade() {
        int open = TickFlags.INVENTED | TickFlags.BAR_PART | NO_VOLUME;
        int close = TickFlags.INVENTED | TickFlags.BAR_CLOSE | TickFlags.NO_COUNT;

        assertThat(market.tick(-DAY, 900, 500, close)).isEqualTo(TickOutcome.HELD);
        market.tick(-1_800_000, 950, 0, open);
        assertThat(market.tick(-1, 990, 300, close)).isEqualTo(TickOutcome.HELD);
        assertThat(market.state.hasTicks()).isFalse();
        market.tick(0, 1_000, 7, BUY);

        assertThat(market.values("last previous_close session_open session_volume session_trades"))
                .isEqualTo("10 9 9.5 307 1");
        assertThat(market.state.newestTrades()).hasSize(1);
    }

    @Test
    void barsShowTheMidUntilTheFirstTrade() {
        market.quote(0, 1_000, 1_002);
        market.quote(1, 1_010, 1_013);
        market.tick(2, 0, 0, ASK | EMPTY);
        assertThat(market.values("last bid ask mid")).isEqualTo("10.115 10.1 - -");
        assertThat(market.minutes()).containsExactly("10.01 10.115 10.01 10.115 0");

        market.tick(3, 1_005, 7, TRADE);
        market.quote(4, 2_000, 2_002);
        assertThat(market.minutes()).containsExactly("10.05 10.05 10.05 10.05 7");
    }

    @Test
    void aTradeCountsOnlyForWhatItsConditionsAllow() {
        market.tick(0, 1_000, 1, TRADE);
        market.tick(1, 5_000, 2, VOLUME_ONLY);
        market.tick(2, 900, 4, NO_LAST);
        market.tick(3, 100, 8, VOLUME_ONLY | NO_VOLUME);

        assertThat(market.values("last session_high session_low session_volume session_trades average_1m"))
                .isEqualTo("10 10 9 7 3 10");
    }

    @Property(tries = 20)
    void aCancelledTradeLeavesNoTrace(@ForAll long seed) {
        Random random = new Random(seed);
        List<ScaledTrade> trades = trades(random, 600);
        Market cancelling = new Market(2, 0);
        trades.forEach(cancelling::add);
        for (int i = 0; i < 20; i++) {
            ScaledTrade trade = trades.remove(trades.size() - 2 - random.nextInt(200));
            assertThat(cancelling.tick(trade.time(), trade.price(), trade.size(), CANCEL))
                    .isEqualTo(TickOutcome.CORRECTED);
        }
        Market clean = new Market(2, 0);
        trades.forEach(clean::add);

        assertThat(cancelling.columns()).isEqualTo(clean.columns());
        assertThat(cancelling.bars()).isEqualTo(clean.bars());
    }

    @Test
    void aCancelWithoutItsTradeChangesNothing() {
        market.tick(0, 1_000, 1, TRADE);

        assertThat(market.tick(0, 1_000, 2, CANCEL)).isEqualTo(TickOutcome.UNMATCHED);
        assertThat(market.tick(0, 1_000, 1, CANCEL)).isEqualTo(TickOutcome.CORRECTED);
        assertThat(market.tick(0, 1_000, 1, CANCEL)).isEqualTo(TickOutcome.UNMATCHED);
        assertThat(market.values("last session_volume")).isEqualTo("- 0");
        assertThat(market.bars()).isEmpty();
    }

    @Test
    void aSpikeThatIsNoLongerKeptIsReplacedByAKnownPrice() {
        market.tick(0, 1_000, 1, TRADE);
        market.tick(1, 9_999, 50, TRADE);
        market.tick(2, 1_001, 1, TRADE);
        IntStream.range(0, 300).forEach(i -> market.tick(60_000 + i, 1_002, 1, TRADE));

        assertThat(market.tick(1, 9_999, 50, CANCEL)).isEqualTo(TickOutcome.ESTIMATED);
        assertThat(market.minutes()).startsWith("10 10.01 10 10.01 2");
        assertThat(market.values("session_high session_volume")).isEqualTo("10.02 302");
    }

    @Property(tries = 300)
    void anOldTradeThatIsCorrectedLooksAsIfItHadBeenRight(@ForAll long seed) {
        Random random = new Random(seed);
        Market corrected = new Market(2, 0);
        Market right = new Market(2, 0);
        int wrong = random.nextInt(60);
        long[] times = random.longs(60, 0, 600_000).sorted().toArray();
        for (int i = 0; i < times.length; i++) {
            long price = 1_000L + random.nextInt(50);
            corrected.tick(times[i] + i, i == wrong ? 9_999 : price, 7, BUY);
            right.tick(times[i] + i, price, i == wrong ? 5 : 7, BUY);
        }
        ScaledTrade trade = right.state.newestTrades().get(wrong);
        corrected.tick(times[wrong] + wrong, 9_999, 7, CANCEL | BUY);
        corrected.tick(times[wrong] + wrong, trade.price(), 5, BUY | TickFlags.CORRECTION);

        String columns = "last session_open session_high session_low session_volume";
        assertThat(corrected.values(columns)).isEqualTo(right.values(columns));
        assertThat(corrected.bars()).isEqualTo(right.bars());
    }

    @Property(tries = 20)
    void afterASplitThePastLooksAsIfItHadTradedInNewShares(@ForAll long seed) {
        List<ScaledTrade> trades = trades(new Random(seed), 200);
        Market splitting = new Market(6, 0);
        Market adjusted = new Market(6, 0);
        for (ScaledTrade trade : trades) {
            splitting.tick(trade.time(), trade.price() * 3, trade.size() * 2, trade.flags());
            adjusted.tick(trade.time(), trade.price() * 2, trade.size() * 3, trade.flags());
        }
        long time = trades.getLast().time();
        splitting.tick(time + 1, 3, 2, SPLIT);
        splitting.tick(time, 300, 2, TRADE);
        adjusted.tick(time, 200, 3, TRADE);

        assertThat(splitting.columns()).isEqualTo(adjusted.columns());
        assertThat(splitting.bars()).isEqualTo(adjusted.bars());
    }

    @Property(tries = 20)
    void decimalsGrowAsIfTheInstrumentHadAlwaysHadThem(@ForAll long seed) {
        List<ScaledTrade> trades = trades(new Random(seed), 200);
        Market growing = new Market(2, 0);
        Market fine = new Market(17, 16);
        for (ScaledTrade trade : trades) {
            long price = trade.price() * Decimals.power(15);
            long size = trade.size() * Decimals.power(16);
            fine.tick(trade.time(), price, size, trade.flags());
            growing.add(
                    trade.equals(trades.get(150))
                            ? new ScaledTrade(
                                    trade.time(), price, size, trade.flags() | TickFlags.extraDecimals(15, 16))
                            : trade);
        }

        assertThat(growing.columns()).isEqualTo(fine.columns());
        assertThat(growing.bars()).isEqualTo(fine.bars());
    }

    @Test
    void aSplitAddsTheDecimalsThatItNeeds() {
        market.tick(0, 10_001, 1, TRADE);
        market.tick(1, 4, 1, SPLIT);

        assertThat(market.values("last session_volume")).isEqualTo("25.0025 4");
    }

    @Test
    void twoSplitsAtTheSameTimeBothCountButARepeatedOneDoesNot() {
        market.tick(0, 12_000, 1, TRADE);
        market.tick(1, 2, 1, SPLIT);
        market.tick(1, 3, 1, SPLIT);

        assertThat(market.tick(1, 3, 1, SPLIT)).isEqualTo(TickOutcome.TOO_LATE);
        assertThat(market.values("last session_volume")).isEqualTo("20 6");
    }

    @Test
    void oneVeryFineSizeDoesNotLockOutLargeOnes() {
        market.tick(0, 100, 30_000_000_000_000_004L, TickFlags.extraDecimals(0, 17));

        assertThat(market.tick(1, 100, 5_000, TRADE)).isEqualTo(TickOutcome.ROUNDED);
        assertThat(market.values("session_volume")).isEqualTo("5000.3");
    }

    @ParameterizedTest
    @ValueSource(longs = {Instrument.MAX_PRICE, -Instrument.MAX_PRICE})
    void theLargestPricesAndSizesDoNotOverflow(long price) {
        Market large = new Market(20, 8);
        IntStream.range(0, 1_001).forEach(i -> large.tick(i * 100L, price, Instrument.MAX_SIZE - 1, TRADE));

        assertThat(large.values("session_vwap average_1m average_60m average_session exponential_long mean_20")
                        .split(" "))
                .containsOnly(price > 0 ? "0.09" : "-0.09");
        assertThat(large.values("session_volume deviation_20")).isEqualTo("90089999999999.99998999 0");
    }

    /** An exception would stop a partition, and again at each replay of its log. */
    @Property(tries = 40)
    void noTicksMakeAStateFailOrDifferFromItsCheckpoint(@ForAll long seed) {
        Random random = new Random(seed);
        StateRules usual = StateRules.DEFAULT;
        StateRules rules = new StateRules(
                4,
                List.of(2),
                5_000,
                2,
                3,
                6,
                usual.calendar(),
                usual.bars().plus(List.of("1s:3", "3t", "50val")).with(List.of(BarIndicator.parse("atr:2@1s"))));
        Market restored = new Market(2, 0, rules);
        Market running = new Market(2, 0, rules);
        List<ScaledTrade> sent = new ArrayList<>();
        int bits = random.nextInt(3, 65);
        for (int i = 0; i < 60; i++) {
            ScaledTrade tick = anyTick(random, bits, sent);
            sent.add(tick);
            restored.add(tick);
            running.state.apply(1, i + 1L, NOON + tick.time(), tick.price(), tick.size(), tick.flags());
            running.state.write(new long[rules.layout().stride()], 0);
        }

        assertThat(restored.bars()).isEqualTo(running.bars());
        assertThat(restored.columns()).isEqualTo(running.columns());
    }

    private static ScaledTrade anyTick(Random random, int bits, List<ScaledTrade> sent) {
        int kind = random.nextBoolean() || sent.isEmpty() ? random.nextInt(CANCEL) : random.nextInt(SPLIT + 1);
        if (kind == CANCEL) {
            ScaledTrade earlier = sent.get(random.nextInt(sent.size()));
            return new ScaledTrade(earlier.time(), earlier.price(), earlier.size(), (earlier.flags() & ~7) | CANCEL);
        }
        int flags = random.nextInt(3) == 0 ? kind | (random.nextInt(256) << 3) : kind;
        int decimals = random.nextInt(8) == 0 ? TickFlags.extraDecimals(random.nextInt(23), random.nextInt(25)) : 0;
        long price = random.nextLong() >> (Long.SIZE - random.nextInt(1, bits + 1));
        long size = random.nextLong() >>> (Long.SIZE - random.nextInt(1, bits + 1));
        return new ScaledTrade(sent.size() * 2_000L + random.nextInt(8_000), price, size, flags | decimals);
    }

    /** From several hundred trades in a minute to a few. The last one is a plain trade. */
    private static List<ScaledTrade> trades(Random random, int count) {
        List<ScaledTrade> trades = new ArrayList<>();
        int pause = List.of(100, 400, 30_000).get(random.nextInt(3));
        long time = 0;
        for (int i = 1; i <= count; i++) {
            time += 1 + random.nextInt(pause);
            int flags = i == count ? TRADE : CONDITIONS[random.nextInt(CONDITIONS.length)];
            trades.add(new ScaledTrade(
                    time, 100L * random.nextInt(-i / 20 - 1, i / 5 + 1), 1 + random.nextInt(800), flags));
        }
        return trades;
    }

    @Test
    void thePreviousCloseIsTheLastPriceOfTheNewestDayWithTrades() {
        Market market = new Market(2, 0);
        market.tick(0, 9_000, 1, TRADE);
        market.tick(1, 10_000, 1, TRADE);
        assertThat(market.values("previous_close")).isEqualTo("-");

        market.tick(DAY, 7_000, 1, TickFlags.VOLUME_ONLY);
        market.tick(3 * DAY, 10_500, 1, TRADE);
        assertThat(market.values("previous_close session_open")).isEqualTo("100 105");

        market.tick(1, 10_000, 1, TickFlags.CANCEL);
        assertThat(market.values("previous_close")).isEqualTo("90");
    }

    @Test
    void neitherASplitNorADividendLooksLikeAMove() {
        Market market = new Market(2, 0);
        market.tick(0, 10_000, 1, TRADE);
        market.tick(DAY, 11_000, 1, TRADE);
        market.tick(DAY + 1, 2, 1, TickFlags.SPLIT);
        assertThat(market.values("previous_close last")).isEqualTo("50 55");

        market.tick(DAY + 2, 100, 0, TickFlags.DIVIDEND);
        assertThat(market.values("previous_close last")).isEqualTo("50 55");
        market.tick(2 * DAY, 5_400, 1, TRADE);
        assertThat(market.values("previous_close last")).isEqualTo("54 54");

        market.tick(3 * DAY, 5_500, 1, TRADE);
        assertThat(market.values("previous_close")).isEqualTo("54");
    }

    /** One instrument. Times are milliseconds after noon. */
    private static final class Market {
        private final StateRules rules;

        private final Instrument instrument;
        private InstrumentState state;

        Market(int priceDecimals, int sizeDecimals) {
            this(priceDecimals, sizeDecimals, StateRules.DEFAULT);
        }

        Market(int priceDecimals, int sizeDecimals, StateRules rules) {
            this.rules = rules;
            instrument = new Instrument(0, "ACME", priceDecimals, sizeDecimals, 1, 1, 0);
            state = new InstrumentState(instrument, rules, new MarketCalendar(rules.calendar()));
        }

        TickOutcome tick(long time, long price, long size, int flags) {
            if (!TickFlags.isTrade(flags)) {
                restore();
            }
            return state.apply(1, state.sequence() + 1, NOON + time, price, size, flags);
        }

        void add(ScaledTrade trade) {
            tick(trade.time(), trade.price(), trade.size(), trade.flags());
        }

        void quote(long time, long bid, long ask) {
            tick(time, bid, 1, BID | ASK_FOLLOWS);
            tick(time, ask, 1, ASK);
        }

        Map<String, String> columns() {
            restore();
            long[] record = new long[rules.layout().stride()];
            state.write(record, 0);
            Map<String, String> columns = new TreeMap<>();
            new StateColumns(rules.layout())
                    .list()
                    .forEach(column -> columns.put(column.name(), text(column.value(instrument, record))));
            columns.keySet().removeAll(List.of("sequence", "breakout_minutes", "relative_volume"));
            columns.keySet().removeAll(List.of("session_relative_volume", "change_5m"));
            return columns;
        }

        String values(String names) {
            return String.join(
                    " ", Arrays.stream(names.split(" ")).map(columns()::get).toList());
        }

        List<Bar> bars() {
            List<Bar> bars = new ArrayList<>();
            state.bars().forEach((of, size, bar) -> bars.add(bar));
            return bars;
        }

        List<String> minutes() {
            return state.bars().newest(BarSize.MINUTE, 10).orElseThrow().stream()
                    .map(bar -> {
                        Bar.Prices prices = bar.prices().orElseThrow();
                        return String.join(
                                " ",
                                text(prices.open()),
                                text(prices.high()),
                                text(prices.low()),
                                text(prices.close()),
                                text(bar.totals().volume()));
                    })
                    .toList();
        }

        private void restore() {
            ByteSnapshot out = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
            state.transfer(out);
            state = new InstrumentState(instrument, rules, new MarketCalendar(rules.calendar()));
            state.transfer(ByteSnapshot.loading(out.toByteArray(), ByteOrder.LITTLE_ENDIAN));
        }

        private static String text(@Nullable BigDecimal value) {
            return value == null ? "-" : value.stripTrailingZeros().toPlainString();
        }
    }
}
