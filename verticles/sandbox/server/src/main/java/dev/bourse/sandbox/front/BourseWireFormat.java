package dev.bourse.sandbox.front;

import static dev.bourse.dialect.WireFormat.number;
import static dev.bourse.dialect.WireFormat.object;
import static dev.bourse.dialect.WireFormat.text;

import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.dialect.wire.ClientRequest.Action;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.StreamReport;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages and errors of Bourse's own API, for trading and for market data. */
final class BourseWireFormat implements WireFormat {
    /** Each pattern matches the REST calls by method and path, followed by their names on the WebSocket. */
    private static final Map<Action, Pattern> ACTIONS = Map.of(
            Action.ORDER, Pattern.compile("POST /v1/(order|orders/batch)|placeOrder|orderBatch"),
            Action.CANCEL, Pattern.compile("DELETE /v1/orders(/.*)?|cancelOrders?|cancelAll"),
            Action.REPLACE, Pattern.compile("PUT /v1/orders/.*|replaceOrder"),
            Action.QUERY, Pattern.compile("(GET /v1/)?(orders?(/.*)?|executions?|events|account|positions)"),
            Action.MARKET_QUERY, Pattern.compile("GET /v1/marketdata/(orderBook/.*|candles|trades)"),
            Action.TIME, Pattern.compile("(GET /v1/)?time"));

    private static final Pattern ORDER_PATH = Pattern.compile("/v1/orders/(\\d+|client.+)");
    private static final String BY_CLIENT = "client:";

    /** This format serves all paths that no dialect serves. */
    @Override
    public boolean serves(String path) {
        return true;
    }

    @Override
    public ClientProtocol rest() {
        return ClientProtocol.BOURSE_REST;
    }

    @Override
    public ClientProtocol socket(String path, @Nullable String query) {
        return Backend.ofPath(path).equals(Backend.MARKETDATA)
                ? ClientProtocol.BOURSE_MARKET_STREAM
                : ClientProtocol.BOURSE_SOCKET;
    }

    @Override
    public String key(MultiMap headers) {
        return Objects.toString(headers.get("Bourse-Key"), "");
    }

    @Override
    public ParsedRequest restRequest(HttpServerRequest request, Buffer body) {
        JsonObject fields = WireFormat.form(request.query()).mergeIn(WireFormat.parse(body.toString()));
        Matcher order = ORDER_PATH.matcher(request.path());
        if (order.matches()) {
            fields.put("id", new QueryStringDecoder(order.group(1)).path());
        }
        return request(
                request.method() + " " + request.path(),
                fields,
                key(request.headers()),
                number(request.getHeader("Bourse-Timestamp")));
    }

    @Override
    public Optional<ParsedRequest> socketRequest(JsonObject message) {
        String name = text(message, "call", "type");
        if (name.isEmpty() || name.equals("ping")) {
            return Optional.empty();
        }
        JsonObject fields = new JsonObject(new TreeMap<>())
                .mergeIn(object(message, "parameters"))
                .mergeIn(object(message, "body"));
        return Optional.of(request(name, fields, text(message, "key"), number(text(message, "timestamp"))));
    }

    private static ParsedRequest request(String name, JsonObject fields, String key, long signedMicros) {
        Action action = ACTIONS.entrySet().stream()
                .filter(calls -> calls.getValue().matcher(name).matches())
                .map(Map.Entry::getKey)
                .findAny()
                .orElse(Action.OTHER);
        String id = text(fields, "id");
        ClientRequest request = new ClientRequest(
                action,
                name,
                text(fields, "symbol"),
                text(fields, "side"),
                text(fields, "quantity"),
                text(fields, "price"),
                text(fields, "clientOrderId"),
                id.startsWith(BY_CLIENT) ? "" : id,
                id.startsWith(BY_CLIENT) ? id.substring(BY_CLIENT.length()) : "");
        return new ParsedRequest(request, key, signedMicros / 1_000, name + fields.getMap());
    }

    @Override
    public String orderId(JsonObject result) {
        return result.containsKey("filledQuantity") ? text(result, "id") : "";
    }

    @Override
    public Optional<VenueAnswer> socketAnswer(JsonObject message) {
        JsonObject problem = object(message, "problem");
        return switch (text(message, "type")) {
            case "answer" ->
                Optional.of(answer(
                        message.getInteger("status"), object(message, "body").encode()));
            case "problem" -> Optional.of(answer(problem.getInteger("status"), problem.encode()));
            default -> Optional.empty();
        };
    }

    @Override
    public Optional<String> unsupported(String call, JsonObject error) {
        return Stream.of(ErrorCode.UNKNOWN_PATH, ErrorCode.UNKNOWN_OPERATION, ErrorCode.METHOD_NOT_ALLOWED)
                .filter(code -> code.wireName().equals(text(error, "code")))
                .findAny()
                .map(code -> call);
    }

    @Override
    public String resultField() {
        return "body";
    }

    @Override
    public StreamMessage pushed(ClientProtocol protocol, JsonObject message, String text) {
        if (protocol.equals(ClientProtocol.BOURSE_MARKET_STREAM) && message.containsKey("symbol")) {
            return StreamMessage.ofMarket(text, text(message, "type").equals("change"));
        }
        if (!message.containsKey("orderId")) {
            return StreamMessage.other(text);
        }
        boolean fill = text(message, "event").equals("executed");
        return StreamMessage.ofOrder(
                text,
                new StreamReport(
                        text(message, "event"),
                        text(message, "orderId"),
                        text(message, "clientOrderId"),
                        fill ? text(message, "quantity") : "",
                        fill ? text(message, "price") : ""));
    }

    @Override
    public ErrorAnswer restError(VenueError error) {
        Problem problem = error.problem();
        return new ErrorAnswer(problem.code().status(), "application/problem+json", Responses.document(problem));
    }

    @Override
    public JsonObject socketError(@Nullable Object id, VenueError error, Duration retryAfter) {
        JsonObject message = JsonObject.of(
                "type",
                "problem",
                "id",
                Objects.toString(id, ""),
                "problem",
                restError(error).body());
        return retryAfter.isPositive() ? message.put("retryAfter", WireFormat.wholeSeconds(retryAfter)) : message;
    }

    @Override
    public Optional<JsonObject> shutdownNotice(String path) {
        return Optional.empty();
    }

    @Override
    public String content(String text) {
        return text.replaceAll("\"(sequence|time)\":\\d+", "");
    }

    @Override
    public Optional<String> without(String text, String orderId) {
        JsonObject page = WireFormat.parse(text);
        JsonArray all = page.getJsonArray("orders", new JsonArray());
        List<Object> others = all.stream()
                .filter(item ->
                        !(item instanceof JsonObject order && orderId(order).equals(orderId)))
                .toList();
        return others.size() == all.size()
                ? Optional.empty()
                : Optional.of(page.put("orders", others).encode());
    }

    @Override
    public String setBack(String text, Duration lag) {
        JsonObject answer = WireFormat.parse(text);
        return answer.put("time", number(text(answer, "time")) - 1_000 * lag.toMillis())
                .encode();
    }
}
