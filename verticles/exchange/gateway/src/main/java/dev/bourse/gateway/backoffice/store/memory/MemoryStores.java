package dev.bourse.gateway.backoffice.store.memory;

import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.Key;
import dev.bourse.admin.identity.Password;
import dev.bourse.admin.identity.SeenSignatures;
import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.store.AlertStore;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.admin.store.UserStore;
import dev.bourse.gateway.backoffice.store.DeliveryStore;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.gateway.backoffice.store.DocumentStore;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/**
 * All stores of one gateway in memory. Not thread-safe, but a copy can go to another thread.
 *
 * <p>Copies share the sessions and the preferences. Those belong to the people who watch a market, who stay signed in
 * and keep their layouts when the market goes back in time.
 */
public final class MemoryStores implements GatewayStores {
    private static final int SECRET_BYTES = 32;
    private static final String NO_PASSWORD = Password.unmatchable(Password.Cost.DEFAULT);

    private final Secret secret;
    private final Clock clock;
    private final Map<String, Secret> givenSecrets = new HashMap<>();
    private final MemorySessions sessions;
    private final MemoryPreferences preferences;
    private final MemoryUserStore users = new MemoryUserStore();
    private final MemoryDestinationStore destinations = new MemoryDestinationStore();
    private final MemoryDeliveryStore deliveries = new MemoryDeliveryStore();
    private final MemoryParentStore parents = new MemoryParentStore();
    private final MemoryAlertStore alerts = new MemoryAlertStore(users);
    private final MemoryAuditLog audit;
    private final MemoryProposalStore proposals;

    /** Empty stores with a new secret. */
    public MemoryStores(SecureRandom random) {
        this(newSecret(random), Clock.SYSTEM, new MemorySessions(Clock.SYSTEM), new MemoryPreferences());
    }

    private MemoryStores(Secret secret, Clock clock, MemorySessions sessions, MemoryPreferences preferences) {
        this.secret = secret;
        this.clock = clock;
        this.sessions = sessions;
        this.preferences = preferences;
        audit = new MemoryAuditLog(secret);
        proposals = new MemoryProposalStore(clock);
    }

    private static Secret newSecret(SecureRandom random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return Secret.of(bytes);
    }

    /**
     * Adds the owner of an account that the exchange has, with an API key and without a password.
     *
     * @param keySecret 32 bytes or more in base64url, such as any 64 letters and digits
     * @throws IllegalArgumentException if the secret has another form, or if the name, account or key is taken
     */
    public MemoryStores addTrader(String name, int account, String key, String keySecret) {
        Secret given = Secret.ofText(keySecret);
        if (!given.text().equals(keySecret)) {
            throw new IllegalArgumentException("the secret of " + name + " is not base64url without padding");
        }
        long now = clock.millis();
        users.add(User.created(name, Role.TRADER, now, NO_PASSWORD, /* registered= */ false)
                .withAccount(new AccountClaim(account, now, name, List.of(), "verified", "", ""))
                .withKey(new Key(key, name, now, Set.of(Scope.READ, Scope.TRADE, Scope.WITHDRAW), List.of(), 0)));
        givenSecrets.put(key, given);
        return this;
    }

    /** Adds an operator without a password. */
    public MemoryStores addOperator(String name) {
        users.add(User.created(name, Role.OPERATOR, clock.millis(), NO_PASSWORD, /* registered= */ false));
        return this;
    }

    /** Stores with the same content, which change independently of these. */
    public MemoryStores copy() {
        MemoryStores copy = new MemoryStores(secret, clock, sessions, preferences);
        copy.givenSecrets.putAll(givenSecrets);
        copy.users.copyFrom(users);
        copy.destinations.copyFrom(destinations);
        copy.deliveries.copyFrom(deliveries);
        copy.parents.copyFrom(parents);
        copy.alerts.copyFrom(alerts);
        copy.audit.copyFrom(audit);
        copy.proposals.copyFrom(proposals);
        return copy;
    }

    @Override
    public Secret secret() {
        return secret;
    }

    @Override
    public Map<String, Secret> givenSecrets() {
        return Map.copyOf(givenSecrets);
    }

    @Override
    public SessionStore sessions(ObjLongConsumer<SessionState> listener) {
        users.afterLoading(() -> sessions.replay(listener));
        return sessions.reportingTo(listener);
    }

    @Override
    public SeenSignatures signatures() {
        return SeenSignatures.NONE;
    }

    @Override
    public DocumentStore documents() {
        return users;
    }

    @Override
    public PreferenceStore preferences() {
        return preferences.of(users);
    }

    @Override
    public UserStore users() {
        return users;
    }

    @Override
    public AuditLog audit() {
        return audit;
    }

    @Override
    public ProposalStore proposals() {
        return proposals;
    }

    @Override
    public DestinationStore destinations() {
        return destinations;
    }

    @Override
    public DeliveryStore deliveries() {
        return deliveries;
    }

    @Override
    public AlertStore alerts() {
        return alerts;
    }

    @Override
    public ParentStore parents() {
        return parents;
    }
}
