package dev.bourse.gateway.order;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;

/** Converts the limits of an API key to those that the core enforces. */
public final class OrderKeys {
    private static final long FNV_OFFSET = 0xCBF2_9CE4_8422_2325L;
    private static final long FNV_PRIME = 0x100_0000_01B3L;

    private OrderKeys() {}

    /**
     * Returns the limits for the command of an order. Fails if the key may not trade the instrument.
     *
     * @param credential identifies the key
     */
    public static OrderKey of(KeyLimits limits, String credential, ListedInstrument instrument) {
        if (limits.isNone()) {
            return OrderKey.NONE;
        }
        String symbol = instrument.symbol();
        String quote = instrument.quote().symbol();
        if (!limits.symbols().isEmpty() && limits.symbols().stream().noneMatch(instrument::isNamed)) {
            throw Problem.of(
                            ErrorCode.KEY_RESTRICTED,
                            "The API key may not trade " + symbol + ", only " + limits.symbols())
                    .field("symbol");
        }
        if (!limits.asset().isEmpty() && !limits.asset().equals(quote)) {
            throw Problem.of(
                            ErrorCode.KEY_RESTRICTED,
                            symbol + " is priced in " + quote + ", but the API key's limits are in " + limits.asset())
                    .field("symbol");
        }
        return new OrderKey(
                number(credential),
                limits.maxOrderValue().unscaledValue().longValueExact(),
                limits.maxDayValue().unscaledValue().longValueExact(),
                limits.collarBps());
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
