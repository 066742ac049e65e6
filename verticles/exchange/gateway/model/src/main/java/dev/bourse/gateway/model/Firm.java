package dev.bourse.gateway.model;

import dev.bourse.exchange.state.Allocation;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A firm with its accounts, and the allocations that it has made or received. Not thread-safe. */
public final class Firm {
    final Account whole;
    final TreeMap<Integer, Account> accounts = new TreeMap<>();
    final Map<String, Account> byName = new HashMap<>();
    final TreeMap<Long, Allocation> allocations = new TreeMap<>();
    int maxAccounts;

    Firm(Account whole) {
        this.whole = whole;
    }

    public int id() {
        return whole.id();
    }

    public String name() {
        return whole.name;
    }

    public boolean isKilled() {
        return whole.killed;
    }

    public int maxAccounts() {
        return maxAccounts;
    }

    /** The accounts by number, including closed ones. */
    public NavigableMap<Integer, Account> accounts() {
        return Collections.unmodifiableNavigableMap(accounts);
    }

    /** The account with the given name. */
    public Optional<Account> account(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The stored allocations with a lower id, newest first. */
    public Collection<Allocation> allocationsBefore(long id) {
        return Collections.unmodifiableCollection(
                allocations.headMap(id, false).descendingMap().values());
    }

    /** The sums of the balances of all accounts, by asset number. */
    public Map<Integer, Balance> balances() {
        Map<Integer, Balance> sums = new TreeMap<>();
        for (Account account : accounts.values()) {
            account.balances.forEach((asset, balance) -> {
                Balance sum = sums.computeIfAbsent(asset, first -> new Balance());
                sum.available += balance.available;
                sum.held += balance.held;
            });
        }
        return sums;
    }
}
