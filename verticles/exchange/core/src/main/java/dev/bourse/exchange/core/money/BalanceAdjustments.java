package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.protocol.AdjustmentCause;
import org.jspecify.annotations.Nullable;

/** Changes balances without an order or a transfer, and tells all readers with one kind of output. Not thread-safe. */
public final class BalanceAdjustments {
    private final OutputNumbering numbering;
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final ExitPositions exitPositions;
    private final ShortPositions shortPositions;

    public BalanceAdjustments(
            OutputNumbering numbering,
            Assets assets,
            Accounts accounts,
            Balances balances,
            ExitPositions exitPositions,
            ShortPositions shortPositions) {
        this.numbering = numbering;
        this.assets = assets;
        this.accounts = accounts;
        this.balances = balances;
        this.exitPositions = exitPositions;
        this.shortPositions = shortPositions;
    }

    /**
     * Changes a balance and the sum of the account's firm, unless both changes are 0. It checks nothing. A split or a
     * dividend also changes the total of the asset. The adjustments for any other cause must add up to 0.
     *
     * @param account the address of the account
     * @param instrument null for collateral, which secures the positions in all instruments
     * @param sourceId the id of the corporate action or of the match, or 0
     */
    public void adjust(
            int account,
            int assetId,
            long availableChange,
            long heldChange,
            AdjustmentCause cause,
            @Nullable CoreInstrument instrument,
            long sourceId) {
        if (availableChange == 0 && heldChange == 0) {
            return;
        }
        int balance = balances.balance(account, assetId);
        long amount = availableChange + heldChange;
        balances.adjust(balance, availableChange, heldChange);
        balances.addToFirm(account, assetId, amount);
        if (cause != AdjustmentCause.COLLATERAL) {
            shortPositions.balanceAdjusted(account, assetId);
            changed(account, assetId);
        }
        if (cause == AdjustmentCause.SPLIT || cause == AdjustmentCause.FRACTION || cause == AdjustmentCause.DIVIDEND) {
            assets.addToTotal(assetId, amount);
        }
        numbering.send(numbering
                .begin()
                .balanceAdjusted()
                .accountId(accounts.accountId(account))
                .assetId(assetId)
                .amount(amount)
                .available(balances.available(balance))
                .held(balances.held(balance))
                .sourceId(sourceId)
                .instrumentId(instrument == null ? 0 : instrument.id)
                .cause(cause));
    }

    /** Notes that a balance has changed without an order, so that the account's exits and collateral are adjusted. */
    void changed(int account, int assetId) {
        exitPositions.changed(account, assetId);
        shortPositions.balanceChanged(account, assetId);
    }
}
