package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Polling;
import dev.bourse.programs.Installer;
import dev.bourse.programs.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the tutorials as printed, in the folder of a new {@code ./bourse run}. */
@Tag("long")
class TutorialsIT {
    /** The machine's search path, and the folders of the programs that {@code ./bourse test} has installed. */
    private static final String PATH = Stream.of(Programs.JQ, Programs.OATHTOOL)
            .flatMap(program -> Installer.ofThisUser(note -> {}).find(program).stream())
            .map(program -> ":" + program.getParent())
            .reduce(System.getenv("PATH"), String::concat);

    /** Does by REST what the tutorial does on the page, and runs its command until the strategy has bought. */
    private static final String TRADE_ON_THE_PAGE = """
            API=http://localhost:8080/v1
            TOKEN=$(curl -s -X POST $API/demo | jq -r .accessToken)
            call() { curl -s -H "Authorization: Bearer $TOKEN" -H 'Content-Type: application/json' "$@"; }
            KEY=$(call $API/keys -d '{"label":"revert","scopes":["read","trade"]}')
            export BOURSE_KEY=$(jq -r .key <<< "$KEY") BOURSE_SECRET=$(jq -r .secret <<< "$KEY")
            COMMAND --url http://localhost:8080 &
            for _ in $(seq 1000); do
              call $API/positions | jq -e '.positions[0].boughtQuantity // "0" | . != "0"' && echo has bought && break
              kill -0 $!
              sleep 0.2
            done
            kill $!
            wait $! || true
            echo "open orders: $(call $API/orders | jq '.orders | length')"
            """;

    @TempDir
    static Path folder;

    private static StandaloneProcess market;

    @BeforeAll
    static void start() throws Exception {
        market = StandaloneProcess.start(
                folder,
                FreePorts.firstOf(NodePorts.OF_A_NODE),
                "--identity.answer=none",
                "--cluster.partitions=4",
                "--participants.stocks=2",
                "--participants.seed=1");
        Command.writeScript(folder);
        // A reader is slower than the simulated traders, who have to fill the books first.
        MarketApi api = new MarketApi(market.page());
        await().pollInterval(Polling.SLOW)
                .until(() -> !api.rows("marketdata/orderBook/L2?symbol=AERO01", "asks")
                        .isEmpty());
    }

    @AfterAll
    static void stop() {
        market.stop();
    }

    @Test
    void aTraderBuysRepeatsChangesAndCancels() throws Exception {
        assertThat(follow("start/exchange.md", "jq"))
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
        String[] shown = {"1772462006000,ACME,104,stretch,1,CHEAP,0.0000,99.64,", "4,277.75", "11,018.63", "137.06"};

        assertThat(follow("start/quant.md", "jq", "python3")).containsSubsequence(shown);
        assertThat(Command.ROOT.resolve("docs/start/quant.md")).content().containsSubsequence(shown);
        assertThat(shell(
                        TRADE_ON_THE_PAGE.replace(
                                "COMMAND",
                                DocumentExamples.of("start/quant.md", "sh")
                                        .getFirst()
                                        .strip()),
                        folder,
                        market))
                .containsSubsequence("Revert is trading at", "has bought", "open orders: 0");
    }

    @Test
    void anOperatorListsAStockThatTradesUntilItIsHalted() throws Exception {
        assertThat(follow("start/operator.md", "jq"))
                .containsSubsequence(
                        "\"verification\":\"verified\"",
                        "{\"status\":\"filled\",\"value\":\"163.70\",\"fee\":\"0.17\"}",
                        "{\"status\":422,\"code\":\"phase-refuses-orders\"}",
                        "\"call\":\"changePhase\"",
                        "\"intact\":true")
                .containsOnlyOnce("\"code\"");
    }

    @Test
    void anOperatorTakesARealMarketFromItsFileToTheFirstReportAndCannotSimulateInIt() throws Exception {
        require("jq", "oathtool");
        Path own = Files.createDirectory(folder.resolve("tulips"));
        String page = "start/market.md";
        Files.writeString(
                own.resolve("market.yaml"), DocumentExamples.of(page, "yaml").getFirst());
        List<String> steps = new ArrayList<>(DocumentExamples.of(page, "bash"));
        // A reader is slower than the calendar and the reports.
        steps.addFirst(until("curl -s http://localhost:8080/v1/instruments | grep -q continuous"));
        steps.add(steps.size() - 1, until("as $OPERATOR $API/reports/trades | jq -e '.rows[1]' > /dev/null"));
        steps.add("curl -s http://localhost:8080/config.json; curl -s -X POST $API/demo");
        steps.add("; curl -s $API/sandbox/ready | jq -r .code; curl -s -X POST $API/sandbox/reset | jq -r .code");
        List<String> shown = Files.readAllLines(Command.ROOT.resolve("docs").resolve(page)).stream()
                .filter(line -> line.startsWith("    {"))
                .map(String::strip)
                .toList();
        int port = FreePorts.firstOf(NodePorts.OF_A_NODE);

        StandaloneProcess real =
                StandaloneProcess.start(own, port, "--market", "market.yaml", "--gateway.access-lifetime=1h");
        try {
            assertThat(shell(String.join("", steps), own, real))
                    .containsSubsequence(shown)
                    .contains("\"demo\":false", "demo-closed", "unknown-path\nunknown-path")
                    .doesNotContain("\"simulated\"", "null");
            assertThat(real.printed())
                    .anyMatch(line -> line.startsWith("The market is real, and nothing is simulated"))
                    .noneMatch(line -> line.startsWith("Simulated"));
        } finally {
            real.stop();
        }

        assertThatThrownBy(() -> StandaloneProcess.start(own, port).stop());
        assertThat(own.resolve("out.log")).content().contains("belongs to a real market, where no simulator may run");
    }

    private static String until(String condition) {
        return "for _ in $(seq 1000); do " + condition + " && break; sleep 0.2; done\n";
    }

    /** Runs the examples of a page in one shell and returns their output. Skips the test if a program is missing. */
    private static String follow(String page, String... programs) throws IOException, InterruptedException {
        require(programs);
        return shell(String.join("", DocumentExamples.of(page, "bash")), folder, market);
    }

    private static void require(String... programs) throws IOException, InterruptedException {
        for (String program : programs) {
            assumeTrue(
                    Command.run(Map.of("PATH", PATH), "sh", "-c", "command -v " + program)
                                    .code()
                            == 0,
                    "there is no " + program);
        }
    }

    private static String shell(String commands, Path working, StandaloneProcess process)
            throws IOException, InterruptedException {
        return Command.shell(Map.of("PATH", PATH), working, commands.replace("http://localhost:8080", process.page()));
    }
}
