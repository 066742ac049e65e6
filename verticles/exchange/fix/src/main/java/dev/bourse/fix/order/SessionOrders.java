package dev.bourse.fix.order;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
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
    /** The ids of the brackets that have ended and still wait for their exit. */
    private final TreeSet<Long> awaitingExit = new TreeSet<>();
    /** The order ids by recent intermediate ClOrdIDs, which are neither the first nor the latest of their order. */
    private final LinkedHashMap<String, Long> byFormerId = new LinkedHashMap<>();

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

    /** As {@link #find(String)}, but also by the ClOrdID of a request that waits to change the order. */
    @Nullable
    SessionOrder findNamed(String clientId) {
        PendingRequest request = requests.find(clientId);
        return find(request == null ? clientId : request.order().firstClientId());
    }

    /** As {@link #findNamed}, but also by a ClOrdID that the order had between its first and its latest. */
    @Nullable
    SessionOrder findByAnyId(String clientId) {
        SessionOrder order = findNamed(clientId);
        Long id = byFormerId.get(clientId);
        return order != null || id == null ? order : find(id);
    }

    /** The open orders, oldest first. */
    List<SessionOrder> open() {
        return unfinished().stream().filter(SessionOrder::isOpen).toList();
    }

    /** What the exit order of a bracket inherits. */
    EchoedFields echoedOf(long bracketId) {
        SessionOrder bracket = find(bracketId);
        return bracket == null ? EchoedFields.NONE : bracket.echoed;
    }

    boolean mayHaveForgotten() {
        return ended.size() == MAX_ENDED;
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
            byFormerId.putLast(order.clientId, order.id);
            if (byFormerId.size() > RequestQueue.MAX_USED_IDS) {
                byFormerId.pollFirstEntry();
            }
        }
        order.clientId = clientId;
        byClientId.put(clientId, order);
    }

    void end(SessionOrder order, char status) {
        order.status = status;
        if (order.awaitsExit) {
            awaitingExit.add(order.id);
        } else {
            ended.add(order);
        }
        if (ended.size() > MAX_ENDED) {
            remove(ended.remove());
        }
    }

    /** Lets the session forget a bracket once it has ended. A session that awaits an exit is not idle. */
    void stopAwaitingExit(long bracketId) {
        SessionOrder bracket = find(bracketId);
        if (bracket != null && bracket.awaitsExit) {
            bracket.awaitsExit = false;
            awaitingExit.remove(bracketId);
            if (!bracket.isOpen()) {
                end(bracket, bracket.status);
            }
        }
    }

    /** Stops waiting for the exits of ended brackets. One that has only closed a position never gets an exit. */
    void stopAwaitingExits() {
        while (!awaitingExit.isEmpty()) {
            stopAwaitingExit(awaitingExit.removeFirst());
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
        awaitingExit.clear();
        byFormerId.clear();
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
        if (snapshot.since(3)) {
            snapshot.values("former ClOrdIDs", byFormerId, String.class, long.class);
        }
        requests.transfer(snapshot);
    }
}
