package dev.bourse.bench.gateway;

import dev.bourse.bench.process.ChildJvm;
import dev.bourse.bench.process.LauncherFlags;
import dev.bourse.exchange.ExchangeOptions;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/** Entry point of the measured server. It ends when its standard input ends. */
final class MeasuredServer {
    /** Removes the rate limits, because all requests come from one address. */
    static final List<String> UNLIMITED = List.of(
            "gateway.address-rate=10000000",
            "gateway.caller-rate=10000000",
            "gateway.max-nonces=20000000",
            "gateway.access-lifetime=1h");

    private static final String HEAP = "1g";
    private static final String DATABASE_URL = "database-url";

    private static final Map<String, String> DEFAULTS = Map.of(
            "market.simulated",
            "true",
            "exchange.sync-level",
            "0",
            "gateway.port",
            "0",
            "gateway.binary",
            "true",
            "gateway.binary-port",
            "0",
            "gateway.password-memory",
            "64",
            "gateway.password-passes",
            "1",
            "gateway.attempts-per-minute",
            "1000000");

    /** With this among the settings, the journal is forced to the disk, and a null server forces a file. */
    static final String FORCED = "exchange.sync-level=1";

    /** With this key among the settings, a reader follows the outputs far too slowly. */
    static final String SLOW_READER = "slow-reader";

    /** A command on the standard input: blocks the query model's event loop until the process exits. */
    static final String STALL_QUERIES = "stall-queries";

    private static final CompletableFuture<Void> STALL = new CompletableFuture<>();
    private static final ServerProbe PROBE = new ServerProbe();

    private MeasuredServer() {}

    /** Starts a server process with the JVM flags of a command. It prints {@code ready PORT} when it listens. */
    static ChildJvm start(ServerKind kind, String command, Path folder, int exchangePort, List<String> settings) {
        List<Object> arguments = new ArrayList<>(List.of(kind.name(), folder, exchangePort));
        arguments.addAll(settings);
        return ChildJvm.start(List.of(LauncherFlags.of(command, HEAP)), MeasuredServer.class, arguments.toArray());
    }

    /** Arguments: kind, folder, port of the exchange, and settings of gateway and node as {@code key=value}. */
    public static void main(String[] arguments) throws IOException, TimeoutException {
        // If the server fails to start, its other threads would keep the process alive, and the benchmark would hang.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            System.err.println("the server did not start: " + failure);
            Runtime.getRuntime().halt(1);
        });
        ServerKind kind = ServerKind.valueOf(arguments[0]);
        Path folder = Path.of(arguments[1]);
        int port;
        if (kind != ServerKind.NULL) {
            Map<String, String> settings = new HashMap<>(DEFAULTS);
            settings.put("exchange.port", arguments[2]);
            settings.put("gateway.secret-file", folder.resolve("secret").toString());
            for (int i = 3; i < arguments.length; i++) {
                String[] setting = arguments[i].split("=", 2);
                settings.put(setting[0], setting[1]);
            }
            port = kind == ServerKind.GATEWAY ? gateway(folder, settings) : orderEntry(folder, settings);
        } else {
            Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
            Executor journal =
                    List.of(arguments).contains(FORCED) ? new ForcedFile(folder.resolve("journal")) : Runnable::run;
            System.out.println(
                    "binary " + NullBinaryServer.start(vertx, journal).await(60, TimeUnit.SECONDS));
            System.out.println("fix " + NullAcceptor.start(vertx, journal).await(60, TimeUnit.SECONDS));
            port = NullServer.start(vertx, journal).await(60, TimeUnit.SECONDS);
        }
        System.out.println("ready " + port);
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(MeasuredServer::onCommand);
        Runtime.getRuntime().exit(0);
    }

    private static void onCommand(String command) {
        if (command.equals(STALL_QUERIES)) {
            STALL.complete(null);
        } else {
            PROBE.onCommand(command);
        }
    }

    private static int gateway(Path folder, Map<String, String> settings) throws IOException, TimeoutException {
        EmbeddedPostgres database =
                EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp()).start();
        Files.writeString(folder.resolve(DATABASE_URL), database.url("gateway"));
        settings.put("database.url", database.url("gateway"));
        settings.put("gateway.folder", folder.resolve("gateway").toString());
        settings.put("exchange.directory", folder.resolve("node").toString());
        boolean slowReader = settings.remove(SLOW_READER) != null;
        SequencerNode node = SequencerNode.start(ExchangeOptions.from(Settings.of(settings)), reason -> {
            System.err.println("the node ended: " + reason);
            Runtime.getRuntime().halt(3);
        });
        node.counts().measure(PROBE);
        if (slowReader) {
            Thread.ofPlatform().daemon().start(() -> readSlowly(node));
        }
        AtomicBoolean closing = new AtomicBoolean();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            closing.set(true);
                            node.close();
                        },
                        "closes the node"));
        GatewayGroup group = new GatewayGroup(timeout -> node.connect(timeout, error -> {
            if (!closing.get()) {
                System.err.println("connection to the node failed: " + error);
            }
        }));
        settings.keySet().removeIf(key -> key.startsWith("exchange."));
        deploy(group, settings);
        startFix(group);
        var _ = STALL.thenRun(() -> stall(group.services().context()));
        return group.port();
    }

    /** Sleeps for a second at a time, because Vert.x would log a longer task. */
    private static void stall(Context queries) {
        queries.runOnContext(_ -> {
            new SleepingMillisIdleStrategy(1_000).idle();
            stall(queries);
        });
    }

    private static int orderEntry(Path folder, Map<String, String> settings) throws IOException, TimeoutException {
        settings.keySet().removeIf(key -> key.startsWith("exchange.") && !key.equals("exchange.port"));
        settings.put(
                "exchange.secrets", Keyring.folderOf(folder.resolve("node"), 1).toString());
        settings.put("database.url", Files.readString(folder.resolve(DATABASE_URL)));
        settings.putAll(
                Map.of("fix.folder", folder.resolve("entry").toString(), "fix.port", "0", "fix.binary-port", "0"));
        FixGroup group = new FixGroup();
        group.deploy(Clock.SYSTEM, PROBE, Settings.of(settings)).await(120, TimeUnit.SECONDS);
        IdleStrategy pause = new SleepingMillisIdleStrategy(100);
        while (!PROBE.health().readiness().values().stream().allMatch(Health.Status::up)) {
            pause.idle();
        }
        System.out.println("binary " + group.binaryPort());
        return group.port();
    }

    /** Waits until the gateway has read all earlier outputs, and prints its binary port. */
    private static void deploy(GatewayGroup group, Map<String, String> settings) throws TimeoutException {
        Settings read = Settings.of(settings);
        group.deploy(Clock.SYSTEM, PROBE, read).await(120, TimeUnit.SECONDS);
        if (!read.faults().isEmpty()) {
            throw new IllegalArgumentException(read.faults().toString());
        }
        group.declared().await(60, TimeUnit.SECONDS);
        ExchangeService exchange = group.services().exchange();
        IdleStrategy pause = new SleepingMillisIdleStrategy(100);
        while (!group.services()
                .call(() -> Future.succeededFuture(
                        exchange.isCurrent() || !exchange.failure().isEmpty()))
                .await(60, TimeUnit.SECONDS)) {
            pause.idle();
        }
        System.out.println("binary " + group.binaryPort());
    }

    private static void readSlowly(SequencerNode node) {
        IdleStrategy pause = new SleepingMillisIdleStrategy(100);
        try (FollowedOutputs outputs = ConnectedOutputs.over(() -> node.connect(Duration.ofSeconds(5), error -> {}))
                .open(1)) {
            while (node.ended() == null) {
                outputs.poll((number, buffer, offset, length) -> {});
                pause.idle();
            }
        } catch (IllegalStateException closed) {
            System.out.println("the slow reader has ended: " + closed.getMessage());
        }
    }

    private static void startFix(GatewayGroup gateway) throws TimeoutException {
        FixGroup fix = new FixGroup(gateway);
        fix.deploy(Clock.SYSTEM, new PrometheusTelemetry(), Settings.of(Map.of("fix.port", "0")))
                .await(60, TimeUnit.SECONDS);
        System.out.println("fix " + fix.port());
    }
}
