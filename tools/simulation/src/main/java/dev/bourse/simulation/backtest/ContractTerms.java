package dev.bourse.simulation.backtest;

import java.math.BigDecimal;

/**
 * How a position in an instrument is valued and margined.
 *
 * @param multiplier the value of one unit of the price, in the instrument's currency
 * @param leverage the value of a position divided by the equity that it requires
 * @param rate converts the instrument's currency to that of the account
 */
public record ContractTerms(BigDecimal multiplier, BigDecimal leverage, Rate rate) {
    /** A share in the account's currency, without credit. */
    public static final ContractTerms SHARE =
            new ContractTerms(BigDecimal.ONE, BigDecimal.ONE, new FixedRate(BigDecimal.ONE));

    /** The value of one unit of a currency in the account's currency. */
    public sealed interface Rate {}

    /** A rate that never changes. */
    public record FixedRate(BigDecimal value) implements Rate {}

    /** The last price of an instrument of the market, or 1 divided by it. */
    public record QuotedRate(String symbol, boolean inverse) implements Rate {}
}
