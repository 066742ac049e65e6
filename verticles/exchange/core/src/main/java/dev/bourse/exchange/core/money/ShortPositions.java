package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.table.Collateral;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.IncomingOrder;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.ShortAccount;
import dev.bourse.exchange.core.table.ShortPosition;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.exchange.state.ExchangeStateVisitor;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The table of all {@link ShortPosition}s with their accounts. It follows the events of their orders, each at a cost
 * that does not depend on the number of orders or positions. It moves no money, and only notes for {@code Margins} what
 * has changed. Not thread-safe.
 */
public final class ShortPositions {
    /** Maximum limit, and maximum of each sum of values in a {@link Collateral}, so that nothing can wrap. */
    public static final long MAX_VALUE = 1L << 60;

    private final Accounts accounts;
    private final Balances balances;
    private final Instruments instruments;
    private final OrderStore store;
    private final OrderRecords orders;

    public final ArrayDeque<ShortAccount> changedAccounts = new ArrayDeque<>();
    public final ArrayDeque<ShortPosition> changedPositions = new ArrayDeque<>();

    /** Cached, so that a command without short positions does not have to read the queues. */
    public boolean hasChanges;

    private final Int2ObjectHashMap<ShortAccount> owners = new Int2ObjectHashMap<>();
    private final Long2ObjectHashMap<ShortPosition> byAsset = new Long2ObjectHashMap<>();
    private final ArrayDeque<ShortPosition> unused = new ArrayDeque<>();

    /**
     * Two words for each order, indexed by its number. For a short sale: its open lots and its value. For a buy: the
     * lots that it covers and the amount that it may take from the collateral. Both are 0 for other orders.
     */
    private long[] parts = {};

    public ShortPositions(
            Accounts accounts, Balances balances, Instruments instruments, OrderStore store, OrderRecords orders) {
        this.accounts = accounts;
        this.balances = balances;
        this.instruments = instruments;
        this.store = store;
        this.orders = orders;
    }

    @Nullable
    ShortAccount owner(int account) {
        return owners.get(account);
    }

    /** Returns the record of the account at this address, and creates it if it is new. */
    public ShortAccount ownerOrAdd(int account) {
        ShortAccount owner = owners.get(account);
        if (owner == null) {
            owner = new ShortAccount(account);
            owners.put(account, owner);
        }
        return owner;
    }

    /** Returns all accounts, sorted by number. Allocates. */
    List<ShortAccount> owners() {
        List<ShortAccount> sorted = new ArrayList<>(owners.values());
        sorted.sort(Comparator.comparingInt(owner -> accounts.accountId(owner.account)));
        return sorted;
    }

    /** Forgets an account that was closed, and therefore owes nothing. */
    public void closed(int account) {
        owners.remove(account);
    }

    /** Returns the collateral of an account in a currency, or null if it never had a limit or a debt in it. */
    public @Nullable Collateral collateral(int account, int assetId) {
        ShortAccount owner = owners.get(account);
        return owner == null ? null : owner.find(assetId);
    }

    public @Nullable ShortPosition find(int account, int assetId) {
        return byAsset.get(key(account, assetId));
    }

    ShortPosition add(int account, CoreInstrument instrument) {
        ShortPosition position = unused.isEmpty() ? new ShortPosition() : unused.pop();
        position.owner = ownerOrAdd(account);
        position.collateral = position.owner.findOrAdd(instrument.quoteAssetId);
        position.instrument = instrument;
        position.balance = balances.find(account, instrument.baseAssetId);
        position.index = instrument.shorts.size();
        position.owner.positions++;
        instrument.shorts.add(position);
        byAsset.put(key(account, instrument.baseAssetId), position);
        return position;
    }

    /** Removes a position that is empty, so all its numbers are 0 for its next use. */
    public void remove(ShortPosition position) {
        assert position.isEmpty() && position.value == 0 && position.countedRequired == 0
                : "an empty position is worth nothing, and needs no collateral";
        List<ShortPosition> all = position.instrument.shorts;
        ShortPosition last = all.removeLast();
        if (position.index < all.size()) {
            last.index = position.index;
            all.set(last.index, last);
        }
        position.owner.positions--;
        byAsset.remove(key(position.owner.account, position.instrument.baseAssetId));
        unused.push(position);
    }

    /** Returns the open lots of a short sale, the lots that a buy covers, or 0. Accepts -1 for no order. */
    public long lots(int order) {
        return order >= 0 && 2 * order < parts.length ? parts[2 * order] : 0;
    }

    /** Returns the value of a short sale, what a buy may take from the collateral, or 0. Accepts -1 for no order. */
    public long amount(int order) {
        return lots(order) == 0 ? 0 : parts[2 * order + 1];
    }

    /**
     * Returns the value of a short sale, or {@link Money#OVERFLOW}. The sale is valued at the best price that it can
     * expect, whatever its limit.
     */
    public static long saleValue(CoreInstrument instrument, long limit, long stopPrice, long lots) {
        OrderBook book = instrument.book;
        long bid = book.phase() == Phase.CONTINUOUS ? book.bestPrice(Side.BUY) : OrderBook.NO_PRICE;
        return instrument.value(
                Math.max(Math.max(limit, stopPrice), Math.max(bid, book.guard().market())), lots);
    }

    /** Returns how many lots of a buy cover owed shares that no other buy covers. The order is -1 if it is new. */
    public long coveredBy(ShortPosition position, CoreInstrument instrument, int order, long lots) {
        long left = position.lots() - position.coverLots + lots(order);
        return position.instrument.id == instrument.id ? Math.clamp(left, 0, lots) : 0;
    }

    /** Returns what a buy may take from the collateral: the cost of the lots that it covers, or their collateral. */
    public static long credit(ShortPosition position, long covered, long lots, long held) {
        return covered == 0
                ? 0
                : Math.min(
                        Money.share(held, covered, lots),
                        Money.share(ShortPosition.withMargin(position.value), covered, position.lots()));
    }

    /** Returns how many of the lots that an account has just bought are its own, and were not owed. */
    public long ownedOf(int account, CoreInstrument instrument, long lots) {
        ShortPosition position = find(account, instrument.baseAssetId);
        return position == null ? lots : Math.clamp(instrument.lots(free(position)), 0, lots);
    }

    /** Counts a new order as a short sale, or as a buy that covers a position. */
    public void accepted(CoreInstrument instrument, int order, OrderIntent intent) {
        int account = orders.account(order);
        ShortPosition position = find(account, instrument.baseAssetId);
        if (intent.sellsShort()) {
            position = position == null ? add(account, instrument) : position;
            accounts.setWatched(account, true);
            long value = saleValue(instrument, intent.price, intent.stopPrice, intent.quantity);
            setPart(position, order, intent.quantity, value);
        } else if (position != null && intent.buy && intent.isOfBracket()) {
            coverAsExit(position, order, intent.quantity);
        } else if (position != null && intent.buy) {
            cover(position, instrument, order, intent.quantity);
        }
        changed(account, position, instrument, 0);
    }

    /** An automatic change does not revalue a short sale, because the collateral was not checked for it. */
    public void replaced(CoreInstrument instrument, int order, long lots, IncomingOrder change) {
        int account = orders.account(order);
        ShortPosition position = find(account, instrument.baseAssetId);
        if (position != null && change.isAutomatic() && lots > change.remainingBefore() && orders.isBuy(order)) {
            coverAsExit(position, order, lots);
        } else if (position != null && change.isAutomatic()) {
            long left = Math.min(lots, lots(order));
            setPart(position, order, left, left == 0 ? 0 : Money.share(amount(order), left, lots(order)));
        } else if (position != null && orders.isBuy(order)) {
            cover(position, instrument, order, lots);
        } else if (position != null && lots(order) != 0) {
            setPart(position, order, lots, valueAfter(instrument, order, change.stopPriceAfter(), lots));
        }
        changed(account, position, instrument, 0);
    }

    private long valueAfter(CoreInstrument instrument, int order, long stopPrice, long lots) {
        long value = saleValue(instrument, orders.price(order), stopPrice, lots);
        return value == Money.OVERFLOW ? amount(order) : value;
    }

    /** Reduces an order's open lots, after a trade at a price or because the order has ended. The price is then 0. */
    public void reduced(CoreInstrument instrument, int order, long lots, long price) {
        int account = orders.account(order);
        ShortPosition position = find(account, instrument.baseAssetId);
        if (position != null && lots(order) != 0) {
            long left = Math.max(0, lots(order) - lots);
            setPart(position, order, left, Money.share(amount(order), left, lots(order)));
        }
        changed(account, position, instrument, price);
    }

    /** Reads the lots of the position's orders again, which a split has changed. Their amounts stay. */
    public void recount(ShortPosition position) {
        for (int pass = 0; pass < 2; pass++) {
            for (int order = accounts.newestOrder(position.owner.account); order >= 0; order = orders.older(order)) {
                boolean buy = orders.isBuy(order);
                if (buy == (pass == 1) && lots(order) != 0 && orders.instrumentId(order) == position.instrument.id) {
                    long open = store.openInAll(order);
                    setPart(position, order, buy ? Math.min(open, position.lots()) : open, amount(order));
                }
            }
            follow(position, 0);
        }
    }

    /** Returns the limit of an account in the currency of an instrument. */
    public long limit(int account, CoreInstrument instrument) {
        Collateral sums = collateral(account, instrument.quoteAssetId);
        return sums == null ? 0 : sums.limit;
    }

    /** Returns whether an account has a short position or a debt. Its open orders do not count. */
    public boolean owes(int account) {
        ShortAccount owner = owner(account);
        return owner != null && owner.collaterals.stream().anyMatch(sums -> sums.shortValue > 0 || sums.uncovered);
    }

    /** Notes a change of an available balance that no order has caused. */
    void balanceChanged(int account, int assetId) {
        if (accounts.isWatched(account)) {
            ShortPosition position = find(account, assetId);
            if (position != null) {
                changed(position);
            }
            changed(ownerOrAdd(account));
        }
    }

    /**
     * Handles a balance that a corporate action or a cancelled trade may have taken below zero. Shares that are missing
     * become a short position, whatever the account's limit, and missing money becomes a debt.
     */
    void balanceAdjusted(int account, int assetId) {
        ShortPosition position = find(account, assetId);
        if (position == null
                && accounts.accountId(account) != Accounts.EXCHANGE
                && balances.available(balances.find(account, assetId)) < 0) {
            accounts.setWatched(account, true);
            CoreInstrument instrument = collateral(account, assetId) == null ? instrumentOf(assetId) : null;
            if (instrument == null) {
                ownerOrAdd(account).findOrAdd(assetId).changed = true;
            } else {
                position = add(account, instrument);
                position.collateral.changed = true;
            }
        }
        if (position != null) {
            position.adjusted = true;
        }
    }

    /** Notes that a corporate action has changed the prices or the orders of an instrument. */
    public void adjusted(CoreInstrument instrument) {
        for (int i = 0; i < instrument.shorts.size(); i++) {
            instrument.shorts.get(i).adjusted = true;
            changed(instrument.shorts.get(i));
        }
    }

    /** Notes that the positions in an instrument are due to be marked to its market price. */
    public void markAtClose(CoreInstrument instrument) {
        for (int i = 0; i < instrument.shorts.size(); i++) {
            store.step();
            instrument.shorts.get(i).markDue = true;
            changed(instrument.shorts.get(i));
        }
    }

    /** Returns the first instrument that trades an asset, if possible a listed one, or null if the asset is money. */
    private @Nullable CoreInstrument instrumentOf(int assetId) {
        CoreInstrument found = null;
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            if (instrument.quoteAssetId == assetId) {
                return null;
            }
            if (instrument.baseAssetId == assetId && (found == null || (found.delisted && !instrument.delisted))) {
                found = instrument;
            }
        }
        return found;
    }

    /** Visits the collateral of all accounts, sorted by account. */
    public void visit(ExchangeStateVisitor visitor) {
        for (ShortAccount owner : owners()) {
            for (Collateral of : owner.collaterals) {
                visitor.collateral(
                        accounts.accountId(owner.account),
                        of.assetId,
                        new ExchangeCollateral(
                                of.limit, of.shortValue, of.orderValue, of.required, of.amount, of.uncovered));
            }
        }
    }

    private void cover(ShortPosition position, CoreInstrument instrument, int order, long lots) {
        long covered = coveredBy(position, instrument, order, lots);
        setPart(position, order, covered, credit(position, covered, lots, orders.held(order)));
    }

    /**
     * Counts a bracket's exit as covering its lots even if other buys do too, as it cannot be rejected for lack of
     * money.
     */
    private void coverAsExit(ShortPosition position, int order, long lots) {
        long covered = Math.min(lots, position.lots());
        setPart(position, order, covered, credit(position, covered, lots, orders.held(order)));
    }

    private void setPart(ShortPosition position, int order, long lots, long wanted) {
        boolean buy = orders.isBuy(order);
        long amount = lots == 0 ? 0 : buy ? Math.min(wanted, orders.held(order)) : wanted;
        if (buy) {
            position.coverLots += lots - lots(order);
            position.coverCredit += amount - amount(order);
        } else {
            position.saleLots += lots - lots(order);
            position.saleValue += amount - amount(order);
            position.collateral.saleValue += amount - amount(order);
        }
        if (2 * order >= parts.length) {
            parts = Arrays.copyOf(parts, Math.max(64, Integer.highestOneBit(order) * 4));
        }
        parts[2 * order] = lots;
        parts[2 * order + 1] = amount;
        assert position.saleLots >= 0 && position.coverLots >= 0 : "a position has no negative number of open lots";
    }

    private void changed(int account, @Nullable ShortPosition position, CoreInstrument instrument, long price) {
        if (position == null) {
            changed(ownerOrAdd(account));
        } else {
            follow(position, position.instrument.id == instrument.id ? price : 0);
            changed(position);
        }
    }

    void changed(ShortPosition position) {
        if (!position.changed) {
            position.changed = true;
            changedPositions.add(position);
        }
        changed(position.owner);
    }

    void changed(ShortAccount owner) {
        if (!owner.changed) {
            owner.changed = true;
            changedAccounts.add(owner);
            hasChanges = true;
        }
    }

    /**
     * Updates a position from its balance. Newly owed shares are valued at the price, or at the market price if it is
     * 0.
     */
    public void follow(ShortPosition position, long price) {
        long units = Math.max(0, -free(position));
        if (units > position.units) {
            long lots = Math.ceilDiv(units - position.units, position.instrument.lotBaseUnits);
            long market = Math.max(0, position.instrument.book.guard().market());
            setValue(position, position.value + valueOf(position, price == 0 ? market : price, lots));
        } else if (units < position.units) {
            setValue(position, Money.share(position.value, units, position.units));
        }
        position.units = units;
        count(position);
    }

    /** Values a position at a price. */
    public void mark(ShortPosition position, long price) {
        setValue(position, valueOf(position, price, position.lots()));
        count(position);
    }

    private static long valueOf(ShortPosition position, long price, long lots) {
        long value = position.instrument.value(price, lots);
        return value == Money.OVERFLOW ? MAX_VALUE : value;
    }

    private static void setValue(ShortPosition position, long value) {
        Collateral sums = position.collateral;
        long more = Math.min(value - position.value, MAX_VALUE - sums.shortValue);
        position.value += more;
        sums.shortValue += more;
        sums.changed |= more != 0;
    }

    private void count(ShortPosition position) {
        Collateral sums = position.collateral;
        long orderValue =
                ShortPosition.orderValue(position.saleValue, saleUnits(position), balances.available(position.balance));
        long required = position.required(orderValue);
        sums.changed |= orderValue != position.countedOrderValue || required != position.countedRequired;
        sums.orderValue += orderValue - position.countedOrderValue;
        sums.required += required - position.countedRequired;
        position.countedOrderValue = orderValue;
        position.countedRequired = required;
    }

    /** Returns the available base units, not counting the holds of short sales. Negative if the account owes shares. */
    public long free(ShortPosition position) {
        return balances.available(position.balance) + saleUnits(position);
    }

    public static long saleUnits(ShortPosition position) {
        return position.saleLots * position.instrument.lotBaseUnits;
    }

    /** Saves or loads the limits, the collateral, the positions, and each order's part in them. */
    public void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            owners.clear();
            byAsset.clear();
            parts = new long[] {};
        }
        if (!snapshot.since(3)) {
            return;
        }
        snapshot.objects(
                "accounts that may sell short",
                owners(),
                int.class,
                owner -> owner.account,
                this::ownerOrAdd,
                owner -> snapshot.objects(
                        "currencies",
                        owner.collaterals,
                        int.class,
                        collateral -> collateral.assetId,
                        owner::findOrAdd,
                        collateral -> collateral.transfer(snapshot)));
        for (CoreInstrument instrument : instruments.all()) {
            snapshot.objects(
                    "short positions",
                    instrument.shorts,
                    int.class,
                    position -> position.owner.account,
                    account -> add(account, instrument),
                    position -> {
                        position.units = snapshot.number("short units", position.units);
                        setValue(position, snapshot.number("short value", position.value));
                    });
        }
        transferParts(snapshot);
        if (snapshot.isLoading()) {
            byAsset.values().forEach(this::count);
            byAsset.values().forEach(position -> position.collateral.changed = false);
        }
    }

    private void transferParts(Snapshot snapshot) {
        List<Integer> numbers = new ArrayList<>();
        for (int order = 0; 2 * order < parts.length; order++) {
            if (lots(order) != 0) {
                numbers.add(order);
            }
        }
        snapshot.objects("short sales and covers", numbers, int.class, order -> order, order -> order, order -> {
            long lots = snapshot.number("lots", lots(order));
            long amount = snapshot.number("amount", amount(order));
            int assetId = instruments.get(orders.instrumentId(order)).baseAssetId;
            ShortPosition position = find(orders.account(order), assetId);
            if (snapshot.isLoading() && position != null) {
                setPart(position, order, lots, amount);
            }
        });
    }

    private static long key(int account, int assetId) {
        return ((long) account << Integer.SIZE) | assetId;
    }
}
