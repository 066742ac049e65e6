package dev.bourse.market.instrument;

/**
 * The descriptive data of an instrument. It never affects a state. An unknown value is an empty string.
 *
 * @param currency the currency of the instrument's prices, such as {@code USD}
 */
public record Company(String symbol, String name, String sector, String currency) {

    /** The ISO 4217 code for "no currency". As a filter, it selects the instruments whose currency is unknown. */
    public static final String NO_CURRENCY = "XXX";
}
