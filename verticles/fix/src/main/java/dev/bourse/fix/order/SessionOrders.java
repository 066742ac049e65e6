package dev.bourse.fix.order;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/** The open orders of a session, its latest ended ones, and its requests. Not thread-safe. */
final class SessionOrders {
    private static final int MAX_ENDED = 256;

    final RequestQueue requests;

    private final Long2ObjectHashMap<SessionOrder> byId = new Long2ObjectHashMap<>();
    private final Map<String, SessionOrder> byClientId = new HashMap<>();
    private final ArrayDeque<SessionOrder> ended = new ArrayDeque<>();

    SessionOrders(int stream) {
        requests = new RequestQueue(stream);
    }

    @Nullable
    SessionOrder find(long id) {
        return byId.get(id);
    }

    /** The order whose first or latest ClOrdID this is. */
    @Nullable
    SessionOrder find(String clientId) {
        return byClientId.get(clientId);
    }

    /** The open orders, oldest first. */
    List<SessionOrder> open() {
        return unfinished().stream().filter(SessionOrder::isOpen).toList();
    }

    boolean isIdle() {
        return byId.size() == ended.size() && requests.size() == 0;
    }

    void add(SessionOrder order) {
        byId.put(order.id, order);
        byClientId.put(order.identity.firstClientId(), order);
        byClientId.put(order.clientId, order);
        if (!order.isOpen()) {
            end(order, order.status);
        }
    }

    void rename(SessionOrder order, String clientId) {
        if (!order.clientId.equals(order.identity.firstClientId())) {
            byClientId.remove(order.clientId, order);
        }
        order.clientId = clientId;
        byClientId.put(clientId, order);
    }

    void end(SessionOrder order, char status) {
        order.status = status;
        if (!order.awaitsExit) {
            ended.add(order);
        }
        if (ended.size() > MAX_ENDED) {
            remove(ended.remove());
        }
    }

    /** An exit order has all shares of its bracket. Until then, the session must know the bracket and is not idle. */
    void protect(long bracketId) {
        SessionOrder bracket = find(bracketId);
        if (bracket != null && bracket.awaitsExit) {
            bracket.awaitsExit = false;
            if (!bracket.isOpen()) {
                end(bracket, bracket.status);
            }
        }
    }

    /** The open orders and the brackets that wait for their exit, oldest first. */
    List<SessionOrder> unfinished() {
        return byId.values().stream()
                .filter(order -> order.isOpen() || order.awaitsExit)
                .sorted(Comparator.comparingLong(order -> order.id))
                .toList();
    }

    /** Removes and returns all orders, oldest first. */
    List<SessionOrder> removeAll() {
        List<SessionOrder> all = byId.values().stream()
                .sorted(Comparator.comparingLong(order -> order.id))
                .toList();
        byId.clear();
        byClientId.clear();
        ended.clear();
        return all;
    }

    void remove(SessionOrder order) {
        byId.remove(order.id);
        byClientId.remove(order.identity.firstClientId(), order);
        byClientId.remove(order.clientId, order);
    }

    void transfer(EntryBytes snapshot) {
        List<SessionOrder> all =
                Stream.concat(ended.stream(), unfinished().stream()).toList();
        snapshot.objects("orders", all, SessionOrder.Key.class, SessionOrder::key, SessionOrder.Key::order, order -> {
            order.transfer(snapshot);
            if (snapshot.isLoading()) {
                add(order);
            }
        });
        requests.transfer(snapshot);
    }
}
