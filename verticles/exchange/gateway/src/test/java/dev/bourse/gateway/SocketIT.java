package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.gateway.TestGateway.Answer;
import dev.bourse.gateway.TestGateway.ApiKey;
import dev.bourse.platform.http.OpenApiLibrary;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The protocol in {@code docs/reference/protocol/exchange-ws.md}, over real sockets. */
class SocketIT {
    private static final String PATH = "/v1/stream";

    private static TestGateway gateway;
    private static String operator;
    private static String ann;
    private static String bob;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of());
        operator = gateway.operator();
        gateway.openMarket(operator);
        ann = gateway.user(operator, "ann", "trader");
        bob = gateway.user(operator, "bob", "trader");
        gateway.openAccount(operator, ann);
        gateway.openAccount(operator, bob);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @Test
    void onRequestADepositWithItsCostAndTheHoldOfAnOrderChangeTheBalancesOfTheStream() throws Exception {
        String cleo = gateway.user(operator, "cleo", "trader");
        gateway.openAccount(operator, cleo);
        JsonObject account =
                expect(200, gateway.call("GET", "/v1/account", cleo, null)).json();
        long after = account.getLong("sequence");
        JsonObject deposit = JsonObject.of(
                "account",
                account.getInteger("account"),
                "asset",
                "USD",
                "amount",
                "2",
                "cost",
                "80",
                "reference",
                "with a cost");
        assertThat(expect(400, gateway.call("POST", "/v1/deposits", operator, deposit))
                        .json()
                        .getString("field"))
                .isEqualTo("cost");
        try (SocketClient client = loggedIn(cleo)) {
            client.send(JsonObject.of("type", "subscribe", "after", after, "balances", true)
                    .encode());
            client.next();
            JsonObject paid = expect(201, gateway.call("POST", "/v1/deposits", operator, deposit.put("asset", "ACME")))
                    .json();
            JsonObject deposited = client.next();
            expect(201, gateway.call("POST", "/v1/order", cleo, order("sell", "52.00", "2")));
            JsonObject accepted = client.next();
            expect(200, gateway.call("DELETE", "/v1/orders/" + accepted.getString("orderId"), cleo, null));

            assertThat(paid.getString("cost")).isEqualTo("80.000");
            assertThat(deposited.getString("event") + " " + deposited.getString("cause"))
                    .isEqualTo("balance transfer");
            assertThat(accepted.getJsonArray("balances").getJsonObject(0))
                    .isEqualTo(JsonObject.of("asset", "ACME", "available", "1000.0", "held", "2.0"));
        }
        assertThat(expect(200, gateway.call("GET", "/v1/events?balances=true&after=" + after, cleo, null))
                        .json()
                        .getJsonArray("events"))
                .hasSize(3);
        assertThat(expect(200, gateway.call("GET", "/v1/events?after=" + after, cleo, null))
                        .json()
                        .getJsonArray("events"))
                .hasSize(2);
    }

    @Test
    void eventsArriveInOrderAndAgainFromAnySequence() throws Exception {
        String resting = expect(201, gateway.call("POST", "/v1/order", bob, order("sell", "50.00", "1")))
                .json()
                .getString("id");
        long before;
        String id;
        try (SocketClient client = loggedIn(ann)) {
            client.send("{\"type\":\"subscribe\",\"id\":\"s\"}");
            before = client.next().getJsonObject("body").getLong("after");
            client.send(new JsonObject()
                    .put("type", "call")
                    .put("id", "o")
                    .put("call", "placeOrder")
                    .put("body", order("buy", "50.00", "3"))
                    .encode());
            List<JsonObject> received = List.of(client.next(), client.next(), client.next());
            JsonObject answer = received.stream()
                    .filter(message -> message.getString("type").equals("answer"))
                    .findFirst()
                    .orElseThrow();
            assertThat(answer.getInteger("status")).isEqualTo(201);
            id = answer.getJsonObject("body").getString("id");
            assertThat(received.stream()
                            .filter(message -> message.getString("type").equals("event"))
                            .map(message -> message.getString("event")))
                    .containsExactly("accepted", "executed");
            JsonObject accepted = received.stream()
                    .filter(message -> message.getString("event", "").equals("accepted"))
                    .findFirst()
                    .orElseThrow();
            List.of("sequence", "time", "orderId", "clientOrderId").forEach(accepted::remove);
            assertThat(accepted)
                    .isEqualTo(new JsonObject("{\"type\":\"event\",\"event\":\"accepted\",\"symbol\":\"ACMEUSD\","
                            + "\"side\":\"buy\",\"orderType\":\"limit\",\"timeInForce\":\"gtc\",\"postOnly\":false,"
                            + "\"price\":\"50.00\",\"quantity\":\"3.0\"}"));
        }
        expect(200, gateway.call("DELETE", "/v1/orders/" + id, ann, null));
        try (SocketClient again = loggedIn(ann)) {
            again.send("{\"type\":\"subscribe\",\"after\":" + before + "}");
            List<String> events = List.of("accepted " + id, "executed " + id, "cancelled " + id);
            assertThat(again.events(3)).isEqualTo(events);
            assertThat(byRest(before)).isEqualTo(events);
        }
        try (SocketClient other = loggedIn(bob)) {
            other.send("{\"type\":\"subscribe\",\"after\":0}");
            assertThat(other.events(2))
                    .as("events of other accounts are not sent")
                    .containsExactly("accepted " + resting, "executed " + resting);
        }
    }

    private static List<String> byRest(long after) throws Exception {
        Answer answer = expect(200, gateway.call("GET", "/v1/events?after=" + after, ann, null));
        OpenApiLibrary.check(gateway.caller, GatewayApi.GROUP, "events", answer.body())
                .await(60, TimeUnit.SECONDS);
        return answer.json().getJsonArray("events").stream()
                .map(JsonObject.class::cast)
                .map(event -> event.getString("event") + " " + event.getString("orderId"))
                .toList();
    }

    @Test
    void aClientThatDoesNotLogInIsRejectedAndThenDisconnected() throws Exception {
        try (SocketClient client = new SocketClient(gateway)) {
            client.send("{\"type\":\"call\",\"id\":\"1\",\"call\":\"orders\"}");
            assertThat(client.next().getJsonObject("problem").getString("code")).isEqualTo("not-authenticated");
            gateway.nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(11));
            assertThat(client.closed.get(60, TimeUnit.SECONDS)).startsWith("4001");
        }
        try (SocketClient forger = new SocketClient(gateway)) {
            // The last characters of a signature have few values, so a forgery of only those can be right.
            forger.send(
                    "{\"type\":\"login\",\"token\":\"" + ann.substring(0, ann.length() - 20) + "A".repeat(20) + "\"}");
            assertThat(forger.next().getJsonObject("problem").getString("code")).isEqualTo("invalid-token");
        }
    }

    @Test
    void aRequestThatIsNoHandshakeGetsAnError() throws Exception {
        assertThat(gateway.call("GET", PATH, Map.of(), "").code()).isEqualTo("upgrade-required");
    }

    @Test
    void aSignatureIsAcceptedForOneLogin() throws Exception {
        ApiKey key = gateway.key(ann);
        Map<String, String> signature = gateway.signature(key, "GET", PATH, "");
        JsonObject login = new JsonObject()
                .put("type", "login")
                .put("key", key.id())
                .put("timestamp", signature.get("Bourse-Timestamp"))
                .put("nonce", signature.get("Bourse-Nonce"))
                .put("signature", signature.get("Bourse-Signature"));
        try (SocketClient client = new SocketClient(gateway);
                SocketClient replay = new SocketClient(gateway)) {
            client.send(login.encode());
            assertThat(client.next().getJsonObject("body").getString("user")).isEqualTo("ann");
            replay.send(login.encode());
            assertThat(replay.next().getJsonObject("problem").getString("field"))
                    .isEqualTo("Bourse-Nonce");
        }
    }

    @Test
    void anInvalidMessageGetsAnErrorAndTheConnectionStaysOpen() throws Exception {
        try (SocketClient client = loggedIn(bob)) {
            for (String fault : List.of(
                    "nonsense|malformed-body",
                    "{}|invalid-field",
                    "{'type':'dance'}|invalid-field",
                    "{'type':'ping','id':null}|invalid-field",
                    "{'type':'subscribe','after':null}|invalid-field",
                    "{'type':'subscribe','afer':1}|unknown-field",
                    "{'type':'subscribe','after':1000000}|sequence-ahead",
                    "{'type':'call','call':'dance'}|unknown-operation",
                    "{'type':'call','call':'deposit'}|not-allowed")) {
                String[] parts = fault.split("\\|");
                client.send(parts[0].replace('\'', '"'));
                assertThat(client.next().getJsonObject("problem").getString("code"))
                        .as(parts[0])
                        .isEqualTo(parts[1]);
            }
            client.send("{\"type\":\"ping\",\"id\":\"p\"}");
            assertThat(client.next()).isEqualTo(new JsonObject("{\"type\":\"pong\",\"id\":\"p\"}"));
        }
    }

    @Test
    void theSocketOfAnEndedSessionIsClosed() throws Exception {
        String token = gateway.logIn("bob", TestGateway.PASSWORD);
        try (SocketClient client = loggedIn(token)) {
            expect(200, gateway.call("DELETE", "/v1/session", token, null));
            assertThat(client.closed.get(60, TimeUnit.SECONDS)).startsWith("4002");
        }
    }

    private static SocketClient loggedIn(String token) throws Exception {
        return new SocketClient(gateway).logIn(token);
    }
}
