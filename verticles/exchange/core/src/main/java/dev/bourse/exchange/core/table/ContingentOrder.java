package dev.bourse.exchange.core.table;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.order.MutableOptions;
import org.jspecify.annotations.Nullable;

/** The options of an open order, and their state. The id is that of the order. Reusable object. */
public final class ContingentOrder extends DueQueue.Entry {
    public final MutableOptions options = new MutableOptions();
    /** Only has a meaning for a trailing stop. */
    public final Trail trail = new Trail();

    /** Waits for the activation price, beside the order itself, which may wait for its stop leg. */
    final DueQueue.Entry activation = new DueQueue.Entry();

    public int accountId;
    public boolean buy;
    /** The latest exit order of a bracket, which may have ended, or 0. */
    public long exitId;
    /** Lots that a bracket order has traded and that are in no exit order yet. Always 0 between two commands. */
    public long unprotected;

    /** The exits of the order's position, if it is one of them. */
    public @Nullable PositionExits exits;

    /** The neighbours among these exits. */
    public @Nullable ContingentOrder newerExit;

    @Nullable
    ContingentOrder olderExit;

    /** The open lots of an exit. */
    public long lots;

    /** Whether the order is an exit that has made room for another order. */
    public boolean suspended;

    /** The neighbours among the open orders of the same connection. */
    @Nullable
    ContingentOrder newer;

    public @Nullable ContingentOrder older;

    /** Lets a trailing stop follow the trades from now on that are better than a price, which may be no price. */
    public void beginTrail(CoreInstrument instrument, long price) {
        trail.begin(instrument.trades, price);
        instrument.triggers().awaitBetter(this, price);
    }

    /** Returns the best price that a trailing stop has seen, or {@link OrderBook#NO_PRICE}. */
    public long bestPrice() {
        return key == Long.MIN_VALUE ? OrderBook.NO_PRICE : Math.abs(key - 1);
    }

    boolean awaitsActivation() {
        return options.activationPrice() != 0;
    }

    /** Returns whether the order is a trailing stop that has begun to follow the trades. */
    boolean trails() {
        return options.isTrailing() && !awaitsActivation();
    }

    boolean isShortBracket() {
        return !buy && options.isBracket();
    }
}
