package dev.bourse.marketdata.feed;

/** Sends retransmission requests to the sender of a line. */
@FunctionalInterface
public interface RetransmitRequester {
    /** Requests the events with numbers above {@code after}, up to {@code until}. The request may be lost. */
    void request(int line, long after, long until);
}
