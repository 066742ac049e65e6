package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.market.snapshot.DataVersion;

/**
 * Receives the events of an {@link OrderBook} in order, on the book's thread and before the command returns. The
 * listener must not call the book. Prices are in ticks and quantities in lots.
 */
public interface MatchListener {
    /** Returns the data version whose rules the book applies. This is a query, not an event. */
    default int dataVersion() {
        return DataVersion.NEWEST;
    }

    /** A new order was accepted. This is its first event, and the results of its matching follow. */
    void accepted(OrderView order);

    /** A command was rejected and changed nothing. {@code accountId} is the account in the command. */
    void rejected(long orderId, long accountId, RejectReason reason);

    /** Two orders traded at the maker's price. */
    void matched(OrderView taker, OrderView maker, long price, long quantity);

    /** Two orders traded at the auction price. */
    void auctionMatched(OrderView buy, OrderView sell, long price, long quantity);

    /**
     * The open quantity of an order was added to the end of its price level. The book displays {@code displayed} of it.
     * A market order in an auction has no price level, and its price has no meaning.
     */
    void rested(OrderView order, long displayed);

    /** A stop order waits outside the book for a trade at its stop price or beyond. */
    void stopped(OrderView order, long stopPrice);

    /**
     * A trade reached the stop price of an order. It now acts as a market or limit order, and its further events
     * follow.
     */
    void triggered(OrderView order, long stopPrice);

    /** An iceberg order displays its next part, at the end of its price level. */
    void replenished(OrderView order, long displayed);

    /** An order was reduced by {@code by} and keeps its place. */
    void reduced(OrderView order, long by);

    /**
     * The price or quantity of an order changed. If {@code keptPriority} is true, the order keeps its place. Otherwise
     * it has left its place, and its further events follow: matched, rested, stopped or cancelled.
     */
    void replaced(OrderView order, boolean keptPriority);

    /** The book has changed the limit of an order because of an auction, or has parked it. It has left its place. */
    default void changedAutomatically(OrderView order) {
        replaced(order, false);
    }

    /**
     * Returns the worst price, up to the given one, at which an order without a limit may trade its open quantity, or
     * {@link OrderBook#NO_PRICE}. This is a query, not an event.
     */
    default long affordable(OrderView order, long price) {
        return price;
    }

    /**
     * Lets the listener provide for a stop order that has just triggered, before it trades. Returns its price, a
     * stricter limit if it has one, or {@link OrderBook#NO_PRICE} to cancel it for insufficient margin.
     */
    default long fund(OrderView order) {
        return order.price();
    }

    /** An order was cancelled and no longer exists. Its remaining quantity is the cancelled one. */
    void cancelled(OrderView order, CancelReason reason);

    /**
     * The centre of the price band moved because of the first trade, an auction or a new day. {@code from} is
     * {@link OrderBook#NO_PRICE} the first time.
     */
    void referenceMoved(int bookId, long from, long to);

    /**
     * The trading phase changed. {@code byPriceBand} marks a volatility auction that the price band started, and the
     * timed end of one.
     */
    void phaseChanged(int bookId, Phase from, Phase to, boolean byPriceBand);
}
