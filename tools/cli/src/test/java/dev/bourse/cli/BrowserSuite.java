package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.process.ChildProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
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
    private static final String SUFFIX = ".test.ts";
    /** Stops all trading, so it runs alone and last. */
    private static final String WHOLE_MARKET = "whole-market";
    /** Needs a sandbox in place of a whole Bourse. */
    private static final String SANDBOX = "sandbox";
    /** Chromiums at a time. One works while the other one waits for a timer of the page. */
    private static final int LANES = 2;

    private static final long TIMEOUT_MINUTES = 25;

    private final String logs;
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
        this("browser-tests-", address, "BOURSE_PASSWORD_FILE", operatorPassword.toString());
    }

    private BrowserSuite(String logs, String address, String credential, String value) {
        this.logs = logs;
        environment = Map.of("BOURSE_SERVER", address, credential, value, "BOURSE_PATIENCE", "45");
    }

    /** Runs the tests of a paused sandbox. Blocks. */
    static Stream<DynamicTest> runInSandbox(String address, String token) throws IOException, InterruptedException {
        BrowserSuite suite = new BrowserSuite("browser-tests-sandbox-", address, "BOURSE_SANDBOX_TOKEN", token);
        suite.run(List.of(SANDBOX), 1);
        return suite.results.values().stream().map(Result::asTest);
    }

    /** Runs the compiled tests. Blocks until the last one has ended. */
    Stream<DynamicTest> run() throws IOException, InterruptedException {
        try (Stream<Path> folder = Files.list(WEBROOT.resolve("test/browser"))) {
            run(
                    folder.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(SUFFIX)
                                    && !name.startsWith(WHOLE_MARKET)
                                    && !name.startsWith(SANDBOX))
                            .map(name -> name.replace(SUFFIX, ""))
                            .sorted()
                            .toList(),
                    LANES);
        }
        run(List.of(WHOLE_MARKET), 1);
        return results.values().stream().map(Result::asTest);
    }

    private void run(List<String> files, int lanes) throws IOException, InterruptedException {
        attempt(files, lanes);
        List<Result> failures = results.values().stream()
                .filter(test -> test.failed() && files.contains(test.file()))
                .toList();
        if (!failures.isEmpty()) {
            failures.forEach(test -> LOG.warn("browser test runs again: {}\n{}", test.name(), test.failure()));
            results.values().removeAll(failures);
            attempt(failures.stream().map(Result::file).distinct().toList(), 1);
        }
    }

    /** Tests that have passed before keep their results. */
    private void attempt(List<String> files, int lanes) throws IOException, InterruptedException {
        List<ChildProcess> children = new ArrayList<>();
        try {
            for (int lane = 0; lane < lanes; lane++) {
                children.add(start(
                        lane,
                        IntStream.iterate(lane, at -> at < files.size(), at -> at + lanes)
                                .mapToObj(files::get)
                                .toList()));
            }
            for (int lane = 0; lane < lanes; lane++) {
                collect(lane, children.get(lane));
            }
        } finally {
            children.forEach(child -> child.process().destroyForcibly());
        }
    }

    private Path file(int lane, String extension) {
        return WEBROOT.resolve("target/" + logs + lane + "." + extension).toAbsolutePath();
    }

    private ChildProcess start(int lane, List<String> files) throws IOException {
        Files.writeString(file(lane, "jsonl"), "");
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
        node.environment().put("BOURSE_RESULTS", file(lane, "jsonl").toString());
        return ChildProcess.start(node.directory(WEBROOT.toFile()), file(lane, "log"), line -> {});
    }

    private void collect(int lane, ChildProcess child) throws IOException, InterruptedException {
        if (!child.process().waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            child.process().destroyForcibly();
        }
        child.logged().join();
        List<String> lines = Files.readAllLines(file(lane, "jsonl"));
        assertThat(lines)
                .withFailMessage("the browser tests did not run to their end:%n%s", Files.readString(file(lane, "log")))
                .hasSizeGreaterThan(1)
                .endsWith("end");
        lines.stream().limit(lines.size() - 1L).map(Result::of).forEach(test -> results.putIfAbsent(test.name(), test));
    }
}
