package dev.bourse.standalone.participants;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * A participant's open orders and holdings. Answers and events arrive over different connections, so an order can close
 * before the answer that opens it. Not thread-safe.
 */
final class ParticipantOrders {
    private static final int MAX_CLOSED_EARLY = 64;

    private final SequencedSet<String> closedEarly = new LinkedHashSet<>();
    private final Map<String, Open> open = new LinkedHashMap<>();
    private final Map<Integer, Long> holdings = new LinkedHashMap<>();

    /** An open order. */
    record Open(String id, Stock stock, boolean buy, long priceTicks) {}

    void put(Open order) {
        if (!closedEarly.remove(order.id())) {
            open.put(order.id(), order);
        }
    }

    /** Changes the price of an order, unless it has closed in the meantime. */
    void moved(String id, long priceTicks) {
        open.computeIfPresent(id, (same, order) -> new Open(id, order.stock(), order.buy(), priceTicks));
    }

    void remove(String id) {
        if (open.remove(id) == null && closedEarly.add(id) && closedEarly.size() > MAX_CLOSED_EARLY) {
            closedEarly.removeFirst();
        }
    }

    void clear() {
        open.clear();
    }

    /** Records an execution. */
    void traded(Stock stock, String id, boolean buy, long quantity, long remaining) {
        holdings.merge(stock.index(), buy ? quantity : -quantity, Long::sum);
        if (remaining == 0) {
            remove(id);
        }
    }

    /** Returns the open orders on one side of a stock, oldest first. */
    List<Open> of(Stock stock, boolean buy) {
        List<Open> found = new ArrayList<>();
        for (Open order : open.values()) {
            if (order.buy() == buy && order.stock().index() == stock.index()) {
                found.add(order);
            }
        }
        return found;
    }

    /** Returns the bought minus the sold shares since the start. */
    long holding(Stock stock) {
        return holdings.getOrDefault(stock.index(), 0L);
    }

    int size() {
        return open.size();
    }
}
