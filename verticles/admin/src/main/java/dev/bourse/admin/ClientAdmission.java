package dev.bourse.admin;

import dev.bourse.admin.call.Audit;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.http.Certificate;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServerOptions;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The checks that clients of every protocol must pass: TLS, connection limits, signatures and rate limits. */
public record ClientAdmission(
        Optional<Certificate> certificate,
        ConnectionGuard connections,
        Signatures signatures,
        RateLimiter rates,
        Audit audit) {
    /** Closes a connection whose client reads nothing, not even its logout. Heartbeats come more often than this. */
    private static final int WRITE_TIMEOUT_SECONDS = 600;

    static ClientAdmission of(
            Vertx vertx,
            AdminOptions options,
            Users users,
            Signatures signatures,
            Audit audit,
            Clock clock,
            Telemetry telemetry) {
        return new ClientAdmission(
                options.tls().map(files -> files.open(vertx, telemetry)),
                guard(options.network().connections(), clock, telemetry),
                signatures,
                new RateLimiter(clock, options.network().rates(), users, telemetry),
                audit);
    }

    /** The options of a TCP port, with TLS if the gateway has a certificate. */
    public Future<NetServerOptions> serverOptions(HostPort address) {
        NetServerOptions options = new NetServerOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setTcpNoDelay(true)
                .setWriteIdleTimeout(WRITE_TIMEOUT_SECONDS);
        return certificate
                .map(files -> files.load().map(keys -> options.setSsl(true).setKeyCertOptions(keys)))
                .orElseGet(() -> Future.succeededFuture(options));
    }

    private static ConnectionGuard guard(ConnectionGuard.Limits limits, Clock clock, Telemetry telemetry) {
        Map<ConnectionGuard.Reason, Counter> cut = new EnumMap<>(ConnectionGuard.Reason.class);
        for (ConnectionGuard.Reason reason : ConnectionGuard.Reason.values()) {
            cut.put(
                    reason,
                    telemetry.counter(
                            "gateway.connections.cut", "connections closed by the gateway", "reason", reason.label()));
        }
        ConnectionGuard guard = new ConnectionGuard(
                limits, clock, reason -> Objects.requireNonNull(cut.get(reason)).increment());
        telemetry.gauge("gateway.connections", "open connections", guard::count);
        return guard;
    }
}
