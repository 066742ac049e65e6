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
import java.util.OptionalLong;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

/**
 * Runs one scenario of the exchange: three nodes as processes, clients that send orders, and readers of outputs. One
 * thread.
 */
final class ExchangeRun implements AutoCloseable {
    static final int NODES = 3;
    /** A failover takes about a second, so this much time without an answer is a stall even on a busy machine. */
    private static final long MAX_SILENCE_MILLIS = 20_000;

    private static final long ANSWER_SECONDS = 90;
    /** Commands do not time out during a run. A command without an answer at the end is a fault. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(10);

    private static final long OBSERVATION_MILLIS = 1_000;
    private static final long END_SECONDS = 20;
    private static final int PORTS = NODES * NodePorts.OF_A_NODE;

    private final Await await = new Await();
    private final TestEnvironment environment;
    private final RunContext context;
    private final ClusterUnderTest processes;
    private final NodePorts ports;
    private final Path nodes;
    private final ExchangeConnection connection;
    private final ExchangeLoad load;
    private final List<OutputRecorder> recorders = new ArrayList<>();
    private final Map<String, List<Long>> stalls = new LinkedHashMap<>();
    private final List<String> faults = Collections.synchronizedList(new ArrayList<>());
    private final ScheduledExecutorService watchdog = Executors.newSingleThreadScheduledExecutor();

    /** Since when the exchange has had a majority, by the monotonic clock. Empty during an intended outage. */
    private volatile OptionalLong availableSince = OptionalLong.empty();

    /**
     * Starts the nodes, then the clients and the readers.
     *
     * @param nodeSettings if there are any, the nodes also share an archive
     */
    ExchangeRun(RunContext context, TestEnvironment environment, Map<String, String> nodeSettings) {
        this.context = context;
        this.environment = environment;
        nodes = context.folder().resolve("nodes");
        List<String> hosts = IntStream.range(0, NODES)
                .mapToObj(node -> location(node).host())
                .toList();
        ports = new NodePorts(hosts, FreePorts.firstOf(PORTS));
        // Created here, because nodes on separate machines do not create any.
        Path secrets = nodes.resolve("secrets");
        Keyring.make(secrets);
        Map<String, String> settings = settings();
        settings.put("exchange.secrets", secrets.toString());
        if (!nodeSettings.isEmpty()) {
            settings.put(
                    "exchange.archive",
                    nodes.resolve("archive").toAbsolutePath().toString());
            settings.putAll(nodeSettings);
        }
        processes = new ClusterUnderTest(context, environment, name -> arguments(settings, node(name)));
        connection = ExchangeConnection.remote(
                new ExchangeAddress(ports, secrets, environment.observer().host()),
                ProcessRole.GATEWAY,
                "chaos-" + ProcessHandle.current().pid(),
                ANSWER_TIMEOUT,
                error -> {
                    // Errors of dead or disconnected nodes are expected.
                });
        load = new ExchangeLoad(connection, context.size().orders(), context.seed());
        try {
            startAll();
            load.start();
            for (int i = 0; i < 2; i++) {
                recorders.add(new OutputRecorder(connection.aeron(), sourcesFrom(i), i == 1));
            }
            await("the market is set up", () -> load.answered() > ExchangeCommands.SET_UP);
            availableSince = OptionalLong.of(System.nanoTime());
            var _ = watchdog.scheduleWithFixedDelay(this::checkSilence, 1, 1, TimeUnit.SECONDS);
            context.report("three nodes are running and orders flow, node " + leader() + " is the leader");
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /** Reports the first stall while it lasts, also between two faults, so that the thread dumps show its cause. */
    private void checkSilence() {
        availableSince.ifPresent(since -> {
            long silent = Math.min(load.silentMillis(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since));
            if (silent > MAX_SILENCE_MILLIS && context.stalls().isEmpty()) {
                context.stalled("no answer for " + silent + " ms: " + load.state());
            }
        });
    }

    Size size() {
        return context.size();
    }

    TestEnvironment environment() {
        return environment;
    }

    void sleep(long millis) {
        await.sleep(millis);
    }

    /** Waits until a node leads, and returns its number. */
    int leader() {
        AtomicInteger leader = new AtomicInteger();
        await("a node leads", () -> leader.updateAndGet(_ -> load.leader()) >= 0);
        return leader.get();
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
        awaitAnswers(what);
        await.sleep(OBSERVATION_MILLIS);
        long stall = load.longestStallMillis();
        stalls.computeIfAbsent(what, key -> new ArrayList<>()).add(stall);
        context.report(what + ": no answer for " + stall + " ms, node " + load.leader() + " is the leader");
    }

    /** Injects a fault that leaves no majority until the action has ended. */
    void injectOutage(String what, Runnable act) {
        injectFault(what, () -> {
            availableSince = OptionalLong.empty();
            act.run();
            availableSince = OptionalLong.of(System.nanoTime());
        });
    }

    /** Waits until all commands that were sent so far are answered, and at least one more. */
    void awaitAnswers(String after) {
        long sent = load.sent();
        if (!await.reaches(load::answered, sent + 1, ANSWER_SECONDS)) {
            throw context.abortAsStalled("no answer for " + ANSWER_SECONDS + " s after " + after + "; " + state());
        }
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
        context.await(what, condition, this::state);
    }

    void require(boolean good, String otherwise) {
        if (!good) {
            faults.add(otherwise);
        }
    }

    void kill(int node) {
        processes.kill(name(node));
    }

    void signal(int node, String signal) {
        processes.get(name(node)).signal(signal);
    }

    void terminate(int node) {
        GroupProcess process = processes.get(name(node));
        process.terminate();
        if (!process.awaitEnd(END_SECONDS)) {
            context.stalled(name(node) + " did not end within " + END_SECONDS + " s after SIGTERM");
            kill(node);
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
            context.report("node " + node + " has ended and is restarted");
            restart(node);
        }
        awaitReady(node);
    }

    /** Starts a node that must end by itself, and returns the last lines of its log. */
    List<String> restartUntilEnd(int node) {
        processes.start(name(node));
        GroupProcess process = processes.get(name(node));
        await(name(node) + " ends by itself", process.ended()::isDone);
        return process.lastLines();
    }

    void startAll() {
        IntStream.range(0, NODES).forEach(node -> processes.start(name(node)));
        IntStream.range(0, NODES).forEach(this::awaitReady);
    }

    /**
     * Waits until all commands are answered and all outputs are read, then compares them.
     *
     * @param core an empty core of the build that the nodes have at the end
     */
    ExchangeResult result(CoreBuild.Core core) {
        load.finish();
        await("the last commands are answered", load::isFinished);
        availableSince = OptionalLong.empty();
        load.close();
        long last = load.lastOutput();
        for (OutputRecorder recorder : recorders) {
            if (!await.reaches(recorder::next, last + 1, ANSWER_SECONDS)) {
                throw context.abortAsStalled(
                        "a reader is at output " + recorder.next() + " of " + last + ": " + recorder.state());
            }
        }
        CloseHelper.closeAll(recorders);
        ExchangeVerifier verifier = new ExchangeVerifier(load.clients(), recorders, faults);
        for (int node = 0; node < NODES; node++) {
            nodeAgrees(verifier, node, last);
        }
        ExchangeResult result = verifier.result(stalls, core);
        context.report(result.summary());
        processes.archiveClasses();
        return result;
    }

    @Override
    public void close() {
        availableSince = OptionalLong.empty();
        watchdog.close();
        CloseHelper.quietCloseAll(recorders);
        CloseHelper.quietClose(load);
        processes.close();
        CloseHelper.quietClose(connection);
        for (int node = 0; node < NODES; node++) {
            NodeOptions options = NodeOptions.local(directory(node), node, NODES, ports.base());
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
        IoUtil.delete(nodes.toFile(), true);
    }

    /** Compares all outputs of one node, including the hash of the state at the end. */
    private void nodeAgrees(ExchangeVerifier verifier, int node, long last) {
        awaitReady(node);
        OutputRecorder own = new OutputRecorder(
                connection.aeron(), List.of(connection.outputs().get(node)), false);
        boolean complete = await.reaches(own::next, last + 1, ANSWER_SECONDS);
        if (!complete) {
            context.stalled("node " + node + " sends no further outputs");
        }
        own.close();
        verifier.node(node, own, complete);
    }

    /** Waits until a node is ready. The scenario fails if it ends instead. */
    void awaitReady(int node) {
        await(name(node) + " is ready", () -> {
            processes.requireAlive(List.of(name(node)));
            return process(node).isReady();
        });
    }

    private String state() {
        return load.answered() + " of " + load.sent() + " commands answered, " + load.state() + "; "
                + processes.cluster().unready();
    }

    private List<OutputSource> sourcesFrom(int by) {
        List<OutputSource> sources = new ArrayList<>(connection.outputs());
        Collections.rotate(sources, by);
        return sources;
    }

    private Map<String, String> settings() {
        Map<String, String> settings = LocalCluster.isolated(ports.hosts());
        // The nodes keep nothing in Hazelcast, and Raft has its own quorum.
        settings.put("cluster.minimum", "1");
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
