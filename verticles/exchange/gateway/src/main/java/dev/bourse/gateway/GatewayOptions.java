package dev.bourse.gateway;

import dev.bourse.admin.AdminOptions;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.gateway.backoffice.market.MarketDefinition;
import dev.bourse.gateway.backoffice.routing.RoutingOptions;
import dev.bourse.gateway.backoffice.webhooks.ServiceOptions;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.socket.SocketServer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The options of the gateway. The addresses of PostgreSQL, Redis and the exchange are not among them, because only
 * {@link GatewayGroup} connects to those.
 *
 * @param admin the listener, users, alerts and storage
 * @param definition the assets and instruments of the market file
 * @param sockets {@code gateway.max-sockets}, {@code gateway.max-connections-of-address}
 * @param exchange the kind of exchange
 * @param model options of the commands and the model
 * @param routing options of other venues and of parent orders
 * @param services the bank and the identity service
 */
public record GatewayOptions(
        AdminOptions admin,
        Optional<MarketDefinition> definition,
        SocketServer.Limits sockets,
        ExchangeKind exchange,
        ModelOptions model,
        RoutingOptions routing,
        ServiceOptions.BankAndIdentity services) {

    /** Maximum number of commands in flight. One user gets an eighth. Cancels have a reserve of the same size. */
    private static final int MAX_COMMANDS = 4_096;

    /** The kind of exchange to which a gateway connects. */
    public enum ExchangeKind {
        /** The sequencer. Its answers are committed. */
        SEQUENCER,
        /** An exchange core in the gateway's process, without a journal, for tests. */
        IN_PROCESS
    }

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
        AdminOptions admin = AdminOptions.from(settings);
        return new GatewayOptions(
                admin,
                MarketDefinition.from(settings),
                SocketServer.Limits.from(settings, "gateway"),
                exchange,
                model(settings, admin.storage().folder()),
                RoutingOptions.from(settings),
                ServiceOptions.BankAndIdentity.from(settings));
    }

    /** The options without the API: another folder, the same secret, and a member model. */
    GatewayOptions forParts(Path folder) {
        SnapshotOptions snapshots = new SnapshotOptions(
                folder.resolve("snapshots"),
                model.snapshots().interval(),
                model.snapshots().outputs());

        return new GatewayOptions(
                admin.withFolder(folder),
                Optional.empty(),
                sockets,
                exchange,
                new ModelOptions(model.limits().ofMembers(), snapshots),
                routing,
                services);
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
}
