package dev.bourse.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.client.ApiCredentials;
import dev.bourse.client.BinaryClient;
import dev.bourse.client.BinaryListener;
import dev.bourse.client.protocol.ConfirmedDecoder;
import dev.bourse.client.protocol.PlaceOrderEncoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.fix.TestVenue.Member;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.field.ExecType;

/**
 * Sends every field of an order through every protocol, and reads it back from the order that the exchange has
 * accepted. A new {@link OrderField} fails here until {@link #EXAMPLES} has it.
 */
class EveryProtocolIT {
    /**
     * Each order as the fields of the REST API and as those of FIX. The last price is 100.00, and so is the best ask.
     */
    private static final List<Example> EXAMPLES = List.of(
            new Example(
                    "side=buy orderType=limit timeInForce=gtc price=98.00 quantity=10 displayQuantity=2 postOnly=true",
                    "54=1|40=2|59=1|44=98|38=10|111=2|18=6"),
            new Example(
                    "side=sell orderType=limit timeInForce=gtd price=103.00 quantity=1 expireTime=4070908800000000",
                    "54=2|40=2|59=6|44=103|38=1|126=20990101-00:00:00"),
            new Example(
                    "side=buy orderType=limit timeInForce=ioc price=100.00 quantity=5 minimumQuantity=3"
                            + " selfTradePrevention=cancel-both",
                    "54=1|40=2|59=3|44=100|38=5|110=3|8028=3"),
            new Example(
                    "side=buy orderType=market timeInForce=fok quantity=1 funds=500.00"
                            + " selfTradePrevention=cancel-incoming",
                    "54=1|40=1|59=4|38=1|8027=500|8028=1"),
            new Example(
                    "side=buy orderType=limit timeInForce=fok-budget quantity=2 funds=300.00",
                    "54=1|40=2|59=4|38=2|8027=300"),
            new Example(
                    "side=buy orderType=limit timeInForce=opg price=150.00 quantity=1", "54=1|40=2|59=2|44=150|38=1"),
            new Example("side=buy orderType=market timeInForce=cls quantity=1", "54=1|40=1|59=7|38=1"),
            new Example(
                    "side=sell orderType=limit timeInForce=gfa price=50.00 quantity=1",
                    "54=2|40=2|44=50|38=1|386=1|336=1|625=8"),
            new Example(
                    "side=sell orderType=limit timeInForce=gtc price=105.00 quantity=1 sellShort=true"
                            + " takeProfitPrice=101.00 stopLossPrice=107.00 stopLossLimitPrice=108.00",
                    "54=5|40=2|59=1|44=105|38=1|8022=101|8023=107|8024=108"),
            new Example(
                    "side=buy orderType=limit timeInForce=day price=98.00 amount=1000.00", "54=1|40=2|44=98|152=1000"),
            new Example(
                    "side=sell orderType=oco timeInForce=gtc price=104.00 quantity=1 stopPrice=97.00"
                            + " stopLimitPrice=96.00",
                    "54=2|40=2|59=1|44=104|38=1|8020=Y|99=97|8021=96"),
            new Example(
                    "side=sell orderType=stop timeInForce=ioc quantity=1 stopPrice=98.00 trailingDistance=3.00"
                            + " reduceOnly=true",
                    "54=2|40=3|59=3|38=1|99=98|211=3|8067=Y"),
            new Example(
                    "side=sell orderType=stop timeInForce=ioc stopPrice=95.00 closePosition=true",
                    "54=2|40=3|59=3|99=95|8068=Y"),
            new Example(
                    "side=sell orderType=stop-limit timeInForce=gtc price=97.00 quantity=1 stopPrice=98.00"
                            + " trailingBps=300 triggerAtOnce=true selfTradeScope=firm",
                    "54=2|40=4|59=1|44=97|38=1|99=98|211=300|836=1|8065=Y|8066=F"),
            new Example(
                    "side=buy orderType=limit timeInForce=gtc price=99.00 quantity=1 takeProfitPrice=102.00"
                            + " stopLossPrice=97.00 stopLossLimitPrice=96.00",
                    "54=1|40=2|59=1|44=99|38=1|8022=102|8023=97|8024=96"));

    /** What an order has besides its {@link OrderField}s. */
    private static final List<String> ADDRESS = List.of("symbol", "clientOrderId", "account");

    private static final TestVenue VENUE = TestVenue.shared();
    private static final String SYMBOL = VENUE.instrument();

    private record Example(String fields, String fix) {
        Map<String, String> values() {
            return Stream.of(fields.split(" ", -1))
                    .map(field -> field.split("=", 2))
                    .collect(Collectors.toMap(field -> field[0], field -> field[1]));
        }

        JsonObject json() {
            JsonObject json = JsonObject.of("symbol", SYMBOL);
            values().forEach((name, text) -> json.put(
                    name,
                    switch (field(name).unit()) {
                        case FLAG -> Boolean.valueOf(text);
                        case TIME, NUMBER -> Long.valueOf(text);
                        default -> text;
                    }));
            return json;
        }
    }

    enum Protocol {
        REST,
        REST_BATCH,
        WEB_SOCKET,
        FIX,
        BINARY,
        BINARY_BATCH
    }

    @BeforeAll
    static void tradeAt100() {
        Member seller = VENUE.trader();
        post(seller, new Example("side=sell orderType=limit price=100.00 quantity=1000", ""));
        post(VENUE.trader(), new Example("side=buy orderType=market quantity=1", ""));
    }

    @Test
    void theExamplesHaveEveryFieldAndEveryChoice() {
        List<String> sent = EXAMPLES.stream()
                .flatMap(example -> Stream.of(example.fields().split(" ", -1)))
                .toList();

        for (OrderField field : OrderField.OF_CLIENTS) {
            assertThat(sent)
                    .as("EXAMPLES needs an order with " + field.wireName())
                    .anyMatch(each -> each.startsWith(field.wireName() + "="));
            field.choices().stream()
                    .skip(1)
                    .forEach(choice -> assertThat(sent).contains(field.wireName() + "=" + Fields.wireName(choice)));
        }
    }

    @Test
    void noContractOffersAFieldThatTheOrderLacks() {
        List<String> fields = Stream.concat(OrderField.OF_CLIENTS.stream().map(OrderField::wireName), ADDRESS.stream())
                .toList();
        JsonObject schemas = VENUE.call("", "GET", "/openapi.json", new JsonObject())
                .getJsonObject("components")
                .getJsonObject("schemas");

        assertThat(schemas.getJsonObject("NewOrder").getJsonObject("properties").fieldNames())
                .containsExactlyInAnyOrderElementsOf(fields);
        for (String answer : List.of("Order", "AccountEvent")) {
            assertThat(schemas.getJsonObject(answer).getJsonObject("properties").fieldNames())
                    .as(answer)
                    .containsAll(fields);
        }
        assertThat(Stream.of(PlaceOrderEncoder.class.getMethods())
                        .map(Method::getName)
                        .filter(name -> name.endsWith("EncodingOffset"))
                        .map(name -> name.replace("EncodingOffset", "")))
                .filteredOn(
                        name -> !List.of("requestId", "dryRun", "tickDivisor").contains(name))
                .containsExactlyInAnyOrderElementsOf(fields);
    }

    @ParameterizedTest
    @EnumSource
    void theExchangeGetsExactlyTheFieldsThatWereSent(Protocol protocol) throws Exception {
        Member trader = traderOfFirm(protocol.name());

        switch (protocol) {
            case REST -> EXAMPLES.forEach(example -> post(trader, example));
            case REST_BATCH -> postBatch(trader);
            case WEB_SOCKET -> sendOverWebSocket(trader);
            case FIX -> sendOverFix(trader);
            case BINARY -> sendBinary(trader, false);
            case BINARY_BATCH -> sendBinary(trader, true);
        }

        JsonArray orders = VENUE.call(trader.token(), "GET", "/v1/orders?status=all", new JsonObject())
                .getJsonArray("orders");
        assertThat(orders.stream().map(order -> fieldsOf((JsonObject) order)))
                .containsExactlyElementsOf(
                        EXAMPLES.stream().map(Example::values).toList());
    }

    @Test
    void fixAndTheBinaryGatewayShareTheLimitOfAKey() throws IOException {
        Member owner = VENUE.trader();
        JsonObject key = VENUE.call(
                owner.token(), "POST", "/v1/keys", JsonObject.of("limits", JsonObject.of("maxDayValue", "1000")));
        Member thief = new Member(owner.user(), "", key.getString("key"), key.getString("secret"), owner.account());
        String order = "|55=" + SYMBOL + "|60=20260101-00:00:00|54=1|40=2|59=1|44=95|38=";

        try (FixWire fix = new FixWire(thief)) {
            fix.logOn(VENUE.port(), "");
            fix.send("35=D|11=a" + order + 11);
            assertThat(fix.read()).contains("150=8", "key-max-day-value");
            fix.send("35=D|11=b" + order + 9);
            FixText.assertHas(fix.read(), "11=b|150=0");
            fix.send("35=G|11=c|41=b" + order + 11);
            assertThat(fix.read()).contains("35=9", "key-max-day-value");
            fix.send("35=G|11=d|41=b" + order + 10);
            FixText.assertHas(fix.read(), "11=d|150=5");
        }

        for (boolean asBatch : List.of(false, true)) {
            assertThatThrownBy(() -> sendBinary(thief, asBatch)).hasMessageEndingWith("expected at most 50.00");
        }
    }

    /** Only an account of a firm can use every field. */
    private static Member traderOfFirm(String name) {
        int firm = VENUE.operate("PUT", "/v1/firms", JsonObject.of("name", name, "maxAccounts", 1))
                .getInteger("firm");
        Member admin = VENUE.memberOf(firm, "admin");
        VENUE.call(
                admin.token(),
                "POST",
                "/v1/firms/" + firm + "/accounts",
                JsonObject.of("accounts", JsonArray.of(JsonObject.of("name", "Desk"))));
        VENUE.fund(firm + 1);
        VENUE.operate(
                "PUT",
                "/v1/accounts/" + (firm + 1) + "/creditLimit",
                JsonObject.of("asset", "USD", "creditLimit", "1000"));
        return VENUE.traderOf(firm, firm + 1);
    }

    /** The fields of an order, without flags that are false, and without what the exchange has derived. */
    private static Map<String, String> fieldsOf(JsonObject order) {
        return OrderField.OF_CLIENTS.stream()
                .map(OrderField::wireName)
                .filter(name -> !order.getValue(name, false).equals(false))
                .filter(name -> !(name.equals("quantity") && order.containsKey("amount")))
                .filter(name -> !(name.matches("quantity|reduceOnly") && order.containsKey("closePosition")))
                .collect(Collectors.toMap(
                        name -> name, name -> order.getValue(name).toString()));
    }

    private static void post(Member trader, Example example) {
        VENUE.call(trader.token(), "POST", "/v1/order", example.json());
    }

    private static void postBatch(Member trader) {
        List<JsonObject> commands = EXAMPLES.stream()
                .map(example -> JsonObject.of("place", example.json()))
                .toList();
        VENUE.call(trader.token(), "POST", "/v1/orders/batch", JsonObject.of("commands", new JsonArray(commands)));
    }

    private static void sendOverWebSocket(Member trader) throws InterruptedException {
        Vertx vertx = Vertx.vertx();
        try {
            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            WebSocketClient client = vertx.createWebSocketClient();
            WebSocket socket = client.connect(VENUE.gatewayPort(), "127.0.0.1", GatewayApi.SOCKETS)
                    .await();
            socket.textMessageHandler(text -> {
                if (!new JsonObject(text).getString("type").equals("heartbeat")) {
                    received.add(text);
                }
            });
            List<JsonObject> messages =
                    new ArrayList<>(List.of(JsonObject.of("type", "login", "token", trader.token())));
            EXAMPLES.forEach(example ->
                    messages.add(JsonObject.of("type", "call", "call", "placeOrder", "body", example.json())));
            for (JsonObject message : messages) {
                socket.writeTextMessage(message.encode());
                assertThat(received.poll(FixWire.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .contains("\"status\":20");
            }
            client.close().await();
        } finally {
            vertx.close().await();
        }
    }

    private static void sendOverFix(Member trader) throws IOException {
        try (FixWire fix = new FixWire(trader)) {
            fix.logOn(VENUE.port(), "");
            for (int id = 0; id < EXAMPLES.size(); id++) {
                fix.send("35=D|11=" + id + "|55=" + SYMBOL + "|60=20260101-00:00:00|"
                        + EXAMPLES.get(id).fix());
                String report = fix.read();
                while (FixFrames.field(report, ExecType.FIELD).equals("F")) {
                    report = fix.read();
                }
                FixText.assertHas(
                        report, "11=" + id + "|150=0|" + EXAMPLES.get(id).fix().substring(0, "54=1".length()));
            }
        }
    }

    private static void sendBinary(Member trader, boolean asBatch) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), VENUE.binaryPort());
        socket.setSoTimeout((int) FixWire.PATIENCE.toMillis());
        try (BinaryClient client = new BinaryClient(socket)) {
            List<Long> unanswered = new ArrayList<>();
            unanswered.add(client.logOn(
                    logon -> new ApiCredentials(trader.key(), trader.secret()).sign(logon, Clock.SYSTEM.micros())));
            if (asBatch) {
                client.batch(EXAMPLES.size());
            }
            for (Example example : EXAMPLES) {
                unanswered.add(client.place(
                        order -> example.values().forEach((name, text) -> set(order.symbol(SYMBOL), name, text))));
            }
            BinaryListener answers = new BinaryListener() {
                @Override
                public void onConfirmed(ConfirmedDecoder message) {
                    unanswered.remove(Long.valueOf(message.requestId()));
                }

                @Override
                public void onRejected(RejectedDecoder message) {
                    throw new AssertionError(message.field() + ": " + message.detail());
                }
            };
            while (!unanswered.isEmpty()) {
                client.receive(answers);
            }
        }
    }

    /**
     * The binary protocol has the names of REST. It counts ticks, lots and cents, which are the digits of the examples.
     */
    private static void set(PlaceOrderEncoder order, String name, String text) {
        Method setter = Stream.of(PlaceOrderEncoder.class.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 1)
                .findAny()
                .orElseThrow(() -> new AssertionError("binary.xml lacks " + name));
        Class<?> type = setter.getParameterTypes()[0];
        try {
            if (type.isEnum()) {
                String constant = text.equals("true")
                        ? "YES"
                        : text.toUpperCase(Locale.ROOT).replace('-', '_');
                setter.invoke(order, type.getField(constant).get(null));
            } else if (type == int.class) {
                setter.invoke(order, Integer.parseInt(text));
            } else {
                setter.invoke(order, Long.parseLong(text.replace(".", "")));
            }
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("binary.xml lacks " + name + "=" + text, missing);
        }
    }

    private static OrderField field(String name) {
        return OrderField.OF_CLIENTS.stream()
                .filter(field -> field.wireName().equals(name))
                .findAny()
                .orElseThrow();
    }
}
