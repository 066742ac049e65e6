package dev.bourse.gateway.backoffice.store;

import dev.bourse.admin.identity.SeenSignatures;
import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.store.AlertStore;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.admin.store.UserStore;
import dev.bourse.platform.access.Secret;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/** All that a gateway keeps outside the exchange. Used on the gateway's context. */
public interface GatewayStores {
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

    /** The files of identity documents. */
    DocumentStore documents();

    /** The calls that wait for a second operator. */
    ProposalStore proposals();

    /** Where withdrawals go. */
    DestinationStore destinations();

    /** When webhooks are due. */
    DeliveryStore deliveries();

    /** The layouts and other documents of users. */
    PreferenceStore preferences();

    /** The alerts of users. */
    AlertStore alerts();

    /** The orders that algorithms execute. */
    ParentStore parents();

    /** The secrets that were chosen together with their API keys, by key. All others are derived. */
    default Map<String, Secret> givenSecrets() {
        return Map.of();
    }
}
