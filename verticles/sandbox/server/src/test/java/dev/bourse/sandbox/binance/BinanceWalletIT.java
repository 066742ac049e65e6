package dev.bourse.sandbox.binance;

import static dev.bourse.sandbox.binance.BinanceCaller.fields;
import static dev.bourse.sandbox.binance.BinanceCaller.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.binance.BinanceCaller.Response;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The calls beside the spot API, and those that Bourse does not have. */
class BinanceWalletIT {
    private final Sandbox sandbox =
            Sandbox.start(SandboxOptions.DEFAULTS.withPaused(true).withSeed(1)).await();
    private final BinanceCaller alice = BinanceCaller.of(sandbox, 0);

    @AfterEach
    void stop() {
        sandbox.stop().await();
    }

    @Test
    void theWalletAgreesWithTheAccount() {
        Stream.of(BinanceOperation.values())
                .map(BinanceOperation::route)
                .filter(route -> route.contains("/sapi/"))
                .forEach(route ->
                        assertThat(signed(route, "").status()).as(route).isEqualTo(200));
        int bid = price("ETHUSDT").intValue() * 9 / 10;
        alice.signed("POST", "order", "symbol=ETHUSDT&side=BUY&type=LIMIT_MAKER&quantity=0.1&price=" + bid)
                .json();

        assertThat(balances(signed("GET /sapi/v1/capital/config/getall", "").list(), "coin"))
                .isEqualTo(balances(account("omitZeroBalances=false"), "asset"));
        assertThat(balances(signed("POST /sapi/v3/asset/getUserAsset", "").list(), "asset"))
                .isEqualTo(balances(account("omitZeroBalances=true"), "asset"));
        JsonObject cash = signed("POST /sapi/v3/asset/getUserAsset", "asset=USDT&needBtcValuation=true")
                .list()
                .getFirst();
        assertThat(number(cash, "locked")).isPositive();
        assertThat(number(cash, "btcValuation").multiply(price("BTCUSDT")))
                .isCloseTo(number(cash, "free").add(number(cash, "locked")), withinPercentage(0.01));
        JsonObject wallet =
                signed("GET /sapi/v1/asset/wallet/balance", "").list().getFirst();
        assertThat(number(wallet, "balance")).isGreaterThanOrEqualTo(number(cash, "btcValuation"));
        assertThat(fields(
                        signed("GET /sapi/v1/account/apiRestrictions", "").json(),
                        "enableSpotAndMarginTrading enableWithdrawals enableFutures ipRestrict"))
                .isEqualTo("true false false false");
        assertThat(alice.send("GET", "/sapi/v1/margin/allPairs", "").text()).isEqualTo("[]");
        assertThat(sandbox.unsupportedCalls()).isEmpty();
    }

    @Test
    void whatIsNotSupportedIsRefusedAndListedWithoutKeysOrValues() {
        assertThat(signed("GET /papi/v1/balance", "asset=BTC").error())
                .isEqualTo("404 -1020 This operation is not supported: GET /papi/v1/balance");
        assertThat(alice.send("POST", "/api/v3/userDataStream", "").error())
                .startsWith("410 -1020")
                .contains("listenKeys: true");
        sandbox.reset().await();
        signed("GET /papi/v1/balance", "");
        alice.get("depth?symbol=ETHUSDT&speed=7");
        alice.get("depth?symbol=NONE");
        alice.signed("DELETE", "order", "symbol=ETHUSDT&orderId=2&cancelRestrictions=ONLY_NEW");
        alice.signed("POST", "order", "symbol=ETHUSDT&side=BUY&type=LIMIT_MAKER&pegPriceType=PRIMARY_PEG");
        alice.connect("/ws-api/v3").call("sor.order.place", new JsonObject());
        alice.connect("/ws").call("SUBSCRIBE", List.of("ethusdt@trade", "ethusdt@markPrice"));
        assertThatThrownBy(() -> alice.connect("/ws/" + "k".repeat(60))).hasMessageContaining("Handshake");
        assertThat(alice.send("GET", "/v1/wallets", "").text()).contains("unknown-path");

        assertThat(sandbox.unsupportedCalls())
                .containsExactly(
                        "DELETE /api/v3/order with cancelRestrictions=ONLY_NEW",
                        "GET /api/v3/depth with speed",
                        "GET /papi/v1/balance (2 times)",
                        "GET /v1/wallets",
                        "GET /ws/*** with the stream ***",
                        "POST /api/v3/order with pegPriceType",
                        "POST /api/v3/userDataStream, which Binance has removed"
                                + " (a sandbox offers it if its scenario has listenKeys: true)",
                        "SUBSCRIBE with the stream ethusdt@markPrice",
                        "sor.order.place");
        IntStream.range(0, 100).forEach(number -> alice.get("call" + number));
        assertThat(sandbox.unsupportedCalls()).hasSize(101).contains("other requests (9 times)");
    }

    private Response signed(String route, String query) {
        String[] parts = route.split(" ", 2);
        return alice.send(parts[0], parts[1] + "?" + alice.sign(query), "");
    }

    private List<JsonObject> account(String query) {
        return objects(alice.signed("GET", "account", query).json().getJsonArray("balances"));
    }

    private static List<String> balances(List<JsonObject> rows, String name) {
        return rows.stream().map(row -> fields(row, name + " free locked")).toList();
    }

    private BigDecimal price(String symbol) {
        return number(alice.get("ticker/price?symbol=" + symbol).json(), "price");
    }

    private static BigDecimal number(JsonObject json, String name) {
        return new BigDecimal(json.getString(name));
    }
}
