package dev.bourse.fix.session;

import dev.bourse.database.Database;
import dev.bourse.fix.store.GroupCommit;
import dev.bourse.fix.store.SessionTables;
import dev.bourse.gateway.GatewayParts;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The port for FIX. It has no timer until the first client has logged on. Runs on the gateway's context. */
public final class FixAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(FixAcceptor.class);
    private static final long LOGON_MILLIS = 10_000;
    private static final long TICK_MILLIS = 100;
    private static final long CLEAN_MILLIS = 600_000;
    private static final long STOP_SECONDS = 5;

    private final Vertx vertx;
    private final Database database;
    private final SessionHost host;
    private final Logons logons;
    private final List<Long> timers = new ArrayList<>();
    private boolean stopped;

    public FixAcceptor(
            GatewayParts gateway, FixOptions options, List<FixService> services, Clock clock, Telemetry telemetry) {
        vertx = gateway.context().owner();
        database = Database.of(vertx, options.database());
        SessionTables tables = new SessionTables(database);
        host = new SessionHost(
                gateway,
                options,
                services,
                tables,
                new GroupCommit(gateway.context(), tables, telemetry),
                new OutputFeed(gateway),
                new SessionHost.Counts(telemetry),
                clock);
        logons = new Logons(host, telemetry);
    }

    /** Completes when the exchange has confirmed that the sessions are its own, and fails if they are not. */
    public Future<?> checkStore() {
        GatewayParts gateway = host.gateway();
        return gateway.exchange()
                .declared()
                .compose(declared -> gateway.stores().watch(List.of(host.tables())));
    }

    /** Opens the port, and returns its number. */
    public Future<Integer> listen() {
        return host.gateway()
                .admission()
                .listen(vertx, "fix.port", host.options().address(), this::accept);
    }

    /** Logs all clients out, and completes when their sessions are stored. */
    public Future<Void> stop() {
        stopped = true;
        timers.forEach(vertx::cancelTimer);
        List<FixSession> sessions = logons.sessions();
        sessions.forEach(session -> session.logOut("The process stops. Log on again"));
        return Future.all(sessions.stream()
                        .map(session -> session.released.future())
                        .toList())
                .timeout(STOP_SECONDS, TimeUnit.SECONDS)
                .transform(stored -> Future.join(
                        host.outputs().stop(),
                        Future.join(host.services().stream()
                                .<Future<?>>map(FixService::stop)
                                .toList())))
                .onComplete(ended -> database.close())
                .mapEmpty();
    }

    private void accept(NetSocket socket) {
        if (stopped) {
            socket.close();
            return;
        }
        host.gateway()
                .admission()
                .connections()
                .connected(socket)
                .ifPresent(guarded -> awaitLogon(new FixSocket(vertx, socket, guarded)));
    }

    private void awaitLogon(FixSocket connection) {
        long timeout = connection.abortAfter(LOGON_MILLIS);
        connection.receiveWith(first -> {
            vertx.cancelTimer(timeout);
            connection.receiveWith(later -> false);
            logons.accept(connection, first)
                    .onSuccess(opened -> startTimers())
                    .onFailure(refused -> connection.abortAfter(LOGON_MILLIS));
            return true;
        });
    }

    private void startTimers() {
        if (timers.isEmpty()) {
            timers.add(vertx.setPeriodic(TICK_MILLIS, timer -> passTime()));
            timers.add(vertx.setPeriodic(
                    1,
                    CLEAN_MILLIS,
                    timer -> host.tables()
                            .deleteOlderThan(host.options().retention())
                            .onFailure(
                                    failure -> LOG.warn("cannot delete old FIX messages: {}", failure.getMessage()))));
        }
    }

    private void passTime() {
        boolean current = host.gateway().exchange().isCurrent();
        for (FixSession session : logons.sessions()) {
            if (current) {
                session.passTime(host.clock().monotonicMillis());
            } else {
                session.logOut("The process does not follow the exchange");
            }
        }
        host.outputs().passTime();
    }
}
