package dev.bourse.crashtest.report;

import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.sandbox.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a correct program does, in a sentence or two. {@code docs/guides/faults.md} has the reasons. */
final class Remedies {
    private Remedies() {}

    /** The remedy for each fault of a failure, or else for the rule that the program has broken. */
    static List<String> of(ShrunkFailure failure) {
        return Stream.concat(
                        failure.run().evidence().faultsMet().stream().map(Fault::remedy),
                        of(failure.finding().kind()).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> of(CrashFinding.Kind kind) {
        return Optional.ofNullable(
                switch (kind) {
                    case REFUSED_AGAIN -> "It finds out why a request was refused, and does not repeat it unchanged.";
                    case LOST_STOP ->
                        "It checks from time to time that each position has its stop, and places one if not.";
                    case SELF_TRADE, SELF_MATCH ->
                        "It waits until an order has ended before it places one that would cross it.";
                    case FLOOD ->
                        "It pauses after an error before it tries again, and puts a bound on its logs and files.";
                    case LEFTOVER_POSITION -> "It counts a position as closed only when the fills add up.";
                    case LEFTOVER_ORDER -> "It repeats a cancel until the venue says that the order has ended.";
                    case NO_WATCHDOG -> "If it has a watchdog that takes longer, raise --grace.";
                    case STORM -> "It pauses between its attempts, and longer each time.";
                    case EXPECTATION, SENT_TWICE, ENDED, HUNG, FORGOTTEN, WRONG_BELIEF, EXPOSURE, STOPPED -> null;
                });
    }
}
