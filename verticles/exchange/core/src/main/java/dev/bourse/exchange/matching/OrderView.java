package dev.bourse.exchange.matching;

/**
 * An order in an event of an {@link OrderBook}. The book reuses the object, so read it before the listener's method
 * returns. Prices are in ticks and quantities in lots.
 */
public interface OrderView {
    /** The ID of the order's book. */
    int bookId();

    /** The order's id. */
    long orderId();

    /** The account that placed it. */
    long accountId();

    /** The value that the caller attached to the order in {@link OrderRequest#user}. */
    int user();

    /** Its side. */
    Side side();

    /** Its limit after the event, or {@link OrderBook#NO_PRICE}. */
    long price();

    /** Its open quantity after the event, including the hidden quantity of an iceberg order. 0 if it is filled. */
    long remaining();
}
