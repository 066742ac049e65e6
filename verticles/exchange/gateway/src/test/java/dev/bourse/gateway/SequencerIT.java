package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.platform.telemetry.Health;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders by REST, with real nodes of the sequencer. Tests stop the leader, and kill the gateway. */
class SequencerIT {
    private static final int ORDERS = 40;
    private static final Pattern SNAPSHOT = Pattern.compile("gateway-(\\d{12})\\.snapshot");

    @TempDir
    private Path folder;

    /** What Ann had before the end of the gateway. */
    private record Past(String bought, List<Object> executions) {}

    @Test
    void aRestartedGatewayRestoresItsModelAndRepeatedOrdersAreExecutedOnce() throws Exception {
        try (TestNodes nodes = TestNodes.start(folder, 1)) {
            Map<String, String> settings = Map.of(
                    "gateway.snapshot-interval",
                    "50ms",
                    "exchange.port",
                    String.valueOf(nodes.port),
                    "exchange.secrets",
                    folder.resolve("secrets").toString());
            Past past;
            try (TestGateway gateway = TestGateway.start(folder.resolve("gateway"), settings)) {
                past = tradeUntilASnapshot(gateway);
            }
            try (TestGateway gateway = TestGateway.start(folder.resolve("gateway"), settings)) {
                assertRestored(gateway, past);
            }
        }
    }

    @Test
    @Tag("long")
    void aKilledGatewayRestoresItsModelAndRepeatedOrdersAreExecutedOnce() throws Exception {
        try (TestNodes nodes = TestNodes.start(folder, 1)) {
            Past past;
            try (GatewayProcess process = GatewayProcess.start(folder.resolve("gateway"), nodes.port);
                    TestGateway gateway = TestGateway.clientOf(folder.resolve("gateway"), process.port())) {
                past = tradeUntilASnapshot(gateway);
                process.kill();
            }
            try (GatewayProcess process = GatewayProcess.start(folder.resolve("gateway"), nodes.port);
                    TestGateway gateway = TestGateway.clientOf(folder.resolve("gateway"), process.port())) {
                assertRestored(gateway, past);
                assertThat(process.hasLogged("model gateway is starting from snapshot"))
                        .isTrue();
            }
        }
    }

    private Past tradeUntilASnapshot(TestGateway gateway) throws Exception {
        String operator = operator(gateway);
        gateway.openMarket(operator);
        String ann = gateway.user(operator, "ann", "trader");
        String bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, ann);
        gateway.openAccount(operator, bob);
        expect(201, gateway.call("POST", "/v1/order", bob, order("sell", "10.00", "5")));
        String bought = expect(201, gateway.call("POST", "/v1/order", ann, order("buy", "10.00", "5")))
                .json()
                .getString("id");
        List<Object> executions = history(gateway, ann);
        long before = newestSnapshot();
        numbered().forEach(id -> send(gateway, ann, numberedOrder(id)));
        expect(200, gateway.call("GET", "/v1/account", bob, null));
        await().until(() -> newestSnapshot() > before);
        return new Past(bought, executions);
    }

    private static void assertRestored(TestGateway gateway, Past past) {
        String ann = gateway.logIn("ann", TestGateway.PASSWORD);
        await().until(() -> gateway.call("GET", "/v1/assets", ann, null).status(), equalTo(200));
        assertThat(history(gateway, ann)).isEqualTo(past.executions());
        numbered().forEach(id -> untilAnswered(gateway, ann, numberedOrder(id)));

        assertThat(openOrders(gateway, ann))
                .containsExactlyInAnyOrderElementsOf(numbered().boxed().toList());
        JsonObject filled = expect(200, gateway.call("GET", "/v1/orders/" + past.bought(), ann, null))
                .json();
        assertThat(filled.getString("filledQuantity")).isEqualTo("5.0");
        // 5 were bought at 10.00, with a taker fee of 20 basis points. Open orders hold a part of the rest.
        assertThat(dollars(gateway, ann)).isEqualByComparingTo("999949.9");
    }

    @Test
    void ordersSurviveAFailoverAndEachIsExecutedOnce() throws Exception {
        try (TestNodes nodes = TestNodes.start(folder, 3);
                TestGateway gateway = TestGateway.start(
                        folder.resolve("gateway"),
                        Map.of(
                                "gateway.command-timeout",
                                "5s",
                                "exchange.members",
                                "3",
                                "exchange.port",
                                String.valueOf(nodes.port),
                                "exchange.secrets",
                                folder.resolve("secrets").toString()))) {
            String operator = operator(gateway);
            gateway.openMarket(operator);
            String ann = gateway.user(operator, "ann", "trader");
            gateway.openAccount(operator, ann);
            List<Long> acknowledged = new ArrayList<>();

            numbered().forEach(id -> {
                if (acknowledged.size() == ORDERS / 2) {
                    await().until(nodes::stopLeader);
                }
                untilAnswered(gateway, ann, numberedOrder(id));
                acknowledged.add(id);
            });

            assertThat(openOrders(gateway, ann)).containsExactlyInAnyOrderElementsOf(acknowledged);
        }
    }

    @Test
    void withoutANodeTheGatewayRejectsCallsAndIsNotReady() throws Exception {
        int port;
        try (TestNodes nodes = TestNodes.start(folder, 1)) {
            port = nodes.port;
        }
        try (TestGateway gateway = TestGateway.start(
                folder.resolve("gateway"),
                Map.of(
                        "gateway.command-timeout",
                        "5s",
                        "exchange.port",
                        String.valueOf(port),
                        "exchange.secrets",
                        folder.resolve("secrets").toString()))) {
            String operator = gateway.operator();

            Answer assets = gateway.call("GET", "/v1/assets", operator, null);

            assertThat(assets.status()).isEqualTo(503);
            assertThat(assets.code()).isEqualTo("model-behind");
            assertThat(assets.headers()).containsKey("retry-after");
            assertThat(gateway.telemetry.health().readiness().get("outputs"))
                    .isEqualTo(Health.Status.down("output 0 applied, waiting for outputs from before startup"));
        }
    }

    /** The number in the name of the newest snapshot of the gateway's model, 0 if there is none. */
    private long newestSnapshot() {
        Path snapshots = folder.resolve("gateway/snapshots");
        if (!Files.isDirectory(snapshots)) {
            return 0;
        }
        try (Stream<Path> files = Files.list(snapshots)) {
            return files.map(file -> SNAPSHOT.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1)))
                    .max()
                    .orElse(0);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The executions and the positions of an account, with all fields. */
    private static List<Object> history(TestGateway gateway, String token) {
        JsonObject page =
                expect(200, gateway.call("GET", "/v1/execution", token, null)).json();
        JsonObject positions =
                expect(200, gateway.call("GET", "/v1/positions", token, null)).json();
        return List.of(
                page.getJsonArray("executions"),
                page.getLong("forgotten"),
                positions.getJsonArray("positions").getJsonObject(0).getString("boughtValue"),
                positions.getJsonArray("totals").getJsonObject(0).getString("realisedProfit"),
                positions.getJsonArray("totals").getJsonObject(0).getString("equity"),
                positions.getLong("since"));
    }

    /** The operator's token, once the gateway has the state of the exchange. */
    private static String operator(TestGateway gateway) throws Exception {
        String operator = gateway.operator();
        await().until(() -> gateway.call("GET", "/v1/assets", operator, null).status(), equalTo(200));
        return operator;
    }

    private static LongStream numbered() {
        return LongStream.rangeClosed(100, 100 + ORDERS - 1);
    }

    /** The available and the held US dollars of an account. */
    private static BigDecimal dollars(TestGateway gateway, String token) {
        JsonObject usd =
                expect(200, gateway.call("GET", "/v1/account", token, null)).json().getJsonArray("balances").stream()
                        .map(JsonObject.class::cast)
                        .filter(balance -> balance.getString("asset").equals("USD"))
                        .findFirst()
                        .orElseThrow();
        return new BigDecimal(usd.getString("available")).add(new BigDecimal(usd.getString("held")));
    }

    private static JsonObject numberedOrder(long id) {
        return order("buy", "1.00", "1").put("clientOrderId", String.valueOf(id));
    }

    /** Sends an order without waiting for the answer. */
    private static void send(TestGateway gateway, String token, JsonObject body) {
        gateway.http
                .request(new RequestOptions()
                        .setHost("127.0.0.1")
                        .setPort(gateway.port())
                        .setMethod(HttpMethod.POST)
                        .setURI("/v1/order")
                        .putHeader("Authorization", "Bearer " + token)
                        .putHeader("Content-Type", "application/json"))
                .onSuccess(request -> request.send(Buffer.buffer(body.encode())));
    }

    /** Sends an order until its outcome is known, and checks that it was placed. */
    private static void untilAnswered(TestGateway gateway, String token, JsonObject body) {
        Answer answer = await().until(
                        () -> gateway.call("POST", "/v1/order", token, body),
                        next -> next.status() != 503 && next.status() != 504);
        assertThat(answer.status()).as(answer.body().toString()).isIn(200, 201);
    }

    private static List<Long> openOrders(TestGateway gateway, String token) {
        return expect(200, gateway.call("GET", "/v1/orders?status=open&limit=1000", token, null))
                .json()
                .getJsonArray("orders")
                .stream()
                .map(JsonObject.class::cast)
                .map(found -> Long.parseLong(found.getString("clientOrderId")))
                .toList();
    }
}
