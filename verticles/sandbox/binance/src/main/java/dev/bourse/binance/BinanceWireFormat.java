package dev.bourse.binance;

import static dev.bourse.dialect.WireFormat.number;
import static dev.bourse.dialect.WireFormat.object;
import static dev.bourse.dialect.WireFormat.text;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.server.ListenKeys;
import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.time.Clock;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The messages and errors of Binance's spot API. */
final class BinanceWireFormat implements WireFormat {
    private static final ClientProtocol REST = ClientProtocol.rest(BinanceDialect.NAME);
    private static final ClientProtocol SOCKET =
            ClientProtocol.socket(BinanceDialect.NAME, ClientProtocol.Reports.UNNUMBERED);
    private static final ClientProtocol MARKET_STREAM = ClientProtocol.marketStream(BinanceDialect.NAME);
    private static final String API_PATH = "/ws-api";
    private static final Pattern PATHS = Pattern.compile("/([a-z]?api|futures|ws|stream|ws-api)(/.*)?");

    /** For each action: the HTTP methods, the REST paths, and the methods of the WebSocket API. */
    private static final Map<Action, Pattern> ACTIONS = Map.of(
            Action.ORDER, calls("POST", "order|order/oco|orderList/\\w+", "order\\.place|orderList\\.place.*"),
            Action.CANCEL,
                    calls("DELETE", "order|orderList|openOrders", "order(List)?\\.cancel|openOrders\\.cancelAll"),
            Action.REPLACE, calls("POST|PUT", "order/(cancelReplace|amend/.*)", "order\\.(cancelReplace|amend\\..*)"),
            Action.QUERY,
                    calls(
                            "GET",
                            "account|myTrades|order(List)?|(open|all)Order(s|List)",
                            "(account|order.*|openOrder.*)\\.status|allOrder.*|myTrades"),
            Action.MARKET_QUERY,
                    calls(
                            "GET",
                            "depth|trades|(agg|historical)Trades|klines|uiKlines|avgPrice|ticker.*",
                            "depth|trades\\..*|klines|uiKlines|avgPrice|ticker.*"),
            Action.TIME, calls("GET", "time", "time"));

    private static final Set<String> CREDENTIALS = Set.of("apiKey", "timestamp", "recvWindow", "signature");

    private static final Set<String> USER_EVENTS =
            Set.of("executionReport", "listStatus", "outboundAccountPosition", "balanceUpdate", "listenKeyExpired");

    /** A timestamp can have milliseconds or microseconds. */
    private static final long MIN_MICROS = 100_000_000_000_000L;

    /** The client order id that the API shows for an order without one. */
    private static final Pattern GENERATED_ID = Pattern.compile("bourse-(\\d+)");

    private final Clock clock;

    BinanceWireFormat(Clock clock) {
        this.clock = clock;
    }

    private static Pattern calls(String verbs, String paths, String methods) {
        return Pattern.compile("(%s) /api/v3/(%s)|(v3/)?(%s)".formatted(verbs, paths, methods));
    }

    @Override
    public boolean serves(String path) {
        return PATHS.matcher(path).matches();
    }

    @Override
    public ClientProtocol rest() {
        return REST;
    }

    @Override
    public ClientProtocol socket(String path, @Nullable String query) {
        return path.startsWith(API_PATH) || !streamKey(path + "?" + query).isEmpty() ? SOCKET : MARKET_STREAM;
    }

    @Override
    public String key(MultiMap headers) {
        return Objects.toString(headers.get("X-MBX-APIKEY"), "");
    }

    @Override
    public ParsedRequest restRequest(HttpServerRequest request, Buffer body) {
        JsonObject fields = WireFormat.form(body.toString()).mergeIn(WireFormat.form(request.query()));
        return request(request.method() + " " + request.path(), fields, key(request.headers()));
    }

    @Override
    public Optional<ParsedRequest> socketRequest(JsonObject message) {
        JsonObject fields = object(message, "params");
        return Optional.of(text(message, "method"))
                .filter(method -> !method.isEmpty())
                .map(method -> request(method, fields, text(fields, "apiKey")));
    }

    private static ParsedRequest request(String name, JsonObject fields, String key) {
        Action action = ACTIONS.entrySet().stream()
                .filter(calls -> calls.getValue().matcher(name).matches())
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(Action.OTHER);
        String original = action == Action.ORDER
                ? ""
                : text(fields, "origClientOrderId", "cancelOrigClientOrderId", "listClientOrderId");
        Matcher generated = GENERATED_ID.matcher(original);
        boolean places = action == Action.ORDER || action == Action.REPLACE;
        ClientRequest request = new ClientRequest(
                action,
                name,
                text(fields, "symbol"),
                text(fields, "side"),
                text(fields, "quantity", "newQty"),
                text(fields, "price"),
                places ? text(fields, "newClientOrderId", "listClientOrderId") : "",
                generated.matches() ? firstLeg(generated.group(1)) : named(fields),
                original);
        Map<String, Object> asked = new TreeMap<>(fields.getMap());
        asked.keySet().removeAll(CREDENTIALS);
        long timestamp = number(text(fields, "timestamp"));
        return new ParsedRequest(request, key, timestamp < MIN_MICROS ? timestamp : timestamp / 1_000, name + asked);
    }

    private static String named(JsonObject fields) {
        long list = number(text(fields, "orderListId"));
        return list > 0 ? String.valueOf(2 * list) : firstLeg(text(fields, "orderId", "cancelOrderId"));
    }

    /**
     * A list is one order in the core. The id of its first leg is twice the list's id, and that of its stop leg is one
     * higher.
     */
    private static String firstLeg(String orderId) {
        return number(orderId) % 2 == 0 ? orderId : String.valueOf(number(orderId) - 1);
    }

    @Override
    public String orderId(JsonObject result) {
        // A replace whose cancel has failed can still have placed its order.
        for (String part : List.of("data", "newOrderResponse", "amendedOrder")) {
            if (result.containsKey(part)) {
                return orderId(object(result, part));
            }
        }
        return named(result);
    }

    @Override
    public Optional<VenueAnswer> socketAnswer(JsonObject message) {
        if (message.containsKey("result")) {
            return Optional.of(answer(200, Json.encode(message.getValue("result"))));
        }
        return message.containsKey("id")
                ? Optional.of(
                        answer(message.getInteger("status", 400), Json.encode(message.getValue("error", message))))
                : Optional.empty();
    }

    @Override
    public Optional<String> unsupported(String call, JsonObject error) {
        return Optional.of(text(error, BinanceError.LACKING))
                .filter(what -> !what.isEmpty())
                .map(what -> call.endsWith(what) || what.startsWith(call) ? what : call + " with " + what);
    }

    @Override
    public Optional<String> sessionKey(JsonObject answer) {
        JsonObject result = object(answer, "result");
        return result.containsKey("authorizedSince") ? Optional.of(text(result, "apiKey")) : Optional.empty();
    }

    @Override
    public Optional<String> issuedKey(VenueAnswer answer) {
        return Optional.of(answer.text())
                .filter(text -> text.startsWith("{\"listenKey\""))
                .map(text -> text(WireFormat.parse(text), "listenKey"));
    }

    @Override
    public String streamKey(String uri) {
        Matcher key = ListenKeys.FORM.matcher(uri);
        return key.find() ? key.group() : "";
    }

    @Override
    public String resultField() {
        return "result";
    }

    @Override
    public StreamMessage pushed(ClientProtocol protocol, JsonObject message, String text) {
        boolean ofApi = message.containsKey("event");
        JsonObject event =
                ofApi ? object(message, "event") : message.containsKey("stream") ? object(message, "data") : message;
        // One connection can have both market streams and a listen key.
        if (!ofApi && !USER_EVENTS.contains(text(event, "e"))) {
            return StreamMessage.ofMarket(text, text(event, "e").equals("depthUpdate"));
        }
        if (!text(event, "e").equals("executionReport")) {
            return StreamMessage.other(text);
        }
        boolean fill = text(event, "x").equals("TRADE");
        String clientOrderId = text(event, text(event, "C").isEmpty() ? "c" : "C");
        return StreamMessage.ofOrder(
                text,
                new StreamReport(
                        text(event, "x"),
                        firstLeg(text(event, "i")),
                        clientOrderId,
                        fill ? text(event, "l") : "",
                        fill ? text(event, "L") : ""));
    }

    @Override
    public ErrorAnswer restError(VenueError error) {
        return switch (error) {
            case TIMEOUT ->
                error(
                        504,
                        -1007,
                        "Timeout waiting for response from backend server."
                                + " Send status unknown; execution status unknown.");
            // Not -1008, which ccxt treats as a temporary error only at Binance's own addresses.
            case TRY_AGAIN, UNAVAILABLE ->
                error(503, -1001, "Internal error; unable to process your request. Please try again.");
            case RATE_LIMIT -> error(429, -1003, "Too many requests queued.");
            case TIMESTAMP_AHEAD ->
                error(400, -1021, "Timestamp for this request was 1000ms ahead of the server's time.");
            case UNKNOWN_ORDER -> error(400, -2013, "Order does not exist.");
        };
    }

    private static ErrorAnswer error(int status, int code, String message) {
        return new ErrorAnswer(status, "application/json", JsonObject.of("code", code, "msg", message));
    }

    @Override
    public JsonObject socketError(@Nullable Object id, VenueError error, Duration retryAfter) {
        ErrorAnswer answer = restError(error);
        if (error == VenueError.RATE_LIMIT) {
            long now = clock.millis();
            answer.body()
                    .put(
                            "data",
                            JsonObject.of(
                                    "serverTime",
                                    now,
                                    "retryAfter",
                                    now + 1_000 * WireFormat.wholeSeconds(retryAfter)));
        }
        return JsonObject.of("id", id, "status", answer.status(), "error", answer.body());
    }

    @Override
    public Optional<JsonObject> shutdownNotice(String path) {
        JsonObject event = JsonObject.of("e", "serverShutdown", "E", clock.millis());
        if (path.startsWith(API_PATH)) {
            return Optional.of(JsonObject.of("event", event));
        }
        return Optional.of(
                path.startsWith("/stream") ? JsonObject.of("stream", "!serverShutdown", "data", event) : event);
    }

    @Override
    public String content(String text) {
        return text.replaceAll("\"(update|open|close)Time\":\\d+", "");
    }

    @Override
    public Optional<String> without(String text, String orderId) {
        JsonArray all = text.startsWith("[") ? new JsonArray(text) : new JsonArray();
        List<Object> others = all.stream()
                .filter(item ->
                        !(item instanceof JsonObject order && named(order).equals(orderId)))
                .toList();
        return others.size() == all.size() ? Optional.empty() : Optional.of(Json.encode(others));
    }

    @Override
    public String setBack(String text, Duration lag) {
        long time = number(text(WireFormat.parse(text), "serverTime"));
        return JsonObject.of("serverTime", time - lag.toMillis() * (time < MIN_MICROS ? 1 : 1_000))
                .encode();
    }
}
