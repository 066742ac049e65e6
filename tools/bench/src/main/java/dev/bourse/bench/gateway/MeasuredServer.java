package dev.bourse.bench.gateway;

import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Entry point of the measured server. It ends when its standard input ends. */
final class MeasuredServer {
    private static final Map<String, String> DEFAULTS = Map.of(
            "gateway.port", "0",
            "gateway.binary", "true",
            "gateway.binary-port", "0",
            "gateway.password-memory", "64",
            "gateway.password-passes", "1",
            "gateway.attempts-per-minute", "1000000");

    private MeasuredServer() {}

    /** Arguments: kind, folder, port of the exchange, and settings of the gateway as {@code key=value}. */
    public static void main(String[] arguments) throws IOException, TimeoutException {
        ServerKind kind = ServerKind.valueOf(arguments[0]);
        Path folder = Path.of(arguments[1]);
        int port;
        if (kind.isGateway()) {
            Map<String, String> settings = new HashMap<>();
            for (int i = 3; i < arguments.length; i++) {
                String[] setting = arguments[i].split("=", 2);
                settings.put(setting[0], setting[1]);
            }
            port = gateway(kind, folder, Integer.parseInt(arguments[2]), settings);
        } else {
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
            System.out.println("binary " + NullBinaryServer.start(vertx).await(60, TimeUnit.SECONDS));
            System.out.println("fix "
                    + NullAcceptor.start(vertx, kind == ServerKind.CONTRACT).await(60, TimeUnit.SECONDS));
            port = NullServer.start(vertx, kind == ServerKind.CONTRACT).await(60, TimeUnit.SECONDS);
        }
        System.out.println("ready " + port);
        while (System.in.read() >= 0) {
            // Wait for the end of the parent process.
        }
        Runtime.getRuntime().exit(0);
    }

    private static int gateway(ServerKind kind, Path folder, int exchangePort, Map<String, String> given)
            throws TimeoutException {
        EmbeddedPostgres database =
                EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp()).start();
        Map<String, String> settings = new HashMap<>(DEFAULTS);
        settings.put("database.url", database.url());
        settings.put("gateway.folder", folder.resolve("gateway").toString());
        settings.put("gateway.exchange", kind == ServerKind.CORE ? "in-process" : "sequencer");
        settings.putAll(given);
        GatewayGroup group = new GatewayGroup();
        if (kind == ServerKind.GATEWAY) {
            SequencerNode node =
                    SequencerNode.start(NodeOptions.local(folder.resolve("node"), 0, 1, exchangePort), reason -> {
                        System.err.println("the node ended: " + reason);
                        Runtime.getRuntime().halt(3);
                    });
            AtomicBoolean closing = new AtomicBoolean();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                closing.set(true);
                                node.close();
                            },
                            "closes the node"));
            group = new GatewayGroup(timeout -> node.connect(timeout, error -> {
                if (!closing.get()) {
                    System.err.println("connection to the node failed: " + error);
                }
            }));
        }
        Settings read = Settings.of(settings);
        group.deploy(Clock.SYSTEM, new PrometheusTelemetry(), read).await(60, TimeUnit.SECONDS);
        if (!read.faults().isEmpty()) {
            throw new IllegalArgumentException(read.faults().toString());
        }
        System.out.println("binary " + group.binaryPort());
        startFix(group);
        return group.port();
    }

    private static void startFix(GatewayGroup gateway) throws TimeoutException {
        FixGroup fix = new FixGroup(gateway);
        fix.deploy(Clock.SYSTEM, new PrometheusTelemetry(), Settings.of(Map.of("fix.port", "0")))
                .await(60, TimeUnit.SECONDS);
        System.out.println("fix " + fix.port());
    }
}
