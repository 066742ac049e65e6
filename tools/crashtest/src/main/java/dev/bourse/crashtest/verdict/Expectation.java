package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.verdict.AccountFigure.Amount;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What must be true of the account all the time, as {@code position <= 10}, or at the end, after {@code final}. */
public final class Expectation {
    private static final Pattern FORM = Pattern.compile(
            "(?<final>final\\s+)?" + AccountFigure.FORM + "\\s*(?<relation>[<>=]=?)\\s*" + AccountFigure.NUMBER);

    private final String text;
    private final boolean onlyAtTheEnd;
    private final AccountFigure figure;
    private final String relation;
    private final BigDecimal limit;

    private Expectation(Matcher match) {
        text = match.group();
        onlyAtTheEnd = match.group("final") != null;
        figure = AccountFigure.of(match);
        relation = match.group("relation");
        limit = new BigDecimal(match.group("number"));
    }

    /** @throws IllegalArgumentException if the text is no expectation, or one that no program can meet */
    public static Expectation parse(String text) {
        Matcher match = FORM.matcher(text.strip());
        if (!match.matches()) {
            throw new IllegalArgumentException("an expectation must have the form '[final] position|open-orders|loss"
                    + " [SYMBOL] <|<=|==|>=|> NUMBER', but is '" + text + "'");
        }
        Expectation expectation = new Expectation(match);
        boolean limitsAGain =
                expectation.figure.kind() == AccountFigure.Kind.LOSS && !expectation.relation.startsWith("<");
        if (!expectation.onlyAtTheEnd && (limitsAGain || !expectation.allows(BigDecimal.ZERO))) {
            throw new IllegalArgumentException(
                    "'" + text + "' cannot hold from the start, so it must be 'final " + text + "'");
        }
        return expectation;
    }

    /** The worst breach, if there is one. */
    Optional<CrashFinding> check(AccountHistory history) {
        record Breach(long micros, Amount amount) {}
        figure.requireListed(history.symbols(), text);
        Moment last = history.moments().getLast();
        List<Breach> breaches = (onlyAtTheEnd ? List.of(last) : history.moments())
                .stream()
                        .flatMap(
                                moment -> figure.at(moment).stream().map(amount -> new Breach(moment.micros(), amount)))
                        .filter(breach -> !allows(breach.amount().value()))
                        .toList();
        return breaches.stream()
                .map(Breach::amount)
                .max(Comparator.comparing(
                        amount -> amount.value().subtract(limit).abs()))
                .map(worst -> new CrashFinding(
                        CrashFinding.Kind.EXPECTATION,
                        text,
                        breaches.getFirst().micros(),
                        "you " + figure.phrase(worst, figure.at(last).contains(worst))));
    }

    private boolean allows(BigDecimal value) {
        int order = value.compareTo(limit);
        return order == 0 ? relation.endsWith("=") : relation.startsWith(order < 0 ? "<" : ">");
    }

    @Override
    public String toString() {
        return text;
    }
}
