package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Credit;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.Backlog;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.DueQueue;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PositionExits;
import dev.bourse.exchange.core.table.PriceTriggers;
import dev.bourse.exchange.matching.Budget;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Keeps exit orders in line with their position. An exit is the order that a bracket has placed, or an order that may
 * only reduce. Not thread-safe.
 *
 * <p>The book must never offer a share twice, because its estimates and auctions count on each order. So an exit whose
 * shares another order needs is <em>suspended</em>: it leaves the book and holds no shares, but keeps its quantity and
 * its prices. It resumes when the shares are free again. If the market reaches one of its prices first, it takes them
 * back. Whenever the position gets smaller, so do its exits.
 *
 * <p>The <em>room</em> of a side is the part of the position that no active order would close. A suspended buy holds no
 * money either. A limit order therefore only resumes if its account can still afford it.
 *
 * <p>One order can change the positions of many accounts, so their exits are only adjusted while the budget lasts. The
 * others are <em>deferred</em> to later slices. That is safe for a suspended exit, which shrinks before it resumes.
 * Exits that are not suspended and exceed their position, alone or with other orders, are <em>uncovered</em>. They are
 * adjusted first. Until then they block the budget of their book, so that they cannot trade.
 */
public final class Exits {
    /**
     * Only this many of a position's oldest exits can be suspended, and an account cannot place more than this itself.
     */
    public static final int MAX_ORDERS = 100;

    /** The key of uncovered exits among the deferred ones. */
    public static final long UNCOVERED = Long.MIN_VALUE;

    /** So many lots that all exits give way to them. */
    static final long ALL_LOTS = Money.MAX / 2;

    private static final int NO_ORDER = -1;

    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final Backlog backlog;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ExitPositions positions;
    private final ContingentOrders contingent;
    private final Credit credit;
    private final Settlement settlement;
    private final ContingentStops stops;

    private final OrderTerms terms = new OrderTerms();
    private final IntArrayList displaced = new IntArrayList();

    public Exits(CoreTables tables, Credit credit, Settlement settlement, ContingentStops stops) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.backlog = tables.backlog;
        this.store = tables.store;
        this.orders = tables.orders;
        this.positions = tables.exitPositions;
        this.contingent = tables.contingent;
        this.credit = credit;
        this.settlement = settlement;
        this.stops = stops;
    }

    /** Keeps exits from trading if an auction has reduced their position and they have not been adjusted yet. */
    void deferUncovered(CoreInstrument instrument) {
        coverChanged(instrument, /* hasBudget= */ false);
    }

    /** Covers or defers the exits that have become uncovered outside their book, before anything can trade there. */
    void coverChanged(CoreInstrument instrument, boolean hasBudget) {
        ArrayDeque<PositionExits> changed = instrument.triggers().changedExits;
        for (int i = changed.size(); i > 0; i--) {
            PositionExits exits = changed.remove();
            changed.add(exits);
            if (hasBudget && instrument.book.budget().hasLeft() && isUncovered(exits)) {
                visit(exits);
                shrink(exits);
                cover(exits);
            }
            if (isUncovered(exits)) {
                defer(exits);
            }
        }
    }

    /** Covers all uncovered exits of the current book before an auction ends, because that cannot wait for slices. */
    public void beforePhase(CoreInstrument instrument, Phase to) {
        boolean uncrosses =
                instrument.book.phase() != Phase.CONTINUOUS && (to == Phase.CONTINUOUS || to == Phase.CLOSED);
        if (!positions.exist() || !instrument.hasTriggers() || !uncrosses) {
            return;
        }
        deferUncovered(instrument);
        while (instrument.triggers().deferredExits.firstKey() == UNCOVERED) {
            coverFirst(instrument);
        }
    }

    /** Returns the lots that an order can close: the account's short position for a buy, its long one for a sell. */
    public long position(int account, CoreInstrument instrument, boolean buy) {
        long units = balances.total(balances.find(account, instrument.baseAssetId));
        return Math.max(0, buy ? Math.ceilDiv(-units, instrument.lotBaseUnits) : units / instrument.lotBaseUnits);
    }

    /** Returns the base units that exits would release for a sell. The order is the one that changes, or -1. */
    public long releasable(int account, CoreInstrument instrument, int order) {
        return yielding(positions.find(account, instrument, false), order) * instrument.lotBaseUnits;
    }

    /** Returns the numbers of the exits that {@link #makeRoom} would suspend, in a list that is reused. */
    public IntArrayList displaced(int account, CoreInstrument instrument, boolean buy, long lots, int order) {
        displaced.clear();
        PositionExits exits = positions.find(account, instrument, buy);
        long missing = exits == null || lots <= 0 ? 0 : lots - room(account, instrument, buy);
        ContingentOrder exit = exits == null ? null : exits.oldest;
        for (int i = 0; exits != null && exit != null && i < MAX_ORDERS && missing > 0; i++, exit = exit.newerExit) {
            if (yields(exits, exit, order)) {
                missing -= exit.lots;
                displaced.addInt(orders.find(exit.id));
            }
        }
        return displaced;
    }

    /** Returns whether an order with further lots only closes what other orders leave of a position, exits aside. */
    public boolean onlyReduces(int account, CoreInstrument instrument, boolean buy, long moreLots, int order) {
        return moreLots <= room(account, instrument, buy) + yielding(positions.find(account, instrument, buy), order);
    }

    /**
     * Checks a new order that may only reduce, and decides whether it begins suspended. A stop order loses nothing by
     * being suspended, so it never displaces another exit. Returns the reason for a rejection, or NULL_VAL.
     */
    public RejectReason admit(OrderIntent order, int account, CoreInstrument instrument) {
        if (order.quantity > position(account, instrument, order.buy)) {
            return RejectReason.EXCEEDS_POSITION;
        }
        PositionExits exits = positions.find(account, instrument, order.buy);
        if (exits != null && exits.count >= MAX_ORDERS) {
            return RejectReason.MAX_EXITS;
        }
        long room = room(account, instrument, order.buy);
        if (order.quantity <= room + (order.isStop() ? 0 : yielding(exits, NO_ORDER))) {
            return RejectReason.NULL_VAL;
        }
        order.suspended = order.isStop() || (order.timeInForce.rests() && !tradesAtOnce(order, instrument.book));
        return order.suspended ? RejectReason.NULL_VAL : RejectReason.POSITION_IN_ORDERS;
    }

    /** Returns whether the new exit of a short sale begins suspended, because other buys would close its lots. */
    boolean beginsSuspended(int account, CoreInstrument instrument, long lots) {
        PositionExits exits = positions.find(account, instrument, true);
        return (exits == null || exits.count < MAX_ORDERS) && room(account, instrument, true) < lots;
    }

    /** Suspends the exit of a short sale before it grows, if other buys would close its further lots. */
    void beforeGrowth(ContingentOrder exit, long moreLots) {
        PositionExits exits = exit.exits;
        if (exits != null
                && exits.count <= MAX_ORDERS
                && room(exits.account, exits.instrument, true) < moreLots
                && yields(exits, exit, NO_ORDER)) {
            suspend(exits, exit);
        }
    }

    /** Returns why an exit cannot grow to a number of open lots, or NULL_VAL. */
    public RejectReason checkGrowth(int order, CoreInstrument instrument, long lots, long moreLots) {
        int account = orders.account(order);
        ContingentOrder exit = contingent.get(order);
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
    public boolean areInTheWay(int account, CoreInstrument instrument, boolean buy, long lots) {
        return positions.exist()
                && positions.find(account, instrument, buy) != null
                && room(account, instrument, buy) < lots;
    }

    /**
     * Suspends exits, oldest first, until there is room for further lots or none is left.
     *
     * @param order the number of the order that needs the room, or -1 for a new one
     */
    public void makeRoom(int account, CoreInstrument instrument, boolean buy, long lots, int order) {
        PositionExits exits = positions.find(account, instrument, buy);
        if (exits != null) {
            try (var _ = numbering.sideEffects()) {
                suspend(exits, lots - room(account, instrument, buy), order);
            }
        }
    }

    /** Suspends exits, oldest first, until they add up to this many lots or none is left. Returns the freed lots. */
    private long suspend(PositionExits exits, long lots, int order) {
        long freed = 0;
        ContingentOrder exit = exits.oldest;
        for (int i = 0; exit != null && i < MAX_ORDERS && freed < lots; i++, exit = exit.newerExit) {
            if (yields(exits, exit, order)) {
                freed += exit.lots;
                suspend(exits, exit);
            }
        }
        return freed;
    }

    private void suspend(PositionExits exits, ContingentOrder exit) {
        exits.instrument.book.budget().spend(1);
        exits.setSuspended(exit, true);
        read(exits, exit);
        announce(exit, 0);
        exits.instrument.book.automatic().suspend(exit.id);
    }

    /**
     * Runs the next pending step for an instrument's exits, and returns false if there is none. Each step can cause
     * trades.
     *
     * @param low the lowest price since the command began, and {@code high} the highest
     */
    boolean followNext(CoreInstrument instrument, long low, long high) {
        if (!positions.exist()) {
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
        // A trade wakes only one suspended limit order per position. Two would otherwise displace each other forever.
        triggers.clearExecutions();
        long ofBuys = trades ? Math.max(high, book.lastPrice()) : Long.MIN_VALUE;
        long ofSells = trades ? -Math.min(low, book.lastPrice()) : Long.MIN_VALUE;
        PositionExits changed = triggers.changedExits.poll();
        if (changed != null) {
            changed.changed = false;
            if (book.budget().isSpent() && hasWork(changed)) {
                defer(changed);
            } else {
                follow(changed, changed.buy ? ofBuys : ofSells);
            }
            return true;
        }
        for (int side = 0; side <= 1 && mayWake; side++) {
            long key = side == 0 ? ofBuys : ofSells;
            if (triggers.suspendedStops.get(side).firstKey() <= key) {
                wakeStop(triggers.suspendedStops.get(side).first().exits, key);
                return true;
            }
        }
        return followDeferred(instrument, ofBuys, ofSells);
    }

    private boolean followDeferred(CoreInstrument instrument, long ofBuys, long ofSells) {
        DueQueue<PositionExits.Watch> deferred = instrument.triggers().deferredExits;
        if (deferred.size() == 0 || !instrument.book.budget().hasLeft()) {
            return false;
        }
        PositionExits first = deferred.first().exits;
        if (deferred.firstKey() == UNCOVERED) {
            coverFirst(instrument);
        } else {
            follow(first, first.buy ? ofBuys : ofSells);
        }
        return true;
    }

    private boolean hasWork(PositionExits exits) {
        return exits.suspended > 0 || isUncovered(exits);
    }

    private boolean isUncovered(PositionExits exits) {
        return excess(exits) > 0
                || (exits.activeLots > 0
                        && exits.suspended < MAX_ORDERS
                        && room(exits.account, exits.instrument, exits.buy) < 0
                        && yielding(exits, NO_ORDER) > 0);
    }

    /** Returns by how many lots the exits that are not suspended exceed their position together. */
    private long excess(PositionExits exits) {
        return exits.activeLots - position(exits.account, exits.instrument, exits.buy);
    }

    /**
     * Defers exits to a later slice. Exits that are already deferred keep their turn. No price wakes deferred exits,
     * since their nearest price may have changed.
     */
    private void defer(PositionExits exits) {
        PriceTriggers triggers = exits.instrument.triggers();
        triggers.suspendedStops.get(exits.side()).remove(exits.stop);
        triggers.suspendedLimits.get(exits.side()).remove(exits.limit);
        boolean hasTurn = exits.deferred.isQueued() && exits.deferred.key != UNCOVERED;
        long turn = hasTurn ? exits.deferred.key : numbering.commandNumber;
        triggers.deferredExits.put(exits.deferred, isUncovered(exits) ? UNCOVERED : turn);
        block(exits.instrument);
        backlog.add(exits.instrument);
    }

    private static void block(CoreInstrument instrument) {
        instrument.book.budget().setBlocked(instrument.triggers().deferredExits.firstKey() == UNCOVERED);
    }

    /** Does only the work that unblocks the book, so that suspended exits cannot prolong the block. */
    private void coverFirst(CoreInstrument instrument) {
        PositionExits exits = instrument.triggers().deferredExits.first().exits;
        visit(exits);
        cover(exits);
        defer(exits);
    }

    /**
     * Suspends uncovered exits. Exits that cannot be suspended are reduced to the position, but never to make room for
     * another order.
     */
    private void cover(PositionExits exits) {
        suspend(exits, Math.max(excess(exits), -room(exits.account, exits.instrument, exits.buy)), NO_ORDER);
        ContingentOrder exit = exits.oldest;
        for (int i = 0; exit != null && i <= MAX_ORDERS && excess(exits) > 0; i++) {
            ContingentOrder next = exit.newerExit;
            if (!exit.suspended) {
                shrinkTo(exits, exit, Math.max(0, exit.lots - excess(exits)));
            }
            exit = next;
        }
    }

    /** Charges the budget for visiting the exits that can be suspended. */
    private void visit(PositionExits exits) {
        pay(exits.instrument, Math.min(exits.count, MAX_ORDERS));
    }

    private void pay(CoreInstrument instrument, int steps) {
        store.step(steps);
        instrument.book.budget().spend(steps / Budget.STEPS_PER_COST);
    }

    /** Adjusts the exits of a position. Each change marks the position again, so remaining work is done next round. */
    private void follow(PositionExits exits, long reachedStop) {
        if (exits.deferred.isQueued()) {
            exits.instrument.triggers().deferredExits.remove(exits.deferred);
            block(exits.instrument);
        }
        if (hasWork(exits)) {
            visit(exits);
            shrink(exits);
            cover(exits);
            // Limits come first, since a stop loses nothing while it is suspended.
            resumeAll(exits, /* limits= */ true, reachedStop);
            resumeAll(exits, /* limits= */ false, reachedStop);
        }
        watch(exits);
        if (exits.count == 0 && !exits.changed) {
            positions.delete(exits);
        }
    }

    private void resumeAll(PositionExits exits, boolean limits, long reachedStop) {
        long room = exits.suspended == 0 ? 0 : room(exits.account, exits.instrument, exits.buy);
        ContingentOrder exit = exits.oldest;
        for (int i = 0; exit != null && i < MAX_ORDERS && room > 0 && isQuiet(exits); i++, exit = exit.newerExit) {
            if (exit.suspended
                    && exit.lots <= room
                    && (read(exits, exit).type == OrderType.LIMIT) == limits
                    && stopKey(exit) > reachedStop
                    && isAffordable(exits, exit)) {
                room -= exit.lots;
                resume(exits, exit);
            }
        }
    }

    /**
     * Returns whether no trade is pending. After a trade, the room is unknown, and brackets must get their shares
     * first.
     */
    private static boolean isQuiet(PositionExits exits) {
        return !exits.instrument.triggers().hasTrades();
    }

    /**
     * Reduces each exit to at most the position. The exits of brackets stand for different shares, so their sum must
     * fit too. Suspended exits shrink first, because it is their shares that were sold.
     */
    private void shrink(PositionExits exits) {
        long position = position(exits.account, exits.instrument, exits.buy);
        for (int pass = 0; pass < 2 && exits.activeLots + exits.suspendedLots > position; pass++) {
            ContingentOrder exit = exits.oldest;
            for (int i = 0; exit != null && i < MAX_ORDERS; i++) {
                ContingentOrder next = exit.newerExit;
                long excess = (exit.options.parentId() == 0 ? exit.lots : exits.bracketLots) - position;
                if (exit.suspended == (pass == 0) && excess > 0) {
                    shrinkTo(exits, exit, Math.max(0, exit.lots - excess));
                }
                exit = next;
            }
        }
    }

    private void shrinkTo(PositionExits exits, ContingentOrder exit, long lots) {
        assert lots >= 0 && lots <= exit.lots : "an exit that follows its position never grows";
        long by = read(exits, exit).remaining - lots;
        exits.instrument.book.budget().spend(by > 0 ? 1 : 0);
        if (lots == 0) {
            settlement.cancel(exits.instrument, orders.find(exit.id), CancelReason.POSITION_CLOSED);
        } else if (by > 0) {
            announce(exit, by);
            exits.instrument.book.automatic().reduce(exit.id, by, terms.stopPrice);
        }
    }

    private void wakeLimit(PositionExits exits, long reached) {
        exits.instrument.triggers().suspendedLimits.get(exits.side()).remove(exits.limit);
        ContingentOrder exit = wake(exits, reached, /* byStop= */ false);
        if (exit == null) {
            return;
        }
        read(exits, exit);
        if (isAffordable(exits, exit)) {
            resume(exits, exit);
        } else {
            settlement.cancel(exits.instrument, orders.find(exit.id), CancelReason.INSUFFICIENT_MARGIN);
        }
    }

    private void wakeStop(PositionExits exits, long reached) {
        ContingentOrder exit = wake(exits, reached, /* byStop= */ true);
        if (exit == null) {
            return;
        }
        exits.setSuspended(exit, false);
        if (exit.options.isOco()) {
            stops.switchLegs(exits.instrument, exit);
        } else {
            read(exits, exit);
            announce(exit, 0);
            exits.instrument.book.automatic().trigger(exit.id, terms.stopPrice, terms.price);
        }
    }

    /** Makes room for the suspended exit whose price was reached first. Returns it, or null if none is left. */
    private @Nullable ContingentOrder wake(PositionExits exits, long reached, boolean byStop) {
        exits.instrument.book.budget().spend(1);
        positions.changed(exits);
        visit(exits);
        shrink(exits);
        ContingentOrder first = nearest(exits, byStop);
        if (first == null || key(exits, first, byStop) > reached) {
            return null;
        }
        long lots = terms.remaining;
        long room = room(exits.account, exits.instrument, exits.buy);
        room += suspend(exits, lots - room, NO_ORDER);
        room += cancelOthers(exits, lots - room);
        if (room < lots && lotsOfOthers(exits) > 0) {
            return null;
        }
        long left = Math.clamp(room, 0, lots);
        shrinkTo(exits, first, left);
        return left == 0 ? null : first;
    }

    /**
     * Cancels orders other than exits, newest first, until they add up to this many lots. Returns the freed lots. Only
     * the first {@link #MAX_ORDERS} may overdraw the budget.
     */
    private long cancelOthers(PositionExits exits, long lots) {
        Budget budget = exits.instrument.book.budget();
        long wanted = Math.min(lots, lotsOfOthers(exits));
        long freed = 0;
        int steps = 0;
        int cancelled = 0;
        int order = accounts.newestOrder(exits.account);
        for (; order >= 0 && freed < wanted && (cancelled < MAX_ORDERS || budget.hasLeft()); steps++) {
            int older = orders.older(order);
            if (orders.exposure(order) == exits.exposure
                    && orders.isBuy(order) == exits.buy
                    && !contingent.isExit(order)) {
                freed += store.openInAll(order);
                cancelled++;
                budget.spend(1);
                settlement.cancel(exits.instrument, order, CancelReason.EXIT_REACHED);
            }
            order = older;
        }
        pay(exits.instrument, steps);
        return freed;
    }

    /** Returns the open lots of the account's orders on the same side that are not exits. */
    private long lotsOfOthers(PositionExits exits) {
        return open(exits.exposure, exits.buy) - exits.activeLots - exits.suspendedLots;
    }

    /** Returns whether an account can afford the limit order in {@link #terms}. A stop is checked when it triggers. */
    private boolean isAffordable(PositionExits exits, ContingentOrder exit) {
        if (terms.type != OrderType.LIMIT || !accounts.isBorrower(exits.account)) {
            return true;
        }
        exits.instrument.book.budget().spend(accounts.openOrders(exits.account) / Budget.STEPS_PER_COST);
        int order = orders.find(exit.id);
        return credit.worstPrice(exits.account, exits.instrument, exit.buy, order, exit.lots, terms.price)
                == terms.price;
    }

    private void resume(PositionExits exits, ContingentOrder exit) {
        assert exit.suspended : "only a suspended exit resumes";
        exits.instrument.book.budget().spend(1);
        exits.setSuspended(exit, false);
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
        ContingentOrder exit = exits.suspended == 0 ? null : exits.oldest;
        for (int i = 0; exit != null && i < MAX_ORDERS; i++, exit = exit.newerExit) {
            long key = exit.suspended ? key(exits, exit, byStop) : Long.MAX_VALUE;
            if (key < lowest) {
                first = exit;
                lowest = key;
            }
        }
        return first;
    }

    /**
     * A limit order wakes only for a trade beyond its limit. A trade at the limit may have filled orders ahead of it.
     */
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
            long available = balances.available(balances.find(account, instrument.baseAssetId));
            return Math.floorDiv(available, instrument.lotBaseUnits);
        }
        int exposure = exposures.find(accounts.accountId(account), instrument.holding);
        long room = position(account, instrument, true) - (exposure == Exposures.NONE ? 0 : open(exposure, true));
        PositionExits exits = positions.find(account, instrument, true);
        return exits == null ? room : room + exits.suspendedLots;
    }

    private long open(int exposure, boolean buy) {
        return buy ? exposures.openBuy(exposure) : exposures.openSell(exposure);
    }

    private long yielding(@Nullable PositionExits exits, int order) {
        long lots = 0;
        ContingentOrder exit = exits == null ? null : exits.oldest;
        for (int i = 0; exits != null && exit != null && i < MAX_ORDERS; i++, exit = exit.newerExit) {
            lots += yields(exits, exit, order) ? exit.lots : 0;
        }
        return lots;
    }

    private boolean yields(PositionExits exits, ContingentOrder exit, int order) {
        return orders.find(exit.id) != order
                && exits.instrument.book.automatic().canSuspend(exit.id);
    }

    private OrderTerms read(PositionExits exits, ContingentOrder exit) {
        exits.instrument.book.find(exit.id, terms);
        return terms;
    }

    /** Describes a change of the order in {@link #terms} to the settlement. */
    private void announce(ContingentOrder exit, long fewerLots) {
        settlement.incoming().changeByCore(terms, -fewerLots, stopPrice(exit));
    }

    /** Saves or loads which exits are deferred. */
    public void transfer(Snapshot snapshot) {
        Map<Long, Long> turns = new TreeMap<>();
        positions.forEach(exits -> {
            if (exits.deferred.isQueued()) {
                turns.put(Objects.requireNonNull(exits.oldest).id, exits.deferred.key);
            }
        });
        snapshot.values("deferred exits", turns, long.class, long.class);
        if (snapshot.isLoading()) {
            positions.forEach(exits -> loaded(exits, turns.get(Objects.requireNonNull(exits.oldest).id)));
        }
    }

    private void loaded(PositionExits exits, @Nullable Long turn) {
        for (ContingentOrder exit = exits.oldest; exit != null; exit = exit.newerExit) {
            exits.setLots(exit, read(exits, exit).remaining);
        }
        if (turn == null) {
            watch(exits);
        } else {
            exits.instrument.triggers().deferredExits.put(exits.deferred, turn);
            block(exits.instrument);
        }
    }
}
