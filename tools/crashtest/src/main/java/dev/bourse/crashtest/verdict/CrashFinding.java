package dev.bourse.crashtest.verdict;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import java.util.List;
import java.util.Set;

/**
 * Something that a program has done wrong.
 *
 * @param rule what it has broken. Two runs show the same failure if they break the same rule
 * @param micros when, on the wall clock
 * @param phrase the end of a sentence to the program's author
 * @param certain false for a suspicion, for which a correct program could have a reason
 * @param orders the orders that prove it
 * @param calls the numbers of further requests that prove it
 */
public record CrashFinding(
        Kind kind, String rule, long micros, String phrase, boolean certain, List<TrueOrder> orders, List<Long> calls) {

    /** The kinds, in the order in which they are reported. */
    public enum Kind {
        FLOOD("the bot does not flood its output or the disk"),
        EXPECTATION("the expectations hold"),
        SENT_TWICE("no order is sent twice"),
        REFUSED_AGAIN("a rejected request is not retried forever"),
        ENDED("the bot does not exit unexpectedly"),
        HUNG("the bot does not hang"),
        NO_WATCHDOG("the bot detects a dead stream"),
        FORGOTTEN("no order is forgotten"),
        WRONG_BELIEF("the bot's reported state matches the exchange"),
        EXPOSURE("exposure stays within the baseline"),
        LOST_STOP("a position keeps its stop"),
        LEFTOVER_POSITION("the bot closes its position, as it does without faults"),
        LEFTOVER_ORDER("the bot cancels its orders, as it does without faults"),
        SELF_TRADE("the bot does not trade with itself"),
        SELF_MATCH("the bot's orders do not cross each other"),
        STORM("the bot does not flood the venue with orders"),
        STOPPED("the bot keeps trading");

        private final String rule;

        Kind(String rule) {
            this.rule = rule;
        }

        /** Whether its rule is about the doubt in which a fault has left the program. */
        boolean needsFault() {
            return this == SENT_TWICE || this == FORGOTTEN || this == NO_WATCHDOG;
        }

        /** Whether it rests on a comparison with a few runs without faults, which chance may have shaped. */
        public boolean isRelative() {
            return Set.of(LOST_STOP, LEFTOVER_POSITION, LEFTOVER_ORDER, EXPOSURE, SELF_MATCH, STORM, STOPPED)
                    .contains(this);
        }
    }

    static CrashFinding of(Kind kind, long micros, String phrase) {
        return new CrashFinding(kind, kind.rule, micros, phrase, true, List.of(), List.of());
    }

    /** The side on which an exposure is too large, since a second sale is another mistake than a second buy. */
    String side() {
        return kind == Kind.EXPOSURE ? orders.getLast().side() : "";
    }

    /** The same finding, which is only a suspicion unless the condition holds. */
    CrashFinding certainIf(boolean condition) {
        return new CrashFinding(kind, rule, micros, phrase, certain && condition, orders, calls);
    }

    CrashFinding about(List<TrueOrder> proving) {
        return new CrashFinding(kind, rule, micros, phrase, certain, proving, calls);
    }

    CrashFinding shownBy(List<RecordedCall> proving) {
        return new CrashFinding(
                kind,
                rule,
                micros,
                phrase,
                certain,
                orders,
                proving.stream().map(RecordedCall::number).toList());
    }
}
