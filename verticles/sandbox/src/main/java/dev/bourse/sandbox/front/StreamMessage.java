package dev.bourse.sandbox.front;

import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.StreamReport;
import java.util.Optional;
import java.util.Set;

/**
 * An unsolicited message from the venue.
 *
 * @param triggers what it counts as, which is nothing for a heartbeat or a balance
 */
record StreamMessage(String text, Set<FaultTrigger> triggers, Optional<StreamReport> report) {
    static StreamMessage ofOrder(String text, StreamReport report) {
        return new StreamMessage(
                text,
                report.isFill() ? Set.of(FaultTrigger.REPORT, FaultTrigger.FILL) : Set.of(FaultTrigger.REPORT),
                Optional.of(report));
    }

    static StreamMessage ofMarket(String text, boolean changesBook) {
        return new StreamMessage(
                text,
                changesBook ? Set.of(FaultTrigger.UPDATE, FaultTrigger.BOOK) : Set.of(FaultTrigger.UPDATE),
                Optional.empty());
    }

    static StreamMessage other(String text) {
        return new StreamMessage(text, Set.of(), Optional.empty());
    }
}
