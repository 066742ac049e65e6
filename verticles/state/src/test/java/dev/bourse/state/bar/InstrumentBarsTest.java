package dev.bourse.state.bar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import dev.bourse.market.indicator.IndicatorKind;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Scale;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.ByteSnapshot;
import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InstrumentBarsTest {
    private static final Instrument ACME = new Instrument(7, "ACME", 2, 1, 1, 1, 0);
    /** The opening in New York. */
    private static final long OPENING = Instant.parse("2025-03-04T14:30:00Z").toEpochMilli();

    private static final long MINUTE = 60_000;
    private static final long LATENESS = 25_000;
    private static final int[] FLAGS = {
        0, TickFlags.BUY, TickFlags.SELL, TickFlags.BUY | TickFlags.VOLUME_ONLY, TickFlags.NO_VOLUME
    };
    private static final BarSize TEN_SECONDS = BarSize.parse("10s");
    private static final List<Indicator> ALL_INDICATORS = Arrays.stream(IndicatorKind.values())
            .map(kind -> Indicator.parse(kind.wireName()))
            .toList();

    private record ScaledTrade(long time, long price, long size, int flags) {
        void addTo(InstrumentBars bars) {
            bars.add(time, price, size, flags);
        }
    }

    @Property(tries = 30)
    void evictedAndKeptBarsEqualAComputationFromAllTrades(@ForAll long seed) {
        List<ScaledTrade> trades = trades(new Random(seed));
        InstrumentBars bars =
                bars(BarRules.DEFAULT.only(List.of()).plus(List.of("10s:9")).with(indicatorsOf("10s")));
        List<Bar> found = new ArrayList<>();
        BarListener collector = (instrument, size, bar) -> found.add(bar);

        bars.onEviction(collector);
        trades.forEach(trade -> trade.addTo(bars));
        bars.forEach(collector);

        IndicatorCalculator calculator = new IndicatorCalculator(ALL_INDICATORS);
        List<Bar> expected = new ArrayList<>();
        trades.stream()
                .sorted(Comparator.comparingLong(ScaledTrade::time))
                .collect(Collectors.groupingBy(
                        trade -> trade.time / 10_000 * 10_000_000, TreeMap::new, Collectors.toList()))
                .forEach((start, inBar) -> expected.add(
                        calculator.annotate(new Bar(start, start + 10_000_000, prices(inBar), totals(inBar)))));
        assertThat(found).isEqualTo(expected);
        assertThat(bars.newest(TEN_SECONDS, 100).orElseThrow()).hasSize(9);
    }

    @Property(tries = 6)
    void barsAndIndicatorsContinueExactlyFromASnapshotAtEveryTick(@ForAll long seed) {
        BarRules rules = BarRules.DEFAULT
                .plus(List.of("10s:5", "3t:5", "100v:5", "500val:5", "session"))
                .with(indicatorsOf("10s", "3t"));
        InstrumentBars original = bars(rules);
        InstrumentBars restored = bars(rules);
        for (ScaledTrade trade : trades(new Random(seed))) {
            ByteSnapshot in = ByteSnapshot.loading(snapshot(restored), ByteOrder.LITTLE_ENDIAN);
            restored = bars(rules);
            restored.transfer(in, Scale.of(ACME));
            in.finish();
            trade.addTo(original);
            trade.addTo(restored);
            assertThat(columns(restored, rules)).isEqualTo(columns(original, rules));
        }
        assertThat(snapshot(restored)).isEqualTo(snapshot(original));
    }

    @Property(tries = 10)
    void moreDecimalsChangeNoValue(@ForAll long seed) {
        InstrumentBars bars = bars(BarRules.DEFAULT.with(indicatorsOf("10s")));
        trades(new Random(seed)).forEach(trade -> trade.addTo(bars));
        List<Bar> before = newest(bars, "10s");

        bars.adjust(Ratio.of(1, 1), Ratio.powerOfTen(9 - ACME.sizeDecimals()), new Scale(2, 9, 6), false);
        bars.adjust(Ratio.of(1, 1), Ratio.powerOfTen(ACME.sizeDecimals() - 9), Scale.of(ACME), false);

        assertThat(newest(bars, "10s")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"2t, 100, 2 2 1 1", "5.5v, 100, 3 2 1", "8val, 100, 4 1 1", "8val, -100, 4 1 1"})
    void aBarOfActivityClosesWithTheTradeThatFillsItOrWithItsDay(String size, long price, String trades) {
        InstrumentBars bars = bars(BarRules.DEFAULT.plus(List.of(size)));
        IntStream.range(0, 5).forEach(each -> bars.add(OPENING, price, 20, 0));
        bars.add(OPENING + 24 * 60 * MINUTE, price, 20, 0);

        assertThat(newest(bars, size))
                .map(bar -> String.valueOf(bar.totals().trades()))
                .containsExactly(trades.split(" "));
        assertThat(newest(bars, size)).map(Bar::start).isSorted().doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2m", "15m", "90m", "4h", "session", "2d", "3mo"})
    void joinedBarsEqualTheNewestOnesThatAreComputedFromTicks(String size) {
        InstrumentBars joined = bars(BarRules.DEFAULT);
        InstrumentBars direct = bars(BarRules.DEFAULT.plus(List.of(size)));
        for (int minute = 0; minute < 4_001; minute++) {
            ScaledTrade trade = new ScaledTrade(OPENING + minute * MINUTE, minute % 97, minute % 7, FLAGS[minute % 3]);
            trade.addTo(joined);
            trade.addTo(direct);
        }
        assertThat(newest(joined, size)).isNotEmpty();
        assertThat(newest(direct, size)).endsWith(newest(joined, size).toArray(Bar[]::new));
        assertThat(joined.newest(TEN_SECONDS, 1)).isEmpty();
    }

    @Test
    void aSessionHasTheTradesOfTheRegularHoursOnly() {
        InstrumentBars bars = bars(BarRules.DEFAULT.plus(List.of("session")));
        LongStream.of(-1, 0, 390 * MINUTE - 1, 390 * MINUTE).forEach(after -> bars.add(OPENING + after, 100, 1, 0));

        assertThat(newest(bars, "session")).map(bar -> bar.totals().trades()).containsExactly(2L);
    }

    @Test
    void aStateHasTheIndicatorsOfTheNewestCompletedBar() {
        BarRules rules = BarRules.DEFAULT.with(List.of(BarIndicator.parse("sma:2@1m")));
        InstrumentBars bars = bars(rules);
        bars.add(OPENING, 100, 1, 0);
        bars.add(OPENING + MINUTE, 200, 1, 0);
        assertThat(columns(bars, rules)).containsExactly(StateField.ABSENT);

        bars.add(OPENING + 2 * MINUTE, 900, 1, 0);
        assertThat(columns(bars, rules)).containsExactly(1_500_000);

        bars.add(OPENING + 2 * MINUTE - 1, 300, 1, 0);
        assertThat(columns(bars, rules)).as("after a late tick").containsExactly(2_000_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "1.5h", "5", "5x", "2session", "999999999999d"})
    void anInvalidSizeIsRejectedWithWhatIsAllowed(String size) {
        assertThatThrownBy(() -> BarRules.DEFAULT.plus(List.of(size)))
                .hasMessageContainingAll("a bar size must be", "but is '" + size + "'");
    }

    @Test
    void tooFewBarsToKeepAreRejected() {
        assertThatThrownBy(() -> BarRules.DEFAULT.plus(List.of("1m:1")))
                .hasMessage("the number of bars to keep must be from 2 to 1000000, but is '1' in '1m:1'");
    }

    /** Late trades, prices of both signs, and in half of the cases sums above 128 bits. */
    private static List<ScaledTrade> trades(Random random) {
        long max = random.nextBoolean() ? 1_000 : Instrument.MAX_PRICE;
        List<ScaledTrade> trades = new ArrayList<>();
        for (int i = 0; i < 250; i++) {
            long time = OPENING + Math.max(i, 80) * 3_000L - (i % 4 == 0 ? random.nextLong(LATENESS) : 0);
            trades.add(new ScaledTrade(
                    time, random.nextLong(-max / 3, max), random.nextLong(max), FLAGS[random.nextInt(FLAGS.length)]));
        }
        return trades;
    }

    private static Optional<Bar.Prices> prices(List<ScaledTrade> trades) {
        List<BigDecimal> prices = trades.stream()
                .filter(trade -> TickFlags.setsLast(trade.flags))
                .map(trade -> BigDecimal.valueOf(trade.price, 2))
                .toList();
        return prices.stream()
                .findFirst()
                .map(open -> new Bar.Prices(open, Collections.max(prices), Collections.min(prices), prices.getLast()));
    }

    private static Bar.Totals totals(List<ScaledTrade> all) {
        List<ScaledTrade> trades = all.stream()
                .filter(trade -> TickFlags.countsVolume(trade.flags))
                .toList();
        BigDecimal turnover = trades.stream()
                .map(trade -> BigDecimal.valueOf(trade.price, 2).multiply(BigDecimal.valueOf(trade.size, 1)))
                .reduce(BigDecimal.valueOf(0, 3), BigDecimal::add);
        return new Bar.Totals(
                volume(trades, flags -> true),
                volume(trades, TickFlags::isBuy),
                volume(trades, TickFlags::isSell),
                turnover,
                trades.size());
    }

    private static BigDecimal volume(List<ScaledTrade> trades, IntPredicate counts) {
        return trades.stream()
                .filter(trade -> counts.test(trade.flags))
                .map(trade -> BigDecimal.valueOf(trade.size, 1))
                .reduce(BigDecimal.valueOf(0, 1), BigDecimal::add);
    }

    private static List<BarIndicator> indicatorsOf(String... sizes) {
        return Stream.of(sizes)
                .flatMap(size -> ALL_INDICATORS.stream().map(each -> new BarIndicator(each, BarSize.parse(size))))
                .toList();
    }

    private static InstrumentBars bars(BarRules rules) {
        return new InstrumentBars(
                ACME, rules, new MarketCalendar(TradingCalendar.of(TradingCalendar.US_EQUITIES)), LATENESS);
    }

    private static List<Bar> newest(InstrumentBars bars, String size) {
        return bars.newest(BarSize.parse(size), Integer.MAX_VALUE).orElseThrow();
    }

    private static long[] columns(InstrumentBars bars, BarRules rules) {
        int count = rules.indicators().stream()
                .mapToInt(each -> each.indicator().kind().lines().size())
                .sum();
        long[] columns = new long[count];
        bars.write(columns, 0);
        return columns;
    }

    private static byte[] snapshot(InstrumentBars bars) {
        ByteSnapshot out = ByteSnapshot.saving(ByteOrder.LITTLE_ENDIAN);
        bars.transfer(out, Scale.of(ACME));
        return out.toByteArray();
    }
}
