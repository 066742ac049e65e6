package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.backoffice.store.memory.MemoryStores;
import dev.bourse.gateway.inprocess.InProcessExchange;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractCalls;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Gateways in memory that follow each other on one exchange, whose time is not that of the clients. */
class EmbeddedGatewayIT {
    private static final String SECRET = "s".repeat(64);
    private static final TestGateway.ApiKey ALICE = new TestGateway.ApiKey("alice-key", Secret.ofText(SECRET));
    private static final long MARKET_MICROS = 1_500_000_000_000_000L;

    private final Vertx vertx = Vertx.vertx();
    private final AtomicLong marketMicros = new AtomicLong(MARKET_MICROS);
    private final Clock market = () -> marketMicros.get() * 1_000;
    private final long wallNanos = Clock.SYSTEM.micros() * 1_000;
    private final InProcessExchange core = new InProcessExchange(market, 1_000);
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final Contract contract = Contract.of(Contract.readAll(), GatewayApi.GROUP);
    private final MemoryStores initial =
            new MemoryStores(new SecureRandom()).addOperator("operator").addTrader("alice", 1, ALICE.id(), SECRET);
    private EmbeddedGateway gateway;
    private TestGateway client;

    @BeforeEach
    void start() {
        Commands commands = new Commands();
        core.submitTogether(List.of(commands.declareMarket(true), commands.open(1), commands.verify(1, Kyc.VERIFIED)))
                .await();
        deploy(initial);
    }

    @AfterEach
    void stop() throws TimeoutException {
        client.close();
        vertx.close().await();
        core.close();
        telemetry.close();
    }

    @Test
    void aGivenKeySignsByTheWallClockWhileAnAlgorithmRunsByTheMarkets() throws TimeoutException {
        String operator = signIn("operator");
        client.openMarket(operator);
        expect(
                201,
                client.call(
                        "POST",
                        "/v1/deposits",
                        operator,
                        JsonObject.of("account", 1, "asset", "USD", "amount", "1000", "reference", "1")));
        JsonObject twap = JsonObject.of(
                "symbol",
                "ACMEUSD",
                "side",
                "buy",
                "quantity",
                "2",
                "price",
                "10",
                "algorithm",
                "twap",
                "durationSeconds",
                3_600,
                "intervalSeconds",
                1_800,
                "clientOrderId",
                "once");

        expect(201, client.signed(ALICE, "POST", "/v1/routing/orders", twap));
        replaceWith(gateway.copyStores().await());

        assertThat(client.signed(ALICE, "GET", "/v1/calendar", null).json().getLong("time"))
                .isEqualTo(MARKET_MICROS);
        assertThat(client.signed(ALICE, "POST", "/v1/routing/orders", twap.put("quantity", "3"))
                        .code())
                .isEqualTo("duplicate-client-order-id");
        marketMicros.addAndGet(TimeUnit.HOURS.toMicros(2));
        await().until(
                        () -> client.signed(ALICE, "GET", "/v1/routing/orders/1", null)
                                .json()
                                .getString("status"),
                        equalTo("expired"));
    }

    @Test
    void keysGoBackWithTheStoresWhileSessionsAndPreferencesStay() throws TimeoutException {
        String alice = signIn("alice");
        String ended = signIn("alice");
        TestGateway.ApiKey saved = client.key(alice);
        MemoryStores save = gateway.copyStores().await();
        TestGateway.ApiKey later = client.key(alice);
        expect(200, client.call("PUT", "/v1/preferences/layout", alice, JsonObject.of("content", "[\"a\",\"b\"]")));
        JsonObject removal = JsonObject.of("operation", "remove", "path", JsonArray.of("a"));
        client.call(
                "POST", "/v1/preferences/layout", alice, JsonObject.of("id", "1", "changes", JsonArray.of(removal)));
        client.call("DELETE", "/v1/session", ended, null);

        replaceWith(save);

        expect(200, client.signed(saved, "GET", "/v1/account", null));
        expect(401, client.signed(later, "GET", "/v1/account", null));
        assertThat(client.call("GET", "/v1/preferences/layout", alice, null)
                        .json()
                        .getString("content"))
                .isEqualTo("[\"b\"]");
        expect(401, client.call("GET", "/v1/account", ended, null));
    }

    @Test
    void noCallOfTheContractFailsForLackOfADatabase() {
        client.openMarket(signIn("operator"));
        for (String user : List.of("alice", "operator")) {
            for (ContractCalls.Made call : client.calls()) {
                assertThat(client.call(call, signIn(user)).status())
                        .as("%s", call)
                        .isNotEqualTo(500);
            }
        }
    }

    @Test
    void aTraderCannotHaveTheKeyOfAnother() {
        assertThatThrownBy(() -> initial.addTrader("bob", 2, ALICE.id(), SECRET))
                .hasMessage("another user has the name, the account or a key of bob");
    }

    private void replaceWith(MemoryStores stores) throws TimeoutException {
        client.close();
        gateway.undeploy().await();
        assertThat(vertx.deploymentIDs()).isEmpty();
        deploy(stores);
    }

    private void deploy(MemoryStores stores) {
        Outputs lasting = new Outputs() {
            @Override
            public void follow(Outputs.Owner owner, OutputQueue queue) {
                core.follow(owner, queue);
            }

            @Override
            public void close() {}
        };
        gateway = EmbeddedGateway.deploy(
                        vertx,
                        EmbeddedGateway.options(TestGateway.UNLIMITED),
                        contract,
                        stores,
                        new EmbeddedGateway.Core(
                                core, lasting, core::read, market, () -> Future.failedFuture("no analysis")),
                        () -> wallNanos,
                        telemetry)
                .await();
        client = TestGateway.clientOf(Path.of(""), gateway.port());
        client.nowNanos.set(wallNanos);
    }

    private String signIn(String user) {
        return gateway.signIn(user).await().getString("accessToken");
    }
}
