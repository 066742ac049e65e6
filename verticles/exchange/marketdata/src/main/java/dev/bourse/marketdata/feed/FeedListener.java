package dev.bourse.marketdata.feed;

import dev.bourse.marketdata.market.MarketListener;

/**
 * Receives the events of the feed in order, each once, for all instruments with a complete book. If a gap cannot be
 * filled, all books are lost. The listener is notified of this, and of each book that is restored later.
 */
public interface FeedListener extends MarketListener {
    /** One line has missed the events above {@code after}, up to {@code until}. The other line may have them. */
    default void lineGap(int line, long after, long until) {}

    /** No line has delivered these events, so the receiver requests them. */
    default void gapFound(long after, long until) {}

    /** The requested events have arrived. */
    default void gapFilled(long after, long until) {}

    /** All books are lost, because missing events could not be retransmitted. */
    default void lost() {}

    /** The book of an instrument is complete again. It includes all events up to {@code number}. */
    default void restored(long number, int instrumentId) {}

    /** The result that an auction would have if it ended now. */
    default void indicated(long number, int instrumentId, long price, long volume, long surplus) {}
}
