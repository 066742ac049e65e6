package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.OPEN;

/**
 * Triggers waiting stop orders: first buys from the lowest stop price up, then sells from the highest down. At the same
 * price, the oldest order triggers first. On each side, paused orders come before all others.
 */
final class Stops {
    private final BookState state;
    private final OrderEntry entry;

    Stops(BookState state, OrderEntry entry) {
        this.state = state;
        this.entry = entry;
    }

    /**
     * Triggers the stop orders whose stop price was reached by a trade since the last call, while the budget lasts. The
     * others keep waiting. If an auction has begun, the paused orders that can rest or have no limit enter the book, so
     * that everybody sees what takes part in it, and then the orders that wait for it.
     */
    void trigger() {
        if (state.tradedLow <= state.tradedHigh && state.phase == Phase.CONTINUOUS) {
            triggerReached();
        }
        if (state.beganToCollect) {
            state.beganToCollect = false;
            enterPaused();
            entry.auctions.begin();
        }
    }

    /** Triggers the stops that the last price reaches, and resumes paused orders. The phase must be continuous. */
    void triggerAtLastPrice() {
        if (state.lastPrice == OrderBook.NO_PRICE) {
            // Self-trade prevention can spend a budget without a trade.
            enterPaused();
        } else {
            state.reach(state.lastPrice);
        }
        trigger();
    }

    private void triggerReached() {
        int order = next();
        while (order != 0 && state.phase == Phase.CONTINUOUS && !state.budget.isSpent()) {
            enter(order);
            order = next();
        }
        if (state.phase == Phase.CONTINUOUS) {
            state.tradedLow = Long.MAX_VALUE;
            state.tradedHigh = Long.MIN_VALUE;
        }
    }

    /** Enters paused orders: in an auction all that can join it, and otherwise as many as the budget allows. */
    private void enterPaused() {
        for (PriceLevels waiting : state.stops) {
            int order = waiting.bestKey() == BookState.PAUSED_KEY ? waiting.head(waiting.best()) : 0;
            while (order != 0 && (state.phase.collects() || !state.budget.isSpent())) {
                int behind = waiting.behind(order);
                int flags = state.store.flags(order);
                boolean rests = (flags & OrderFlags.NO_LIMIT) != 0 || OrderFlags.rests(flags);
                if ((flags & OrderFlags.PAUSED) != 0 && (rests || !state.phase.collects())) {
                    enter(order);
                }
                order = behind;
            }
        }
    }

    private void enter(int order) {
        int flags = state.store.flags(order);
        long quantity = state.store.records[order + OPEN];
        state.unlink(order, flags);
        if ((flags & OrderFlags.PAUSED) == 0) {
            state.budget.spend(1);
            entry.enterTriggered(order, flags, quantity);
        } else {
            // The budget is charged afterwards, so that the order can trade even with the smallest budget.
            entry.resume(order, flags, quantity);
            state.budget.spend(1);
        }
    }

    private int next() {
        int order = reached(Side.BUY.code(), state.tradedHigh);
        return order != 0 ? order : reached(Side.SELL.code(), state.tradedLow);
    }

    private int reached(int side, long traded) {
        PriceLevels waiting = state.stops[side];
        int level = waiting.best();
        return level != 0 && waiting.bestKey() <= BookState.stopKey(side, traded) ? waiting.head(level) : 0;
    }
}
