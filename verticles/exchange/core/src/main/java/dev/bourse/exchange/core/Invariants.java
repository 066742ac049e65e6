package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Assets;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.table.AllocationRecord;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTransfer;
import dev.bourse.exchange.core.table.MarginAccount;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PositionExits;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.protocol.AllocationState;
import dev.bourse.exchange.protocol.TransferType;
import java.util.Objects;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks what must be true of the whole state between two commands. It changes nothing, and allocates nothing once its
 * table has grown. Not thread-safe.
 *
 * <ul>
 *   <li>Only margin accounts have a balance below zero. All balances of an asset add up to its deposits minus its
 *       withdrawals.
 *   <li>An order has a limit on the grid, and holds what it needs. A balance holds what its orders, withdrawals and
 *       give-ups hold together.
 *   <li>No exit order is larger than its position, unless it waits for a slice. Those that can trade never are, also
 *       together.
 *   <li>What the exchange counts as lent is what the accounts have borrowed, and each of them is due for a review.
 *   <li>The balance of a firm is the sum of its accounts.
 *   <li>Each open order is in its book, and the books are {@link OrderBook#violation in order}.
 * </ul>
 */
final class Invariants {
    /** With assertions on, this many records are checked per command on average. */
    private static final int RECORDS_PER_COMMAND = 16;

    private static final int LENT = Assets.MAX_ASSET_ID + 1;

    private final CoreState state;
    private final Balances balances;
    private final Ledger ledger;
    private final CoreTransfer transfer = new CoreTransfer();
    private final AllocationRecord allocation = new AllocationRecord();
    /**
     * Expected sums. By the address of a balance: its held amount, or for a firm its total. By a negated asset number:
     * the sum of all balances in the asset. By that key minus {@link #LENT}: the sum of its loans.
     */
    private final Long2LongHashMap sums = new Long2LongHashMap(0);

    private long credit;

    Invariants(CoreState state) {
        this.state = state;
        balances = state.balances;
        ledger = state.accounts.ledger();
    }

    /**
     * For an assertion after each command. It checks a small state each time and a larger one less often, so that the
     * cost for a command stays the same.
     *
     * @return true
     * @throws AssertionError with the violation
     */
    boolean holdAfterCommand() {
        credit += RECORDS_PER_COMMAND;
        long records = (long) ledger.accounts() + ledger.holdings() + state.orders.end() + state.instruments.count();
        if (credit >= records + state.transfers.end() + state.allocations.end()) {
            credit = 0;
            String violation = violation();
            if (violation != null) {
                throw new AssertionError("after command " + state.numbering.commandNumber + ", " + violation);
            }
        }
        return true;
    }

    /** Returns the first invariant that does not hold, as a text for people, or null. Reads the whole state. */
    @Nullable
    String violation() {
        sums.clear();
        String violation = ofBooks();
        for (int order = 0; order < state.orders.end() && violation == null; order++) {
            violation = state.orders.isOpen(order) ? addOrder(order) : null;
        }
        addWithdrawals();
        addGiveUps();
        for (int at = ledger.first(); at != Ledger.NONE && violation == null; at = ledger.after(at)) {
            violation = balances.assetOf(at) > 0 ? addBalance(at) : null;
        }
        for (int at = ledger.first(); at != Ledger.NONE && violation == null; at = ledger.after(at)) {
            violation = balances.assetOf(at) > 0 ? ofFirm(at) : null;
        }
        return violation == null ? ofAssets() : violation;
    }

    private @Nullable String ofBooks() {
        long orders = 0;
        for (int i = 0; i < state.instruments.count(); i++) {
            OrderBook book = state.instruments.at(i).book;
            String violation = book.violation();
            if (violation != null) {
                return "in the book of instrument " + state.instruments.at(i).id + ", " + violation;
            }
            orders += book.orderCount(Side.BUY) + book.waitingCount(Side.BUY);
            orders += book.orderCount(Side.SELL) + book.waitingCount(Side.SELL);
        }
        return orders == state.orders.count()
                ? null
                : "the books have " + orders + " orders, but " + state.orders.count() + " are open";
    }

    private @Nullable String addOrder(int order) {
        OrderRecords orders = state.orders;
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        long held = orders.held(order);
        add(buy ? state.exposures.quoteBalance(exposure) : state.exposures.baseBalance(exposure), held);
        CoreInstrument instrument = state.instruments.get(orders.instrumentId(order));
        if (!instrument.book.grid().contains(orders.price(order))) {
            return "order " + orders.orderId(order) + " has the price " + orders.price(order)
                    + ", which is off the grid";
        }
        String ofExit = state.contingent.isExit(order) ? ofExit(order, instrument) : null;
        if (ofExit != null) {
            return "the exit order " + orders.orderId(order) + ofExit;
        }
        // The amount of a buy without a limit was fixed when it was accepted.
        long needed = buy && orders.price(order) == 0
                ? Math.max(0, held)
                : state.money.needed(instrument, order, orders.price(order), state.store.openInAll(order));
        return held == needed ? null : "order " + orders.orderId(order) + " holds " + held + " but needs " + needed;
    }

    private @Nullable String ofExit(int order, CoreInstrument instrument) {
        ContingentOrder exit = state.contingent.get(order);
        PositionExits exits = Objects.requireNonNull(exit.exits);
        long position = state.exits.position(exits.account, instrument, exits.buy);
        if (exit.lots != state.store.openInAll(order)) {
            return " counts " + exit.lots + " lots, but has " + state.store.openInAll(order);
        }
        if (exits.deferred.isQueued() ? !instrument.hasBacklog : Math.max(exit.lots, exits.bracketLots) > position) {
            return " is larger than its position, and no slice is due for it";
        }
        return exits.activeLots > position
                        && instrument.triggers().deferredExits.firstKey() != Exits.UNCOVERED
                ? " and the other exit orders of its kind could trade more than the position"
                : null;
    }

    private void addWithdrawals() {
        for (int entry = 0; entry < state.transfers.end(); entry++) {
            int accountId = state.transfers.read(entry, transfer);
            if (transfer.isOpen() && transfer.type == TransferType.WITHDRAWAL) {
                add(balances.find(ledger.account(accountId), transfer.assetId), transfer.amount);
            }
        }
    }

    private void addGiveUps() {
        for (int entry = 0; entry < state.allocations.end(); entry++) {
            state.allocations.read(entry, allocation);
            if (allocation.state == AllocationState.PENDING) {
                CoreInstrument instrument = state.instruments.get(allocation.instrumentId);
                int asset = allocation.buy ? instrument.baseAssetId : instrument.quoteAssetId;
                long amount = allocation.buy ? instrument.baseUnits(allocation.lots) : allocation.money();
                add(balances.find(ledger.account(allocation.accountId), asset), amount);
            }
        }
    }

    private @Nullable String addBalance(int record) {
        int account = ledger.account(balances.ownerOf(record));
        if (state.accounts.isFirm(account)) {
            return null;
        }
        int balance = balances.in(record);
        int asset = balances.assetOf(record);
        add(-asset, balances.total(balance));
        if (state.accounts.firm(account) != Ledger.NONE) {
            add(balances.find(state.accounts.firm(account), asset), balances.total(balance));
        }
        if (balances.available(balance) < 0) {
            add(-asset - LENT, -balances.available(balance));
            MarginAccount owner = state.marginAccounts.find(account);
            if (owner == null || !owner.isQueued() || !state.accounts.isBorrower(account)) {
                return name(record) + " has " + balances.available(balance) + " available";
            }
        }
        return balances.held(balance) == sums.get(balance)
                ? null
                : name(record) + " holds " + balances.held(balance) + ", but its orders, withdrawals and give-ups need "
                        + sums.get(balance);
    }

    private @Nullable String ofFirm(int record) {
        int balance = balances.in(record);
        boolean differs = state.accounts.isFirm(ledger.account(balances.ownerOf(record)))
                && balances.total(balance) != sums.get(balance);
        return differs
                ? name(record) + " has " + balances.total(balance) + ", but the accounts of this firm have "
                        + sums.get(balance)
                : null;
    }

    private @Nullable String ofAssets() {
        for (int i = 0; i < state.assets.count(); i++) {
            int asset = state.assets.assetId(i);
            if (sums.get(-asset) != state.assets.total(asset)) {
                return "all accounts have " + sums.get(-asset) + " of asset " + asset
                        + ", but deposits minus withdrawals are " + state.assets.total(asset);
            }
            if (sums.get(-asset - LENT) != state.marginAccounts.lent(asset)) {
                return "all accounts have borrowed " + sums.get(-asset - LENT) + " of asset " + asset
                        + ", but the exchange has lent " + state.marginAccounts.lent(asset);
            }
        }
        return null;
    }

    private String name(int record) {
        return "account " + balances.ownerOf(record) + " in asset " + balances.assetOf(record);
    }

    private void add(long key, long amount) {
        long sum = sums.get(key) + amount;
        if (sum == 0) {
            sums.remove(key);
        } else {
            sums.put(key, sum);
        }
    }
}
