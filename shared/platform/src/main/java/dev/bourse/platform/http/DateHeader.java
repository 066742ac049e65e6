package dev.bourse.platform.http;

import dev.bourse.platform.time.Clock;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Adds the header {@code Date} to all responses of a server. Thread-safe. */
final class DateHeader {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private final Clock clock;
    private volatile Second last = new Second(-1, "");

    private record Second(long second, String text) {}

    DateHeader(Clock clock) {
        this.clock = clock;
    }

    /** Sets the handler for requests, and Vert.x's default handler for invalid requests. */
    HttpServer serve(HttpServer server, Handler<HttpServerRequest> handler) {
        return server.requestHandler(withDate(handler))
                .invalidRequestHandler(withDate(HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER));
    }

    /** Sets the header before the handler is called. */
    private Handler<HttpServerRequest> withDate(Handler<HttpServerRequest> handler) {
        return request -> {
            request.response().putHeader(HttpHeaders.DATE, text());
            handler.handle(request);
        };
    }

    private String text() {
        long second = clock.millis() / 1_000;
        Second current = last;
        if (current.second() != second) {
            current = new Second(second, FORMAT.format(Instant.ofEpochSecond(second)));
            last = current;
        }
        return current.text();
    }
}
