package dev.bourse.dialect.wire;

import java.util.Optional;

/**
 * An unsolicited message from the venue.
 *
 * @param report only for the subject {@code ORDER}
 */
public record StreamMessage(String text, Subject subject, Optional<StreamReport> report) {
    /** What a message is about. */
    public enum Subject {
        ORDER,
        BOOK,
        /** Market data that changes no book. */
        MARKET,
        /** Any other message, such as a heartbeat or a balance. */
        OTHER
    }

    public static StreamMessage ofOrder(String text, StreamReport report) {
        return new StreamMessage(text, Subject.ORDER, Optional.of(report));
    }

    public static StreamMessage ofMarket(String text, boolean changesBook) {
        return new StreamMessage(text, changesBook ? Subject.BOOK : Subject.MARKET, Optional.empty());
    }

    public static StreamMessage other(String text) {
        return new StreamMessage(text, Subject.OTHER, Optional.empty());
    }

    public boolean isFill() {
        return report.filter(StreamReport::isFill).isPresent();
    }
}
