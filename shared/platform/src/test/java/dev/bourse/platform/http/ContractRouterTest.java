package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The behaviour that all APIs have in common. */
@ExtendWith(VertxExtension.class)
class ContractRouterTest {
    private static final JsonObject CONTRACT = new JsonObject("""
        {"paths": {
          "/v1/things": {"get": {"operationId": "things", "parameters": [
              {"name": "time", "in": "query", "schema": {"type": "integer", "x-also": "date-time", "minimum": 0}},
              {"name": "limit", "in": "query", "schema": {"type": "integer", "minimum": 1}}]}},
          "/v1/things/{name}": {
            "get": {"operationId": "thing", "parameters": [
              {"name": "name", "in": "path", "required": true, "schema": {"type": "string"}}]},
            "put": {"operationId": "change",
              "parameters": [{"name": "name", "in": "path", "required": true, "schema": {"type": "string"}}],
              "requestBody": {"required": true, "content": {"application/json": {"schema":
                {"type": "object", "additionalProperties": false, "required": ["size"],
                 "properties": {"size": {"type": "integer"}, "parts": {"type": "array", "items": {"type": "object",
                   "properties": {"time": {"type": "integer", "x-also": "date-time"},
                     "price": {"type": "string", "x-also": "number", "pattern": "^[0-9.]{1,5}$"}}}}}}}}}}}}}\
        """);

    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static int port;

    @BeforeAll
    static void listen(Vertx vertx) {
        Contract contract = new Contract(CONTRACT);
        Operations operations = new Operations(contract)
                .put("things", request -> {
                    if (request.text("time").isEmpty()) {
                        throw new IllegalStateException("a defect");
                    }
                    return Future.succeededFuture(Reply.ok(JsonObject.of("time", request.whole("time", 0))));
                })
                .put(
                        "thing",
                        request -> request.required("name").equals("a/b")
                                ? Future.succeededFuture(Reply.ok(new JsonObject().put("name", "a/b")))
                                : Future.failedFuture(
                                        Problem.of(ErrorCode.OVERLOADED).retryAfter(2)))
                .put("change", request -> Future.succeededFuture(Reply.created(new JsonObject(request.body()))));
        Router router = Router.router(vertx);
        router.route().handler(BodyHandler.create(false).setBodyLimit(100));
        router.get("/v1/stream").handler(context -> Requests.checkHandshake(context.request()));
        router.route().subRouter(ContractRouter.create(vertx, contract, operations));
        port = new HttpListener(
                        vertx,
                        "test",
                        HttpListener.bounded(new HostPort("127.0.0.1", 0)),
                        HttpOptions.from(Settings.of(Map.of())))
                .start(router)
                .await()
                .actualPort();
    }

    @AfterAll
    static void close() {
        CLIENT.close();
    }

    @Test
    void aCallReachesItsHandlerWithItsParametersAndItsBody() throws Exception {
        assertThat(send("GET", "/v1/things/a%2Fb", "").body()).isEqualTo("{\"name\":\"a/b\"}");

        HttpResponse<String> changed = send("PUT", "/v1/things/a", "{\"size\":7}");

        assertThat(changed.statusCode()).isEqualTo(201);
        assertThat(changed.body()).isEqualTo("{\"size\":7}");
        assertThat(changed.headers().firstValue("date")).isPresent();
        assertThat(new JsonObject(send("GET", "/openapi.json", "").body())).isEqualTo(CONTRACT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "GET; /v1/nothing; ''; 404; unknown-path",
                "GET; /elsewhere; ''; 404; unknown-path",
                "GET; /v1//things; ''; 404; unknown-path",
                "GET; /v1/things/; ''; 404; unknown-path",
                "POST; /v1/things; ''; 405; method-not-allowed",
                "GET; /v1/things?limit=0; ''; 400; invalid-parameter",
                "GET; /v1/things?limit=1&limit=2; ''; 400; unknown-parameter",
                "GET; /v1/things; {}; 400; unexpected-body",
                "PUT; /v1/things/a; ''; 400; missing-body",
                "PUT; /v1/things/a; {; 400; malformed-body",
                "PUT; /v1/things/a; {\"size\":true}; 400; invalid-field",
                "PUT; /v1/things/a; {\"size\":1,\"parts\":[{\"tim\":1}]}; 400; unknown-field",
                "PUT; /v1/things/a; {\"size\":1,\"parts\":[{\"price\":-1}]}; 400; invalid-field",
                "PUT; /v1/things/a; {\"size\":1,\"parts\":[{\"price\":1e999999999}]}; 400; invalid-field",
                "GET; /v1/stream; ''; 426; upgrade-required",
                "GET; /v1/things; ''; 500; internal",
                "GET; /v1/things/a; ''; 503; overloaded"
            })
    void aFailedRequestGetsItsProblemDetails(String method, String path, String body, int status, String code)
            throws Exception {
        HttpResponse<String> refused = send(method, path, body);

        JsonObject problem = new JsonObject(refused.body());
        assertThat(refused.statusCode() + " " + problem.getString("code")).isEqualTo(status + " " + code);
        assertThat(problem.getInteger("status")).isEqualTo(status);
        assertThat(refused.headers().firstValue("content-type")).contains("application/problem+json");
        assertThat(refused.headers().allValues("x-request-id")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "1772461800000001, 1772461800000001",
        "2026-03-02T14:30:00.000001Z, 1772461800000001",
        "2026-03-02T14:30Z, 1772461800000000",
        "2026-03-02T09:30:00-05:00, 1772461800000000",
        "2026-03-02T15:30:00+01:00, 1772461800000000",
        "2026-03-02, 1772409600000000"
    })
    void aHandlerGetsEveryTimeInMicroseconds(String time, long micros) throws Exception {
        String body = "{\"size\":1,\"parts\":[{\"time\":%s,\"price\":1.5}]}";

        assertThat(send("GET", "/v1/things?time=" + time, "").body()).isEqualTo("{\"time\":" + micros + "}");
        assertThat(send("PUT", "/v1/things/a", body.formatted('"' + time + '"')).body())
                .isEqualTo(body.formatted(micros));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-03-02T14:30:00",
                "2026-03-02T14:30:00.0000001Z",
                "2026-02-30",
                "1969-12-31",
                "%2B999999999-01-01",
                "1.5",
                "today"
            })
    void aTimeThatIsAmbiguousOrWouldBeRoundedIsRefusedWithWhatIsAllowed(String time) throws Exception {
        JsonObject problem =
                new JsonObject(send("GET", "/v1/things?time=" + time, "").body());

        assertThat(problem.getString("code") + " " + problem.getString("field")).isEqualTo("invalid-parameter time");
        assertThat(problem.getString("allowed")).startsWith("a time such as 2026-03-02T14:30:00Z, or whole micro");
    }

    @Test
    void aRequestKeepsItsIdUnlessThatCouldForgeALineOfTheLog() throws Exception {
        assertThat(idOfAnswer("order-7.a_b")).isEqualTo("order-7.a_b");
        assertThat(idOfAnswer("7 ERROR forged")).matches("[0-9a-f]{16}");
        assertThat(idOfAnswer("x".repeat(65))).matches("[0-9a-f]{16}");
    }

    @Test
    void theLogOfAFailureHasTheIdOfItsRequest() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger(Responses.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);

        String id = send("GET", "/v1/things?limit=1", "")
                .headers()
                .firstValue("x-request-id")
                .orElseThrow();

        log.detachAppender(lines);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains("request " + id + " (GET /v1/things) failed unexpectedly");
    }

    private static String idOfAnswer(String sent) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/things/a%2Fb"))
                .header("X-Request-Id", sent)
                .build();
        return CLIENT.send(request, BodyHandlers.discarding())
                .headers()
                .firstValue("x-request-id")
                .orElseThrow();
    }

    @Test
    void anErrorHasTheHeadersAllowOrRetryAfter() throws Exception {
        assertThat(send("POST", "/v1/things/a", "").headers().firstValue("allow"))
                .contains("GET, PUT");
        assertThat(send("GET", "/v1/things/a", "").headers().firstValue("retry-after"))
                .contains("2");
    }

    @Test
    void aBodyAboveTheLimitIsRejected() throws Exception {
        HttpResponse<String> refused = send("PUT", "/v1/things/a", "x".repeat(101));

        assertThat(refused.statusCode()).isEqualTo(413);
        assertThat(refused.body()).contains("body-too-large");
    }

    private static HttpResponse<String> send(String method, String path, String body) throws Exception {
        String address = "http://127.0.0.1:" + port + path;
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create(address))
                        .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                        .header("Content-Type", "application/json")
                        .build(),
                BodyHandlers.ofString());
    }
}
