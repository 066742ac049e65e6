package dev.bourse.standalone.participants;

/** The next action of a participant, which is one call of the gateway. Prices are in ticks, quantities in shares. */
sealed interface OrderAction {
    Stock stock();

    /** The type of an order. */
    enum Kind {
        /** Trades up to its price, and the rest stays in the book. */
        LIMIT,
        /** Trades up to its price at once, and the rest is cancelled. */
        TAKE
    }

    /** Places an order. */
    record Place(Stock stock, Kind kind, boolean buy, long priceTicks, long quantity) implements OrderAction {}

    /** Changes the price of an open order and sets its whole quantity again. */
    record Move(ParticipantOrders.Open order, long priceTicks, long quantity) implements OrderAction {
        @Override
        public Stock stock() {
            return order.stock();
        }
    }

    /** Cancels an open order. */
    record Cancel(ParticipantOrders.Open order) implements OrderAction {
        @Override
        public Stock stock() {
            return order.stock();
        }
    }
}
