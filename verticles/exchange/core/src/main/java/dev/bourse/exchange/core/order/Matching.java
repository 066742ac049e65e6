package dev.bourse.exchange.core.order;

import dev.bourse.exchange.core.table.Backlog;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.core.table.PriceTriggers;
import dev.bourse.exchange.matching.OrderBook;

/**
 * Runs the steps that follow after a book has matched orders and triggered its own stops: contingent stops, the exits
 * of brackets, and the exits of changed positions. Each step can cause new trades, so they repeat until nothing is left
 * or the budget is spent. Not thread-safe.
 */
public final class Matching {
    private final Backlog backlog;
    private final ExitPositions exitPositions;
    private final ContingentOrders contingent;
    private final Settlement settlement;
    private final ContingentStops stops;
    private final Exits exits;
    private final Brackets brackets;

    /** What the command or slice has spent in its last book. The exits in other books share that budget. */
    private long spent;

    public Matching(CoreTables tables, Settlement settlement, ContingentStops stops, Exits exits, Brackets brackets) {
        this.backlog = tables.backlog;
        this.exitPositions = tables.exitPositions;
        this.contingent = tables.contingent;
        this.settlement = settlement;
        this.stops = stops;
        this.exits = exits;
        this.brackets = brackets;
    }

    /** Updates an instrument's contingent orders after its trades. Work beyond the budget goes to the backlog. */
    public void afterMatching(CoreInstrument instrument) {
        if (instrument.hasTriggers()) {
            followTrades(instrument);
        }
        spent = instrument.book.budget().spent();
        assert contingent.firstUnprotected() == null : "no bracket is left without its exit";
        if (instrument.book.budget().isSpent()) {
            backlog.add(instrument);
        }
    }

    private void followTrades(CoreInstrument instrument) {
        PriceTriggers triggers = instrument.triggers();
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        while (true) {
            ContingentOrder bracket = contingent.firstUnprotected();
            if (triggers.hasTrades()) {
                // Stop legs come first, so that a new exit order never reacts to a trade before the last one.
                low = Math.min(low, triggers.low);
                high = Math.max(high, triggers.high);
                stops.triggerStopLegs(instrument);
            } else if (bracket != null) {
                brackets.protect(instrument, bracket);
            } else if (!exits.followNext(instrument, low, high)) {
                if (low > high) {
                    return;
                }
                // Trailing stops come last, so that a cascade moves each of them once.
                stops.moveTrailingStops(instrument, low, high);
                stops.activate(instrument, low, high);
                low = Long.MAX_VALUE;
                high = Long.MIN_VALUE;
            }
        }
    }

    /** Adjusts exits to position changes that did not come from a trade in their own book, such as a withdrawal. */
    public void fitExits() {
        while (exitPositions.hasChanges()) {
            CoreInstrument instrument = exitPositions.nextChanged();
            if (!instrument.triggers().changedExits.isEmpty()) {
                OrderBook book = settlement.book(instrument);
                book.automatic().renewBudget();
                book.budget().spend(spent);
                exits.coverChanged(instrument, /* hasBudget= */ true);
                afterMatching(instrument);
            }
        }
    }

    /** Runs the next slice of the backlog. Stops that are not triggered or moved yet start from the last price. */
    public void runSlice() {
        CoreInstrument instrument = backlog.next();
        if (instrument == null) {
            return;
        }
        OrderBook book = settlement.book(instrument);
        if (instrument.hasTriggers()) {
            exits.deferUncovered(instrument);
            instrument.triggers().repeatLastTrade(book);
        }
        book.resume();
        afterMatching(instrument);
    }

    /** Gives the next command or slice a budget of its own. */
    public void renewBudget() {
        assert !exitPositions.hasChanges() : "all exits have followed their positions, or wait for a slice";
        spent = 0;
    }
}
