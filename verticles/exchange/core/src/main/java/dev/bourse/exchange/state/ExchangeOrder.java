package dev.bourse.exchange.state;

import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;

/**
 * An open order. Prices are in ticks and quantities in lots.
 *
 * @param id order id
 * @param clientOrderId client order id, or empty
 * @param account account number
 * @param instrument instrument number
 * @param side buy or sell
 * @param type STOP or STOP_LIMIT while the order waits for its stop price, otherwise LIMIT
 * @param timeInForce how long the order stays in the book
 * @param price limit, or 0 for none
 * @param stopPrice stop price of a waiting stop order, otherwise 0
 * @param displayQuantity maximum displayed quantity of an iceberg order, otherwise 0
 * @param displayed displayed open quantity
 * @param hidden hidden open quantity
 * @param filled filled quantity
 * @param held held amount in smallest units, of the quote asset for a buy and of the base asset for a sell
 * @param postOnly whether the order is post-only
 * @param options options that still apply
 */
public record ExchangeOrder(
        long id,
        String clientOrderId,
        int account,
        int instrument,
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        long price,
        long stopPrice,
        long displayQuantity,
        long displayed,
        long hidden,
        long filled,
        long held,
        boolean postOnly,
        OrderOptions options) {
    /** Returns the open quantity, displayed and hidden. */
    public long remaining() {
        return displayed + hidden;
    }

    /** Returns whether the order waits for its stop price outside the book. */
    public boolean waits() {
        return type == OrderType.STOP || type == OrderType.STOP_LIMIT;
    }

    /** Collects the components by name. */
    public static final class Builder {
        public long id;
        public String clientOrderId = "";
        public int account;
        public int instrument;
        public Side side = Side.BUY;
        public OrderType type = OrderType.LIMIT;
        public TimeInForce timeInForce = TimeInForce.GTC;
        public long price;
        public long stopPrice;
        public long displayQuantity;
        public long displayed;
        public long hidden;
        public long filled;
        public long held;
        public boolean postOnly;
        public OrderOptions options = OrderOptions.NONE;

        /** Returns the order. */
        public ExchangeOrder build() {
            return new ExchangeOrder(
                    id,
                    clientOrderId,
                    account,
                    instrument,
                    side,
                    type,
                    timeInForce,
                    price,
                    stopPrice,
                    displayQuantity,
                    displayed,
                    hidden,
                    filled,
                    held,
                    postOnly,
                    options);
        }
    }
}
