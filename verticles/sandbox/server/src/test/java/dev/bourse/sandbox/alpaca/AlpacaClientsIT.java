package dev.bourse.sandbox.alpaca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxScenario;
import dev.bourse.sandbox.seal.SealedNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the programs in {@code clients/alpaca/test} in a sealed network. They have Alpaca's own addresses, a key that
 * the sandbox does not know, and no setting for certificates.
 */
class AlpacaClientsIT {
    private static final Path PROGRAMS = Application.root().resolve("clients/alpaca/test");
    private static final SandboxOptions PAUSED =
            SandboxOptions.DEFAULTS.withSeed(1).withPaused(true);

    /** Ten minutes before New York closes, and far from midnight, at which orders for the day would end. */
    private static final String START = "start: 2025-03-12T19:50:00Z\n";

    private static final SandboxOptions WEDNESDAY = PAUSED.withScenario(SandboxScenario.parse("wednesday", START));

    private static final SandboxOptions WEEK =
            PAUSED.withScenario(SandboxScenario.parse("week", START + "calendar: us-equities"));

    @TempDir
    Path folder;

    @Test
    void theSdkForJavaScriptTradesAndParsesEachAnswer() throws Exception {
        List<String> unsupported = trade(WEDNESDAY, "node", "--test-force-exit", "--test-reporter=spec", "trader.js");

        assertThat(log()).content().containsPattern("pass [1-9]");
        assertThat(unsupported)
                .containsExactly(
                        "GET /v1beta1/events/corporate-actions",
                        "GET /v2beta1/events/activities",
                        "GET /v3/calendar/NYSE",
                        "GET /v3/clock");
    }

    @Test
    void theSdkForPythonTradesAndParsesEachAnswer() throws Exception {
        assertThat(trade(WEDNESDAY, python(), "-B", "trader.py"))
                .containsExactly(
                        "GET /v1beta1/screener/stocks/most-actives",
                        "GET /v1beta1/screener/stocks/movers",
                        "GET /v2/corporate_actions/announcements",
                        "GET /v2/watchlists",
                        "PATCH /v2/account/configurations");
    }

    @Test
    @Tag("long")
    void aDailyStrategyTradesAWeekWithASplitAndAgreesWithBoursesOwnApi() throws Exception {
        assertThat(trade(WEEK, python(), "-B", "week.py")).isEmpty();
    }

    private static String python() {
        String python = System.getenv().getOrDefault("ALPACA_PYTHON", "");
        assumeTrue(!python.isEmpty(), "ALPACA_PYTHON names no Python with alpaca-py; ./bourse test sets one up");
        return python;
    }

    /** Returns the calls that the sandbox did not support. */
    private List<String> trade(SandboxOptions options, String... command) throws Exception {
        Sandbox sandbox = Sandbox.start(options).await();
        List<String> refusedHosts = new CopyOnWriteArrayList<>();
        try (SealedNetwork network = SealedNetwork.open(sandbox, List.of(), refusedHosts::add)) {
            ProcessBuilder program = network.program(List.of(command)).directory(PROGRAMS.toFile());
            program.environment().put("BOURSE_URL", sandbox.url());
            program.environment().put("BOURSE_TOKEN", sandbox.token());
            Process process =
                    ChildProcess.withoutLog(program.redirectErrorStream(true).redirectOutput(log().toFile()));
            boolean passed = Processes.awaitOrKill(process, Duration.ofMinutes(8)) && process.exitValue() == 0;
            assertThat(passed).as("%s", Files.readString(log())).isTrue();
            assertThat(refusedHosts).isEmpty();
            return sandbox.unsupportedCalls();
        } finally {
            sandbox.stop().await();
        }
    }

    private Path log() {
        return folder.resolve("log");
    }
}
