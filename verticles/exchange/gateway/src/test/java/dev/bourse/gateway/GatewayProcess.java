package dev.bourse.gateway;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A gateway in a process of its own, started like {@code ./bourse start gateway}, so that tests can kill it. */
final class GatewayProcess implements AutoCloseable {
    private static final Pattern ANNOUNCEMENT =
            Pattern.compile("The exchange accepts orders at http://127\\.0\\.0\\.1:(\\d+)/.*");
    private static final long TIMEOUT_SECONDS = 120;

    private final Process process;
    private final List<String> lines = Collections.synchronizedList(new ArrayList<>());
    private final CompletableFuture<Integer> port = new CompletableFuture<>();

    private GatewayProcess(ProcessBuilder command, Path log) throws IOException {
        ChildProcess child = ChildProcess.start(command, log, this::read);
        process = child.process();
        child.logged()
                .thenRun(() -> port.completeExceptionally(
                        new IllegalStateException("the gateway has ended: " + String.join("\n", lines))));
    }

    static GatewayProcess start(Path folder, int exchangePort) throws IOException {
        return start(
                folder, "--exchange.port=" + exchangePort, "--exchange.secrets=" + folder.resolveSibling("secrets"));
    }

    static GatewayProcess start(Path folder, String... settings) throws IOException {
        return launch(GatewayApplication.class, folder, settings);
    }

    /** Starts a gateway that needs no nodes. */
    static GatewayProcess startWithOwnCore(Path folder, String... settings) throws IOException {
        return launch(GatewayProcess.class, folder, settings);
    }

    /** The process of {@link #startWithOwnCore}. */
    public static void main(String[] arguments) {
        Application.main(arguments, GatewayGroup.withOwnCore());
    }

    private static GatewayProcess launch(Class<?> main, Path folder, String... settings) throws IOException {
        List<String> command = JavaCommand.of(main, JavaCommand.quick("-Xmx512m"));
        command.addAll(List.of(
                "--cluster.join=false",
                "--market.simulated=true",
                "--management.port=0",
                "--gateway.port=0",
                "--gateway.folder=" + folder,
                "--database.url=" + TestDatabase.of(folder),
                "--gateway.command-timeout=1m",
                "--gateway.password-memory=64",
                "--gateway.password-passes=1",
                "--gateway.snapshot-interval=50ms"));
        command.addAll(List.of(settings));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("BOURSE_"));
        return new GatewayProcess(builder, Files.createDirectories(folder).resolve("process.log"));
    }

    /** The port of the gateway, once it listens. */
    int port() {
        return port.copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Returns true if a line of the log has the text. */
    boolean hasLogged(String text) {
        synchronized (lines) {
            return lines.stream().anyMatch(line -> line.contains(text));
        }
    }

    /** Kills the process with SIGKILL, and waits for its end. */
    void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** Stops the process with SIGTERM, so that it leaves no shared memory behind. */
    @Override
    public void close() {
        // Process.destroy would close the stream that is still being read.
        process.toHandle().destroy();
        Processes.awaitOrKill(process, Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    private void read(String line) {
        lines.add(line);
        Matcher announcement = ANNOUNCEMENT.matcher(line);
        if (announcement.matches()) {
            port.complete(Integer.parseInt(announcement.group(1)));
        }
    }
}
