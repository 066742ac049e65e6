package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.Shares;

/**
 * Creates the records that an account needs for an asset or an instrument, within its share of their table. Not
 * thread-safe.
 */
public final class Holdings {
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final Capacities capacities;
    private final BlockTrades blockTrades;

    public Holdings(
            Accounts accounts, Balances balances, Exposures exposures, Capacities capacities, BlockTrades blockTrades) {
        this.accounts = accounts;
        this.balances = balances;
        this.exposures = exposures;
        this.capacities = capacities;
        this.blockTrades = blockTrades;
    }

    /**
     * Returns why an account cannot get an asset that it never had or an instrument that it never traded, or NULL_VAL.
     */
    public RejectReason checkRoom(int account) {
        // The first order of an account in an instrument may create three holdings: one for each asset and one for the
        // instrument.
        int used = accounts.ledger().holdings() + blockTrades.count() + 2;
        return Shares.check(accounts, account, Ledger.HOLDINGS, used, capacities.holdings());
    }

    /** Returns the exposure of an account or a firm in an instrument, and creates it if it is new. */
    public int exposure(int account, CoreInstrument instrument) {
        int accountId = accounts.accountId(account);
        if (accounts.isBlock(account) && exposures.find(accountId, instrument.holding) == Exposures.NONE) {
            // A trade cannot be rejected later, so reserve the sums for buys and for sells now.
            blockTrades.add(BlockTrades.key(accountId, instrument.id, true), 0, 0, 0);
            blockTrades.add(BlockTrades.key(accountId, instrument.id, false), 0, 0, 0);
            accounts.ledger().add(accounts.holder(account) + Ledger.HOLDINGS, 2);
        }
        int firm = accounts.firm(account);
        return exposures.add(
                accountId,
                instrument.holding,
                balances.balance(account, instrument.baseAssetId),
                balances.balance(account, instrument.quoteAssetId),
                firm == Ledger.NONE ? Exposures.NONE : exposure(firm, instrument));
    }
}
