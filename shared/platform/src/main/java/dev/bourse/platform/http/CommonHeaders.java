package dev.bourse.platform.http;

import dev.bourse.platform.time.Clock;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Adds the headers {@code Date} and {@code X-Request-Id} to all responses of a server. A request keeps the id that its
 * client or a proxy has given it, so that one id finds it in the logs of all of them. Thread-safe.
 */
public final class CommonHeaders {
    /** The name of the header. */
    public static final CharSequence REQUEST_ID = HttpHeaders.createOptimized("x-request-id");

    /** An id goes into the log, so it must not be able to forge a line or a field there. */
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private final Clock clock;
    private volatile Second last = new Second(-1, "");

    private record Second(long second, String text) {}

    public CommonHeaders(Clock clock) {
        this.clock = clock;
    }

    /** Sets the handler for requests, and Vert.x's default handler for invalid requests. */
    public HttpServer serve(HttpServer server, Handler<HttpServerRequest> handler) {
        return server.requestHandler(withHeaders(handler))
                .invalidRequestHandler(withHeaders(HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER));
    }

    /** Sets the headers before the handler is called. */
    private Handler<HttpServerRequest> withHeaders(Handler<HttpServerRequest> handler) {
        return request -> {
            String id = request.getHeader(REQUEST_ID);
            if (id == null || !ID.matcher(id).matches()) {
                id = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
                // Set on the request too, so that a proxy forwards the id.
                request.headers().set(REQUEST_ID, id);
            }
            request.response().putHeader(HttpHeaders.DATE, date()).putHeader(REQUEST_ID, id);
            handler.handle(request);
        };
    }

    private String date() {
        long second = clock.millis() / 1_000;
        Second current = last;
        if (current.second() != second) {
            current = new Second(second, FORMAT.format(Instant.ofEpochSecond(second)));
            last = current;
        }
        return current.text();
    }
}
