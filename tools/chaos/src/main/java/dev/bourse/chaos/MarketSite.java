package dev.bourse.chaos;

import dev.bourse.cli.Bourse;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A folder in which the commands of {@code bourse} run as an operator would call them. Methods block. */
final class MarketSite implements AutoCloseable {
    private static final List<String> SERVERS = List.of("gateway", "fix", "marketdata", "reporting", "history");
    private static final String KIND = "site";
    private static final int TIMEOUT_MILLIS = 120_000;

    private final Path folder;
    private final RunContext context;
    /** The first port of the range only reserves the others for this process. */
    private final int port = FreePorts.firstOf(SERVERS.size() + 1) + 1;

    private @Nullable Process market;

    MarketSite(Path folder, RunContext context) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.context = context;
    }

    Path resolve(String name) {
        return folder.resolve(name);
    }

    /** The port of the gateway. */
    int port() {
        return port;
    }

    /** Runs a command, and returns what it has printed. Fails if it has another exit code. */
    String run(int code, Object... arguments) throws IOException {
        List<String> words = Stream.of(arguments).map(String::valueOf).toList();
        context.report("bourse " + words.getFirst() + " in " + folder.getFileName());
        Program.Result result = Program.run(command(folder, context, words));
        Files.writeString(
                log("commands"),
                "$ bourse " + String.join(" ", words) + "\n" + result.text() + "\n\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        if (result.code() != code) {
            throw new IllegalStateException(words + " has the exit code " + result.code() + ": " + result.text());
        }
        return result.text();
    }

    /** Starts a market, and returns when its last group listens. */
    void start(List<String> command, String... settings) throws IOException {
        List<String> words = new ArrayList<>(command);
        SERVERS.forEach(server -> words.add("--" + server + ".port=" + portOf(server)));
        Collections.addAll(
                words,
                "--exchange.port=" + FreePorts.firstOf(3 * NodePorts.OF_A_NODE),
                "--web.port=0",
                "--management.port=0",
                "--participants.rate=0",
                "--participants.stocks=1",
                "--gateway.access-lifetime=1h",
                "--gateway.command-timeout=1m",
                "--gateway.request-timeout=2m",
                "--history.flush=2s",
                "--history.query-timeout=25s",
                // Short, so that snapshots are taken and deleted during the scenario.
                "--exchange.snapshot-interval=5s");
        List.of("gateway", "marketdata", "reporting", "history")
                .forEach(group -> words.add("--" + group + ".snapshot-interval=5s"));
        Collections.addAll(words, settings);
        context.report("starting the market in " + folder.getFileName());
        Process started = ChildProcess.start(command(folder, context, words), log("market"), line -> {})
                .process();
        market = started;
        await("all groups run", () -> {
            if (!started.isAlive()) {
                throw new IllegalStateException("the market has ended, see " + log("market"));
            }
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), portOf("fix"))) {
                return true;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Saves the loaded classes, so that later markets start faster. Call it after this market has done its work. */
    void archiveClasses() {
        context.archives().save(KIND, Objects.requireNonNull(market).toHandle());
    }

    /** Calls a group, and returns its answer if it has succeeded. */
    Optional<JsonObject> call(String group, String path, String token, String json) {
        String address = "http://127.0.0.1:" + portOf(group) + "/v1" + path;
        return HttpProbe.call(json.isEmpty() ? "GET" : "POST", address, token, json, TIMEOUT_MILLIS)
                .map(JsonObject::new);
    }

    void await(String what, BooleanSupplier condition) {
        context.await(what, condition, () -> "see " + log("market"));
    }

    /** Kills all processes of the market, as a loss of the machine does. */
    @Override
    public void close() {
        Process running = market;
        if (running != null) {
            List<ProcessHandle> all = Processes.killTree(running);
            await("all processes have ended", () -> all.stream().noneMatch(ProcessHandle::isAlive));
            market = null;
        }
    }

    /** Deletes all data, and the shared memory of killed nodes. The logs stay. */
    void destroy(List<Path> nodes) {
        close();
        for (int node = 0; node < nodes.size(); node++) {
            NodeOptions options = NodeOptions.local(folder.resolve(nodes.get(node)), node, nodes.size(), port);
            IoUtil.delete(options.driverDirectory().toFile(), true);
        }
        Stream.of("data", ".bourse").forEach(name -> IoUtil.delete(resolve(name).toFile(), true));
    }

    private int portOf(String group) {
        return port + SERVERS.indexOf(group);
    }

    private Path log(String name) {
        return folder.resolve(name + ".log");
    }

    /** A command of {@code bourse} in a folder, without the settings in this process's environment. */
    static ProcessBuilder command(Path folder, RunContext context, List<String> words) {
        List<String> command =
                JavaCommand.of(Bourse.class, JavaCommand.quick("-Xmx" + 2 * RunContext.HEAP_MEGABYTES + "m"));
        command.addAll(1, context.archives().flags(KIND));
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("BOURSE_") && !name.equals("BOURSE_POSTGRES"));
        return builder;
    }
}
