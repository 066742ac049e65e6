package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.client.ApiCredentials;
import dev.bourse.client.BinaryClient;
import dev.bourse.client.BinaryListener;
import dev.bourse.client.protocol.BalanceChangedDecoder;
import dev.bourse.client.protocol.ConfirmedDecoder;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.OrderAcceptedDecoder;
import dev.bourse.client.protocol.OrderCancelledDecoder;
import dev.bourse.client.protocol.OrderExecutedDecoder;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.client.protocol.Side;
import dev.bourse.fix.TestVenue.Member;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.SessionID;

/** Order entry beside the query model, and in a separate process that has none. */
@Timeout(120)
class OrderEntryIT {
    private static final TestVenue VENUE = TestVenue.shared();
    private static final JsonObject NONE = new JsonObject();
    private static FixGroup separate;

    private final String symbol = VENUE.instrument();
    private final Member buyer = VENUE.trader();

    /** It keeps only four events, so that subscriptions have to fetch the earlier ones. */
    @BeforeAll
    static void startSeparateProcess() {
        separate = VENUE.startAnother(Map.of(
                "fix.binary-port",
                "0",
                "gateway.kept-events",
                "4",
                "gateway.caller-rate",
                "100000",
                "gateway.address-rate",
                "100000"));
    }

    @AfterAll
    static void stopSeparateProcess() {
        separate.stop().await();
    }

    @Test
    void binaryAndFixReportsArriveWhileTheQueryModelIsStalled() throws Exception {
        try (Session binary = new Session(VENUE.binaryPort(), BinaryClient.NEW_EVENTS);
                FixWire fix = new FixWire(VENUE.trader())) {
            fix.logOn(VENUE.port(), "");
            binary.buy("warm-up", 1);
            binary.events(1);

            try (var _ = VENUE.stallQueries()) {
                binary.buy("a", 10_000);
                fix.send("35=D|11=s|54=2|40=2|38=1|44=100|60=20260101-00:00:00|55=" + symbol)
                        .expect("150=0");

                fix.expect("11=s|150=F");
                assertThat(binary.events(2)).containsExactly("a accepted", "a executed");
            }
        }
    }

    @Test
    void aMemberMovesToAProcessThatNeverSawItsOrders() throws IOException {
        long resumeAfter;
        try (Session first = new Session(VENUE.binaryPort(), BinaryClient.NEW_EVENTS)) {
            first.buy("filled", 10_000);
            first.buy("open", 9_000);
            first.events(2);
            resumeAfter = first.client.sequence();
        }
        sellOne();

        try (Session second = new Session(separate.binaryPort(), resumeAfter)) {
            assertThat(second.buy("filled", 10_000)).isEqualTo("repeated");
            assertThat(second.await(second.client.replace(
                            order -> order.clientOrderId("open").price(10_000))))
                    .isEqualTo("confirmed");
            sellOne();

            assertThat(second.events(2)).containsExactly("filled executed", "open executed");
            assertThat(second.heldDollars)
                    .as("the balance continues from the loaded one")
                    .isZero();
        }
    }

    @Test
    void missedEventsOfSeveralPagesAndLiveOnesArriveOnceAndInOrder() throws IOException {
        List<String> expected = new ArrayList<>();
        try (Session trader = new Session(separate.binaryPort(), BinaryClient.NEW_EVENTS)) {
            quoteAndCancel(trader, 1_200, expected);
            try (Session late = new Session(separate.binaryPort(), 0)) {
                quoteAndCancel(trader, 300, expected);

                assertThat(late.events(expected.size())).isEqualTo(expected);
                assertThat(trader.events(expected.size())).isEqualTo(expected);
            }
        }
    }

    private void quoteAndCancel(Session trader, int orders, List<String> expected) throws IOException {
        for (int i = 1; i <= orders; i++) {
            String id = "q" + expected.size();
            trader.send(id, 1);
            long request = trader.client.cancel(order -> order.clientOrderId(id));
            Collections.addAll(expected, id + " accepted", id + " cancelled");
            if (i % 100 == 0) {
                trader.await(request);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restShowsAnOrderAsSoonAsItIsConfirmed(boolean otherProcess) throws IOException {
        try (Session binary = new Session(otherProcess ? separate.binaryPort() : VENUE.binaryPort(), 0)) {
            for (int placed = 1; placed <= 30; placed++) {
                binary.buy("o" + placed, 1);

                assertThat(VENUE.call(buyer.token(), "GET", "/v1/orders", NONE).getJsonArray("orders"))
                        .hasSize(placed);
            }
        }
    }

    @Test
    void restReplacesAnOrderAsSoonAsAnotherProcessHasConfirmedIt() throws IOException {
        try (Session binary = new Session(separate.binaryPort(), 0)) {
            for (int placed = 0; placed < 30; placed++) {
                binary.buy("o" + placed, 1);

                JsonObject replaced = VENUE.call(
                        buyer.token(), "PUT", "/v1/orders/client:o" + placed, JsonObject.of("quantity", "2"));

                assertThat(replaced.getString("quantity")).isEqualTo("2");
            }
        }
    }

    @Test
    void binaryReplacesOfAnOrderThatTheModelStillLacksTakeEffectInOrder() throws IOException {
        try (Session binary = new Session(separate.binaryPort(), 0)) {
            binary.buy("loads-the-member", 1);
            binary.send("a", 1);
            long first = binary.client.replace(order -> order.clientOrderId("a").quantity(2));
            long second =
                    binary.client.replace(order -> order.clientOrderId("a").quantity(3));

            assertThat(List.of(binary.await(first), binary.await(second))).containsOnly("confirmed");
            assertThat(VENUE.call(buyer.token(), "GET", "/v1/orders/client:a", NONE)
                            .getString("quantity"))
                    .isEqualTo("3");
        }
    }

    @ParameterizedTest
    @CsvSource({"35=F|11=c%1$s|41=%1$s|60=20260101-00:00:00, 150=4", "35=H|11=%s, 150=I|39=0"})
    void fixFindsAnOrderAsSoonAsAnotherProcessHasConfirmedIt(String request, String report) throws IOException {
        try (Session binary = new Session(VENUE.binaryPort(), 0);
                FixWire fix = new FixWire(buyer)) {
            fix.logOn(separate.port(), "");
            for (int placed = 0; placed < 30; placed++) {
                binary.buy("o" + placed, 1);

                fix.send(request.formatted("o" + placed) + "|54=1|55=" + symbol).expect(report);
            }
        }
    }

    @Test
    void aSeparateProcessFollowsListingsAndRevocations() throws IOException {
        try (Session binary = new Session(separate.binaryPort(), 0)) {
            String listed = VENUE.instrument();
            await().until(() -> binary.await(
                            binary.client.place(order -> buy(order, "", 1).symbol(listed)))
                    .equals("confirmed"));

            VENUE.call(buyer.token(), "DELETE", "/v1/keys/" + buyer.key(), NONE);

            assertThatThrownBy(() -> binary.events(2)).hasMessageStartingWith("KEY_ENDED");
        }
    }

    @Test
    void anAuditorsDropCopyHasOldOrdersAndNewAccounts() throws IOException {
        VENUE.call(buyer.token(), "POST", "/v1/order", order("buy").put("clientOrderId", "old"));
        try (FixWire copy = new FixWire(VENUE.auditor(), new SessionID("FIX.4.4", "AUDIT", "BOURSE-DROP"))) {
            copy.logOn(VENUE.port(), "");

            sellOne();

            copy.expect("150=0|54=2");
            assertThat(List.of(copy.expect("150=F"), copy.expect("150=F")))
                    .anyMatch(report -> report.contains("11=old"));
        }
    }

    @Test
    void theQueryEndpointRejectsUsers() {
        for (String token : List.of("", buyer.token(), "guess")) {
            assertThatThrownBy(() -> VENUE.call(token, "POST", "/internal/model", NONE))
                    .hasMessageFindingMatch("\"status\":40[14]");
        }
    }

    private void sellOne() {
        VENUE.call(VENUE.trader().token(), "POST", "/v1/order", order("sell"));
    }

    private JsonObject order(String side) {
        return JsonObject.of("symbol", symbol, "side", side, "orderType", "limit", "price", "100", "quantity", "1");
    }

    private PlaceOrderEncoder buy(PlaceOrderEncoder order, String id, long ticks) {
        return order.symbol(symbol)
                .clientOrderId(id)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .price(ticks)
                .quantity(1);
    }

    /** A binary session of the buyer, which has subscribed to events and balances. */
    private final class Session implements BinaryListener, AutoCloseable {
        private final List<String> events = new ArrayList<>();
        private final BinaryClient client;
        private String response = "";
        private long heldDollars = -1;

        Session(int port, long after) {
            // Another process needs a moment to start, and to learn of a new key and its account.
            client = Awaitility.await().until(() -> logOn(port), _ -> response.equals("confirmed"));
            Awaitility.await()
                    .until(() -> await(client.subscribe(after, 0, true)).equals("confirmed"));
        }

        private BinaryClient logOn(int port) throws IOException {
            BinaryClient attempt = new BinaryClient(new Socket(InetAddress.getLoopbackAddress(), port));
            ApiCredentials key = new ApiCredentials(buyer.key(), buyer.secret());
            attempt.await(
                    attempt.logOn(
                            logon -> key.sign(logon, Clock.SYSTEM.micros()).timeoutSeconds(300)),
                    this);
            if (!response.equals("confirmed")) {
                attempt.close();
            }
            return attempt;
        }

        long send(String id, long ticks) throws IOException {
            return client.place(order -> OrderEntryIT.this.buy(order, id, ticks));
        }

        String buy(String id, long ticks) throws IOException {
            return await(send(id, ticks));
        }

        String await(long request) throws IOException {
            client.await(request, this);
            return response;
        }

        List<String> events(int count) throws IOException {
            while (events.size() < count) {
                client.receive(this);
            }
            List<String> received = List.copyOf(events);
            events.clear();
            return received;
        }

        @Override
        public void onConfirmed(ConfirmedDecoder message) {
            response = message.repeated() == Flag.YES ? "repeated" : "confirmed";
        }

        @Override
        public void onRejected(RejectedDecoder message) {
            response = message.detail();
        }

        @Override
        public void onAccepted(OrderAcceptedDecoder message) {
            events.add(message.order().clientOrderId() + " accepted");
        }

        @Override
        public void onExecuted(OrderExecutedDecoder message) {
            events.add(message.order().clientOrderId() + " executed");
        }

        @Override
        public void onCancelled(OrderCancelledDecoder message) {
            events.add(message.order().clientOrderId() + " cancelled");
        }

        @Override
        public void onBalanceChanged(BalanceChangedDecoder message) {
            heldDollars = message.asset().equals("USD") ? message.held() : heldDollars;
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }
}
