package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.gateway.TestGateway.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts by REST, with the real core: verification, balances, and when an account may not trade. */
class AccountsIT {
    @TempDir
    static Path folder;

    private static TestGateway gateway;
    private static String operator;
    private static String ann;
    private static String bob;
    private static int annsAccount;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.start(folder, Map.of());
        operator = gateway.operator();
        gateway.openMarket(operator);
        JsonObject noBand = new JsonObject("{\"bandBps\":null,\"collarBps\":null}");
        expect(200, gateway.call("PUT", "/v1/instruments/ACMEUSD/priceBand", operator, noBand));
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        annsAccount = gateway.openAccountWithDestination(operator, ann);
        gateway.openAccountWithDestination(operator, bob);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void ordersHoldMoneyAndOnlyTheRestCanBeWithdrawn() {
        String carl = gateway.user(operator, "carl", "trader");
        gateway.openAccountWithDestination(operator, carl);
        expect(201, place(carl, order("buy", "100.00", "10")));
        JsonArray balances =
                gateway.call("GET", "/v1/account", carl, null).json().getJsonArray("balances");
        assertThat(balances.getJsonObject(0))
                .isEqualTo(new JsonObject("{\"asset\":\"USD\",\"available\":\"998998.000\",\"held\":\"1002.000\"}"));
        JsonObject withdrawal =
                new JsonObject().put("asset", "USD").put("amount", "998998.001").put("reference", "3");
        assertThat(gateway.call("POST", "/v1/withdrawals", carl, withdrawal).code())
                .isEqualTo("insufficient-funds");
        expect(201, gateway.call("POST", "/v1/withdrawals", carl, withdrawal.put("amount", "998998")));
        JsonObject again = expect(200, gateway.call("POST", "/v1/withdrawals", carl, withdrawal))
                .json();
        assertThat(again.getBoolean("repeated")).isTrue();
        assertThat(again.getString("available")).isEqualTo("0.000");
        assertThat(gateway.call("POST", "/v1/withdrawals", carl, withdrawal.put("amount", "1"))
                        .code())
                .as("the same reference for another amount")
                .isEqualTo("duplicate-reference");
        JsonObject position = gateway.call("GET", "/v1/positions", carl, null)
                .json()
                .getJsonArray("positions")
                .getJsonObject(0);
        assertThat(position.getString("openBuyQuantity")).isEqualTo("10.0");
        expect(200, gateway.call("DELETE", "/v1/orders/all", carl, null));
    }

    @Test
    void anAccountMustBeVerifiedBeforeItTrades() {
        String dora = gateway.user(operator, "dora", "trader");
        assertThat(place(dora, order("buy", "1.00", "1")).code()).isEqualTo("no-account");
        JsonObject account = expect(201, gateway.call("POST", "/v1/account", dora, TestGateway.documents()))
                .json();
        assertThat(account.getString("verification")).isEqualTo("pending");
        assertThat(place(dora, order("buy", "1.00", "1")).code()).isEqualTo("account-not-verified");
        JsonObject waiting = gateway.call("GET", "/v1/verifications", operator, null)
                .json()
                .getJsonArray("verifications")
                .getJsonObject(0);
        assertThat(waiting.getString("user")).isEqualTo("dora");
        assertThat(waiting.getJsonArray("documents").getJsonObject(0).getString("type"))
                .isEqualTo("passport");
        String path = "/v1/verifications/" + account.getInteger("account");
        expect(
                200,
                gateway.call(
                        "PUT", path, operator, new JsonObject("{\"decision\":\"rejected\",\"reason\":\"blurred\"}")));
        expect(201, gateway.call("POST", "/v1/account", dora, TestGateway.documents()));
        expect(200, gateway.call("PUT", path, operator, new JsonObject("{\"decision\":\"verified\"}")));
        assertThat(place(dora, order("buy", "1.00", "1")).code()).isEqualTo("insufficient-funds");
        assertThat(gateway.call("POST", "/v1/account", dora, TestGateway.documents())
                        .code())
                .isEqualTo("account-exists");
    }

    @Test
    void anAccountWithAnEngagedKillSwitchCannotTrade() {
        String fred = gateway.user(operator, "fred", "trader");
        int account = gateway.openAccountWithDestination(operator, fred);
        expect(201, place(fred, order("buy", "0.05", "1")));
        String path = "/v1/accounts/" + account + "/killSwitch";
        expect(200, gateway.call("PUT", path, operator, new JsonObject().put("engaged", true)));
        assertThat(place(fred, order("buy", "0.05", "1")).code()).isEqualTo("account-killed");
        JsonObject withdrawal =
                new JsonObject().put("asset", "USD").put("amount", "1").put("reference", "3");
        assertThat(gateway.call("POST", "/v1/withdrawals", fred, withdrawal).code())
                .isEqualTo("account-killed");
        assertThat(gateway.call("GET", "/v1/orders?status=ended", fred, null)
                        .json()
                        .getJsonArray("orders")
                        .getJsonObject(0)
                        .getString("cancelReason"))
                .isEqualTo("kill-switch");
    }

    @Test
    void anAuditorCanReadAllAccountsAndATraderOnlyTheOwnOne() {
        String auditor = gateway.user(operator, "audrey", "auditor");
        expect(200, gateway.call("GET", "/v1/account?account=" + annsAccount, auditor, null));
        assertThat(gateway.call("GET", "/v1/account", auditor, null).field()).isEqualTo("account");
        assertThat(gateway.call("GET", "/v1/account?account=" + annsAccount, bob, null)
                        .status())
                .isEqualTo(403);
        expect(200, gateway.call("GET", "/v1/account?account=" + annsAccount, ann, null));
    }

    @Test
    void anOperatorReadsTheFilesOfATraderAndTheDatabaseHasThemEncrypted() throws Exception {
        String greta = gateway.user(operator, "greta", "trader");
        byte[] file = "a scan of the passport of greta".getBytes(StandardCharsets.UTF_8);
        String digest =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
        String content = Base64.getEncoder().encodeToString(file);
        JsonObject documents = TestGateway.documents();
        documents
                .getJsonArray("documents")
                .getJsonObject(0)
                .put("sha256", digest)
                .put("bytes", file.length);
        int account = expect(201, gateway.call("POST", "/v1/account", greta, documents))
                .json()
                .getInteger("account");
        String sent = "/v1/account/documents/" + digest;
        String stored = "/v1/verifications/" + account + "/documents/" + digest;
        assertThat(gateway.call("GET", stored, operator, null).code()).isEqualTo("unknown-document");

        expect(200, gateway.call("PUT", sent, greta, new JsonObject().put("content", content)));

        assertThat(expect(200, gateway.call("GET", stored, operator, null)).json())
                .isEqualTo(new JsonObject()
                        .put("type", "passport")
                        .put("fileName", "p.pdf")
                        .put("content", content));
        assertThat(gateway.call("GET", stored, greta, null).code()).isEqualTo("not-allowed");
        assertThat(TestDatabase.texts(
                        TestDatabase.of(folder), "SELECT encode(content, 'escape') FROM gateway.documents"))
                .singleElement()
                .satisfies(encrypted -> assertThat(encrypted).doesNotContain("passport"));
        Answer other = gateway.call("PUT", sent, greta, new JsonObject().put("content", "AAAA"));
        assertThat(other.field()).isEqualTo("content");
        Answer unlisted = gateway.call(
                "PUT", "/v1/account/documents/" + "0b".repeat(32), greta, new JsonObject().put("content", content));
        assertThat(unlisted.code()).isEqualTo("unknown-document");
        JsonObject large = new JsonObject().put("content", "A".repeat(3_000_000));
        assertThat(gateway.call("PUT", sent, greta, large).status()).isEqualTo(413);
        documents.getJsonArray("documents").getJsonObject(0).put("bytes", 1);
        expect(201, gateway.call("POST", "/v1/account", greta, documents));
        assertThat(gateway.call("PUT", sent, greta, JsonObject.of("content", content))
                        .json()
                        .getString("detail"))
                .isEqualTo("content has 31 bytes, but the application declares 1");
    }

    private static Answer place(String token, JsonObject body) {
        return gateway.call("POST", "/v1/order", token, body);
    }
}
