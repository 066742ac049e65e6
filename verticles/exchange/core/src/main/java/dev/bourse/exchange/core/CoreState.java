package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.BlockTrades;
import dev.bourse.exchange.account.DaySums;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.RiskRules;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.exchange.schema.CoreSchema;
import dev.bourse.market.snapshot.Snapshot;

/** The complete state of the core, which its parts share. Not thread-safe. */
final class CoreState {
    final VersionInForce version = new VersionInForce(CoreSchema.CORE);
    final OutputNumbering numbering = new OutputNumbering(version);
    final VersionOffers offers = new VersionOffers(numbering, version, this::switched);
    final Assets assets = new Assets();
    final Accounts accounts = new Accounts();
    final Balances balances = new Balances(accounts);
    final AccountLimits accountLimits = new AccountLimits(accounts.ledger());
    final Exposures exposures = new Exposures(accounts.ledger());
    final Capacities capacities = new Capacities();
    final RiskRules rules = new RiskRules(accounts, accountLimits, exposures, capacities);
    final Instruments instruments = new Instruments();
    final Retention orderIdRetention =
            new Retention(numbering, accounts.ledger(), Ledger.ORDER_IDS, 1, Retention.LATEST);
    final ClientIds clientOrderIds;
    final KeyRisk keyRisk = new KeyRisk(this);
    final CoreTransfers transfers;
    final Announcements announcements = new Announcements();
    final BalanceAdjustments balanceAdjustments = new BalanceAdjustments(this);
    final DaySums daySums = new DaySums();
    final Firms firms = new Firms(this);
    final FirmRisk firmRisk = new FirmRisk(this);
    final BlockTrades blockTrades = new BlockTrades();
    final TradeAmendments amendments = new TradeAmendments(this);
    final ShortPositions shortPositions = new ShortPositions(this);
    final Shorts shorts = new Shorts(this);
    final ShortAdmission shortAdmission = new ShortAdmission(this);
    final AllocationRecords allocations;
    final OrderRecords orders;
    final Expiries expiries;
    final ContingentOrders contingent;
    final Exits exits = new Exits(this);
    final Contingencies contingencies = new Contingencies(this);
    final TermChanges termChanges = new TermChanges(this);
    final CancelTimers cancelTimers;
    final Fees fees;
    final OrderMoney money;
    final Settlement settlement;
    final Invariants invariants;
    final Markets markets;
    final CorporateActions actions;
    final Phases phases = new Phases(this);
    final RandomEnds randomEnds = new RandomEnds();
    final CircuitBreaker breaker = new CircuitBreaker(this);
    final Backlog backlog = new Backlog(this);
    final Identity identity = new Identity(this);
    final FixSessions fixSessions = new FixSessions(numbering);

    /** The orders of all books. */
    final OrderStore store;

    /** Whether the money is play money, NULL_VAL until the market is declared. */
    Flag simulated = Flag.NULL_VAL;

    CoreState(int expectedOrders, int keptIds) {
        orderIdRetention.setPeriods(capacities.idSeconds());
        clientOrderIds = ClientIds.ofOrders(numbering, orderIdRetention, keptIds);
        transfers = new CoreTransfers(numbering, accounts.ledger(), keptIds);
        allocations = new AllocationRecords(numbering, accounts.ledger(), keptIds);
        store = OrderStore.numbered(expectedOrders, OrderRecords.NUMBER_BITS);
        store.followVersion(version::number);
        orders = new OrderRecords(accounts, clientOrderIds, store, expectedOrders);
        expiries = new Expiries(orders);
        contingent = new ContingentOrders(orders, accounts, exits);
        cancelTimers = new CancelTimers(this);
        fees = new Fees(this);
        money = new OrderMoney(this);
        settlement = new Settlement(this, money);
        invariants = new Invariants(this);
        markets = new Markets(this);
        actions = new CorporateActions(this);
        store.setMaxOrders(capacities.orders());
    }

    private void switched(int previous) {
        if (previous < 3) {
            amendments.begin();
            fixSessions.awaitImport();
        }
    }

    /** Does what a command leaves for its end. A cancellation for lack of collateral can let an exit resume. */
    void settle() {
        numbering.sideEffect = true;
        do {
            exits.settle();
            breaker.check();
            shorts.settle();
        } while (exits.hasChanges());
        exits.renewBudget();
        numbering.sideEffect = false;
    }

    /** Returns the time of the next change that needs no command, or {@link Long#MAX_VALUE}. */
    long nextMoment() {
        long ofOrders = Math.min(backlog.first(), Math.min(expiries.first(), cancelTimers.first()));
        return Math.min(
                Math.min(ofOrders, announcements.first()),
                Math.min(markets.first(), Math.min(phases.first(), breaker.first())));
    }

    /**
     * Reads the records that a new order of an account needs. The CPU then loads distant cache lines at the same time,
     * and not one after another. The result has no meaning.
     */
    long readAhead(int account, int accountId, int holding) {
        return accounts.ledger().readAccountAhead(account)
                + accounts.ledger().get(account + Ledger.HOLDINGS)
                + exposures.readAhead(accountId, holding);
    }

    /** Reads the records that an open order needs. The result has no meaning. */
    long readAhead(int order) {
        return accounts.ledger().readAccountAhead(orders.account(order))
                + accounts.ledger().readHoldingAhead(orders.exposure(order))
                + orders.readAhead(order)
                + store.readQueueAhead(order);
    }

    /**
     * Returns why an account cannot get an asset that it never had or an instrument that it never traded, or NULL_VAL.
     */
    RejectReason checkHoldings(int account) {
        // The first order of an account in an instrument may create three holdings: one for each asset and one for the
        // instrument.
        int used = accounts.ledger().holdings() + blockTrades.count() + 2;
        return checkShare(account, Ledger.HOLDINGS, used, capacities.holdings());
    }

    /** Returns why an account cannot add to a table, or NULL_VAL. A word of its holder counts what it has there. */
    RejectReason checkShare(int account, int word, int used, int capacity) {
        int holder = accounts.holder(account);
        int divisor = accounts.isFirm(holder) ? Shares.OF_FIRM : Shares.OF_ACCOUNT;
        return Shares.check(accounts.ledger().get(holder + word), used, capacity, divisor);
    }

    /** Returns the exposure of an account or a firm in an instrument, and creates it if it is new. */
    int exposure(int account, CoreInstrument instrument) {
        int accountId = accounts.accountId(account);
        if (accounts.isBlock(account) && exposures.find(accountId, instrument.holding) == Exposures.NONE) {
            // A trade cannot be refused, so its two sums take their room now.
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

    /**
     * Returns the value of an order for the risk limits. An auction has no collar, so a sell with any limit is worth at
     * least the market price there.
     */
    long valueAtRisk(CoreInstrument instrument, boolean inAuction, boolean buy, long lots, long value) {
        if (!inAuction || buy || !version.since(3)) {
            return value;
        }
        long atMarket = instrument.value(Math.max(0, instrument.book.guard().market()), lots);
        return atMarket == Money.OVERFLOW ? Money.MAX : Math.max(value, atMarket);
    }

    /** Returns whether a stop order needs its sender's consent, because it would trigger as soon as it is accepted. */
    boolean triggersAtOnce(CoreInstrument instrument, boolean buy, long stopPrice) {
        return version.since(3) && instrument.book.preview().triggers(buy ? Side.BUY : Side.SELL, stopPrice);
    }

    /** Returns the number of the firm of an account that exists, or 0. */
    int firmIdOf(int accountId) {
        int firm = accounts.firm(accounts.find(accountId));
        return firm == Ledger.NONE ? 0 : accounts.accountId(firm);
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
        version.transfer(snapshot);
        if (snapshot.isLoading()) {
            instruments.clear();
            store.clear();
        }
        numbering.transfer(snapshot);
        offers.transfer(snapshot);
        settlement.transfer(snapshot);
        capacities.transfer(snapshot);
        if (snapshot.isLoading()) {
            store.setMaxOrders(capacities.orders());
        }
        simulated = Flag.get((short) snapshot.integer("simulated", simulated.value()));
        identity.transfer(snapshot);
        assets.transfer(snapshot);
        accounts.ledger().transfer(snapshot);
        clientOrderIds.transfer(snapshot);
        transfers.transfer(snapshot);
        announcements.transfer(snapshot);
        daySums.transfer(snapshot);
        firms.transfer(snapshot);
        blockTrades.transfer(snapshot);
        allocations.transfer(snapshot);
        amendments.transfer(snapshot);
        orders.transfer(snapshot);
        expiries.transfer(snapshot);
        markets.transfer(snapshot);
        actions.transfer(snapshot);
        phases.transfer(snapshot);
        transferInstruments(snapshot);
        contingent.transfer(snapshot, instruments);
        shortPositions.transfer(snapshot);
        cancelTimers.transfer(snapshot);
        fees.transfer(snapshot);
        randomEnds.transfer(snapshot);
        breaker.transfer(snapshot);
        keyRisk.transfer(snapshot);
        money.transfer(snapshot);
        backlog.transfer(snapshot);
        fixSessions.transfer(snapshot);
    }

    private void transferInstruments(Snapshot snapshot) {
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
    }
}
