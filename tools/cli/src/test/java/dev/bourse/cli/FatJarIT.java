package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts the fat jars, with invalid options and with valid ones. */
@Tag("long")
class FatJarIT {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "data",
                "state",
                "classification",
                "web",
                "exchange/node",
                "gateway",
                "fix",
                "marketdata",
                "reporting",
                "history"
            })
    void theJarOfEachGroupRunsAlone(String group) throws Exception {
        Command.Result result = Command.run(Map.of(), Command.jar(group, List.of("--help")));

        assertThat(result.err()).isEmpty();
        assertThat(result.code()).isZero();
        assertThat(result.out()).anyMatch(line -> line.contains("--management.port"));
    }

    @Test
    void aMisspeltOptionIsReportedWithASuggestion() throws Exception {
        Command.Result result = jar("--cluster.nmae=x");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).containsExactly("bourse: --cluster.nmae is not known, did you mean --cluster.name?");
    }

    @Test
    void aManagementPortInUseIsReported(@TempDir Path folder) throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Command.Result result = jar(
                    "--management.port=" + taken.getLocalPort(),
                    "--web.port=0",
                    "--trading.enabled=false",
                    "--log.file=" + folder.resolve("bourse.log"));

            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err())
                    .containsExactly("bourse: port " + taken.getLocalPort() + " on 127.0.0.1 is taken, end what listens"
                            + " there or choose another with --management.port=PORT");
        }
    }

    @Test
    void itPrintsItsAddressesAndLogsToAFile(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("logs").resolve("bourse.log");
        Process process = Command.start(
                Map.of(),
                Command.jar(
                        "standalone",
                        List.of(
                                "--management.port=0",
                                "--web.port=0",
                                "--trading.enabled=false",
                                "--data.instruments=100",
                                "--log.file=" + log)));
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(out.lines()
                            .filter(line -> !line.matches("\\[\\d/\\d] .*|Still waiting .*"))
                            .findFirst())
                    .hasValueSatisfying(line -> assertThat(line).startsWith("Bourse is up after "));
            assertThat(out.readLine()).startsWith("Bourse is at http://127.0.0.1:");
            assertThat(out.readLine()).isEqualTo("Settings, ports and logs are in " + log);

            // Process.destroy would close the streams, which are still needed.
            process.toHandle().destroy();

            assertThat(out.readLine()).isNull();
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
            assertThat(Files.readString(log)).contains("settings:\n").endsWith("- ended\n");
            assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEmpty();
        } finally {
            process.destroyForcibly();
        }
    }

    private static Command.Result jar(String... arguments) throws Exception {
        return Command.run(Map.of(), Command.jar("standalone", List.of(arguments)));
    }
}
