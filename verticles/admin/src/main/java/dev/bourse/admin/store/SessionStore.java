package dev.bourse.admin.store;

import dev.bourse.admin.identity.SessionState;
import io.vertx.core.Future;

/** Shares sessions between gateways. Used on the gateway's context, on which its futures complete. */
public interface SessionStore {
    /** Shares a session that has begun or ended here. */
    void add(SessionState session);

    /**
     * Shares a session that was refreshed here. Returns false if the session has ended, or if another gateway has used
     * the same refresh token. While this cannot be checked, it returns true. The double use is found at the next
     * refresh.
     */
    Future<Boolean> refresh(SessionState session);
}
