package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Exposures;
import java.util.ArrayDeque;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets exit orders follow their position. An exit is the order that a bracket has placed, or an order that may only
 * reduce. Not thread-safe.
 *
 * <p>The book must never offer a share twice, because its estimates and auctions count on each order. So an exit whose
 * shares another order needs is <em>suspended</em>: it leaves the book and holds no shares, but keeps its quantity and
 * its prices. It resumes when the shares are free again. If the market reaches one of its prices first, it takes them
 * back. Whenever the position gets smaller, so do its exits.
 *
 * <p>The <em>room</em> of a side is the part of the position that no order but a suspended one would close. A buy keeps
 * its money while it is suspended, so that it can always resume.
 */
final class Exits {
    /** Only this many of the oldest exits of a position give way, and no account can place more itself. */
    static final int MAX_ORDERS = 100;

    private static final int NO_ORDER = -1;

    private final CoreState state;
    private final Long2ObjectHashMap<PositionExits> byAsset = new Long2ObjectHashMap<>();
    private final ArrayDeque<PositionExits> unused = new ArrayDeque<>();
    private final ArrayDeque<CoreInstrument> changedInstruments = new ArrayDeque<>();
    private final OrderTerms terms = new OrderTerms();

    /** The same as a look at the table and at the queue, which would cost each command more reads. */
    private int positions;

    private boolean hasChanges;

    Exits(CoreState state) {
        this.state = state;
    }

    /** Adds the newest exit of its position. */
    void add(CoreInstrument instrument, ContingentOrder order) {
        int number = state.orders.find(order.id);
        PositionExits exits = find(state.orders.account(number), instrument, order.buy);
        if (exits == null) {
            exits = create(instrument, number);
        }
        exits.orders.add(order);
        exits.suspended += order.suspended ? 1 : 0;
        order.exits = exits;
    }

    /** Removes an order that has ended, if it is an exit. */
    void remove(ContingentOrder order) {
        PositionExits exits = order.exits;
        if (exits != null) {
            setSuspended(exits, order, false);
            exits.orders.remove(order);
            order.exits = null;
            changed(exits);
        }
    }

    /** Call it when an account's balance in an asset changes, or one of its orders for that asset. */
    void changed(int account, int assetId) {
        for (PositionExits exits = byAsset.get(key(account, assetId)); exits != null; exits = exits.next) {
            changed(exits);
        }
    }

    /** Call it when the prices of an order change without an event of the book. */
    void converted(ContingentOrder order) {
        if (order.exits != null) {
            changed(order.exits);
        }
    }

    /** Returns whether any account has an exit. */
    boolean exist() {
        return positions != 0;
    }

    boolean hasChanges() {
        return hasChanges;
    }

    /** Follows the changes that were not made by a trade, such as a cancellation. No book may be at work. */
    void settle() {
        while (hasChanges) {
            CoreInstrument instrument = changedInstruments.remove();
            hasChanges = !changedInstruments.isEmpty();
            if (!instrument.triggers().changedExits.isEmpty()) {
                state.settlement.begin(instrument);
                instrument.book.automatic().renewBudget();
                state.contingencies.follow(instrument);
            }
        }
    }

    /** Returns the lots that an order can close: those that the account owes for a buy, or owns for a sell. */
    long position(int account, CoreInstrument instrument, boolean buy) {
        long units = state.balances.total(state.balances.find(account, instrument.baseAssetId));
        return Math.max(0, buy ? Math.ceilDiv(-units, instrument.lotBaseUnits) : units / instrument.lotBaseUnits);
    }

    /** Returns the base units that exits would release for a sell. The order is the one that changes, or -1. */
    long releasable(int account, CoreInstrument instrument, int order) {
        return yielding(find(account, instrument, false), order) * instrument.lotBaseUnits;
    }

    /**
     * Checks a new order that may only reduce, and decides whether it begins suspended. A stop loses nothing by that,
     * so it never displaces another exit. Returns the reason for a rejection, or NULL_VAL.
     */
    RejectReason admit(OrderIntent order, int account, CoreInstrument instrument) {
        if (order.quantity > position(account, instrument, order.buy)) {
            return RejectReason.EXCEEDS_POSITION;
        }
        PositionExits exits = find(account, instrument, order.buy);
        if (exits != null && exits.orders.size() >= MAX_ORDERS) {
            return RejectReason.MAX_EXITS;
        }
        long room = room(account, instrument, order.buy);
        if (order.quantity <= room + (order.isStop() ? 0 : yielding(exits, NO_ORDER))) {
            return RejectReason.NULL_VAL;
        }
        order.suspended = order.isStop() || (order.timeInForce.rests() && !tradesAtOnce(order, instrument.book));
        return order.suspended ? RejectReason.NULL_VAL : RejectReason.POSITION_IN_ORDERS;
    }

    /** Returns why an exit cannot grow to a number of open lots, or NULL_VAL. */
    RejectReason checkGrowth(int order, CoreInstrument instrument, long lots, long moreLots) {
        int account = state.orders.account(order);
        ContingentOrder exit = state.contingent.get(order);
        if (lots > position(account, instrument, exit.buy)) {
            return RejectReason.EXCEEDS_POSITION;
        }
        return exit.suspended || moreLots <= room(account, instrument, exit.buy) + yielding(exit.exits, order)
                ? RejectReason.NULL_VAL
                : RejectReason.POSITION_IN_ORDERS;
    }

    private static boolean tradesAtOnce(OrderIntent order, OrderBook book) {
        return book.phase() == Phase.CONTINUOUS
                && book.preview().firstMatch(order.buy ? Side.BUY : Side.SELL, order.price) >= 0;
    }

    /** Returns whether exits have to give way to this many further lots. */
    boolean areInTheWay(int account, CoreInstrument instrument, boolean buy, long lots) {
        return positions != 0 && find(account, instrument, buy) != null && room(account, instrument, buy) < lots;
    }

    /**
     * Suspends exits, oldest first, until there is room for further lots or none is left.
     *
     * @param order the number of the order that needs the room, or -1 for a new one
     * @return the room afterwards
     */
    long makeRoom(int account, CoreInstrument instrument, boolean buy, long lots, int order) {
        PositionExits exits = find(account, instrument, buy);
        long room = room(account, instrument, buy);
        for (int i = 0; exits != null && i < yieldingCount(exits) && room < lots; i++) {
            ContingentOrder exit = exits.orders.get(i);
            if (yields(exits, exit, order)) {
                room += read(exits, exit).remaining;
                instrument.book.budget().spend(1);
                setSuspended(exits, exit, true);
                announce(exit, 0);
                instrument.book.automatic().suspend(exit.id);
            }
        }
        return room;
    }

    /**
     * Does the next thing that the exits of an instrument have to do, and returns false if there is none. Each step can
     * cause trades.
     *
     * @param low the lowest price since the command began, and {@code high} the highest
     */
    boolean followNext(CoreInstrument instrument, long low, long high) {
        if (positions == 0) {
            instrument.triggers().clearExecutions();
            return false;
        }
        PriceTriggers triggers = instrument.triggers();
        OrderBook book = instrument.book;
        boolean trades = book.phase() == Phase.CONTINUOUS && book.lastPrice() != OrderBook.NO_PRICE;
        boolean mayWake = trades && !book.budget().isSpent();
        for (int side = 0; side <= 1 && mayWake; side++) {
            long key = side == 0 ? -triggers.executedLow : triggers.executedHigh;
            if (triggers.suspendedLimits.get(side).firstKey() <= key) {
                wakeLimit(triggers.suspendedLimits.get(side).first().exits, key);
                return true;
            }
        }
        // A trade wakes one limit of a position only. Two of them would otherwise displace each other without end.
        triggers.clearExecutions();
        long ofBuys = trades ? Math.max(high, book.lastPrice()) : Long.MIN_VALUE;
        long ofSells = trades ? -Math.min(low, book.lastPrice()) : Long.MIN_VALUE;
        PositionExits changed = triggers.changedExits.poll();
        if (changed != null) {
            changed.changed = false;
            follow(changed, changed.buy ? ofBuys : ofSells);
            return true;
        }
        for (int side = 0; side <= 1 && mayWake; side++) {
            long key = side == 0 ? ofBuys : ofSells;
            if (triggers.suspendedStops.get(side).firstKey() <= key) {
                wakeStop(triggers.suspendedStops.get(side).first().exits, key);
                return true;
            }
        }
        return false;
    }

    private void follow(PositionExits exits, long reachedStop) {
        shrink(exits);
        long room = exits.suspended == 0 ? 0 : room(exits.account, exits.instrument, exits.buy);
        int count = exits.orders.size();
        // Limits come first, since a stop loses nothing while it is suspended.
        for (int i = 0; i < 2 * count && room > 0 && isQuiet(exits, count); i++) {
            ContingentOrder exit = exits.orders.get(i % count);
            if (exit.suspended
                    && read(exits, exit).remaining <= room
                    && (terms.type == OrderType.LIMIT) == (i < count)
                    && stopKey(exit) > reachedStop) {
                room -= terms.remaining;
                resume(exits, exit);
            }
        }
        watch(exits);
        if (exits.orders.isEmpty() && !exits.changed) {
            delete(exits);
        }
    }

    /** After a trade, the room is no longer known, and brackets must get their shares first. */
    private static boolean isQuiet(PositionExits exits, int count) {
        return exits.orders.size() == count && !exits.instrument.triggers().hasTrades();
    }

    /**
     * No exit is larger than the position. The exits of brackets stand for different shares, so the same holds for
     * their sum. The suspended ones shrink first, because it is their shares that were sold.
     */
    private void shrink(PositionExits exits) {
        long position = position(exits.account, exits.instrument, exits.buy);
        if (open(exits.exposure, exits.buy) <= position) {
            return;
        }
        long excess = -position;
        for (int i = 0; i < exits.orders.size(); i++) {
            ContingentOrder exit = exits.orders.get(i);
            excess += exit.options.parentId() == 0 ? 0 : read(exits, exit).remaining;
        }
        for (int pass = 0; pass < 2; pass++) {
            int i = 0;
            while (i < exits.orders.size()) {
                ContingentOrder exit = exits.orders.get(i);
                long lots = read(exits, exit).remaining;
                long left = lots;
                if (exit.suspended == (pass == 0) && exit.options.parentId() == 0) {
                    left = Math.min(lots, position);
                } else if (exit.suspended == (pass == 0)) {
                    left = lots - Math.clamp(excess, 0, lots);
                    excess -= lots - left;
                }
                shrinkTo(exits, exit, left);
                i += left == 0 ? 0 : 1;
            }
        }
    }

    private void shrinkTo(PositionExits exits, ContingentOrder exit, long lots) {
        long by = read(exits, exit).remaining - lots;
        exits.instrument.book.budget().spend(by > 0 ? 1 : 0);
        if (lots == 0) {
            state.settlement.cancel(exit.id, exit.accountId, CancelReason.POSITION_CLOSED);
        } else if (by > 0) {
            announce(exit, by);
            exits.instrument.book.automatic().reduce(exit.id, by, terms.stopPrice);
        }
    }

    private void wakeLimit(PositionExits exits, long reached) {
        exits.instrument.triggers().suspendedLimits.get(exits.side()).remove(exits.limit);
        ContingentOrder exit = wake(exits, reached, /* byStop= */ false);
        if (exit != null) {
            resume(exits, exit);
        }
    }

    private void wakeStop(PositionExits exits, long reached) {
        ContingentOrder exit = wake(exits, reached, /* byStop= */ true);
        if (exit == null) {
            return;
        }
        setSuspended(exits, exit, false);
        if (exit.options.isOco()) {
            state.contingencies.switchLegs(exits.instrument, exit);
        } else {
            read(exits, exit);
            announce(exit, 0);
            exits.instrument.book.automatic().trigger(exit.id, terms.stopPrice, terms.price);
        }
    }

    /** Makes room for the suspended exit whose price was reached first. Returns it, or null if none is left. */
    private @Nullable ContingentOrder wake(PositionExits exits, long reached, boolean byStop) {
        exits.instrument.book.budget().spend(1);
        changed(exits);
        shrink(exits);
        ContingentOrder first = nearest(exits, byStop);
        if (first == null || key(exits, first, byStop) > reached) {
            return null;
        }
        long lots = terms.remaining;
        long room = makeRoom(exits.account, exits.instrument, exits.buy, lots, NO_ORDER);
        long left = Math.clamp(cancelOthers(exits, lots, room), 0, lots);
        shrinkTo(exits, first, left);
        return left == 0 ? null : first;
    }

    /** Cancels the orders that are no exits, newest first, until there is room for some lots. Returns the room. */
    private long cancelOthers(PositionExits exits, long lots, long roomBefore) {
        OrderRecords orders = state.orders;
        long room = roomBefore;
        for (int order = state.accounts.newestOrder(exits.account); order >= 0 && room < lots; ) {
            int older = orders.older(order);
            if (orders.exposure(order) == exits.exposure && orders.isBuy(order) == exits.buy && !isExit(order)) {
                room += state.store.openInAll(order);
                exits.instrument.book.budget().spend(1);
                state.settlement.cancel(orders.orderId(order), orders.accountId(order), CancelReason.EXIT_REACHED);
            }
            order = older;
        }
        return room;
    }

    /** Returns whether an open order is an exit. */
    boolean isExit(int order) {
        return state.orders.hasOptions(order) && state.contingent.get(order).exits != null;
    }

    private void resume(PositionExits exits, ContingentOrder exit) {
        exits.instrument.book.budget().spend(1);
        setSuspended(exits, exit, false);
        read(exits, exit);
        announce(exit, 0);
        exits.instrument.book.automatic().resume(exit.id);
    }

    private void watch(PositionExits exits) {
        PriceTriggers triggers = exits.instrument.triggers();
        watch(triggers.suspendedStops.get(exits.side()), exits.stop, /* byStop= */ true);
        watch(triggers.suspendedLimits.get(exits.side()), exits.limit, /* byStop= */ false);
    }

    private void watch(DueQueue<PositionExits.Watch> queue, PositionExits.Watch watch, boolean byStop) {
        ContingentOrder first = nearest(watch.exits, byStop);
        if (first == null) {
            queue.remove(watch);
        } else {
            queue.put(watch, key(watch.exits, first, byStop));
        }
    }

    private @Nullable ContingentOrder nearest(PositionExits exits, boolean byStop) {
        ContingentOrder first = null;
        long lowest = Long.MAX_VALUE;
        for (int i = 0; i < yieldingCount(exits) && exits.suspended > 0; i++) {
            ContingentOrder exit = exits.orders.get(i);
            long key = exit.suspended ? key(exits, exit, byStop) : Long.MAX_VALUE;
            if (key < lowest) {
                first = exit;
                lowest = key;
            }
        }
        return first;
    }

    /** A limit needs a trade beyond it. One at the limit may have filled orders that were ahead in the queue. */
    private long key(PositionExits exits, ContingentOrder exit, boolean byStop) {
        read(exits, exit);
        if (byStop) {
            return stopKey(exit);
        }
        return terms.type != OrderType.LIMIT ? Long.MAX_VALUE : (exit.buy ? -terms.price : terms.price) + 1;
    }

    /** Returns the key of the stop price of the order in {@link #terms}, as in {@link PriceTriggers}. */
    private long stopKey(ContingentOrder exit) {
        long stopPrice = stopPrice(exit);
        return stopPrice == 0 ? Long.MAX_VALUE : exit.buy ? stopPrice : -stopPrice;
    }

    private long stopPrice(ContingentOrder exit) {
        return exit.options.isOco() ? exit.options.ocoStopPrice() : terms.stopPrice;
    }

    private long room(int account, CoreInstrument instrument, boolean buy) {
        if (!buy) {
            long available = state.balances.available(state.balances.find(account, instrument.baseAssetId));
            return Math.floorDiv(available, instrument.lotBaseUnits);
        }
        int exposure = state.exposures.find(state.accounts.accountId(account), instrument.holding);
        long room = position(account, instrument, true) - (exposure == Exposures.NONE ? 0 : open(exposure, true));
        PositionExits exits = find(account, instrument, true);
        for (int i = 0; exits != null && i < exits.orders.size(); i++) {
            room += exits.orders.get(i).suspended ? read(exits, exits.orders.get(i)).remaining : 0;
        }
        return room;
    }

    private long open(int exposure, boolean buy) {
        return buy ? state.exposures.openBuy(exposure) : state.exposures.openSell(exposure);
    }

    private long yielding(@Nullable PositionExits exits, int order) {
        long lots = 0;
        for (int i = 0; exits != null && i < yieldingCount(exits); i++) {
            lots += yields(exits, exits.orders.get(i), order) ? read(exits, exits.orders.get(i)).remaining : 0;
        }
        return lots;
    }

    private int yieldingCount(PositionExits exits) {
        return state.version.since(3) ? Math.min(exits.orders.size(), MAX_ORDERS) : 0;
    }

    private boolean yields(PositionExits exits, ContingentOrder exit, int order) {
        return state.orders.find(exit.id) != order
                && exits.instrument.book.automatic().canSuspend(exit.id);
    }

    private OrderTerms read(PositionExits exits, ContingentOrder exit) {
        exits.instrument.book.find(exit.id, terms);
        return terms;
    }

    /** Describes a change of the order in {@link #terms} to the settlement. */
    private void announce(ContingentOrder exit, long fewerLots) {
        long quantity = terms.filled + terms.remaining - fewerLots;
        state.settlement.incoming().replace(terms.remaining, quantity, stopPrice(exit), /* byCore= */ true);
    }

    private static void setSuspended(PositionExits exits, ContingentOrder exit, boolean suspended) {
        exits.suspended += (suspended ? 1 : 0) - (exit.suspended ? 1 : 0);
        exit.suspended = suspended;
    }

    private void changed(PositionExits exits) {
        if (!exits.changed) {
            exits.changed = true;
            ArrayDeque<PositionExits> changed = exits.instrument.triggers().changedExits;
            if (changed.isEmpty()) {
                changedInstruments.add(exits.instrument);
                hasChanges = true;
            }
            changed.add(exits);
        }
    }

    private @Nullable PositionExits find(int account, CoreInstrument instrument, boolean buy) {
        PositionExits exits = byAsset.get(key(account, instrument.baseAssetId));
        while (exits != null && (exits.instrument.id != instrument.id || exits.buy != buy)) {
            exits = exits.next;
        }
        return exits;
    }

    private PositionExits create(CoreInstrument instrument, int order) {
        PositionExits exits = unused.isEmpty() ? new PositionExits() : unused.pop();
        exits.instrument = instrument;
        exits.account = state.orders.account(order);
        exits.exposure = state.orders.exposure(order);
        exits.buy = state.orders.isBuy(order);
        exits.stop.id = state.orders.accountId(order);
        exits.limit.id = exits.stop.id;
        PositionExits before = before(exits);
        if (before == null) {
            exits.next = byAsset.put(key(exits.account, instrument.baseAssetId), exits);
        } else {
            exits.next = before.next;
            before.next = exits;
        }
        positions++;
        return exits;
    }

    private void delete(PositionExits exits) {
        PositionExits before = before(exits);
        long key = key(exits.account, exits.instrument.baseAssetId);
        if (before != null) {
            before.next = exits.next;
        } else if (exits.next != null) {
            byAsset.put(key, exits.next);
        } else {
            byAsset.remove(key);
        }
        positions--;
        unused.push(exits);
    }

    /** Returns the last exits of the same account and asset that have a lower rank, or null. */
    private @Nullable PositionExits before(PositionExits exits) {
        PositionExits before = null;
        PositionExits at = byAsset.get(key(exits.account, exits.instrument.baseAssetId));
        while (at != null && at.rank() < exits.rank()) {
            before = at;
            at = at.next;
        }
        return before;
    }

    /** Forgets all exits, before a snapshot adds its own. */
    void clear() {
        byAsset.clear();
        changedInstruments.clear();
        positions = 0;
        hasChanges = false;
    }

    /** Call it after a snapshot has added all exits. */
    void loaded() {
        for (PositionExits first : byAsset.values()) {
            for (PositionExits exits = first; exits != null; exits = exits.next) {
                watch(exits);
            }
        }
    }

    private static long key(int account, int assetId) {
        return ((long) account << Integer.SIZE) | assetId;
    }
}
