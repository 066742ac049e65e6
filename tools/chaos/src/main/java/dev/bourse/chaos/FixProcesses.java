package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.IoUtil;

/** The processes that a FIX order passes through, and a gateway for users and keys. */
final class FixProcesses implements AutoCloseable {

    private final String password = UUID.randomUUID().toString();
    private final RunContext context;
    private final Path data;
    private final int nodes;
    private final int acceptors;
    private final int exchangePort;
    /** PostgreSQL and the FIX processes have the next ports. No other program takes them during a restart. */
    private final int gatewayPort = FreePorts.firstOf(1) + 1;

    private final EmbeddedPostgres database;
    private final ClusterUnderTest processes;

    FixProcesses(RunContext context, int nodes, int acceptors) {
        this.context = context;
        this.nodes = nodes;
        this.acceptors = acceptors;
        data = context.folder().resolve("data");
        exchangePort = FreePorts.firstOf(nodes * NodePorts.OF_A_NODE);
        database = EmbeddedPostgres.at(data.resolve("postgres"), gatewayPort + 1);
        processes = new ClusterUnderTest(context, TestEnvironment.PLAIN, this::arguments);
    }

    /** Starts all processes and opens the market. */
    FixMarket start() {
        Keyring.make(data.resolve("secrets"));
        IntStream.range(0, nodes).forEach(node -> processes.start("exchange-" + node));
        startDatabase();
        processes.start("gateway-0");
        await("the gateway has its secret", () -> Files.exists(data.resolve("secret")));
        IntStream.range(0, acceptors).forEach(acceptor -> processes.start("fix-" + acceptor));
        await("all processes are ready", cluster()::allReady);
        return new FixMarket(gatewayPort, password);
    }

    /** After a crash, PostgreSQL forces each of its files to the disk before it accepts connections. */
    void startDatabase() {
        context.report("waiting until PostgreSQL has started");
        database.start();
        if (EmbeddedPostgres.running(data.resolve("postgres")).isEmpty()) {
            throw new IllegalStateException("PostgreSQL has ended during its start");
        }
    }

    LocalCluster cluster() {
        return processes.cluster();
    }

    void kill(String name) {
        processes.kill(name);
    }

    /** Starts a process again that was killed, and waits until it is ready. */
    void restart(String name) {
        processes.start(name);
        await(name + " is ready", processes.get(name)::isReady);
    }

    void archiveClasses() {
        processes.archiveClasses();
    }

    EmbeddedPostgres database() {
        return database;
    }

    /** The ports of the FIX processes. */
    List<Integer> ports() {
        return IntStream.range(0, acceptors)
                .mapToObj(acceptor -> gatewayPort + 2 + acceptor)
                .toList();
    }

    List<String> leaders() {
        return processes.names().stream()
                .filter(name -> processes.metric(name, "bourse_exchange_leader") > 0)
                .toList();
    }

    @Override
    public void close() {
        context.report("waiting until all processes have ended");
        processes.close();
        database.close();
        keepLogOfDatabase();
        context.report("waiting until their data are deleted");
        for (int node = 0; node < nodes; node++) {
            NodeOptions options = NodeOptions.local(data.resolve("exchange-" + node), node, nodes, exchangePort);
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
        IoUtil.delete(data.toFile(), true);
    }

    private void keepLogOfDatabase() {
        try {
            Files.copy(data.resolve("postgres/postgres.log"), data.resolveSibling("postgres.log"));
        } catch (IOException none) {
            context.report("cannot keep the log of PostgreSQL: " + none);
        }
    }

    private void await(String what, BooleanSupplier condition) {
        context.report("waiting until " + what);
        context.await(
                what,
                () -> {
                    processes.requireAlive(processes.names());
                    return condition.getAsBoolean();
                },
                cluster()::unready);
    }

    private List<String> arguments(String name) {
        String group = GroupName.of(name).toString();
        int number = Integer.parseInt(name.substring(group.length() + 1));
        List<String> arguments = new ArrayList<>(List.of(
                "--cluster.join=false",
                "--market.simulated=true",
                "--exchange.members=" + nodes,
                "--exchange.port=" + exchangePort,
                "--exchange.secrets=" + data.resolve("secrets")));
        if (group.equals("exchange")) {
            Collections.addAll(arguments, "--exchange.node=" + number, "--exchange.directory=" + data.resolve(name));
        } else {
            Collections.addAll(
                    arguments,
                    "--gateway.database-url=" + database.url("gateway"),
                    "--gateway.secret-file=" + data.resolve("secret"),
                    "--gateway.operator-password=" + password,
                    "--gateway.access-lifetime=1h",
                    "--gateway.command-timeout=1m",
                    "--gateway.request-timeout=2m",
                    "--" + group + ".folder=" + data.resolve(name),
                    "--" + group + ".port=" + (group.equals("fix") ? ports().get(number) : gatewayPort));
        }
        if (group.equals("fix")) {
            // The clients resend all orders of an outage at once, and none may be rejected.
            Collections.addAll(
                    arguments,
                    "--fix.request-lifetime=1h",
                    "--sessions.gateway=http://127.0.0.1:" + gatewayPort,
                    "--gateway.caller-rate=10000");
        }
        return arguments;
    }
}
