package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that retries does not notice the loss of a gateway. */
@Tag("long")
class GatewayLossIT {
    private static final int ORDERS = 30;

    @TempDir
    private Path folder;

    @Test
    void aClientGoesOnAtAnotherGatewayWithItsSessionAndEachOrderIsPlacedOnce() throws Exception {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        TestDatabase.share(first, second);
        try (TestNodes nodes = TestNodes.start(folder, 1);
                GatewayProcess killed = GatewayProcess.start(first, settings(nodes.port));
                TestGateway atFirst = TestGateway.clientOf(first, killed.port());
                GatewayProcess other = GatewayProcess.start(second, settings(nodes.port));
                TestGateway atSecond = TestGateway.clientOf(second, other.port())) {
            String operator = atFirst.operator();
            await().until(
                            () -> atFirst.call("GET", "/v1/assets", operator, null)
                                    .status(),
                            equalTo(200));
            atFirst.openMarket(operator);
            String ann = atFirst.user(operator, "ann", "trader");
            atFirst.openAccount(operator, ann);
            String bob = seller(atFirst, operator);
            List<String> placed = new ArrayList<>();
            for (int id = 1; id <= ORDERS; id++) {
                if (id == ORDERS / 2) {
                    new SocketClient(atFirst)
                            .logIn(ann)
                            .placeUntilDisconnect(
                                    5, order("buy", "1.00", "1").put("clientOrderId", "until-disconnect"));
                    startAlgorithm(atFirst, ann);
                    killed.kill();
                }
                JsonObject order = order("buy", "1.00", "1").put("clientOrderId", "order-" + id);
                // The client does not know whether the lost gateway has placed the order.
                boolean isLost = id >= ORDERS / 2;
                await().until(() -> isPlaced(isLost ? atSecond : atFirst, ann, order));
                if (id == ORDERS / 2 - 1) {
                    await().until(() -> isPlaced(atSecond, ann, order));
                }
                placed.add("order-" + id);
            }

            JsonArray batch = new JsonArray();
            for (int i = 0; i < 20; i++) {
                batch.add(JsonObject.of("cancel", JsonObject.of("id", "client:" + placed.removeLast())));
            }
            expect(200, atSecond.call("POST", "/v1/orders/batch", ann, JsonObject.of("commands", batch)));

            // The exchange itself cancels the order of the connection that died with its gateway.
            await().until(() -> open(atSecond, ann), equalTo(placed));
            assertAlgorithmContinuesExactly(atSecond, ann, bob);
        }
    }

    private static String seller(TestGateway gateway, String operator) {
        String bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, bob);
        await().until(() -> isPlaced(gateway, bob, order("sell", "1.05", "100").put("clientOrderId", "offer")));

        return bob;
    }

    private static void startAlgorithm(TestGateway gateway, String ann) {
        JsonObject twap = JsonObject.of("symbol", "ACMEUSD", "side", "buy", "quantity", "60", "algorithm", "twap")
                .put("durationSeconds", 600)
                .put("intervalSeconds", 1);
        expect(201, gateway.call("POST", "/v1/routing/orders", ann, twap));
    }

    private static void assertAlgorithmContinuesExactly(TestGateway gateway, String ann, String bob) {
        Supplier<JsonObject> parent =
                () -> gateway.call("GET", "/v1/routing/orders/1", ann, null).json();
        await().until(() ->
                new BigDecimal(parent.get().getString("filledQuantity", "0")).compareTo(new BigDecimal("0.2")) > 0);
        await().until(() -> !gateway.call("DELETE", "/v1/routing/orders/1", ann, null)
                .json()
                .getBoolean("working", true));
        await().until(
                        () -> gateway.call("GET", "/v1/orders/client:offer", bob, null)
                                .json()
                                .getString("filledQuantity", ""),
                        equalTo(parent.get().getString("filledQuantity")));
    }

    private String[] settings(int exchangePort) {
        return new String[] {
            "--exchange.port=" + exchangePort,
            "--exchange.secrets=" + folder.resolve("secrets"),
            "--gateway.secret-file=" + folder.resolve("gateway-secret")
        };
    }

    private static boolean isPlaced(TestGateway gateway, String token, JsonObject order) {
        Answer answer = gateway.call("POST", "/v1/order", token, order);
        assertThat(answer.status()).as(answer.body().toString()).isIn(200, 201, 503, 504);
        return answer.status() < 300;
    }

    private static List<String> open(TestGateway gateway, String token) {
        return expect(200, gateway.call("GET", "/v1/orders?status=open&limit=1000", token, null))
                .json()
                .getJsonArray("orders")
                .stream()
                .map(order -> ((JsonObject) order).getString("clientOrderId"))
                .toList();
    }
}
