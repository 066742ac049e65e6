package dev.bourse.dialect;

import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Consumer;

/** Reads the requests of a dialect's REST API, and ends its answers. */
public final class DialectHttp {
    private static final int MAX_BODY_BYTES = 4_096;

    private DialectHttp() {}

    /**
     * Reads a body as it is, because the body handler of Vert.x would decode a form, with errors of its own. It drops
     * the end of one that is too long, so call {@link #requireShort} before you use it.
     */
    public static void readBody(RoutingContext context, Consumer<Buffer> then) {
        Buffer body = Buffer.buffer();
        context.request()
                .handler(part -> {
                    if (body.length() <= MAX_BODY_BYTES) {
                        body.appendBuffer(part);
                    }
                })
                .exceptionHandler(broken -> context.request().connection().close())
                .endHandler(ended -> then.accept(body))
                .resume();
    }

    /** Fails if a body was too long. */
    public static void requireShort(Buffer body) {
        if (body.length() > MAX_BODY_BYTES) {
            throw Problem.of(ErrorCode.BODY_TOO_LARGE, "The request body must be at most " + MAX_BODY_BYTES + " bytes");
        }
    }

    /** Ends an answer with its JSON. */
    public static void end(HttpServerResponse response, String json) {
        response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json;charset=UTF-8")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(json);
    }
}
