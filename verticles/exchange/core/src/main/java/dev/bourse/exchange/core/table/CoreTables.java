package dev.bourse.exchange.core.table;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.DaySums;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.RiskRules;
import dev.bourse.exchange.risk.Violation;
import dev.bourse.exchange.schema.CoreSchema;

/**
 * The core's data layer: every table, plus the numbering of commands and outputs. Classes in the layers above take it
 * as one constructor parameter. Not thread-safe.
 */
public class CoreTables {
    public final VersionInForce version = new VersionInForce(CoreSchema.CORE);
    public final OutputNumbering numbering = new OutputNumbering(version);
    public final Violation violation = new Violation();
    public final Assets assets = new Assets();
    public final Accounts accounts = new Accounts();
    public final Balances balances = new Balances(accounts);
    public final MarginReviews reviews = new MarginReviews(numbering);
    public final MarginAccounts marginAccounts = new MarginAccounts(assets, accounts, balances, reviews);
    public final AccountLimits accountLimits = new AccountLimits(accounts.ledger());
    public final Exposures exposures = new Exposures(accounts.ledger());
    public final Capacities capacities = new Capacities();
    public final RiskRules rules = new RiskRules(accounts, accountLimits, exposures, capacities);
    public final DaySums daySums = new DaySums();
    public final BlockTrades blockTrades = new BlockTrades();
    public final Holdings holdings = new Holdings(accounts, balances, exposures, capacities, blockTrades);
    public final Instruments instruments = new Instruments();
    public final MarketIndex index = new MarketIndex(instruments);
    public final Markets markets = new Markets();
    public final RandomEnds randomEnds = new RandomEnds();
    public final PhaseTimers phaseTimers = new PhaseTimers(numbering, randomEnds);
    public final Backlog backlog = new Backlog();
    public final Announcements announcements = new Announcements();
    public final Identity identity = new Identity(numbering, assets, accounts, instruments);
    public final Retention orderIdRetention =
            new Retention(numbering, accounts.ledger(), Ledger.ORDER_IDS, 1, Retention.LATEST);

    public final ClientIds clientOrderIds;
    public final CoreTransfers transfers;
    public final AllocationRecords allocations;
    public final OrderStore store;
    public final OrderRecords orders;
    public final Expiries expiries;
    public final ExitPositions exitPositions;
    public final ContingentOrders contingent;

    protected CoreTables(int expectedOrders, int keptIds) {
        balances.listen(marginAccounts);
        orderIdRetention.setPeriods(capacities.idSeconds());
        clientOrderIds = ClientIds.ofOrders(numbering, orderIdRetention, keptIds);
        transfers = new CoreTransfers(numbering, accounts.ledger(), keptIds);
        allocations = new AllocationRecords(numbering, accounts.ledger(), keptIds);
        store = OrderStore.numbered(expectedOrders, OrderRecords.NUMBER_BITS);
        store.setMaxOrders(capacities.orders());
        orders = new OrderRecords(accounts, clientOrderIds, store, expectedOrders);
        expiries = new Expiries(orders);
        exitPositions = new ExitPositions(orders);
        contingent = new ContingentOrders(orders, accounts, exitPositions);
    }
}
