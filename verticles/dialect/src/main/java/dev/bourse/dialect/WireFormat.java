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
 * What the sandbox must know of an API that speaks JSON over REST and WebSockets: what its messages mean, and the
 * errors by which it shows each fault. No input makes a method fail.
 */
public interface WireFormat {
    /** An error as REST sends it. */
    record ErrorAnswer(int status, String mediaType, JsonObject body) {}

    /** Whether a normalised path is one of this API, which shares its port with the others. */
    boolean serves(String path);

    /** The protocol of its REST calls. */
    ClientProtocol rest();

    /** The protocol of the WebSocket at a path. */
    ClientProtocol socket(String path, @Nullable String query);

    /** The frames of the WebSocket that a handshake opens. */
    default FrameCodec frames(HttpServerRequest handshake) {
        return FrameCodec.TEXT;
    }

    /** The API key in the headers of a request, or empty. */
    String key(MultiMap headers);

    /** What a REST call asks for. */
    ParsedRequest restRequest(HttpServerRequest request, Buffer body);

    /** Empty for a message that gets no answer of its own. */
    Optional<ParsedRequest> socketRequest(JsonObject message);

    /** The API key in a message that is no such request, or empty. The connection then belongs to its trader. */
    default String loginKey(JsonObject message) {
        return "";
    }

    /** The order that the result of a call is about, or empty. */
    String orderId(JsonObject result);

    /** Empty for a message that is no answer. */
    Optional<VenueAnswer> socketAnswer(JsonObject message);

    /**
     * Names what the API lacks, if that is the reason for an error.
     *
     * @param call the HTTP method and the path, or the name of a request on a WebSocket
     */
    Optional<String> unsupported(String call, JsonObject error);

    /** The key of the requests without one, if an answer tells it. It is the empty text after a logout. */
    default Optional<String> sessionKey(JsonObject answer) {
        return Optional.empty();
    }

    /** The key to a private stream that an answer issues. */
    default Optional<String> issuedKey(VenueAnswer answer) {
        return Optional.empty();
    }

    /** The {@linkplain #issuedKey issued key} in the address of a WebSocket, or empty. */
    default String streamKey(String uri) {
        return "";
    }

    /** The field that has the result in an answer on a WebSocket. */
    String resultField();

    /** Reads a message that is not an answer. */
    StreamMessage pushed(ClientProtocol protocol, JsonObject message, String text);

    /** The answer by which REST shows a fault. */
    ErrorAnswer restError(VenueError error);

    /** The same on a WebSocket, for the request with an id. */
    JsonObject socketError(@Nullable Object id, VenueError error, Duration retryAfter);

    /** The message that a WebSocket at this path sends before the venue closes it. */
    Optional<JsonObject> shutdownNotice(String path);

    /** The text of an answer without the parts that differ each time. */
    String content(String text);

    /** Rewrites the answer to a time query as if the venue's clock were behind by {@code lag}. */
    String setBack(String text, Duration lag);

    /** Rewrites a list of orders so that it lacks one. Empty if it does not have that order. */
    Optional<String> without(String text, String orderId);

    /** What an answer with an HTTP status says about its request. */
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

    /** 0 for a text that is no number. */
    static long number(@Nullable String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Rounded up, so that a client that waits for them is not refused again. */
    static long wholeSeconds(Duration duration) {
        return Math.ceilDiv(duration.toNanos(), Duration.ofSeconds(1).toNanos());
    }
}
