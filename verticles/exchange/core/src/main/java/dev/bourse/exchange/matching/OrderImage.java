package dev.bourse.exchange.matching;

import dev.bourse.market.snapshot.Snapshot;

/**
 * The complete state of an open order in a book, as a reusable object. {@link OrderBook#visitOrders} fills it, and
 * {@link OrderBook#restoreOrder} reads it.
 */
public final class OrderImage {
    private static final int POST_ONLY = 1 << 24;
    private static final int ICEBERG = 1 << 25;
    private static final int PAUSED = 1 << 26;

    /** The order's id. */
    public long orderId;
    /** The account of the order. */
    public long accountId;
    /** The value that the caller attached to the order. */
    public int user;
    /** Buy or sell. */
    public Side side = Side.BUY;
    /** STOP or STOP_LIMIT while the order waits for its stop price, otherwise LIMIT. */
    public OrderType type = OrderType.LIMIT;
    /** GTC, DAY or GTD. A waiting stop order may also be IOC. */
    public TimeInForce timeInForce = TimeInForce.GTC;
    /** The limit in ticks. */
    public long price;
    /** Displayed open quantity. Only iceberg orders also have hidden quantity. */
    public long displayed;
    /** Hidden open quantity. */
    public long hidden;
    /** Filled quantity. */
    public long filled;
    /** Maximum displayed quantity of an iceberg order, 0 for other orders. */
    public long displayQuantity;
    /** Stop price of a waiting stop order, otherwise 0. */
    public long stopPrice;
    /** Expiry time of a GTD order in microseconds, otherwise 0. */
    public long expiry;
    /**
     * Whether the order waits for a new {@link Budget}. Its type is then STOP if it has no limit and STOP_LIMIT
     * otherwise, and its stop price is no price.
     */
    public boolean paused;

    /** Whether the order is post-only. */
    public boolean postOnly;
    /** What happens if the order is moved and would trade with an order of the same account. */
    public SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;

    /** Returns the open quantity, displayed and hidden. */
    public long remaining() {
        return displayed + hidden;
    }

    /** Saves or loads all fields but id, account, side and expiry, which the owner of the book has. */
    public void transfer(Snapshot snapshot) {
        user = snapshot.count("number of an order", user);
        int kinds = snapshot.count("kind of an order", kinds());
        type = OrderType.of(kinds & 0xFF);
        timeInForce = TimeInForce.of((kinds >>> 8) & 0xFF);
        selfTradePrevention = SelfTradePrevention.of((kinds >>> 16) & 0xFF);
        postOnly = (kinds & POST_ONLY) != 0;
        paused = (kinds & PAUSED) != 0;
        price = snapshot.number("price", price);
        displayed = snapshot.number("displayed", displayed);
        filled = snapshot.number("filled", filled);
        boolean iceberg = (kinds & ICEBERG) != 0;
        hidden = iceberg ? snapshot.number("hidden", hidden) : 0;
        displayQuantity = iceberg ? snapshot.number("display quantity", displayQuantity) : 0;
        stopPrice = type == OrderType.LIMIT ? 0 : snapshot.number("stop price", stopPrice);
    }

    private int kinds() {
        return type.code()
                | (timeInForce.code() << 8)
                | (selfTradePrevention.code() << 16)
                | (postOnly ? POST_ONLY : 0)
                | (paused ? PAUSED : 0)
                | (displayQuantity != 0 ? ICEBERG : 0);
    }
}
