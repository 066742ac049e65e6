package dev.bourse.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** News from the request of a vendor to the disk and back. */
class NewsIT {
    private static final long TIME = 1_700_000_000_000_000L;

    private final HttpClient http = HttpClient.newHttpClient();
    private final WebGroup web = new WebGroup();
    private final Map<String, String> settings =
            new HashMap<>(Map.of("web.port", "0", "news.tokens", "acme=secret,wire=other", "news.kept", "2"));

    @Test
    void itemsOfVendorsAreStoredOnceAndSurviveARestart(@TempDir Path folder) {
        run(folder, () -> {
            assertThat(send("wrong", item(1, "A"))).isEqualTo(401);
            assertThat(send("secret", item(1, "A").put("url", "javascript:alert(1)")))
                    .isEqualTo(400);
            assertThat(send("secret", item(1, "A").put("time", 2 * TIME))).isEqualTo(400);
            assertThat(Stream.of(item(2, "A", "B"), item(1, "A"), item(1, "A"), item(1, "B"))
                            .map(item -> send("secret", item)))
                    .containsExactly(200, 200, 200, 409);
            assertThat(send("other", item(1, "B"))).isEqualTo(200);
            await().until(() -> list(""), equalTo(List.of("acme 2", "wire 1", "acme 1")));
        });
        run(folder, () -> {
            assertThat(list("symbol=A")).containsExactly("acme 2", "acme 1");
            assertThat(list("symbol=B&endTime=" + (TIME + 2))).containsExactly("wire 1");
            assertThat(send("secret", item(3, "A"))).isEqualTo(200);
            // The third item of a vendor displaces its oldest one, and none of another vendor.
            await().until(() -> list(""), equalTo(List.of("acme 3", "acme 2", "wire 1")));
        });
    }

    @Test
    void aClusterThatHasLostItsDisksGetsTheItemsFromPostgreSql(@TempDir Path folder) {
        try (EmbeddedPostgres server =
                EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp()).start()) {
            settings.put("web.database-url", server.url("web"));
            run(folder.resolve("lost"), () -> {
                assertThat(send("secret", item(1, "A"))).isEqualTo(200);
                await().until(() -> rowsIn(server), equalTo(1));
            });
            run(folder.resolve("new"), () -> {
                await().until(() -> list(""), equalTo(List.of("acme 1")));
                assertThat(send("secret", item(2, "A"))).isEqualTo(200);
                await().until(() -> list(""), equalTo(List.of("acme 2", "acme 1")));
                web.stop().await();
            });
            assertThat(rowsIn(server)).as("a stop writes the last changes").isEqualTo(2);
        }
    }

    private static int rowsIn(EmbeddedPostgres server) {
        Vertx vertx = Vertx.vertx();
        try {
            return Database.of(vertx, new DatabaseOptions(server.url("web"), 1))
                    .pool()
                    .query("SELECT FROM web.texts")
                    .execute()
                    .map(rows -> rows.rowCount())
                    .otherwise(0)
                    .await();
        } finally {
            vertx.close().await();
        }
    }

    private void run(Path folder, Runnable calls) {
        try (TestNode node = TestNode.stored(folder)) {
            web.deploy(node.node(), Settings.of(settings)).await();
            calls.run();
        } finally {
            web.stop().await();
        }
    }

    private static JsonObject item(int id, String... symbols) {
        return JsonObject.of("id", "" + id, "time", TIME + id, "symbols", List.of(symbols), "headline", "Über " + id);
    }

    private int send(String token, JsonObject item) {
        return call(
                        "",
                        HttpRequest.newBuilder()
                                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(item.encode())))
                .statusCode();
    }

    private List<String> list(String query) {
        return new JsonObject(call(query, HttpRequest.newBuilder()).body())
                .getJsonArray("items").stream()
                        .map(JsonObject.class::cast)
                        .map(item -> item.getString("vendor") + " " + item.getString("id"))
                        .toList();
    }

    private HttpResponse<String> call(String query, HttpRequest.Builder request) {
        URI uri = URI.create("http://127.0.0.1:" + web.port() + "/v1/analysis/news?" + query);
        return http.sendAsync(request.uri(uri).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
