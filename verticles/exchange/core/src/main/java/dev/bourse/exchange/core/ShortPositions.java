package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderIntent;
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
 * that does not depend on the number of orders or positions. It moves no money, and only notes for {@link Shorts} what
 * has changed. Not thread-safe.
 */
final class ShortPositions {

    /** Maximum limit, and maximum of each sum of values in a {@link Collateral}, so that nothing can wrap. */
    static final long MAX_VALUE = 1L << 60;

    final ArrayDeque<ShortAccount> changedAccounts = new ArrayDeque<>();
    final ArrayDeque<ShortPosition> changedPositions = new ArrayDeque<>();

    /** The same as a look at the queues, which would cost each command more reads. */
    boolean hasChanges;

    private final CoreState state;
    private final Int2ObjectHashMap<ShortAccount> owners = new Int2ObjectHashMap<>();
    private final Long2ObjectHashMap<ShortPosition> byAsset = new Long2ObjectHashMap<>();
    private final ArrayDeque<ShortPosition> unused = new ArrayDeque<>();

    /**
     * Two words by the number of an order: the open lots and the value of a short sale, or the lots that a buy covers
     * and what it may take from the collateral. They are 0 for other orders.
     */
    private long[] parts = {};

    ShortPositions(CoreState state) {
        this.state = state;
    }

    @Nullable
    ShortAccount owner(int account) {
        return owners.get(account);
    }

    ShortAccount ownerOrAdd(int account) {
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
        sorted.sort(Comparator.comparingInt(owner -> state.accounts.accountId(owner.account)));
        return sorted;
    }

    /** Forgets an account that was closed, and therefore owes nothing. */
    void closed(int account) {
        owners.remove(account);
    }

    @Nullable
    Collateral collateral(int account, int assetId) {
        ShortAccount owner = owners.get(account);
        return owner == null ? null : owner.find(assetId);
    }

    @Nullable
    ShortPosition find(int account, int assetId) {
        return byAsset.get(key(account, assetId));
    }

    ShortPosition add(int account, CoreInstrument instrument) {
        ShortPosition position = unused.isEmpty() ? new ShortPosition() : unused.pop();
        position.owner = ownerOrAdd(account);
        position.collateral = position.owner.findOrAdd(instrument.quoteAssetId);
        position.instrument = instrument;
        position.balance = state.balances.find(account, instrument.baseAssetId);
        position.index = instrument.shorts.size();
        position.owner.positions++;
        instrument.shorts.add(position);
        byAsset.put(key(account, instrument.baseAssetId), position);
        return position;
    }

    /** Removes a position that is empty, so all its numbers are 0 for its next use. */
    void remove(ShortPosition position) {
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
    long lots(int order) {
        return order >= 0 && 2 * order < parts.length ? parts[2 * order] : 0;
    }

    /** Returns the value of a short sale, what a buy may take from the collateral, or 0. Accepts -1 for no order. */
    long amount(int order) {
        return lots(order) == 0 ? 0 : parts[2 * order + 1];
    }

    /**
     * Returns the value of a short sale, or {@link Money#OVERFLOW}. It is that at the best price that the sale can
     * expect, whatever its limit.
     */
    static long saleValue(CoreInstrument instrument, long limit, long stopPrice, long lots) {
        OrderBook book = instrument.book;
        long bid = book.phase() == Phase.CONTINUOUS ? book.bestPrice(Side.BUY) : OrderBook.NO_PRICE;
        return instrument.value(
                Math.max(Math.max(limit, stopPrice), Math.max(bid, book.guard().market())), lots);
    }

    /** Returns how many lots of a buy cover what no other buy covers. The order is -1 if it is new. */
    long coveredBy(ShortPosition position, CoreInstrument instrument, int order, long lots) {
        long left = position.lots() - position.coverLots + lots(order);
        return position.instrument.id == instrument.id ? Math.clamp(left, 0, lots) : 0;
    }

    /** Returns what a buy may take from the collateral: the cost of the lots that it covers, or their collateral. */
    static long credit(ShortPosition position, long covered, long lots, long held) {
        return covered == 0
                ? 0
                : Math.min(
                        Money.share(held, covered, lots),
                        Money.share(ShortPosition.withMargin(position.value), covered, position.lots()));
    }

    /** Returns how many of the lots that an account has just bought are its own, and were not owed. */
    long ownedOf(int account, CoreInstrument instrument, long lots) {
        ShortPosition position = find(account, instrument.baseAssetId);
        return position == null ? lots : Math.clamp(instrument.lots(free(position)), 0, lots);
    }

    void accepted(CoreInstrument instrument, int order, OrderIntent intent) {
        int account = state.orders.account(order);
        ShortPosition position = find(account, instrument.baseAssetId);
        if (intent.sellsShort()) {
            position = position == null ? add(account, instrument) : position;
            state.accounts.setWatched(account, true);
            long value = saleValue(instrument, intent.price, intent.stopPrice, intent.quantity);
            setPart(position, order, intent.quantity, value);
        } else if (position != null && intent.buy && intent.isOfBracket()) {
            coverAsExit(position, order, intent.quantity);
        } else if (position != null && intent.buy) {
            cover(position, instrument, order, intent.quantity);
        }
        changed(account, position, instrument, 0);
    }

    /** A change by the core keeps the value of a short sale, since no check of the collateral came before it. */
    void replaced(CoreInstrument instrument, int order, long lots, IncomingOrder change) {
        int account = state.orders.account(order);
        ShortPosition position = find(account, instrument.baseAssetId);
        if (position != null && change.isAutomatic() && lots > change.remainingBefore() && state.orders.isBuy(order)) {
            coverAsExit(position, order, lots);
        } else if (position != null && change.isAutomatic()) {
            long left = Math.min(lots, lots(order));
            setPart(position, order, left, left == 0 ? 0 : Money.share(amount(order), left, lots(order)));
        } else if (position != null && state.orders.isBuy(order)) {
            cover(position, instrument, order, lots);
        } else if (position != null && lots(order) != 0) {
            setPart(position, order, lots, valueAfter(instrument, order, change.stopPriceAfter(), lots));
        }
        changed(account, position, instrument, 0);
    }

    private long valueAfter(CoreInstrument instrument, int order, long stopPrice, long lots) {
        long value = saleValue(instrument, state.orders.price(order), stopPrice, lots);
        return value == Money.OVERFLOW ? amount(order) : value;
    }

    /** Takes lots from an order: those of a trade at a price, or all that were open with the price 0. */
    void reduced(CoreInstrument instrument, int order, long lots, long price) {
        int account = state.orders.account(order);
        ShortPosition position = find(account, instrument.baseAssetId);
        if (position != null && lots(order) != 0) {
            long left = Math.max(0, lots(order) - lots);
            setPart(position, order, left, Money.share(amount(order), left, lots(order)));
        }
        changed(account, position, instrument, price);
    }

    /** Reads the lots of the position's orders again, which a split has changed. Their amounts stay. */
    void recount(ShortPosition position) {
        OrderRecords orders = state.orders;
        for (int pass = 0; pass < 2; pass++) {
            for (int order = state.accounts.newestOrder(position.owner.account);
                    order >= 0;
                    order = orders.older(order)) {
                boolean buy = orders.isBuy(order);
                if (buy == (pass == 1) && lots(order) != 0 && orders.instrumentId(order) == position.instrument.id) {
                    long open = state.store.openInAll(order);
                    setPart(position, order, buy ? Math.min(open, position.lots()) : open, amount(order));
                }
            }
            follow(position, 0);
        }
    }

    private void cover(ShortPosition position, CoreInstrument instrument, int order, long lots) {
        long covered = coveredBy(position, instrument, order, lots);
        setPart(position, order, covered, credit(position, covered, lots, state.orders.held(order)));
    }

    /** The exit of a bracket covers its lots even if other buys do, because it cannot be refused for lack of money. */
    private void coverAsExit(ShortPosition position, int order, long lots) {
        long covered = Math.min(lots, position.lots());
        setPart(position, order, covered, credit(position, covered, lots, state.orders.held(order)));
    }

    private void setPart(ShortPosition position, int order, long lots, long wanted) {
        boolean buy = state.orders.isBuy(order);
        long amount = lots == 0 ? 0 : buy ? Math.min(wanted, state.orders.held(order)) : wanted;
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

    /** Lets a position follow its balance. New shares are worth a price, or the market price if that is 0. */
    void follow(ShortPosition position, long price) {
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
    void mark(ShortPosition position, long price) {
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
        long orderValue = ShortPosition.orderValue(
                position.saleValue, saleUnits(position), state.balances.available(position.balance));
        long required = position.required(orderValue);
        sums.changed |= orderValue != position.countedOrderValue || required != position.countedRequired;
        sums.orderValue += orderValue - position.countedOrderValue;
        sums.required += required - position.countedRequired;
        position.countedOrderValue = orderValue;
        position.countedRequired = required;
    }

    /** Returns the base units that are held for nothing but short sales. They are below 0 if the account owes some. */
    long free(ShortPosition position) {
        return state.balances.available(position.balance) + saleUnits(position);
    }

    static long saleUnits(ShortPosition position) {
        return position.saleLots * position.instrument.lotBaseUnits;
    }

    /** The ledger, the orders and the instruments must be loaded before. */
    void transfer(Snapshot snapshot) {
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
        for (CoreInstrument instrument : state.instruments.all()) {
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
            int assetId = state.instruments.get(state.orders.instrumentId(order)).baseAssetId;
            ShortPosition position = find(state.orders.account(order), assetId);
            if (snapshot.isLoading() && position != null) {
                setPart(position, order, lots, amount);
            }
        });
    }

    private static long key(int account, int assetId) {
        return ((long) account << Integer.SIZE) | assetId;
    }
}
