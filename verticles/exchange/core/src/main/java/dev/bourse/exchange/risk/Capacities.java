package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.market.snapshot.Snapshot;
import java.util.function.Consumer;

/**
 * The maximum numbers of orders, accounts and holdings of the exchange. The log sets them, so every node rejects the
 * same orders, independent of its heap. {@link #neededHeap} returns the heap that they need. Not thread-safe.
 */
public final class Capacities {
    /** Maximum value of {@link #orders}. */
    public static final int MAX_ORDERS = (1 << 24) - 2;
    /** Maximum value of {@link #holdings}. */
    public static final int MAX_HOLDINGS = 1 << 26;

    /** Maximum value of {@link #idSeconds}. */
    public static final int MAX_ID_SECONDS = 60;

    // Memory of each item in the worst case, including its share of partly filled tables. FullExchangeIT verifies it.
    private static final long ORDER_BYTES = 700;
    private static final long ACCOUNT_BYTES = 700;
    private static final long HOLDING_BYTES = 150;
    private static final long ID_BYTES = 48;
    /** The latest client order ids and transfers of an account. */
    private static final long LATEST_BYTES = 2_200;
    /** Memory that a node needs in addition to its tables. */
    private static final long NODE_BYTES = 128L << 20;

    private int orders = 250_000;
    private int ordersPerSide = 125_000;
    private int ordersPerAccount = 10_000;
    private int accounts = 100_000;
    private int holdings = 250_000;
    private int idsPerSecond = 300_000;
    private int idSeconds = 15;
    private Consumer<Capacities> listener = capacities -> {};

    /** Creates the default capacities, which need less than the default heap of 1 GB. */
    public Capacities() {}

    /** Returns whether all values are valid. 0 is valid and keeps a capacity. */
    public static boolean areValid(int orders, int ordersPerSide, int ordersPerAccount, int accounts, int holdings) {
        return (orders | ordersPerSide | ordersPerAccount | accounts | holdings) >= 0
                && orders <= MAX_ORDERS
                && ordersPerSide <= OrderBook.MAX_ORDERS_PER_SIDE
                && ordersPerAccount <= MAX_ORDERS
                && accounts <= Ledger.MAX_ACCOUNT_ID
                && holdings <= MAX_HOLDINGS;
    }

    /** Sets the capacities that are not 0. */
    public void set(int newOrders, int newOrdersPerSide, int newOrdersPerAccount, int newAccounts, int newHoldings) {
        orders = newOrders == 0 ? orders : newOrders;
        ordersPerSide = newOrdersPerSide == 0 ? ordersPerSide : newOrdersPerSide;
        ordersPerAccount = newOrdersPerAccount == 0 ? ordersPerAccount : newOrdersPerAccount;
        accounts = newAccounts == 0 ? accounts : newAccounts;
        holdings = newHoldings == 0 ? holdings : newHoldings;
        listener.accept(this);
    }

    /** Sets the two capacities for client order ids. 0 keeps a capacity. Call {@link #set} afterwards. */
    public void setIds(int newIdsPerSecond, int newIdSeconds) {
        idsPerSecond = newIdsPerSecond == 0 ? idsPerSecond : newIdsPerSecond;
        idSeconds = newIdSeconds == 0 ? idSeconds : newIdSeconds;
    }

    /** Sets the listener for changes and calls it at once. It is called before the tables grow. */
    public void watch(Consumer<Capacities> newListener) {
        listener = newListener;
        listener.accept(this);
    }

    /** Returns the maximum number of open orders. */
    public int orders() {
        return orders;
    }

    /** Returns the maximum number of open orders on a side of an instrument, including waiting stop orders. */
    public int ordersPerSide() {
        return ordersPerSide;
    }

    /** Returns the maximum number of open orders of an account that has no limit of its own. */
    public int ordersPerAccount() {
        return ordersPerAccount;
    }

    /** Returns the maximum number of accounts, including closed ones that ever had a balance. */
    public int accounts() {
        return accounts;
    }

    /**
     * Returns the maximum number of pairs of an account and an asset or instrument that it ever had or traded. The
     * first asset of each account is not counted.
     */
    public int holdings() {
        return holdings;
    }

    /** Returns the maximum number of new client order ids in a second of the log's time. */
    public int idsPerSecond() {
        return idsPerSecond;
    }

    /** Returns the seconds for which each client order id is remembered. */
    public int idSeconds() {
        return idSeconds;
    }

    /**
     * Returns the further heap in bytes for client order ids and references, if orders keep arriving at the maximum
     * rate and all accounts have been active.
     */
    public long heapForIds() {
        return (idSeconds + 1L) * idsPerSecond * ID_BYTES + accounts * LATEST_BYTES;
    }

    /** Returns the heap in bytes that a node needs if the exchange is full, for orders of any kind. */
    public long neededHeap() {
        return NODE_BYTES + orders * ORDER_BYTES + accounts * ACCOUNT_BYTES + holdings * HOLDING_BYTES;
    }

    /** Saves or loads the capacities. */
    public void transfer(Snapshot snapshot) {
        orders = snapshot.integer("maximum of orders", orders, 1, MAX_ORDERS);
        ordersPerSide =
                snapshot.integer("maximum of orders on a side", ordersPerSide, 1, OrderBook.MAX_ORDERS_PER_SIDE);
        ordersPerAccount = snapshot.integer("maximum of orders of an account", ordersPerAccount, 1, MAX_ORDERS);
        accounts = snapshot.integer("maximum of accounts", accounts, 1, Ledger.MAX_ACCOUNT_ID);
        holdings = snapshot.integer("maximum of holdings", holdings, 1, MAX_HOLDINGS);
        idsPerSecond = snapshot.integer("maximum of ids in a second", idsPerSecond, 1, Integer.MAX_VALUE);
        idSeconds = snapshot.integer("seconds of an id", idSeconds, 1, MAX_ID_SECONDS);
        if (snapshot.isLoading()) {
            listener.accept(this);
        }
    }
}
