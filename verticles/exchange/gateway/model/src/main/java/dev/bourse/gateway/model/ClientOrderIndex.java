package dev.bourse.gateway.model;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.agrona.collections.Int2IntCounterMap;

/**
 * Finds the newest order with a client order id, without keeping an object per order. Each id has a few candidate slots
 * in an array, and overflows into a map if they are taken. So an attacker who chooses colliding ids cannot slow the
 * search down. Not thread-safe.
 */
final class ClientOrderIndex {
    private static final int PLACES = 16;
    private static final int NONE = -1;

    private final OrderRows orders;
    private final Map<Key, Integer> overflow = new HashMap<>();
    /** Counts the overflow by hash, so that other IDs need no key object. */
    private final Int2IntCounterMap overflowHashes = new Int2IntCounterMap(0);
    /** Each is 0, or has a hash in its upper half and a row plus 1 in its lower one. */
    private long[] entries = new long[PLACES];

    private int size;

    private final long[] stored = new long[ClientOrderIds.WORDS];

    /** It is comparable, because a map needs that for keys with the same hash. */
    private record Key(int account, String id) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparingInt(Key::account).thenComparing(Key::id);

        static Key of(int account, long[] id) {
            return new Key(account, ClientOrderIds.unpack(id));
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    ClientOrderIndex(OrderRows orders) {
        this.orders = orders;
    }

    Optional<Order> find(int account, String clientOrderId) {
        long[] id = new long[ClientOrderIds.WORDS];
        ClientOrderIds.pack(clientOrderId, id);
        int at = place(account, id);
        return Optional.ofNullable(at == NONE ? overflow.get(Key.of(account, id)) : Integer.valueOf(row(entries[at])))
                .map(orders::get)
                .filter(order -> order.clientOrderId().equals(clientOrderId));
    }

    /** Adds an order that has a row, in place of an earlier one with its id. */
    void add(Order order) {
        if (order.clientId[0] == 0) {
            return;
        }
        int at = place(order.account, order.clientId);
        if (at != NONE) {
            entries[at] = 0;
            size--;
        }
        int hash = hash(order.account, order.clientId);
        if (overflowHashes.containsKey(hash) && overflow.remove(Key.of(order.account, order.clientId)) != null) {
            overflowHashes.decrementAndGet(hash);
        }
        if (size > entries.length / 4) {
            grow();
        }
        if (!insert(((long) hash << Integer.SIZE) | (order.row + 1))) {
            overflow.put(Key.of(order.account, order.clientId), order.row);
            overflowHashes.incrementAndGet(hash);
        }
    }

    /** Removes an order, unless a newer one has taken its id. */
    void remove(int row) {
        orders.readClientId(row, stored);
        int hash = hash(orders.account(row), stored);
        int first = firstPlace(hash);
        for (int at = first; at < first + PLACES; at++) {
            if (row(entries[at]) == row) {
                entries[at] = 0;
                size--;
                return;
            }
        }
        if (overflowHashes.containsKey(hash) && overflow.remove(Key.of(orders.account(row), stored), row)) {
            overflowHashes.decrementAndGet(hash);
        }
    }

    private boolean has(int row, int account, long[] id) {
        orders.readClientId(row, stored);
        return orders.account(row) == account && Arrays.equals(stored, id);
    }

    private int place(int account, long[] id) {
        int hash = hash(account, id);
        int first = firstPlace(hash);
        for (int at = first; at < first + PLACES; at++) {
            if (entries[at] != 0 && hash(entries[at]) == hash && has(row(entries[at]), account, id)) {
                return at;
            }
        }
        return NONE;
    }

    private boolean insert(long entry) {
        int first = firstPlace(hash(entry));
        for (int at = first; at < first + PLACES; at++) {
            if (entries[at] == 0) {
                entries[at] = entry;
                size++;
                return true;
            }
        }
        return false;
    }

    /** Doubling splits each group of slots into two groups, so all entries still fit. */
    private void grow() {
        long[] old = entries;
        entries = new long[2 * old.length];
        size = 0;
        for (long entry : old) {
            if (entry != 0) {
                insert(entry);
            }
        }
    }

    private int firstPlace(int hash) {
        return hash & (entries.length - PLACES);
    }

    private static int hash(int account, long[] id) {
        long hash = account;
        for (long word : id) {
            hash = Long.rotateLeft(hash * 0x9E3779B97F4A7C15L, Integer.SIZE) ^ word;
        }
        return (int) ((hash * 0x9E3779B97F4A7C15L) >>> Integer.SIZE);
    }

    private static int hash(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    private static int row(long entry) {
        return (int) entry - 1;
    }
}
