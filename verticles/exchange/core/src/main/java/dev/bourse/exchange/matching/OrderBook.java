package dev.bourse.exchange.matching;

import dev.bourse.exchange.protocol.CancelReason;
import org.jspecify.annotations.Nullable;

/**
 * The order book of one instrument, and the entry point of the matching engine. It executes commands, reports events to
 * a {@link MatchListener} and answers queries. Not thread-safe.
 *
 * <p>Prices are whole ticks, any long except {@link #NO_PRICE}. Quantities are whole lots up to
 * {@link OrderRequest#MAX_QUANTITY}.
 *
 * <p>A command is checked completely before anything changes. A rejected command changes nothing, is reported to the
 * listener, and returns the reason. No client input causes an exception.
 *
 * <p>Placing, cancelling, reducing, moving and each single execution take O(1). With another policy than price-time, an
 * order also reads the other orders of its round. A {@link Budget} limits the work of a call. A new book is in
 * {@link Phase#CONTINUOUS}.
 */
public final class OrderBook {
    /** Means that there is no price, for example on an empty side or before the first trade. */
    public static final long NO_PRICE = Long.MIN_VALUE;
    /** Maximum number of orders of a side, including waiting stop orders. It keeps sums of quantities within a long. */
    public static final int MAX_ORDERS_PER_SIDE = 1 << 22;

    private final BookState state;
    private final BookPreview preview;
    private final AutomaticChanges automatic;
    private final Preconditions checks;
    private final OrderEntry entry;
    private final Stops stops;
    private final Amendments amendments;
    private final MassCancel massCancel;
    private final Auction auction;
    private final BookSnapshots snapshots;
    private final OrderImage scratch = new OrderImage();

    /**
     * Creates an empty book.
     *
     * @param bookId identifies the orders of this book in the store, 0 to {@link OrderStore#MAX_BOOK_ID}
     * @param store contains the orders. Books of one thread may share it
     * @param listener receives every event
     * @throws IllegalArgumentException if the book id is out of range
     */
    public OrderBook(int bookId, OrderStore store, MatchListener listener) {
        if (bookId < 0 || bookId > OrderStore.MAX_BOOK_ID) {
            throw new IllegalArgumentException(
                    "bookId must be from 0 to " + OrderStore.MAX_BOOK_ID + ", but is " + bookId);
        }
        state = new BookState(bookId, store, listener);
        SweepEstimator estimator = new SweepEstimator(state);
        checks = new Preconditions(state, estimator);
        Sweep sweep = new Sweep(state);
        entry = new OrderEntry(state, sweep);
        stops = new Stops(state, entry);
        amendments = new Amendments(state, checks, entry);
        massCancel = new MassCancel(state, amendments);
        auction = new Auction(state, sweep, entry.auctions);
        snapshots = new BookSnapshots(state);
        preview = new BookPreview(state, estimator, checks);
        automatic = new AutomaticChanges(state, entry, stops, amendments);
    }

    /** Places a new order. Returns {@link RejectReason#NONE} if the order is accepted. */
    public RejectReason place(OrderRequest request) {
        state.budget.renew();
        RejectReason reason = checks.checkNew(request);
        if (reason == RejectReason.NONE) {
            entry.place(request);
            stops.trigger();
            assert !isCrossed() : "an order that can trade does not rest";
        } else {
            state.listener.rejected(request.orderId, request.accountId, reason);
        }
        return reason;
    }

    /** Cancels the open quantity of an order. */
    public RejectReason cancel(long orderId, long accountId) {
        return cancel(orderId, accountId, CancelReason.REQUESTED);
    }

    /** Cancels the open quantity of an order, and reports the given reason to the listener. */
    public RejectReason cancel(long orderId, long accountId, CancelReason reason) {
        return reportRejection(amendments.cancel(orderId, accountId, reason), orderId, accountId);
    }

    /**
     * Reduces the open quantity of an order, which keeps its place. If nothing would be left, the order is cancelled.
     */
    public RejectReason reduce(long orderId, long accountId, long by) {
        return reportRejection(amendments.reduce(orderId, accountId, by), orderId, accountId);
    }

    /**
     * Moves an order to the end of the level of a price, which may be its current price. The order may trade as the
     * taker.
     */
    public RejectReason move(long orderId, long accountId, long price) {
        state.budget.renew();
        RejectReason reason = amendments.move(orderId, accountId, price);
        if (reason == RejectReason.NONE) {
            stops.trigger();
        }
        return reportRejection(reason, orderId, accountId);
    }

    /**
     * Changes the price or quantity of an order. If the price stays and the quantity does not grow, the order keeps its
     * place. Otherwise it moves to the end of its new level and may trade as the taker.
     *
     * @param price new limit, ignored for an order without a limit
     * @param quantity new total quantity, including the filled quantity. If it is not above that, the order is
     *     cancelled
     * @param stopPrice new stop price of a waiting stop order, ignored for other orders
     */
    public RejectReason replace(long orderId, long accountId, long price, long quantity, long stopPrice) {
        state.budget.renew();
        RejectReason reason = amendments.replace(orderId, accountId, price, quantity, stopPrice);
        if (reason == RejectReason.NONE) {
            stops.trigger();
        }
        return reportRejection(reason, orderId, accountId);
    }

    /**
     * Changes the peak of an iceberg order, which loses its priority. Otherwise the same as {@link #replace}.
     *
     * @param after the limit, the stop price, the open quantity and the peak of 1 or more
     */
    public RejectReason replaceIceberg(long orderId, long accountId, OrderTerms after) {
        state.budget.renew();
        RejectReason reason = amendments.replaceIceberg(orderId, accountId, after);
        if (reason == RejectReason.NONE) {
            stops.trigger();
        }
        return reportRejection(reason, orderId, accountId);
    }

    /** Returns whether {@link #replace} would accept a larger quantity at a price for an open order. */
    public boolean mayGrow(long orderId, long price) {
        return amendments.checkGrowth(orderId, price) == RejectReason.NONE;
    }

    /** Cancels all orders of an account in this book and returns their number. Takes O(orders of the book). */
    public int cancelAccount(long accountId) {
        return massCancel.ofAccount(accountId);
    }

    /** Cancels all orders and returns their number. */
    public int cancelAll() {
        return massCancel.all();
    }

    /** Cancels all orders of a side, also the waiting ones, and returns their number. */
    public int cancelSide(Side side) {
        return massCancel.ofSide(side);
    }

    /** Sets the book's time, which never goes back, and cancels the GTD orders that expire at or before it. */
    public void advanceTo(long nowMicros) {
        state.now = Math.max(state.now, nowMicros);
        int order = state.expiries.due(state.now);
        while (order != 0) {
            amendments.cancelAll(order, CancelReason.EXPIRED);
            order = state.expiries.due(state.now);
        }
    }

    /**
     * Changes the trading phase.
     *
     * <p>A change to {@link Phase#CONTINUOUS}, or to {@link Phase#CLOSED} from a phase that collects orders, first
     * matches the crossed part of the book at one price, and ends the orders of that auction. Then the listener
     * receives the change. After that, {@code CONTINUOUS} triggers the stop orders that were reached, and
     * {@code CLOSED} cancels DAY orders. In a phase that collects orders, the paused orders that can rest enter the
     * book, and so do the orders that wait for that auction.
     */
    public void changePhase(Phase to) {
        changePhase(to, /* byPriceBand= */ false);
    }

    /** Like {@link #changePhase(Phase)}, and passes {@code byPriceBand} on to {@link MatchListener#phaseChanged}. */
    public void changePhase(Phase to, boolean byPriceBand) {
        state.budget.renew();
        Phase from = state.phase;
        if (from == to) {
            return;
        }
        if (to != Phase.CLOSED && to != Phase.HALTED) {
            state.firstOfNextDay = 0;
        }
        uncrossFor(to);
        if (to == Phase.CONTINUOUS || to == Phase.CLOSED) {
            entry.auctions.end(to);
        }
        state.changePhase(to, byPriceBand);
        if (to == Phase.CLOSED) {
            massCancel.ofDay();
        }
        if (to == Phase.CONTINUOUS) {
            stops.triggerAtLastPrice();
        } else {
            stops.trigger();
        }
    }

    /**
     * Returns whether a change to this phase would match orders outside the collar or the band. Each auction but a
     * volatility auction is also extended if it would not fill its market orders. A volatility auction has a band of
     * twice the width, and no collar.
     */
    public boolean needsExtension(Phase to) {
        return uncrosses(to) && auction.needsExtension();
    }

    /** Takes the first step of {@link #changePhase}, which must follow, so that the caller can act in between. */
    public void uncrossFor(Phase to) {
        if (uncrosses(to)) {
            auction.uncross();
        }
    }

    /** Returns whether an open order is in the book of an auction, and crosses an order of the other side. */
    public boolean couldFillInAuction(long orderId) {
        return auction.couldFill(state.store.find(orderId));
    }

    /**
     * Lets the band start an auction again. It does so at once if a triggered stop order waits at the band for that.
     */
    public void endCalm() {
        state.budget.renew();
        state.guard.allowInterruption();
        if (state.phase == Phase.CONTINUOUS && entry.auctions.awaitsAuction()) {
            state.guard.interrupt();
            stops.trigger();
        }
    }

    /** Cancels the orders whose auction has not taken place by the end of the day, and returns their number. */
    public int endDay() {
        return entry.auctions.endDay();
    }

    private boolean uncrosses(Phase to) {
        return to == Phase.CONTINUOUS || (to == Phase.CLOSED && state.phase.collects());
    }

    /**
     * Continues, with a new budget, the work of a call that has spent its {@link #budget}: paused orders trade, and the
     * stop orders that the last price reaches trigger. Does nothing outside the continuous phase.
     */
    public void resume() {
        state.budget.renew();
        if (state.phase == Phase.CONTINUOUS) {
            stops.triggerAtLastPrice();
        }
    }

    /** Returns the limit for the work of a call. It is not part of a {@link BookImage}. */
    public Budget budget() {
        return state.budget;
    }

    /** Returns the trading phase. */
    public Phase phase() {
        return state.phase;
    }

    /** Returns whether new orders wait for an auction: in one, or while a book that queues them is closed or halted. */
    public boolean collects() {
        return state.collects();
    }

    /** Returns whether the phase allows a new market order, or one of another type. */
    public boolean takes(boolean market) {
        return state.takes(market);
    }

    /** Sets whether the book takes orders while it is closed or halted. This is not part of a {@link BookImage}. */
    public void setQueuesOrders(boolean queues) {
        state.queuesOrders = queues;
    }

    /** Returns the id of the first order that belongs to the next trading day, or 0 if none does. */
    public long firstOfNextDay() {
        return state.firstOfNextDay;
    }

    /**
     * Lets the orders from this id on belong to the next trading day, or none with 0. Neither a close nor the end of a
     * day cancels them, until the book enters a phase other than closed or halted.
     */
    public void setFirstOfNextDay(long orderId) {
        state.firstOfNextDay = orderId;
    }

    /** Returns whether an order belongs to the next trading day. */
    public boolean isForNextDay(long orderId) {
        return state.isForNextDay(orderId);
    }

    /** Returns the policy for orders at the same price. */
    public MatchingPolicy policy() {
        return state.policy;
    }

    /** Sets the policy for all further trades. Open orders keep their places in time. */
    public void setPolicy(MatchingPolicy policy) {
        state.policy = policy;
    }

    /** Returns the allowed prices. The caller checks order prices, and the book rounds the prices that it computes. */
    public TickTable grid() {
        return state.grid;
    }

    /**
     * Multiplies all prices of the book by a factor, and sets the allowed prices. All open orders must then be on the
     * grid. They keep their places, and the listener is not notified.
     */
    public void setGrid(TickTable grid, long factor) {
        state.grid = grid;
        new Refinement(state, factor).apply();
    }

    /** Returns the price band and the price collar of the book. */
    public PriceGuard guard() {
        return state.guard;
    }

    /** Calculates the clearing price that an auction would have now. */
    public void auction(AuctionPrice out) {
        auction.price(out);
    }

    /** Returns the calculations of what an order would do. */
    public BookPreview preview() {
        return preview;
    }

    /** Returns the changes for contingent orders. */
    public AutomaticChanges automatic() {
        return automatic;
    }

    /** Returns the price of the last trade, or {@link #NO_PRICE}. */
    public long lastPrice() {
        return state.lastPrice;
    }

    /** Returns the best price of a side, or {@link #NO_PRICE}. */
    public long bestPrice(Side side) {
        PriceLevels levels = levels(side);
        return levels.best() == 0 ? NO_PRICE : BookState.key(side.code(), levels.bestKey());
    }

    /** Returns the displayed quantity at the best price of a side, or 0 if the side is empty. */
    public long bestQuantity(Side side) {
        PriceLevels levels = levels(side);
        return levels.displayed(levels.best());
    }

    /** Returns the number of resting orders of a side. */
    public int orderCount(Side side) {
        return levels(side).orderCount();
    }

    /** Returns the number of orders of a side that {@link #visitWaiting} visits. */
    public int waitingCount(Side side) {
        return state.asideCount(side.code());
    }

    /** Returns the number of price levels of a side. Takes O(size of the side). */
    public int levelCount(Side side) {
        return levels(side).levelCount();
    }

    /**
     * Writes the levels of a side to arrays, best first: the prices, the displayed quantities and the numbers of
     * orders. Stops at the end of the shortest array and returns the number of levels.
     */
    public int depth(Side side, long[] prices, long[] quantities, int[] orders) {
        PriceLevels levels = levels(side);
        int room = Math.min(prices.length, Math.min(quantities.length, orders.length));
        int written = 0;
        for (int level = levels.best(); level != 0 && written < room; level = levels.after(level)) {
            prices[written] = BookState.key(side.code(), levels.key(level));
            quantities[written] = levels.displayed(level);
            orders[written++] = levels.count(level);
        }
        return written;
    }

    /** Visits the resting orders of a side, best level first and oldest order first. */
    public void visitOrders(Side side, OrderVisitor visitor) {
        snapshots.visit(levels(side), scratch, visitor);
    }

    /**
     * Visits the orders of a side that are in no price level: paused orders and stop orders as they would trigger, then
     * the market orders of an auction, and then the orders that wait for their auction.
     */
    public void visitWaiting(Side side, OrderVisitor visitor) {
        snapshots.visit(state.stops[side.code()], scratch, visitor);
        snapshots.visit(state.markets[side.code()], scratch, visitor);
        snapshots.visit(state.parked[side.code()], scratch, visitor);
    }

    /** Copies an open order of this book. Returns false if no open order has the id. */
    public boolean find(long orderId, OrderImage out) {
        return snapshots.find(orderId, out);
    }

    /** Copies the terms of an open order of this book. Returns false if no open order has the id. */
    public boolean find(long orderId, OrderTerms out) {
        return snapshots.find(orderId, out);
    }

    /**
     * Copies the state of the book without its orders. A snapshot contains this state, then all resting and waiting
     * orders.
     */
    public void copyTo(BookImage out) {
        snapshots.read(out);
    }

    /** Restores the state that {@link #copyTo} copied. */
    public void restore(BookImage image) {
        snapshots.restore(image);
    }

    /**
     * Replaces an open order by its image, which may have other prices and quantities, without notifying the listener.
     * The order goes to the end of its level and does not trade, so the caller must not leave the book crossed.
     */
    public void rewriteOrder(OrderImage image) {
        snapshots.rewrite(image);
    }

    /**
     * Adds a visited order to the end of its level without notifying the listener. If all orders are restored in the
     * order of the visit, the new book behaves exactly like the original.
     */
    public void restoreOrder(OrderImage image) {
        snapshots.restore(image);
    }

    /**
     * Returns the first invariant that does not hold, as a text for people, or null. Each level is the sum of its
     * orders, and bids are below asks in the continuous phase. Reads all orders.
     */
    public @Nullable String violation() {
        String violation = isCrossed()
                ? "the best bid " + bestPrice(Side.BUY) + " is not below the best ask " + bestPrice(Side.SELL)
                : null;
        for (int side = 0; side < state.sides.length && violation == null; side++) {
            violation = state.sides[side].violation();
            violation = violation == null ? state.stops[side].violation() : violation;
            violation = violation == null ? state.markets[side].violation() : violation;
            violation = violation == null ? state.parked[side].violation() : violation;
            if (state.markets[side].best() != 0 && isAfterAuction()) {
                violation = "a market order has outlived its auction";
            }
        }
        return violation;
    }

    private boolean isAfterAuction() {
        return state.phase == Phase.CONTINUOUS || (state.phase == Phase.CLOSED && state.firstOfNextDay == 0);
    }

    private boolean isCrossed() {
        return state.phase == Phase.CONTINUOUS
                && levels(Side.BUY).best() != 0
                && levels(Side.SELL).best() != 0
                && bestPrice(Side.BUY) >= bestPrice(Side.SELL);
    }

    private PriceLevels levels(Side side) {
        return state.sides[side.code()];
    }

    private RejectReason reportRejection(RejectReason reason, long orderId, long accountId) {
        if (reason != RejectReason.NONE) {
            state.listener.rejected(orderId, accountId, reason);
        }
        return reason;
    }
}
