package dev.bourse.data.feed;

import dev.bourse.data.venue.Venue;
import dev.bourse.files.format.JsonValue;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.ExactJson;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientWebSocket;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends requests and opens WebSockets to one venue, within its rate limit. Runs on the context of the data verticle.
 */
final class VenueClient {
    /** Time without an answer after which a request or a connection has failed. */
    static final long TIMEOUT_MILLIS = 15_000;

    /** The whole book of a large market has some megabytes. */
    private static final int MAX_BYTES = 32 << 20;

    /** Requests that may be sent at once after a quiet time. */
    private static final int BURST = 8;

    /** Coinbase rejects requests without a user agent. */
    private static final String AGENT = "bourse";

    private final Node node;
    private final Options options;
    private final Map<String, String> credentials;
    private final HttpClient http;
    private final WebSocketClient sockets;
    private final TokenBucket requests;
    private long bannedUntilMillis;

    /**
     * Where and how a venue is reached.
     *
     * @param pace average time between two requests
     */
    record Options(String socket, String rest, Duration pace) {
        /** Reads {@code data.VENUE.*}. */
        static Options from(Settings settings, Venue.Profile venue) {
            String prefix = "data." + venue.name();
            return new Options(
                    url(settings, prefix + ".socket", venue.socket(), "ws"),
                    url(settings, prefix + ".rest", venue.rest(), "http"),
                    settings.duration(prefix + ".pace", venue.pace(), Duration.ofMillis(1), Duration.ofMinutes(1)));
        }

        private static String url(Settings settings, String key, String fallback, String scheme) {
            String url = settings.text(key, fallback);
            if (!url.matches(scheme + "s?://[A-Za-z0-9.-]+(:\\d{1,5})?(/[\\w.-]+)*")) {
                settings.fault(key, "must be a URL such as " + fallback + ", but is '" + url + "'");
            }
            return url;
        }
    }

    /** @param credentials headers of each request and each handshake */
    VenueClient(Node node, Options options, Map<String, String> credentials) {
        this.credentials = Map.copyOf(credentials);
        this.node = node;
        this.options = options;
        this.requests = new TokenBucket(
                1e9 / options.pace().toNanos(), BURST, node.clock().monotonicNanos());
        this.http = node.vertx().createHttpClient();
        this.sockets = node.vertx()
                .createWebSocketClient(new WebSocketClientOptions()
                        .setMaxConnections(2 * VenueFeed.MAX_MARKETS)
                        .setMaxFrameSize(MAX_BYTES)
                        .setMaxMessageSize(MAX_BYTES));
    }

    /** Describes a failure. Network failures include their class, because their message can be just a host name. */
    static String reason(Throwable failure) {
        return failure instanceof IOException || failure.getMessage() == null
                ? failure.toString()
                : failure.getMessage();
    }

    /** Pauses between failed attempts. */
    Backoff backoff() {
        return new Backoff(options.pace(), options.pace().multipliedBy(60), Jitter.random());
    }

    <T> Future<T> get(Venue.Request<T> request) {
        RequestOptions get = new RequestOptions()
                .setAbsoluteURI(options.rest() + request.path())
                .putHeader("user-agent", AGENT)
                .setTimeout(TIMEOUT_MILLIS);
        credentials.forEach(get::putHeader);
        return turn().compose(due -> http.request(get))
                .compose(open -> open.send()
                        .compose(this::body)
                        .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                        .onFailure(failed -> open.reset()))
                .map(body -> request.reader().apply(JsonValue.of(ExactJson.parse(body))));
    }

    /** @param handlers sets the handlers before the first message can arrive */
    Future<WebSocket> connect(String path, Consumer<WebSocket> handlers) {
        WebSocketConnectOptions connect = new WebSocketConnectOptions().setAllowOriginHeader(false);
        connect.setAbsoluteURI(options.socket() + path)
                .putHeader("user-agent", AGENT)
                .setTimeout(TIMEOUT_MILLIS);
        credentials.forEach(connect::putHeader);
        return turn().compose(due -> {
            ClientWebSocket socket = sockets.webSocket();
            handlers.accept(socket);
            return socket.connect(connect);
        });
    }

    Future<Void> close() {
        return Future.join(http.close(), sockets.close()).mapEmpty();
    }

    private Future<Buffer> body(HttpClientResponse response) {
        String seconds = response.getHeader("retry-after");
        if (seconds != null && seconds.matches("\\d{1,6}")) {
            bannedUntilMillis = node.clock().monotonicMillis() + 1_000 * Long.parseLong(seconds);
        }
        return LimitedBody.of(response, MAX_BYTES)
                .map(Buffer::buffer)
                .compose(body -> response.statusCode() == 200
                        ? Future.succeededFuture(body)
                        : Future.failedFuture("status %s, %.200s"
                                .formatted(response.statusCode(), body)
                                .replaceAll("\\p{Cntrl}", " ")));
    }

    /** Completes when the next request may be sent. Venues ban clients that ignore {@code Retry-After}. */
    private Future<Void> turn() {
        long waitNanos = requests.reserve(node.clock().monotonicNanos());
        return node.vertx()
                .timer(Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNanos)))
                .compose(due -> node.clock().monotonicMillis() < bannedUntilMillis
                        ? Future.failedFuture("rate limited by the venue until "
                                + Instant.ofEpochMilli(node.clock().millis()
                                        + bannedUntilMillis
                                        - node.clock().monotonicMillis()))
                        : Future.succeededFuture());
    }
}
