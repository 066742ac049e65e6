package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.protocol.AdjustmentCause;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetShortLimitDecoder;
import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what accounts owe secured. During a command, orders and balances change as for any account, and
 * {@link ShortPositions} notes it. At its end, {@link #settle} marks positions, moves money to or from the collateral,
 * and decides who may only reduce. Nothing can spend the proceeds of a sale in between. Not thread-safe.
 *
 * <p>Only a {@link Accounts#isWatched watched} account gets here, so the orders of others pay for one comparison.
 */
final class Shorts {

    private final CoreState state;
    private final Accounts accounts;
    private final Balances balances;
    private final ShortPositions positions;
    private final ShortOutputs outputs;

    Shorts(CoreState state) {
        this.state = state;
        accounts = state.accounts;
        balances = state.balances;
        positions = state.shortPositions;
        outputs = new ShortOutputs(state.numbering);
    }

    /** Sets a limit, and cancels the newest short sales that exceed it. Returns why it is rejected, or NULL_VAL. */
    RejectReason setLimit(SetShortLimitDecoder command, CommandSubject subject) {
        subject.set(command.accountId(), 0, 0);
        int account = accounts.find(subject.accountId);
        RejectReason reason = checkLimit(account, command);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        Collateral sums = positions.ownerOrAdd(account).findOrAdd(command.assetId());
        long before = sums.limit;
        sums.limit = command.maxShortValue();
        outputs.limitSet(subject.accountId, sums, before);
        for (int order = accounts.newestOrder(account); order >= 0 && exceedsLimit(sums); ) {
            int older = state.orders.older(order);
            if (isShortSale(order) && instrument(order).quoteAssetId == sums.assetId) {
                cancel(order, CancelReason.SHORT_LIMIT);
            }
            order = older;
        }
        return RejectReason.NULL_VAL;
    }

    private RejectReason checkLimit(int account, SetShortLimitDecoder command) {
        RejectReason reason = command.accountId() == Accounts.EXCHANGE
                ? RejectReason.UNKNOWN_ACCOUNT
                : accounts.checkDeposit(account);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (accounts.isBlock(account)) {
            return RejectReason.ACCOUNT_IS_BLOCK;
        }
        if (!state.assets.exists(command.assetId())) {
            return RejectReason.UNKNOWN_ASSET;
        }
        boolean valid = command.maxShortValue() >= 0
                && command.maxShortValue() <= ShortPositions.MAX_VALUE
                && positions.find(account, command.assetId()) == null;
        return valid ? RejectReason.NULL_VAL : RejectReason.INVALID_SHORT_LIMIT;
    }

    private static boolean exceedsLimit(Collateral sums) {
        return sums.limit == 0 || (sums.orderValue > 0 && sums.shortValue + sums.orderValue > sums.limit);
    }

    /** Returns the limit of an account in the currency of an instrument. */
    long limit(int account, CoreInstrument instrument) {
        Collateral sums = positions.collateral(account, instrument.quoteAssetId);
        return sums == null ? 0 : sums.limit;
    }

    /** Returns whether an account has a short position or a debt. Its open orders do not count. */
    boolean owes(int account) {
        ShortAccount owner = positions.owner(account);
        return owner != null && owner.collaterals.stream().anyMatch(sums -> sums.shortValue > 0 || sums.uncovered);
    }

    /** Call it after a transfer or an allocation has changed an available balance. */
    void transferred(int account, int assetId) {
        state.exits.changed(account, assetId);
        if (accounts.isWatched(account)) {
            ShortPosition position = positions.find(account, assetId);
            if (position != null) {
                positions.changed(position);
            }
            positions.changed(positions.ownerOrAdd(account));
        }
    }

    /**
     * Call it after a corporate action or a cancelled trade has changed a balance, which may now be below zero. Shares
     * that are missing become a short position, whatever the account's limit, and money becomes a debt.
     */
    void adjusted(int account, int assetId) {
        ShortPosition position = positions.find(account, assetId);
        if (position == null
                && accounts.accountId(account) != Accounts.EXCHANGE
                && balances.available(balances.find(account, assetId)) < 0) {
            accounts.setWatched(account, true);
            CoreInstrument instrument = positions.collateral(account, assetId) == null ? instrumentOf(assetId) : null;
            if (instrument == null) {
                positions.ownerOrAdd(account).findOrAdd(assetId).changed = true;
            } else {
                position = positions.add(account, instrument);
                position.collateral.changed = true;
            }
        }
        if (position != null) {
            position.adjusted = true;
        }
        transferred(account, assetId);
    }

    /** Call it if a corporate action changes the prices or the orders of an instrument. */
    void adjusted(CoreInstrument instrument) {
        for (int i = 0; i < instrument.shorts.size(); i++) {
            instrument.shorts.get(i).adjusted = true;
            positions.changed(instrument.shorts.get(i));
        }
    }

    /** Call it when an instrument closes, or its day ends without a close. */
    void closed(CoreInstrument instrument) {
        for (int i = 0; i < instrument.shorts.size(); i++) {
            state.store.step();
            instrument.shorts.get(i).markDue = true;
            positions.changed(instrument.shorts.get(i));
        }
    }

    /** Returns the first instrument that trades an asset, if possible a listed one, or null if the asset is money. */
    private @Nullable CoreInstrument instrumentOf(int assetId) {
        CoreInstrument found = null;
        for (int i = 0; i < state.instruments.count(); i++) {
            CoreInstrument instrument = state.instruments.at(i);
            if (instrument.quoteAssetId == assetId) {
                return null;
            }
            if (instrument.baseAssetId == assetId && (found == null || (found.delisted && !instrument.delisted))) {
                found = instrument;
            }
        }
        return found;
    }

    /** Settles the accounts that have changed. Call it when no book is at work, and before the next check of funds. */
    void settle() {
        if (positions.hasChanges) {
            settleAll();
        }
    }

    private void settleAll() {
        while (!positions.changedAccounts.isEmpty()) {
            ShortAccount owner = positions.changedAccounts.remove();
            settlePositions();
            if (!accounts.isReduceOnly(owner.account)) {
                cancelUntilCovered(owner);
                settlePositions();
            }
            boolean reduceOnly = false;
            for (int i = 0; i < owner.collaterals.size(); i++) {
                settle(owner.account, owner.collaterals.get(i));
                reduceOnly |= owner.collaterals.get(i).uncovered;
            }
            accounts.setReduceOnly(owner.account, reduceOnly);
            accounts.setWatched(owner.account, reduceOnly || owner.positions > 0);
            owner.changed = false;
        }
        positions.hasChanges = false;
    }

    private void settlePositions() {
        while (!positions.changedPositions.isEmpty()) {
            ShortPosition position = positions.changedPositions.remove();
            if (position.adjusted) {
                positions.recount(position);
            }
            positions.follow(position, 0);
            long price = position.instrument.book.guard().market();
            if ((position.markDue || position.adjusted) && position.units > 0 && price != OrderBook.NO_PRICE) {
                long before = position.value;
                positions.mark(position, price);
                outputs.marked(accounts.accountId(position.owner.account), position, price, before);
            }
            position.changed = false;
            position.markDue = false;
            position.adjusted = false;
            if (position.isEmpty()) {
                positions.remove(position);
            }
        }
    }

    /** So an account that may only reduce has no other orders. The exits of brackets never cover more than is owed. */
    private void cancelUntilCovered(ShortAccount owner) {
        for (int order = accounts.newestOrder(owner.account); order >= 0 && isUncovered(owner); ) {
            int older = state.orders.older(order);
            if (state.orders.isBuy(order)
                    ? !onlyCovers(order) && !state.contingent.isOfBracket(order)
                    : isShortSale(order)) {
                cancel(order, CancelReason.REDUCE_ONLY);
            }
            order = older;
        }
    }

    private boolean isUncovered(ShortAccount owner) {
        for (int i = 0; i < owner.collaterals.size(); i++) {
            Collateral sums = owner.collaterals.get(i);
            if (sums.isUncovered(balances.available(balances.find(owner.account, sums.assetId)))) {
                return true;
            }
        }
        return false;
    }

    private boolean onlyCovers(int order) {
        ShortPosition position = positions.find(state.orders.account(order), instrument(order).baseAssetId);
        return position != null
                && positions.lots(order) == state.store.openInAll(order)
                && position.coverLots <= position.lots();
    }

    private boolean isShortSale(int order) {
        return !state.orders.isBuy(order) && positions.lots(order) != 0;
    }

    private void settle(int account, Collateral sums) {
        long available = balances.available(balances.find(account, sums.assetId));
        boolean uncovered = sums.isUncovered(available);
        long more = Math.clamp(available + sums.amount, 0, sums.required) - sums.amount;
        if (more != 0) {
            sums.amount += more;
            state.balanceAdjustments.adjust(account, sums.assetId, -more, more, AdjustmentCause.COLLATERAL, null, 0);
        }
        if (sums.changed || more != 0 || uncovered != sums.uncovered) {
            sums.changed = false;
            sums.uncovered = uncovered;
            outputs.changed(accounts.accountId(account), sums);
        }
    }

    private void cancel(int order, CancelReason reason) {
        CoreInstrument instrument = instrument(order);
        state.settlement.begin(instrument, reason);
        instrument.book.cancel(state.orders.orderId(order), state.orders.accountId(order));
    }

    private CoreInstrument instrument(int order) {
        return state.instruments.get(state.orders.instrumentId(order));
    }

    void visit(ExchangeStateVisitor visitor) {
        for (ShortAccount owner : positions.owners()) {
            for (Collateral of : owner.collaterals) {
                visitor.collateral(
                        accounts.accountId(owner.account),
                        of.assetId,
                        new ExchangeCollateral(
                                of.limit, of.shortValue, of.orderValue, of.required, of.amount, of.uncovered));
            }
        }
    }
}
