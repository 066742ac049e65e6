package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.checks.Repository;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import dev.bourse.programs.Programs;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts each workload of an overlay with its own command, settings and mounts, follows the tutorial of a real market
 * to its first trade or feeds a signal service, and runs the jobs that back up and restore. Needs root. After a
 * failure, the pods' logs stay in the folder.
 */
@Tag("long")
class PodsIT {
    private static final String FIRST_STEP = "umask 077";
    private static final String HEARTBEAT_TIMEOUT = "hazelcast.max.no.heartbeat.seconds\">";
    /** The customers of the tutorial sign in and trade again, and the report has both trades. */
    private static final String AFTER_THE_RESTORE = """
        TESSA=$(login tessa 'seven bulbs under glass')
        NOAH=$(login noah 'a barge full of onions')
        OPERATOR=$(curl -s $API/session -H "$(code operator 1)" -H 'Content-Type: application/json' \
          -d '{"user":"operator","password":"'$(cat .bourse/gateway/operator-password)'"}' | jq -r .accessToken)
        ORDER='"symbol":"TULIP","orderType":"limit","price":"16.50","quantity":"10"'
        as $TESSA $API/order -d '{"side":"sell",'$ORDER'}'
        as $NOAH $API/order -d '{"side":"buy",'$ORDER'}'
        awaitReport 16.50
        as $OPERATOR "$API/reports/trades?format=json" | jq -c '[.rows[].account]'
        """;

    private static final String IMPORT = """
        printf 'date,symbol,open,high,low,close,volume\\n' > days.csv
        printf '2026-02-%s,ACME,100,101,99,99.75,1000\\n' 25 26 27 >> days.csv
        BOURSE_HEAP=512m bourse history import days.csv --folder=/data/history --calendar=$BOURSE_CALENDAR
        """;

    /** The CLI validates the engine, so it runs in a pod that has Python. */
    private static final String DEPLOY = """
        printf 'INPUTS = ["last"]\\nCLASSES = ["LOW", "HIGH"]\\nRESTING = "LOW"\\n' > mine.py
        echo 'def classify(state): return "HIGH"' >> mine.py
        BOURSE_REDIS_URL=$DEFAULT_USER /program/bourse/bin/bourse engine put mine mine.py
        """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"complete", "production"})
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void thePodsOfAnOverlayTakeAnOrderAndBackItUp(String overlay) throws Exception {
        List<Map<String, Object>> documents = withServersSecretsAndAMarket(overlay, Manifests.render(overlay));

        try (OverlayCluster cluster = cluster(documents)) {
            cluster.apply();
            cluster.startPods();
            String api = "http://" + cluster.address("bourse-web") + "/v1";

            assertThat(followTheTutorial(api, documents)).contains("{\"status\":\"filled\",\"value\":\"1640.00\"");
            awaitAnswer(api + "/marketdata/trades?symbol=TULIP", "16.4");
            awaitAnswer(api + "/analysis/states/TULIP", "16.4");

            // A backup needs the archive, and a fast machine gets here before its first update.
            Path archive = folder.resolve("bourse-archive/journal");
            await().atMost(Duration.ofMinutes(5)).until(() -> ArchiveContents.exists(archive));
            Map<String, Object> backup = Manifests.named(documents, "CronJob", "bourse-backup");
            assertThat(cluster.run("backup", YamlValues.map(backup, "spec", "jobTemplate")))
                    .doesNotContain("lacks");
            if (overlay.equals("complete")) {
                cluster.loseAllBut("bourse-backup", "bourse-archive");
                for (Map<String, Object> job :
                        Manifests.ofKind(Manifests.render("restore"), "Job").toList()) {
                    cluster.run(YamlValues.text(job, "metadata", "name"), job);
                }
                cluster.startPods();

                assertThat(run(api, AFTER_THE_RESTORE)).contains("\"status\":\"filled\"", "[1,2,1,2]");
            }
        }
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void theSignalServiceIsPrivateAndSurvivesARestore() throws Exception {
        List<Map<String, Object>> documents = withServersSecretsAndAMarket(
                "signals",
                Manifests.renderCustom(
                        folder, "{resources: [K8S/overlays/signals], components: [K8S/components/python]}"));
        try (OverlayCluster cluster = cluster(documents)) {
            cluster.apply();
            cluster.startPods();
            cluster.exec("bourse-history-0", IMPORT);
            cluster.exec(
                    "bourse-classification-0", "DEFAULT_USER=" + secret(documents, "redis", "default") + "\n" + DEPLOY);
            awaitAnswer(
                    "http://" + cluster.address("bourse-admin-0") + ":9080/metrics",
                    "bourse_gateway_database_connected");
            awaitAnswer(
                    "http://" + cluster.address("bourse-history-0") + ":9080/metrics", "bourse_history_parquet_bytes");

            String operator = logIn(cluster, documents);
            await().pollInterval(Polling.SLOW).untilAsserted(() -> {
                assertThat(postTick(cluster, documents, "TULIP")).contains("\"accepted\":1");
                assertThat(callApi(cluster, "/analysis/signals?engine=mine", "-H", operator))
                        .contains("HIGH");
            });
            assertThat(postTick(cluster, documents, "ACME")).contains("\"accepted\":1");
            assertThat(postTick(cluster, documents, "UNLISTED")).contains("\"rejected\":1");
            assertOnlyUsersSeeTheState(cluster, operator);

            Map<String, Object> backup = Manifests.named(documents, "CronJob", "bourse-backup");
            assertThat(cluster.run("backup", YamlValues.map(backup, "spec", "jobTemplate")))
                    .doesNotContain("lacks");
            cluster.loseAllBut("bourse-backup");
            cluster.run("restore", Manifests.named(Manifests.render("signals-restore"), "Job", "bourse-restore"));
            cluster.startPods();

            assertOnlyUsersSeeTheState(cluster, logIn(cluster, documents));
            await().pollInterval(Polling.SLOW)
                    .untilAsserted(() ->
                            assertThat(postTick(cluster, documents, "ACME")).contains("\"accepted\":1"));
        }
    }

    /** The state has the live price, and the previous close from the import. */
    private static void assertOnlyUsersSeeTheState(OverlayCluster cluster, String authorization) {
        await().pollInterval(Polling.SLOW)
                .untilAsserted(() -> assertThat(callApi(cluster, "/analysis/states/ACME", "-H", authorization))
                        .contains("103.25", "99.75"));
        assertThat(callApi(cluster, "/analysis/states/ACME", "-i")).startsWith("HTTP/1.1 401");
    }

    /** Returns the operator's Authorization header. */
    private static String logIn(OverlayCluster cluster, List<Map<String, Object>> documents) {
        String login = JsonObject.of("user", "operator", "password", secret(documents, "operator", "password"))
                .encode();
        String session = await().pollInterval(Polling.SLOW)
                .until(
                        () -> callApi(cluster, "/session", "-H", "Content-Type: application/json", "-d", login),
                        response -> response.contains("accessToken"));
        return "Authorization: Bearer " + new JsonObject(session).getString("accessToken");
    }

    private static String postTick(OverlayCluster cluster, List<Map<String, Object>> documents, String symbol) {
        String token = secret(documents, "vendors", "tokens").replace("vendor=", "");
        JsonObject tick =
                JsonObject.of("timestamp", "2026-03-02T14:30:00Z", "symbol", symbol, "price", "103.25", "size", 1);
        return call(
                cluster,
                "bourse-vendors",
                ":9402/v1/ticks",
                "-HBourse-Vendor: vendor",
                "-HAuthorization: Bearer " + token,
                "-d" + tick + "\n");
    }

    private static String callApi(OverlayCluster cluster, String path, String... options) {
        return call(cluster, "bourse-web", "/v1" + path, options);
    }

    /** Calls a Service by the name that it has in other namespaces. */
    private static String call(OverlayCluster cluster, String service, String portAndPath, String... options) {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "--noproxy", "*", "--connect-to"));
        command.add("::" + cluster.address(service) + ":");
        command.add("http://" + service + ".bourse-signals.svc.cluster.local" + portAndPath);
        command.addAll(List.of(options));
        return Program.run(new ProcessBuilder(command)).text();
    }

    private static String secret(List<Map<String, Object>> documents, String name, String key) {
        return YamlValues.text(Manifests.named(documents, "Secret", "bourse-" + name), "stringData", key);
    }

    private OverlayCluster cluster(List<Map<String, Object>> documents) throws IOException, GeneralSecurityException {
        assumeTrue(PodNetwork.isPossible(), "pods need network namespaces, which only root can create");
        Optional<Path> image = image();
        assumeTrue(image.isPresent(), "there is no image: ./bourse release makes it");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        return new OverlayCluster(folder, image.get(), documents);
    }

    /** An overlay that expects servers of one's own gets those of the overlay {@code complete}. */
    private static List<Map<String, Object>> withServersSecretsAndAMarket(
            String overlay, List<Map<String, Object>> rendered) throws IOException {
        List<Map<String, Object>> documents = new ArrayList<>(rendered);
        if (!overlay.equals("complete")) {
            for (Map<String, Object> document : Manifests.render("complete")) {
                Map<String, Object> metadata = YamlValues.map(document, "metadata");
                if (YamlValues.text(metadata, "name").matches("bourse-(postgres|redis|servers-.*)")
                        && !document.containsValue("NetworkPolicy")) {
                    metadata.remove("namespace");
                    document.put("metadata", metadata);
                    documents.add(document);
                }
            }
        }
        documents.addAll(Manifests.documents(Program.runOrThrow(
                "sh", Manifests.folder().resolve("servers/secrets.sh").toString())));
        Manifests.ofKind(Manifests.render("restore"), "ConfigMap")
                .filter(map -> overlay.equals("complete")
                        && YamlValues.map(map, "data").containsKey("TIMELINE"))
                .forEach(documents::add);
        Map<String, String> market = Map.of("market.yaml", blocksOfTheTutorial("yaml"));
        Manifests.ofKind(documents, "ConfigMap")
                .filter(map -> YamlValues.map(map, "data").containsKey("market.yaml"))
                .forEach(map -> map.put("data", market));
        Manifests.ofKind(documents, "ConfigMap")
                .filter(map -> YamlValues.map(map, "data").containsKey("cluster.xml"))
                .forEach(PodsIT::waitLongerForHeartbeats);
        return documents;
    }

    /** All pods share one machine, where a member that waits for a processor would be taken for dead. */
    private static void waitLongerForHeartbeats(Map<String, Object> configMap) {
        String xml = YamlValues.text(configMap, "data", "cluster.xml");
        assertThat(xml).contains(HEARTBEAT_TIMEOUT + "5<");
        configMap.put("data", Map.of("cluster.xml", xml.replace(HEARTBEAT_TIMEOUT + "5<", HEARTBEAT_TIMEOUT + "60<")));
    }

    private String followTheTutorial(String api, List<Map<String, Object>> documents) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve(".bourse/gateway")).resolve("operator-password"),
                secret(documents, "operator", "password"));
        String steps = blocksOfTheTutorial("bash");
        return run(api, steps.substring(steps.indexOf(FIRST_STEP)) + "awaitReport 16.40");
    }

    /** Runs commands with the functions of the tutorial. */
    private String run(String api, String commands) throws IOException {
        // The tutorial repeats no call, and the first connections of a new web process can time out on a busy machine.
        awaitAnswer(api + "/time", "\"time\"");
        String steps = blocksOfTheTutorial("bash");
        String script = steps.substring(0, steps.indexOf(FIRST_STEP)) + """
            awaitReport() {
              for _ in {1..99}; do as $OPERATOR "$API/reports/trades?format=json" | grep -F $1 && return; sleep 1; done
              exit 1
            }
            """ + "API=" + api + "\n" + commands;
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", script).directory(folder.toFile());
        bash.environment().put("no_proxy", "*");
        for (Path program : List.of(ApiServer.provide(Programs.JQ), ApiServer.provide(Programs.OATHTOOL))) {
            bash.environment().merge("PATH", ":" + program.getParent(), String::concat);
        }
        Program.Result result = Program.run(bash);
        assertThat(result.code()).as(result.text()).isZero();
        return result.text();
    }

    private static void awaitAnswer(String url, String part) {
        await().pollInterval(Polling.SLOW).untilAsserted(() -> {
            String answer = Program.run("curl", "-sS", "--noproxy", "*", url).text();
            assertThat(answer).contains(part);
        });
    }

    private static String blocksOfTheTutorial(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Repository.root().resolve("docs/start/market.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    private static Optional<Path> image() throws IOException {
        Path release = Repository.root().resolve("target/release");
        if (!Files.isDirectory(release)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(release)) {
            return files.filter(file -> file.toString().endsWith("-image.tar")).findFirst();
        }
    }
}
