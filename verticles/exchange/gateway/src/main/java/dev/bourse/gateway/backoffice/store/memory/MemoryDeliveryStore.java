package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.gateway.backoffice.store.DeliveryStore;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;

/** The attempts of webhooks. */
final class MemoryDeliveryStore implements DeliveryStore {
    private final Map<String, Turn> latest = new HashMap<>();

    void copyFrom(MemoryDeliveryStore other) {
        latest.putAll(other.latest);
    }

    @Override
    public Future<Turn> take(String id, boolean mayBeFirst, long now, long until) {
        Turn last = latest.getOrDefault(id, new Turn(0, mayBeFirst ? now : until));
        if (last.due() > now) {
            return succeededFuture(new Turn(0, last.due()));
        }
        Turn next = new Turn(last.attempt() + 1, until);
        latest.put(id, next);
        return succeededFuture(next);
    }

    @Override
    public Future<Boolean> end(String id, int attempt, long due) {
        Turn last = latest.get(id);
        return succeededFuture(
                last != null && last.attempt() == attempt && latest.replace(id, last, new Turn(attempt, due)));
    }

    @Override
    public Future<Void> restart(String id) {
        latest.replace(id, new Turn(0, 0));
        return succeededFuture();
    }
}
