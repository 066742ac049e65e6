package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs tests of webroot/test/browser, one after another, and reports each of them as a test of this build. The system
 * property {@code browser} selects some by their files or by parts of their names, with commas between them.
 *
 * @param owner the class whose method {@code thePageWorksInChromium} runs them
 * @param filter the arguments that select the tests for its server
 * @param environment tells the tests where the server is, and how they become its operator
 */
record BrowserSuite(Class<?> owner, List<String> filter, Map<String, String> environment) {
    private static final Path WEBROOT = Command.ROOT.resolve("webroot");
    private static final String HARNESS = "./target/test/webroot/test/browser/harness/";
    private static final long TIMEOUT_MINUTES = 45;

    /** Compiles the tests of the page and of the TypeScript client. It writes nothing if they are up to date. */
    static void compile() throws IOException, InterruptedException {
        Command.Result result =
                Command.run(Map.of(), "sh", WEBROOT.resolve("build/maven.sh").toString(), "compile-tests");
        assertThat(result.code()).as("%s", result).isZero();
    }

    /** Runs the compiled tests. Blocks until the last one has ended. */
    Stream<DynamicTest> run() throws IOException {
        Path results = Files.writeString(file("jsonl"), "");
        Path log = Files.writeString(file("log"), "");
        ProcessBuilder node = new ProcessBuilder(
                "node",
                "--enable-source-maps",
                "--test-reporter=spec",
                "--test-reporter-destination=stdout",
                "--test-reporter=" + HARNESS + "reporter.js",
                "--test-reporter-destination=stderr",
                "--test-force-exit",
                HARNESS + "suite.js");
        node.command().addAll(filter);
        node.command().addAll(selection());
        node.environment().putAll(environment);
        node.environment().putAll(Map.of("BOURSE_RESULTS", results.toString(), "BOURSE_PATIENCE", "90"));
        ChildProcess child = ChildProcess.start(node.directory(WEBROOT.toFile()), log, line -> {});
        Processes.awaitOrKill(child.process(), Duration.ofMinutes(TIMEOUT_MINUTES));
        child.logged().join();
        List<String> lines = Files.readAllLines(results);
        assertThat(lines)
                .withFailMessage("no browser test has run, or not all of them:%n%s", Files.readString(log))
                .hasSizeGreaterThan(1)
                .endsWith("end");
        return lines.stream().limit(lines.size() - 1L).map(JsonObject::new).map(this::asTest);
    }

    private static List<String> selection() {
        String named = System.getProperty("browser", "");
        if (!named.isEmpty()) {
            return List.of(named.split(","));
        }
        return Boolean.getBoolean("bourse.all") ? List.of() : List.of("--without=@long");
    }

    /** Takes a line of the harness's reporter. */
    private DynamicTest asTest(JsonObject result) {
        String name = result.getString("name");
        return DynamicTest.dynamicTest(name, () -> {
            Assumptions.assumeFalse(result.containsKey("skipped"), result.getString("skipped", ""));
            if (result.containsKey("failure")) {
                throw new AssertionError("%s%nRepeat it with: ./bourse test %s#thePageWorksInChromium -Dbrowser=%s%n%s"
                        .formatted(name, owner.getSimpleName(), result.getString("key"), result.getString("failure")));
            }
        });
    }

    private Path file(String extension) {
        return WEBROOT.resolve("target/" + owner.getSimpleName() + "." + extension)
                .toAbsolutePath();
    }
}
