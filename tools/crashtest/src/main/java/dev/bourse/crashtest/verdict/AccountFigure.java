package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.Exposure;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;

/**
 * A figure of the account, such as a position, to which an expectation or a belief can refer.
 *
 * @param symbol an instrument, or empty for all
 */
record AccountFigure(Kind kind, String symbol) {
    /** Matches a figure, such as {@code position ACME}. */
    static final String FORM = "(?<kind>position|exposure|open-orders|loss)(?:\\s+(?<symbol>[\\w./-]+))?";

    /** Matches a number as programming languages print it. */
    static final String NUMBER = "(?<number>[-+]?\\d{1,30}(?:\\.\\d{1,60})?(?:[eE][-+]?\\d{1,2})?)";

    enum Kind {
        POSITION,
        EXPOSURE,
        OPEN_ORDERS,
        LOSS
    }

    /** A value of the figure, in an instrument or a currency if it has a unit. */
    record Amount(BigDecimal value, String unit) {
        @Override
        public String toString() {
            return (AccountHistory.text(value) + " " + unit).strip();
        }
    }

    /** Reads a match of {@link #FORM}. A pair may have a slash, as in ccxt. */
    static AccountFigure of(Matcher match) {
        return new AccountFigure(
                Kind.valueOf(match.group("kind").toUpperCase(Locale.ROOT).replace('-', '_')),
                Objects.requireNonNullElse(match.group("symbol"), "").replace("/", ""));
    }

    /** One amount for each unit, since neither instruments nor currencies can be added up. */
    List<Amount> at(Moment moment) {
        Map<String, BigDecimal> sums = new TreeMap<>();
        moment.exposures().stream()
                .filter(exposure -> symbol.isEmpty() || symbol.equals(exposure.symbol()))
                .map(this::amount)
                .forEach(amount -> sums.merge(amount.unit(), amount.value(), BigDecimal::add));
        return sums.isEmpty()
                ? List.of(new Amount(BigDecimal.ZERO, ""))
                : sums.entrySet().stream()
                        .map(sum -> new Amount(sum.getValue(), sum.getKey()))
                        .toList();
    }

    private Amount amount(Exposure exposure) {
        return switch (kind) {
            case POSITION -> new Amount(exposure.position(), exposure.symbol());
            case EXPOSURE -> new Amount(exposure.worstCase(), exposure.symbol());
            case OPEN_ORDERS -> new Amount(BigDecimal.valueOf(exposure.orders().size()), "");
            case LOSS -> new Amount(exposure.loss(), exposure.currency());
        };
    }

    /**
     * The words after "you" in a sentence about an amount, in the present tense if it is still true, else in the past.
     */
    String phrase(Amount amount, boolean still) {
        return switch (kind) {
            case POSITION -> (still ? "hold " : "held ") + amount;
            case EXPOSURE -> (still ? "have " : "had ") + amount + " in your position and open orders";
            case OPEN_ORDERS ->
                (still ? "have " : "had ")
                        + amount
                        + (amount.value().compareTo(BigDecimal.ONE) == 0 ? " open order" : " open orders");
            case LOSS -> (still ? "have lost " : "were down by ") + amount;
        };
    }

    /** A misspelt symbol would have the position 0 for ever, and so pass every test. */
    void requireListed(Set<String> symbols, String source) {
        if (!symbol.isEmpty() && !symbols.contains(symbol)) {
            throw new IllegalArgumentException("the symbol in '" + source + "' must be one of "
                    + String.join(", ", symbols) + ", but is " + symbol);
        }
    }
}
