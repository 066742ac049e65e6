package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.identity.SeenSignatures;
import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.store.AdminStores;
import dev.bourse.admin.store.AlertStore;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.admin.store.UserStore;
import dev.bourse.database.Database;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.pubsub.PgSubscriber;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the gateways have in common: users, alerts, sessions, accepted signatures, and the audit log. A change of one
 * gateway is known to the others within half a second. Runs on the gateway's context.
 */
public class AdminDatabase implements AdminStores {
    /** The schema with the gateway's tables. */
    public static final String SCHEMA = "gateway";

    private static final Logger LOG = LoggerFactory.getLogger(AdminDatabase.class);
    private static final long FOLLOW_MILLIS = 500;
    private static final long CLEAN_MILLIS = 60_000;
    private static final long STOP_MILLIS = 2_000;

    /** The first gateway stores its fingerprint, and the others read the stored one. */
    private static final String FINGERPRINT = """
        INSERT INTO gateway.secret AS first (fingerprint) VALUES ($1)
        ON CONFLICT (only_row) DO UPDATE SET fingerprint = first.fingerprint RETURNING fingerprint\
        """;

    /** What the earlier secret has encrypted can no longer be read. */
    private static final String REPLACE_SECRET = """
        WITH destinations AS (UPDATE gateway.destinations SET removed = true),
            proposals AS (
                UPDATE gateway.proposals SET status = 'REFUSED', decider = '~gateway', body = NULL
                WHERE status = 'OPEN')
        UPDATE gateway.secret SET fingerprint = $1\
        """;

    /** The first gateway stores the kind of market, and the others read the stored one. */
    private static final String KIND = """
        INSERT INTO gateway.market AS first (simulated) VALUES ($1)
        ON CONFLICT (only_row) DO UPDATE SET simulated = first.simulated RETURNING simulated\
        """;

    private static final String OLD_SESSIONS = "DELETE FROM gateway.sessions WHERE expires_millis < $1";
    private static final String OLD_SIGNATURES = "DELETE FROM gateway.signatures WHERE expires_millis < $1";
    private static final String OLD_ENTRIES =
            "SELECT number, hash FROM gateway.audit WHERE time < $1 ORDER BY number DESC LIMIT 1";
    private static final String DELETE_ENTRIES = "DELETE FROM gateway.audit WHERE number <= $1";

    private final String url;
    protected final String address;
    private final Secret secret;
    protected final Tables tables;
    protected final Clock clock;
    protected final Duration auditRetention;
    private final DatabaseUserStore users;
    private final DatabaseSessionStore sessions;
    private final SharedSignatures signatures;
    private final DatabaseAuditLog audit;
    private final DatabaseIdentity identity;
    private final ChangeFeed feed;
    private final List<Long> timers = new ArrayList<>();
    private ObjLongConsumer<SessionState> sessionListener = (session, number) -> {};

    /**
     * @param run identifies this run of the gateway
     * @param maxSignatures maximum number of signatures in memory
     * @param auditRetention how long entries of the audit log are kept
     */
    public AdminDatabase(
            Database database, Secret secret, String run, int maxSignatures, Duration auditRetention, Clock clock) {
        this.secret = secret;
        this.clock = clock;
        this.auditRetention = auditRetention;
        url = database.options().url();
        address = database.options().address();
        tables = new Tables(database.pool());
        feed = new ChangeFeed(tables, new Changes());
        users = new DatabaseUserStore(
                tables, feed::catchUp, () -> Tables.untilAvailable(database.vertx(), feed::catchUp));

        sessions = new DatabaseSessionStore(tables, run);
        signatures = new SharedSignatures(tables, maxSignatures);

        audit = new DatabaseAuditLog(tables, secret);
        identity = new DatabaseIdentity(database.vertx(), tables, address, audit, clock);
    }

    /** What the database keeps of the gateways' secret, to recognise it. */
    public static String fingerprint(Secret secret) {
        return secret.derive("fingerprint").text();
    }

    /** Creates or updates the tables. Returns the fingerprint of the gateways' secret, if it is not the given one. */
    public static Future<Optional<String>> prepare(Database database, Secret secret) {
        String fingerprint = fingerprint(secret);
        Tables tables = new Tables(database.pool());
        return database.migrate(SCHEMA)
                .compose(ready ->
                        Tables.untilAvailable(database.vertx(), () -> tables.probe(FINGERPRINT, Tuple.of(fingerprint))))
                .map(rows ->
                        Optional.of(rows.iterator().next().getString(0)).filter(stored -> !stored.equals(fingerprint)));
    }

    /** Makes this the secret of all gateways, after recording the change in the audit log. */
    public static Future<?> replaceSecret(Database database, Secret secret, AuditEntry entry) {
        Tables tables = new Tables(database.pool());
        return new DatabaseAuditLog(tables, secret)
                .add(entry)
                .compose(recorded -> tables.execute(REPLACE_SECRET, Tuple.of(fingerprint(secret))));
    }

    /** Stores the kind of market at the first start. Fails if the database belongs to the other kind. */
    public static Future<Void> declare(Database database, MarketOptions market) {
        Tables tables = new Tables(database.pool());
        return Tables.untilAvailable(database.vertx(), () -> tables.probe(KIND, Tuple.of(!market.real())))
                .compose(rows -> rows.iterator().next().getBoolean(0) != market.real()
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StartFailure(market.otherKind(
                                "the database " + database.options().address()))));
    }

    @Override
    public Secret secret() {
        return secret;
    }

    @Override
    public UserStore users() {
        return users;
    }

    @Override
    public SessionStore sessions(ObjLongConsumer<SessionState> listener) {
        sessionListener = listener;
        return sessions;
    }

    @Override
    public SeenSignatures signatures() {
        return signatures;
    }

    @Override
    public AuditLog audit() {
        return audit;
    }

    @Override
    public PreferenceStore preferences() {
        return new DatabasePreferenceStore(tables);
    }

    @Override
    public AlertStore alerts() {
        return new DatabaseAlertStore(tables);
    }

    @Override
    public long restoreTime() {
        return identity.restoreTime();
    }

    public DatabaseIdentity identity() {
        return identity;
    }

    /** Starts following the other gateways and storing pending changes. */
    public void start(Vertx vertx) {
        PgSubscriber notified = PgSubscriber.subscriber(vertx, PgConnectOptions.fromUri(url))
                .reconnectPolicy(attempts -> FOLLOW_MILLIS);
        notified.channel("gateway_changes").handler(change -> follow());
        // If it cannot connect, the timer finds the changes.
        notified.connect().onFailure(AdminDatabase::report);
        timers.add(vertx.setPeriodic(FOLLOW_MILLIS, timer -> follow()));
        timers.add(vertx.setPeriodic(CLEAN_MILLIS, timer -> clean()));
    }

    /** Stores the audit entries that the last {@link #stop} has left in the folder. */
    public Future<Void> resume(Vertx vertx, Folder folder) {
        return vertx.executeBlocking(() -> folder.read(UnstoredAudit.FILE))
                .compose(lines -> lines.isEmpty()
                        ? Future.succeededFuture()
                        : audit.resume(lines.get()).compose(tried -> keepUnstored(vertx, folder)))
                .recover(failure -> Future.failedFuture(new StartFailure(
                        "cannot store the entries of " + UnstoredAudit.FILE + " in gateway.folder: " + failure,
                        failure)));
    }

    /**
     * Stores the pending changes, and stops. If the database does not answer, the audit entries are saved to the
     * folder.
     */
    public Future<Void> stop(Vertx vertx, Folder folder) {
        timers.forEach(vertx::cancelTimer);
        return flush().timeout(STOP_MILLIS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty()
                .andThen(tried -> tables.stop())
                .compose(tried -> keepUnstored(vertx, folder))
                .onFailure(failure -> LOG.error("audit entries queued for the database were lost", failure));
    }

    private Future<Void> keepUnstored(Vertx vertx, Folder folder) {
        String lines = audit.unstored();
        return vertx.executeBlocking(() -> {
            if (lines.isEmpty()) {
                folder.delete(UnstoredAudit.FILE);
            } else {
                LOG.warn(
                        "audit entries are saved in {} until the database is available",
                        folder.write(UnstoredAudit.FILE, lines));
            }
            return null;
        });
    }

    private Future<Void> flush() {
        return Future.join(
                        sessions.writes().flush(),
                        signatures.writes().flush(),
                        audit.writes().flush())
                .mapEmpty();
    }

    /** Adds metrics, and the check that the gateway is ready. */
    public void measure(Telemetry telemetry) {
        telemetry.gauge(
                "gateway.database.connected",
                "1 if the database is reachable. At 0, users can log in but cannot be modified",
                () -> tables.isAvailable() ? 1 : 0);
        measure(telemetry, "sessions", sessions.writes());
        measure(telemetry, "signatures", signatures.writes());
        measure(telemetry, "audit", audit.writes());
        telemetry
                .health()
                .ready(
                        "database",
                        () -> Health.Status.up(
                                tables.isAvailable() ? "connected" : "unavailable, users cannot be changed"));
    }

    private static void measure(Telemetry telemetry, String kind, WriteBehind<?> writes) {
        telemetry.gauge("gateway.database.waiting", "Entries waiting to be stored", writes::waiting, "kind", kind);
        telemetry.gauge(
                "gateway.database.lost", "Entries dropped because the queue was full", writes::lost, "kind", kind);
    }

    private void follow() {
        feed.catchUp().onSuccess(read -> flush());
    }

    private void clean() {
        signatures.expire(clock.millis());
        if (tables.isAvailable()) {
            deleteExpired().onFailure(AdminDatabase::report);
        }
    }

    /** Deletes the rows that are past their retention. Runs once a minute. */
    public Future<?> deleteExpired() {
        return Future.join(
                tables.execute(OLD_SIGNATURES, Tuple.of(clock.millis())),
                tables.execute(OLD_SESSIONS, Tuple.of(clock.retentionMillis())),
                deleteOldEntries());
    }

    /** Deletes entries of the audit log that are too old. The deletion is logged, and the hash chain continues. */
    private Future<Void> deleteOldEntries() {
        long before = clock.retentionMillis() - auditRetention.toMillis();
        return tables.execute(OLD_ENTRIES, Tuple.of(AuditRows.time(before))).compose(rows -> {
            if (rows.size() == 0) {
                return Future.succeededFuture();
            }
            Row last = rows.iterator().next();
            String parameters = new JsonObject()
                    .put("last", String.valueOf(last.getLong("number")))
                    .put("hash", last.getString("hash"))
                    .encode();
            return audit.add(AuditEntry.ofGateway(clock.millis(), AuditCheck.DELETED, parameters))
                    .compose(stored -> tables.execute(DELETE_ENTRIES, Tuple.of(last.getLong("number"))))
                    .mapEmpty();
        });
    }

    private static void report(Throwable failure) {
        if (!Tables.isUnavailable(failure)) {
            LOG.warn("cannot poll or clean up the gateway's tables", failure);
        }
    }

    private final class Changes implements ChangeFeed.Listener {
        @Override
        public void onUser(String name, @Nullable String json) {
            users.onUser(name, json);
        }

        @Override
        public void onSession(SessionState session, long number) {
            sessionListener.accept(session, number);
        }

        @Override
        public void onSignatures(byte[] accepted, long expiresMillis) {
            signatures.onSignatures(accepted, expiresMillis);
        }
    }
}
