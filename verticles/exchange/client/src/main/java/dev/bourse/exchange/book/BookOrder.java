package dev.bourse.exchange.book;

import dev.bourse.market.snapshot.Snapshot;
import org.jspecify.annotations.Nullable;

/** An order in the book, linked to its neighbours in the queue at its price. */
final class BookOrder {
    long orderId;
    boolean buy;
    long price;
    /** Visible quantity in lots, 1 or more. */
    long displayed;
    /** Hidden quantity in lots, never published. */
    long hidden;
    /** The highest price that a market buy can pay, never published. */
    long highestPrice;

    @Nullable
    BookLevel level;

    @Nullable
    BookOrder before;

    @Nullable
    BookOrder after;

    void transfer(Snapshot snapshot) {
        orderId = snapshot.number("order id", orderId);
        price = snapshot.number("price", price);
        displayed = snapshot.number("displayed", displayed);
        hidden = snapshot.number("hidden", hidden);
        if (price == 0) {
            highestPrice = snapshot.number("highest price", highestPrice);
        }
    }
}
