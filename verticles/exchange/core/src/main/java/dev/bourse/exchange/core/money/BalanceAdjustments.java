package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.protocol.AdjustmentCause;

/** Changes balances without an order or a transfer, and tells all readers with one kind of output. Not thread-safe. */
public final class BalanceAdjustments {
    private final OutputNumbering numbering;
    private final Assets assets;
    private final Accounts accounts;
    private final Balances balances;
    private final ExitPositions exitPositions;
    private final Credit credit;

    public BalanceAdjustments(CoreTables tables, Credit credit) {
        this.numbering = tables.numbering;
        this.assets = tables.assets;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exitPositions = tables.exitPositions;
        this.credit = credit;
    }

    /**
     * Changes a balance and the sum of the account's firm, unless the amount is 0. It may leave a debt. A split or a
     * dividend also changes the total of the asset. The adjustments for any other cause must add up to 0.
     *
     * @param account the address of the account
     * @param sourceId the id of the corporate action or of the match, or 0
     */
    public void adjust(
            int account, int assetId, long amount, AdjustmentCause cause, CoreInstrument instrument, long sourceId) {
        if (amount == 0) {
            return;
        }
        int balance = balances.balance(account, assetId);
        if (balances.available(balance) + amount < 0) {
            credit.beforeDebt(account, assetId);
        }
        balances.adjust(balance, amount);
        balances.addToFirm(account, assetId, amount);
        changed(account, assetId);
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
                .instrumentId(instrument.id)
                .cause(cause));
    }

    /** Notes that a balance has changed without an order, so that the account's exits are adjusted. */
    void changed(int account, int assetId) {
        exitPositions.changed(account, assetId);
    }
}
