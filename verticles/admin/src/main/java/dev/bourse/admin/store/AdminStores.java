package dev.bourse.admin.store;

import dev.bourse.admin.identity.SeenSignatures;
import dev.bourse.admin.identity.SessionState;
import dev.bourse.platform.access.Secret;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/** The stores of users, sessions, alerts and the audit log. Used on one context. */
public interface AdminStores {
    /** The secret of all gateways, from which every key is derived. */
    Secret secret();

    /** The users with their keys. */
    UserStore users();

    /** @param listener receives the sessions of all gateways, with the number of the change */
    SessionStore sessions(ObjLongConsumer<SessionState> listener);

    /** The signatures that must not be accepted again. */
    SeenSignatures signatures();

    /** The audit log. */
    AuditLog audit();

    /** The layouts and other documents of users. */
    PreferenceStore preferences();

    /** The alerts of users. */
    AlertStore alerts();

    /** The secrets that were chosen together with their API keys, by key. All others are derived. */
    default Map<String, Secret> givenSecrets() {
        return Map.of();
    }

    /**
     * When the stores were last restored, in milliseconds since 1970, or 0. Counters continue from this value, so that
     * no number is reused.
     */
    default long restoreTime() {
        return 0;
    }
}
