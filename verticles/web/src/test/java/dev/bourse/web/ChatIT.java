package dev.bourse.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.access.Role;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.TestSessions;
import dev.bourse.platform.time.Clock;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The chat on two members of a real cluster. */
class ChatIT {
    private static final String UNVERIFIED = "newcomer";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final TestSessions gateway = new TestSessions(Clock.SYSTEM);
    private final WebGroup first = new WebGroup(new LocalGateway());
    private final WebGroup second = new WebGroup(new LocalGateway());

    @Test
    void anyProcessServesAnyUserAndTheHistorySurvivesTheDeathOfOne() {
        TestNode.TestCluster cluster = TestNode.cluster();
        try (TestNode survivor = cluster.start("web");
                TestNode victim = cluster.start("web")) {
            first.deploy(victim.node(), Settings.of(Map.of("web.port", "0"))).await();
            second.deploy(survivor.node(), Settings.of(Map.of("web.port", "0"))).await();
            await().until(() ->
                    survivor.node().hazelcast().getPartitionService().isClusterSafe());
            String version = call(second, "bob", "GET", "", "").getString("version");
            String room =
                    "/" + call(first, "ann", "POST", "", "{\"name\":\"Rates\"}").getString("id");
            call(first, "ann", "PUT", room + "/members/bob", "");
            await().until(
                            () -> call(second, "bob", "GET", "?version=" + version, "")
                                    .getJsonArray("rooms")
                                    .size(),
                            equalTo(2));
            for (int number = 3; number <= 12; number++) {
                assertThat(send(first, room, number)).isEqualTo(number);
            }

            victim.kill();

            assertThat(send(second, room, 12)).as("sent again").isEqualTo(12);
            assertThat(send(second, room, 13)).isEqualTo(13);
            second.stop().await();
            // A new server has only what the cache has kept.
            second.deploy(survivor.node(), Settings.of(Map.of("web.port", "0"))).await();
            assertThat(call(second, "bob", "GET", room + "/messages", "").getJsonArray("messages"))
                    .map(message -> ((JsonObject) message).getLong("sequence"))
                    .isEqualTo(LongStream.rangeClosed(1, 13).boxed().toList());
            assertThat(call(second, "eve", "GET", room + "/messages", "").getString("code"))
                    .isEqualTo("unknown-room");
            assertThatUnverifiedUsersHaveOnlyTheFloor(room);
            assertThatUnverifiedUsersCannotFloodTheFloor();
            gateway.end("bob");
            await().until(() -> call(second, "bob", "GET", "", "").getString("code", ""), equalTo("not-authenticated"));
        } finally {
            first.stop().await();
            second.stop().await();
        }
    }

    private void assertThatUnverifiedUsersHaveOnlyTheFloor(String room) {
        assertThat(call(second, UNVERIFIED, "GET", "", "").getJsonArray("rooms"))
                .hasSize(1);
        assertThat(call(second, UNVERIFIED, "POST", "", "{\"name\":\"Mine\"}").getString("code"))
                .isEqualTo("not-allowed");
        assertThat(call(second, "ann", "PUT", room + "/members/" + UNVERIFIED, "")
                        .getString("code"))
                .isEqualTo("unknown-user");
    }

    private void assertThatUnverifiedUsersCannotFloodTheFloor() {
        String text = JsonObject.of("id", "m", "text", "Buy tulips").encode();
        assertThat(LongStream.range(0, 200)
                        .mapToObj(n ->
                                request(second, gateway.unverified("spammer" + n), "POST", "/floor/messages", text))
                        .anyMatch(request -> http.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                                        .join()
                                        .statusCode()
                                == 429))
                .isTrue();
        assertThat(send(second, "/floor", 1)).isGreaterThan(1);
    }

    private int send(WebGroup web, String room, int number) {
        String message =
                JsonObject.of("id", "m" + number, "text", "Über " + number).encode();
        return call(web, "ann", "POST", room + "/messages", message).getInteger("sequence");
    }

    /** Repeats a call while the server asks for that, as clients do. */
    private JsonObject call(WebGroup web, String user, String method, String path, String body) {
        String token = user.equals(UNVERIFIED) ? gateway.unverified(user) : gateway.token(user, Role.TRADER, user);
        HttpRequest request = request(web, token, method, path, body);
        HttpResponse<String> response = await().until(
                        () -> http.send(request, HttpResponse.BodyHandlers.ofString()),
                        answer -> answer.statusCode() != 503 && answer.statusCode() != 429);
        return new JsonObject(response.body());
    }

    private static HttpRequest request(WebGroup web, String token, String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + web.port() + "/v1/chat/rooms" + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private final class LocalGateway implements Upstreams {
        @Override
        public Optional<Origin> origin(Upstream upstream) {
            return Optional.empty();
        }

        @Override
        public Optional<SessionSource> sessions() {
            return Optional.of(gateway);
        }
    }
}
