package dev.bourse.fix.store;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the journal of a session. An exchange of version 2 cannot keep journals, so they stay in PostgreSQL during an
 * upgrade, and are imported into the log after the switch. Runs on the gateway's context.
 */
public final class SessionClaims {
    /** The messages of a session that are imported, and those that are sent again after a reset. */
    public static final int LATEST_MESSAGES = 40_000;

    private static final Logger LOG = LoggerFactory.getLogger(SessionClaims.class);
    /** Two processes that import at the same time take sessions from each other, so the retries back off. */
    private static final Retry UNTIL_IMPORTED =
            new Retry(Duration.ofMillis(200), Duration.ofSeconds(10), Integer.MAX_VALUE);

    private static final long TICK_MILLIS = 500;
    private static final long CLEAN_MILLIS = 600_000;

    private final GatewayServices gateway;
    private final ExchangeService exchange;
    private final Vertx vertx;
    private final SessionLog log;
    private final Optional<DatabaseOptions> login;
    private @Nullable Tables tables;
    private Future<?> prepared = Future.failedFuture("not yet");
    private Future<?> watched = Future.failedFuture("not yet");
    private @Nullable Future<?> imported;
    private boolean stopped;

    private record Tables(Database database, SessionTables sessions, GroupCommit commits, long cleaner) {}

    /** @param login needed only for the sessions of version 2 */
    public SessionClaims(GatewayServices gateway, SessionLog log, Optional<DatabaseOptions> login) {
        this.gateway = gateway;
        this.log = log;
        this.login = login;
        exchange = gateway.exchange();
        vertx = gateway.context().owner();
    }

    /**
     * Fails if version 2 is in force and the tables belong to another exchange. The import starts automatically once
     * version 3 is in force.
     */
    public Future<?> start() {
        return exchange.declared()
                .compose(declared -> gateway.stores().watch(List.of()))
                .compose(current ->
                        isInLog() ? Future.succeededFuture() : watchTables().mapEmpty())
                .onSuccess(fit -> vertx.setPeriodic(1, TICK_MILLIS, timer -> {
                    log.passTime();
                    if (stopped || (isInLog() && importAll().isComplete())) {
                        vertx.cancelTimer(timer);
                    }
                }));
    }

    /** Whether new claims are in the log. */
    public boolean isInLog() {
        return exchange.model().version() >= 3;
    }

    /** Claims a session, and creates it if it is new. No other process can add to its journal afterwards. */
    public Future<SessionClaim> claim(String user, String name, int maxOfUser) {
        if (isInLog()) {
            return log.claim(user, name, maxOfUser)
                    .recover(failure -> SessionLog.RefusedException.is(failure, SessionResult.IMPORT_DUE)
                            ? importAll().compose(all -> log.claim(user, name, maxOfUser))
                            : Future.failedFuture(failure));
        }
        prepared = prepared.failed() ? tables().sessions().prepare() : prepared;
        // If the switch to version 3 comes after this claim, so does the import, which then takes the session over.
        return prepared.compose(ready -> tables().commits().claim(user, name, maxOfUser))
                .compose(claim -> exchange.synchronise().map(claim))
                .compose(claim -> isInLog() ? claim(user, name, maxOfUser) : Future.succeededFuture(claim));
    }

    /** Completes when nothing uses the exchange any more. */
    public Future<?> stop() {
        stopped = true;
        if (tables != null) {
            vertx.cancelTimer(tables.cleaner());
            tables.database().close();
        }
        return log.stop();
    }

    private Future<?> importAll() {
        if (imported == null) {
            imported = UNTIL_IMPORTED.call(
                    vertx,
                    failure -> !stopped,
                    () -> log.isImportDue(/* done= */ false)
                            .compose(due -> due
                                    ? Future.succeededFuture()
                                            .compose(begun -> importTables())
                                            .onFailure(failure -> LOG.warn(
                                                    "cannot import the FIX sessions of version 2 yet: {}",
                                                    failure.getMessage()))
                                    : Future.succeededFuture()));
        }
        return imported;
    }

    private Future<Boolean> importTables() {
        return watchTables()
                .compose(fit -> tables().sessions().list())
                .compose(sessions -> Future.<Void>future(done -> importEach(sessions.iterator(), done)))
                .compose(all -> log.isImportDue(/* done= */ true))
                .onSuccess(
                        ended -> LOG.info("the FIX sessions are in the exchange now, and no longer need PostgreSQL"));
    }

    private void importEach(Iterator<SessionTables.Listed> sessions, Promise<Void> done) {
        if (!sessions.hasNext()) {
            done.complete();
            return;
        }
        SessionTables.Listed session = sessions.next();
        log.claim(session.user(), session.name(), session.id(), 0)
                .compose(target -> copy(session, target))
                .onComplete(copied -> {
                    if (copied.succeeded() || SessionLog.RefusedException.is(copied.cause(), SessionResult.IMPORTED)) {
                        importEach(sessions, done);
                    } else {
                        done.fail(copied.cause());
                    }
                });
    }

    private Future<Void> copy(SessionTables.Listed session, LogClaim target) {
        return tables().commits().claim(session.user(), session.name(), 0).compose(source -> {
            SessionPosition position = source.position();
            Buffer messages = Buffer.buffer();
            return source.messages(position, position.nextSent() - LATEST_MESSAGES, position.nextSent(), page -> {
                        page.forEach(message -> messages.appendBytes(message.getBytes(StandardCharsets.ISO_8859_1)));
                        return Future.succeededFuture();
                    })
                    .compose(read -> target.importFrom(position, source.orders(), messages.getBytes()));
        });
    }

    private Future<?> watchTables() {
        watched = watched.failed() ? gateway.stores().watch(List.of(tables().sessions())) : watched;
        return watched;
    }

    private Tables tables() {
        if (tables == null) {
            Database database = Database.of(
                    vertx,
                    login.orElseThrow(() -> new StartFailure(
                            "fix.database-url is not set, and the FIX sessions of version 2 need it")));
            SessionTables sessions = new SessionTables(database);
            long cleaner = vertx.setPeriodic(CLEAN_MILLIS, timer -> {
                if (prepared.succeeded() && !isInLog()) {
                    sessions.deleteOlderThan(log.retention)
                            .onFailure(failure -> LOG.warn("cannot delete old FIX messages: {}", failure.getMessage()));
                }
            });
            tables = new Tables(database, sessions, new GroupCommit(gateway.context(), sessions, log.counts), cleaner);
        }
        return tables;
    }
}
