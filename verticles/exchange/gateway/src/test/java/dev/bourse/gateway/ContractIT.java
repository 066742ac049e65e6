package dev.bourse.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.ContractCalls.Made;
import dev.bourse.platform.http.SmuggledRequests;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Invalid variants of each call of the contract, with parameters and fields that are unknown, misspelt, missing, empty
 * or null. REST and WebSocket reject them for the same reason. New calls are included automatically.
 */
class ContractIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static final Map<String, String> TOKENS = new HashMap<>();
    private static final Map<String, SocketClient> SOCKETS = new HashMap<>();

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder, TestGateway.UNLIMITED);
        String operator = gateway.operator();
        for (String role : List.of("trader", "operator", "auditor")) {
            TOKENS.put(role, gateway.user(operator, "a-" + role, role));
            SOCKETS.put(role, new SocketClient(gateway).logIn(TOKENS.get(role)));
        }
        TOKENS.put("public", "");
        TOKENS.put("bank", TestGateway.keyOf(Role.BANK));
        TOKENS.put("identity", TestGateway.keyOf(Role.IDENTITY));
        SOCKETS.put("public", new SocketClient(gateway));
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    static List<Made> calls() {
        return gateway.calls();
    }

    static List<Made> callsOfUsers() {
        return calls().stream().filter(ContractIT::hasSocket).toList();
    }

    private static boolean hasSocket(Made made) {
        return SOCKETS.containsKey(made.roles().getLast());
    }

    @ParameterizedTest
    @MethodSource("calls")
    void restAndWebSocketRejectAnInvalidCallForTheSameReason(Made made) throws Exception {
        Map<String, String> expected = new LinkedHashMap<>();
        Map<String, String> byRest = new LinkedHashMap<>();
        Map<String, String> bySocket = new LinkedHashMap<>();
        String token = Objects.requireNonNull(TOKENS.get(made.roles().getLast()));
        for (Map.Entry<String, Made> slip : made.slips().entrySet()) {
            expected.put(slip.getKey(), slip.getKey().stripTrailing());
            byRest.put(slip.getKey(), error(gateway.call(slip.getValue(), token)));
            if (hasSocket(made)) {
                bySocket.put(slip.getKey(), error(socket(made).call(slip.getValue())));
            }
        }

        assertThat(byRest).isEqualTo(expected);
        assertThat(bySocket).isEqualTo(hasSocket(made) ? expected : Map.of());
    }

    @ParameterizedTest
    @MethodSource("callsOfUsers")
    void aNullParameterIsInvalid(Made made) throws Exception {
        JsonObject all = made.parameters().copy().mergeIn(made.optional());
        for (String name : all.fieldNames()) {
            Answer answer = socket(made).call(made.with(with(made.parameters(), name, null)));
            assertThat(error(answer)).isEqualTo("400 invalid-parameter " + name);
        }
    }

    @Test
    void aHiddenRequestIsNotAnswered() throws Exception {
        assertThat(SmuggledRequests.answered(gateway.port())).isEmpty();
    }

    @Test
    void aBodyThatViolatesHttpGetsStatus400() throws Exception {
        try (RawClient client = new RawClient("127.0.0.1", gateway.port())) {
            client.send(
                    "POST /v1/order HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n100000004\r\n");
            assertThat(client.status()).isEqualTo(400);
        }
    }

    @Test
    void everyResponseHasTheServersTimeAndACallReturnsItExactly() {
        for (String path : List.of("/v1/time", "/v1/nothing", "/v1/keys")) {
            assertThat(gateway.call("GET", path, (String) null, null).headers())
                    .containsEntry("date", "Tue, 14 Nov 2023 22:13:20 GMT");
        }
        assertThat(gateway.call("GET", "/v1/time", (String) null, null).json())
                .isEqualTo(new JsonObject().put("time", 1_700_000_000_000_000L));
    }

    private static SocketClient socket(Made made) {
        return Objects.requireNonNull(SOCKETS.get(made.roles().getLast()));
    }

    private static JsonObject with(JsonObject fields, String name, @Nullable Object value) {
        return fields.copy().put(name, value);
    }

    private static String error(Answer answer) {
        return (answer.status() + " " + answer.code() + " " + answer.field()).strip();
    }
}
