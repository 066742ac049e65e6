package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.money.BalanceAdjustments;
import dev.bourse.exchange.core.money.ShortPositions;
import dev.bourse.exchange.core.output.ShortOutputs;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.Collateral;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.ShortAccount;
import dev.bourse.exchange.core.table.ShortPosition;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.protocol.AdjustmentCause;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SetShortLimitDecoder;

/**
 * Keeps short positions and debts secured by collateral. During a command, orders and balances change as for any
 * account, and {@link ShortPositions} notes it. At its end, {@link #settle} marks positions, moves money to or from the
 * collateral, and decides who may only reduce. Nothing can spend the proceeds of a sale in between. Not thread-safe.
 *
 * <p>Only a {@link Accounts#isWatched watched} account gets here, so the orders of other accounts cost only one
 * comparison.
 */
public final class Margins {
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final Instruments instruments;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final ShortPositions positions;
    private final BalanceAdjustments balanceAdjustments;
    private final Settlement settlement;

    private final ShortOutputs outputs;

    public Margins(
            OutputNumbering numbering,
            Assets assets,
            Accounts accounts,
            Balances balances,
            Instruments instruments,
            OrderStore store,
            OrderRecords orders,
            ContingentOrders contingent,
            ShortPositions positions,
            BalanceAdjustments balanceAdjustments,
            Settlement settlement) {
        this.assets = assets;
        this.accounts = accounts;
        this.balances = balances;
        this.instruments = instruments;
        this.store = store;
        this.orders = orders;
        this.contingent = contingent;
        this.positions = positions;
        this.balanceAdjustments = balanceAdjustments;
        this.settlement = settlement;

        outputs = new ShortOutputs(numbering);
    }

    /** Sets a limit, and cancels the newest short sales that exceed it. Returns why it is rejected, or NULL_VAL. */
    public RejectReason setLimit(SetShortLimitDecoder command, CommandSubject subject) {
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
            int older = orders.older(order);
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
        if (!assets.exists(command.assetId())) {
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

    /** Settles the accounts that have changed. It can cancel their orders. */
    public void settle() {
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

    /**
     * Cancels short sales and buys that do more than cover, newest first, until the account is covered. The exits of
     * brackets stay, because they never cover more than is owed.
     */
    private void cancelUntilCovered(ShortAccount owner) {
        for (int order = accounts.newestOrder(owner.account); order >= 0 && isUncovered(owner); ) {
            int older = orders.older(order);
            if (orders.isBuy(order) ? !onlyCovers(order) && !contingent.isOfBracket(order) : isShortSale(order)) {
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
        ShortPosition position = positions.find(orders.account(order), instrument(order).baseAssetId);
        return position != null
                && positions.lots(order) == store.openInAll(order)
                && position.coverLots <= position.lots();
    }

    private boolean isShortSale(int order) {
        return !orders.isBuy(order) && positions.lots(order) != 0;
    }

    private void settle(int account, Collateral sums) {
        long available = balances.available(balances.find(account, sums.assetId));
        boolean uncovered = sums.isUncovered(available);
        long more = Math.clamp(available + sums.amount, 0, sums.required) - sums.amount;
        if (more != 0) {
            sums.amount += more;
            assert sums.amount >= 0 && sums.amount <= sums.required : "collateral is never more than is required";
            balanceAdjustments.adjust(account, sums.assetId, -more, more, AdjustmentCause.COLLATERAL, null, 0);
        }
        if (sums.changed || more != 0 || uncovered != sums.uncovered) {
            sums.changed = false;
            sums.uncovered = uncovered;
            outputs.changed(accounts.accountId(account), sums);
        }
    }

    private void cancel(int order, CancelReason reason) {
        settlement.cancel(instrument(order), order, reason);
    }

    private CoreInstrument instrument(int order) {
        return instruments.get(orders.instrumentId(order));
    }
}
