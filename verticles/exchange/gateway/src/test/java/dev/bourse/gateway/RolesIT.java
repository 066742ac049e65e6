package dev.bourse.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.ContractCalls.Made;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The permissions of each role for each call of the contract, by REST and by WebSocket. New calls are included
 * automatically.
 */
class RolesIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;
    /** The token of a user of each role that has changed nothing so far. */
    private static final Map<Role, String> UNUSED = new EnumMap<>(Role.class);

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder, TestGateway.UNLIMITED);
        operator = gateway.operator();
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    static List<Made> calls() {
        return gateway.calls();
    }

    @ParameterizedTest
    @MethodSource("calls")
    void aRoleMayOnlyMakeTheCallsThatListIt(Made made) throws Exception {
        Map<String, String> seen = new LinkedHashMap<>();
        Map<String, String> expected = new LinkedHashMap<>();
        for (Role role : Role.values()) {
            if (role.isService()) {
                // A service has no user, and no WebSocket.
                seen.put(role.wireName(), outcome(gateway.call(made, TestGateway.keyOf(role))));
                expected.put(role.wireName(), made.roles().contains(role.wireName()) ? "may" : "403 not-allowed");
                continue;
            }
            Answer byRest = used(made, role, gateway.call(made, user(made, role, "r")));
            Answer bySocket = used(made, role, bySocket(made, user(made, role, "s")));
            seen.put(role.wireName() + " by REST", outcome(byRest));
            seen.put(role.wireName() + " by WebSocket", outcome(bySocket));
            String denied = role == Role.PUBLIC ? "401 not-authenticated" : "403 not-allowed";
            String right = made.roles().contains(role.wireName()) ? "may" : denied;
            expected.put(role.wireName() + " by REST", right);
            expected.put(role.wireName() + " by WebSocket", right);
        }
        assertThat(seen).isEqualTo(expected);
    }

    @Test
    void theAuditLogHasTheCallsOfAnOperatorWithTheOperatorsName() throws Exception {
        String auditor = gateway.user(operator, "log-reader", "auditor");
        Map<String, List<String>> logged = new TreeMap<>();
        Map<String, List<String>> expected = new TreeMap<>();
        String name = "logged";
        String token = gateway.user(operator, name, "operator");
        for (Made made : calls()) {
            boolean personal = made.operation().toLowerCase(Locale.ROOT).contains("preference");
            personal |= made.path().startsWith("/v1/alerts") || made.path().startsWith("/v1/firings");
            // Its entry is that of the read.
            personal |= made.operation().equals("recordRead");
            if (!personal && made.roles().contains("operator") && !made.roles().contains("public")) {
                token = changes(made, gateway.call(made, token)) ? gateway.logIn(name, TestGateway.PASSWORD) : token;
                token = changes(made, bySocket(made, token)) ? gateway.logIn(name, TestGateway.PASSWORD) : token;
                logged.put(made.operation(), logged(auditor, name, made.operation()));
                boolean monitoring = made.method().equals("GET")
                        && made.path().matches("/v1/(caller|system|overview|routing/book).*");
                expected.put(made.operation(), monitoring ? List.of() : List.of(name, name));
            }
        }
        assertThat(logged).isEqualTo(expected).isNotEmpty();
    }

    /** The users in the entries of the audit log for a user and an operation. */
    private static List<String> logged(String auditor, String user, String operation) {
        return gateway
                .call("GET", "/v1/audit?user=" + user + "&call=" + operation, auditor, null)
                .json()
                .getJsonArray("entries")
                .stream()
                .map(entry -> ((JsonObject) entry).getString("user"))
                .toList();
    }

    private static String user(Made made, Role role, String way) {
        String name = (made.operation() + "-" + role.wireName().charAt(0) + way).toLowerCase(Locale.ROOT);
        return role == Role.PUBLIC
                ? ""
                : UNUSED.computeIfAbsent(role, next -> gateway.user(operator, name, role.wireName()));
    }

    /** Some calls end the session that makes them, or change what its user may do. */
    private static Answer used(Made made, Role role, Answer answer) {
        if (changes(made, answer)) {
            UNUSED.remove(role);
        }
        return answer;
    }

    private static boolean changes(Made made, Answer answer) {
        return !made.method().equals("GET") && answer.status() < 300;
    }

    private static Answer bySocket(Made made, String token) throws Exception {
        try (SocketClient client = new SocketClient(gateway)) {
            return (token.isEmpty() ? client : client.logIn(token)).call(made);
        }
    }

    private static String outcome(Answer answer) {
        String code = answer.status() >= 400 ? answer.code() : "";
        return List.of("not-authenticated", "not-allowed").contains(code) ? answer.status() + " " + code : "may";
    }

    @Test
    void anEndedSessionAndARevokedKeyAreRejected() {
        String token = gateway.user(operator, "leaver", "trader");
        TestGateway.ApiKey key = gateway.key(token);
        TestGateway.expect(200, gateway.signed(key, "GET", "/v1/keys", null));
        TestGateway.expect(200, gateway.call("DELETE", "/v1/keys/" + key.id(), token, null));
        assertThat(gateway.signed(key, "GET", "/v1/keys", null).code()).isEqualTo("invalid-signature");
        TestGateway.expect(200, gateway.call("DELETE", "/v1/session", token, null));
        assertThat(gateway.call("GET", "/v1/keys", token, null).code()).isEqualTo("invalid-token");
    }

    @Test
    void aNewPasswordEndsAllSessionsAndTheOldOneIsRejected() {
        String token = gateway.user(operator, "changer", "trader");
        String other = gateway.logIn("changer", TestGateway.PASSWORD);
        JsonObject change =
                new JsonObject().put("password", TestGateway.PASSWORD).put("newPassword", "another lamp and river");
        TestGateway.expect(200, gateway.call("PUT", "/v1/user/password", token, change));
        assertThat(gateway.call("GET", "/v1/keys", other, null).status()).isEqualTo(401);
        JsonObject old = new JsonObject().put("user", "changer").put("password", TestGateway.PASSWORD);
        assertThat(gateway.call("POST", "/v1/session", (String) null, old).code())
                .isEqualTo("wrong-password");
        assertThat(gateway.logIn("changer", "another lamp and river")).isNotEmpty();
    }
}
