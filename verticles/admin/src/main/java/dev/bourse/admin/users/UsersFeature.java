package dev.bourse.admin.users;

import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.call.SecondFactorCheck;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.admin.identity.Invitations;
import dev.bourse.admin.identity.SecondFactorCodes;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.AdminStores;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Users with their passwords, second factors, sessions, API keys and preferences. Runs on the gateway's context. */
public final class UsersFeature implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(UsersFeature.class);
    private static final long EXPIRY_INTERVAL_MILLIS = 1_000;

    private static final int PASSWORD_THREADS = 2;

    /** Passwords that are hashed or wait to be hashed. */
    private static final int MAX_PASSWORDS = 64;

    /** Largest difference between the time of a signed request and the clock. */
    private static final Duration SIGNATURE_WINDOW = Duration.ofSeconds(10);

    private final AdminContext admin;
    private final IdentityOptions options;
    private final AdminStores stores;
    private final SecureRandom random;
    private final Users users;
    private final UserChanges changes;
    private final SessionStore sessionStore;
    private final Sessions sessions;
    private final Signatures signatures;
    private final Passwords passwords;
    private final SecondFactorCodes codes;
    private final SecondFactors factors;
    private final UserCalls userCalls;
    private final IdentityCalls identity;

    public UsersFeature(AdminContext admin, IdentityOptions options, AdminStores stores, SecureRandom random) {
        this.admin = admin;
        this.options = options;
        this.stores = stores;
        this.random = random;
        Secret secret = stores.secret();
        users = admin.users();
        changes = new UserChanges(users, stores.users());
        sessionStore = stores.sessions((session, number) -> sessions().apply(session, number));
        sessions = new Sessions(secret, users, options.sessions(), sessionStore::add);
        signatures = new Signatures(
                users,
                secret,
                stores.givenSecrets(),
                SIGNATURE_WINDOW,
                options.maxNonces(),
                stores.signatures(),
                admin.clock()::ageMillis);
        Telemetry telemetry = admin.telemetry();
        passwords = new Passwords(
                admin.vertx().createSharedWorkerExecutor("gateway-passwords", PASSWORD_THREADS),
                random,
                options.passwords().cost(),
                MAX_PASSWORDS,
                telemetry);
        codes = new SecondFactorCodes(secret, length -> {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return bytes;
        });
        factors = new SecondFactors(users, changes, codes, admin.clock());
        identity = new IdentityCalls(admin, changes, sessions, sessionStore, passwords, factors, random, options);
        userCalls = new UserCalls(admin, changes, sessions, passwords, random, options.maxUsers());
        telemetry.gauge("gateway.sessions", "Active sessions", sessions::size);
        telemetry.gauge("gateway.sessions.reused", "refresh tokens that were used twice", sessions::reused);
        telemetry.gauge("gateway.nonces", "nonces of signed requests in memory", signatures::remembered);
        LOG.info(
                "services can verify access tokens with the public key {}",
                sessions.verifying().text());
    }

    @Override
    public void addTo(Calls calls) {
        Clock clock = admin.clock();
        identity.addTo(calls);
        new SecondFactorCalls(users, changes, codes, factors, identity, clock).addTo(calls);
        userCalls.addTo(calls);
        new InvitationCalls(users, this, identity, new Invitations(stores.secret()), clock).addTo(calls);
        new CallerCalls(sessions, signatures, clock).addTo(calls);

        new KeyCalls(users, changes, signatures, random, clock, admin.exchange()).addTo(calls);
        new PreferenceCalls(admin.vertx(), stores.preferences(), users, clock).addTo(calls);

        admin.vertx().setPeriodic(EXPIRY_INTERVAL_MILLIS, timer -> factors.storeUnstored());
    }

    /**
     * Loads all users, and follows their changes.
     *
     * @param closeUnauthenticated closes the connections whose session or key has ended
     */
    public Future<?> follow(Runnable closeUnauthenticated) {
        admin.vertx()
                .setPeriodic(
                        EXPIRY_INTERVAL_MILLIS,
                        timer -> sessions.expire(admin.clock().retentionMillis()));
        return stores.users().follow(new UserChangeListener(users, sessions, admin.clock(), closeUnauthenticated));
    }

    /**
     * Creates the first operator if there is no user, and lets the owner of the folder recover one. Call it once the
     * users are loaded.
     */
    public Future<Void> ensureOperator(Folder folder) {
        new OperatorRecovery(admin.vertx(), folder, users, changes, passwords, stores.audit(), random, admin.clock())
                .watch();
        // Keep the password file until the exchange has accepted this database.
        return seemLost(folder)
                .compose(lost -> lost ? admin.exchange().declared() : Future.succeededFuture())
                .compose(checked -> FirstOperator.create(
                        admin.vertx(),
                        folder,
                        users,
                        changes,
                        random,
                        options.firstPassword(),
                        admin.clock().millis()));
    }

    /** A password file without any user suggests a lost database. */
    public Future<Boolean> seemLost(Folder folder) {
        return admin.vertx()
                .executeBlocking(() -> folder.read(FirstPassword.FILE).isPresent())
                .map(used -> used && users.all().isEmpty());
    }

    public SecondFactorCheck secondFactors() {
        return factors;
    }

    public Sessions sessions() {
        return sessions;
    }

    public Signatures signatures() {
        return signatures;
    }

    public UserChanges changes() {
        return changes;
    }

    /** Creates a member of a firm with the name and the password in a body. */
    public Future<User> createMember(Body.NewFirmMember body, FirmMembership membership) {
        return userCalls.createMember(body, membership);
    }

    /** Starts a session for a user whom the caller has authenticated. */
    public JsonObject beginSession(String user) {
        if (users.user(user).filter(User::enabled).isEmpty()) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "User " + user + " does not exist or is disabled");
        }
        return identity.begin(user);
    }

    /** The sessions that ended after the one with the given number. */
    public SessionSource.LocalStatement ended(long after) {
        return new SessionSource.LocalStatement(
                sessions.verifying().text(),
                sessions.endedList(after, admin.clock().millis()));
    }

    public Passwords passwords() {
        return passwords;
    }

    /** Throws a {@link Problem} if no further user can be created. */
    public void requireRoom() {
        userCalls.requireRoom();
    }
}
