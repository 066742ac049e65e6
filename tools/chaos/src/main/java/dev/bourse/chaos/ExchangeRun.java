package dev.bourse.chaos;

import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * Runs one scenario of the exchange: three nodes as processes, clients that send orders, and readers of outputs. One
 * thread.
 */
final class ExchangeRun implements AutoCloseable {
    static final int NODES = 3;
    private static final long START_SECONDS = 300;
    private static final long ANSWER_SECONDS = 90;
    /** Commands do not time out during a run. A command without an answer at the end is a fault. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);

    private static final long OBSERVATION_MILLIS = 1_000;
    private static final long END_SECONDS = 20;
    private static final int PORTS = NODES * NodePorts.OF_A_NODE;

    private final Await await = new Await();
    private final TestEnvironment environment;
    private final Consumer<String> log;
    private final ClusterUnderTest processes;
    private final NodePorts ports;
    private final Path nodes;
    private final ExchangeConnection connection;
    private final ExchangeLoad load;
    private final List<OutputRecorder> recorders = new ArrayList<>();
    private final Map<String, List<Long>> stalls = new LinkedHashMap<>();
    private final List<String> faults = Collections.synchronizedList(new ArrayList<>());

    /**
     * Starts the nodes, then the clients and the readers.
     *
     * @param folder folder of the logs and the nodes' directories
     * @param rate commands a second
     * @param log receives a line for each event
     */
    ExchangeRun(int heapMegabytes, Path folder, ExchangeScenario scenario, int rate, long seed, Consumer<String> log) {
        environment = scenario.environment();
        this.log = log;
        nodes = folder.resolve("nodes");
        IoUtil.delete(nodes.toFile(), true);
        List<String> hosts = IntStream.range(0, NODES)
                .mapToObj(node -> location(node).host())
                .toList();
        ports = new NodePorts(hosts, FreePorts.firstOf(PORTS));
        // Created here, because nodes on separate machines do not create any.
        Path secrets = nodes.resolve("secrets");
        Keyring.make(secrets);
        Map<String, String> settings = settings();
        settings.put("exchange.secrets", secrets.toString());
        if (!scenario.settings().isEmpty()) {
            settings.put(
                    "exchange.archive",
                    nodes.resolve("archive").toAbsolutePath().toString());
            settings.putAll(scenario.settings());
        }
        processes = new ClusterUnderTest(heapMegabytes, folder, environment, name -> arguments(settings, node(name)));
        connection = ExchangeConnection.remote(
                new ExchangeAddress(ports, secrets, environment.observer().host()),
                ProcessRole.GATEWAY,
                "chaos-" + ProcessHandle.current().pid(),
                ANSWER_TIMEOUT,
                error -> {
                    // Errors of dead or disconnected nodes are expected.
                });
        load = new ExchangeLoad(connection, rate, seed);
        try {
            startAll();
            load.start();
            for (int i = 0; i < 2; i++) {
                recorders.add(new OutputRecorder(connection.aeron(), sourcesFrom(i), i == 1));
            }
            awaitOrThrow(() -> load.answered() > ExchangeCommands.SET_UP);
            log.accept("three nodes are running, node " + leader() + " is the leader, " + rate + " orders/s are sent");
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    TestEnvironment environment() {
        return environment;
    }

    void sleep(long millis) {
        await.sleep(millis);
    }

    /** Waits until a node leads, and returns its number. */
    int leader() {
        awaitOrThrow(() -> load.leader() >= 0);
        return load.leader();
    }

    List<Integer> followers() {
        int leader = leader();
        return IntStream.range(0, NODES).filter(node -> node != leader).boxed().toList();
    }

    /** Requests a snapshot between the orders, without waiting for it. */
    void snapshot() {
        load.requestSnapshot();
    }

    /** Injects a fault and measures the longest time without any answer. */
    void injectFault(String what, Runnable act) {
        load.resetStall();
        act.run();
        long sent = load.sent();
        if (!await.until(() -> load.answered() >= sent, ANSWER_SECONDS)) {
            faults.add(what + ": " + (sent - load.answered()) + " commands had no answer after " + ANSWER_SECONDS
                    + " s; " + load.state());
        }
        await.sleep(OBSERVATION_MILLIS);
        long stall = load.longestStallMillis();
        stalls.computeIfAbsent(what, key -> new ArrayList<>()).add(stall);
        log.accept(what + ": no answer for " + stall + " ms, node " + load.leader() + " is the leader");
    }

    GroupProcess process(int node) {
        return processes.get(name(node));
    }

    /** Returns the file with the output of all starts of a node. */
    Path logOf(int node) {
        return nodes.resolveSibling(name(node) + ".log");
    }

    /** Starts a node without waiting for it, with any further arguments. */
    void start(int node, String... arguments) {
        processes.start(name(node), arguments);
    }

    /** Waits for a condition. The run fails if it does not come true. */
    void await(String what, BooleanSupplier condition) {
        if (!await.until(condition, START_SECONDS)) {
            throw new IllegalStateException(
                    "waited in vain until " + what + "; " + processes.cluster().unready());
        }
    }

    void require(boolean good, String otherwise) {
        if (!good) {
            faults.add(otherwise);
        }
    }

    void kill(int node) {
        processes.get(name(node)).kill();
    }

    void signal(int node, String signal) {
        processes.get(name(node)).signal(signal);
    }

    void terminate(int node) {
        GroupProcess process = processes.get(name(node));
        process.terminate();
        if (!process.awaitEnd(END_SECONDS)) {
            faults.add(name(node) + " did not end within " + END_SECONDS + " s after SIGTERM");
            process.kill();
        }
    }

    /** Restarts a node that was killed or has ended, and waits until it is ready. */
    void restart(int node) {
        processes.start(name(node));
        awaitReady(node);
    }

    /** A metric of a node, 0 if it does not answer. */
    long metric(int node, String name) {
        return processes.metric(name(node), name);
    }

    /** The exchange's time of the newest output that was read, in microseconds. */
    long time() {
        return recorders.getFirst().time();
    }

    /** Restarts a node if it has ended, and waits until it is ready. */
    void restartIfEnded(int node) {
        if (!processes.get(name(node)).isAlive()) {
            log.accept("node " + node + " has ended and is restarted");
            restart(node);
        }
        awaitReady(node);
    }

    /** Starts a node that must end by itself, and returns the last lines of its log. */
    List<String> restartUntilEnd(int node) {
        processes.start(name(node));
        GroupProcess process = processes.get(name(node));
        if (!process.awaitEnd(START_SECONDS)) {
            faults.add(name(node) + " did not end");
            process.kill();
        }
        return process.lastLines();
    }

    void startAll() {
        IntStream.range(0, NODES).forEach(node -> processes.start(name(node)));
        IntStream.range(0, NODES).forEach(this::awaitReady);
    }

    /** Waits until all commands are answered and all outputs are read, then compares them. */
    ExchangeResult result(String scenario) {
        return result(scenario, CoreBuild.THIS.core());
    }

    /** @param core an empty core of the build that the nodes have at the end */
    ExchangeResult result(String scenario, CoreBuild.Core core) {
        load.finish();
        awaitOrThrow(load::isFinished);
        load.close();
        long last = load.clients().stream()
                .mapToLong(ExchangeTestClient::lastOutput)
                .max()
                .orElse(0);
        for (OutputRecorder recorder : recorders) {
            if (!await.reaches(recorder::next, last + 1, ANSWER_SECONDS)) {
                faults.add("a reader is at output " + recorder.next() + " of " + last + ": " + recorder.state());
            }
        }
        CloseHelper.closeAll(recorders);
        ExchangeVerifier verifier = new ExchangeVerifier(load.clients(), recorders, faults);
        for (int node = 0; node < NODES; node++) {
            nodeAgrees(verifier, node, last);
        }
        return verifier.result(scenario, stalls, core);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(recorders);
        CloseHelper.quietClose(load);
        processes.close();
        CloseHelper.quietClose(connection);
        for (int node = 0; node < NODES; node++) {
            NodeOptions options = NodeOptions.local(directory(node), node, NODES, ports.base());
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
        IoUtil.delete(nodes.toFile(), true);
        environment.close();
    }

    /** Compares all outputs of one node, including the hash of the state at the end. */
    private void nodeAgrees(ExchangeVerifier verifier, int node, long last) {
        awaitReady(node);
        OutputRecorder own = new OutputRecorder(
                connection.aeron(), List.of(connection.outputs().get(node)), false);
        boolean complete = await.reaches(own::next, last + 1, ANSWER_SECONDS);
        own.close();
        verifier.node(node, own, complete);
    }

    /** Waits until a node is ready. It is a fault if it ends instead. */
    void awaitReady(int node) {
        GroupProcess process = processes.get(name(node));
        if (!await.until(() -> process.isReady() || !process.isAlive(), START_SECONDS) || !process.isAlive()) {
            faults.add(name(node) + " is not ready: " + process.readiness());
        }
    }

    private void awaitOrThrow(BooleanSupplier condition) {
        if (!await.until(condition, START_SECONDS)) {
            throw new IllegalStateException(
                    "the exchange is not available: " + load.answered() + " of " + load.sent() + " commands answered, "
                            + load.state() + "; " + processes.cluster().unready());
        }
    }

    private List<OutputSource> sourcesFrom(int by) {
        List<OutputSource> sources = new ArrayList<>(connection.outputs());
        Collections.rotate(sources, by);
        return sources;
    }

    private Map<String, String> settings() {
        Map<String, String> settings = LocalCluster.isolated(ports.hosts());
        settings.put("exchange.members", String.valueOf(NODES));
        settings.put("exchange.hosts", String.join(",", ports.hosts()));
        settings.put("exchange.port", String.valueOf(ports.base()));
        return settings;
    }

    private List<String> arguments(Map<String, String> settings, int node) {
        List<String> arguments = SettingSources.asArguments(settings);
        arguments.add("--exchange.node=" + node);
        arguments.add("--exchange.directory=" + directory(node));
        return arguments;
    }

    Path directory(int node) {
        return nodes.toAbsolutePath().resolve(name(node));
    }

    private ProcessLocation location(int node) {
        return environment.locationOf(name(node));
    }

    static String name(int node) {
        return "exchange-" + node;
    }

    private static int node(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }
}
