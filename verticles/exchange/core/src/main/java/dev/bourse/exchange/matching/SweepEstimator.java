package dev.bourse.exchange.matching;

import dev.bourse.market.arithmetic.WideSum;

/** Calculates the quantity and value that an incoming order would trade at once, without trading. */
final class SweepEstimator {
    static final long ANY_VALUE = -1;

    private final BookState state;
    private final SweepEstimate estimate = new SweepEstimate();

    /** Value of the last estimate. It is wide, so that budgets are exact at any price. */
    private final WideSum value = new WideSum();

    SweepEstimator(BookState state) {
        this.state = state;
    }

    /**
     * Returns whether at least this quantity can trade at once. {@code limit} is the worst key of the opposite side.
     */
    boolean canFill(OrderRequest request, long limit, long quantity) {
        estimate(request, limit, quantity, ANY_VALUE, estimate);
        return estimate.quantity == quantity;
    }

    /** Returns whether a budget order can be filled completely and at once within its budget. */
    boolean fitsBudget(OrderRequest request) {
        long limit = state.guard.limit(request.side.code());
        estimate(request, limit, request.quantity, ANY_VALUE, estimate);
        boolean within =
                request.side == Side.BUY ? value.compare(request.price) <= 0 : value.compare(request.price) >= 0;
        return within && estimate.quantity == request.quantity;
    }

    /**
     * Adds up the quantity and value that an order would trade, best level first.
     *
     * @param maxValue value in ticks times lots at which the order stops, or {@link #ANY_VALUE}
     */
    void estimate(OrderRequest request, long limit, long quantity, long maxValue, SweepEstimate out) {
        Side side = request.side;
        out.levels = 0;
        out.cancelsRest = false;
        PriceLevels other = state.sides[side.opposite().code()];
        long found = 0;
        value.clear();
        int level = other.best();
        boolean open = true;
        long low = state.guard.low;
        long high = state.guard.high;
        while (open && level != 0 && found < quantity && other.key(level) <= limit) {
            long price = BookState.key(side.opposite().code(), other.key(level));
            if (price < low || price > high) {
                out.cancelsRest = !state.guard.interrupts;
                break;
            }
            long tradable = tradableQuantity(other, level, request);
            open = tradable < 0;
            long fill = Math.min(quantity - found, open ? ~tradable : tradable);
            out.cancelsRest = !open;
            if (maxValue != ANY_VALUE && price > 0 && fill > (maxValue - value.longValue()) / price) {
                fill = (maxValue - value.longValue()) / price;
                open = false;
            }
            if (found == 0 && fill != 0 && state.guard.reference == OrderBook.NO_PRICE) {
                // The first trade of a book sets the centre of the price band.
                low = state.guard.lowAround(price);
                high = state.guard.highAround(price);
            }
            found += fill;
            value.addProduct(price, fill);
            out.addLevel(price, fill);
            level = other.after(level);
        }
        out.quantity = found;
        out.value = value.fitsLong() ? value.longValue() : value.compare(0) < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    /**
     * Returns the quantity of a level that can trade. If the sweep may continue to the next level, the result is the
     * complement of the quantity, which is negative.
     */
    private long tradableQuantity(PriceLevels other, int level, OrderRequest request) {
        SelfTradePrevention rule = request.selfTradePrevention;
        if (rule == SelfTradePrevention.NONE) {
            return ~(request.displayedOnly ? other.displayed(level) : other.total(level));
        }
        OrderStore store = state.store;
        long displayed = 0;
        long hidden = 0;
        for (int order = other.head(level); order != 0; order = other.behind(order)) {
            if (store.records[order + OrderStore.ACCOUNT] != request.accountId) {
                displayed += store.records[order + OrderStore.OPEN];
                hidden += store.hidden(order);
            } else if (rule != SelfTradePrevention.CANCEL_RESTING) {
                // Hidden quantity only appears behind the account's own order, so the sweep does not reach it.
                // The other policies stop before the level.
                return state.policy == MatchingPolicy.PRICE_TIME ? displayed : 0;
            }
        }
        return ~(request.displayedOnly ? displayed : displayed + hidden);
    }
}
