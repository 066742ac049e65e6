package dev.bourse.gateway.model;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Field;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The step of decimal numbers: the tick of prices, the lot of quantities, or the smallest unit of amounts. Conversions
 * are exact and never round.
 *
 * @param size above 0
 */
public record Step(BigDecimal size) {

    private static final BigDecimal MAX = BigDecimal.valueOf(Long.MAX_VALUE);

    /**
     * Converts a decimal number to steps.
     *
     * @param value a text of plain digits, or an exact number
     */
    public long count(String field, Object value) {
        BigDecimal number = Field.decimal(field, value);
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

    /** Converts a required field to a number of steps. */
    public long count(Field field) {
        return count(field.name(), field.value());
    }

    /** A decimal number above 0 as a number of steps, or {@code fallback} if the field is absent. */
    public long positiveCount(Field field, long fallback) {
        if (!field.isPresent()) {
            return fallback;
        }
        long count = count(field);
        if (count == 0) {
            throw field.invalid("a multiple of " + this + " above 0");
        }
        return count;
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
}
