package dev.bourse.gateway.model;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the newest order with a client order id, without keeping an object per order. Each id has a few candidate slots
 * in an array, and overflows into a map if they are taken. So an attacker who chooses colliding ids cannot slow the
 * search down. Not thread-safe.
 */
final class ClientOrderIndex {
    private static final int PLACES = 8;
    private static final int NONE = -1;

    private final OrderRows orders;
    private final Map<Key, Integer> overflow = new HashMap<>();
    /** Each is 0, or has a hash in its upper half and a row plus 1 in its lower one. */
    private long[] entries = new long[PLACES];

    private int size;

    /** It is comparable, because a map needs that for keys with the same hash. */
    private record Key(int account, String id) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparingInt(Key::account).thenComparing(Key::id);

        static Key of(Order order) {
            return new Key(order.account, order.clientOrderId());
        }

        int hash() {
            long hash = account;
            for (int i = 0; i < id.length(); i++) {
                hash = (hash * 0x9E3779B97F4A7C15L) ^ id.charAt(i);
            }
            return (int) ((hash * 0x9E3779B97F4A7C15L) >>> Integer.SIZE);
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
        Key key = new Key(account, clientOrderId);
        int at = place(key);
        return Optional.ofNullable(at == NONE ? overflow.get(key) : Integer.valueOf(row(entries[at])))
                .map(orders::get);
    }

    /** Adds an order that has a row, in place of an earlier one with its id. */
    void add(Order order) {
        if (order.clientOrderId().isEmpty()) {
            return;
        }
        Key key = Key.of(order);
        int at = place(key);
        if (at != NONE) {
            entries[at] = 0;
            size--;
        }
        overflow.remove(key);
        if (size > entries.length / 2) {
            grow();
        }
        if (!insert(((long) key.hash() << Integer.SIZE) | (order.row + 1))) {
            overflow.put(key, order.row);
        }
    }

    /** Removes an order, unless a newer one has taken its id. */
    void remove(Order order) {
        Key key = Key.of(order);
        int first = firstPlace(key.hash());
        for (int at = first; at < first + PLACES; at++) {
            if (row(entries[at]) == order.row) {
                entries[at] = 0;
                size--;
                return;
            }
        }
        overflow.remove(key, order.row);
    }

    private int place(Key key) {
        int hash = key.hash();
        int first = firstPlace(hash);
        for (int at = first; at < first + PLACES; at++) {
            if (entries[at] != 0 && hash(entries[at]) == hash && key.equals(Key.of(orders.get(row(entries[at]))))) {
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

    private static int hash(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    private static int row(long entry) {
        return (int) entry - 1;
    }
}
