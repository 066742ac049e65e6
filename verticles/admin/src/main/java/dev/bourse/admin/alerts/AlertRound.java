package dev.bourse.admin.alerts;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One pass through the alerts of some users, in batches. It looks at a user only when a batch needs more alerts,
 * because the gateway's event loop also carries the orders, and all users together can have millions of alerts.
 */
final class AlertRound {
    private final Iterator<String> users;
    private final Function<String, List<Alert>> alerts;
    private final Map<String, Map<Alert, Long>> searchedBefore;
    private final Map<String, Map<Alert, Long>> searched = new HashMap<>();
    private final Deque<Waiting> ahead = new ArrayDeque<>();
    private int count;

    /** @param searchTime the alert was not met up to this time. It only saves the analysis from searching again */
    record Waiting(String user, Alert alert, long searchTime) {}

    /** An empty round that precedes the first real one. */
    AlertRound(Function<String, List<Alert>> alerts) {
        this(List.of(), alerts, Map.of());
    }

    private AlertRound(
            List<String> users, Function<String, List<Alert>> alerts, Map<String, Map<Alert, Long>> searchedBefore) {
        this.users = users.iterator();
        this.alerts = alerts;
        this.searchedBefore = searchedBefore;
    }

    /** Creates the next round. It keeps the search times only of the alerts that this round has visited. */
    AlertRound next(List<String> nextUsers) {
        return new AlertRound(nextUsers, alerts, searched);
    }

    /** The next alerts. The batch is empty when the round is over. */
    List<Waiting> batch(int limit) {
        List<Waiting> batch = new ArrayList<>();
        while (batch.size() < limit && hasMore()) {
            batch.add(ahead.remove());
        }
        count += batch.size();
        return batch;
    }

    boolean hasMore() {
        while (ahead.isEmpty() && users.hasNext()) {
            String user = users.next();
            Map<Alert, Long> before = searchedBefore.getOrDefault(user, Map.of());
            for (Alert alert : alerts.apply(user)) {
                Waiting waiting = new Waiting(user, alert, before.getOrDefault(alert, 0L));
                ahead.add(waiting);
                searched(waiting, waiting.searchTime());
            }
        }
        return !ahead.isEmpty();
    }

    /** Records for the next round that an alert was not met up to this time. */
    void searched(Waiting waiting, long time) {
        searched.computeIfAbsent(waiting.user(), first -> new HashMap<>()).put(waiting.alert(), time);
    }

    /** The number of alerts in the batches so far. */
    int count() {
        return count;
    }
}
