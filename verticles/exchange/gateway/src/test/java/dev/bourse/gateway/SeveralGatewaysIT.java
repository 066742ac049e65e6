package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.PASSWORD;
import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two gateways with one database are one service for their users. */
class SeveralGatewaysIT {
    @TempDir
    static Path folder;

    private static TestGateway first;
    private static TestGateway second;
    private static String operator;

    @BeforeAll
    static void start() throws Exception {
        first = TestGateway.start(folder.resolve("first"), Map.of());
        second = TestGateway.start(folder.resolve("second"), sharedWith(first));
        operator = first.operator();
    }

    @AfterAll
    static void stop() throws Exception {
        first.close();
        second.close();
    }

    static Map<String, String> sharedWith(TestGateway other) {
        return Map.of(
                "database.url",
                TestDatabase.of(other.folder),
                "gateway.secret-file",
                other.folder.resolve("secret").toString());
    }

    @Test
    void aSessionOfOneGatewayWorksAtTheOtherOneAtOnce() {
        assertThat(second.call("GET", "/v1/users", operator, null).status()).isEqualTo(200);
    }

    @Test
    void aUserAKeyAndAPasswordAreKnownToBothAndADisabledUserIsRejectedByBoth() {
        String ann = first.user(operator, "ann", "trader");
        ApiKey key = first.key(ann);
        await().until(() -> second.signed(key, "GET", "/v1/keys", null).status(), equalTo(200));
        JsonObject change = new JsonObject().put("password", PASSWORD).put("newPassword", "another lamp and river");
        expect(200, second.call("PUT", "/v1/user/password", ann, change.put("keepKeys", true)));
        await().until(() -> first.call("GET", "/v1/keys", ann, null).status(), equalTo(401));
        String again = first.logIn("ann", "another lamp and river");

        expect(200, first.call("PUT", "/v1/users/ann", operator, new JsonObject().put("enabled", false)));

        await().until(() -> second.call("GET", "/v1/keys", again, null).status(), equalTo(401));
        await().until(() -> second.signed(key, "GET", "/v1/keys", null).status(), equalTo(401));
        assertThat(logIn(second, "ann", "another lamp and river").code()).isEqualTo("user-disabled");
    }

    @Test
    void mergesThroughBothGatewaysAtOnceLoseNoItemAndARepeatedOneBringsNothingBack() {
        String token = first.user(operator, "merger", "trader");
        await().until(() -> second.call("GET", "/v1/preferences", token, null).status(), equalTo(200));
        List<String> items = List.of("a", "b", "c", "d", "e", "f");
        try (ExecutorService browsers = Executors.newVirtualThreadPerTaskExecutor()) {
            items.forEach(item -> browsers.execute(
                    () -> merge(items.indexOf(item) % 2 == 0 ? first : second, token, item, add(item))));
        }
        merge(second, token, "removal", JsonObject.of("operation", "remove", "path", List.of("list", "a")));

        JsonObject merged = merge(first, token, "a", add("a"));

        assertThat(new JsonObject(merged.getString("content")).getJsonArray("list"))
                .containsExactlyInAnyOrder("b", "c", "d", "e", "f");
        assertThat(second.call("GET", "/v1/preferences", token, null).json().getJsonObject("versions"))
                .isEqualTo(JsonObject.of("lists", merged.getString("version")));
    }

    private static JsonObject add(String item) {
        return JsonObject.of("operation", "add", "path", List.of("list"), "content", "[\"" + item + "\"]");
    }

    private static JsonObject merge(TestGateway gateway, String token, String id, JsonObject change) {
        JsonObject body = JsonObject.of("id", id, "changes", List.of(change));
        return expect(200, gateway.call("POST", "/v1/preferences/lists", token, body))
                .json();
    }

    @Test
    void aRefreshTokenIsValidOnceAtAllGateways() {
        userOfBoth("once", "trader");
        JsonObject tokens = expect(201, logIn(first, "once", PASSWORD)).json();
        JsonObject refresh = new JsonObject().put("refreshToken", tokens.getString("refreshToken"));
        JsonObject next = expect(200, second.call("PUT", "/v1/session", (String) null, refresh))
                .json();

        Answer copied = first.call("PUT", "/v1/session", (String) null, refresh);

        assertThat(copied.code()).isEqualTo("invalid-refresh-token");
        String token = next.getString("accessToken");
        await().until(() -> second.call("GET", "/v1/keys", token, null).status(), equalTo(401));
    }

    @Test
    void aSignedRequestIsNotAcceptedByTheOtherGatewayAsWell() {
        ApiKey key = first.key(operator);
        long before = sharedSignatures();
        Map<String, String> signed = first.signature(key, "GET", "/v1/keys", "");
        expect(200, first.call("GET", "/v1/keys", signed, ""));
        await().until(() -> sharedSignatures() > before);
        // Gateways read changes in their order, so one that knows this user knows the signature.
        userOfBoth("later", "trader");

        assertThat(second.call("GET", "/v1/keys", signed, "").field()).isEqualTo("Bourse-Nonce");
    }

    @Test
    void twoGatewaysWriteOneChainOfTheAuditLog() {
        String auditor = userOfBoth("auditor", "auditor");
        for (int i = 0; i < 20; i++) {
            logIn(i % 2 == 0 ? first : second, "nobody-" + i, "a wrong password");
        }

        JsonObject check = expect(200, second.call("GET", "/v1/audit/check", auditor, null))
                .json();

        assertThat(check.getBoolean("intact")).as(check.encode()).isTrue();
        List<Object> users = expect(200, first.call("GET", "/v1/audit?call=logIn&limit=1000", auditor, null))
                .json()
                .getJsonArray("entries")
                .stream()
                .map(entry -> (Object) ((JsonObject) entry).getString("user"))
                .toList();
        assertThat(users).contains("nobody-0", "nobody-1", "nobody-19");
    }

    @Test
    void aGatewayWithAnotherSecretDoesNotStart() {
        Map<String, String> settings = Map.of("database.url", TestDatabase.of(first.folder));

        assertThatThrownBy(() -> TestGateway.start(folder.resolve("stranger"), settings))
                .hasMessageContaining("a different gateway secret")
                .hasMessageContaining("gateway.secret-file");
    }

    /** Waits by the token, because three logins that come too early lock the name while the clock stands still. */
    private static String userOfBoth(String name, String role) {
        String token = first.user(operator, name, role);
        await().until(() -> second.call("GET", "/v1/keys", token, null).status(), equalTo(200));
        expect(201, logIn(second, name, PASSWORD));
        return token;
    }

    private static long sharedSignatures() {
        return Long.parseLong(
                TestDatabase.texts(TestDatabase.of(first.folder), "SELECT count(*) FROM gateway.signatures")
                        .getFirst());
    }

    private static Answer logIn(TestGateway gateway, String user, String password) {
        JsonObject body = new JsonObject().put("user", user).put("password", password);
        return gateway.call("POST", "/v1/session", (String) null, body);
    }
}
