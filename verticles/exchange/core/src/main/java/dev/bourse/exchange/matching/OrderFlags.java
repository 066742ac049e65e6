package dev.bourse.exchange.matching;

/**
 * The flags of an order, which are the low half of {@link OrderStore#USER_AND_FLAGS}. They include the id of its book.
 */
final class OrderFlags {
    static final int SIDE = 1;
    static final int ICEBERG = 1 << 1;
    /** The order waits for its stop price outside the book. */
    static final int WAITING = 1 << 2;
    /** The order has no limit. Unless it is {@link #WAITING}, it is a market order for an auction. */
    static final int NO_LIMIT = 1 << 3;

    static final int POST_ONLY = 1 << 4;
    /** The order has an expiry time and is in the expiry queue. */
    static final int EXPIRES = 1 << 5;

    /**
     * The order was paused because the {@link Budget} was spent. It is also {@link #WAITING}, but not for a stop price.
     */
    static final int PAUSED = 1 << 13;

    /** The order waits outside the book for its auction, or is {@link #isSuspended suspended}. */
    static final int PARKED = 1 << 14;

    /** A triggered stop order rests at the edge of the band, and loses this limit when an auction begins. */
    static final int STOP_LOSS = 1 << 15;

    /** An order with one of these flags is in no price level of the book's sides. */
    static final int ASIDE = WAITING | NO_LIMIT | PARKED;

    /** The order has an {@link OrderRequest#group}. */
    static final int GROUPED = 1 << 12;

    /** The flags that an order loses when it stops waiting. */
    static final int OUTSIDE = WAITING | NO_LIMIT | PAUSED;

    /** Orders with one of these flags cannot use the fast path of a move. */
    static final int SLOW_MOVE = ICEBERG | ASIDE | POST_ONLY | STOP_LOSS;

    private static final int TIME_IN_FORCE_SHIFT = 6;
    private static final int SELF_TRADE_SHIFT = 10;
    private static final int BOOK_SHIFT = 16;

    private OrderFlags() {}

    static int ofBook(int bookId) {
        return bookId << BOOK_SHIFT;
    }

    static int book(int flags) {
        return flags >>> BOOK_SHIFT;
    }

    static int of(Side side, TimeInForce timeInForce, SelfTradePrevention selfTrade) {
        return side.code() | (timeInForce.code() << TIME_IN_FORCE_SHIFT) | (selfTrade.code() << SELF_TRADE_SHIFT);
    }

    static int timeInForceCode(int flags) {
        return (flags >>> TIME_IN_FORCE_SHIFT) & 15;
    }

    static TimeInForce timeInForce(int flags) {
        return TimeInForce.of(timeInForceCode(flags));
    }

    static int withTimeInForce(int flags, TimeInForce timeInForce) {
        return (flags & ~(15 << TIME_IN_FORCE_SHIFT)) | (timeInForce.code() << TIME_IN_FORCE_SHIFT);
    }

    /** Returns whether the rest of the order may stay in the book. GTC, DAY and GTD have the codes 0 to 2. */
    static boolean rests(int flags) {
        return timeInForceCode(flags) <= TimeInForce.GTD.code();
    }

    /** Returns whether an order is {@link #PARKED} until its owner resumes it, and not until an auction. */
    static boolean isSuspended(int flags) {
        return (flags & PARKED) != 0 && timeInForceCode(flags) < TimeInForce.OPG.code();
    }

    /** Returns whether an order that is not waiting can only trade in an auction. */
    static boolean needsAuction(int flags) {
        return (flags & NO_LIMIT) != 0 || timeInForceCode(flags) >= TimeInForce.OPG.code();
    }

    static int selfTradeCode(int flags) {
        return (flags >>> SELF_TRADE_SHIFT) & 3;
    }
}
