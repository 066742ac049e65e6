package dev.bourse.exchange.core.table;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The table of all positions that have exit orders. It only notes which of them have changed, because changes happen
 * during a call of a book, when no order may be modified. Not thread-safe.
 */
public final class ExitPositions {
    private final OrderRecords orders;

    private final Long2ObjectHashMap<PositionExits> byAsset = new Long2ObjectHashMap<>();
    private final ArrayDeque<PositionExits> unused = new ArrayDeque<>();
    private final ArrayDeque<CoreInstrument> changedInstruments = new ArrayDeque<>();

    // Cached, so that a command without exits does not have to read the table and the queue.
    private int positions;
    private boolean hasChanges;

    public ExitPositions(OrderRecords orders) {
        this.orders = orders;
    }

    /** Adds the newest exit of its position. */
    void add(CoreInstrument instrument, ContingentOrder order) {
        int number = orders.find(order.id);
        PositionExits exits = find(orders.account(number), instrument, order.buy);
        if (exits == null) {
            exits = create(instrument, number);
        }
        exits.add(order);
    }

    /** Removes an order that has ended, if it is an exit. */
    void remove(ContingentOrder order) {
        PositionExits exits = order.exits;
        if (exits != null) {
            exits.remove(order);
            changed(exits);
        }
    }

    /** Notes a change of an account's balance in an asset, or of one of its orders for that asset. */
    public void changed(int account, int assetId) {
        for (PositionExits exits = byAsset.get(key(account, assetId)); exits != null; exits = exits.next) {
            changed(exits);
        }
    }

    /** Notes that the prices of an order have changed without an event of the book. */
    void converted(ContingentOrder order) {
        if (order.exits != null) {
            changed(order.exits);
        }
    }

    /** Returns whether any account has an exit. */
    public boolean exist() {
        return positions != 0;
    }

    public boolean hasChanges() {
        return hasChanges;
    }

    /** Removes and returns the next instrument in which exits have changed. There must be one. */
    public CoreInstrument nextChanged() {
        CoreInstrument instrument = changedInstruments.remove();
        hasChanges = !changedInstruments.isEmpty();
        return instrument;
    }

    /** Marks the exits of a position as changed, so that they are checked again. */
    public void changed(PositionExits exits) {
        if (!exits.changed) {
            exits.changed = true;
            ArrayDeque<PositionExits> changed = exits.instrument.triggers().changedExits;
            if (changed.isEmpty()) {
                changedInstruments.add(exits.instrument);
                hasChanges = true;
            }
            changed.add(exits);
        }
    }

    /** Returns the exits on one side of an instrument, or null if the account has none. */
    public @Nullable PositionExits find(int account, CoreInstrument instrument, boolean buy) {
        PositionExits exits = byAsset.get(key(account, instrument.baseAssetId));
        while (exits != null && (exits.instrument.id != instrument.id || exits.buy != buy)) {
            exits = exits.next;
        }
        return exits;
    }

    private PositionExits create(CoreInstrument instrument, int order) {
        PositionExits exits = unused.isEmpty() ? new PositionExits() : unused.pop();
        exits.instrument = instrument;
        exits.account = orders.account(order);
        exits.exposure = orders.exposure(order);
        exits.buy = orders.isBuy(order);
        exits.stop.id = 2L * orders.accountId(order) + exits.side();
        exits.limit.id = exits.stop.id;
        exits.deferred.id = exits.stop.id;
        PositionExits before = before(exits);
        if (before == null) {
            exits.next = byAsset.put(key(exits.account, instrument.baseAssetId), exits);
        } else {
            exits.next = before.next;
            before.next = exits;
        }
        positions++;
        return exits;
    }

    /** Removes a position whose last exit has ended. */
    public void delete(PositionExits exits) {
        assert exits.count == 0 && (exits.activeLots | exits.suspendedLots | exits.bracketLots) == 0
                : "a position without exits has no lots";
        PositionExits before = before(exits);
        long key = key(exits.account, exits.instrument.baseAssetId);
        if (before != null) {
            before.next = exits.next;
        } else if (exits.next != null) {
            byAsset.put(key, exits.next);
        } else {
            byAsset.remove(key);
        }
        positions--;
        unused.push(exits);
    }

    /** Returns the predecessor by rank in the list of the same account and asset, or null. */
    private @Nullable PositionExits before(PositionExits exits) {
        PositionExits before = null;
        PositionExits at = byAsset.get(key(exits.account, exits.instrument.baseAssetId));
        while (at != null && at.rank() < exits.rank()) {
            before = at;
            at = at.next;
        }
        return before;
    }

    /** Forgets all exits, before a snapshot adds its own. */
    void clear() {
        byAsset.clear();
        changedInstruments.clear();
        positions = 0;
        hasChanges = false;
    }

    /** Visits all positions in no particular order. */
    public void forEach(Consumer<PositionExits> action) {
        for (PositionExits first : byAsset.values()) {
            for (PositionExits exits = first; exits != null; exits = exits.next) {
                action.accept(exits);
            }
        }
    }

    private static long key(int account, int assetId) {
        return ((long) account << Integer.SIZE) | assetId;
    }
}
