package dev.bourse.market.arithmetic;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.LongStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

class WideSumTest {
    static final long LARGEST = 10_000_000_000_000L;

    @Property
    void theAverageOfProductsIsTheExactQuotientRoundedHalfEven(
            @ForAll @Size(min = 1, max = 50) List<@LongRange(min = -LARGEST, max = LARGEST) Long> prices,
            @ForAll @LongRange(min = 1, max = LARGEST) long size) {
        WideSum sum = new WideSum();
        BigInteger expected = BigInteger.ZERO;
        for (long price : prices) {
            sum.addProduct(price, size);
            expected = expected.add(BigInteger.valueOf(price).multiply(BigInteger.valueOf(size)));
        }
        long divisor = prices.size() * size;
        assertThat(sum.average(divisor, WideSum.FINE)).isEqualTo(fine(expected, divisor));
    }

    @Property
    void sumsOfAnyProductsAreExactAndCanBeMultiplied(@ForAll @Size(max = 20) List<Long> values, @ForAll long factor) {
        WideSum sum = new WideSum();
        BigInteger expected = BigInteger.ZERO;
        for (long value : values) {
            sum.addProduct(value, factor);
            sum.subtract(0, value);
            expected = expected.add(BigInteger.valueOf(value)
                    .multiply(BigInteger.valueOf(factor).subtract(BigInteger.ONE)));
        }
        sum.multiply(Ratio.powerOfTen(1));
        assertThat(sum.value()).isEqualTo(expected.multiply(BigInteger.TEN));
    }

    @Property
    void aSumIsComparedExactlyAndSurvivesInItsTwoHalves(@ForAll long left, @ForAll long right, @ForAll long other) {
        WideSum sum = new WideSum();
        sum.addProduct(left, right);
        WideSum copy = sumOf(other);
        copy.set(sum.upperHalf(), sum.longValue());

        BigInteger expected = BigInteger.valueOf(left).multiply(BigInteger.valueOf(right));
        assertThat(copy.value()).isEqualTo(expected);
        assertThat(sum.compare(other)).isEqualTo(expected.compareTo(BigInteger.valueOf(other)));
    }

    @Example
    void aTieIsRoundedToTheEvenNeighbour() {
        assertThat(LongStream.of(1, 3, -1, -3).map(value -> sumOf(value).average(2, 1)))
                .containsExactly(0L, 2L, 0L, -2L);
    }

    @Property
    void theDeviationIsExactToFifteenDigits(
            @ForAll @Size(min = 2, max = 60) List<@LongRange(min = 1, max = LARGEST) Long> prices) {
        WideSum squares = new WideSum();
        BigInteger sum = BigInteger.ZERO;
        BigInteger sumOfSquares = BigInteger.ZERO;
        for (long price : prices) {
            squares.addProduct(price, price);
            sum = sum.add(BigInteger.valueOf(price));
            sumOfSquares = sumOfSquares.add(BigInteger.valueOf(price).pow(2));
        }
        BigInteger variance =
                sumOfSquares.multiply(BigInteger.valueOf(prices.size())).subtract(sum.pow(2));
        BigDecimal expected = new BigDecimal(variance)
                .sqrt(new MathContext(40))
                .multiply(BigDecimal.valueOf(WideSum.FINE))
                .divide(BigDecimal.valueOf(prices.size()), new MathContext(40));
        BigDecimal found =
                BigDecimal.valueOf(squares.deviation(sumOf(sum.longValueExact()), prices.size(), WideSum.FINE));
        BigDecimal allowed = BigDecimal.ONE.add(expected.movePointLeft(15));
        assertThat(found.subtract(expected).abs()).isLessThanOrEqualTo(allowed);
    }

    @Example
    void theDeviationOfTwoValuesIsHalfTheirDistanceAtAnyMagnitude() {
        for (long middle = 1; middle < LARGEST; middle += 1 + middle / 8) {
            for (long distance : new long[] {1, middle, -2 * middle}) {
                WideSum squares = new WideSum();
                squares.addProduct(middle - distance, middle - distance);
                squares.addProduct(middle + distance, middle + distance);
                assertThat(squares.deviation(sumOf(2 * middle), 2, 1)).isEqualTo(Math.abs(distance));
            }
        }
    }

    @Property
    void divisionOfAProductIsExact(
            @ForAll @LongRange(min = 0, max = LARGEST) long value,
            @ForAll @LongRange(min = 1, max = 1_000_000_000L) long factor,
            @ForAll @LongRange(min = 1, max = Long.MAX_VALUE) long seed) {
        BigInteger product = BigInteger.valueOf(value).multiply(BigInteger.valueOf(factor));
        long minDivisor = product.divide(BigInteger.valueOf(Long.MAX_VALUE)).longValue() + 1;
        long divisor = Math.max(seed, minDivisor);
        assertThat(WideDivision.divide(Math.multiplyHigh(value, factor), value * factor, divisor))
                .isEqualTo(product.divide(BigInteger.valueOf(divisor)).longValueExact());
    }

    private static long fine(BigInteger sum, long divisor) {
        return new BigDecimal(sum)
                .multiply(BigDecimal.valueOf(WideSum.FINE))
                .divide(BigDecimal.valueOf(divisor), 0, RoundingMode.HALF_EVEN)
                .longValueExact();
    }

    private static WideSum sumOf(long value) {
        WideSum sum = new WideSum();
        sum.add(value);
        return sum;
    }
}
