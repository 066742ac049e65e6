package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.client.BinaryClient;
import dev.bourse.client.protocol.CancelAfterEncoder;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.HeartbeatEncoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.LogonEncoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.SubscribeEncoder;
import dev.bourse.client.protocol.TimeInForce;
import dev.bourse.platform.access.Secret;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The protocol in {@code docs/reference/protocol/exchange-binary.md}, over real sockets. */
class BinaryIT extends BinaryVenue {

    private static final int SCHEMA = MessageHeaderDecoder.SCHEMA_ID;

    @Test
    void anOrderIsPlacedChangedExecutedAndCancelled() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);

        assertThat(place(member, order -> buy(order, "a").quantity(30))).isEqualTo("confirmed");
        member.client.replace(change -> change.clientOrderId("a").price(1_000));
        assertThat(member.answer()).isEqualTo("confirmed");
        sellOneShareAt50();
        member.client.cancel(order -> order.clientOrderId("a"));

        assertThat(member.events(4))
                .containsExactly(
                        "a accepted 30 at 990",
                        "a replaced 30 at 1000",
                        "a MAKER of 10, fee 50",
                        "a cancelled 20, requested");
    }

    @Test
    void onRequestTheBalancesComeBeforeTheEventOfTheirOrder() throws Exception {
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        member.client.subscribe(BinaryClient.NEW_EVENTS, 0, true);
        assertThat(member.answer()).isEqualTo("confirmed");

        place(member, order -> buy(order, "a").quantity(30));
        member.client.cancel(order -> order.clientOrderId("a"));

        List<String> events = member.events(4);
        assertThat(events.subList(1, 4))
                .containsExactly("a accepted 30 at 990", "order holds 0 USD, last NO", "a cancelled 30, requested");
        assertThat(events.getFirst()).matches("order holds [1-9][0-9]* USD, last NO");
    }

    @Test
    void aNewConnectionGetsTheMissedEventsAndCanRepeatAnOrder() throws Exception {
        BinaryMember first = subscribed(BinaryClient.NEW_EVENTS);
        place(first, order -> buy(order, "a").price(1_000));
        first.events(1);
        first.close();
        sellOneShareAt50();

        BinaryMember second = subscribed(first.client.sequence());

        assertThat(place(second, order -> buy(order, "a").price(1_000))).isEqualTo("repeated");
        assertThat(second.events(1)).containsExactly("a MAKER of 10, fee 50");
    }

    @Test
    void burstsLargerThanTheBuffersArriveInOrder() throws Exception {
        List<String> ids = IntStream.range(0, 300).mapToObj(String::valueOf).toList();
        BinaryMember member = subscribed(BinaryClient.NEW_EVENTS);
        for (String id : ids) {
            member.client.place(order -> buy(order, id));
        }
        member.client.cancelAll(orders -> orders.symbol("ACMEUSD"));

        List<String> live = member.events(600);

        assertThat(live.subList(0, 300))
                .isEqualTo(ids.stream().map(id -> id + " accepted 10 at 990").toList());
        assertThat(subscribed(0).events(600)).isEqualTo(live);
    }

    @Test
    void aDisconnectCancelsOnlyTheOrdersOfItsConnection() throws Exception {
        BinaryMember staying = subscribed(BinaryClient.NEW_EVENTS);
        BinaryMember leaving = loggedOn(logon -> logon.cancelOnDisconnect(Flag.YES));
        place(staying, order -> buy(order, "a"));
        place(leaving, order -> buy(order, "b"));

        leaving.close();

        assertThat(staying.events(3)).endsWith("b cancelled 10, disconnected");
    }

    @Test
    void silentConnectionsAreClosed() throws Exception {
        BinaryMember unfinished = connect();
        unfinished.send(LogonDecoder.BLOCK_LENGTH, LogonDecoder.TEMPLATE_ID, SCHEMA, new byte[5]);
        BinaryMember silent = loggedOn(logon -> logon.timeoutSeconds(5));

        gateway.nowNanos.addAndGet(TimeUnit.SECONDS.toNanos(31));

        assertThat(unfinished.end()).startsWith("NOT_LOGGED_ON");
        assertThat(new String(silent.socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                .contains("No message for");
    }

    @Test
    void rightsAndChecksAreThoseOfRest() throws Exception {
        BinaryMember member = loggedOn(logon -> {});
        key = key(token, "read");

        assertThat(place(loggedOn(logon -> {}), order -> buy(order, "a"))).startsWith("403 scope-missing");
        assertThat(place(member, order -> buy(order, "a").quantity(1_000_000))).contains("insufficient-funds");
        assertThat(place(member, order -> buy(order, "a").price(-1))).isEqualTo("400 invalid-field price");
        assertThat(place(member, order -> buy(order, "a").side(Side.NULL_VAL))).isEqualTo("400 invalid-field side");
        assertThat(place(member, order -> buy(order, "a").account(sellerAccount)))
                .isEqualTo("403 not-allowed account");
    }

    @Test
    void aWrongFieldIsNamed() throws Exception {
        BinaryMember member = loggedOn(logon -> {});
        Map<String, Consumer<PlaceOrderEncoder>> faults = Map.of(
                "missing-field quantity", order -> order.quantity(0),
                "missing-field stopPrice", order -> order.orderType(OrderType.OCO),
                "invalid-field orderType", order -> order.orderType(OrderType.NULL_VAL),
                "invalid-field postOnly", order -> order.postOnly(Flag.NULL_VAL),
                "invalid-field trailingBps", order -> order.trailingBps(5_001),
                "invalid-field account", order -> order.account(-1),
                "invalid-field clientOrderId", order -> order.clientOrderId("a\nb"));

        for (Map.Entry<String, Consumer<PlaceOrderEncoder>> fault : faults.entrySet()) {
            assertThat(place(member, order -> fault.getValue().accept(buy(order, "a"))))
                    .isEqualTo("400 " + fault.getKey());
        }
        member.client.cancel(order -> {});
        assertThat(member.answer()).isEqualTo("400 invalid-field orderId");
    }

    @Test
    void aBrokerTradesForItsCustomersOnOneConnection() throws Exception {
        int firm = gateway.call("PUT", "/v1/firms", operator, JsonObject.of("name", "Broker", "maxAccounts", 2))
                .json()
                .getInteger("firm");
        post(
                "/v1/firms/" + firm + "/accounts",
                JsonObject.of("accounts", List.of(Map.of("name", "a"), Map.of("name", "b"))));
        post(
                "/v1/firms/" + firm + "/members",
                JsonObject.of("user", "broker", "password", TestGateway.PASSWORD, "role", "trader"));
        post("/v1/deposits", TestGateway.deposit(firm + 1, "USD", "1000", 1));
        post("/v1/deposits", TestGateway.deposit(firm + 2, "USD", "1000", 1));
        key = key(gateway.logIn("broker", TestGateway.PASSWORD), "read", "trade");
        BinaryMember broker = loggedOn(logon -> logon.cancelOnDisconnect(Flag.YES));

        assertThat(place(broker, order -> buy(order, "a"))).isEqualTo("400 missing-field account");
        assertThat(place(broker, order -> buy(order, "a").account(firm + 1))).isEqualTo("confirmed");
        assertThat(place(broker, order -> buy(order, "b").account(firm + 2))).isEqualTo("confirmed");
        broker.client.replace(
                change -> change.account(firm + 2).clientOrderId("b").quantity(5));
        assertThat(broker.answer()).isEqualTo("confirmed");
        broker.close();

        assertThat(subscribed(0).events(5))
                .containsExactlyInAnyOrder(
                        "a accepted 10 at 990",
                        "b accepted 10 at 990",
                        "b replaced 5 at 990",
                        "a cancelled 10, disconnected",
                        "b cancelled 5, disconnected");
    }

    @Test
    void aRevokedKeyEndsItsSession() throws Exception {
        BinaryMember member = loggedOn(logon -> {});

        expect(200, gateway.call("DELETE", "/v1/keys/" + key.key(), token, null));
        member.client.place(order -> buy(order, "a"));

        assertThat(member.end()).startsWith("KEY_ENDED");
    }

    @Test
    void aRecordedLogonCannotBeReplayed() throws Exception {
        byte[] logon = new byte[LogonEncoder.BLOCK_LENGTH];
        key.sign(new LogonEncoder().wrap(new UnsafeBuffer(logon), 0), gateway.clock.micros())
                .timeoutSeconds(5);
        BinaryMember owner = connect();
        BinaryMember thief = connect();
        owner.send(logon.length, LogonEncoder.TEMPLATE_ID, SCHEMA, logon);
        assertThat(owner.answer()).isEqualTo("confirmed");

        thief.send(logon.length, LogonEncoder.TEMPLATE_ID, SCHEMA, logon);

        assertThat(thief.answer()).startsWith("401 invalid-signature");
        assertThat(thief.end()).startsWith("NOT_LOGGED_ON");
    }

    @Test
    void anOrderBeforeTheLogonOrAnotherProtocolEndsTheConnection() throws Exception {
        BinaryMember early = connect();
        BinaryMember browser = connect();

        early.client.place(order -> buy(order, "a"));
        browser.socket.getOutputStream().write("GET / HTTP/1.1".getBytes(StandardCharsets.US_ASCII));

        assertThat(early.end()).isEqualTo("NOT_LOGGED_ON: The first message must be Logon");
        assertThat(browser.end()).startsWith("MALFORMED: schemaId");
    }

    @Test
    void damagedRequestsCauseNoServerErrorAndCountForTheRateLimit() throws Exception {
        BinaryMember member = loggedOn(logon -> {});
        SplittableRandom random = new SplittableRandom(1);
        // The logon was the first call.
        for (int i = 1; i < BURST; i++) {
            byte[] block = new byte[PlaceOrderEncoder.BLOCK_LENGTH];
            buy(new PlaceOrderEncoder().wrap(new UnsafeBuffer(block), 0), "").timeInForce(TimeInForce.IOC);
            random.ints(1 + i % 9, 0, block.length).forEach(at -> block[at] = (byte) random.nextInt());
            member.send(
                    block.length,
                    random.nextInt(SubscribeEncoder.TEMPLATE_ID, CancelAfterEncoder.TEMPLATE_ID + 1),
                    SCHEMA,
                    block);

            assertThat(member.answer()).doesNotStartWith("500").doesNotStartWith("429");
        }

        assertThat(place(member, order -> buy(order, "a"))).isEqualTo("429 too-many-requests");
        TestGateway.ApiKey same = new TestGateway.ApiKey(key.key(), Secret.ofText(key.secret()));
        expect(429, gateway.signed(same, "GET", "/v1/account", null));
    }

    @Test
    void aFloodOfHeartbeatsEndsTheConnection() throws Exception {
        BinaryMember member = loggedOn(logon -> {});

        assertThatThrownBy(() -> {
                    while (!Thread.interrupted()) {
                        member.send(8, HeartbeatEncoder.TEMPLATE_ID, SCHEMA, new byte[8]);
                    }
                })
                .isInstanceOf(IOException.class);

        assertThat(gateway.telemetry.scrape()).contains("binary_logouts_total{reason=\"flooding\"} 1");
    }
}
