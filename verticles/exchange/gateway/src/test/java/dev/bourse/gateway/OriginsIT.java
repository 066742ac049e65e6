package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.Future;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The access of web pages with other origins to the gateway. */
class OriginsIT {
    private static final String PAGE = "https://bourse.example.org";
    private static final String ALLOW = "access-control-allow-origin";

    private static TestGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of("gateway.allowed-origins", PAGE + ", http://127.0.0.1:8080"));
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void anAllowedPageCanReadAnswersAndErrors() {
        Answer answer = expect(200, gateway.call("GET", "/v1/instruments", Map.of("Origin", PAGE), ""));
        assertThat(answer.headers())
                .containsEntry(ALLOW, PAGE)
                .containsEntry("vary", "origin")
                .doesNotContainKey("access-control-allow-credentials");
        Answer refusal = gateway.call("GET", "/v1/orders", Map.of("Origin", PAGE), "");
        assertThat(refusal.status()).isEqualTo(401);
        assertThat(refusal.headers())
                .containsEntry(ALLOW, PAGE)
                .containsKeys("x-request-id", "ratelimit-remaining")
                .containsEntry(
                        "access-control-expose-headers",
                        "Retry-After, X-Request-Id, RateLimit-Limit, RateLimit-Remaining, RateLimit-Reset");
    }

    @Test
    void aPreflightRequestGetsTheAllowedMethodsAndHeaders() {
        Answer answer = gateway.call("OPTIONS", "/v1/orders/17", preflight(PAGE), "");
        assertThat(answer.status()).isEqualTo(204);
        assertThat(answer.body().length()).isZero();
        assertThat(answer.headers())
                .containsEntry(ALLOW, PAGE)
                .containsEntry("access-control-allow-methods", "GET, POST, PUT, DELETE")
                .containsEntry("access-control-allow-headers", "Authorization, Bourse-Code, Content-Type, X-Request-Id")
                .containsEntry("access-control-max-age", "600")
                .doesNotContainKey("access-control-allow-credentials");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://evil.example",
                "http://bourse.example.org",
                "https://bourse.example.org:8443",
                "https://bourse.example.org.evil.example",
                "http://127.0.0.1:8081",
                "null",
                "*"
            })
    void allRequestsOfOtherPagesAreRejected(String origin) {
        JsonObject registration = new JsonObject().put("user", "mallory").put("password", TestGateway.PASSWORD);
        for (Answer answer : List.of(
                gateway.call("OPTIONS", "/v1/order", preflight(origin), ""),
                gateway.call("GET", "/v1/instruments", Map.of("Origin", origin), ""),
                gateway.call("POST", "/v1/user", Map.of("Origin", origin), registration.encode()))) {
            assertThat(answer.status()).isEqualTo(403);
            assertThat(answer.code()).isEqualTo("foreign-origin");
            assertThat(answer.field()).isEqualTo("Origin");
            assertThat(answer.headers()).doesNotContainKey(ALLOW);
        }
    }

    @Test
    void withoutTheSettingOnlyPagesOfTheSameOriginAndProgramsAreAllowed() throws Exception {
        try (TestGateway closed = TestGateway.inMemory(Map.of())) {
            assertThat(closed.call("OPTIONS", "/v1/order", preflight(PAGE), "").status())
                    .isEqualTo(403);
            Map<String, String> own = Map.of("Origin", "http://127.0.0.1:" + closed.port());
            assertThat(closed.call("GET", "/v1/instruments", own, "").status()).isEqualTo(200);
            Answer program = expect(200, closed.call("GET", "/v1/instruments", Map.of(), ""));
            assertThat(program.headers()).doesNotContainKey(ALLOW);
        }
    }

    @Test
    void allowedPagesAndProgramsCanOpenAWebSocket() throws Exception {
        socket(Map.of("Origin", PAGE)).await(60, TimeUnit.SECONDS).close();
        // WebSocket libraries of programs send the server's own origin.
        socket(Map.of("Origin", "http://127.0.0.1:" + gateway.port()))
                .await(60, TimeUnit.SECONDS)
                .close();
        socket(Map.of()).await(60, TimeUnit.SECONDS).close();
        Assertions.assertThatThrownBy(
                        () -> socket(Map.of("Origin", "https://evil.example")).await(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        UpgradeRejectedException.class,
                        refused -> assertThat(refused.getStatus()).isEqualTo(403));
    }

    @Test
    void aPageKeepsItsSessionInACookieThatAllItsWindowsCanUse() {
        Answer login = logInFrom(PAGE, "paula");
        assertThat(login.json().fieldNames()).doesNotContain("refreshToken");
        assertThat(login.headers().get("set-cookie"))
                .startsWith("__Host-bourse-session=")
                .endsWithIgnoringCase("; Path=/; Secure; HttpOnly; SameSite=Strict");

        Map<String, String> window = Map.of("Bourse-Page", PAGE, "Cookie", cookie(login));
        expect(200, gateway.call("PUT", "/v1/session", window, ""));
        JsonObject second =
                expect(200, gateway.call("PUT", "/v1/session", window, "")).json();
        assertThat(second.getMap())
                .containsEntry("user", "paula")
                .containsEntry("role", "trader")
                .doesNotContainKey("refreshToken");

        Map<String, String> out =
                Map.of("Bourse-Page", PAGE, "Authorization", "Bearer " + second.getString("accessToken"));
        assertThat(gateway.call("DELETE", "/v1/session", out, "").headers().get("set-cookie"))
                .contains("Max-Age=0");
        assertThat(gateway.call("PUT", "/v1/session", window, "").code()).isEqualTo("invalid-refresh-token");
    }

    @Test
    void theCookieIsOfNoUseToAForgedRequest() {
        String page = "http://127.0.0.1:8080";
        String cookie = cookie(logInFrom(page, "victor"));

        assertThat(cookie).startsWith("bourse-session8080=");
        expect(400, gateway.call("PUT", "/v1/session", Map.of("Cookie", cookie), ""));
        expect(401, gateway.call("DELETE", "/v1/orders/all", Map.of("Cookie", cookie, "Bourse-Page", page), ""));
        expect(401, gateway.call("PUT", "/v1/session", Map.of("Bourse-Page", page), ""));
        expect(400, gateway.call("PUT", "/v1/session", Map.of("Cookie", cookie, "Bourse-Page", "yes"), ""));
    }

    private static Answer logInFrom(String page, String user) {
        String body = new JsonObject()
                .put("user", user)
                .put("password", TestGateway.PASSWORD)
                .encode();
        expect(201, gateway.call("POST", "/v1/user", Map.of(), body));
        return expect(201, gateway.call("POST", "/v1/session", Map.of("Bourse-Page", page), body));
    }

    private static String cookie(Answer answer) {
        return answer.headers().getOrDefault("set-cookie", "").replaceFirst(";.*", "");
    }

    private static Future<WebSocket> socket(Map<String, String> headers) {
        WebSocketConnectOptions options = new WebSocketConnectOptions()
                .setHost("127.0.0.1")
                .setPort(gateway.port())
                .setURI("/v1/stream")
                .setAllowOriginHeader(!headers.isEmpty());
        headers.forEach(options::addHeader);
        return gateway.sockets.connect(options);
    }

    private static Map<String, String> preflight(String origin) {
        Map<String, String> headers = new HashMap<>();
        headers.put("Origin", origin);
        headers.put("Access-Control-Request-Method", "DELETE");
        headers.put("Access-Control-Request-Headers", "authorization,content-type");
        return headers;
    }
}
