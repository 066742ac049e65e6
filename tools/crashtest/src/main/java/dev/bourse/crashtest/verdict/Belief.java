package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.verdict.AccountFigure.Amount;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a program thinks of its account, from a line of its output such as {@code BELIEF position ACME 10}. */
record Belief(long micros, String line, AccountFigure figure, BigDecimal value) {
    static final String PREFIX = "BELIEF ";

    private static final Pattern FORM =
            Pattern.compile(PREFIX + "\\s*(?!loss|exposure)" + AccountFigure.FORM + "\\s+" + AccountFigure.NUMBER);

    /** Less than any lot, and more than the error of a sum in floating point. */
    private static final BigDecimal TOLERANCE = new BigDecimal("5e-9");

    static Optional<Belief> parse(long micros, String line) {
        Matcher match = FORM.matcher(line);
        return match.matches()
                ? Optional.of(new Belief(micros, line, AccountFigure.of(match), new BigDecimal(match.group("number"))))
                : Optional.empty();
    }

    /** A belief is right if it was true at any moment since the given time, because reports take a while to arrive. */
    Optional<CrashFinding> check(AccountHistory history, long sinceMicros) {
        figure.requireListed(history.symbols(), line);
        List<Amount> truth = figure.at(history.moments().getLast());
        if (truth.size() > 1) {
            throw new IllegalArgumentException(
                    "'" + line + "' needs a symbol before the number, because the bot trades several instruments");
        }
        if (history.since(sinceMicros).stream()
                .map(moment -> figure.at(moment).getFirst().value())
                .anyMatch(real -> real.subtract(value).abs().compareTo(TOLERANCE) < 0)) {
            return Optional.empty();
        }
        Amount believed = new Amount(value.setScale(TOLERANCE.scale(), RoundingMode.HALF_EVEN), "");
        return Optional.of(CrashFinding.of(
                CrashFinding.Kind.WRONG_BELIEF,
                history.moments().getLast().micros(),
                "you believe that you " + figure.phrase(believed, true) + " but "
                        + figure.phrase(truth.getFirst(), true)));
    }
}
