package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.cli.cluster.GroupName;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.process.JavaCommand;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The four groups of the analysis, each in its own process, with a file as the feed. */
final class FourProcesses implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final Path logs;
    private final LocalCluster processes;

    private FourProcesses(Path logs) {
        this.logs = logs;
        processes = new LocalCluster(logs);
    }

    /** Starts the groups one after the other. The file is replayed at maximum speed. */
    static FourProcesses start(TestCluster cluster, Path feed, List<String> order, Path logs) {
        FourProcesses all = new FourProcesses(logs);
        try {
            for (String group : order) {
                List<String> command = GroupName.of(group)
                        .command(
                                List.of(JavaCommand.quick("-Xmx512m")),
                                List.of(
                                        "--cluster.name=" + cluster.name(),
                                        "--cluster.port=" + cluster.port(),
                                        "--cluster.members=127.0.0.1:" + cluster.port() + ",127.0.0.1:"
                                                + (cluster.port() + 1),
                                        "--log.folder=" + logs.resolve("cluster"),
                                        "--management.port=0"));
                command.addAll(
                        switch (group) {
                            case "data" -> List.of("--data.feed=" + feed, "--data.file.speed=max");
                            case "classification" -> List.of("--classification.recent=100000");
                            case "web" -> List.of("--web.port=0");
                            default -> List.<String>of();
                        });
                all.processes.start(group, command).awaitUp();
            }
            return all;
        } catch (RuntimeException failed) {
            all.close();
            throw failed;
        }
    }

    /** Returns the sum of a group's metrics that begin with this text, or 0 if there are none. */
    long metric(String group, String beginning) {
        return (long) processes.get(group).metric(beginning);
    }

    /** Returns the sum of the metrics of all groups. */
    long metric(String beginning) {
        return (long) processes.metric(beginning);
    }

    /** Returns the web server's response to a GET request, or an empty object if it is not available yet. */
    JsonObject rest(String path) {
        HttpResponse<String> answer = get(processes.get("web").awaitPage() + path);
        return answer.statusCode() == 200 ? new JsonObject(answer.body()) : new JsonObject();
    }

    /** Returns the newest 1,000 signals of a symbol and an engine from the web server, oldest first. */
    List<JsonObject> signals(String symbol, String engine) {
        return objects(
                        rest("/v1/analysis/signals?limit=1000&symbol=" + encoded(symbol) + "&engine=" + engine),
                        "signals")
                .reversed();
    }

    /** Returns the newest bars of a symbol from the web server, oldest first. */
    List<JsonObject> bars(String symbol, String period) {
        return objects(
                rest("/v1/analysis/candles?symbol=" + encoded(symbol) + "&limit=5000&period=" + period), "candles");
    }

    /** Stops all processes at the same time by SIGTERM, and checks that they end without errors. */
    void endCleanly() throws IOException {
        processes.processes().forEach(GroupProcess::terminate);
        for (GroupProcess process : processes.processes()) {
            assertThat(process.awaitEnd(120)).as(process.name()).isTrue();
            assertThat(Files.readString(logs.resolve(process.name() + ".log")))
                    .endsWith("- ended\n")
                    .doesNotContain(" ERROR ", "\nWARNING", "Exception in thread");
        }
    }

    @Override
    public void close() {
        processes.close();
        http.close();
    }

    private HttpResponse<String> get(String address) {
        try {
            return http.send(HttpRequest.newBuilder(URI.create(address)).build(), HttpResponse.BodyHandlers.ofString());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException ended) {
            throw new IllegalStateException(ended);
        }
    }

    private static List<JsonObject> objects(JsonObject answer, String name) {
        return answer.getJsonArray(name, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static String encoded(String symbol) {
        return URLEncoder.encode(symbol, StandardCharsets.UTF_8);
    }
}
