package dev.bourse.fix.session;

import dev.bourse.fix.store.ExchangeLink;
import dev.bourse.fix.store.SessionLog;
import dev.bourse.gateway.EntryGateway;
import dev.bourse.platform.survey.FixSessionReport;
import dev.bourse.platform.survey.SurveyQuery;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The port for FIX. It has no timer until the first client has logged on. Runs on the gateway's context. */
public final class FixAcceptor {
    private static final long LOGON_MILLIS = 10_000;
    private static final long TICK_MILLIS = 100;

    private static final long STOP_SECONDS = 5;

    private final Vertx vertx;
    private final SessionLog log;
    private final OutputFeed outputs;
    private final SessionHost host;
    private final Logons logons;
    private long timer = -1;
    private boolean stopped;

    public FixAcceptor(
            EntryGateway gateway, FixOptions options, List<FixService> services, Clock clock, Telemetry telemetry) {
        vertx = gateway.context().owner();
        ExchangeLink link =
                new ExchangeLink(gateway.context(), gateway.exchange(), gateway.commands(), gateway.outputs());
        outputs = new OutputFeed(link);
        log = new SessionLog(link, options.retention(), clock, telemetry);
        host = new SessionHost(
                gateway,
                options,
                services,
                log,
                new DurableSession.Host(link, outputs, options.requestLifetime(), clock),
                new SessionHost.Counts(telemetry),
                clock);
        logons = new Logons(host, this::startTimer, telemetry);
    }

    /** Opens the port, and returns its number. */
    public Future<Integer> listen() {
        return host.gateway().listen("fix.port", host.options().address(), this::accept);
    }

    /** Answers the console's query about the clients that are logged on. */
    public List<FixSessionReport> answer(SurveyQuery.FixSessions query) {
        List<FixSession> found = logons.sessions().stream()
                .filter(session -> !session.hasEnded())
                .filter(session -> query.logOut() ? session.id() == query.after() + 1 : session.id() > query.after())
                .sorted(Comparator.comparingInt(FixSession::id))
                .limit(query.limit())
                .toList();
        List<FixSessionReport> reports = found.stream().map(FixSession::report).toList();
        if (query.logOut()) {
            found.forEach(session -> session.logOut("An operator has logged the session out"));
        }
        return reports;
    }

    /** Logs all clients out, and completes when their sessions are stored. */
    public Future<Void> stop() {
        stopped = true;
        vertx.cancelTimer(timer);
        List<FixSession> sessions = logons.sessions();
        sessions.forEach(session -> session.logOut("The server is shutting down. Log on again"));
        return Future.all(sessions.stream()
                        .map(session -> session.durable.released())
                        .toList())
                .timeout(STOP_SECONDS, TimeUnit.SECONDS)
                .transform(stored -> Future.join(
                        outputs.stop(),
                        host.store().stop(),
                        Future.join(host.services().stream()
                                .<Future<?>>map(FixService::stop)
                                .toList())))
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
            logons.accept(connection, first).onFailure(refused -> connection.abortAfter(LOGON_MILLIS));

            return true;
        });
    }

    private void startTimer() {
        if (timer < 0 && !stopped) {
            timer = vertx.setPeriodic(TICK_MILLIS, tick -> passTime());
        }
    }

    private void passTime() {
        boolean current = host.gateway().exchange().isCurrent();
        for (FixSession session : logons.sessions()) {
            if (current) {
                session.passTime(host.clock().monotonicMillis());
            } else {
                session.logOut("The server is not in sync with the exchange");
            }
        }
        outputs.passTime();
        log.passTime();
    }
}
