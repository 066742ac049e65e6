package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.PASSWORD;
import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A gateway whose journal, database, Redis and secret come from different moments. Ann has her account at the early
 * moment. Bob, the firm and all trades come between it and the late one.
 */
class RestoredStoresIT {
    private static final String PARENTS = "/v1/routing/orders";

    @TempDir
    static Path original;

    private static String earlyDatabase;
    private static String lateDatabase;
    private static long lostSequence;
    private static String lostParent;
    private static String lostExecution;
    private static long lostAuditEntry;

    @TempDir
    Path folder;

    @BeforeAll
    static void trade() throws Exception {
        lateDatabase = TestDatabase.of(original);
        try (TestNodes nodes = TestNodes.start(original.resolve("late"), 1);
                TestGateway gateway = start(original, "late", nodes, lateDatabase, Map.of())) {
            String operator = operator(gateway);
            gateway.openMarket(operator);
            gateway.openAccount(operator, gateway.user(operator, "ann", "trader"));
        }
        copy(original.resolve("late"), original.resolve("early"));
        earlyDatabase = TestDatabase.copy(lateDatabase);
        try (TestNodes nodes = TestNodes.start(original.resolve("late"), 1);
                TestGateway gateway = start(original, "late", nodes, lateDatabase, Map.of())) {
            String operator = operator(gateway);
            String ann = gateway.logIn("ann", PASSWORD);
            String bob = gateway.user(operator, "bob", "trader");
            gateway.openAccount(operator, bob);
            call(gateway, bob, "POST", "/v1/order", order("sell", "10.00", "5"));
            call(gateway, ann, "POST", "/v1/order", order("buy", "10.00", "2"));
            lostExecution = first(call(gateway, ann, "GET", "/v1/execution", null), "executions", "id");
            lostSequence = call(gateway, ann, "GET", "/v1/market", null).getLong("sequence");
            lostParent = call(gateway, ann, "POST", PARENTS, parent()).getString("id");
            int firm = call(gateway, operator, "PUT", "/v1/firms", JsonObject.of("name", "North", "maxAccounts", 2))
                    .getInteger("firm");
            JsonObject member = JsonObject.of("user", "broker", "password", PASSWORD, "role", "admin");
            call(gateway, operator, "POST", "/v1/firms/" + firm + "/members", member);
            call(gateway, operator, "PUT", "/v1/verifications/1", JsonObject.of("decision", "suspended"));
            assertThat(gateway.telemetry.scrape())
                    .as("the new recording of a restarted node costs no connection")
                    .contains("gateway_exchange_connections 1.0");
        }
        lostAuditEntry = Long.parseLong(TestDatabase.texts(lateDatabase, "SELECT max(number) FROM gateway.audit")
                .getFirst());
    }

    @Test
    void withANewerDatabaseUsersGetTheirLostAccountsBackAndNoIdIsGivenAgain() throws Exception {
        copy(original.resolve("early"), folder.resolve("journal"));
        String database = TestDatabase.copy(lateDatabase);
        try (TestNodes nodes = journal()) {
            assertThat(refusal(nodes, database, Map.of()))
                    .contains("so it is an old copy", "--exchange.timeline=2")
                    .doesNotContain("gateway.accept");
        }
        TestNodes.mark(folder.resolve("journal"), 2);

        try (TestNodes nodes = journal();
                TestGateway gateway = start(nodes, database, Map.of())) {
            String operator = operator(gateway);
            String ann = gateway.logIn("ann", PASSWORD);
            String bob = gateway.logIn("bob", PASSWORD);
            assertThat(adoption(gateway, operator).getMap())
                    .containsEntry("timeline", 2)
                    .containsEntry("reopenedAccounts", List.of(2))
                    .containsEntry("changedVerifications", List.of(1))
                    .containsEntry("detachedUsers", List.of("broker"));
            JsonObject reopened = call(gateway, bob, "GET", "/v1/account", null);
            assertThat(reopened.getString("verification")).isEqualTo("verified");
            assertThat(reopened.getJsonArray("balances")).isEmpty();
            assertThat(call(gateway, ann, "GET", "/v1/account", null).getString("verification"))
                    .isEqualTo("suspended");
            assertThat(call(gateway, ann, "GET", PARENTS + "/" + lostParent, null)
                            .getMap())
                    .containsEntry("status", "cancelled")
                    .containsEntry("reason", "exchange-restored");

            call(gateway, operator, "PUT", "/v1/verifications/1", JsonObject.of("decision", "verified"));
            call(gateway, operator, "POST", "/v1/deposits", TestGateway.deposit(2, "ACME", "100", 7));
            for (int i = 0; i < 5; i++) {
                call(gateway, bob, "POST", "/v1/order", order("sell", "10.00", "1"));
                call(gateway, ann, "POST", "/v1/order", order("buy", "10.00", "1"));
            }
            assertThat(Long.parseLong(first(call(gateway, ann, "GET", "/v1/execution", null), "executions", "id")))
                    .isGreaterThan(Long.parseLong(lostExecution) + 1_000_000);
            long fork = call(gateway, ann, "GET", "/v1/market", null).getLong("fork");
            call(gateway, ann, "GET", "/v1/events?timeline=1&after=" + fork, null);
            call(gateway, ann, "GET", "/v1/events?timeline=2&after=" + lostSequence, null);
            assertThat(gateway.call("GET", "/v1/events?timeline=1&after=" + lostSequence, ann, null)
                            .code())
                    .isEqualTo("exchange-restored");
            try (SocketClient client = new SocketClient(gateway).logIn(ann)) {
                client.send(JsonObject.of("type", "subscribe", "after", lostSequence, "timeline", 1)
                        .encode());
                assertThat(client.next().encode()).contains("exchange-restored");
            }
        }
    }

    @Test
    void withAnOlderDatabaseAnOperatorAttachesTheAccountsThatHaveNoUser() throws Exception {
        copy(original.resolve("late"), folder.resolve("journal"));
        String database = TestDatabase.copy(earlyDatabase);
        try (TestNodes nodes = journal()) {
            // A stop reports the progress only if it has the time.
            start(nodes, TestDatabase.copy(lateDatabase), Map.of()).close();
            assertThat(refusal(nodes, database, Map.of()))
                    .contains("ends at audit entry", "the exchange has seen " + lostAuditEntry, "--gateway.accept=");
        }
        TestNodes.mark(folder.resolve("journal"), 2);

        try (TestNodes nodes = journal();
                TestGateway gateway = start(nodes, database, Map.of())) {
            String operator = operator(gateway);
            assertThat(adoption(gateway, operator).getMap())
                    .containsEntry("accountsWithoutUser", List.of(2))
                    .containsEntry("doubtfulAccounts", List.of(1));
            String carl = gateway.user(operator, "carl", "trader");
            assertThat(gateway.openAccount(operator, carl)).isGreaterThan(7_500);
            assertThat(Long.parseLong(
                            call(gateway, carl, "POST", PARENTS, parent()).getString("id")))
                    .isGreaterThan(Long.parseLong(lostParent));
            JsonObject audit = call(gateway, operator, "GET", "/v1/audit/check", null);
            assertThat(audit.getBoolean("intact")).isTrue();
            assertThat(audit.getLong("last")).isGreaterThan(1_000_000_000L);

            String bob = gateway.user(operator, "bob", "trader");
            assertThat(first(call(gateway, operator, "GET", "/v1/unattachedAccounts", null), "accounts", "account"))
                    .isEqualTo("2");
            assertThat(attach(gateway, operator, "carl", 2).code()).isEqualTo("account-exists");
            assertThat(attach(gateway, operator, "operator", 2).code()).isEqualTo("conflict");
            assertThat(attach(gateway, operator, "bob", 1).code()).isEqualTo("conflict");
            assertThat(attach(gateway, operator, "bob", 2_000_000).field()).isEqualTo("account");
            expect(200, attach(gateway, operator, "bob", 2));
            expect(200, attach(gateway, operator, "bob", 2));
            assertThat(first(call(gateway, bob, "GET", "/v1/orders", null), "orders", "side"))
                    .isEqualTo("sell");
            assertThat(call(gateway, operator, "GET", "/v1/unattachedAccounts", null)
                            .getJsonArray("accounts"))
                    .isEmpty();

            assertThat(gateway.call("DELETE", "/v1/users/ann/account", operator, null)
                            .code())
                    .isEqualTo("conflict");
            assertThat(call(gateway, operator, "GET", "/v1/users/ann", null).getMap())
                    .doesNotContainKey("attached");
            assertThat(call(gateway, operator, "GET", "/v1/users/bob", null).getMap())
                    .containsEntry("attached", true);
            call(gateway, operator, "DELETE", "/v1/users/bob/account", null);
            assertThat(gateway.call("GET", "/v1/orders", bob, null).code()).isEqualTo("no-account");
        }
    }

    @Test
    void aDeletedDatabaseOrRedisIsRefusedUntilAnOperatorAcceptsIt() throws Exception {
        copy(original.resolve("late"), folder.resolve("journal"));
        String empty = TestDatabase.of(folder);
        try (TestNodes nodes = journal();
                EmbeddedRedis redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp())
                        .start();
                EmbeddedRedis other = EmbeddedRedis.at(folder.resolve("other"), FreePorts.tcp())
                        .start()) {
            String refusal = refusal(nodes, empty, Map.of());
            assertThat(refusal).contains("is new, but the exchange expects ID");

            try (TestGateway gateway =
                    start(nodes, empty, Map.of("gateway.accept", code(refusal), "redis.url", redis.url()))) {
                String operator = operator(gateway);
                assertThat(call(gateway, operator, "GET", "/v1/audit?call=acceptStore", null)
                                .encode())
                        .contains(code(refusal), "It was deleted or replaced");
                assertThat(adoption(gateway, operator).getMap()).containsEntry("accountsWithoutUser", List.of(1, 2));
            }

            assertThat(refusal(nodes, empty, Map.of("gateway.accept", code(refusal), "redis.url", other.url())))
                    .startsWith("the Redis server at ")
                    .contains(" is new, but ", "config refill");

            Vertx vertx = Vertx.vertx();
            RedisLink admin = RedisLink.open(
                    vertx,
                    RedisAddress.parse(other.url()),
                    Duration.ofMinutes(1),
                    opened -> opened.send(Request.cmd(Command.SET, DurableHash.REFILLED, 1)));
            admin.connected(Duration.ofMinutes(1)).await();
            vertx.close().await();
            start(nodes, empty, Map.of("redis.url", other.url())).close();
        }
    }

    @Test
    void aDeletedJournalOrSecretIsRefusedUntilAnOperatorAcceptsIt() throws Exception {
        String database = TestDatabase.copy(lateDatabase);
        Path secret = folder.resolve("missing-secret");
        try (TestNodes nodes = journal()) {
            String ofSecret = refusal(nodes, database, Map.of("gateway.secret-file", secret.toString()));
            assertThat(ofSecret).contains(secret + " does not exist");
            assertThat(secret).doesNotExist();
            String ofJournal = refusal(nodes, database, Map.of());
            assertThat(ofJournal).contains(" belongs to exchange ", "but the journal belongs to exchange ");

            String codes = code(ofSecret) + "," + code(ofJournal);
            try (TestGateway gateway =
                    start(nodes, database, Map.of("gateway.secret-file", secret.toString(), "gateway.accept", codes))) {
                assertThat(adoption(gateway, operator(gateway)).getMap())
                        .containsEntry("reopenedAccounts", List.of(1, 2))
                        .containsEntry("detachedUsers", List.of("broker"));

                TestDatabase.run(database, "UPDATE gateway.market SET id = id + 1");
                await().until(() ->
                        !gateway.telemetry.health().liveness().values().stream().allMatch(Health.Status::up));
            }
        }
    }

    private TestNodes journal() throws IOException {
        return TestNodes.start(folder.resolve("journal"), 1);
    }

    private String refusal(TestNodes nodes, String database, Map<String, String> more) {
        Throwable refused = catchThrowable(() -> start(nodes, database, more).close());
        assertThat(refused).isInstanceOf(StartFailure.class);
        return String.valueOf(refused.getMessage());
    }

    private static String code(String refusal) {
        return refusal.substring(refusal.lastIndexOf('=') + 1);
    }

    private TestGateway start(TestNodes nodes, String database, Map<String, String> more) throws Exception {
        return start(folder, "journal", nodes, database, more);
    }

    private static TestGateway start(
            Path site, String journal, TestNodes nodes, String database, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.put("exchange.port", String.valueOf(nodes.port));
        settings.put("exchange.secrets", site.resolve(journal + "/secrets").toString());
        settings.put("gateway.secret-file", original.resolve("secret").toString());
        settings.put("gateway.operator-password", PASSWORD);
        settings.put("database.url", database);
        settings.putAll(more);
        TestGateway gateway = TestGateway.start(site.resolve("gateway"), settings);
        try {
            gateway.awaitExchange();
        } catch (StartFailure refused) {
            gateway.close();
            throw refused;
        }
        return gateway;
    }

    private static String operator(TestGateway gateway) {
        return gateway.logIn("operator", PASSWORD);
    }

    private static JsonObject call(
            TestGateway gateway, String token, String method, String path, @Nullable JsonObject body) {
        TestGateway.Answer answer = gateway.call(method, path, token, body);
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 201);
        return answer.json();
    }

    private static JsonObject adoption(TestGateway gateway, String operator) {
        return new JsonObject(call(gateway, operator, "GET", "/v1/audit?call=adoptExchange", null)
                .getJsonArray("entries")
                .getJsonObject(0)
                .getJsonObject("parameters")
                .encode());
    }

    private static TestGateway.Answer attach(TestGateway gateway, String operator, String user, int account) {
        JsonObject body = JsonObject.of("account", account, "legalName", "Bob Example");
        return gateway.call("PUT", "/v1/users/" + user + "/account", operator, body);
    }

    private static JsonObject parent() {
        return JsonObject.of("symbol", "ACMEUSD", "side", "buy", "quantity", "5", "price", "9.50", "algorithm", "twap")
                .put("durationSeconds", 600)
                .put("intervalSeconds", 60);
    }

    private static String first(JsonObject page, String list, String field) {
        return page.getJsonArray(list).getJsonObject(0).getValue(field).toString();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
