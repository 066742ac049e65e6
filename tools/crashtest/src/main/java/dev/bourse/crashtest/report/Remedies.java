package dev.bourse.crashtest.report;

import dev.bourse.crashtest.verdict.CrashFinding;
import dev.bourse.crashtest.verdict.ShrunkFailure;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultTrigger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a correct program does, in a sentence or two. {@code docs/guides/faults.md} has the reasons. */
final class Remedies {
    private Remedies() {}

    /** The remedy for each fault of a failure, or else for the rule that the program has broken. */
    static List<String> of(ShrunkFailure failure) {
        return Stream.concat(
                        failure.run().evidence().faultsMet().stream().map(Remedies::of),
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
                    case STORM -> "It pauses between its attempts, and longer each time.";
                    case EXPECTATION, SENT_TWICE, ENDED, HUNG, FORGOTTEN, WRONG_BELIEF, EXPOSURE, STOPPED -> null;
                });
    }

    private static String of(Fault fault) {
        return switch (fault.kind()) {
            case LOST_ANSWER, LOST_REQUEST, FAILOVER, LATE_EXECUTION ->
                fault.on() == FaultTrigger.ORDER
                        ? "It gives each order an id of its own. Without an answer, it counts the order as open and"
                                + " asks for it by that id. It sends it again only if the venue still does not know"
                                + " it after the request has expired and some more seconds have passed."
                        : "It takes a request without an answer for neither done nor failed, and asks until it knows.";
            case UNKNOWN_ORDER ->
                "It does not believe that a new order does not exist, but asks again for some seconds.";
            case REFUSAL, RATE_LIMIT, WRONG_CLOCK, MAINTENANCE, HALT, OUTAGE ->
                "It takes such an error for temporary, waits and tries again, and keeps track of each order until the"
                        + " venue says that it has ended.";
            case FILL_CROSSES_CANCEL, FILL_CROSSES_REPLACE ->
                "It treats a cancel or replace as a request that can fail, and learns the final filled quantity before"
                        + " it orders the rest again.";
            case FILL_BEFORE_ANSWER ->
                "It knows an order by an id of its own, so that a report can precede the answer.";
            case FILL_IN_PIECES, LATE_REPORT, DOUBLED_REPORT, STALE_ANSWER ->
                "It keeps the cumulative filled quantity of each order,"
                        + " and never lets an older state replace a newer one.";
            case MISSING_REPORT, STREAM_GAP, STREAM_SILENCE, STREAM_CLOSE ->
                "It does not rely on a stream alone: it connects again, and asks for its orders from time to time.";
            case PRICE_JUMP, STOP_FIRES -> "It expects that any of its orders can trade at any time, also a stop.";
            case OLD_POSITION, DUST, FOREIGN_ORDERS, LITTLE_MONEY ->
                "It reads balances and open orders at its start, tells its own orders by their ids, and sends only what"
                        + " the balance and the instrument's filters allow.";
            case MANUAL_TRADE, MANUAL_CANCEL, VENUE_CANCEL ->
                "It takes the venue's orders and balances for the truth, and compares its own books with them.";
            case OVERNIGHT_SPLIT, DIVIDEND ->
                "It reads its positions, its cash and the prices of its orders anew on each day.";
            case OPENING_GAP -> "It expects a day to open far from the last close, and beyond its stops.";
            case DELISTING, SPLIT ->
                "It reads the instrument and the balances anew when an order is refused or cancelled.";
            case KILL, RESTART ->
                "It saves the id of an order before it sends it. After a start, it asks for these orders and their"
                        + " fills before it places any.";
            case MIDNIGHT, CLOSE, WEEKEND, EARLY_CLOSE ->
                "It carries its position into the new day, and checks which of its orders are still open.";
        };
    }
}
