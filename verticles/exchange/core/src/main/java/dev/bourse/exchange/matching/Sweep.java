package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.ACCOUNT;
import static dev.bourse.exchange.matching.OrderStore.FILLED;
import static dev.bourse.exchange.matching.OrderStore.HIDDEN;
import static dev.bourse.exchange.matching.OrderStore.OPEN;
import static dev.bourse.exchange.matching.OrderStore.PEAK;
import static dev.bourse.exchange.matching.OrderStore.PRICE;

import dev.bourse.exchange.protocol.CancelReason;

/** Matches an incoming order with the opposite side, best level first and then by the book's policy. */
final class Sweep {
    /** Why the last sweep ended. */
    enum End {
        /** The order is filled, or no order inside its limit is left. */
        DONE,
        /** The next trade would be with an order of the same account, and the incoming order is to be cancelled. */
        SELF_TRADE,
        /** The next trade would be outside the price band. An auction may have started. */
        PRICE_BAND,
        /** The order could trade further, but the {@link Budget} is spent. */
        BUDGET
    }

    private final BookState state;
    private final OrderStore store;
    private final MatchListener listener;
    private final Budget budget;
    private End end = End.DONE;

    Sweep(BookState state) {
        this.state = state;
        this.store = state.store;
        this.listener = state.listener;
        this.budget = state.budget;
    }

    /** Why the last sweep ended. */
    End end() {
        return end;
    }

    /**
     * Matches an order up to a limit. The order has a record but is in no price level.
     *
     * @param limit worst key of the opposite side
     * @return open quantity after the sweep
     */
    long run(int taker, int flags, long quantity, long limit) {
        end = End.DONE;
        PriceLevels other = state.sides[(flags & OrderFlags.SIDE) ^ OrderFlags.SIDE];
        long left = quantity;
        while (left > 0 && other.bestKey() <= limit && other.best() != 0 && end == End.DONE) {
            int level = other.best();
            long price = store.records[other.head(level) + PRICE];
            if (budget.isSpent()) {
                end = End.BUDGET;
            } else if (price < state.guard.low || price > state.guard.high) {
                end = End.PRICE_BAND;
                if (!state.meetsOwnOrder(taker, flags)) {
                    state.guard.interrupt();
                }
            } else if (state.policy == MatchingPolicy.PRICE_TIME) {
                left = byTime(other, level, price, taker, flags, left);
            } else {
                left = byRound(other, price, taker, flags, left);
            }
        }
        store.records[taker + FILLED] += quantity - left;
        return left;
    }

    private long byTime(PriceLevels other, int level, long price, int taker, int flags, long quantity) {
        long[] records = store.records;
        boolean prevents = OrderFlags.selfTradeCode(flags) != 0;
        int group = store.group(taker);
        long left = quantity;
        int maker = other.head(level);
        while (left > 0 && maker != 0 && !budget.isSpent()) {
            budget.spend(1);
            if (prevents && store.isOwn(maker, records[taker + ACCOUNT], group)) {
                if (preventSelfTrade(other, level, maker, flags)) {
                    break;
                }
            } else {
                long fill = Math.min(left, records[maker + OPEN]);
                left -= fill;
                trade(other, level, maker, taker, price, fill, left);
            }
            // If the level is empty now, its head is 0, even if its page was released.
            maker = other.head(level);
        }
        return left;
    }

    /** Trades one round at the best level, and returns the open quantity. */
    private long byRound(PriceLevels other, long price, int taker, int flags, long quantity) {
        int level = other.best();
        int met = Math.min(other.count(level), state.roundOrders());
        budget.spend(met);
        int sharing = OrderFlags.selfTradeCode(flags) == 0 ? met : clearOwnOrders(other, met, taker, flags);
        if (sharing == 0 || end != End.DONE) {
            return quantity;
        }
        MatchingRound round = store.rounds[store.side(taker).opposite().code()];
        round.start(state.policy, other, sharing, quantity);
        long left = quantity;
        while (!round.isOver()) {
            long fill = round.share();
            left -= fill;
            trade(other, level, round.order(), taker, price, fill, left);
            round.take(fill);
        }
        return left;
    }

    /**
     * Applies self-trade prevention to all orders of a round, because the incoming order trades with all of them at
     * once. Returns how many belong to other accounts.
     */
    private int clearOwnOrders(PriceLevels other, int met, int taker, int flags) {
        int level = other.best();
        int maker = other.head(level);
        int foreign = met;
        for (int i = 0; i < met; i++) {
            int behind = other.behind(maker);
            if (store.isOwn(maker, store.records[taker + ACCOUNT], store.group(taker))) {
                preventSelfTrade(other, level, maker, flags);
                foreign--;
            }
            maker = behind;
        }
        return foreign;
    }

    private void trade(PriceLevels other, int level, int maker, int taker, long price, long fill, long left) {
        long[] records = store.records;
        long displayed = records[maker + OPEN] - fill;
        long hidden = store.hidden(maker);
        records[maker + OPEN] = displayed;
        records[maker + FILLED] += fill;
        other.change(level, -fill, 0);
        state.traded(price);
        boolean isFilled = displayed == 0 && hidden == 0;
        if (isFilled) {
            other.unlink(maker, level, 0, 0);
        }
        OrderView resting = state.otherView(maker, price, displayed + hidden);
        listener.matched(state.view(taker, records[taker + PRICE], left), resting, price, fill);
        if (isFilled) {
            state.release(maker, store.flags(maker));
        } else if (displayed == 0) {
            replenish(other, level, maker, Math.min(hidden, store.detail(maker, PEAK)));
        }
    }

    /** Displays more lots of an iceberg order, at the end of its price level. */
    void replenish(PriceLevels levels, int level, int order, long shown) {
        long[] records = store.records;
        long hidden = store.detail(order, HIDDEN);
        records[order + OPEN] = shown;
        store.setDetail(order, HIDDEN, hidden - shown);
        levels.change(level, shown, -shown);
        levels.moveToEnd(order, level);
        listener.replenished(state.view(order, records[order + PRICE], hidden), shown);
    }

    /** Applies self-trade prevention and returns whether the incoming order must stop. */
    private boolean preventSelfTrade(PriceLevels other, int level, int maker, int flags) {
        int rule = OrderFlags.selfTradeCode(flags);
        if (rule != SelfTradePrevention.CANCEL_INCOMING.code()) {
            long displayed = store.records[maker + OPEN];
            long hidden = store.hidden(maker);
            int makerFlags = store.flags(maker);
            other.unlink(maker, level, displayed, hidden);
            state.cancel(maker, makerFlags, displayed + hidden, CancelReason.SELF_TRADE);
        }
        if (rule == SelfTradePrevention.CANCEL_RESTING.code()) {
            return false;
        }
        end = End.SELF_TRADE;
        return true;
    }
}
