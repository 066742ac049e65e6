package dev.bourse.exchange.matching;

/** Why a book rejected a command. A rejected command changes nothing. */
public enum RejectReason {
    /** The command was accepted. */
    NONE,
    /** No open order of this book has the order id. The order was never placed, or is filled or cancelled. */
    UNKNOWN_ORDER,
    /** The order belongs to another account. */
    NOT_OWNER,
    /** Another open order has the same order id. */
    DUPLICATE_ORDER_ID,
    /** The quantity is not between 1 and {@link OrderRequest#MAX_QUANTITY}. */
    INVALID_QUANTITY,
    /** The price is {@link OrderBook#NO_PRICE}. */
    INVALID_PRICE,
    /** The stop order has no stop price. */
    INVALID_STOP_PRICE,
    /** The displayed quantity is negative or above the quantity, or the order cannot rest. */
    INVALID_DISPLAY_QUANTITY,
    /** The minimum quantity is negative or above the quantity, or the order is a stop order. */
    INVALID_MINIMUM_QUANTITY,
    /** The order type does not allow the time in force, for example GTC for a market order or FOK for a stop order. */
    INVALID_TIME_IN_FORCE,
    /** The expiry of a GTD order is not after the book's time. */
    INVALID_EXPIRY,
    /** Only limit orders that can rest and have no minimum quantity can be post-only. */
    INVALID_POST_ONLY,
    /** The phase allows no new orders, or only orders that can wait for a trade. */
    PHASE,
    /** The post-only order would trade at once. */
    WOULD_TRADE,
    /** The fill-or-kill or budget order cannot be filled completely. */
    CANNOT_FILL,
    /** Less than the order's minimum quantity can trade at once. */
    BELOW_MINIMUM_QUANTITY,
    /** The stop order still waits for its stop price and cannot be moved. */
    NOT_TRIGGERED,
    /** The side of the book already has {@link OrderBook#MAX_ORDERS_PER_SIDE} orders. */
    SIDE_FULL,
    /** The quantity that must trade at once may need more trades than the {@link Budget} allows. */
    MAX_TRADES;

    private static final RejectReason[] BY_CODE = values();

    /** Returns the code of this reason, from 0. */
    public int code() {
        return ordinal();
    }

    /**
     * Returns the reason with a code.
     *
     * @throws ArrayIndexOutOfBoundsException if no reason has the code
     */
    public static RejectReason of(int code) {
        return BY_CODE[code];
    }
}
