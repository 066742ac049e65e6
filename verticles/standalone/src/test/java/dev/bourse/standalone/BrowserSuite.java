package dev.bourse.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.shared.process.ChildProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tests of webroot/test/browser, and reports each of them as a test of this build. A page rightly gives up its
 * connections if a busy machine stands still for seconds. So a file with a failure runs once more, with a warning.
 */
final class BrowserSuite {
    private static final Logger LOG = LoggerFactory.getLogger(BrowserSuite.class);
    private static final Path WEBROOT = Command.ROOT.resolve("webroot");
    private static final String HARNESS = "./target/test/webroot/test/browser/harness/";
    private static final String RESULTS = "target/browser-tests.jsonl";
    private static final String OUTPUT = "target/browser-tests.log";
    private static final long TIMEOUT_MINUTES = 25;

    private final Map<String, String> environment;
    private final Map<String, Result> results = new LinkedHashMap<>();

    /** A line of the harness's reporter. The reasons for a skip and for a failure are empty if there is none. */
    private record Result(String file, String name, String skipped, String failure) {
        static Result of(String line) {
            JsonObject json = new JsonObject(line);
            return new Result(
                    json.getString("file"),
                    json.getString("name"),
                    json.getString("skipped", ""),
                    json.getString("failure", ""));
        }

        boolean failed() {
            return !failure.isEmpty();
        }

        DynamicTest asTest() {
            return DynamicTest.dynamicTest(name, () -> {
                Assumptions.assumeTrue(skipped.isEmpty(), skipped);
                if (failed()) {
                    throw new AssertionError(name + "\n" + failure);
                }
            });
        }
    }

    BrowserSuite(String address, Path operatorPassword) {
        environment = Map.of(
                "BOURSE_SERVER", address, "BOURSE_PASSWORD_FILE", operatorPassword.toString(), "BOURSE_PATIENCE", "45");
    }

    /** Runs the compiled tests. Blocks until the last one has ended. */
    Stream<DynamicTest> run() throws IOException, InterruptedException {
        attempt(List.of());
        List<Result> failures = results.values().stream().filter(Result::failed).toList();
        if (!failures.isEmpty()) {
            failures.forEach(test -> LOG.warn("browser test runs again: {}\n{}", test.name(), test.failure()));
            results.values().removeAll(failures);
            attempt(failures.stream().map(Result::file).distinct().toList());
        }
        return results.values().stream().map(Result::asTest);
    }

    /** Runs the files, or all if none is named. Tests that have passed before keep their results. */
    private void attempt(List<String> files) throws IOException, InterruptedException {
        Files.writeString(WEBROOT.resolve(RESULTS), "");
        ProcessBuilder node = new ProcessBuilder(
                "node",
                "--enable-source-maps",
                "--test-reporter=spec",
                "--test-reporter-destination=stdout",
                "--test-reporter=" + HARNESS + "reporter.js",
                "--test-reporter-destination=stderr",
                "--test-force-exit",
                HARNESS + "suite.js");
        node.command().addAll(files);
        node.environment().putAll(environment);
        ChildProcess child = ChildProcess.start(node.directory(WEBROOT.toFile()), WEBROOT.resolve(OUTPUT), line -> {});
        if (!child.process().waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            child.process().destroyForcibly();
        }
        child.logged().join();
        List<String> lines = Files.readAllLines(WEBROOT.resolve(RESULTS));
        assertThat(lines)
                .withFailMessage(
                        "the browser tests did not run to their end:%n%s", Files.readString(WEBROOT.resolve(OUTPUT)))
                .hasSizeGreaterThan(1)
                .endsWith("end");
        lines.stream().limit(lines.size() - 1L).map(Result::of).forEach(test -> results.putIfAbsent(test.name(), test));
    }
}
