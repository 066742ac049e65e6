package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.DaySums;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.sequence.VersionInForce;
import dev.bourse.exchange.core.table.AllocationRecords;
import dev.bourse.exchange.core.table.Announcements;
import dev.bourse.exchange.core.table.Backlog;
import dev.bourse.exchange.core.table.ClientIds;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreTransfers;
import dev.bourse.exchange.core.table.ExitPositions;
import dev.bourse.exchange.core.table.Expiries;
import dev.bourse.exchange.core.table.Holdings;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.MarginAccounts;
import dev.bourse.exchange.core.table.MarginReviews;
import dev.bourse.exchange.core.table.MarketIndex;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PhaseTimers;
import dev.bourse.exchange.core.table.RandomEnds;
import dev.bourse.exchange.core.table.Retention;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.RiskRules;
import dev.bourse.exchange.risk.Violation;
import dev.bourse.exchange.schema.CoreSchema;

/** The lowest layers of a core: the sequence of commands and outputs, and the tables. Not thread-safe. */
class CoreTables {
    final VersionInForce version = new VersionInForce(CoreSchema.CORE);
    final OutputNumbering numbering = new OutputNumbering(version);
    final Violation violation = new Violation();
    final Assets assets = new Assets();
    final Accounts accounts = new Accounts();
    final Balances balances = new Balances(accounts);
    final MarginReviews reviews = new MarginReviews(numbering);
    final MarginAccounts marginAccounts = new MarginAccounts(assets, accounts, balances, reviews);
    final AccountLimits accountLimits = new AccountLimits(accounts.ledger());
    final Exposures exposures = new Exposures(accounts.ledger());
    final Capacities capacities = new Capacities();
    final RiskRules rules = new RiskRules(accounts, accountLimits, exposures, capacities);
    final DaySums daySums = new DaySums();
    final BlockTrades blockTrades = new BlockTrades();
    final Holdings holdings = new Holdings(accounts, balances, exposures, capacities, blockTrades);
    final Instruments instruments = new Instruments();
    final MarketIndex index = new MarketIndex(instruments);
    final Markets markets = new Markets();
    final RandomEnds randomEnds = new RandomEnds();
    final PhaseTimers phaseTimers = new PhaseTimers(numbering, randomEnds);
    final Backlog backlog = new Backlog();
    final Announcements announcements = new Announcements();
    final Identity identity = new Identity(numbering, assets, accounts, instruments);
    final Retention orderIdRetention =
            new Retention(numbering, accounts.ledger(), Ledger.ORDER_IDS, 1, Retention.LATEST);

    final ClientIds clientOrderIds;
    final CoreTransfers transfers;
    final AllocationRecords allocations;
    final OrderStore store;
    final OrderRecords orders;
    final Expiries expiries;
    final ExitPositions exitPositions;
    final ContingentOrders contingent;

    CoreTables(int expectedOrders, int keptIds) {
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
