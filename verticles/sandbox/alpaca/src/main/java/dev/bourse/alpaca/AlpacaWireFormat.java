package dev.bourse.alpaca;

import static dev.bourse.dialect.WireFormat.object;
import static dev.bourse.dialect.WireFormat.text;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFrames;
import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.alpaca.protocol.AlpacaKey;
import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.socket.FrameCodec;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The messages and errors of Alpaca's APIs. */
final class AlpacaWireFormat implements WireFormat {
    private static final ClientProtocol REST =
            ClientProtocol.rest(AlpacaDialect.NAME).asBroker();
    private static final ClientProtocol SOCKET =
            ClientProtocol.socket(AlpacaDialect.NAME, ClientProtocol.Reports.UNNUMBERED);
    private static final ClientProtocol MARKET_STREAM = ClientProtocol.marketStream(AlpacaDialect.NAME);
    /** A message of a market stream is a list, whose items begin with their type. */
    private static final Pattern CONTROL_MESSAGE = Pattern.compile("\\[\\{\"T\":\"(success|error|subscription)\"");

    private static final Pattern PATHS = Pattern.compile("/(alpaca|v2|v3|v[12]beta\\d)(/.*)?");
    private static final Pattern ORDER = Pattern.compile("/v2/orders/([^/]+)");
    private static final Pattern POSITION = Pattern.compile("/v2/positions/([^/]+)");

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
        return CallTable.isTradingStream(path) ? SOCKET : MARKET_STREAM;
    }

    @Override
    public FrameCodec frames(HttpServerRequest handshake) {
        return AlpacaFrames.of(handshake);
    }

    @Override
    public String key(MultiMap headers) {
        return AlpacaKey.of(headers).id();
    }

    @Override
    public ParsedRequest restRequest(HttpServerRequest request, Buffer body) {
        String path = CallTable.withoutPrefix(request.path());
        JsonObject query = WireFormat.form(request.query());
        JsonObject fields = WireFormat.parse(body.toString()).mergeIn(query);
        Matcher order = ORDER.matcher(path);
        Matcher position = POSITION.matcher(path);
        String orderId = order.matches() ? firstId(order.group(1)) : "";
        String symbol = position.matches() ? position.group(1) : text(fields, "symbol", "symbols");
        Action action = action(request.method().name(), path);
        boolean places = action == Action.ORDER || action == Action.REPLACE;
        ClientRequest asked = new ClientRequest(
                action,
                request.method() + " " + (order.matches() ? "/v2/orders/ID" : path),
                symbol.contains(",") ? "" : symbol,
                text(fields, "side"),
                text(fields, "qty"),
                text(fields, "limit_price"),
                places ? text(fields, "client_order_id") : "",
                orderId,
                places ? "" : text(fields, "client_order_id"));
        return new ParsedRequest(asked, key(request.headers()), 0, path + query);
    }

    private static Action action(String method, String path) {
        boolean ofOrders = path.startsWith("/v2/orders");
        boolean ofPositions = path.startsWith("/v2/positions");
        return switch (method) {
            case "POST" -> ofOrders ? Action.ORDER : Action.OTHER;
            case "PATCH" -> ofOrders ? Action.REPLACE : Action.OTHER;
            case "DELETE" -> ofOrders ? Action.CANCEL : ofPositions ? Action.ORDER : Action.OTHER;
            default -> {
                if (ofOrders || ofPositions || path.startsWith("/v2/account")) {
                    yield Action.QUERY;
                }
                if (path.endsWith("/clock")) {
                    yield Action.TIME;
                }
                yield CallTable.isMarketData(path) ? Action.MARKET_QUERY : Action.OTHER;
            }
        };
    }

    /** All versions and legs of an order are one order of the core, which has the first id of them. */
    private static String firstId(String id) {
        return AlpacaIds.parse(id).map(parts -> AlpacaIds.order(parts.number())).orElse(id);
    }

    /** The streams have no requests that a fault could hit. */
    @Override
    public Optional<ParsedRequest> socketRequest(JsonObject message) {
        return Optional.empty();
    }

    @Override
    public String loginKey(JsonObject message) {
        return message.containsKey("key") ? text(message, "key") : text(object(message, "data"), "key_id");
    }

    @Override
    public String orderId(JsonObject result) {
        return result.containsKey("client_order_id") ? firstId(text(result, "id")) : "";
    }

    @Override
    public Optional<VenueAnswer> socketAnswer(JsonObject message) {
        return Optional.empty();
    }

    @Override
    public Optional<String> unsupported(String call, JsonObject error) {
        return Optional.of(text(error, AlpacaError.LACKING))
                .filter(what -> !what.isEmpty())
                .map(what -> what.contains("/") ? what : call + " with " + what);
    }

    @Override
    public String resultField() {
        return "data";
    }

    @Override
    public StreamMessage pushed(ClientProtocol protocol, JsonObject message, String text) {
        if (protocol.equals(MARKET_STREAM) && !CONTROL_MESSAGE.matcher(text).lookingAt()) {
            return StreamMessage.ofMarket(text, /* changesBook= */ false);
        }
        JsonObject data = object(message, "data");
        JsonObject order = object(data, "order");
        if (order.isEmpty()) {
            return StreamMessage.other(text);
        }
        return StreamMessage.ofOrder(
                text,
                new StreamReport(
                        text(data, "event"),
                        orderId(order),
                        text(order, "client_order_id"),
                        text(data, "qty"),
                        text(data, "price")));
    }

    @Override
    public ErrorAnswer restError(VenueError error) {
        AlpacaError answer = switch (error) {
            case UNKNOWN_ORDER -> AlpacaError.of(404, "order not found");
            case TIMEOUT -> AlpacaError.of(504, "request timed out");
            case RATE_LIMIT -> AlpacaError.tooManyRequests();
            // No request has a time, so none can be ahead.
            case TRY_AGAIN, UNAVAILABLE, TIMESTAMP_AHEAD -> AlpacaError.of(503, "service temporarily unavailable");
        };
        return new ErrorAnswer(answer.status(), "application/json", answer.body());
    }

    @Override
    public JsonObject socketError(@Nullable Object id, VenueError error, Duration retryAfter) {
        return restError(error).body();
    }

    @Override
    public Optional<JsonObject> shutdownNotice(String path) {
        return Optional.empty();
    }

    @Override
    public String content(String text) {
        return text;
    }

    @Override
    public String setBack(String text, Duration lag) {
        return text;
    }

    @Override
    public Optional<String> without(String text, String orderId) {
        JsonArray all = text.startsWith("[") ? new JsonArray(text) : new JsonArray();
        List<Object> others = all.stream()
                .filter(item ->
                        !(item instanceof JsonObject order && orderId(order).equals(orderId)))
                .toList();
        return others.size() == all.size() ? Optional.empty() : Optional.of(Json.encode(others));
    }
}
