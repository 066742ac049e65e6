package dev.bourse.exchange.state;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.Side;

/**
 * An open order. Quantities are in lots.
 *
 * @param id order id
 * @param account account number
 * @param terms the order with its present prices, its total quantity, and the options that still apply. Its type is
 *     STOP or STOP_LIMIT while it waits for its stop price, and LIMIT afterwards. The core does not keep the minimum
 *     quantity and the funds, so they have their defaults
 * @param displayed displayed open quantity. It is 0 for an order that is paused or waits for its auction. Such an
 *     order, and one in an auction, has the type MARKET if it has no limit
 * @param hidden hidden open quantity
 * @param held held amount in smallest units, of the quote asset for a buy and of the base asset for a sell
 * @param highestPrice the highest price that a market buy can pay in ticks, and 0 for other orders
 * @param suspended whether it is an exit that has made room for another order, or waits for its activation price
 */
public record ExchangeOrder(
        long id,
        int account,
        NewOrder terms,
        long displayed,
        long hidden,
        long held,
        long highestPrice,
        boolean suspended) {
    public int instrument() {
        return terms.instrumentId();
    }

    public Side side() {
        return terms.side();
    }

    /** Returns the limit in ticks, or 0 for none. */
    public long price() {
        return terms.price();
    }

    /** Returns the filled quantity. */
    public long filled() {
        return terms.quantity() - remaining();
    }

    /** Returns the open quantity, displayed and hidden. */
    public long remaining() {
        return displayed + hidden;
    }

    /**
     * Returns whether the order waits outside the book, for its stop price, for its auction, or because it is paused or
     * suspended.
     */
    public boolean waits() {
        return displayed == 0 || terms.type() == OrderType.STOP || terms.type() == OrderType.STOP_LIMIT;
    }
}
