package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;

/**
 * Cancels many orders of a book: those in price levels, stop orders, market orders and parked orders, each buys before
 * sells. Within each, the best level and the oldest order come first.
 */
final class MassCancel {
    /** The orders to cancel. */
    private enum Selection {
        ALL,
        ACCOUNT,
        DAY
    }

    private final BookState state;
    private final Amendments amendments;

    MassCancel(BookState state, Amendments amendments) {
        this.state = state;
        this.amendments = amendments;
    }

    int all() {
        return cancel(Selection.ALL, 0, CancelReason.INSTRUMENT);
    }

    int ofSide(Side side) {
        return cancelIn(state.sides[side.code()], Selection.ALL, 0, CancelReason.INSTRUMENT)
                + cancelIn(state.stops[side.code()], Selection.ALL, 0, CancelReason.INSTRUMENT)
                + cancelIn(state.markets[side.code()], Selection.ALL, 0, CancelReason.INSTRUMENT)
                + cancelIn(state.parked[side.code()], Selection.ALL, 0, CancelReason.INSTRUMENT);
    }

    int ofAccount(long accountId) {
        return cancel(Selection.ACCOUNT, accountId, CancelReason.ACCOUNT);
    }

    int ofDay() {
        return cancel(Selection.DAY, 0, CancelReason.END_OF_DAY);
    }

    private int cancel(Selection selection, long accountId, CancelReason reason) {
        return cancelIn(state.sides, selection, accountId, reason)
                + cancelIn(state.stops, selection, accountId, reason)
                + cancelIn(state.markets, selection, accountId, reason)
                + cancelIn(state.parked, selection, accountId, reason);
    }

    private int cancelIn(PriceLevels[] both, Selection selection, long accountId, CancelReason reason) {
        return cancelIn(both[0], selection, accountId, reason) + cancelIn(both[1], selection, accountId, reason);
    }

    private int cancelIn(PriceLevels levels, Selection selection, long accountId, CancelReason reason) {
        int cancelled = 0;
        int level = levels.best();
        while (level != 0) {
            // Read the next order and level first, because the cancel may remove the current ones.
            int nextLevel = levels.after(level);
            int order = levels.head(level);
            while (order != 0) {
                int behind = levels.behind(order);
                if (isSelected(order, selection, accountId)) {
                    amendments.cancelAll(order, reason);
                    cancelled++;
                }
                order = behind;
            }
            level = nextLevel;
        }
        return cancelled;
    }

    private boolean isSelected(int order, Selection selection, long accountId) {
        return switch (selection) {
            case ALL -> true;
            case ACCOUNT -> state.store.records[order + OrderStore.ACCOUNT] == accountId;
            case DAY ->
                OrderFlags.timeInForce(state.store.flags(order)) == TimeInForce.DAY
                        && !state.isForNextDay(state.store.records[order + OrderStore.ID]);
        };
    }
}
