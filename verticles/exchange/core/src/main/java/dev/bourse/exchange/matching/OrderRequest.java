package dev.bourse.exchange.matching;

/**
 * The fields of a new order, as a reusable object. The caller fills it, and {@link OrderBook#place} reads it without
 * keeping it. {@link #limit} sets every field, so a reused request has no values of the previous order.
 */
public final class OrderRequest {
    /** Maximum quantity of an order. It keeps sums over a book within a long. */
    public static final long MAX_QUANTITY = 1L << 40;

    /** Unique among the open orders of all books that share an {@link OrderStore}. Any value is allowed. */
    public long orderId;
    /** The account of the order. Any value is allowed. */
    public long accountId;
    /** A value that all events of the order contain, for example the position of the caller's own record. */
    public int user;
    /** Buy or sell. */
    public Side side = Side.BUY;
    /** The order type, which defines the meaning of {@link #price}. */
    public OrderType type = OrderType.LIMIT;
    /** How long the order stays in the book. */
    public TimeInForce timeInForce = TimeInForce.GTC;
    /** The limit in ticks, or the budget for {@link TimeInForce#FOK_BUDGET}. Ignored for market and stop orders. */
    public long price;
    /** Quantity in lots, 1 to {@link #MAX_QUANTITY}. */
    public long quantity;
    /** Stop price in ticks. A trade at this price or beyond triggers a stop order. */
    public long stopPrice;
    /** Maximum displayed quantity of an iceberg order in lots, or 0 to display everything. */
    public long displayQuantity;
    /** Quantity in lots that must trade at once, otherwise the order is rejected. 0 for no minimum. */
    public long minimumQuantity;
    /** Expiry time of a GTD order in microseconds of the log's time. */
    public long expiry;
    /** Whether the order is rejected if it would trade at once. */
    public boolean postOnly;

    /** Whether the order begins {@link AutomaticChanges#suspend suspended}. */
    public boolean suspended;
    /** What happens if the order would trade with an order of the same account. */
    public SelfTradePrevention selfTradePrevention = SelfTradePrevention.NONE;
    /** Orders of the same group count as orders of the same account for self-trade prevention. 0 is no group. */
    public int group;
    /** Whether {@link BookPreview} ignores hidden quantity. Such a request must not be placed. */
    public boolean displayedOnly;

    /** Makes this a limit order, sets all other fields to their defaults, and returns this object. */
    public OrderRequest limit(
            long orderId, long accountId, int user, Side side, TimeInForce timeInForce, long price, long quantity) {
        this.orderId = orderId;
        this.accountId = accountId;
        this.user = user;
        if (this.side != side) {
            this.side = side;
        }
        kind(OrderType.LIMIT, timeInForce, SelfTradePrevention.NONE);
        this.price = price;
        this.quantity = quantity;
        this.stopPrice = 0;
        this.displayQuantity = 0;
        this.minimumQuantity = 0;
        this.expiry = 0;
        this.postOnly = false;
        this.group = 0;
        this.displayedOnly = false;
        return this;
    }

    /**
     * Sets the kind of the order. Writes only fields that change, because every written reference causes work for the
     * garbage collector.
     */
    public void kind(OrderType type, TimeInForce timeInForce, SelfTradePrevention selfTradePrevention) {
        if (this.type != type) {
            this.type = type;
        }
        if (this.timeInForce != timeInForce) {
            this.timeInForce = timeInForce;
        }
        if (this.selfTradePrevention != selfTradePrevention) {
            this.selfTradePrevention = selfTradePrevention;
        }
    }
}
