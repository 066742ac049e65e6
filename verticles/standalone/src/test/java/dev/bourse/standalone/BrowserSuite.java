package dev.bourse.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.shared.process.ChildProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;

/** Runs the tests of webroot/test/browser, and reports each of them as a test of this build. */
final class BrowserSuite {
    private static final Path WEBROOT = Command.ROOT.resolve("webroot");
    private static final String HARNESS = "./target/test/webroot/test/browser/harness/";
    private static final String RESULTS = "target/browser-tests.jsonl";
    private static final long TIMEOUT_MINUTES = 20;

    private BrowserSuite() {}

    /** Runs the compiled tests with the Bourse at this address. Blocks until the last one has ended. */
    static Stream<DynamicTest> run(String address, Path operatorPassword) throws IOException, InterruptedException {
        Files.writeString(WEBROOT.resolve(RESULTS), "");
        ProcessBuilder node = new ProcessBuilder(
                        "node",
                        "--enable-source-maps",
                        "--test-reporter=spec",
                        "--test-reporter-destination=stdout",
                        "--test-reporter=" + HARNESS + "reporter.js",
                        "--test-reporter-destination=" + RESULTS,
                        "--test-force-exit",
                        HARNESS + "suite.js")
                .directory(WEBROOT.toFile());
        node.environment()
                .putAll(Map.of(
                        "BOURSE_SERVER",
                        address,
                        "BOURSE_PASSWORD_FILE",
                        operatorPassword.toString(),
                        "BOURSE_PATIENCE",
                        "60"));
        Process process = ChildProcess.start(node, WEBROOT.resolve("target/browser-tests.log"), line -> {})
                .process();
        if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        List<String> results = Files.readAllLines(WEBROOT.resolve(RESULTS));
        DynamicTest complete = DynamicTest.dynamicTest("the suite ends without an error", () -> {
            assertThat(process.exitValue())
                    .as("exit code, see webroot/target/browser-tests.log")
                    .isZero();
            assertThat(results).isNotEmpty();
        });
        return Stream.concat(results.stream().map(JsonObject::new).map(BrowserSuite::report), Stream.of(complete));
    }

    private static DynamicTest report(JsonObject result) {
        String name = result.getString("file") + ": " + result.getString("name");
        return DynamicTest.dynamicTest(name, () -> {
            Assumptions.assumeFalse(result.containsKey("skipped"), () -> result.getString("skipped"));
            if (result.containsKey("failure")) {
                throw new AssertionError(name + "\n" + result.getString("failure"));
            }
        });
    }
}
