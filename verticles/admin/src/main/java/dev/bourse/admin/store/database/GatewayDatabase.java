package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.identity.SeenSignatures;
import dev.bourse.admin.identity.SessionState;
import dev.bourse.admin.store.AlertStore;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.PreferenceStore;
import dev.bourse.admin.store.SessionStore;
import dev.bourse.admin.store.UserStore;
import dev.bourse.database.Database;
import dev.bourse.gateway.backoffice.store.DeliveryStore;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.gateway.backoffice.store.DocumentStore;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.store.MarketStore;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.backoffice.store.database.DatabaseDeliveryStore;
import dev.bourse.gateway.backoffice.store.database.DatabaseDestinationStore;
import dev.bourse.gateway.backoffice.store.database.DatabaseDocumentStore;
import dev.bourse.gateway.backoffice.store.database.DatabaseMarketStore;
import dev.bourse.gateway.backoffice.store.database.DatabaseParentStore;
import dev.bourse.gateway.backoffice.store.database.DatabaseProposalStore;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.bus.Retry;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the gateways have in common: users and their documents, sessions, accepted signatures, and the audit log. A
 * change of one gateway is known to the others within half a second. Runs on the gateway's context.
 */
public final class GatewayDatabase implements GatewayStores {
    /** The schema with the gateway's tables. */
    public static final String SCHEMA = "gateway";

    private static final Logger LOG = LoggerFactory.getLogger(GatewayDatabase.class);
    private static final long FOLLOW_MILLIS = 500;
    private static final long CLEAN_MILLIS = 60_000;
    private static final long STOP_MILLIS = 2_000;
    private static final Retry UNTIL_AVAILABLE =
            new Retry(Duration.ofMillis(50), Duration.ofSeconds(2), Integer.MAX_VALUE);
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

    private static final List<String> EXPIRED =
            List.of(DatabaseDeliveryStore.DELETE_OLD, "DELETE FROM gateway.sessions WHERE expires_millis < $1");
    private static final String OLD_SIGNATURES = "DELETE FROM gateway.signatures WHERE expires_millis < $1";
    private static final String OLD_ENTRIES =
            "SELECT number, hash FROM gateway.audit WHERE time < $1 ORDER BY number DESC LIMIT 1";
    private static final String DELETE_ENTRIES = "DELETE FROM gateway.audit WHERE number <= $1";

    private final String url;
    private final String address;
    private final Secret secret;
    private final Tables tables;
    private final Clock clock;
    private final Duration auditRetention;
    private final DatabaseUserStore users;
    private final DatabaseSessionStore sessions;
    private final SharedSignatures signatures;
    private final DatabaseAuditLog audit;
    private final DatabaseDocumentStore documents;
    private final DatabaseProposalStore proposals;
    private final DestinationStore destinations;
    private final ChangeFeed feed;
    private final List<Long> timers = new ArrayList<>();
    private ObjLongConsumer<SessionState> sessionListener = (session, number) -> {};

    /**
     * @param run identifies this run of the gateway
     * @param maxSignatures maximum number of signatures in memory
     * @param auditRetention how long entries of the audit log are kept
     */
    public GatewayDatabase(
            Database database, Secret secret, String run, int maxSignatures, Duration auditRetention, Clock clock) {
        this.secret = secret;
        this.clock = clock;
        this.auditRetention = auditRetention;
        url = database.options().url();
        address = database.options().address();
        tables = new Tables(database.pool());
        feed = new ChangeFeed(tables, new Changes());
        users = new DatabaseUserStore(tables, feed::catchUp, () -> untilAvailable(database.vertx(), feed::catchUp));
        destinations = new DatabaseDestinationStore(tables, secret);
        sessions = new DatabaseSessionStore(tables, run);
        signatures = new SharedSignatures(tables, maxSignatures);
        proposals = new DatabaseProposalStore(tables, secret, clock);
        audit = new DatabaseAuditLog(tables, secret);
        documents = new DatabaseDocumentStore(database.vertx(), tables, secret);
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
                        untilAvailable(database.vertx(), () -> tables.probe(FINGERPRINT, Tuple.of(fingerprint))))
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
        return untilAvailable(database.vertx(), () -> tables.probe(KIND, Tuple.of(!market.real())))
                .compose(rows -> rows.iterator().next().getBoolean(0) != market.real()
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StartFailure(market.otherKind(
                                "the database " + database.options().address()))));
    }

    private static <T> Future<T> untilAvailable(Vertx vertx, Supplier<Future<T>> call) {
        return UNTIL_AVAILABLE.call(vertx, Tables::isUnavailable, call);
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
    public DocumentStore documents() {
        return documents;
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
        return new DatabaseDeliveryStore(tables, clock);
    }

    @Override
    public PreferenceStore preferences() {
        return new DatabasePreferenceStore(tables);
    }

    @Override
    public AlertStore alerts() {
        return new DatabaseAlertStore(tables);
    }

    public MarketStore market() {
        return new DatabaseMarketStore(tables, address);
    }

    @Override
    public ParentStore parents() {
        return new DatabaseParentStore(tables);
    }

    /** Starts following the other gateways and storing pending changes. */
    public void start(Vertx vertx) {
        PgSubscriber notified = PgSubscriber.subscriber(vertx, PgConnectOptions.fromUri(url))
                .reconnectPolicy(attempts -> FOLLOW_MILLIS);
        notified.channel("gateway_changes").handler(change -> follow());
        // If it cannot connect, the timer finds the changes.
        notified.connect().onFailure(GatewayDatabase::report);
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
        if (!tables.isAvailable()) {
            return;
        }
        tables.execute(OLD_SIGNATURES, Tuple.of(clock.millis())).onFailure(GatewayDatabase::report);
        EXPIRED.forEach(
                sql -> tables.execute(sql, Tuple.of(clock.retentionMillis())).onFailure(GatewayDatabase::report));
        tables.execute(
                        DatabaseParentStore.DELETE_OLD,
                        Tuple.of((clock.retentionMillis() - auditRetention.toMillis()) * 1_000))
                .onFailure(GatewayDatabase::report);
        proposals.clean().onFailure(GatewayDatabase::report);
        deleteOldEntries().onFailure(GatewayDatabase::report);
    }

    /** Deletes entries of the audit log that are too old. The deletion is logged, and the hash chain continues. */
    Future<Void> deleteOldEntries() {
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
