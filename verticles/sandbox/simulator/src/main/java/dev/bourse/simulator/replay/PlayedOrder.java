package dev.bourse.simulator.replay;

import java.util.ArrayList;
import java.util.List;

/** A resting order or level of the recording, and the orders that stand for it in the exchange. */
final class PlayedOrder {
    final int instrumentId;
    final boolean buy;

    /** The oldest first. There are several if the order has grown behind an own order, or is too large for one. */
    final List<Part> parts = new ArrayList<>(1);

    long price;

    /** The size in the recording. */
    long size;

    /** The part of that size that went to the user's orders, or to takers that the user's orders have displaced. */
    long taken;

    /** Whether it waits outside the book. */
    boolean outside;

    /** An order in the exchange. */
    static final class Part {
        final PlayedOrder order;
        final long clientId;
        final int account;

        /** The quantity in the exchange, which includes what is filled. */
        long quantity;

        long filled;

        /** How many of the user's orders had joined any queue before this part did. */
        long joinsBefore;

        Part(PlayedOrder order, long clientId, int account) {
            this.order = order;
            this.clientId = clientId;
            this.account = account;
        }

        long open() {
            return Math.max(0, quantity - filled);
        }
    }

    PlayedOrder(int instrumentId, boolean buy, long price) {
        this.instrumentId = instrumentId;
        this.buy = buy;
        this.price = price;
    }

    /** How much more the exchange should show than it does. Negative if it shows too much. */
    long shortage() {
        taken = Math.min(taken, size);
        long shortage = outside ? 0 : size - taken;
        for (Part part : parts) {
            shortage -= part.open();
        }
        return shortage;
    }
}
