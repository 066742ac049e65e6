package dev.bourse.alpaca.protocol;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The UUIDs by which Alpaca's clients know things. Each is computed from numbers of the exchange and can be turned back
 * into them, so all gateways agree on it without storing anything.
 *
 * @param number the core's id of an order, or the number of an account, an instrument or an output
 * @param version the output that has replaced an order, or 0
 */
public record AlpacaIds(Kind kind, long number, long version) {
    private static final Pattern FORM = Pattern.compile(
            "(?i)(\\p{XDigit}{8})-(\\p{XDigit}{4})-4(\\p{XDigit}{3})" + "-8(\\p{XDigit}{3})-(\\p{XDigit}{12})");

    /** Odd, so that it can be undone. It makes ids differ in their first digits, which are all that logs often show. */
    private static final long MIX = 0x9e3779b97f4a7c15L;

    private static final long UNMIX = 0xf1de83e19937733dL;
    private static final List<Kind> KINDS = List.of(Kind.values());

    /** What an id stands for. The first three are the orders of a group. */
    public enum Kind {
        ORDER,
        TAKE_PROFIT,
        STOP_LOSS,
        ACCOUNT,
        ASSET,
        EVENT
    }

    /** The id of something that has no versions. */
    public static String of(Kind kind, long number) {
        return new AlpacaIds(kind, number, 0).toString();
    }

    /** The id that an order of the core has at first. */
    public static String order(long coreId) {
        return of(Kind.ORDER, coreId);
    }

    /** Whether the broker assigned this id before the exchange knew the order. The core's ids are positive. */
    public boolean isProvisional() {
        return number < 0;
    }

    /** Empty for a text that is none of these ids. */
    public static Optional<AlpacaIds> parse(String id) {
        Matcher parts = FORM.matcher(id);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String digits = parts.replaceFirst("$1$2$3$4$5");
        long tail = HexFormat.fromHexDigitsToLong(digits, 16, 30) ^ (MIX >>> 8);
        long number = HexFormat.fromHexDigitsToLong(digits, 0, 16) * UNMIX - tail * MIX;
        int kind = (int) (tail % 16);
        return kind < KINDS.size() ? Optional.of(new AlpacaIds(KINDS.get(kind), number, tail / 16)) : Optional.empty();
    }

    @Override
    public String toString() {
        long tail = 16 * version + KINDS.indexOf(kind);
        return "%016x%014x"
                .formatted((number + tail * MIX) * MIX, tail ^ (MIX >>> 8))
                .replaceFirst("(.{8})(.{4})(...)(...)", "$1-$2-4$3-8$4-");
    }
}
