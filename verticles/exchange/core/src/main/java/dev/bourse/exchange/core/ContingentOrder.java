package dev.bourse.exchange.core;

import dev.bourse.exchange.order.MutableOptions;
import org.jspecify.annotations.Nullable;

/** The options of an open order, and their state. The id is that of the order. Reusable object. */
final class ContingentOrder extends DueQueue.Entry {
    final MutableOptions options = new MutableOptions();
    int accountId;
    boolean buy;
    /** The latest exit order of a bracket, which may have ended, or 0. */
    long exitId;
    /** Lots that a bracket order has traded and that are in no exit order yet. Always 0 between two commands. */
    long unprotected;

    /** The exits of the order's position, if it is one of them. */
    @Nullable
    PositionExits exits;

    /** The neighbours among these exits. */
    @Nullable
    ContingentOrder newerExit;

    @Nullable
    ContingentOrder olderExit;

    /** The open lots of an exit. */
    long lots;

    /** Whether the order is an exit that has made room for another order. */
    boolean suspended;

    /** The neighbours among the open orders of the same connection. */
    @Nullable
    ContingentOrder newer;

    @Nullable
    ContingentOrder older;

    boolean isShortBracket() {
        return !buy && options.isBracket();
    }
}
