package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the README and of the tutorials as printed, in the folder of a new {@code ./bourse run}. */
class TutorialsIT {
    /** The machine's search path, and the folder of a jq that {@code ./bourse test} has installed. */
    private static final String PATH = System.getenv("PATH")
            + Installer.ofThisUser(note -> {})
                    .find(Programs.JQ)
                    .map(jq -> ":" + jq.getParent())
                    .orElse("");

    @TempDir
    static Path folder;

    private static StandaloneProcess market;

    @BeforeAll
    static void start() throws Exception {
        market = StandaloneProcess.start(
                folder, FreePorts.firstOf(NodePorts.OF_A_NODE), "--identity.answer=none", "--cluster.partitions=4");
        Path script = Files.writeString(
                folder.resolve("bourse"),
                "#!/bin/sh\nexec '" + String.join("' '", JavaCommand.of(Bourse.class, JavaCommand.quick()))
                        + "' \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        // A reader is slower than the simulated traders, who have to fill the books first.
        shell("""
            for _ in $(seq 400); do
              curl -s 'http://localhost:8080/v1/marketdata/orderBook/L2?symbol=TRAN10' | grep -q 'asks":.[^]]' && exit
              sleep 1
            done
            exit 1
            """);
    }

    @AfterAll
    static void stop() {
        market.stop();
    }

    @Test
    void theReadmePlacesAnOrderAndAnalysesAFile() throws Exception {
        assertThat(follow("../README.md")).contains("\"status\":\"filled\"", "\"quantity\":\"10\"", "ACME");
    }

    @Test
    void aTraderBuysRepeatsChangesAndCancels() throws Exception {
        assertThat(follow("start/trader.md", "jq"))
                .containsSubsequence(
                        "\"status\":\"filled\",\"filledQuantity\":\"10\"",
                        "\"held\":\"100.00\"",
                        "\"repeated\":true",
                        "{\"quantity\":\"50\",\"status\":\"new\"}",
                        "\"status\":\"cancelled\"",
                        "\"status\":\"new\"",
                        "{\"symbol\":\"AERO01\",\"quantity\":\"10\"")
                .doesNotContain("null");
    }

    @Test
    void aQuantGetsTheSignalsAndTheResultsThatThePageNames() throws Exception {
        String[] shown = {"1772462006000,ACME,104,stretch,1,CHEAP,0.0000,99.64,", "4,200.00", "11,648.62"};

        assertThat(follow("start/quant.md", "jq", "python3")).containsSubsequence(shown);
        assertThat(Command.ROOT.resolve("docs/start/quant.md")).content().containsSubsequence(shown);
    }

    @Test
    void anOperatorListsAStockThatTradesUntilItIsHalted() throws Exception {
        assertThat(follow("start/operator.md", "jq"))
                .containsSubsequence(
                        "\"verification\":\"verified\"",
                        "{\"status\":\"filled\",\"value\":\"163.70\",\"fee\":\"0.16\"}",
                        "{\"status\":422,\"code\":\"phase-refuses-orders\"}",
                        "\"call\":\"changePhase\"",
                        "\"intact\":true")
                .containsOnlyOnce("\"code\"");
    }

    /** Runs the examples of a page in one shell and returns their output. Skips the test if a program is missing. */
    private static String follow(String page, String... programs) throws IOException, InterruptedException {
        for (String program : programs) {
            assumeTrue(
                    Command.run(Map.of("PATH", PATH), "sh", "-c", "command -v " + program)
                                    .code()
                            == 0,
                    "there is no " + program);
        }
        return shell(String.join("", DocumentExamples.of(page, "bash")));
    }

    private static String shell(String commands) throws IOException, InterruptedException {
        Command.Result result = Command.run(
                Map.of("PATH", PATH, "FOLDER", folder.toString()),
                "bash",
                "-ec",
                "cd \"$FOLDER\"\n" + commands.replace("http://localhost:8080", market.page()));
        assertThat(result.code()).as("%s", result).isZero();
        return String.join("\n", result.out());
    }
}
