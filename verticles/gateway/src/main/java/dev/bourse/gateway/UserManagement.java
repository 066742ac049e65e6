package dev.bourse.gateway;

import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.accounts.AccountCalls;
import dev.bourse.gateway.accounts.DocumentCalls;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Audit;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ChangedValues;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.firms.AllocationCalls;
import dev.bourse.gateway.firms.FirmCalls;
import dev.bourse.gateway.firms.MemberCalls;
import dev.bourse.gateway.market.BookHashCalls;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.port.SessionStore;
import dev.bourse.gateway.routing.RoutingCalls;
import dev.bourse.gateway.storage.GatewayDatabase;
import dev.bourse.gateway.users.DemoCalls;
import dev.bourse.gateway.users.IdentityCalls;
import dev.bourse.gateway.users.InternalUsers;
import dev.bourse.gateway.users.KeyCalls;
import dev.bourse.gateway.users.Passwords;
import dev.bourse.gateway.users.PreferenceCalls;
import dev.bourse.gateway.users.Registrations;
import dev.bourse.gateway.users.UserCalls;
import dev.bourse.gateway.users.UserChangeListener;
import dev.bourse.gateway.users.UserChanges;
import dev.bourse.gateway.users.identity.Sessions;
import dev.bourse.gateway.users.identity.Signatures;
import dev.bourse.gateway.users.identity.User;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the components for users, sessions, API keys and the audit log. Runs on the gateway's context. */
final class UserManagement {
    private static final Logger LOG = LoggerFactory.getLogger(UserManagement.class);
    private static final long CLEANUP_INTERVAL_MILLIS = 60_000;
    private static final int PASSWORD_THREADS = 2;

    private final Vertx vertx;
    private final IdentityOptions options;
    private final Storage storage;
    private final Clock clock;
    private final SecureRandom random;
    private final Users users = new Users();
    private final Promise<Void> usersLoaded = Promise.promise();
    private final GatewayDatabase database;
    private final SessionStore sessionStore;
    private final UserChanges changes;
    private final Sessions sessions;
    private final Signatures signatures;
    private final Passwords passwords;
    private final InternalUsers programs;

    UserManagement(
            Vertx vertx,
            IdentityOptions options,
            Storage storage,
            Duration auditRetention,
            Clock clock,
            Telemetry telemetry,
            SecureRandom random) {
        this.vertx = vertx;
        this.options = options;
        this.storage = storage;
        this.clock = clock;
        this.random = random;
        String run = IdentityCalls.id(random);
        database = new GatewayDatabase(
                storage.database(), storage.secret(), run, options.signatures().maxNonces(), auditRetention, clock);
        changes = new UserChanges(users, database.users());
        sessionStore = database.sessions((session, number) -> sessions().apply(session, number));
        sessions = new Sessions(storage.secret(), users, options.sessions(), sessionStore::add);
        signatures = new Signatures(
                users,
                storage.secret(),
                options.signatures().window(),
                options.signatures().maxNonces(),
                database.signatures());
        passwords = new Passwords(
                vertx.createSharedWorkerExecutor("gateway-passwords", PASSWORD_THREADS),
                random,
                options.passwords().cost(),
                options.passwords().maxWaiting(),
                telemetry);
        programs = new InternalUsers(users, changes, passwords, signatures, random, clock);
        database.measure(telemetry);
        telemetry.gauge("gateway.sessions", "sessions that have not ended", sessions::size);
        telemetry.gauge("gateway.sessions.reused", "refresh tokens that were used twice", sessions::reused);
        telemetry.gauge("gateway.nonces", "nonces of signed requests in memory", signatures::remembered);
        LOG.info(
                "services can verify access tokens with the public key {}",
                sessions.verifying().text());
    }

    Users users() {
        return users;
    }

    /** Parent orders act for their users, so they begin to run when the users are loaded. */
    RoutingCalls routing(
            ExchangeService exchange, AccountAccess accounts, GatewayServer.Processes processes, Telemetry telemetry) {
        RoutingCalls.Gateway parts = new RoutingCalls.Gateway(
                exchange, users, accounts, database.parents(), storage.secret(), processes.own());
        RoutingCalls routing =
                new RoutingCalls(vertx.getOrCreateContext(), processes.routing(), parts, clock, telemetry);
        usersLoaded.future().onSuccess(loaded -> routing.start());
        return routing;
    }

    Sessions sessions() {
        return sessions;
    }

    Signatures signatures() {
        return signatures;
    }

    Future<InternalUsers.Credentials> credentials(String program, Role role) {
        return programs.credentials(program, role);
    }

    SessionSource.SignedStatement ended(long after) {
        return new SessionSource.SignedStatement(sessions.verifying().text(), sessions.ended(after, clock.millis()));
    }

    Audit audit(ExchangeService exchange) {
        return new Audit(database.audit(), new ChangedValues(users, exchange), clock);
    }

    void addTo(Calls calls, ExchangeService exchange, AccountAccess accounts) {
        double attemptsPerSecond = options.passwords().attemptsPerSecond();
        IdentityCalls.Terms terms = new IdentityCalls.Terms(
                options.registration().open(), options.registration().maxUnverified(), attemptsPerSecond, (int)
                        Math.max(1, 10 * attemptsPerSecond));
        IdentityCalls identity =
                new IdentityCalls(users, changes, sessions, sessionStore, passwords, random, clock, terms);
        identity.addTo(calls);
        new DemoCalls(options.registration().demo(), calls, changes, passwords, identity, random, clock).addTo();
        new KeyCalls(users, changes, signatures, random, clock).addTo(calls);
        UserCalls userCalls = new UserCalls(users, changes, sessions, passwords, random, clock, options.maxUsers());
        userCalls.addTo(calls);
        new MemberCalls(users, changes, userCalls, accounts, audit(exchange)).addTo(calls);
        new FirmCalls(exchange, accounts).addTo(calls);
        new AllocationCalls(exchange, accounts).addTo(calls);
        new PreferenceCalls(database.preferences(), users, clock).addTo(calls);
        new BookHashCalls(exchange, users, clock).addTo(calls);
        new DocumentCalls(vertx, users, database.documents()).addTo(calls);
        new AccountCalls(exchange, users, accounts, changes, clock).addTo(calls);
    }

    /**
     * Loads all users, and creates the first operator if there is no user.
     *
     * @param closeUnauthenticated closes the connections whose session or key has ended
     */
    Future<Void> start(ExchangeService exchange, FirstPassword firstPassword, Runnable closeUnauthenticated) {
        vertx.setPeriodic(CLEANUP_INTERVAL_MILLIS, timer -> deleteUnverified(exchange));
        return follow(closeUnauthenticated)
                .onSuccess(loaded -> usersLoaded.complete())
                .compose(loaded -> FirstOperator.create(
                        vertx, storage.folder(), users, changes, random, firstPassword, clock.millis()));
    }

    /** Loads all users, and follows their changes. */
    Future<Void> follow(Runnable closeUnauthenticated) {
        return database.users()
                .follow(new UserChangeListener(users, sessions, clock, closeUnauthenticated))
                .compose(loaded -> database.resume(vertx, storage.folder()))
                .onSuccess(resumed -> database.start(vertx));
    }

    /** Stores the changes that the database does not have yet. */
    Future<Void> stop() {
        return database.stop(vertx, storage.folder());
    }

    /** Deletes registered users that were not verified in time, so that others can register. */
    private void deleteUnverified(ExchangeService exchange) {
        if (users.registered() == 0) {
            return;
        }
        exchange.caughtUp().onSuccess(caughtUp -> {
            Registrations review = Registrations.review(
                    users,
                    account ->
                            exchange.model().account(account).map(Account::kyc).orElse(Kyc.PENDING),
                    clock.millis() - options.registration().unverifiedLifetime().toMillis());
            review.verified().forEach(user -> changes.change(user.name(), User::permanent));
            review.expired().forEach(changes::remove);
        });
    }
}
