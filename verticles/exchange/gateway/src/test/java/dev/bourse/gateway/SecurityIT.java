package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attacks on the gateway over the network. */
class SecurityIT {
    @TempDir
    Path folder;

    @Test
    void aSignedRequestThatIsReplayedExpiredOrForgedIsRejected() throws Exception {
        try (TestGateway gateway = TestGateway.start(folder, Map.of())) {
            ApiKey key = gateway.key(gateway.operator());
            Map<String, String> signed = gateway.signature(key, "GET", "/v1/users", "");
            expect(200, gateway.call("GET", "/v1/users", signed, ""));
            assertThat(gateway.call("GET", "/v1/users", signed, "").field()).isEqualTo("Bourse-Nonce");
            Map<String, String> old = gateway.signature(key, "GET", "/v1/users", "");
            gateway.nowNanos.addAndGet(11_000_000_000L);
            assertThat(gateway.call("GET", "/v1/users", old, "").field()).isEqualTo("Bourse-Timestamp");
            Map<String, String> other = gateway.signature(key, "GET", "/v1/keys", "");
            assertThat(gateway.call("GET", "/v1/users", other, "").field()).isEqualTo("Bourse-Signature");
            Map<String, String> half = new HashMap<>(gateway.signature(key, "GET", "/v1/users", ""));
            half.remove("Bourse-Nonce");
            assertThat(gateway.call("GET", "/v1/users", half, "").status()).isEqualTo(401);
            String body = new JsonObject().put("label", "a").encode();
            Map<String, String> ofBody = gateway.signature(key, "POST", "/v1/keys", body);
            assertThat(gateway.call("POST", "/v1/keys", ofBody, body.replace("\"a\"", "\"b\""))
                            .field())
                    .isEqualTo("Bourse-Signature");
        }
    }

    @Test
    void largeAndMalformedRequestsAreRejectedAndOthersAreServed() throws Exception {
        try (TestGateway gateway = TestGateway.inMemory(Map.of())) {
            Answer large = gateway.call("POST", "/v1/session", Map.of(), "x".repeat(16_385));
            assertThat(large.status()).isEqualTo(413);
            assertThat(large.code()).isEqualTo("body-too-large");
            for (String malformed : List.of(
                    "{",
                    "[]",
                    "{\"user\":\"a\",\"user\":\"b\",\"password\":\"c\"}",
                    "{\"user\":" + "[".repeat(200) + "]".repeat(200) + "}",
                    "{\"user\":" + "9".repeat(400) + "}",
                    "{\"user\":\"a\"} x",
                    "\u0000",
                    "{\"user\":NaN}",
                    "nothing")) {
                Answer answer = gateway.call("POST", "/v1/session", Map.of(), malformed);
                assertThat(answer.status()).as(malformed).isEqualTo(400);
                assertThat(answer.json().getString("code")).isEqualTo("malformed-body");
            }
            assertThat(raw(
                            gateway,
                            "GET /v1/instruments HTTP/1.1\r\nHost: localhost\r\nX: " + "y".repeat(10_000) + "\r\n\r\n"))
                    .matches("(?s)HTTP/1\\.[01] 4.*");
            assertThat(raw(gateway, "GET /" + "y".repeat(5_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n"))
                    .matches("(?s)HTTP/1\\.[01] 4.*");
            assertThat(raw(gateway, "NONSENSE\r\n\r\n")).matches("(?s)HTTP/1\\.[01] 4.*");
            expect(200, gateway.call("GET", "/v1/instruments", Map.of(), ""));
        }
    }

    @Test
    void aConnectionThatSendsItsHeadersTooSlowlyIsClosed() throws Exception {
        try (TestGateway gateway = TestGateway.inMemory(Map.of())) {
            try (Socket slow = connect(gateway)) {
                slow.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
                expect(200, gateway.call("GET", "/v1/instruments", Map.of(), ""));
                gateway.nowNanos.addAndGet(29_000_000_000L);
                slow.getOutputStream().write("X: y\r\n".getBytes(StandardCharsets.US_ASCII));
                gateway.nowNanos.addAndGet(2_000_000_000L);
                assertThat(slow.getInputStream().read())
                        .as("closed by the gateway")
                        .isEqualTo(-1);
            }
        }
    }

    @Test
    void aFloodOfOneKeyIsRejectedWithATimeToWaitWhileAnotherKeyIsServed() throws Exception {
        try (TestGateway gateway = TestGateway.inMemory(Map.of("gateway.caller-rate", "5"))) {
            String operator = gateway.operator();
            ApiKey flooder = gateway.key(operator);
            ApiKey other = gateway.key(operator);
            List<Integer> statuses = new ArrayList<>();
            for (int i = 0; i < 30; i++) {
                statuses.add(gateway.signed(flooder, "GET", "/v1/users", null).status());
            }
            assertThat(statuses.subList(0, 10)).containsOnly(200);
            assertThat(statuses.subList(10, 30)).containsOnly(429);
            Answer refused = gateway.signed(flooder, "GET", "/v1/users", null);
            assertThat(refused.code()).isEqualTo("too-many-requests");
            assertThat(refused.headers().get("retry-after")).isEqualTo("1");
            expect(200, gateway.signed(other, "GET", "/v1/users", null));
            gateway.nowNanos.addAndGet(1_000_000_000L);
            expect(200, gateway.signed(flooder, "GET", "/v1/users", null));
        }
    }

    @Test
    void aFloodOfOneAddressIsRejectedWhileAnotherOneBehindTheSameProxyIsServed() throws Exception {
        try (TestGateway gateway = TestGateway.inMemory(Map.of(
                "gateway.address-rate", "5",
                "http.trusted-proxies", "127.0.0.0/8",
                "gateway.block", "203.0.113.66"))) {
            Map<String, String> flooder = Map.of("X-Forwarded-For", "198.51.100.1, 203.0.113.7");
            List<Integer> statuses = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                statuses.add(gateway.call("GET", "/v1/instruments", flooder, "").status());
            }
            assertThat(statuses.subList(0, 10)).containsOnly(200);
            assertThat(statuses.subList(10, 20)).containsOnly(429);
            expect(200, gateway.call("GET", "/v1/instruments", Map.of("X-Forwarded-For", "203.0.113.8"), ""));
            assertThat(raw(
                            gateway,
                            "GET /v1/instruments HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: 203.0.113.66\r\n\r\n"))
                    .as("a blocked address gets no answer")
                    .isEmpty();
        }
    }

    @Test
    void onlyTheOwnerCanReadSecretsAndThereIsNoDefaultPassword() throws Exception {
        String token;
        ApiKey key;
        Map<String, String> accepted;
        try (TestGateway gateway = TestGateway.start(folder, Map.of())) {
            for (String guess : List.of("operator", "admin", "password", "changeme", "")) {
                JsonObject body = new JsonObject().put("user", "operator").put("password", guess);
                assertThat(gateway.call("POST", "/v1/session", (String) null, body)
                                .status())
                        .isGreaterThanOrEqualTo(400);
            }
            // After wrong passwords, the next attempt has to wait.
            gateway.nowNanos.addAndGet(5_000_000_000L);
            token = gateway.operator();
            key = gateway.key(token);
            accepted = gateway.signature(key, "GET", "/v1/keys", "");
            expect(200, gateway.call("GET", "/v1/keys", accepted, ""));
            try (Stream<Path> files = Files.list(folder)) {
                assertThat(files.toList())
                        .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                                .as(file.toString())
                                .isEqualTo(PosixFilePermissions.fromString("rw-------")));
            }
            assertThat(TestDatabase.texts(TestDatabase.of(folder), "SELECT content FROM gateway.users")
                            .toString())
                    .contains("$argon2id$")
                    .doesNotContain(key.secret().text())
                    .doesNotContain(Files.readString(folder.resolve("operator-password"))
                            .strip());
        }
        try (TestGateway again = TestGateway.start(folder, Map.of())) {
            again.nowNanos.addAndGet(6_000_000_000L);
            expect(200, again.call("GET", "/v1/keys", token, null));
            assertThat(again.call("GET", "/v1/keys", accepted, "").field())
                    .as("a request is accepted once, also after a restart")
                    .isEqualTo("Bourse-Nonce");
            expect(200, again.signed(key, "GET", "/v1/keys", null));
        }
    }

    private static Socket connect(TestGateway gateway) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), gateway.port());
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static String raw(TestGateway gateway, String request) throws IOException {
        try (Socket socket = connect(gateway);
                InputStream in = socket.getInputStream()) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            byte[] bytes = new byte[4_096];
            int read = in.read(bytes);
            return read < 0 ? "" : new String(bytes, 0, read, StandardCharsets.US_ASCII);
        }
    }
}
