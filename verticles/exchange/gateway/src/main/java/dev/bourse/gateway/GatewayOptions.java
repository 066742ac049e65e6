package dev.bourse.gateway;

import dev.bourse.admin.NetworkOptions;
import dev.bourse.admin.StorageOptions;
import dev.bourse.admin.alerts.WebhookTargets;
import dev.bourse.admin.users.IdentityOptions;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.routing.RoutingOptions;
import dev.bourse.gateway.backoffice.webhooks.ServiceOptions;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.socket.SocketServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The options of the gateway. The addresses of PostgreSQL, Redis and the exchange are not among them, because only
 * {@link GatewayGroup} connects to those.
 *
 * @param market whether the market is simulated
 * @param definition the assets and instruments of the market file
 * @param address {@code gateway.host}, {@code gateway.port}: address to listen on
 * @param tls {@code gateway.tls-certificate}, {@code gateway.tls-key}: PEM files, empty for HTTP without TLS
 * @param storage options of what the gateway stores
 * @param identity options of users, sessions and keys
 * @param network limits of connections and requests
 * @param sockets {@code gateway.max-sockets}, {@code gateway.max-connections-of-address}
 * @param exchange the kind of exchange
 * @param model options of the commands and the model
 * @param routing options of other venues and of parent orders
 * @param services the bank and the identity service
 * @param webhooks where the webhooks of alerts may go
 */
public record GatewayOptions(
        MarketOptions market,
        Optional<MarketDefinition> definition,
        HostPort address,
        Optional<Tls> tls,
        StorageOptions storage,
        IdentityOptions identity,
        NetworkOptions network,
        SocketServer.Limits sockets,
        ExchangeKind exchange,
        ModelOptions model,
        RoutingOptions routing,
        ServiceOptions.BankAndIdentity services,
        WebhookTargets webhooks) {
    private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost", "::1", "[::1]");

    /** Maximum number of commands in flight. One user gets an eighth. Cancels have a reserve of the same size. */
    private static final int MAX_COMMANDS = 4_096;

    /** The kind of exchange to which a gateway connects. */
    public enum ExchangeKind {
        /** The sequencer. Its answers are committed. */
        SEQUENCER,
        /** An exchange core in the gateway's process, without a journal, for tests. */
        IN_PROCESS
    }

    /** A certificate and its key, as PEM files. */
    public record Tls(Path certificate, Path key) {}

    /**
     * The options of the commands and the model.
     *
     * @param limits {@code gateway.command-timeout}, {@code gateway.kept-orders}, {@code gateway.kept-events}
     * @param snapshots {@code gateway.snapshot-folder}, {@code -interval}: snapshots of the model
     */
    public record ModelOptions(ExchangeService.Limits limits, SnapshotOptions snapshots) {}

    /** Reads the options. A value that is not allowed becomes a fault of the settings. */
    public static GatewayOptions from(Settings settings) {
        return from(settings, ExchangeKind.SEQUENCER);
    }

    /** As {@link #from(Settings)}, for the given kind of exchange. */
    static GatewayOptions from(Settings settings, ExchangeKind exchange) {
        HostPort address = settings.listener("gateway.host", "gateway.port", 8090);
        StorageOptions storage = StorageOptions.from(settings);
        return new GatewayOptions(
                MarketOptions.from(settings),
                MarketDefinition.from(settings),
                address,
                requireTls(settings, "gateway.host", address.host()),
                storage,
                IdentityOptions.from(settings),
                NetworkOptions.from(settings),
                SocketServer.Limits.from(settings, "gateway"),
                exchange,
                model(settings, storage.folder()),
                RoutingOptions.from(settings),
                ServiceOptions.BankAndIdentity.from(settings),
                WebhookTargets.from(settings));
    }

    /** The options without the API: another folder, the same secret, and a member model. */
    GatewayOptions forParts(Path folder) {
        SnapshotOptions snapshots = new SnapshotOptions(
                folder.resolve("snapshots"),
                model.snapshots().interval(),
                model.snapshots().outputs());

        StorageOptions moved = new StorageOptions(
                folder, storage.secretFile(), storage.auditRetention(), storage.auditReads(), storage.accepted());
        return new GatewayOptions(
                market,
                Optional.empty(),
                address,
                tls,
                moved,
                identity,
                network,
                sockets,
                exchange,
                new ModelOptions(model.limits().ofMembers(), snapshots),
                routing,
                services,
                webhooks);
    }

    private static ModelOptions model(Settings settings, Path folder) {
        return new ModelOptions(
                new ExchangeService.Limits(
                        MAX_COMMANDS,
                        settings.duration("gateway.command-timeout", "5s", "100ms", "1m"),
                        new ReadModel.Bounds(
                                settings.integer("gateway.kept-orders", 200_000, 1, 100_000_000),
                                settings.integer("gateway.kept-events", 1_000_000, 1, 100_000_000))),
                SnapshotOptions.from(
                        settings, "gateway", settings.path("gateway.snapshot-folder", folder.resolve("snapshots"))));
    }

    /**
     * The certificate for a listener. It is required, except on loopback or with {@code gateway.plain} behind a TLS
     * proxy.
     */
    public static Optional<Tls> requireTls(Settings settings, String hostKey, String host) {
        boolean local = LOOPBACK.contains(host);
        Optional<Path> certificate = settings.readableFile("gateway.tls-certificate");
        Optional<Path> key = settings.readableFile("gateway.tls-key");
        boolean plain = settings.flag("gateway.plain", false);
        if (certificate.isPresent() != key.isPresent()) {
            settings.fault(
                    certificate.isPresent() ? "gateway.tls-key" : "gateway.tls-certificate",
                    "is missing, the certificate and key must be set together");
        }
        Optional<Tls> tls = certificate.flatMap(file -> key.map(keyFile -> new Tls(file, keyFile)));
        if (tls.isEmpty() && !plain && !local) {
            settings.fault(
                    hostKey,
                    "'" + host + "' is not a loopback address, so it requires gateway.tls-certificate and"
                            + " gateway.tls-key, or gateway.plain=true behind a TLS-terminating proxy");
        }
        return tls;
    }
}
