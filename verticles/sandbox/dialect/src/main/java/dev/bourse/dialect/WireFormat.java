package dev.bourse.dialect;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.StreamMessage;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueAnswer.Outcome;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.socket.FrameCodec;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells the sandbox how to interpret a JSON API's REST and WebSocket messages, and which error represents each injected
 * fault. Methods must not throw, whatever the input.
 */
public interface WireFormat {
    /** A REST error response. */
    record ErrorAnswer(int status, String mediaType, JsonObject body) {}

    /** Whether a normalized path belongs to this API. All APIs share one port. */
    boolean serves(String path);

    /** The protocol that identifies this API's REST requests. */
    ClientProtocol rest();

    /** The protocol of the WebSocket at a path. */
    ClientProtocol socket(String path, @Nullable String query);

    /** The frame codec for the WebSocket that this handshake opens. */
    default FrameCodec frames(HttpServerRequest handshake) {
        return FrameCodec.TEXT;
    }

    /** The API key in the headers of a request, or empty. */
    String key(MultiMap headers);

    /** Parses a REST request. */
    ParsedRequest restRequest(HttpServerRequest request, Buffer body);

    /** Parses a WebSocket request. Returns empty if the message has no individual response. */
    Optional<ParsedRequest> socketRequest(JsonObject message);

    /** The API key in a login message, or an empty string. The connection is then attributed to that key's trader. */
    default String loginKey(JsonObject message) {
        return "";
    }

    /** The ID of the order that a result refers to, or an empty string. */
    String orderId(JsonObject result);

    /** Parses a WebSocket response. Returns empty if the message is not a response. */
    Optional<VenueAnswer> socketAnswer(JsonObject message);

    /**
     * Returns the unsupported feature that caused an error, if any.
     *
     * @param call the HTTP method and path, or the name of a WebSocket request
     */
    Optional<String> unsupported(String call, JsonObject error);

    /** The default API key for later requests, if this response sets one. It is an empty string after a logout. */
    default Optional<String> sessionKey(JsonObject answer) {
        return Optional.empty();
    }

    /** The private stream key issued by a response, if any. */
    default Optional<String> issuedKey(VenueAnswer answer) {
        return Optional.empty();
    }

    /** The {@linkplain #issuedKey issued key} in the address of a WebSocket, or empty. */
    default String streamKey(String uri) {
        return "";
    }

    /** The name of the result field in a WebSocket response. */
    String resultField();

    /** Parses a message that the server pushed. */
    StreamMessage pushed(ClientProtocol protocol, JsonObject message, String text);

    /** Builds the REST error response for a fault. */
    ErrorAnswer restError(VenueError error);

    /** Builds the WebSocket error response for a fault, addressed to the request with this ID. */
    JsonObject socketError(@Nullable Object id, VenueError error, Duration retryAfter);

    /** The message that a WebSocket at this path sends before the venue closes it. */
    Optional<JsonObject> shutdownNotice(String path);

    /** Strips the parts of a response that change on every request. */
    String content(String text);

    /** Rewrites a server time response as if the venue's clock were behind by {@code lag}. */
    String setBack(String text, Duration lag);

    /** Removes an order from an order list response. Returns empty if the list does not contain it. */
    Optional<String> without(String text, String orderId);

    /** Determines a request's outcome from the HTTP status and response body. */
    default VenueAnswer answer(int status, String text) {
        Outcome outcome =
                status < 400 ? Outcome.ACCEPTED : status < 500 || status == 503 ? Outcome.REFUSED : Outcome.UNKNOWN;
        return new VenueAnswer(outcome, orderId(parse(text)), text);
    }

    /** Returns an empty object for anything that is not an object, because rejecting it is the API's job. */
    static JsonObject parse(String text) {
        try {
            return text.stripLeading().startsWith("{") ? new JsonObject(text) : new JsonObject();
        } catch (DecodeException malformed) {
            return new JsonObject();
        }
    }

    /** The parameters of a query or a form, sorted by name. */
    static JsonObject form(@Nullable String text) {
        JsonObject fields = new JsonObject(new TreeMap<>());
        try {
            new QueryStringDecoder(Objects.toString(text, ""), /* hasPath= */ false)
                    .parameters()
                    .forEach((name, values) -> fields.put(name, values.getFirst()));
        } catch (IllegalArgumentException ignored) {
            // Returns no fields. The API itself refuses the request.
        }
        return fields;
    }

    /** The first of these fields that exists, or empty. */
    static String text(JsonObject fields, String... names) {
        return Arrays.stream(names)
                .map(fields::getValue)
                .filter(Objects::nonNull)
                .findFirst()
                .map(String::valueOf)
                .orElse("");
    }

    static JsonObject object(JsonObject fields, String name) {
        return fields.getValue(name) instanceof JsonObject object ? object : new JsonObject();
    }

    /** Parses a number, or returns 0 if the string is not a number. */
    static long number(@Nullable String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Rounds up to whole seconds, so that a client that waits this long is not rejected again. */
    static long wholeSeconds(Duration duration) {
        return Math.ceilDiv(duration.toNanos(), Duration.ofSeconds(1).toNanos());
    }
}
