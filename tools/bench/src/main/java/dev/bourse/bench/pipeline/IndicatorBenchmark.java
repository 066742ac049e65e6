package dev.bourse.bench.pipeline;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.indicator.Indicator;
import dev.bourse.market.indicator.IndicatorCalculator;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.ta4j.core.BarSeries;
import org.ta4j.core.BaseBarSeriesBuilder;
import org.ta4j.core.indicators.ATRIndicator;
import org.ta4j.core.indicators.MACDIndicator;
import org.ta4j.core.indicators.RSIIndicator;
import org.ta4j.core.indicators.bollinger.BollingerBandFacade;
import org.ta4j.core.indicators.helpers.ClosePriceIndicator;
import org.ta4j.core.num.DecimalNumFactory;
import org.ta4j.core.num.DoubleNumFactory;
import org.ta4j.core.num.Num;
import org.ta4j.core.num.NumFactory;

/** Time to add a bar and to read RSI, ATR, MACD and Bollinger bands, here and in ta4j. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class IndicatorBenchmark {
    private static final Bar.Totals TOTALS =
            new Bar.Totals(BigDecimal.ONE, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ONE, 1);

    private final SplittableRandom random = new SplittableRandom(1);
    private final IndicatorCalculator calculator =
            new IndicatorCalculator(Indicator.parseAll("rsi,atr,macd,bollinger"));
    private final Ta4j doubles = new Ta4j(DoubleNumFactory.getInstance());
    private final Ta4j decimals = new Ta4j(DecimalNumFactory.getInstance(32));

    /** Includes the rounding of all values to decimal numbers. */
    @Benchmark
    public Bar bourse() {
        return calculator.annotate(new Bar(0, 0, Optional.of(prices()), TOTALS));
    }

    /** Computes with doubles. */
    @Benchmark
    public double ta4jDoubles() {
        return doubles.add(prices());
    }

    /** Computes with 32 decimal digits. */
    @Benchmark
    public double ta4jDecimals() {
        return decimals.add(prices());
    }

    private Bar.Prices prices() {
        long cents = 18_000L + random.nextInt(100);
        BigDecimal close = BigDecimal.valueOf(cents, 2);
        return new Bar.Prices(close, BigDecimal.valueOf(cents + 5, 2), BigDecimal.valueOf(cents - 5, 2), close);
    }

    private static final class Ta4j {
        private final BarSeries series;
        private final List<org.ta4j.core.Indicator<Num>> lines;

        Ta4j(NumFactory numbers) {
            series = new BaseBarSeriesBuilder()
                    .withNumFactory(numbers)
                    .withMaxBarCount(300)
                    .build();
            ClosePriceIndicator close = new ClosePriceIndicator(series);
            MACDIndicator macd = new MACDIndicator(close, 12, 26);
            BollingerBandFacade bands = new BollingerBandFacade(series, 20, 2);
            lines = List.of(
                    new RSIIndicator(close, 14),
                    new ATRIndicator(series, 14),
                    macd,
                    macd.getSignalLine(9),
                    macd.getHistogram(9),
                    bands.middle(),
                    bands.upper(),
                    bands.lower());
        }

        double add(Bar.Prices prices) {
            series.barBuilder()
                    .timePeriod(Duration.ofSeconds(1))
                    .endTime(Instant.ofEpochSecond(series.getEndIndex()))
                    .highPrice(prices.high())
                    .lowPrice(prices.low())
                    .closePrice(prices.close())
                    .add();
            int completed = Math.max(0, series.getEndIndex() - 1);
            double sum = 0;
            for (var line : lines) {
                sum += line.getValue(completed).doubleValue();
            }
            return sum;
        }
    }
}
