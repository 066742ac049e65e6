package dev.bourse.exchange.core;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The exit orders of one account on one side of an instrument. Reusable object. */
@SuppressWarnings("NullAway.Init") // Exits sets the instrument whenever it uses the object again.
final class PositionExits {
    /** Oldest first. */
    final List<ContingentOrder> orders = new ArrayList<>();

    /** Wait for the nearest stop price and the nearest limit of the suspended orders. */
    final Watch stop = new Watch(this);

    final Watch limit = new Watch(this);

    CoreInstrument instrument;
    int account;
    int exposure;
    boolean buy;

    /** How many of the orders are suspended. */
    int suspended;

    /** Whether the orders have yet to follow a change. Always false between two commands. */
    boolean changed;

    /** The next exits of the account in the same asset, by {@link #rank}. */
    @Nullable
    PositionExits next;

    /** An entry of a queue of {@link PriceTriggers}. Its id is that of the account. */
    static final class Watch extends DueQueue.Entry {
        final PositionExits exits;

        Watch(PositionExits exits) {
            this.exits = exits;
        }
    }

    /** The index of the side in the queues of {@link PriceTriggers}. */
    int side() {
        return buy ? 0 : 1;
    }

    /** An order that does not depend on which exits came first, and so is the same after a restart. */
    int rank() {
        return 2 * instrument.id + side();
    }
}
