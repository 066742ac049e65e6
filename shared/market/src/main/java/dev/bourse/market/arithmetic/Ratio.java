package dev.bourse.market.arithmetic;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateField;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** An exact factor above 0, by which a split or a change of decimals multiplies the numbers of a state. */
public record Ratio(BigInteger numerator, BigInteger denominator) {
    public static Ratio of(long numerator, long denominator) {
        return new Ratio(BigInteger.valueOf(numerator), BigInteger.valueOf(denominator));
    }

    /** 10 to the power of an exponent of either sign. */
    public static Ratio powerOfTen(int exponent) {
        return new Ratio(BigInteger.TEN.pow(Math.max(0, exponent)), BigInteger.TEN.pow(Math.max(0, -exponent)));
    }

    public Ratio inverse() {
        return new Ratio(denominator, numerator);
    }

    /** The product of both factors. */
    public Ratio times(Ratio other) {
        return new Ratio(numerator.multiply(other.numerator), denominator.multiply(other.denominator));
    }

    /** The product, rounded half even. */
    public BigInteger times(BigInteger value) {
        return new BigDecimal(value.multiply(numerator))
                .divide(new BigDecimal(denominator), 0, RoundingMode.HALF_EVEN)
                .unscaledValue();
    }

    /** The product, rounded half even. It must {@linkplain #fits fit}. {@link StateField#ABSENT} stays as it is. */
    public long times(long value) {
        return value == StateField.ABSENT
                ? value
                : times(BigInteger.valueOf(value)).longValueExact();
    }

    /** Whether the product is in the range of prices and sizes. */
    public boolean fits(long value) {
        return times(BigInteger.valueOf(value)).abs().compareTo(BigInteger.valueOf(Instrument.MAX_PRICE)) <= 0;
    }
}
