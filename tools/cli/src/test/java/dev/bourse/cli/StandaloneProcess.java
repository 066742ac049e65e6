package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The process of {@code ./bourse run}, at free ports. It never outlives the tests.
 *
 * @param page address of the page, without a slash at the end
 * @param printed the lines that the process has printed so far
 */
record StandaloneProcess(Process process, String page, List<String> printed) {
    private static final List<String> SERVERS =
            List.of("management", "web", "gateway", "fix", "marketdata", "reporting", "history");
    private static final long TIMEOUT_MINUTES = 5;

    /** Starts the process in a folder, from the classes of this JVM, and returns when it is ready. */
    static StandaloneProcess start(Path folder, int exchangePort, String... settings) throws IOException {
        return launch(folder, fromClassPath(), run(exchangePort, settings));
    }

    /** The same with the real script and the built jars, as a user starts it. */
    static StandaloneProcess startByScript(Path folder, int exchangePort, String... settings) throws IOException {
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "BOURSE_JAVA_OPTIONS", String.join(" ", JavaCommand.QUICK_START));
        return launch(folder, Command.prepare(environment, Command.script()), run(exchangePort, settings));
    }

    /** Starts {@code ./bourse inspect --at}, and returns when it shows the moment. */
    static StandaloneProcess inspect(Path folder, Path archive, long micros) throws IOException {
        return launch(
                folder,
                fromClassPath(),
                List.of("inspect", "--at=" + micros, "--archive=" + archive, "--to=restored", "--web.port=0"));
    }

    private static List<String> run(int exchangePort, String... settings) {
        List<String> arguments =
                new ArrayList<>(List.of("run", "--exchange.port=" + exchangePort, "--exchange.sync-level=0"));
        SERVERS.stream()
                .map(server -> "--" + server + ".port=")
                .filter(option -> Stream.of(settings).noneMatch(setting -> setting.startsWith(option)))
                .forEach(option -> arguments.add(option + 0));
        arguments.addAll(List.of(settings));
        return arguments;
    }

    private static ProcessBuilder fromClassPath() {
        return Command.prepare(
                Map.of(),
                JavaCommand.of(Bourse.class, JavaCommand.quick("-Xmx1g")).toArray(String[]::new));
    }

    private static StandaloneProcess launch(Path folder, ProcessBuilder builder, List<String> arguments)
            throws IOException {
        builder.directory(folder.toFile()).command().addAll(arguments);
        List<String> printed = new CopyOnWriteArrayList<>();
        GroupProcess started = new GroupProcess(arguments.getFirst(), builder, folder.resolve("out.log"), printed::add);
        return new StandaloneProcess(started.process(), started.awaitPage(), printed);
    }

    /** Ends the process by SIGTERM, and checks that it has ended its Redis and PostgreSQL first. */
    void stop() {
        List<ProcessHandle> servers = process.children()
                .filter(child -> child.info().command().orElse("").matches(".*(postgres|redis|valkey)[^/]*"))
                .toList();
        process.toHandle().destroy();
        process.onExit().orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        assertThat(servers).noneMatch(ProcessHandle::isAlive);
    }

    /** Ends the process by SIGKILL. Returns when its servers have ended, too, so its folder can be deleted. */
    static void kill(Process process) {
        List<ProcessHandle> servers = process.descendants().toList();
        process.toHandle().destroyForcibly();
        process.onExit().orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES).join();
        CompletableFuture.allOf(servers.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, 10, TimeUnit.SECONDS)
                .join();
    }
}
