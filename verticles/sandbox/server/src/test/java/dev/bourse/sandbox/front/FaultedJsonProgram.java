package dev.bourse.sandbox.front;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.identity.Signatures;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.fault.TranscriptEntry;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A program with two WebSockets, which sends its requests by REST or on one of them. */
abstract class FaultedJsonProgram extends FaultedProgram {
    final boolean byRest;
    private final HttpClient http;
    private final WebSocketClient connector;
    private final Map<String, WebSocket> sockets = new ConcurrentHashMap<>();
    private final Map<String, Promise<String>> unanswered = new ConcurrentHashMap<>();

    FaultedJsonProgram(Vertx vertx, Sandbox sandbox, SandboxTrader trader, boolean byRest) {
        super(sandbox, trader);
        this.byRest = byRest;
        http = vertx.createHttpClient();
        connector = vertx.createWebSocketClient();
    }

    int socketPort() {
        return sandbox.front().port(trader.name());
    }

    final void write(String path, JsonObject message) {
        Objects.requireNonNull(sockets.get(path)).writeTextMessage(message.encode());
    }

    /** False if the WebSocket was open already. */
    final boolean open(String path) {
        if (sockets.containsKey(path)) {
            return false;
        }
        WebSocket socket = await(connector.connect(socketPort(), Backends.HOST, path));
        sockets.put(path, socket);
        socket.exceptionHandler(reset -> {})
                .binaryMessageHandler(json -> receive(json.toString()))
                .textMessageHandler(text -> {
                    receive(text);
                    Optional.ofNullable(unanswered.remove(new JsonObject(text).getString("id", "")))
                            .ifPresent(call -> call.tryComplete(text));
                })
                .closeHandler(closed -> {
                    sockets.remove(path);
                    if (sockets.isEmpty() || !path.matches("/ws|.*marketdata.*")) {
                        unanswered.values().forEach(call -> call.tryComplete(BROKEN));
                    }
                    receive(BROKEN + " with " + socket.closeStatusCode());
                });
        return true;
    }

    final Future<String> send(String path, JsonObject message) {
        String id = nonce();
        Promise<String> answer = Promise.promise();
        unanswered.put(id, answer);
        write(path, message.put("id", id));
        return answer.future();
    }

    final Future<String> rest(String method, String target, Map<String, String> headers, String body) {
        RequestOptions options = new RequestOptions()
                .setAbsoluteURI(sandbox.url(trader) + target)
                .setMethod(HttpMethod.valueOf(method));
        headers.forEach(options::putHeader);
        return http.request(options)
                .compose(request -> {
                    Future<String> answer = request.response()
                            .compose(response -> response.body()
                                    .map(text -> "\"status\":" + response.statusCode() + " " + text
                                            + (response.getHeader("Retry-After") == null ? "" : " retryAfter")));
                    request.exceptionHandler(broken -> {}).end(body);
                    return answer;
                })
                .otherwise(BROKEN);
    }

    private static String nonce() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException impossible) {
            throw new AssertionError(impossible);
        }
    }

    static final class OfBinance extends FaultedJsonProgram {
        private static final String API = "/ws-api/v3";

        /** Differs each time, because the API takes a signature once. */
        private int window = 60_000;

        long clockOffsetMillis;

        OfBinance(Vertx vertx, Sandbox sandbox, SandboxTrader trader, boolean byRest) {
            super(vertx, sandbox, trader, byRest);
        }

        @Override
        void connect() {
            if (open(API)) {
                assertThat(await(onSocket("userDataStream.subscribe.signature", new JsonObject())))
                        .contains("subscriptionId");
            }
            if (open("/ws")) {
                await(send("/ws", JsonObject.of("method", "SUBSCRIBE", "params", List.of("aero01@depth@100ms"))));
            }
        }

        @Override
        Future<String> buy(String id, String price) {
            return call("POST", "order", "order.place", order(price).put("newClientOrderId", id));
        }

        @Override
        Future<String> cancel(String id) {
            return call("DELETE", "order", "order.cancel", JsonObject.of("origClientOrderId", id));
        }

        @Override
        Future<String> replace(String id, String price) {
            return call(
                    "POST",
                    "order/cancelReplace",
                    "order.cancelReplace",
                    order(price).put("cancelOrigClientOrderId", id).put("cancelReplaceMode", "STOP_ON_FAILURE"));
        }

        @Override
        Future<String> query(String id) {
            return call("GET", "order", "order.status", JsonObject.of("origClientOrderId", id));
        }

        @Override
        Future<String> openOrders() {
            return call("GET", "openOrders", "openOrders.status", new JsonObject());
        }

        private static JsonObject order(String price) {
            return JsonObject.of(
                    "side", "BUY", "type", "LIMIT", "timeInForce", "GTC", "quantity", "20", "price", price);
        }

        private Future<String> call(String verb, String path, String method, JsonObject fields) {
            fields.put("symbol", SYMBOL);
            if (!byRest) {
                return onSocket(method, fields);
            }
            String query = stamped(fields);
            return rest(
                    verb,
                    "/api/v3/" + path + "?" + query + "&signature=" + sign(query),
                    Map.of("X-MBX-APIKEY", trader.key()),
                    "");
        }

        private Future<String> onSocket(String method, JsonObject fields) {
            String signature = sign(stamped(fields.put("apiKey", trader.key())));
            return send(API, JsonObject.of("method", method, "params", fields.put("signature", signature)));
        }

        private String stamped(JsonObject fields) {
            fields.put("timestamp", Clock.SYSTEM.millis() + clockOffsetMillis).put("recvWindow", window--);
            return new TreeMap<>(fields.getMap())
                    .entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
        }

        private String sign(String text) {
            return HexFormat.of().formatHex(hmac(trader.secret().getBytes(StandardCharsets.UTF_8), text));
        }
    }

    /** Its stream is at the main address, so that only the key of its login says whose faults it gets. */
    static final class OfAlpaca extends FaultedJsonProgram {
        private static final String STREAM = "/alpaca/stream";

        OfAlpaca(Vertx vertx, Sandbox sandbox, SandboxTrader trader) {
            super(vertx, sandbox, trader, /* byRest= */ true);
        }

        @Override
        int socketPort() {
            return sandbox.front().port();
        }

        @Override
        void connect() {
            int before = received("listening").size();
            if (open(STREAM)) {
                write(STREAM, JsonObject.of("action", "auth", "key", trader.key(), "secret", trader.secret()));
                write(STREAM, JsonObject.of("action", "listen", "data", Map.of("streams", List.of("trade_updates"))));
                awaitReceived(before + 1, "listening");
            }
        }

        @Override
        Future<String> buy(String id, String price) {
            JsonObject order = JsonObject.of("symbol", SYMBOL, "side", "buy", "type", "limit", "time_in_force", "gtc");
            return call(
                    "POST",
                    "",
                    order.put("qty", "20")
                            .put("limit_price", price)
                            .put("client_order_id", id)
                            .encode());
        }

        @Override
        Future<String> cancel(String id) {
            return call("DELETE", "/" + orderId(id), "");
        }

        @Override
        Future<String> replace(String id, String price) {
            return call(
                    "PATCH",
                    "/" + orderId(id),
                    JsonObject.of("limit_price", price).encode());
        }

        @Override
        Future<String> query(String id) {
            return call("GET", ":by_client_order_id?client_order_id=" + id, "");
        }

        @Override
        Future<String> openOrders() {
            return call("GET", "", "");
        }

        /** Read from the transcript, since a query would meet the faults. It is an unknown one if there is no order. */
        private String orderId(String clientOrderId) {
            List<TranscriptEntry> entries =
                    await(sandbox.front().transcript(trader.name())).entries();
            return entries.stream()
                    .flatMap(entry -> entry instanceof TranscriptEntry.Requested order
                                    && order.request().clientOrderId().equals(clientOrderId)
                            ? entries.stream()
                                    .flatMap(later -> later instanceof TranscriptEntry.Answered answer
                                                    && answer.call() == order.call()
                                            ? Stream.of(answer.answer().orderId())
                                            : Stream.empty())
                            : Stream.empty())
                    .findFirst()
                    .orElse(clientOrderId);
        }

        private Future<String> call(String verb, String rest, String body) {
            Map<String, String> key = Map.of("APCA-API-KEY-ID", trader.key(), "APCA-API-SECRET-KEY", trader.secret());
            return rest(verb, "/alpaca/v2/orders" + rest, key, body);
        }
    }

    static final class OfBourse extends FaultedJsonProgram {
        private static final String API = "/v1/stream";
        private static final String MARKET = "/v1/marketdata/stream";

        OfBourse(Vertx vertx, Sandbox sandbox, SandboxTrader trader, boolean byRest) {
            super(vertx, sandbox, trader, byRest);
        }

        @Override
        void connect() {
            if (open(API)) {
                assertThat(await(logIn())).contains("\"answer\"");
                await(send(API, JsonObject.of("type", "subscribe")));
            }
            if (open(MARKET)) {
                await(send(MARKET, JsonObject.of("type", "subscribe", "channel", "book", "symbol", SYMBOL)));
                awaitReceived(1, "\"type\":\"book\"");
            }
        }

        Future<String> logIn() {
            JsonObject message = JsonObject.of("type", "login");
            signed("GET", API, "").forEach(message::put);
            return send(API, message);
        }

        @Override
        Future<String> buy(String id, String price) {
            return call(
                    "POST",
                    "placeOrder",
                    "",
                    JsonObject.of(
                            "symbol",
                            SYMBOL,
                            "side",
                            "buy",
                            "orderType",
                            "limit",
                            "quantity",
                            "20",
                            "price",
                            price,
                            "clientOrderId",
                            id));
        }

        @Override
        Future<String> cancel(String id) {
            return call("DELETE", "cancelOrder", id, new JsonObject());
        }

        @Override
        Future<String> replace(String id, String price) {
            return call("PUT", "replaceOrder", id, JsonObject.of("price", price));
        }

        @Override
        Future<String> query(String id) {
            return call("GET", "order", id, new JsonObject());
        }

        @Override
        Future<String> openOrders() {
            return call("GET", "orders", "", new JsonObject());
        }

        private Future<String> call(String verb, String name, String id, JsonObject body) {
            if (!byRest) {
                JsonObject message = JsonObject.of(
                        "type",
                        "call",
                        "call",
                        name,
                        "parameters",
                        id.isEmpty() ? Map.of() : Map.of("id", "client:" + id));
                return send(API, body.isEmpty() ? message : message.put("body", body));
            }
            String target =
                    id.isEmpty() ? (verb.equals("GET") ? "/v1/orders" : "/v1/order") : "/v1/orders/client%3A" + id;
            String text = body.isEmpty() ? "" : body.encode();
            Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
            signed(verb, target, text).forEach((field, value) -> headers.put("Bourse-" + field, value));
            return rest(verb, target, headers, text);
        }

        private Map<String, String> signed(String verb, String target, String body) {
            String time = String.valueOf(Clock.SYSTEM.micros());
            String nonce = nonce();
            byte[] signature = hmac(
                    Base64.getUrlDecoder().decode(trader.secret()),
                    Signatures.text(verb, target, time, nonce, body.getBytes(StandardCharsets.UTF_8)));
            return Map.of(
                    "key",
                    trader.key(),
                    "timestamp",
                    time,
                    "nonce",
                    nonce,
                    "signature",
                    Base64.getUrlEncoder().withoutPadding().encodeToString(signature));
        }
    }
}
