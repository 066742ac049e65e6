package dev.bourse.market.message;

import java.math.BigDecimal;

/**
 * The price validation that all files and feeds share. Zero and negative prices exist, so they are not rejected as
 * such.
 */
public final class PriceRules {
    /** The digits of a floating-point number that some calculations leave intact. */
    private static final int EXACT_DIGITS = 14;

    private PriceRules() {}

    /** Whether a tick is a placeholder for "no trade": a size of 0 at a price of 0. */
    public static boolean isPlaceholder(long price, long size, int flags) {
        return price == 0 && size == 0 && TickFlags.isTrade(flags) && !TickFlags.isOfBar(flags);
    }

    /** Adds {@link TickFlags#EMPTY} to the flags of a bid or ask with a size of 0 at a price of 0. */
    public static int markEmptySide(long price, long size, int flags) {
        return price == 0 && size == 0 && TickFlags.isQuote(flags) ? flags | TickFlags.EMPTY : flags;
    }

    /**
     * Whether a bar has 0 in place of a missing price. Zero is a real price only in a source with negative prices.
     *
     * @param zeros how many of the bar's {@code prices} are 0
     */
    public static boolean lacksPrice(long zeros, int prices, boolean hasNegativePrices) {
        return zeros == prices || (zeros > 0 && !hasNegativePrices);
    }

    /** Whether the open and the close of a bar are between its low and its high. */
    public static boolean isConsistent(BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close) {
        return !isAbove(open.max(close), high) && !isAbove(low, open.min(close));
    }

    /** Prices that were adjusted as floating-point numbers can differ in their last digits, although they are equal. */
    private static boolean isAbove(BigDecimal one, BigDecimal other) {
        return one.compareTo(other) > 0
                && one.subtract(other).scaleByPowerOfTen(EXACT_DIGITS).compareTo(one.abs()) > 0;
    }
}
