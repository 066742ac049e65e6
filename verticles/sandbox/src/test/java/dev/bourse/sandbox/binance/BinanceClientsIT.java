package dev.bourse.sandbox.binance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.Application;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.scenario.SandboxTrader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests in {@code clients/binance/test}, in which unchanged libraries trade against the crowd. */
class BinanceClientsIT {
    private static Sandbox sandbox;

    @BeforeAll
    static void start() {
        sandbox = Sandbox.start(SandboxOptions.DEFAULTS.withPaused(true).withSeed(1))
                .await();
    }

    @AfterAll
    static void stop() {
        sandbox.stop().await();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ccxt", "binance-spot", "binance-api-node"})
    void aClientTradesWithOnlyItsAddressesChanged(String client, @TempDir Path folder) throws Exception {
        sandbox.reset().await();
        SandboxTrader alice = sandbox.traders().getFirst();
        Path log = folder.resolve("log");
        ProcessBuilder command = new ProcessBuilder("node", "--test-force-exit", "--test-reporter=spec", client + ".js")
                .directory(Application.root().resolve("clients/binance/test").toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment()
                .keySet()
                .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        command.environment()
                .putAll(Map.of(
                        "BOURSE_URL",
                        sandbox.url(),
                        "BOURSE_TOKEN",
                        sandbox.token(),
                        "BOURSE_KEY",
                        alice.key(),
                        "BOURSE_SECRET",
                        alice.secret()));
        Process node = ChildProcess.withoutLog(command);
        boolean passed = Processes.awaitOrKill(node, Duration.ofMinutes(4)) && node.exitValue() == 0;
        assertThat(passed).withFailMessage(Files.readString(log)).isTrue();
        assertThat(log).content().containsPattern("pass [1-9]");
    }
}
