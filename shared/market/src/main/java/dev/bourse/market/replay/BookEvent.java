package dev.bourse.market.replay;

import java.util.List;

/**
 * A change of a recorded book. Prices are ticks, and sizes are lots. The orders in the book never cross. In a recording
 * by level, each level is one order.
 */
public sealed interface BookEvent {
    /** Microseconds since 1970. */
    long time();

    /** The index in {@link MarketRecording#listings}. */
    int instrument();

    /** The position of an order in its queue after a change. */
    enum Place {
        /** Unchanged, at the same price. Any added size goes to the end of the queue. */
        KEPT,
        /** At the end of its queue. */
        LAST,
        /** Outside the book, since it would trade where the recording has no trade. */
        OUTSIDE
    }

    /**
     * From now on, an order rests with this price and size.
     *
     * @param id unique among all instruments. It stays when the order is replaced
     * @param size 0 removes the order
     */
    record Resting(long time, int instrument, long id, boolean buy, long price, long size, Place place)
            implements BookEvent {}

    /**
     * An order arrives and trades at once. What it does not trade is cancelled.
     *
     * @param fills its recorded trades, each of which takes its size off a resting order
     * @param scored whether these trades test the matching: the venue has reported them, and the book was not changed
     *     to fit them
     */
    record Taking(long time, int instrument, boolean buy, long limit, long size, List<Fill> fills, boolean scored)
            implements BookEvent {
        /** Copies the list. */
        public Taking {
            fills = List.copyOf(fills);
        }
    }

    /** What the venue does with orders. */
    enum Status {
        /** It collects them, and does not match them. */
        PRE_OPEN,
        CONTINUOUS,
        HALTED,
        CLOSED
    }

    /** From now on, the instrument has this status. One without any such event trades continuously. */
    record StatusChange(long time, int instrument, Status status) implements BookEvent {}

    /** A recorded trade, at the price of the resting order with this id. */
    record Fill(long id, long size) {}
}
