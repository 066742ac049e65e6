package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./bourse run} with an external feed and default settings. */
class SignalServiceIT {
    private static final String HTTP = "--data.feed=http";
    private static final String CALENDAR = "--calendar=us-equities";

    private final int exchangePort = FreePorts.firstOf(NodePorts.OF_A_NODE);
    private final String feed = "127.0.0.1:" + FreePorts.tcp();
    private final List<StandaloneProcess> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void kill() {
        started.forEach(service -> StandaloneProcess.kill(service.process()));
    }

    @Test
    void theTutorialLeadsFromCsvFilesToTheSignalsOfAPythonEngine() throws Exception {
        assumeTrue(Command.run(Map.of(), "sh", "-c", "command -v python3").code() == 0, "there is no python3");
        List<String> steps = DocumentExamples.of("start/signals.md", "bash");
        String run = DocumentExamples.of("start/signals.md", "sh").getFirst();

        shell(String.join("", steps.subList(0, 3)));
        start(run.replace("./bourse run", "").strip().split(" "));
        shell(steps.get(3));
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(shell("./bourse engine list")).containsPattern("breakout.*running"));
        String send = steps.get(4).replace("time.sleep(0.5)", "");

        assertThat(shell(send).lines()).hasSize(30).allMatch(line -> line.endsWith("2 accepted, 0 repeated"));
        assertThat(shell(send).lines()).hasSize(30).allMatch(line -> line.endsWith("0 accepted, 2 repeated"));
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(new JsonObject(shell(steps.get(5))).getJsonArray("signals"))
                        .map(JsonObject.class::cast)
                        .map(signal -> signal.getString("symbol") + " " + signal.getString("class"))
                        .containsExactlyInAnyOrder("ACME ABOVE", "TULIP BELOW"));

        shell(steps.get(6));
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(shell("./bourse engine list")).containsPattern("momentum.*running"));
        shell(steps.get(7));
        String consumeOne = steps.get(8)
                .replace("flush=True)", "flush=True); break")
                .replace(
                        "clients/python/src",
                        Command.ROOT
                                .resolve("clients/python/src")
                                .toAbsolutePath()
                                .toString());
        assertThat(shell(consumeOne)).startsWith("ACME MATCH");
    }

    @Test
    @Tag("long")
    void thePreviousCloseSurvivesACrashARestoreAndAForgottenOption() throws Exception {
        start(HTTP, CALENDAR);
        trade("2026-03-02T20:59:00Z", 100);
        trade("2026-03-03T14:30:00Z", 105);
        kill();

        MarketApi restarted = start(HTTP, CALENDAR);
        trade("2026-03-03T14:31:00Z", 106);
        awaitChange(restarted, "6");
        shell("echo 'last > 1000' > dear.scan && ./bourse engine put dear dear.scan");
        shell("./bourse backup backups && ./bourse verify backups");
        kill();
        shell("rm -r data .bourse && ./bourse restore backups");
        assertRejected("calendar: is continuous, but the pipeline state in data/analysis", HTTP);

        MarketApi restored = start(HTTP, CALENDAR);
        trade("2026-03-03T14:32:00Z", 107);
        awaitChange(restored, "7");
        assertThat(shell("./bourse engine list")).contains("dear");
        assertThat(folder.resolve("data/exchange")).doesNotExist();
        MarketApi operator = restored.operator(folder.resolve(".bourse/gateway"));
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(operator.post(
                                        "history/query",
                                        "{\"sql\":\"SELECT price::int FROM ticks WHERE symbol = $$IBM$$ ORDER BY 1\"}")
                                .encode())
                        .contains("[[100],[105],[106],[107]]"));
    }

    @Test
    @Tag("long")
    void oneOperatorRunsAServiceThatCanNeverBecomeARealMarket() throws Exception {
        MarketApi visitor = start(HTTP);
        MarketApi operator = visitor.operator(folder.resolve(".bourse/gateway"));

        for (String name : List.of("anna", "ben")) {
            operator.post(
                    "users",
                    JsonObject.of("user", name, "password", "nine tulips in a row", "role", "operator")
                            .encode());
        }
        operator.post("configuration", "{\"values\":[{\"key\":\"latency.threshold\",\"value\":\"2s\"}]}");
        assertThat(operator.rows("system", "exchange")).isEmpty();
        assertThat(folder.resolve("data/exchange")).doesNotExist();
        assertThat(visitor.send("POST", "demo", "").body()).contains("demo-closed");
        assertThat(operator.send("POST", "assets", "{\"symbol\":\"USD\",\"decimals\":2}")
                        .body())
                .contains("requires trading.enabled");
        assertThat(new JsonObject(shell("curl -s http://localhost:8080/config.json")))
                .isEqualTo(JsonObject.of("signIn", true, "trading", false, "orderBooks", false, "demo", false));

        trade("2026-03-03T14:30:00Z", 105);
        awaitChange(visitor, "0");
        operator.call("PUT", "alerts/high", "{\"symbol\":\"IBM\",\"type\":\"price\",\"price\":\"106\"}");
        trade("2026-03-03T14:31:00Z", 107);
        await().pollInterval(Polling.SLOW)
                .until(() -> operator.rows("alerts", "firings").size() == 1);

        kill();
        assertRejected(
                "data.feed: is the generator, but",
                "--trading.enabled=false",
                "--log.folder=data/analysis",
                "--cluster.partitions=8");
        assertRejected("cannot become a real market", HTTP, "--market.simulated=false");
    }

    @Test
    @Tag("long")
    void aRealMarketDoesNotRestartAsASignalService() throws Exception {
        start(HTTP, "--market.simulated=false");
        kill();

        assertRejected("belongs to a real market", HTTP);
    }

    private MarketApi start(String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of(options));
        all.add("--data.http.address=" + feed);
        started.add(StandaloneProcess.start(folder, exchangePort, all.toArray(String[]::new)));
        return new MarketApi(started.getLast().page());
    }

    private void assertRejected(String message, String... options) throws IOException {
        assertThatThrownBy(() -> start(options));
        assertThat(Files.readString(folder.resolve("out.log"))).contains(message);
    }

    private void trade(String time, int price) throws Exception {
        JsonObject tick = JsonObject.of("timestamp", time, "symbol", "IBM", "price", price, "size", 10);
        assertThat(shell("curl -s -H 'Bourse-Vendor: acme' http://127.0.0.1:9402/v1/ticks -d '" + tick + "'"))
                .contains("\"accepted\":1");
    }

    private static void awaitChange(MarketApi api, String change) {
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(
                                api.send("GET", "analysis/states/IBM", "").body())
                        .containsPattern("\"change\":\"" + change + "(\\.0+)?\""));
    }

    private String shell(String commands) throws Exception {
        Command.writeScript(folder);
        String page = started.isEmpty() ? "" : started.getLast().page();
        return Command.shell(
                Map.of(),
                folder,
                commands.replace("http://localhost:8080", page).replace("127.0.0.1:9402", feed));
    }
}
