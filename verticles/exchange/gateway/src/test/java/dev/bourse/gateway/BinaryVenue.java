package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static dev.bourse.gateway.TestGateway.order;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.client.ApiCredentials;
import dev.bourse.client.protocol.LogonEncoder;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.Side;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A gateway with a binary port, and a new member for each test. A tick is 0.05, and a lot is 0.1. */
@Timeout(120)
abstract class BinaryVenue {

    /** The clock stands still during a test, so a key has this many calls. */
    static final int BURST = 1_000;

    static TestGateway gateway;
    static String operator;
    private static String seller;
    static int sellerAccount;
    private static int users;

    private final List<BinaryMember> members = new ArrayList<>();
    String token;
    ApiCredentials key;

    @BeforeAll
    static void start() throws Exception {
        gateway = TestGateway.inMemory(Map.of("gateway.address-rate", "1000000"));
        operator = gateway.operator();
        gateway.openMarket(operator);
        seller = gateway.user(operator, "seller", "trader");
        sellerAccount = gateway.openAccount(operator, seller);
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
    }

    @BeforeEach
    void openAccount() {
        token = gateway.user(operator, "member" + users++, "trader");
        gateway.openAccount(operator, token);
        key = key(token, "read", "trade");
    }

    @AfterEach
    void disconnect() {
        CloseHelper.closeAll(members);
    }

    static PlaceOrderEncoder buy(PlaceOrderEncoder order, String id) {
        return order.symbol("ACMEUSD")
                .clientOrderId(id)
                .side(Side.BUY)
                .orderType(OrderType.LIMIT)
                .price(990)
                .quantity(10);
    }

    static String place(BinaryMember member, Consumer<PlaceOrderEncoder> order) throws IOException {
        member.client.place(order);
        return member.answer();
    }

    static void post(String path, JsonObject body) {
        assertThat(gateway.call("POST", path, operator, body).code()).isEmpty();
    }

    static void sellOneShareAt50() {
        expect(201, gateway.call("POST", "/v1/order", seller, order("sell", "50.00", "1")));
    }

    static ApiCredentials key(String token, String... scopes) {
        JsonObject body = JsonObject.of("label", "binary", "scopes", List.of(scopes));
        JsonObject created =
                expect(201, gateway.call("POST", "/v1/keys", token, body)).json();
        return new ApiCredentials(created.getString("key"), created.getString("secret"));
    }

    BinaryMember connect() throws IOException {
        members.add(new BinaryMember(gateway.binaryPort()));
        return members.getLast();
    }

    BinaryMember loggedOn(Consumer<LogonEncoder> fields) throws IOException {
        BinaryMember member = connect();
        member.client.logOn(logon -> fields.accept(key.sign(logon, gateway.clock.micros())));
        assertThat(member.answer()).isEqualTo("confirmed");
        return member;
    }

    BinaryMember subscribed(long after) throws IOException {
        BinaryMember member = loggedOn(logon -> {});
        member.client.subscribe(after);
        assertThat(member.answer()).isEqualTo("confirmed");
        return member;
    }
}
