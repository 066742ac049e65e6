package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.backoffice.webhooks.ServiceOptions;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.WebhookSecret;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.Program;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bank and an identity service that get webhooks from the gateway, and answer with their keys. */
class ServicesIT {
    private static final String SECRET = "whsec_" + "A".repeat(32);
    private static final String BANK = TestGateway.keyOf(Role.BANK);
    private static final String IDENTITY = TestGateway.keyOf(Role.IDENTITY);

    @TempDir
    private Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private volatile int status = 204;

    private record Received(MultiMap headers, String body) {
        String id() {
            return headers.get("webhook-id");
        }

        JsonObject data() {
            return new JsonObject(body).getJsonObject("data");
        }
    }

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void theBankOfTheGuidePaysToTheLegalNameAndTheDestination() throws Exception {
        assumeTrue(Program.run("python3", "-V").code() == 0, "python3 is missing");
        int port = FreePorts.tcp();
        try (TestGateway gateway = start("gateway", Map.of("payments.url", "http://127.0.0.1:" + port))) {
            gateway.nowNanos.set(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
            String ann = market(gateway);
            String script = DocumentExamples.of("guides/services.md", "python").getFirst();
            ProcessBuilder python = new ProcessBuilder(
                    "python3", "-c", script, String.valueOf(port), "http://127.0.0.1:" + gateway.port());
            python.environment()
                    .putAll(Map.of("BOURSE_PAYMENTS_SECRET", SECRET, "BOURSE_PAYMENTS_KEY", BANK, "no_proxy", "*"));
            Process bank = ChildProcess.withoutLog(python.redirectErrorStream(true));
            try (BufferedReader printed = bank.inputReader()) {
                assertThat(printed.readLine()).isEqualTo("ready");
                withdraw(gateway, ann, "rent");
                await().until(() -> newest(gateway, ann).getString("status"), equalTo("paid"));
                assertThat(printed.readLine()).isEqualTo("withdrawal 25.000 USD Ada Example GB82WEST12345698765432");
            } finally {
                bank.destroy();
            }
        }
    }

    @Test
    void aWithdrawalWaitsForTheEndOfAHaltOrAFreezeAndIsThenSentAgain() throws Exception {
        try (TestGateway gateway = start("gateway", Map.of("payments.url", listen()))) {
            String ann = market(gateway);
            String operator = gateway.operator();
            String id = withdraw(gateway, ann, "rent");
            await().until(received::size, equalTo(1));
            Map<String, String> stops = Map.of("/v1/market", "halted", "/v1/market/withdrawalFreeze", "frozen");
            stops.forEach((path, field) -> {
                int before = received.size();
                expect(200, gateway.call("PUT", path, operator, JsonObject.of(field, true)));
                assertThat(answer(gateway, id, "sent").code()).isEqualTo("withdrawals-" + field);
                // The deposit comes later in each round, so the withdrawal was passed over when it arrives.
                JsonObject deposit = JsonObject.of("asset", "USD", "amount", "1", "reference", field);
                expect(201, gateway.call("POST", "/v1/deposits/requests", ann, deposit));
                await().until(received::size, equalTo(before + 1));
                assertThat(received.getLast().data().getString("type")).isEqualTo("deposit");

                expect(200, gateway.call("PUT", path, operator, JsonObject.of(field, false)));
                await().until(received::size, equalTo(before + 2));
                assertThat(received.getLast().id())
                        .isEqualTo(received.getFirst().id());
            });
            assertThat(gateway.call("PUT", "/v1/transfers/" + id, operator, JsonObject.of("status", "sent"))
                            .code())
                    .isEqualTo("not-allowed");
            assertThat(answer(gateway, id, "paid").code()).isEqualTo("invalid-transfer-state");
            assertThat(answer(gateway, id, "sent").json().getBoolean("repeated"))
                    .isFalse();
            assertThat(answer(gateway, id, "sent").json().getBoolean("repeated"))
                    .isTrue();
            expect(200, answer(gateway, id, "failed"));

            JsonObject large = JsonObject.of("asset", "USD", "amount", "5000", "reference", "not approved");
            String waiting = expect(201, gateway.call("POST", "/v1/withdrawals", ann, large))
                    .json()
                    .getString("id");
            assertThat(Stream.of("sent", "paid", "failed", "approved")
                            .map(next -> answer(gateway, waiting, next).status()))
                    .containsExactly(409, 409, 409, 400);
        }
    }

    @Test
    void anotherGatewayRepeatsAFailedWebhookWithTheSameIdAndAFreshSignature() throws Exception {
        try (TestNodes nodes = TestNodes.start(folder, 1)) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    "payments.url", listen(),
                    "exchange.port", String.valueOf(nodes.port),
                    "exchange.secrets", folder.resolve("secrets").toString()));
            status = 500;
            String ann;
            try (TestGateway first = start("first", settings)) {
                await().until(
                                () -> first.call("GET", "/v1/assets", (String) null, null)
                                        .status(),
                                equalTo(200));
                ann = market(first);
                withdraw(first, ann, "rent");
                await().until(() -> attempts(first, "failed"), equalTo(1L));
                settings.putAll(SeveralGatewaysIT.sharedWith(first));
            }
            status = 204;
            try (TestGateway second = start("second", settings);
                    TestGateway third = start("third", settings)) {
                List<TestGateway> both = List.of(second, third);
                for (TestGateway gateway : both) {
                    await().until(
                                    () -> gateway.call("GET", "/v1/assets", (String) null, null)
                                            .status(),
                                    equalTo(200));
                }
                both.forEach(gateway -> gateway.nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(30)));
                await().until(() -> attempts(second, "delivered") + attempts(third, "delivered"), equalTo(1L));
                withdraw(third, ann, "later");
                await().until(() -> attempts(second, "delivered") + attempts(third, "delivered"), equalTo(2L));

                assertThat(received)
                        .extracting(webhook -> webhook.data().getString("reference"))
                        .containsExactly("rent", "rent", "later");
                Received again = received.get(1);
                assertThat(List.of(again.id(), again.body()))
                        .containsExactly(
                                received.getFirst().id(), received.getFirst().body());
                long seconds = second.clock.millis() / 1_000;
                assertThat(again.headers().get("webhook-signature"))
                        .isEqualTo(WebhookSecret.of(SECRET).orElseThrow().sign(again.id(), seconds, again.body()));
            }
        }
    }

    @Test
    void theIdentityServiceReadsAndDecidesOnlyTheCheckThatIsOpen() throws Exception {
        try (TestGateway gateway = start("gateway", Map.of("identity.url", listen()))) {
            String operator = gateway.operator();
            String ann = gateway.user(operator, "ann", "trader");
            String digest = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(new byte[3]));
            JsonObject application = TestGateway.documents();
            application
                    .getJsonArray("documents")
                    .getJsonObject(0)
                    .put("sha256", digest)
                    .put("bytes", 3);
            int account = expect(201, gateway.call("POST", "/v1/account", ann, application))
                    .json()
                    .getInteger("account");
            expect(200, gateway.call("PUT", "/v1/account/documents/" + digest, ann, JsonObject.of("content", "AAAA")));
            await().until(received::size, equalTo(1));
            String first = received.getFirst().data().getString("id");
            assertThat(gateway.call("GET", "/v1/checks/" + first + "/documents/" + digest, IDENTITY, null)
                            .json()
                            .getString("content"))
                    .isEqualTo("AAAA");

            expect(201, gateway.call("POST", "/v1/account", ann, application.put("legalName", "Zoë Other")));
            JsonObject verified = JsonObject.of("decision", "verified");
            String verification = "/v1/verifications/" + account;
            assertThat(verify(gateway, first).code()).isEqualTo("check-not-pending");
            assertThat(gateway.call(
                                    "PUT",
                                    verification,
                                    operator,
                                    verified.copy().put("check", first))
                            .code())
                    .isEqualTo("check-not-pending");
            String open =
                    gateway.call("GET", verification, operator, null).json().getString("check");
            await().until(() -> received.getLast().data().getString("id"), equalTo(open));
            assertThat(received.getLast().data().getString("legalName")).isEqualTo("Zoë Other");
            expect(200, verify(gateway, open));

            assertThat(gateway.call("GET", "/v1/checks/" + open + "/documents/" + digest, IDENTITY, null)
                            .code())
                    .isEqualTo("check-not-pending");
            assertThat(gateway.call("POST", "/v1/account", ann, application.put("legalName", "A Thief"))
                            .code())
                    .isEqualTo("account-exists");
            assertThat(legalName(gateway, ann)).isEqualTo("Zoë Other");
            expect(200, gateway.call("PUT", verification, operator, verified.put("legalName", "Zoë Married")));
            assertThat(legalName(gateway, ann)).isEqualTo("Zoë Married");
        }
    }

    @Test
    void aServiceNeedsTlsAndSecretsOfItsOwn() {
        Settings settings = Settings.of(Map.of(
                "payments.url",
                "http://bank.example.org/",
                "payments.key",
                BANK,
                "identity.url",
                "https://example.org/",
                "identity.key",
                BANK + ",short"));
        ServiceOptions.BankAndIdentity.from(settings);
        assertThat(settings.faults())
                .extracting(fault -> fault.substring(0, fault.indexOf(':')))
                .containsExactly("payments.url", "identity.secret", "identity.key", "identity.key");
    }

    private String listen() {
        return "http://127.0.0.1:"
                + vertx.createHttpServer()
                        .requestHandler(request -> request.body().onSuccess(body -> {
                            received.add(new Received(request.headers(), body.toString()));
                            request.response().setStatusCode(status).end();
                        }))
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
    }

    private TestGateway start(String name, Map<String, String> settings) throws TimeoutException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(TestGateway.UNLIMITED);
        all.putAll(Map.of("payments.secret", SECRET, "identity.secret", SECRET));
        return TestGateway.start(folder.resolve(name), all);
    }

    /** Returns the token of a trader whose small transfers are approved at once. */
    private static String market(TestGateway gateway) throws IOException {
        String operator = gateway.operator();
        gateway.openMarket(operator);
        expect(200, gateway.call("PUT", "/v1/assets/USD/approvalLimit", operator, JsonObject.of("amount", "100")));
        String ann = gateway.user(operator, "ann", "trader");
        gateway.openAccountWithDestination(operator, ann);
        return ann;
    }

    private static String withdraw(TestGateway gateway, String token, String reference) {
        JsonObject body = JsonObject.of("asset", "USD", "amount", "25", "reference", reference);
        return expect(201, gateway.call("POST", "/v1/withdrawals", token, body))
                .json()
                .getString("id");
    }

    private static JsonObject newest(TestGateway gateway, String token) {
        return gateway.call("GET", "/v1/transfers", token, null)
                .json()
                .getJsonArray("transfers")
                .getJsonObject(0);
    }

    private static Answer answer(TestGateway gateway, String id, String next) {
        return gateway.call("PUT", "/v1/payments/" + id, BANK, JsonObject.of("status", next));
    }

    private static Answer verify(TestGateway gateway, String check) {
        return gateway.call("PUT", "/v1/checks/" + check, IDENTITY, JsonObject.of("decision", "verified"));
    }

    private static String legalName(TestGateway gateway, String token) {
        return gateway.call("GET", "/v1/account", token, null).json().getString("legalName");
    }

    private static long attempts(TestGateway gateway, String outcome) {
        return gateway.telemetry
                .counter("gateway.webhooks", "", "service", "payments", "outcome", outcome)
                .count();
    }
}
