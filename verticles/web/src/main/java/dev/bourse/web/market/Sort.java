package dev.bourse.web.market;

import dev.bourse.market.message.StateField;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The criteria by which rows can be sorted. */
public enum Sort {
    /** The symbol. This order never changes. */
    SYMBOL,
    /** The last price, compared as a decimal. */
    LAST,
    /** The relative change since the previous close, in steps of 1/100,000. */
    CHANGE,
    /** The session's volume, compared as a decimal. */
    VOLUME,
    /**
     * The last price times the volume. It is only comparable within one currency. Rows from an earlier day rank lowest.
     */
    TURNOVER,
    /** The time of the last tick. */
    TIME;

    private static final long CHANGE_STEPS = 100_000;

    /** The name in the browser protocol. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The criterion with a name in the browser protocol. */
    public static Optional<Sort> of(String wireName) {
        for (Sort sort : values()) {
            if (sort.wireName().equals(wireName)) {
                return Optional.of(sort);
            }
        }
        return Optional.empty();
    }

    /** The sort key of a row, which must have had a tick. Ascending order starts with the smallest key. */
    long key(MarketView market, int slot) {
        return switch (this) {
            case SYMBOL -> 0;
            case LAST -> ordered(market.decimal(slot, RowColumn.LAST));
            case CHANGE -> change(market.changeBase(slot), market.value(slot, RowColumn.LAST));
            case VOLUME -> ordered(market.decimal(slot, RowColumn.VOLUME));
            case TURNOVER -> turnover(market, slot);
            case TIME -> market.value(slot, RowColumn.TIME);
        };
    }

    private static long turnover(MarketView market, int slot) {
        BigDecimal last = market.decimal(slot, RowColumn.LAST);
        BigDecimal volume = market.decimal(slot, RowColumn.VOLUME);
        long key = last == null || volume == null
                ? 0
                : ordered(last.multiply(volume).abs());
        return market.sessionTime(slot) < market.cadence().dayStart() ? key - (Long.MAX_VALUE - 1) : key;
    }

    private static long change(long base, long last) {
        boolean known = base != 0 && base != StateField.ABSENT && last != StateField.ABSENT;
        return known ? (long) (((double) last - base) * CHANGE_STEPS / Math.abs(base)) : 0;
    }

    /** A sort key that is exact to 15 digits. It works because the bits of positive doubles sort like their values. */
    private static long ordered(@Nullable BigDecimal value) {
        return value == null ? 0 : value.signum() * Double.doubleToLongBits(Math.abs(value.doubleValue()));
    }
}
