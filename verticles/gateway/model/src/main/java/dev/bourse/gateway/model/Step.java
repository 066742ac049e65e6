package dev.bourse.gateway.model;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * The step of decimal numbers: the tick of prices, the lot of quantities, or the smallest unit of amounts. Conversions
 * are exact and never round.
 *
 * @param size above 0
 */
public record Step(BigDecimal size) {
    private static final Pattern PLAIN = Pattern.compile("\\d{1,20}(\\.\\d{1,20})?");
    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    /**
     * Converts a decimal number to steps.
     *
     * @param value a text of plain digits, or an exact number
     */
    public long count(String field, Object value) {
        BigDecimal number = number(field, value);
        if (number.signum() >= 0 && number.scale() <= size.scale() && isSmall(number) && isSmall(size)) {
            // The usual case, without the slow division of BigDecimal.
            long units = number.movePointRight(size.scale()).longValueExact();
            long step = size.movePointRight(size.scale()).longValueExact();
            if (units % step == 0) {
                return units / step;
            }
        }
        BigDecimal[] parts = number.divideAndRemainder(size);
        if (number.signum() < 0 || parts[1].signum() != 0 || parts[0].compareTo(MAX) > 0) {
            throw Problem.of(
                            ErrorCode.INVALID_FIELD,
                            field + " must be a multiple of " + this + ", but is " + number.toPlainString())
                    .field(field);
        }
        return parts[0].longValueExact();
    }

    /** Whether a number fits into a long, in units of the last digit of the step. */
    private boolean isSmall(BigDecimal number) {
        return number.precision() - number.scale() + size.scale() <= 18;
    }

    /** Converts steps to a decimal number, with the decimal places of the step. */
    public String text(long count) {
        return times(count)
                .setScale(Math.max(0, size.scale()), RoundingMode.UNNECESSARY)
                .toPlainString();
    }

    /** Converts steps to a number. */
    public BigDecimal times(long count) {
        return size.multiply(BigDecimal.valueOf(count));
    }

    @Override
    public String toString() {
        return size.toPlainString();
    }

    /** Reads a decimal number with at most 20 digits before the point and 20 after it. */
    public static BigDecimal number(String field, Object value) {
        if (value instanceof String text && PLAIN.matcher(text).matches()) {
            return new BigDecimal(text);
        }
        // A number with an exponent of millions is short to send and slow to calculate with.
        if (value instanceof BigDecimal number && Math.abs((long) number.scale()) <= 20 && number.precision() <= 40) {
            return number;
        }
        throw Problem.of(
                        ErrorCode.INVALID_FIELD,
                        field + " is not a decimal number with at most 20 digits before the point and 20 after it")
                .field(field);
    }
}
