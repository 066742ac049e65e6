package dev.bourse.admin.access;

import java.math.BigDecimal;
import java.util.List;

/**
 * What an API key may trade. The limits are set when the key is created, and never change. A gateway checks the
 * instrument, and the exchange checks the rest, so the limits hold for any number of gateways.
 *
 * @param symbols the instruments, empty for all
 * @param asset the asset of the two values, in which the instruments must be priced. Empty without values
 * @param maxOrderValue maximum value of an order, with the decimals of the asset. 0 for none
 * @param maxDayValue maximum value of the trades in a day of UTC and of the open orders, likewise
 * @param collarBps maximum distance of a buy above the last price, and of a sell below it. 0 for none
 */
public record KeyLimits(
        List<String> symbols, String asset, BigDecimal maxOrderValue, BigDecimal maxDayValue, int collarBps) {
    /** A session, or a key without limits. */
    public static final KeyLimits NONE = new KeyLimits(List.of(), "", BigDecimal.ZERO, BigDecimal.ZERO, 0);

    public KeyLimits {
        symbols = List.copyOf(symbols);
    }

    /** Whether there is no limit at all. */
    public boolean isNone() {
        return symbols.isEmpty() && asset.isEmpty() && collarBps == 0;
    }
}
