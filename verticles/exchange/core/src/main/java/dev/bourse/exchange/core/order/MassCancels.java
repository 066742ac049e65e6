package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.output.AccountOutputs;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Expiries;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.OrderVisitor;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.CancelAllOfAccountDecoder;
import dev.bourse.exchange.protocol.CancelAllOfInstrumentDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetKillSwitchDecoder;
import dev.bourse.exchange.protocol.Sides;
import dev.bourse.exchange.risk.Exposures;
import org.agrona.collections.IntArrayList;

/**
 * Cancels many orders at once: those of an account, a firm or an instrument, expired orders, and DAY orders at the end
 * of the day. Not thread-safe.
 */
public final class MassCancels {
    private static final int ANY_INSTRUMENT = CancelAllOfAccountDecoder.instrumentIdNullValue();

    private final Accounts accounts;
    private final Exposures exposures;
    private final Instruments instruments;
    private final OrderStore store;
    private final OrderRecords orders;
    private final Expiries expiries;
    private final ContingentOrders contingent;
    private final Settlement settlement;

    private final AccountOutputs outputs;
    private final IntArrayList overdue = new IntArrayList();
    private final OrderVisitor findOverdue = this::noteIfOverdue;

    public MassCancels(CoreTables tables, Settlement settlement) {
        this.accounts = tables.accounts;
        this.exposures = tables.exposures;
        this.instruments = tables.instruments;
        this.store = tables.store;
        this.orders = tables.orders;
        this.expiries = tables.expiries;
        this.contingent = tables.contingent;
        this.settlement = settlement;
        outputs = new AccountOutputs(tables.numbering);
    }

    /** Cancels the orders of an account or a firm. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason ofAccount(CancelAllOfAccountDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        int instrumentId = command.instrumentId();
        subject.set(accountId, instrumentId == ANY_INSTRUMENT ? 0 : instrumentId, 0);
        if (command.sidesRaw() > Sides.SELL.value()) {
            return RejectReason.MALFORMED;
        }

        int account = accounts.find(accountId);
        RejectReason reason = accounts.checkOpen(account);
        if (reason == RejectReason.NULL_VAL
                && instrumentId != ANY_INSTRUMENT
                && instruments.find(instrumentId) == null) {
            reason = RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (reason == RejectReason.NULL_VAL) {
            long cancelled = cancel(account, instrumentId, command.sides(), CancelReason.ACCOUNT);
            outputs.allCancelled(accountId, subject.instrumentId, command.sides(), cancelled, CancelReason.ACCOUNT);
        }
        return reason;
    }

    /** Cancels the orders of an instrument. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason ofInstrument(CancelAllOfInstrumentDecoder command, CommandSubject subject) {
        subject.set(0, command.instrumentId(), 0);
        if (command.sidesRaw() > Sides.SELL.value()) {
            return RejectReason.MALFORMED;
        }

        CoreInstrument instrument = instruments.find(command.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        OrderBook book = settlement.book(instrument);
        Sides sides = command.sides();
        int cancelled =
                sides == Sides.BOTH ? book.cancelAll() : book.cancelSide(sides == Sides.BUY ? Side.BUY : Side.SELL);
        outputs.allCancelled(0, instrument.id, sides, cancelled, CancelReason.INSTRUMENT);
        return RejectReason.NULL_VAL;
    }

    /** Sets a kill switch, which cancels all orders. Returns the reason for a rejection, or NULL_VAL. */
    public RejectReason setKillSwitch(SetKillSwitchDecoder command, CommandSubject subject) {
        int accountId = command.accountId();
        subject.set(accountId, 0, 0);
        if (command.engagedRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        int account = accounts.find(accountId);
        RejectReason reason =
                accountId == Accounts.EXCHANGE ? RejectReason.UNKNOWN_ACCOUNT : accounts.checkOpen(account);
        if (reason == RejectReason.NULL_VAL) {
            boolean engaged = command.engaged() == Flag.YES;
            accounts.setKilled(account, engaged);
            outputs.killSwitchSet(accountId, engaged);
            if (engaged) {
                long cancelled = cancel(account, ANY_INSTRUMENT, Sides.BOTH, CancelReason.KILL_SWITCH);
                outputs.allCancelled(accountId, 0, cancelled, CancelReason.KILL_SWITCH);
            }
        }
        return reason;
    }

    /** Cancels all orders of an account whose timer has expired. */
    void ofDeadMansSwitch(int accountId) {
        CancelReason reason = CancelReason.DEAD_MANS_SWITCH;
        long cancelled = cancel(accounts.find(accountId), ANY_INSTRUMENT, Sides.BOTH, reason);
        outputs.allCancelled(accountId, 0, cancelled, reason);
    }

    /** Cancels the orders of a connection whose timer has expired. */
    void ofConnection(int accountId, long connectionId) {
        long cancelled = disconnect(accounts.find(accountId), connectionId);
        outputs.allCancelled(accountId, 0, cancelled, CancelReason.DISCONNECTED);
    }

    /**
     * Cancels the orders that expire at or before a time, earliest first. One that counts in the indicative price of an
     * auction stays until {@link #expireOverdue}, so that no expiry can be timed to miss the auction by a moment.
     */
    public void expire(long until) {
        while (expiries.first() <= until) {
            int order = orders.find(expiries.pop());
            if (order < 0) {
                continue;
            }
            CoreInstrument instrument = instruments.get(orders.instrumentId(order));
            if (instrument.book.couldFillInAuction(orders.orderId(order))) {
                expiries.markOverdue(order);
                instrument.hasOverdueOrders = true;
            } else {
                cancel(order, CancelReason.EXPIRED);
            }
        }
    }

    /** Cancels the orders that an auction has kept beyond their expiry time. */
    public void expireOverdue(CoreInstrument instrument) {
        instrument.hasOverdueOrders = false;
        overdue.clear();
        for (int side = 0; side <= 1; side++) {
            instrument.book.visitOrders(Side.of(side), findOverdue);
            instrument.book.visitWaiting(Side.of(side), findOverdue);
        }
        for (int i = 0; i < overdue.size(); i++) {
            cancel(overdue.getInt(i), CancelReason.EXPIRED);
        }
    }

    private void noteIfOverdue(OrderImage order) {
        if (expiries.isOverdue(order.user)) {
            overdue.addInt(order.user);
        }
    }

    /**
     * Cancels the DAY orders of a market, resets its daily volumes, and moves its price bands to the market prices.
     * Returns the number of cancelled orders.
     */
    public long endDay(int marketId) {
        long ended = 0;
        for (int order = 0; order < orders.end(); order++) {
            store.step();
            if (orders.isOpen(order) && orders.hasFlag(order, OrderRecords.DAY) && endsToday(order, marketId)) {
                cancel(order, CancelReason.END_OF_DAY);
                ended++;
            }
        }
        exposures.endDay(instruments.holdingsOf(marketId));
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            if (instrument.marketId == marketId) {
                ended += settlement.book(instrument).endDay();
                instrument.book.guard().moveReferenceToMarket();
            }
        }
        return ended;
    }

    private boolean endsToday(int order, int marketId) {
        CoreInstrument instrument = instruments.get(orders.instrumentId(order));
        return instrument.marketId == marketId && !instrument.book.isForNextDay(orders.orderId(order));
    }

    /** The search stops once no matching order is left, so a repeated command costs nothing. */
    private long cancel(int account, int instrumentId, Sides sides, CancelReason reason) {
        long cancelled = 0;
        if (accounts.isFirm(account)) {
            for (int next = accounts.nextOfFirm(account);
                    next != Ledger.NONE && hasOrders(account, instrumentId, sides);
                    next = accounts.nextOfFirm(next)) {
                store.step();
                cancelled += cancel(next, instrumentId, sides, reason);
            }
            return cancelled;
        }
        int order = hasOrders(account, instrumentId, sides) ? accounts.newestOrder(account) : -1;
        // There is no counter for one side's orders across all instruments, so this search stops where the previous one
        // began.
        long searched = order >= 0 && instrumentId == ANY_INSTRUMENT && sides != Sides.BOTH
                ? orders.markSearched(order, sides == Sides.BUY)
                : 0;
        while (order >= 0 && orders.orderId(order) > searched) {
            int older = orders.older(order);
            if ((instrumentId == ANY_INSTRUMENT || orders.instrumentId(order) == instrumentId)
                    && sides != (orders.isBuy(order) ? Sides.SELL : Sides.BUY)) {
                cancel(order, reason);
                cancelled++;
                older = hasOrders(account, instrumentId, sides) ? older : -1;
            }
            order = older;
        }
        return cancelled;
    }

    private boolean hasOrders(int account, int instrumentId, Sides sides) {
        if (instrumentId == ANY_INSTRUMENT) {
            return accounts.openOrders(account) > 0;
        }
        int exposure = exposures.find(accounts.accountId(account), instruments.get(instrumentId).holding);
        return (sides != Sides.SELL && exposures.openBuy(exposure) != 0)
                || (sides != Sides.BUY && exposures.openSell(exposure) != 0);
    }

    private void cancel(int order, CancelReason reason) {
        settlement.cancel(instruments.get(orders.instrumentId(order)), order, reason);
    }

    private long disconnect(int account, long connectionId) {
        long cancelled = 0;
        ContingentOrder next = contingent.newestOf(account, connectionId);
        while (next != null) {
            store.step();
            int order = orders.find(next.id);
            int owner = orders.account(order);
            boolean belongs = next.options.connectionId() == connectionId
                    && (owner == account || accounts.firm(owner) == account);
            next = next.older;
            if (belongs) {
                cancel(order, CancelReason.DISCONNECTED);
                cancelled++;
            }
        }
        return cancelled;
    }
}
