package dev.bourse.fix.session;

import dev.bourse.admin.ClientAdmission;
import dev.bourse.admin.access.Principal;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.order.OrderReporter;
import dev.bourse.fix.order.OrderReports;
import dev.bourse.fix.store.SessionPosition;
import dev.bourse.gateway.EntryGateway;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.entry.MemberLeases;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.flow.LogThrottle;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.field.MsgType;
import quickfix.field.Text;

/** Authenticates clients, and takes their sessions. Runs on the gateway's context. */
final class Logons {
    private static final Logger LOG = LoggerFactory.getLogger(Logons.class);
    private static final int MAX_SESSIONS_OF_USER = 100;

    private final SessionHost host;
    private final Counter refused;
    private final LogThrottle warnings;
    private final Runnable onOpening;
    private final Map<String, FixSession> sessions = new HashMap<>();
    private final Set<String> opening = new HashSet<>();
    private final Map<String, Future<?>> prepared = new HashMap<>();

    /** @param onOpening called before each session is taken */
    Logons(SessionHost host, Runnable onOpening, Telemetry telemetry) {
        this.onOpening = onOpening;
        this.host = host;
        warnings = new LogThrottle(10, Duration.ofSeconds(10), host.clock().pacedNanos());
        refused = telemetry.counter("fix.logons.refused", "FIX logons that did not establish a session");
        telemetry.gauge("fix.sessions", "FIX sessions in this process", sessions::size);
    }

    List<FixSession> sessions() {
        return List.copyOf(sessions.values());
    }

    /** Takes the first message of a connection. Fails if the connection gets no session. */
    Future<?> accept(FixSocket connection, String first) {
        LogonRequest logon = LogonRequest.of(first, host.options().compId()).orElse(null);
        return Future.succeededFuture()
                .compose(begun -> logon == null
                        ? Future.failedFuture("the first message is not a Logon")
                        : admit(connection, logon))
                .onFailure(failure -> {
                    refused.increment();
                    LOG.debug("rejecting a FIX logon from {}", connection.address, failure);
                    // A Logout has a sequence number. It would confuse a client that only has to try again.
                    if (logon != null && failure instanceof Problem problem && !isTemporary(problem)) {
                        FixBody logout = new FixBody(MsgType.LOGOUT).put(Text.FIELD, OrderReports.text(problem));
                        connection.socket.write(
                                new FixFrames(logon.id())
                                        .frame(logout, 1, host.clock().millis()),
                                StandardCharsets.ISO_8859_1.name());
                    }
                    connection.socket.close();
                });
    }

    private static boolean isTemporary(Problem problem) {
        return problem.code() == ErrorCode.TOO_MANY_REQUESTS || problem.code().status() >= 500;
    }

    /** The session needs its member's orders from the start, to recover and to answer status requests. */
    private Future<Void> admit(FixSocket connection, LogonRequest logon) {
        EntryGateway entry = host.gateway();
        return entry.onGateway(() -> Future.succeededFuture(authenticate(connection, logon)))
                .compose(principal -> {
                    connection.guarded.usedBy(entry.admission().rates().party(principal, connection.address));
                    entry.exchange().requireCurrent();
                    MemberLeases.Lease lease = lease(logon, principal);
                    connection.closed().onComplete(_ -> lease.close());
                    return entry.exchange()
                            .caughtUp()
                            .compose(_ -> {
                                authorize(logon, principal);
                                return lease.ready();
                            })
                            .compose(_ -> open(connection, logon, principal));
                });
    }

    private MemberLeases.Lease lease(LogonRequest logon, Principal principal) {
        MemberLeases members = host.gateway().members();
        if (principal.role() != Role.AUDITOR || !logon.dropCopy()) {
            return members.open(principal);
        }
        return members.open(() -> logon.copiedAccount() == 0 ? MemberLeases.EVERYONE : logon.copiedAccount());
    }

    private Principal authenticate(FixSocket connection, LogonRequest logon) {
        Address from = connection.address;
        ClientAdmission admission = host.gateway().admission();
        Principal principal = admission.rates().logIn(from, () -> {
            logon.check(host.options().compId());
            return admission
                    .signatures()
                    .principal(logon.key(), logon.secret(), from, host.clock().millis());
        });

        admission.audit().admitLogon(principal);
        return principal;
    }

    private void authorize(LogonRequest logon, Principal principal) {
        if (logon.dropCopy()) {
            principal.authorize(Call.ORDERS);
        }
        if (logon.copiedAccount() != 0 && !host.gateway().accounts().mayRead(principal, logon.copiedAccount())) {
            throw Problem.of(
                    ErrorCode.NOT_ALLOWED, "The user does not have read access to account " + logon.copiedAccount());
        }
    }

    private Future<Void> open(FixSocket connection, LogonRequest logon, Principal principal) {
        String key = principal.user() + " " + logon.name(principal);
        FixSession previous = sessions.get(key);
        if ((previous != null && !previous.hasEnded()) || !opening.add(key)) {
            return Future.failedFuture("the session is already connected");
        }
        onOpening.run();
        return prepare(logon.id().getBeginString())
                .compose(ready -> previous == null ? Future.succeededFuture() : previous.durable.released())
                .compose(free -> connection.closed().isComplete()
                        ? Future.failedFuture("the client has disconnected")
                        : host.store().claim(principal.user(), logon.name(principal), MAX_SESSIONS_OF_USER))
                .compose(claim -> reach(claim.position(), claim.orders())
                        .map(reached -> new FixSession(host, connection, logon, principal, claim)))
                .compose(session -> session.prepare().map(session))
                .andThen(result -> opening.remove(key))
                .onFailure(failure -> warnings.admit(host.clock().pacedNanos())
                        .ifPresent(skipped -> LOG.warn(
                                "cannot open the FIX session {}: {} ({} similar lines skipped)",
                                key,
                                failure.toString(),
                                skipped)))
                .onSuccess(session -> {
                    sessions.put(key, session);
                    session.durable.released().onComplete(released -> sessions.remove(key, session));
                    recordLogon(principal, connection.address, logon.name(principal));
                    session.start();
                })
                .mapEmpty();
    }

    private void recordLogon(Principal principal, Address from, String session) {
        host.gateway().onGateway(() -> {
            host.gateway().admission().audit().recordLogon(principal, from, "fixLogon", session);
            return Future.succeededFuture();
        });
    }

    /** Waits for the last output that the session has reported, unless that output belongs to another timeline. */
    private Future<Void> reach(SessionPosition position, List<byte[]> orders) {
        ExchangeService exchange = host.gateway().exchange();
        if (orders.isEmpty()
                || OrderReporter.timelinesOf(orders.getFirst())
                        .equals(exchange.model().timelines())) {
            return exchange.reached(position.reportedOutput());
        }
        // The timelines differ. Synchronise first, because this process may not have learnt of the restore yet.
        return exchange.synchronise().map(current -> {
            exchange.requireCurrent();
            return null;
        });
    }

    /**
     * Loads the dictionaries on first use, because that takes a second and a process without clients never needs them.
     */
    private Future<?> prepare(String version) {
        prepared.values().removeIf(Future::failed);
        return prepared.computeIfAbsent(
                version,
                first -> host.gateway().context().executeBlocking(() -> {
                    EngineSetup.prepare(version);
                    return version;
                }));
    }
}
