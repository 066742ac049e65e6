package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.table.Market;
import dev.bourse.exchange.core.table.PackedSymbols;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.PricedInstrument;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A read-only view of the state of a core between two commands, for tools and tests. Use it on the core's thread, and
 * do not change the books that it returns.
 */
public final class CoreView {
    private final CoreState state;
    private final Invariants invariants;

    CoreView(CoreState state, Invariants invariants) {
        this.state = state;
        this.invariants = invariants;
    }

    /** Returns the state from which readers of outputs can start. The state is read when it is visited. */
    public ExchangeState exchangeState() {
        return new CoreExchangeState(state);
    }

    /** Returns the id of the exchange and its timelines. */
    public Timelines timelines() {
        return state.identity.timelines();
    }

    /**
     * Checks money, shares and books, and returns the first invariant that does not hold, as a text for people. Reads
     * the whole state.
     */
    public Optional<String> violation() {
        return Optional.ofNullable(invariants.violation());
    }

    /** Returns the version of the rules and formats that is in force. */
    public int version() {
        return state.version.number();
    }

    /** Returns the number of instruments. */
    public int instrumentCount() {
        return state.instruments.count();
    }

    /**
     * Returns the number of the instrument with this index. Indexes start at 0, in the order in which instruments were
     * added.
     */
    public int instrumentId(int index) {
        return state.instruments.at(index).id;
    }

    /** Returns the number of the instrument with this symbol, or -1. */
    public int instrumentId(String symbol) {
        for (int i = 0; i < state.instruments.count(); i++) {
            if (instrumentSymbol(instrumentId(i)).equals(symbol)) {
                return instrumentId(i);
            }
        }
        return -1;
    }

    /** Returns an instrument's symbol. */
    public String instrumentSymbol(int instrumentId) {
        return state.instruments.get(instrumentId).symbol();
    }

    /** Returns an instrument's book, which must not be changed. */
    public OrderBook book(int instrumentId) {
        return state.instruments.get(instrumentId).book;
    }

    /** Returns the asset in which the prices of an instrument are. */
    public int quoteAssetId(int instrumentId) {
        return state.instruments.get(instrumentId).quoteAssetId;
    }

    /** Returns the number of assets. */
    public int assetCount() {
        return state.assets.count();
    }

    /** Returns the number of the asset with this index. Indexes start at 0, in the order in which assets were added. */
    public int assetId(int index) {
        return state.assets.assetId(index);
    }

    /** Returns an asset's symbol. */
    public String assetSymbol(int assetId) {
        return PackedSymbols.text(state.assets.symbolFirst(assetId), state.assets.symbolLast(assetId));
    }

    /** Returns an asset's decimals. */
    public int assetDecimals(int assetId) {
        return state.assets.decimals(assetId);
    }

    /** Returns the highest account number plus 1. */
    public int accountEnd() {
        return state.accounts.ledger().accountEnd();
    }

    /** Returns whether there is an open account with this number. False for a firm. */
    public boolean isOpen(int accountId) {
        int account = state.accounts.find(accountId);
        return state.accounts.isOpen(account) && !state.accounts.isFirm(account);
    }

    /** Returns an account's verification state. */
    public Kyc kyc(int accountId) {
        return state.accounts.kyc(state.accounts.find(accountId));
    }

    /** Returns whether an account's kill switch is engaged. */
    public boolean isKilled(int accountId) {
        return state.accounts.isKilled(state.accounts.find(accountId));
    }

    /** Returns the time of the last command in microseconds. */
    public long time() {
        return state.numbering.timestamp;
    }

    /** Returns the time of the next change that needs no command in microseconds, or {@link Long#MAX_VALUE}. */
    public long nextMoment() {
        return state.timers.first();
    }

    /** Returns whether auctions could have a random end, but lack their secret. */
    public boolean needsSeed() {
        return !state.randomEnds.isSeeded();
    }

    /** Returns whether work is left that earlier commands had no budget for. Each command does a slice of it. */
    public boolean hasBacklog() {
        return state.backlog.first() != Long.MAX_VALUE || state.reviews.first() == 0;
    }

    /**
     * Returns a counter of work. Each output is a step, and so is each order, price level, account or instrument that a
     * loop visits. It is not part of the state, so only differences have a meaning.
     */
    public long steps() {
        return state.numbering.outputNumber + state.store.steps();
    }

    /** Returns a counter that changes when the result of {@link #markets} may have changed. */
    public long planChanges() {
        return state.markets.changes();
    }

    /** Returns whether the money is play money, or NULL_VAL until the market is declared. */
    public Flag simulated() {
        return state.identity.simulated();
    }

    /** Returns until when each market is scheduled. */
    public List<PlannedMarket> markets() {
        List<PlannedMarket> markets = new ArrayList<>();
        for (int id = 0; id < state.markets.count(); id++) {
            Market market = state.markets.at(id);
            markets.add(new PlannedMarket(id, market.calendarId, market.plannedUntil));
        }
        return markets;
    }

    /** Returns the capacities of the exchange. */
    public Capacities capacities() {
        return state.capacities;
    }

    /**
     * Returns how full the exchange is, from 0 to 1. This is the highest utilization of the capacities for open orders,
     * accounts and holdings.
     */
    public double fullness() {
        Capacities most = state.capacities;
        Ledger ledger = state.accounts.ledger();
        double orders = (double) state.orders.count() / most.orders();
        double accounts = (double) ledger.accounts() / most.accounts();
        return Math.max(orders, Math.max(accounts, (double) ledger.holdings() / most.holdings()));
    }

    /** Returns the number of open orders of an account. */
    public long openOrders(int accountId) {
        return state.accounts.openOrders(state.accounts.find(accountId));
    }

    /** Returns whether an order with this id was accepted before. */
    public boolean wasAccepted(long orderId) {
        return state.orders.wasAccepted(orderId);
    }

    /** Returns the number of open orders of all accounts. */
    public int openOrders() {
        return state.orders.count();
    }

    /** Returns the available balance of an account in the asset's smallest units. */
    public long available(int accountId, int assetId) {
        return state.balances.available(balance(accountId, assetId));
    }

    /** Returns the balance of an account that is held for its open orders, in the asset's smallest units. */
    public long held(int accountId, int assetId) {
        return state.balances.held(balance(accountId, assetId));
    }

    /** Values a margin account. The result is valid until the next call or command, and empty for a cash account. */
    public Optional<Portfolio> portfolio(int accountId) {
        return Optional.ofNullable(state.marginAccounts.find(state.accounts.find(accountId)))
                .map(state.credit::value);
    }

    /** Returns an instrument with the prices and the terms by which margin is calculated. */
    public PricedInstrument priced(int instrumentId) {
        return state.instruments.get(instrumentId);
    }

    /** Returns the units of an asset that the exchange can still lend. They are negative if it lacks some. */
    public long lendable(int assetId) {
        return state.marginAccounts.lendable(assetId);
    }

    /** Returns the balance, or {@link Balances#NONE} if there is none, whose amounts are 0. */
    private int balance(int accountId, int assetId) {
        int account = state.accounts.find(accountId);
        return account == Ledger.NONE ? Balances.NONE : state.balances.find(account, assetId);
    }
}
