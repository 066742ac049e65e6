package dev.bourse.market.indicator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.tictactec.ta.lib.Core;
import com.tictactec.ta.lib.MInteger;
import dev.bourse.market.bar.Bar;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ta4j.core.BarSeries;
import org.ta4j.core.BaseBarSeriesBuilder;
import org.ta4j.core.indicators.ATRIndicator;
import org.ta4j.core.indicators.MACDIndicator;
import org.ta4j.core.indicators.RSIIndicator;
import org.ta4j.core.indicators.StochasticOscillatorKIndicator;
import org.ta4j.core.indicators.adx.ADXIndicator;
import org.ta4j.core.indicators.adx.MinusDIIndicator;
import org.ta4j.core.indicators.adx.PlusDIIndicator;
import org.ta4j.core.indicators.averages.EMAIndicator;
import org.ta4j.core.indicators.averages.SMAIndicator;
import org.ta4j.core.indicators.bollinger.BollingerBandFacade;
import org.ta4j.core.indicators.donchian.DonchianChannelLowerIndicator;
import org.ta4j.core.indicators.donchian.DonchianChannelMiddleIndicator;
import org.ta4j.core.indicators.donchian.DonchianChannelUpperIndicator;
import org.ta4j.core.indicators.helpers.ClosePriceIndicator;
import org.ta4j.core.indicators.keltner.KeltnerChannelFacade;
import org.ta4j.core.indicators.volume.OnBalanceVolumeIndicator;
import org.ta4j.core.num.DecimalNumFactory;
import org.ta4j.core.num.Num;

/** Compares all indicators with two independent libraries. A value may differ by the rounding of its last decimal. */
class IndicatorCalculatorTest {
    private static final int COUNT = 500;
    private static final int LAST = COUNT - 1;
    /** The exponential averages of ta4j start with another value. From this bar on, that has no effect. */
    private static final int SETTLED = 350;

    private static final List<Indicator> ALL = Arrays.stream(IndicatorKind.values())
            .map(kind -> Indicator.parse(kind.wireName()))
            .toList();
    private static final List<Bar> BARS = randomWalk();

    @Test
    void valuesEqualThoseOfTa4jWith32Digits() {
        BarSeries series = ta4jSeries();
        ClosePriceIndicator close = new ClosePriceIndicator(series);
        MACDIndicator macd = new MACDIndicator(close, 12, 26);
        BollingerBandFacade bollinger = new BollingerBandFacade(series, 20, 2);
        KeltnerChannelFacade keltner = new KeltnerChannelFacade(series, 20, 10, 2);
        SMAIndicator stochastic = new SMAIndicator(new StochasticOscillatorKIndicator(series, 14), 3);

        assertSettled("ema_20", new EMAIndicator(close, 20)::getValue);
        assertSettled("bollinger_20_2", bollinger.middle()::getValue);
        assertSettled("bollinger_upper_20_2", bollinger.upper()::getValue);
        assertSettled("bollinger_lower_20_2", bollinger.lower()::getValue);
        assertSettled("keltner_20_10_2", keltner.middle()::getValue);
        assertSettled("keltner_upper_20_10_2", keltner.upper()::getValue);
        assertSettled("keltner_lower_20_10_2", keltner.lower()::getValue);
        assertSettled("donchian_20", new DonchianChannelMiddleIndicator(series, 20)::getValue);
        assertSettled("donchian_upper_20", new DonchianChannelUpperIndicator(series, 20)::getValue);
        assertSettled("donchian_lower_20", new DonchianChannelLowerIndicator(series, 20)::getValue);
        assertSettled("macd_12_26_9", macd::getValue);
        assertSettled("macd_signal_12_26_9", macd.getSignalLine(9)::getValue);
        assertSettled("macd_histogram_12_26_9", macd.getHistogram(9)::getValue);
        assertSettled("atr_14", new ATRIndicator(series, 14)::getValue);
        assertSettled("rsi_14", new RSIIndicator(close, 14)::getValue);
        assertSettled("stochastic_k_14_3_3", stochastic::getValue);
        assertSettled("stochastic_d_14_3_3", new SMAIndicator(stochastic, 3)::getValue);
        assertSettled("adx_14", new ADXIndicator(series, 14)::getValue);
        assertSettled("adx_plus_14", new PlusDIIndicator(series, 14)::getValue);
        assertSettled("adx_minus_14", new MinusDIIndicator(series, 14)::getValue);
        assertSettled("obv", new OnBalanceVolumeIndicator(series)::getValue);
    }

    @Test
    void valuesEqualThoseOfTaLibFromTheFirstBar() {
        Core lib = new Core();
        double[] high = cents(Bar.Prices::high);
        double[] low = cents(Bar.Prices::low);
        double[] close = cents(Bar.Prices::close);
        double[] volume = BARS.stream()
                .mapToDouble(bar -> bar.totals().volume().doubleValue())
                .toArray();
        double[] other = new double[COUNT];
        MInteger count = new MInteger();

        assertAll("sma_20", 100, (first, out) -> lib.sma(0, LAST, close, 20, first, count, out));
        assertAll("ema_20", 100, (first, out) -> lib.ema(0, LAST, close, 20, first, count, out));
        assertAll("wma_20", 100, (first, out) -> lib.wma(0, LAST, close, 20, first, count, out));
        assertAll("atr_14", 100, (first, out) -> lib.atr(0, LAST, high, low, close, 14, first, count, out));
        assertAll("sar_0p02_0p2", 100, (first, out) -> lib.sar(0, LAST, high, low, 0.02, 0.2, first, count, out));
        assertAll("rsi_14", 1, (first, out) -> lib.rsi(0, LAST, close, 14, first, count, out));
        assertAll("roc_10", 1, (first, out) -> lib.roc(0, LAST, close, 10, first, count, out));
        assertAll("cci_20", 1, (first, out) -> lib.cci(0, LAST, high, low, close, 20, first, count, out));
        assertAll("williams_14", 1, (first, out) -> lib.willR(0, LAST, high, low, close, 14, first, count, out));
        assertAll("mfi_14", 1, (first, out) -> lib.mfi(0, LAST, high, low, close, volume, 14, first, count, out));
        assertAll("aroon_up_25", 1, (first, out) -> lib.aroon(0, LAST, high, low, 25, first, count, other, out));
        assertAll("aroon_down_25", 1, (first, out) -> lib.aroon(0, LAST, high, low, 25, first, count, out, other));
    }

    @Test
    void aPriceThatNeverMovesGivesNeutralValues() {
        IndicatorCalculator calculator = new IndicatorCalculator(Indicator.parseAll("rsi,cci,williams,mfi,bollinger"));
        Bar flat = bar(-3_763, -3_763, -3_763, 0);
        Collections.nCopies(30, flat).forEach(calculator::add);

        assertThat(calculator.annotate(flat).indicators().values())
                .map(BigDecimal::doubleValue)
                .containsExactly(50.0, 0.0, -50.0, 50.0, -37.63, -37.63, -37.63);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "rsx", "rsi:", "rsi:0", "rsi:1.5", "rsi:1001", "rsi:14:2", "bollinger:20:NaN"})
    void anInvalidIndicatorIsRejectedWithWhatIsAllowed(String text) {
        assertThatThrownBy(() -> Indicator.parse(text)).hasMessageContainingAll("'" + text + "'", "must");
    }

    private static void assertSettled(String column, IntFunction<Num> expected) {
        IntStream.range(SETTLED, COUNT)
                .forEach(bar -> assertValue(column, bar, expected.apply(bar).doubleValue()));
    }

    /** The function sets the first bar that has a value, and writes the values from there on. */
    private static void assertAll(String column, int divisor, BiConsumer<MInteger, double[]> function) {
        MInteger first = new MInteger();
        double[] expected = new double[COUNT];
        function.accept(first, expected);
        assertThat(BARS.get(first.value - 1).indicators()).doesNotContainKey(column);
        IntStream.range(first.value, COUNT)
                .forEach(bar -> assertValue(column, bar, expected[bar - first.value] / divisor));
    }

    private static void assertValue(String column, int bar, double expected) {
        BigDecimal value = Objects.requireNonNull(BARS.get(bar).indicators().get(column), column);
        assertThat(value.doubleValue())
                .as("%s at bar %d", column, bar)
                .isCloseTo(expected, within(0.501 * value.ulp().doubleValue()));
    }

    /** With whole numbers, the comparisons in TA-Lib have no rounding errors. */
    private static double[] cents(Function<Bar.Prices, BigDecimal> price) {
        return BARS.stream()
                .mapToDouble(bar ->
                        bar.prices().map(price).orElseThrow().unscaledValue().doubleValue())
                .toArray();
    }

    private static BarSeries ta4jSeries() {
        BarSeries series = new BaseBarSeriesBuilder()
                .withNumFactory(DecimalNumFactory.getInstance(32))
                .build();
        for (Bar bar : BARS) {
            Bar.Prices prices = bar.prices().orElseThrow();
            series.barBuilder()
                    .timePeriod(Duration.ofSeconds(1))
                    .endTime(Instant.ofEpochSecond(series.getBarCount()))
                    .highPrice(prices.high())
                    .lowPrice(prices.low())
                    .closePrice(prices.close())
                    .volume(bar.totals().volume())
                    .add();
        }
        return series;
    }

    /** The steps are few cents, so equal prices and equal moves are frequent. */
    private static List<Bar> randomWalk() {
        Random random = new Random(1);
        IndicatorCalculator calculator = new IndicatorCalculator(ALL);
        List<Bar> bars = new ArrayList<>();
        for (long close = 18_510; bars.size() < COUNT; close += random.nextInt(-6, 7)) {
            bars.add(calculator.annotate(
                    bar(close + random.nextInt(8), close - random.nextInt(8), close, random.nextInt(1_000))));
        }
        return bars;
    }

    private static Bar bar(long high, long low, long close, long volume) {
        BigDecimal last = BigDecimal.valueOf(close, 2);
        BigDecimal none = BigDecimal.ZERO;
        Bar.Prices prices = new Bar.Prices(last, BigDecimal.valueOf(high, 2), BigDecimal.valueOf(low, 2), last);
        return new Bar(0, 0, Optional.of(prices), new Bar.Totals(BigDecimal.valueOf(volume), none, none, none, 1));
    }
}
