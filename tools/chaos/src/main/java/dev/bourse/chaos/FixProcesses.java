package dev.bourse.chaos;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.IoUtil;

/** The processes on the way of a FIX order, and a gateway for users and keys. */
final class FixProcesses implements AutoCloseable {
    private static final long START_SECONDS = 180;

    private final String password = UUID.randomUUID().toString();
    private final Path data;
    private final int nodes;
    private final int acceptors;
    private final int exchangePort;
    /** PostgreSQL and the FIX processes have the next ports. No other program takes them during a restart. */
    private final int gatewayPort = FreePorts.firstOf(1) + 1;

    private final EmbeddedPostgres database;
    private final ClusterProcesses cluster;

    FixProcesses(GroupCommands commands, Path folder, int nodes, int acceptors) {
        this.nodes = nodes;
        this.acceptors = acceptors;
        data = folder.resolve("data");
        exchangePort = FreePorts.firstOf(nodes * NodePorts.OF_A_NODE);
        database = EmbeddedPostgres.at(data.resolve("postgres"), gatewayPort + 1);
        cluster = new ClusterProcesses(commands, folder, this::arguments);
    }

    /** Starts all processes and opens the market. */
    FixMarket start() {
        Keyring.make(data.resolve("secrets"));
        IntStream.range(0, nodes).forEach(node -> cluster.start("exchange-" + node, ProcessLocation.LOCAL));
        database.start();
        cluster.start("gateway-0", ProcessLocation.LOCAL);
        await(() -> Files.exists(data.resolve("secret")));
        IntStream.range(0, acceptors).forEach(acceptor -> cluster.start("fix-" + acceptor, ProcessLocation.LOCAL));
        await(cluster::allReady);
        return new FixMarket(gatewayPort, password);
    }

    ClusterProcesses cluster() {
        return cluster;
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
        return cluster.names().stream()
                .filter(name -> cluster.metric(name, "bourse_exchange_leader") > 0)
                .toList();
    }

    @Override
    public void close() {
        cluster.close();
        database.close();
        for (int node = 0; node < nodes; node++) {
            NodeOptions options = NodeOptions.local(data.resolve("exchange-" + node), node, nodes, exchangePort);
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
        IoUtil.delete(data.toFile(), true);
    }

    private void await(BooleanSupplier condition) {
        BooleanSupplier died = () -> !cluster.names().stream().map(cluster::get).allMatch(ClusterProcess::isAlive);
        if (!new Await().until(() -> died.getAsBoolean() || condition.getAsBoolean(), START_SECONDS)
                || died.getAsBoolean()) {
            throw new IllegalStateException("the processes did not start: " + cluster.unready());
        }
    }

    private List<String> arguments(String name) {
        String group = ClusterProcesses.group(name);
        int number = Integer.parseInt(name.substring(group.length() + 1));
        List<String> arguments = new ArrayList<>(List.of(
                "--cluster.join=false",
                "--exchange.members=" + nodes,
                "--exchange.port=" + exchangePort,
                "--exchange.secrets=" + data.resolve("secrets")));
        if (group.equals("exchange")) {
            Collections.addAll(arguments, "--exchange.node=" + number, "--exchange.directory=" + data.resolve(name));
        } else {
            Collections.addAll(
                    arguments,
                    "--database.url=" + database.url(),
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
            Collections.addAll(arguments, "--fix.request-lifetime=1h", "--gateway.caller-rate=10000");
        }
        return arguments;
    }
}
