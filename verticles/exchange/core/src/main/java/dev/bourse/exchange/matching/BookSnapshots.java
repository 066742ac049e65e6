package dev.bourse.exchange.matching;

import static dev.bourse.exchange.matching.OrderStore.ACCOUNT;
import static dev.bourse.exchange.matching.OrderStore.EXPIRY;
import static dev.bourse.exchange.matching.OrderStore.FILLED;
import static dev.bourse.exchange.matching.OrderStore.HIDDEN;
import static dev.bourse.exchange.matching.OrderStore.ID;
import static dev.bourse.exchange.matching.OrderStore.OPEN;
import static dev.bourse.exchange.matching.OrderStore.PEAK;
import static dev.bourse.exchange.matching.OrderStore.PRICE;
import static dev.bourse.exchange.matching.OrderStore.STOP_PRICE;

/** Copies the orders and the state of a book for snapshots and views, and restores them. */
final class BookSnapshots {
    private final BookState state;
    private final OrderStore store;

    BookSnapshots(BookState state) {
        this.state = state;
        this.store = state.store;
    }

    void visit(PriceLevels levels, OrderImage image, OrderVisitor visitor) {
        for (int level = levels.best(); level != 0; level = levels.after(level)) {
            for (int order = levels.head(level); order != 0; order = levels.behind(order)) {
                read(order, image);
                visitor.visit(image);
            }
        }
    }

    boolean find(long orderId, OrderImage image) {
        int order = find(orderId);
        if (order != 0) {
            read(order, image);
        }
        return order != 0;
    }

    boolean find(long orderId, OrderTerms terms) {
        int order = find(orderId);
        if (order != 0) {
            read(order, terms);
        }
        return order != 0;
    }

    /** Returns the address of an open order of this book, or 0. */
    private int find(long orderId) {
        int order = store.find(orderId);
        return order != 0 && state.isInThisBook(store.flags(order)) ? order : 0;
    }

    private void read(int order, OrderImage image) {
        long[] records = store.records;
        int flags = store.flags(order);
        boolean waits = (flags & OrderFlags.WAITING) != 0;
        image.orderId = records[order + ID];
        image.accountId = records[order + ACCOUNT];
        image.user = store.user(order);
        image.side = Side.of(flags & OrderFlags.SIDE);
        image.type =
                waits ? waitingType(flags) : (flags & OrderFlags.NO_LIMIT) != 0 ? OrderType.MARKET : OrderType.LIMIT;
        image.timeInForce = OrderFlags.timeInForce(flags);
        image.price = records[order + PRICE];
        image.displayed = records[order + OPEN];
        image.hidden = store.hidden(order);
        image.filled = records[order + FILLED];
        image.displayQuantity = store.peak(order);
        image.paused = (flags & OrderFlags.PAUSED) != 0;
        image.parked = (flags & OrderFlags.PARKED) != 0;
        image.stopLoss = (flags & OrderFlags.STOP_LOSS) != 0;
        boolean hasStop = image.paused ? image.type == OrderType.STOP : waits;
        image.stopPrice = hasStop ? store.detail(order, STOP_PRICE) : 0;
        image.expiry = (flags & OrderFlags.EXPIRES) != 0 ? store.detail(order, EXPIRY) : 0;
        image.postOnly = (flags & OrderFlags.POST_ONLY) != 0;
        image.group = store.group(order);
        image.selfTradePrevention = SelfTradePrevention.of(OrderFlags.selfTradeCode(flags));
    }

    private void read(int order, OrderTerms terms) {
        long[] records = store.records;
        int flags = store.flags(order);
        terms.set(records[order + PRICE], records[order + FILLED], store.remaining(order));
        terms.displayQuantity = store.peak(order);
        terms.parked = (flags & OrderFlags.PARKED) != 0 && !OrderFlags.isSuspended(flags);
        if ((flags & OrderFlags.PAUSED) != 0) {
            terms.setWaiting((flags & OrderFlags.NO_LIMIT) != 0 ? OrderType.STOP : OrderType.LIMIT, 0);
        } else if ((flags & OrderFlags.WAITING) != 0) {
            terms.setWaiting(waitingType(flags), store.detail(order, STOP_PRICE));
        } else if ((flags & OrderFlags.NO_LIMIT) != 0) {
            terms.setWaiting(OrderType.MARKET, 0);
        }
    }

    private static OrderType waitingType(int flags) {
        return (flags & OrderFlags.NO_LIMIT) != 0 ? OrderType.STOP : OrderType.STOP_LIMIT;
    }

    void rewrite(OrderImage image) {
        int order = find(image.orderId);
        int flags = store.flags(order);
        state.unlink(order, flags);
        state.release(order, flags);
        restore(image);
    }

    /** Adds an order to the end of its price level without notifying the listener. */
    void restore(OrderImage image) {
        int flags = flags(image);
        int order = store.allocate(image.orderId);
        long[] records = store.records;
        records[order + ACCOUNT] = image.accountId;
        records[order + PRICE] = image.price;
        records[order + OPEN] = image.displayed;
        records[order + FILLED] = image.filled;
        flags |= image.group == 0 ? 0 : store.join(order, image.group);
        store.setUserAndFlags(order, image.user, flags);
        if ((flags & (OrderFlags.ICEBERG | OrderFlags.EXPIRES | OrderFlags.WAITING)) != 0) {
            store.addDetails(order);
            store.setDetail(order, PEAK, image.displayQuantity);
            store.setDetail(order, HIDDEN, image.hidden);
            store.setDetail(order, STOP_PRICE, image.stopPrice);
            store.setDetail(order, EXPIRY, image.expiry);
        }
        if ((flags & OrderFlags.EXPIRES) != 0) {
            state.expiries.add(order);
        }
        int side = image.side.code();
        if ((flags & OrderFlags.WAITING) != 0 && !image.parked) {
            long key = image.paused ? BookState.PAUSED_KEY : BookState.stopKey(side, image.stopPrice);
            state.stops[side].append(order, key, image.displayed, image.hidden);
        } else if ((flags & OrderFlags.ASIDE) != 0) {
            state.queues(flags)[side].append(order, BookState.QUEUE_KEY, image.displayed, 0);
        } else {
            state.mayHaveAuctionOrders |= image.stopLoss || !image.timeInForce.rests();
            state.sides[side].append(order, BookState.key(side, image.price), image.displayed, image.hidden);
        }
        state.selfTrades.entered(order);
    }

    private int flags(OrderImage image) {
        int flags = state.bookFlags | OrderFlags.of(image.side, image.timeInForce, image.selfTradePrevention);
        flags |= image.displayQuantity != 0 ? OrderFlags.ICEBERG : 0;
        flags |= image.timeInForce == TimeInForce.GTD ? OrderFlags.EXPIRES : 0;
        flags |= image.postOnly ? OrderFlags.POST_ONLY : 0;
        flags |= image.paused ? OrderFlags.PAUSED : 0;
        flags |= image.parked ? OrderFlags.PARKED : 0;
        flags |= image.stopLoss ? OrderFlags.STOP_LOSS : 0;
        return switch (image.type) {
            case LIMIT -> flags;
            case MARKET -> flags | OrderFlags.NO_LIMIT;
            case STOP -> flags | OrderFlags.WAITING | OrderFlags.NO_LIMIT;
            case STOP_LIMIT -> flags | OrderFlags.WAITING;
        };
    }

    void read(BookImage image) {
        image.phase = state.phase;
        image.prolonged = state.prolonged;
        image.firstOfNextDay = state.firstOfNextDay;
        image.policy = state.policy;
        image.grid = state.grid;
        image.now = state.now;
        image.lastPrice = state.lastPrice;
        image.referencePrice = state.guard.reference;
        image.marketPrice = state.guard.market;
        image.collarBps = state.guard.collarBps;
        image.bandBps = state.guard.bandBps;
        image.interrupts = state.guard.interrupts;
        image.tradedLow = state.tradedLow;
        image.tradedHigh = state.tradedHigh;
    }

    void restore(BookImage image) {
        state.phase = image.phase;
        state.prolonged = image.prolonged;
        state.firstOfNextDay = image.firstOfNextDay;
        state.policy = image.policy;
        state.grid = image.grid;
        state.now = image.now;
        state.lastPrice = image.lastPrice;
        state.guard.market = image.marketPrice;
        state.guard.collarBps = image.collarBps;
        state.guard.bandBps = image.bandBps;
        state.guard.interrupts = image.interrupts;
        state.guard.setCentre(image.referencePrice);
        state.tradedLow = image.tradedLow;
        state.tradedHigh = image.tradedHigh;
    }
}
