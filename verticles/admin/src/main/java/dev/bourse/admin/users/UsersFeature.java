package dev.bourse.admin.users;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.call.SecondFactorCheck;
import dev.bourse.admin.identity.FirmMembership;
import dev.bourse.admin.identity.SecondFactorCodes;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.identity.Users;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.users.DemoCalls;
import dev.bourse.gateway.backoffice.users.Registrations;
import dev.bourse.gateway.backoffice.users.SimulatedAccounts;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.Account;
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
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Users with their passwords, second factors, sessions, API keys and preferences. Runs on the gateway's context. */
public final class UsersFeature implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(UsersFeature.class);
    private static final long EXPIRY_INTERVAL_MILLIS = 1_000;
    private static final long CLEANUP_INTERVAL_MILLIS = 60_000;
    private static final int PASSWORD_THREADS = 2;

    /** Passwords that are hashed or wait to be hashed. */
    private static final int MAX_PASSWORDS = 64;

    /** Largest difference between the time of a signed request and the clock. */
    private static final Duration SIGNATURE_WINDOW = Duration.ofSeconds(10);

    private final FeatureContext gateway;
    private final IdentityOptions options;
    private final GatewayStores stores;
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
    private @Nullable DemoCalls demo;

    public UsersFeature(FeatureContext gateway, IdentityOptions options, GatewayStores stores, SecureRandom random) {
        this.gateway = gateway;
        this.options = options;
        this.stores = stores;
        this.random = random;
        Secret secret = stores.secret();
        users = gateway.users();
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
                gateway.clock()::ageMillis);
        Telemetry telemetry = gateway.telemetry();
        passwords = new Passwords(
                gateway.vertx().createSharedWorkerExecutor("gateway-passwords", PASSWORD_THREADS),
                random,
                options.passwords().cost(),
                MAX_PASSWORDS,
                telemetry);
        codes = new SecondFactorCodes(secret, length -> {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            return bytes;
        });
        factors = new SecondFactors(users, changes, codes, gateway.clock());
        identity = new IdentityCalls(gateway, changes, sessions, sessionStore, passwords, factors, random, options);
        userCalls = new UserCalls(users, changes, sessions, passwords, random, gateway.clock(), options.maxUsers());
        telemetry.gauge("gateway.sessions", "Active sessions", sessions::size);
        telemetry.gauge("gateway.sessions.reused", "refresh tokens that were used twice", sessions::reused);
        telemetry.gauge("gateway.nonces", "nonces of signed requests in memory", signatures::remembered);
        LOG.info(
                "services can verify access tokens with the public key {}",
                sessions.verifying().text());
    }

    @Override
    public void addTo(Calls calls) {
        Clock clock = gateway.clock();
        identity.addTo(calls);
        new SecondFactorCalls(users, changes, codes, factors, identity, clock).addTo(calls);
        userCalls.addTo(calls);
        demo = new DemoCalls(gateway, calls, changes, passwords, identity, random, options.maxUsers());
        demo.addTo();
        new KeyCalls(users, changes, signatures, random, clock, gateway.exchange()).addTo(calls);
        new PreferenceCalls(gateway.vertx(), stores.preferences(), users, clock).addTo(calls);
        gateway.vertx().setPeriodic(CLEANUP_INTERVAL_MILLIS, timer -> deleteUnverified());
        gateway.vertx().setPeriodic(EXPIRY_INTERVAL_MILLIS, timer -> factors.storeUnstored());
    }

    /**
     * Loads all users, and follows their changes.
     *
     * @param closeUnauthenticated closes the connections whose session or key has ended
     */
    public Future<?> follow(Runnable closeUnauthenticated) {
        gateway.vertx()
                .setPeriodic(
                        EXPIRY_INTERVAL_MILLIS,
                        timer -> sessions.expire(gateway.clock().retentionMillis()));
        return stores.users().follow(new UserChangeListener(users, sessions, gateway.clock(), closeUnauthenticated));
    }

    /**
     * Creates the first operator if there is no user, and lets the owner of the folder recover one. Call it once the
     * users are loaded.
     */
    public Future<Void> ensureOperator(Folder folder) {
        new OperatorRecovery(
                        gateway.vertx(), folder, users, changes, passwords, stores.audit(), random, gateway.clock())
                .watch();
        // A password file without any user suggests a lost database. Keep the file until the exchange has accepted this
        // database.
        return gateway.vertx()
                .executeBlocking(() -> folder.read(FirstPassword.FILE).isPresent())
                .compose(earlier ->
                        earlier && users.all().isEmpty() ? gateway.exchange().declared() : Future.succeededFuture())
                .compose(checked -> FirstOperator.create(
                        gateway.vertx(),
                        folder,
                        users,
                        changes,
                        random,
                        options.firstPassword(),
                        gateway.clock().millis()));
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

    /** The accounts of simulated traders, once the calls are added. */
    public SimulatedAccounts simulatedAccounts() {
        return Objects.requireNonNull(demo);
    }

    /** The sessions that ended after the one with the given number. */
    public SessionSource.LocalStatement ended(long after) {
        return new SessionSource.LocalStatement(
                sessions.verifying().text(),
                sessions.endedList(after, gateway.clock().millis()));
    }

    /** Deletes registered users that were not verified in time, so that others can register. */
    private void deleteUnverified() {
        if (users.registered() == 0 || !gateway.exchange().isCurrent()) {
            return;
        }
        gateway.exchange().caughtUp().onSuccess(caughtUp -> {
            Registrations review = Registrations.review(
                    users,
                    account -> gateway.exchange()
                            .model()
                            .account(account)
                            .map(Account::kyc)
                            .orElse(Kyc.PENDING),
                    gateway.clock().millis()
                            - options.registration().unverifiedLifetime().toMillis());
            review.verified().forEach(user -> changes.change(user.name(), User::permanent));
            review.expired().forEach(user -> changes.remove(user).onSuccess(removed -> closeAccount(user)));
        });
    }

    /** This frees the exchange's capacity for another account. An account that is not empty is kept. */
    private void closeAccount(User user) {
        user.claim()
                .ifPresent(claim ->
                        gateway.exchange().submit(gateway.exchange().commands().close(claim.account())));
    }
}
