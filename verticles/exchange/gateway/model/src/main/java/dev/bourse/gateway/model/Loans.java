package dev.bourse.gateway.model;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.margin.Portfolio;
import dev.bourse.exchange.margin.Portfolio.Margin;
import dev.bourse.exchange.margin.Portfolio.Prices;
import dev.bourse.exchange.protocol.MarginState;
import dev.bourse.exchange.state.ExchangeCredit;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The margin accounts, and what the exchange has lent them. An account is valued on request with the core's own
 * {@link Portfolio}, so its owner sees the figures by which the exchange decides. Not thread-safe.
 */
public final class Loans {
    private final ReadModel model;
    private final Portfolio portfolio;
    /** By account. */
    final TreeMap<Integer, ExchangeCredit> credits = new TreeMap<>();
    /** By asset: the sum of the available balances that are below zero. */
    private final Map<Integer, Long> lent = new HashMap<>();

    Loans(ReadModel model) {
        this.model = model;
        portfolio =
                new Portfolio(id -> model.asset(id).map(model::instrumentsOf).orElse(List.of()));
    }

    /** The credit of each margin account with its last report, by account. */
    public Map<Integer, ExchangeCredit> credits() {
        return Collections.unmodifiableMap(credits);
    }

    /** The currency in which an account is valued. For a cash account, it is that of the instrument. */
    public Asset currency(int account, ListedInstrument instrument) {
        return Optional.ofNullable(credits.get(account))
                .flatMap(credit -> model.asset(credit.currency()))
                .orElse(instrument.quote());
    }

    /** The state that the exchange has last reported. That of a cash account is normal. */
    public MarginState state(int account) {
        ExchangeCredit credit = credits.get(account);
        return credit == null ? MarginState.NORMAL : credit.state();
    }

    /** Values a margin account. Empty for a cash account. */
    public Optional<MarginStatus> status(int account) {
        return Optional.ofNullable(credits.get(account)).map(credit -> value(model.accountOf(account), credit));
    }

    /** The units of an asset that the exchange's own account has available. */
    public long own(Asset asset) {
        return model.account(Accounts.EXCHANGE)
                .map(exchange -> exchange.balance(asset).available())
                .orElse(0L);
    }

    /** The units of an asset that all accounts have borrowed. */
    public long lent(Asset asset) {
        return lent.getOrDefault(asset.id(), 0L);
    }

    /** The units of an asset that the exchange can still lend. They are negative if it lacks some. */
    public long lendable(Asset asset) {
        return own(asset) - lent(asset);
    }

    /** Follows the available balance of a customer. */
    void changed(int asset, long before, long after) {
        if ((before < 0 || after < 0) && model.isFull()) {
            lent.merge(asset, Math.min(0, before) - Math.min(0, after), Long::sum);
        }
    }

    /** Adds up the loans of a model that was seeded or loaded. */
    void count() {
        for (int id : credits.keySet()) {
            model.accountOf(id).balances.forEach((asset, balance) -> changed(asset, 0, balance.available));
        }
    }

    private MarginStatus value(Account account, ExchangeCredit credit) {
        portfolio.begin(credit.currency());
        account.balances.forEach((asset, balance) -> portfolio.addAvailable(asset, balance.available));
        for (Order order : List.copyOf(account.openOrders(0)).reversed()) {
            boolean exit = order.placed().isExit();
            if (order.isBuy()) {
                portfolio.addBuy(order.instrument, order.remaining, order.held, exit);
            } else {
                long limit = order.awaitsStop() ? 0 : order.price;
                portfolio.addSell(order.instrument, order.remaining, limit, order.held, exit);
            }
        }
        return new MarginStatus(
                model.asset(credit.currency()).orElseThrow(),
                credit.limit(),
                portfolio.borrowedToShow(),
                portfolio.equity(Prices.PRESENT),
                portfolio.requirement(Prices.PRESENT, Margin.INITIAL),
                portfolio.requirement(Prices.PRESENT, Margin.MAINTENANCE),
                portfolio.buyingPower(),
                credit.state());
    }

    /** Comes after the accounts, because the loans follow from their balances. */
    void transfer(Snapshot snapshot) {
        snapshot.values("credits", credits, int.class, ExchangeCredit.class);
        if (snapshot.isLoading()) {
            count();
        }
    }
}
