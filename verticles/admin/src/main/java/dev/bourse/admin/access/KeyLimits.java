package dev.bourse.admin.access;

import dev.bourse.exchange.order.OrderKey;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;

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

    private static final long FNV_OFFSET = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;

    public KeyLimits {
        symbols = List.copyOf(symbols);
    }

    /** Whether there is no limit at all. */
    public boolean isNone() {
        return symbols.isEmpty() && asset.isEmpty() && collarBps == 0;
    }

    /**
     * Returns the limits for the command of an order. Fails if the key may not trade the instrument.
     *
     * @param credential identifies the key
     * @param isNamed whether the instrument has or had a symbol
     * @param quote the asset in which the instrument is priced
     */
    public OrderKey forOrder(String credential, String symbol, Predicate<String> isNamed, String quote) {
        if (isNone()) {
            return OrderKey.NONE;
        }
        if (!symbols.isEmpty() && symbols.stream().noneMatch(isNamed)) {
            throw Problem.of(ErrorCode.KEY_RESTRICTED, "The API key may not trade " + symbol + ", only " + symbols)
                    .field("symbol");
        }
        if (!asset.isEmpty() && !asset.equals(quote)) {
            throw Problem.of(
                            ErrorCode.KEY_RESTRICTED,
                            symbol + " is priced in " + quote + ", but the API key's limits are in " + asset)
                    .field("symbol");
        }
        return new OrderKey(
                number(credential),
                maxOrderValue.unscaledValue().longValueExact(),
                maxDayValue.unscaledValue().longValueExact(),
                collarBps);
    }

    /** The gateway chooses the ids of keys at random, so a plain hash (FNV-1a) tells them apart. It is never 0. */
    private static long number(String credential) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < credential.length(); i++) {
            hash = (hash ^ credential.charAt(i)) * FNV_PRIME;
        }
        return hash | 1;
    }
}
