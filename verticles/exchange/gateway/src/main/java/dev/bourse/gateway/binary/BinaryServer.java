package dev.bourse.gateway.binary;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.CallsInProgress;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Signatures.Signed;
import dev.bourse.admin.identity.Users;
import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.entry.MemberLeases;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.trading.OrderService;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * Accepts the connections of the binary gateway, within the limits of all connections. Runs on the context of order
 * entry.
 */
public final class BinaryServer {

    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    private final Context context;
    private final Services services;
    private final Telemetry telemetry;
    private final Set<BinarySession> sessions = new HashSet<>();
    private final Counter confirmed;
    private final Counter rejected;

    final BinaryCalls calls;
    final SingleOrders singles;
    final Hop validation;
    private final Map<String, UserQuota> quotas = new HashMap<>();
    private final Queue<BinarySession> unflushed = new ArrayDeque<>();
    private final Handler<Void> flush = _ -> flush();
    private boolean flushScheduled;

    /** The parts of order entry that the binary gateway uses. */
    public record Services(
            ExchangeService exchange,
            EventStreams events,
            MemberLeases members,
            AccountAccess accounts,
            Users users,
            Identity identity,
            RateLimiter rates,
            ConnectionGuard guard,
            Clock clock) {}

    /** The work that needs the nonces or the audit log of the gateway. Results complete on the caller's context. */
    public interface Identity {
        /** Authenticates a logon, within the rate limits. */
        Future<Principal> logOn(Signed signed, Address from);

        /** Records a request that the caller's role does not allow. */
        void recordRejection(Call call, Request caller, Problem problem);
    }

    public BinaryServer(Context context, Services services, Telemetry telemetry) {
        this.context = context;
        this.services = services;
        this.telemetry = telemetry;
        OrderService orders = new OrderService(services.exchange(), services.members()::loaded);
        calls = new BinaryCalls(services, orders);
        singles = new SingleOrders(services.exchange(), services.accounts(), orders);
        validation = telemetry.hop("gateway");
        confirmed = requests(telemetry, "confirmed");
        rejected = requests(telemetry, "rejected");
        telemetry.gauge("gateway.binary.sessions", "Connections to the binary gateway", sessions::size);
    }

    /** Starts the heartbeats, and returns the handler of new connections. */
    public Handler<NetSocket> start() {
        context.owner().setPeriodic(CHECK_INTERVAL_MILLIS, timer -> check());
        return this::connected;
    }

    Services services() {
        return services;
    }

    UserQuota quotaOf(String user) {
        UserQuota quota = quotas.get(user);
        if (quota == null) {
            quota = new UserQuota(services.exchange().limits().maxInFlight() / CallsInProgress.PARTS);
            quotas.put(user, quota);
        }
        return quota;
    }

    /** Writes a session's messages after the current batch of responses or outputs. */
    void flushSoon(BinarySession session) {
        unflushed.add(session);
        if (!flushScheduled) {
            flushScheduled = true;
            context.runOnContext(flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        for (int left = unflushed.size(); left > 0; left--) {
            unflushed.remove().flush();
        }
    }

    void countAnswer(boolean succeeded) {
        (succeeded ? confirmed : rejected).increment();
    }

    void countLogout(LogoutReason reason) {
        telemetry
                .counter(
                        "gateway.binary.logouts",
                        "Connections closed by the binary gateway",
                        "reason",
                        Fields.wireName(reason))
                .increment();
    }

    private void connected(NetSocket socket) {
        services.guard().connected(socket).ifPresent(connection -> {
            BinarySession session = new BinarySession(this, socket, connection);
            sessions.add(session);
            socket.closeHandler(closed -> {
                sessions.remove(session);
                session.end();
            });
            session.start();
        });
    }

    private void check() {
        long now = services.clock().monotonicMillis();
        List.copyOf(sessions).forEach(session -> session.check(now));
        quotas.values().removeIf(UserQuota::isUnused);
    }

    private static Counter requests(Telemetry telemetry, String outcome) {
        return telemetry.counter("gateway.binary.requests", "requests to the binary gateway", "outcome", outcome);
    }
}
