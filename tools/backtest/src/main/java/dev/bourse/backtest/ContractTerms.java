package dev.bourse.backtest;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;

/**
 * How a position in an instrument is valued and margined, and when it ends.
 *
 * @param multiplier the value of one unit of the price, in the instrument's currency
 * @param leverage the value of a position divided by the equity that it requires
 * @param rate converts the instrument's currency to that of the account
 * @param lot the step of quantities, in place of that of the sizes in its file
 * @param expiry the last day of a future or an option
 * @param strike the right that an option gives
 */
public record ContractTerms(
        BigDecimal multiplier,
        BigDecimal leverage,
        Rate rate,
        Optional<BigDecimal> lot,
        Optional<LocalDate> expiry,
        Optional<Strike> strike) {
    /** A share in the account's currency, without credit. */
    public static final ContractTerms SHARE =
            new ContractTerms(BigDecimal.ONE, BigDecimal.ONE, new FixedRate(BigDecimal.ONE));

    /** An instrument that does not expire. */
    public ContractTerms(BigDecimal multiplier, BigDecimal leverage, Rate rate) {
        this(multiplier, leverage, rate, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The value of one unit of a currency in the account's currency. */
    public sealed interface Rate {}

    /** A rate that never changes. */
    public record FixedRate(BigDecimal value) implements Rate {}

    /** The last price of an instrument of the market, or 1 divided by it. */
    public record QuotedRate(String symbol, boolean inverse) implements Rate {}

    /** The right to buy another instrument at a price, or to sell it unless it is a call. */
    public record Strike(String underlying, boolean call, BigDecimal price) {
        BigDecimal worthAt(BigDecimal ofUnderlying) {
            return (call ? ofUnderlying.subtract(price) : price.subtract(ofUnderlying)).max(BigDecimal.ZERO);
        }
    }
}
