package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.FirmRisk;
import dev.bourse.exchange.core.money.ShortPositions;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.table.Collateral;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.ShortPosition;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.protocol.RejectReason;

/**
 * Admits short sales, and the buys of accounts that owe something. Each check takes the number of the order that is
 * replaced, or -1 for a new one, and returns the reason for a rejection, or NULL_VAL. The state does not change. Not
 * thread-safe.
 */
public final class ShortAdmission {
    /** Maximum base units that an account owes and offers, so that all accounts together stay below 2^62. */
    private static final long MAX_UNITS = (1L << 40) - 1;

    private final Accounts accounts;
    private final Balances balances;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ShortPositions positions;
    private final FirmRisk firmRisk;
    private final Exits exits;

    private long collateral;

    public ShortAdmission(
            Accounts accounts,
            Balances balances,
            OrderStore store,
            OrderRecords orders,
            ShortPositions positions,
            FirmRisk firmRisk,
            Exits exits) {
        this.accounts = accounts;
        this.balances = balances;
        this.store = store;
        this.orders = orders;
        this.positions = positions;
        this.firmRisk = firmRisk;
        this.exits = exits;
    }

    /** Returns the additional collateral needed by the last short sale that passed its check. */
    long collateral() {
        return collateral;
    }

    /**
     * Checks a short sale.
     *
     * @param lots open quantity
     * @param value the result of {@link ShortPositions#saleValue}
     */
    RejectReason checkSale(int account, CoreInstrument instrument, int order, long lots, long value) {

        Collateral sums = positions.collateral(account, instrument.quoteAssetId);
        ShortPosition position = positions.find(account, instrument.baseAssetId);
        if (accounts.isReduceOnly(account)) {
            return RejectReason.REDUCE_ONLY;
        }
        // An account cannot sell short an asset in which it keeps collateral.
        if (sums == null || sums.limit == 0 || positions.collateral(account, instrument.baseAssetId) != null) {
            return RejectReason.SHORT_SALES_NOT_ALLOWED;
        }
        if (position != null && position.instrument.id != instrument.id) {
            return RejectReason.SHORT_IN_OTHER_INSTRUMENT;
        }
        if (value == 0) {
            return RejectReason.SHORT_SALE_NEEDS_PRICE;
        }
        long moreLots = lots - positions.lots(order);
        long moreUnits = moreLots * instrument.lotBaseUnits;
        long moreValue = value - positions.amount(order);
        long released = moreLots > 0 ? exits.releasable(account, instrument, order) : 0;
        long available = available(account, instrument.baseAssetId) + released - moreUnits;
        if (value == Money.OVERFLOW
                || moreValue > ShortPositions.MAX_VALUE - sums.saleValue
                || (moreLots > 0 && available < -MAX_UNITS)) {
            return RejectReason.VALUE_OVERFLOW;
        }
        RejectReason reason = moreLots > 0 ? checkPosition(account, instrument, moreLots) : RejectReason.NULL_VAL;
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        return position == null
                ? checkCollateral(account, sums, 0, ShortPosition.orderValue(value, moreUnits, available))
                : checkCollateral(
                        account,
                        sums,
                        position.countedOrderValue,
                        ShortPosition.orderValue(
                                position.saleValue + moreValue,
                                ShortPositions.saleUnits(position) + moreUnits,
                                available));
    }

    private RejectReason checkPosition(int account, CoreInstrument instrument, long moreLots) {
        RejectReason reason = firmRisk.checkShortPosition(account, instrument, moreLots);
        int firm = accounts.firm(account);
        return reason == RejectReason.NULL_VAL && firm != Ledger.NONE
                ? firmRisk.checkShortPosition(firm, instrument, moreLots)
                : reason;
    }

    private RejectReason checkCollateral(int account, Collateral sums, long orderValueBefore, long orderValue) {
        collateral = ShortPosition.margin(orderValue) - ShortPosition.margin(orderValueBefore);
        if (orderValue <= orderValueBefore) {
            return RejectReason.NULL_VAL;
        }
        if (sums.shortValue + sums.orderValue + orderValue - orderValueBefore > sums.limit) {
            return RejectReason.MAX_SHORT_VALUE;
        }
        return sums.required + collateral <= sums.amount + available(account, sums.assetId)
                ? RejectReason.NULL_VAL
                : RejectReason.INSUFFICIENT_COLLATERAL;
    }

    /**
     * Checks a buy of an account that owes something.
     *
     * @param lots open quantity
     * @param held what the order must hold for it
     */
    RejectReason checkBuy(int account, CoreInstrument instrument, int order, long lots, long held) {

        ShortPosition position = positions.find(account, instrument.baseAssetId);
        long covered = position == null ? 0 : positions.coveredBy(position, instrument, order, lots);
        long moreHeld = held - (order < 0 ? 0 : orders.held(order));
        if (order >= 0 && moreHeld <= 0 && lots <= store.openInAll(order)) {
            return RejectReason.NULL_VAL;
        }
        if (covered < lots && accounts.isReduceOnly(account)) {
            return RejectReason.REDUCE_ONLY;
        }
        long ofCollateral = position == null
                ? 0
                : Math.clamp(
                        ShortPositions.credit(position, covered, lots, held) - positions.amount(order),
                        0,
                        position.collateral.forBuys());
        return moreHeld <= 0 || moreHeld - ofCollateral <= available(account, instrument.quoteAssetId)
                ? RejectReason.NULL_VAL
                : RejectReason.INSUFFICIENT_FUNDS;
    }

    /** Returns whether a buy is the only one for a short position, and covers all of it. */
    boolean coversAll(int account, CoreInstrument instrument, int order, long lots) {
        ShortPosition position = positions.find(account, instrument.baseAssetId);
        return position != null
                && lots == position.lots()
                && lots == positions.coveredBy(position, instrument, order, lots);
    }

    private long available(int account, int assetId) {
        return balances.available(balances.find(account, assetId));
    }
}
