package dev.bourse.crashtest.report;

import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.sandbox.fault.Fault;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How to fix a finding, in a sentence or two. {@code docs/guides/faults.md} has the reasons. */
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
                    case REFUSED_AGAIN -> "Check why a request was rejected instead of retrying it unchanged.";
                    case LOST_STOP ->
                        "Check periodically that each position has a stop, and replace any that is missing.";
                    case SELF_TRADE, SELF_MATCH ->
                        "Wait for an order to reach a final status before placing another that would cross it.";
                    case FLOOD -> "Back off after an error, and limit the size of logs and other files.";
                    case LEFTOVER_POSITION -> "Treat a position as closed only when the fills add up to its size.";
                    case LEFTOVER_ORDER -> "Retry a cancel until the venue reports a final status for the order.";
                    case NO_WATCHDOG -> "If your watchdog has a longer timeout, raise --grace.";
                    case STORM -> "Retry with exponential backoff.";
                    case EXPECTATION, SENT_TWICE, ENDED, HUNG, FORGOTTEN, WRONG_BELIEF, EXPOSURE, STOPPED -> null;
                });
    }
}
