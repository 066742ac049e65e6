package dev.bourse.exchange.core.table;

import dev.bourse.exchange.order.MutableOptions;
import org.jspecify.annotations.Nullable;

/** The options of an open order, and their state. The id is that of the order. Reusable object. */
public final class ContingentOrder extends DueQueue.Entry {
    public final MutableOptions options = new MutableOptions();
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

    boolean isShortBracket() {
        return !buy && options.isBracket();
    }
}
