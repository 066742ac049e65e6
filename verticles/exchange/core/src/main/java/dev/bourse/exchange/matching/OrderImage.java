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
    private static final int GROUPED = 1 << 27;
    private static final int PARKED = 1 << 28;
    private static final int STOP_LOSS = 1 << 29;

    /** The order's id. */
    public long orderId;
    /** The account of the order. */
    public long accountId;
    /** The value that the caller attached to the order. */
    public int user;
    /** Buy or sell. */
    public Side side = Side.BUY;
    /**
     * STOP or STOP_LIMIT while the order waits for its stop price, MARKET without a limit in or before an auction,
     * otherwise LIMIT.
     */
    public OrderType type = OrderType.LIMIT;
    /** Never fill-or-kill. Only a waiting stop order and a market order can be IOC. */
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

    /** Whether the order waits outside the book for its auction, or is suspended. */
    public boolean parked;
    /** Whether it is a triggered stop order that rests at the band, and becomes a market order in an auction. */
    public boolean stopLoss;
    /** Whether the order is post-only. */
    public boolean postOnly;
    /** What happens if the order is moved and would trade with an order of the same account. */
    public SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;

    /** The {@link OrderRequest#group}, or 0. */
    public int group;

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
        parked = (kinds & PARKED) != 0;
        stopLoss = (kinds & STOP_LOSS) != 0;
        price = snapshot.number("price", price);
        displayed = snapshot.number("displayed", displayed);
        filled = snapshot.number("filled", filled);
        boolean iceberg = (kinds & ICEBERG) != 0;
        hidden = iceberg ? snapshot.number("hidden", hidden) : 0;
        displayQuantity = iceberg ? snapshot.number("display quantity", displayQuantity) : 0;
        stopPrice = type == OrderType.LIMIT ? 0 : snapshot.number("stop price", stopPrice);
        group = (kinds & GROUPED) == 0 ? 0 : snapshot.integer("group", group);
    }

    private int kinds() {
        return type.code()
                | (timeInForce.code() << 8)
                | (selfTradePrevention.code() << 16)
                | (postOnly ? POST_ONLY : 0)
                | (paused ? PAUSED : 0)
                | (parked ? PARKED : 0)
                | (stopLoss ? STOP_LOSS : 0)
                | (group != 0 ? GROUPED : 0)
                | (displayQuantity != 0 ? ICEBERG : 0);
    }
}
