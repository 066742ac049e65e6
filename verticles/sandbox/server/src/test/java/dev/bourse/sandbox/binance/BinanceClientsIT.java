package dev.bourse.sandbox.binance;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the programs in {@code clients/binance/test} in a sealed network. They have Binance's own addresses, a key that
 * the sandbox does not know, and no setting for certificates.
 */
class BinanceClientsIT {
    private static final Path PROGRAMS = Application.root().resolve("clients/binance/test");
    private static final SandboxOptions RUNNING = SandboxOptions.DEFAULTS.withSeed(1);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ccxt", "binance-spot", "binance", "binance-api-node"})
    void aClientOfNodeTrades(String client) throws Exception {
        List<String> unsupported =
                trade(RUNNING.withPaused(true), "node", "--test-force-exit", "--test-reporter=spec", client + ".js");

        assertThat(unsupported).isEmpty();
        assertThat(log()).content().containsPattern("pass [1-9]");
    }

    @Test
    void aClientOfPythonTrades() throws Exception {
        String python = System.getenv().getOrDefault("CERTIFI_PYTHON", "");
        assumeTrue(!python.isEmpty(), "CERTIFI_PYTHON names no Python with certifi; ./bourse test sets one up");

        assertThat(trade(RUNNING, python, "trader.py")).isEmpty();
    }

    @Test
    @Tag("long")
    void xchangeTradesAndMissesOnlyWhatBinanceHasRemoved() throws Exception {
        assertThat(xchange(RUNNING, "strict"))
                .singleElement()
                .asString()
                .startsWith("POST /api/v3/userDataStream, which Binance has removed");
    }

    @Test
    @Tag("long")
    void xchangeTradesByItsStreamsIfTheScenarioHasListenKeys() throws Exception {
        SandboxScenario scenario = SandboxScenario.parse("former", "listenKeys: true");

        assertThat(xchange(RUNNING.withScenario(scenario), "listenKeys")).isEmpty();
    }

    private List<String> xchange(SandboxOptions options, String mode) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Path jars = folder.resolve("classpath");
        run(new ProcessBuilder(
                "mvn", "-B", "-q", "-f", "xchange", "dependency:build-classpath", "-Dmdep.outputFile=" + jars));

        return trade(
                options,
                java,
                "-ea",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Files.readString(jars),
                "xchange/XChangeTrader.java",
                mode);
    }

    /** Returns the calls that the sandbox did not support. */
    private List<String> trade(SandboxOptions options, String... command) throws Exception {
        Sandbox sandbox = Sandbox.start(options).await();
        List<String> refusedHosts = new CopyOnWriteArrayList<>();
        try (SealedNetwork network = SealedNetwork.open(sandbox, List.of(), refusedHosts::add)) {
            ProcessBuilder program = network.program(List.of(command));
            program.environment().put("BOURSE_URL", sandbox.url());
            program.environment().put("BOURSE_TOKEN", sandbox.token());
            program.environment().put("BOURSE_KEY", sandbox.traders().getFirst().key());
            run(program);
            assertThat(refusedHosts).isEmpty();
            return sandbox.unsupportedCalls();
        } finally {
            sandbox.stop().await();
        }
    }

    private void run(ProcessBuilder command) throws Exception {
        Process process = ChildProcess.withoutLog(
                command.directory(PROGRAMS.toFile()).redirectErrorStream(true).redirectOutput(log().toFile()));
        boolean passed = Processes.awaitOrKill(process, Duration.ofMinutes(4)) && process.exitValue() == 0;
        assertThat(passed).as("%s", Files.readString(log())).isTrue();
    }

    private Path log() {
        return folder.resolve("log");
    }
}
