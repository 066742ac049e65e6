package dev.bourse.gateway.backoffice.store.memory;

import static io.vertx.core.Future.succeededFuture;

import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/** The sessions of successive gateways, so that a session that has ended stays ended. Thread-safe. */
final class MemorySessions {
    private final Clock clock;
    private final Map<String, NumberedSession> sessions = new LinkedHashMap<>();
    private long changes;

    private record NumberedSession(SessionState state, long number) {}

    MemorySessions(Clock clock) {
        this.clock = clock;
    }

    synchronized void replay(ObjLongConsumer<SessionState> listener) {
        sessions.values().forEach(session -> listener.accept(session.state(), session.number()));
    }

    /** The store for one gateway. No other gateway runs beside it, so it detects the reuse of a token itself. */
    SessionStore reportingTo(ObjLongConsumer<SessionState> listener) {
        return new SessionStore() {
            @Override
            public void add(SessionState session) {
                listener.accept(session, put(session));
            }

            @Override
            public Future<Boolean> refresh(SessionState session) {
                add(session);
                return succeededFuture(true);
            }
        };
    }

    private synchronized long put(SessionState session) {
        long now = clock.retentionMillis();
        sessions.values().removeIf(old -> old.state().expiresMillis() <= now);
        sessions.put(session.id(), new NumberedSession(session, ++changes));
        return changes;
    }
}
