package dev.bourse.platform.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Schema;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each message gets an answer or a problem with the id of the message. */
class SocketServerTest {
    private static final JsonObject NO_CALLS = JsonObject.of("paths", JsonObject.of());
    private static final Map<String, Schema> MESSAGES = Map.of(
            "ping", Schema.of(NO_CALLS, JsonObject.of("type", "object")),
            "greet", Schema.of(NO_CALLS, new JsonObject("""
                {"type": "object", "additionalProperties": false, "required": ["name"], "properties": {
                  "type": {"type": "string"}, "id": {"type": "string"}, "name": {"type": "string"}}}
                """)));

    private final List<Promise<Reply>> pending = new ArrayList<>();
    private final FakeSink sink = new FakeSink();
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final SocketServer<String> server = new SocketServer<>(
            "test",
            new Contract(NO_CALLS, MESSAGES),
            new SocketServer.Limits(10, 10, 1_000_000, Duration.ofSeconds(10)),
            () -> 0,
            telemetry,
            new Greeter());
    private final WebSocketConnection connection = server.clients().open(sink, Party.of("ann"), opened -> "client");
    private int allowed = 1_000;

    private final class Greeter implements SocketServer.Service<String> {
        @Override
        public void admit(String client, Map<String, @Nullable Object> message) {
            if (allowed-- == 0) {
                throw Problem.of(ErrorCode.TOO_MANY_REQUESTS).retryAfter(2);
            }
        }

        @Override
        public Future<Reply> answer(String client, String type, Map<String, @Nullable Object> message) {
            Promise<Reply> promise = Promise.promise();
            pending.add(promise);
            return promise.future();
        }

        @Override
        public void check(String client, long nowMillis) {}

        @Override
        public void disconnected(String client) {}
    }

    @AfterEach
    void close() {
        telemetry.close();
    }

    @Test
    void anAnswerHasTheIdOfItsMessage() {
        receive("{'type':'greet','id':'1','name':'Ann'}");
        receive("{'type':'greet','id':'2','name':'Bob'}");
        receive("{'type':'ping','id':'3'}");
        pending.get(1).complete(Reply.ok(new JsonObject().put("greeting", "Hello Bob")));
        pending.get(0).fail(Problem.of(ErrorCode.UNKNOWN_USER));

        assertThat(sink.sent.subList(0, 2))
                .containsExactly(
                        "{\"type\":\"pong\",\"id\":\"3\"}",
                        "{\"type\":\"answer\",\"id\":\"2\",\"status\":200,\"body\":{\"greeting\":\"Hello Bob\"}}");
        assertThat(problem()).isEqualTo("1 unknown-user");
    }

    @Test
    void aMessageThatTheContractDoesNotAllowGetsAProblem() {
        receive("{'type':'greet','id':'1'}");
        assertThat(problem()).isEqualTo("1 missing-field");
        receive("{'type':'greet','id':'2','name':7}");
        assertThat(problem()).isEqualTo("2 invalid-field");
        receive("{'type':'shout','id':'3'}");
        assertThat(problem()).isEqualTo("3 invalid-field");
        receive("no JSON");
        assertThat(problem()).isEqualTo(" malformed-body");
        assertThat(pending).isEmpty();
    }

    @Test
    void everyMessageCountsForTheLimitsOfTheClient() {
        allowed = 1;
        receive("no JSON");
        receive("no JSON");
        assertThat(problem()).isEqualTo(" too-many-requests");
        assertThat(new JsonObject(sink.sent.getLast()).getInteger("retryAfter")).isEqualTo(2);
    }

    @Test
    void aClientCannotHaveMoreThan64MessagesWithoutAnAnswer() {
        for (int i = 0; i < 65; i++) {
            receive("{'type':'greet','id':'" + i + "','name':'Ann'}");
        }
        assertThat(pending).hasSize(64);
        assertThat(problem()).isEqualTo("64 too-many-requests");
    }

    private void receive(String text) {
        server.clients().receive(connection, text.replace('\'', '"'));
    }

    /** Id and code of the last message, which must be a problem. */
    private String problem() {
        JsonObject message = new JsonObject(sink.sent.getLast());
        return message.getString("id") + " " + message.getJsonObject("problem").getString("code");
    }
}
