package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.FreePorts;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
                "admin",
                "exchange/node",
                "exchange/gateway",
                "exchange/fix",
                "exchange/marketdata",
                "exchange/reporting",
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
            Command.Result result =
                    Command.run(Map.of(), standalone(folder, "--management.port=" + taken.getLocalPort()));

            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err())
                    .containsExactly("bourse: port " + taken.getLocalPort()
                            + " on 127.0.0.1 is in use, stop the process that is using it or choose another"
                            + " port with --management.port=PORT");
        }
    }

    @Test
    void itPrintsItsAddressesAndLogsToAFile(@TempDir Path folder) throws Exception {
        Path log = folder.toRealPath().resolve("logs").resolve("bourse.log");
        Process process = Command.start(Map.of(), standalone(folder, "--management.port=0", "--data.instruments=100"));
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            assertThat(out.lines()
                            .filter(line -> !line.matches("\\[\\d/\\d] .*|Still waiting .*"))
                            .findFirst())
                    .hasValueSatisfying(line -> assertThat(line).startsWith("Bourse is up after "));
            assertThat(out.readLine()).startsWith("Bourse is at http://127.0.0.1:");
            assertThat(out.readLine()).startsWith("This is a signal service");
            assertThat(out.readLine()).startsWith("To open the console");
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

    /** The command of a signal service that uses free ports, and keeps its data in the folder. */
    private static String[] standalone(Path folder, String... settings) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", folder.toString()));
        command.addAll(List.of(Command.jar("standalone", List.of(settings))));
        command.addAll(List.of(
                "--trading.enabled=false",
                "--web.port=0",
                "--gateway.port=0",
                "--history.port=0",
                "--exchange.port=" + FreePorts.firstOf(NodePorts.OF_A_NODE)));
        return command.toArray(String[]::new);
    }

    private static Command.Result jar(String... arguments) throws Exception {
        return Command.run(Map.of(), Command.jar("standalone", List.of(arguments)));
    }
}
