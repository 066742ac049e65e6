package dev.bourse.exchange.core.table;

import org.jspecify.annotations.Nullable;

/** The exit orders of one account on one side of an instrument. Reusable object. */
@SuppressWarnings("NullAway.Init") // Exits sets the instrument whenever it uses the object again.
public final class PositionExits {
    /** The ends of the list of the orders. */
    public @Nullable ContingentOrder oldest;

    private @Nullable ContingentOrder newest;

    public int count;

    /** Queue entries that wait for the nearest stop price and the nearest limit of the suspended orders. */
    public final Watch stop = new Watch(this);

    public final Watch limit = new Watch(this);

    /** Waits for a later slice, if the budget had no room for these exits. */
    public final Watch deferred = new Watch(this);

    public CoreInstrument instrument;
    public int account;
    public int exposure;
    public boolean buy;

    /** How many of the orders are suspended. */
    public int suspended;

    /** The open lots of the suspended exits, of the active exits, and of all exits that brackets have placed. */
    public long suspendedLots;

    public long activeLots;
    public long bracketLots;

    /** Whether the exits still have to be adjusted to a change. Always false between two commands. */
    public boolean changed;

    /** The next exits of the account in the same asset, by {@link #rank}. */
    @Nullable
    PositionExits next;

    /** An entry of a queue of {@link PriceTriggers}. Its id has the account and the side. */
    public static final class Watch extends DueQueue.Entry {
        public final PositionExits exits;

        Watch(PositionExits exits) {
            this.exits = exits;
        }
    }

    void add(ContingentOrder order) {
        order.exits = this;
        order.olderExit = newest;
        if (newest == null) {
            oldest = order;
        } else {
            newest.newerExit = order;
        }
        newest = order;
        count(order, 1);
    }

    void remove(ContingentOrder order) {
        count(order, -1);
        if (order.olderExit == null) {
            oldest = order.newerExit;
        } else {
            order.olderExit.newerExit = order.newerExit;
        }
        if (order.newerExit == null) {
            newest = order.olderExit;
        } else {
            order.newerExit.olderExit = order.olderExit;
        }
        order.newerExit = null;
        order.olderExit = null;
        order.exits = null;
        order.suspended = false;
    }

    /** Counts one of the orders as suspended, or as active. */
    public void setSuspended(ContingentOrder order, boolean isSuspended) {
        count(order, -1);
        order.suspended = isSuspended;
        count(order, 1);
    }

    /** Changes the open lots of one of the orders. */
    public void setLots(ContingentOrder order, long lots) {
        count(order, -1);
        order.lots = lots;
        count(order, 1);
    }

    private void count(ContingentOrder order, int sign) {
        count += sign;
        suspended += order.suspended ? sign : 0;
        suspendedLots += order.suspended ? sign * order.lots : 0;
        activeLots += order.suspended ? 0 : sign * order.lots;
        bracketLots += order.options.parentId() == 0 ? 0 : sign * order.lots;
        assert suspended >= 0 && suspended <= count && (suspendedLots | activeLots) >= 0
                : "the sums are those of the orders";
    }

    /** The index of the side in the queues of {@link PriceTriggers}. */
    public int side() {
        return buy ? 0 : 1;
    }

    /** A sort key that does not depend on which exits were placed first, so the order is the same after a restart. */
    int rank() {
        return 2 * instrument.id + side();
    }
}
