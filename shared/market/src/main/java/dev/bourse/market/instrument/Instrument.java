package dev.bourse.market.instrument;

import java.util.List;
import java.util.stream.Stream;

/**
 * An instrument that is traded. Its prices are longs in units of {@code 10^-priceDecimals}, and sizes are longs in
 * units of {@code 10^-sizeDecimals}.
 *
 * @param id 0 or more. It determines the partition and is never reused in a cluster. Ids should be dense
 * @param symbol see {@link #isSymbol}
 * @param priceDecimals 0 to 24
 * @param sizeDecimals 0 to 24
 * @param tickSize smallest step of a price, in price units, at least 1
 * @param lotSize smallest step of a size, in size units, at least 1
 * @param referencePrice a recent price in price units, for generators and first displays. 0 if unknown
 * @param formerSymbols the symbols that it had before, oldest first
 */
public record Instrument(
        int id,
        String symbol,
        int priceDecimals,
        int sizeDecimals,
        long tickSize,
        long lotSize,
        long referencePrice,
        List<String> formerSymbols) {

    /** The largest price in price units: 9 * 10^18. The lowest price is its negative. */
    public static final long MAX_PRICE = 9_000_000_000_000_000_000L;

    /** The largest size of one tick in size units: 9 * 10^18. */
    public static final long MAX_SIZE = 9_000_000_000_000_000_000L;

    /** The symbol of the index of all instruments, which the analysis adds. */
    public static final String INDEX = "^INDEX";

    /** The most characters of a symbol. */
    public static final int LONGEST_SYMBOL = 64;

    /** Describes {@link #isSymbol} in error messages. */
    public static final String SYMBOL_FORM =
            "1 to 64 printable ASCII characters with no comma, double quote, backslash, or leading or"
                    + " trailing space";

    /**
     * @throws IllegalArgumentException if a field is not allowed. The message names the field, its value and what is
     *     allowed
     */
    public Instrument {
        formerSymbols = List.copyOf(formerSymbols);
        check(id >= 0, "id", id, "0 or more");
        check(isSymbol(symbol), "symbol", symbol, SYMBOL_FORM);
        check(priceDecimals >= 0 && priceDecimals <= Decimals.MAX_DECIMALS, "priceDecimals", priceDecimals, "0 to 24");
        check(sizeDecimals >= 0 && sizeDecimals <= Decimals.MAX_DECIMALS, "sizeDecimals", sizeDecimals, "0 to 24");
        check(tickSize >= 1, "tickSize", tickSize, "1 or more price units");
        check(lotSize >= 1, "lotSize", lotSize, "1 or more size units");
        check(referencePrice >= 0 && referencePrice <= MAX_PRICE, "referencePrice", referencePrice, "0 to 9 * 10^18");
    }

    /** An instrument that has never had another symbol. */
    public Instrument(
            int id,
            String symbol,
            int priceDecimals,
            int sizeDecimals,
            long tickSize,
            long lotSize,
            long referencePrice) {
        this(id, symbol, priceDecimals, sizeDecimals, tickSize, lotSize, referencePrice, List.of());
    }

    /** All current and former symbols, oldest first. */
    public List<String> symbols() {
        return formerSymbols.isEmpty()
                ? List.of(symbol)
                : Stream.concat(formerSymbols.stream(), Stream.of(symbol)).toList();
    }

    /** The same instrument with another symbol. */
    public Instrument renamed(String next) {
        List<String> former =
                symbols().stream().filter(each -> !each.equals(next)).toList();
        return new Instrument(id, next, priceDecimals, sizeDecimals, tickSize, lotSize, referencePrice, former);
    }

    /** Whether a text has {@link #SYMBOL_FORM}, such as {@code BTC/USDT:USDT}. A symbol needs no escapes in JSON. */
    public static boolean isSymbol(String text) {
        return !text.isEmpty()
                && text.length() <= LONGEST_SYMBOL
                && !text.startsWith(" ")
                && !text.endsWith(" ")
                && text.chars().allMatch(c -> c >= ' ' && c <= '~' && c != ',' && c != '"' && c != '\\');
    }

    /** Whether Bourse calculates the instrument of this symbol from others, such as an index or a spread. */
    public static boolean isDerived(String symbol) {
        return symbol.startsWith("^");
    }

    private static void check(boolean valid, String field, Object value, String allowed) {
        if (!valid) {
            throw new IllegalArgumentException(field + " must be " + allowed + ", but is '" + value + "'");
        }
    }
}
