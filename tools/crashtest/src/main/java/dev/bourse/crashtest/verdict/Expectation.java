package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory;
import dev.bourse.crashtest.truth.AccountHistory.Moment;
import dev.bourse.crashtest.truth.AccountHistory.TrueEvent;
import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import dev.bourse.crashtest.verdict.AccountFigure.Amount;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TranscriptEntry.Fired;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
            throw new IllegalArgumentException(
                    "an expectation must have the form '[final] position|exposure|open-orders|loss"
                            + " [SYMBOL] <|<=|==|>=|> NUMBER', but is '" + text + "'");
        }
        Expectation expectation = new Expectation(match);
        boolean limitsAGain =
                expectation.figure.kind() == AccountFigure.Kind.LOSS && !expectation.relation.startsWith("<");
        if (!expectation.onlyAtTheEnd && (limitsAGain || !expectation.allows(BigDecimal.ZERO))) {
            throw new IllegalArgumentException(
                    "'" + text + "' is false at the start of a run, so it must be 'final " + text + "'");
        }
        return expectation;
    }

    /** The worst breach, if there is one. */
    Optional<CrashFinding> check(Evidence evidence) {
        record Breach(long micros, Amount amount) {}
        AccountHistory history = evidence.history();
        figure.requireListed(history.symbols(), text);
        Moment last = history.moments().getLast();
        List<Breach> breaches = judged(evidence)
                .flatMap(moment -> figure.at(moment).stream().map(amount -> new Breach(moment.micros(), amount)))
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
                        "you " + figure.phrase(worst, figure.at(last).contains(worst)),
                        true,
                        lastOrders(history, breaches.getFirst().micros()),
                        List.of()));
    }

    /** The moments at which the program could have met the expectation, whatever others have done to its account. */
    private Stream<Moment> judged(Evidence evidence) {
        List<Moment> moments = evidence.history().moments();
        boolean ofOrders = figure.kind() == AccountFigure.Kind.OPEN_ORDERS;
        boolean otherHoldings = evidence.met(FaultTrait.ON_HOLDINGS);
        if (onlyAtTheEnd) {
            boolean excused = ofOrders
                    ? !allows(BigDecimal.ZERO) && (otherHoldings || evidence.met(FaultTrait.ON_ORDERS))
                    : otherHoldings;
            return excused ? Stream.empty() : Stream.of(moments.getLast());
        }
        // After a split, quantities are in another unit. And a program may sell a position that it has found.
        long split = evidence.transcript().fired().stream()
                .filter(fired -> fired.fault().kind().is(FaultTrait.SPLITS))
                .mapToLong(Fired::micros)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return moments.stream()
                .filter(moment -> ofOrders
                        || (moment.micros() < split
                                && (!otherHoldings
                                        || moment.exposures().stream()
                                                .allMatch(
                                                        each -> each.position().signum() >= 0))));
    }

    /** The orders that have last changed the account. */
    private static List<TrueOrder> lastOrders(AccountHistory history, long untilMicros) {
        return history.moments().reversed().stream()
                .filter(moment ->
                        moment.micros() <= untilMicros && !moment.events().isEmpty())
                .limit(1)
                .flatMap(moment -> moment.events().stream().map(TrueEvent::order))
                .toList();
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
