package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.PASSWORD;
import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import dev.bourse.platform.access.Secret;
import io.vertx.core.http.WebSocket;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of users by operators apply at once. Keys are limited to their scopes, and the audit log has all changes. */
class UsersIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;
    private static String auditor;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder, Map.of());
        operator = gateway.operator();
        auditor = gateway.user(operator, "auditor", "auditor");
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void visitorsCannotUseUpTheBookHashesOfVerifiedUsers() {
        gateway.openMarket(operator);
        for (int book = 1; book <= 6; book++) {
            JsonObject instrument = JsonObject.of(
                    "symbol", "B" + book, "base", "ACME", "quote", "USD", "tickSize", "1", "lotSize", "1");
            expect(201, gateway.call("POST", "/v1/instruments", operator, instrument));
            expect(
                    book <= 5 ? 200 : 429,
                    gateway.call("POST", "/v1/instruments/B" + book + "/bookHash", (String) null, null));
        }

        expect(200, gateway.call("POST", "/v1/instruments/B6/bookHash", auditor, null));
    }

    @Test
    void anUnverifiedUserHasLittleRoomForPreferences() {
        JsonObject user = JsonObject.of("user", "hoarder", "password", TestGateway.PASSWORD);
        expect(201, gateway.call("POST", "/v1/user", (String) null, user));
        String token = gateway.logIn("hoarder", TestGateway.PASSWORD);
        JsonObject large = JsonObject.of("content", '"' + "x".repeat(20_000) + '"');

        expect(200, gateway.call("PUT", "/v1/preferences/first", token, large));
        expect(409, gateway.call("PUT", "/v1/preferences/second", token, large));
    }

    @Test
    void preferencesBelongToTheirUserAndAreBounded() {
        String token = gateway.user(operator, "tidy", "trader");
        JsonObject large = JsonObject.of("content", '"' + "x".repeat(65_534) + '"');
        for (int i = 0; i < 16; i++) {
            expect(200, gateway.call("PUT", "/v1/preferences/p" + i, token, large));
        }

        assertThat(gateway.call("PUT", "/v1/preferences/more", token, large)
                        .json()
                        .getMap())
                .containsEntry("code", "too-many-preferences")
                .containsEntry("detail", "Your preferences are limited to 1024 KiB in total");
        assertThat(gateway.call("PUT", "/v1/preferences/p0", token, JsonObject.of("content", "{"))
                        .field())
                .isEqualTo("content");
        expect(200, gateway.call("PUT", "/v1/preferences/p0", token, JsonObject.of("content", "[1]")));
        assertThat(gateway.call("GET", "/v1/preferences/p0", token, null).json())
                .isEqualTo(JsonObject.of("name", "p0", "content", "[1]", "version", "080a9ed428559ef6"));
        JsonObject more =
                JsonObject.of("operation", "add", "path", List.of("more"), "content", large.getString("content"));
        assertThat(gateway.call(
                                "POST",
                                "/v1/preferences/other",
                                token,
                                JsonObject.of("id", "a", "changes", List.of(more)))
                        .code())
                .isEqualTo("too-many-preferences");
        assertThat(gateway.call("GET", "/v1/preferences/p0", operator, null).json())
                .isEqualTo(JsonObject.of("name", "p0"));
        expect(200, gateway.call("DELETE", "/v1/preferences/p0", token, null));
        assertThat(gateway.call("GET", "/v1/preferences", token, null).json().getJsonArray("names"))
                .hasSize(15)
                .doesNotContain("p0");
    }

    @Test
    void aDisabledUserHasNoSessionKeyOrConnectionUntilEnabledAgain() throws Exception {
        String token = gateway.user(operator, "disabled", "trader");
        ApiKey key = gateway.key(token);
        CompletableFuture<Short> session = closed(new JsonObject().put("token", token));
        CompletableFuture<Short> signed = closed(login(key));

        JsonObject off = new JsonObject().put("enabled", false).put("reason", "asked for it");
        Answer changed = expect(200, gateway.call("PUT", "/v1/users/disabled", operator, off));

        assertThat(changed.json().getBoolean("enabled")).isFalse();
        assertThat(session.get(60, TimeUnit.SECONDS)).isEqualTo((short) 4002);
        assertThat(signed.get(60, TimeUnit.SECONDS)).isEqualTo((short) 4002);
        assertThat(gateway.call("GET", "/v1/keys", token, null).status()).isEqualTo(401);
        assertThat(gateway.signed(key, "GET", "/v1/keys", null).status()).isEqualTo(401);
        assertThat(logIn("disabled", PASSWORD).code()).isEqualTo("user-disabled");

        expect(200, gateway.call("PUT", "/v1/users/disabled", operator, new JsonObject().put("enabled", true)));
        expect(201, logIn("disabled", PASSWORD));
        expect(200, gateway.signed(key, "GET", "/v1/keys", null));
        assertThat(gateway.call("GET", "/v1/keys", token, null).status())
                .as("an ended session does not come back")
                .isEqualTo(401);
    }

    @Test
    void aPasswordResetEndsSessionsAndRevokesKeys() {
        String token = gateway.user(operator, "forgetful", "trader");
        ApiKey key = gateway.key(token);
        String generated = expect(200, gateway.call("PUT", "/v1/users/forgetful/password", operator, new JsonObject()))
                .json()
                .getString("password");
        assertThat(gateway.call("GET", "/v1/keys", token, null).status()).isEqualTo(401);
        assertThat(gateway.signed(key, "GET", "/v1/keys", null).status()).isEqualTo(401);
        assertThat(logIn("forgetful", PASSWORD).code()).isEqualTo("wrong-password");
        expect(201, logIn("forgetful", generated));
    }

    @Test
    void aNewPasswordRevokesTheKeysUnlessKeepKeysIsSet() {
        String token = gateway.user(operator, "careful", "trader");
        ApiKey key = gateway.key(token);
        JsonObject keep = new JsonObject()
                .put("password", PASSWORD)
                .put("newPassword", "another lamp and river")
                .put("keepKeys", true);
        expect(200, gateway.call("PUT", "/v1/user/password", token, keep));
        expect(200, gateway.signed(key, "GET", "/v1/keys", null));
        String next =
                expect(201, logIn("careful", "another lamp and river")).json().getString("accessToken");
        JsonObject all =
                new JsonObject().put("password", "another lamp and river").put("newPassword", PASSWORD);
        expect(200, gateway.call("PUT", "/v1/user/password", next, all));
        assertThat(gateway.signed(key, "GET", "/v1/keys", null).status()).isEqualTo(401);
    }

    @Test
    void anOperatorCanEndSessionsAndRevokeKeysWithTheirConnections() throws Exception {
        String token = gateway.user(operator, "watched", "trader");
        ApiKey key = gateway.key(token);
        CompletableFuture<Short> signed = closed(login(key));
        JsonObject user = expect(200, gateway.call("GET", "/v1/users/watched", operator, null))
                .json();
        assertThat(user.getInteger("sessions")).isEqualTo(1);
        assertThat(user.getJsonArray("keyList").getJsonObject(0).getString("key"))
                .isEqualTo(key.id());

        JsonObject ended = expect(200, gateway.call("DELETE", "/v1/users/watched/sessions", operator, null))
                .json();
        assertThat(ended.getInteger("endedSessions")).isEqualTo(1);
        assertThat(gateway.call("GET", "/v1/keys", token, null).status()).isEqualTo(401);
        expect(200, gateway.signed(key, "GET", "/v1/keys", null));

        expect(200, gateway.call("DELETE", "/v1/users/watched/keys/" + key.id(), operator, null));
        assertThat(signed.get(60, TimeUnit.SECONDS)).isEqualTo((short) 4002);
        assertThat(gateway.signed(key, "GET", "/v1/keys", null).status()).isEqualTo(401);
    }

    @Test
    void theLastOperatorCannotBeDisabled() {
        JsonObject off = new JsonObject().put("enabled", false);
        assertThat(gateway.call("PUT", "/v1/users/operator", operator, off).code())
                .isEqualTo("last-operator");
    }

    @Test
    void aKeyIsLimitedToItsScopesAndCannotCreateCredentials() {
        String token = gateway.user(operator, "narrow", "trader");
        ApiKey usual = gateway.key(token);
        ApiKey reads = key(token, new JsonObject().put("scopes", new JsonArray(List.of("read"))));
        JsonObject order = TestGateway.order("buy", "1", "1");
        JsonObject withdrawal =
                new JsonObject().put("asset", "USD").put("amount", "1").put("reference", 1);
        assertThat(gateway.signed(reads, "POST", "/v1/order", order).code()).isEqualTo("scope-missing");
        assertThat(gateway.signed(usual, "POST", "/v1/order", order).code()).isEqualTo("no-account");
        assertThat(gateway.signed(usual, "POST", "/v1/withdrawals", withdrawal).code())
                .isEqualTo("scope-missing");
        for (ApiKey key : List.of(usual, reads)) {
            expect(200, gateway.signed(key, "GET", "/v1/keys", null));
            JsonObject change = new JsonObject().put("password", PASSWORD).put("newPassword", "another lamp and river");
            assertThat(gateway.signed(key, "POST", "/v1/keys", new JsonObject()).code())
                    .isEqualTo("scope-missing");
            assertThat(gateway.signed(key, "PUT", "/v1/user/password", change).code())
                    .isEqualTo("scope-missing");
            assertThat(gateway.signed(key, "DELETE", "/v1/keys/" + usual.id(), null)
                            .code())
                    .isEqualTo("scope-missing");
        }
        JsonObject tooMuch = new JsonObject().put("scopes", new JsonArray(List.of("operate")));
        assertThat(gateway.call("POST", "/v1/keys", token, tooMuch).field()).isEqualTo("scopes");
    }

    @Test
    void aKeyIsAcceptedFromItsAddressesAndUntilItExpires() {
        String token = gateway.user(operator, "placed", "trader");
        ApiKey elsewhere = key(token, new JsonObject().put("addresses", new JsonArray(List.of("192.0.2.0/24"))));
        assertThat(gateway.signed(elsewhere, "GET", "/v1/keys", null).code()).isEqualTo("address-not-allowed");
        ApiKey here = key(token, new JsonObject().put("addresses", new JsonArray(List.of("127.0.0.0/8"))));
        expect(200, gateway.signed(here, "GET", "/v1/keys", null));
        JsonObject wrong = new JsonObject().put("addresses", new JsonArray(List.of("everywhere")));
        assertThat(gateway.call("POST", "/v1/keys", token, wrong).field()).isEqualTo("addresses");
        JsonObject past = new JsonObject().put("expireTime", 1);
        assertThat(gateway.call("POST", "/v1/keys", token, past).field()).isEqualTo("expireTime");
    }

    @Test
    void theAuditLogHasLoginsAndCallsOfOperatorsWithoutSecrets() {
        gateway.user(operator, "audited", "trader");
        assertThat(logIn("audited", "a wrong password").status()).isEqualTo(401);
        gateway.call("PUT", "/v1/verifications/4000", operator, new JsonObject().put("decision", "verified"));
        gateway.call("POST", "/v1/order", operator, TestGateway.order("buy", "1", "1"));

        List<JsonObject> entries = entries("");
        String all = entries.toString();

        assertThat(entries("&user=audited"))
                .extracting(entry -> entry.getString("call") + " " + entry.getInteger("status"))
                .containsExactly("logIn 201", "logIn 401");
        assertThat(entries("&user=operator"))
                .extracting(entry ->
                        entry.getString("call") + " " + entry.getInteger("status") + " " + entry.getString("code", ""))
                .contains("createUser 201 ", "verify 404 unknown-account", "placeOrder 403 not-allowed");
        JsonObject verify = entries("&call=verify").getLast();
        assertThat(verify.getString("address")).isEqualTo("127.0.0.1");
        assertThat(verify.getString("role")).isEqualTo("operator");
        assertThat(verify.getString("credential")).startsWith("session:");
        assertThat(verify.getJsonObject("parameters"))
                .isEqualTo(new JsonObject().put("account", "4000").put("decision", "verified"));
        assertThat(all).doesNotContain(PASSWORD).doesNotContain("a wrong password");
    }

    @Test
    void theAuditLogCanBeReadBackwardsAndWithoutReads() {
        String token = gateway.user(operator, "browsing", "operator");
        expect(200, gateway.call("GET", "/v1/audit", token, null));
        gateway.key(token);

        List<JsonObject> newest = entries("&user=browsing&order=newest");

        assertThat(newest).extracting(entry -> entry.getString("call")).containsExactly("createKey", "audit", "logIn");
        assertThat(entries("&user=browsing&order=newest&show=changes&after="
                        + newest.getFirst().getLong("number")))
                .containsExactly(newest.getLast());
        expect(200, gateway.call("PUT", "/v1/users/browsing/role", operator, JsonObject.of("role", "auditor")));
    }

    @Test
    void aNewRoleEndsSessionsAndRevokesKeys() {
        String token = gateway.user(operator, "promoted", "trader");
        ApiKey key = gateway.key(token);

        expect(200, gateway.call("PUT", "/v1/users/promoted/role", operator, JsonObject.of("role", "auditor")));

        assertThat(gateway.call("GET", "/v1/keys", token, null).status()).isEqualTo(401);
        assertThat(gateway.signed(key, "GET", "/v1/keys", null).status()).isEqualTo(401);
        Answer found =
                expect(200, gateway.call("GET", "/v1/users?search=Promot", gateway.logIn("promoted", PASSWORD), null));
        assertThat(found.json().getInteger("total")).isEqualTo(1);
    }

    private static List<JsonObject> entries(String query) {
        return expect(200, gateway.call("GET", "/v1/audit?limit=1000" + query, auditor, null))
                .json()
                .getJsonArray("entries")
                .stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static ApiKey key(String token, JsonObject options) {
        JsonObject json =
                expect(201, gateway.call("POST", "/v1/keys", token, options)).json();
        return new ApiKey(json.getString("key"), Secret.ofText(json.getString("secret")));
    }

    private static Answer logIn(String user, String password) {
        JsonObject body = new JsonObject().put("user", user).put("password", password);
        return gateway.call("POST", "/v1/session", (String) null, body);
    }

    private static JsonObject login(ApiKey key) {
        Map<String, String> headers = gateway.signature(key, "GET", "/v1/stream", "");
        return new JsonObject()
                .put("key", key.id())
                .put("timestamp", Long.parseLong(headers.get("Bourse-Timestamp")))
                .put("nonce", headers.get("Bourse-Nonce"))
                .put("signature", headers.get("Bourse-Signature"));
    }

    /** Opens a WebSocket and logs in. Returns the code with which the gateway closes it. */
    private static CompletableFuture<Short> closed(JsonObject login) throws Exception {
        CompletableFuture<Short> code = new CompletableFuture<>();
        CompletableFuture<@Nullable String> answered = new CompletableFuture<>();
        WebSocket socket = gateway.sockets
                .connect(gateway.port(), "127.0.0.1", "/v1/stream")
                .onSuccess(open -> {
                    open.textMessageHandler(answered::complete);
                    open.closeHandler(closed -> code.complete(open.closeStatusCode()));
                })
                .await(60, TimeUnit.SECONDS);
        socket.writeTextMessage(login.put("type", "login").encode());
        assertThat(answered.get(60, TimeUnit.SECONDS)).contains("\"status\":200");
        return code;
    }
}
