package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.RiskRules;
import dev.bourse.market.snapshot.Snapshot;

/** The complete state of the core, which its parts share. Not thread-safe. */
final class CoreState {
    /** Version of the snapshot. Increase it with every change of its format, or of the hash of the same state. */
    static final int VERSION = 9;

    final OutputNumbering numbering = new OutputNumbering();
    final Assets assets = new Assets();
    final Accounts accounts = new Accounts();
    final Balances balances = new Balances(accounts);
    final AccountLimits accountLimits = new AccountLimits(accounts.ledger());
    final Exposures exposures = new Exposures(accounts.ledger());
    final Capacities capacities = new Capacities();
    final RiskRules rules = new RiskRules(accounts, accountLimits, exposures, capacities);
    final Instruments instruments = new Instruments();
    final ClientIds clientOrderIds;
    final CoreTransfers transfers;
    final Firms firms = new Firms(this);
    final FirmRisk firmRisk = new FirmRisk(this);
    final BlockTrades blockTrades = new BlockTrades();
    final AllocationRecords allocations;
    final OrderRecords orders;
    final Expiries expiries;
    final ContingentOrders contingent;
    final Contingencies contingencies = new Contingencies(this);
    final CancelTimers cancelTimers;
    final Settlement settlement;
    final Markets markets;
    final Phases phases = new Phases(this);

    /** The orders of all books. */
    final OrderStore store;

    CoreState(int expectedOrders, int keptIds) {
        clientOrderIds = new ClientIds(numbering, 0, keptIds);
        transfers = new CoreTransfers(numbering, keptIds);
        allocations = new AllocationRecords(numbering, keptIds);
        store = OrderStore.numbered(expectedOrders, OrderRecords.NUMBER_BITS);
        orders = new OrderRecords(accounts, clientOrderIds, store, expectedOrders);
        expiries = new Expiries(orders);
        contingent = new ContingentOrders(orders);
        cancelTimers = new CancelTimers(this);
        settlement = new Settlement(this, new OrderMoney(this));
        markets = new Markets(this);
        store.setMaxOrders(capacities.orders());
    }

    /** Returns the time of the next change that needs no command, or {@link Long#MAX_VALUE}. */
    long nextMoment() {
        return Math.min(Math.min(expiries.first(), cancelTimers.first()), Math.min(markets.first(), phases.first()));
    }

    /**
     * Reads the records that a new order of an account needs. The CPU then loads distant cache lines at the same time,
     * and not one after another. The result has no meaning.
     */
    long readAhead(int account, int accountId, int holding) {
        return accounts.ledger().readAccountAhead(account) + exposures.readAhead(accountId, holding);
    }

    /** Reads the records that an open order needs. The result has no meaning. */
    long readAhead(int order) {
        return accounts.ledger().get(orders.account(order)) + accounts.ledger().get(orders.exposure(order));
    }

    /** Returns whether an account can get an asset that it never had, or an instrument that it never traded. */
    boolean hasRoomForHoldings() {
        // The first order of an account in an instrument may create three holdings: one for each asset and one for the
        // instrument.
        return accounts.ledger().holdings() + blockTrades.count() + 3 <= capacities.holdings();
    }

    /** Returns the exposure of an account or a firm in an instrument, and creates it if it is new. */
    int exposure(int account, CoreInstrument instrument) {
        int firm = accounts.firm(account);
        return exposures.add(
                accounts.accountId(account),
                instrument.holding,
                balances.balance(account, instrument.baseAssetId),
                balances.balance(account, instrument.quoteAssetId),
                firm == Ledger.NONE ? Exposures.NONE : exposure(firm, instrument));
    }

    /** Creates an instrument with an empty book, and adds it. */
    CoreInstrument list(CoreInstrument.Listing listing) {
        CoreInstrument instrument = new CoreInstrument(
                listing,
                new OrderBook(listing.id(), store, settlement),
                balances.balance(accounts.find(Accounts.EXCHANGE), listing.quoteAssetId()),
                instruments.holding(listing.id(), listing.baseAssetId()));
        instruments.add(instrument);
        return instrument;
    }

    /**
     * Saves or loads everything: first counters and tables, then each instrument with its book. Equal states give equal
     * numbers, whether a core has applied all commands or was loaded.
     */
    void transfer(Snapshot snapshot) {
        snapshot.expect("version of the state", VERSION);
        if (snapshot.isLoading()) {
            instruments.clear();
            store.clear();
        }
        numbering.transfer(snapshot);
        settlement.transfer(snapshot);
        capacities.transfer(snapshot);
        if (snapshot.isLoading()) {
            store.setMaxOrders(capacities.orders());
        }
        assets.transfer(snapshot);
        accounts.ledger().transfer(snapshot);
        clientOrderIds.transfer(snapshot);
        transfers.transfer(snapshot);
        firms.transfer(snapshot);
        blockTrades.transfer(snapshot);
        allocations.transfer(snapshot);
        orders.transfer(snapshot);
        expiries.transfer(snapshot);
        markets.transfer(snapshot);
        phases.transfer(snapshot);
        snapshot.objects(
                "instruments",
                instruments.all(),
                CoreInstrument.Listing.class,
                CoreInstrument::listing,
                this::list,
                instrument -> {
                    instrument.transfer(snapshot, orders);
                    if (snapshot.isLoading()) {
                        phases.loaded(instrument);
                    }
                });
        contingent.transfer(snapshot, instruments);
        cancelTimers.transfer(snapshot);
    }
}
