package dev.bourse.platform.http;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.HttpException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the responses of all APIs: JSON documents, comma-separated values, and RFC 9457 problem details for errors.
 */
public final class Responses {
    private static final Logger LOG = LoggerFactory.getLogger(Responses.class);

    private static final String AFTER_WRITING = "after-writing";

    private Responses() {}

    /** Sets what runs when the socket has taken the last byte of the response, or has been closed. */
    static void afterWriting(RoutingContext context, Runnable action) {
        context.put(AFTER_WRITING, action);
    }

    /** Sends a reply. */
    public static void send(RoutingContext context, Reply reply) {
        if (reply.status() == 204) {
            context.response().setStatusCode(204).end();
        } else {
            String type = reply.csv().isPresent() ? "text/csv; charset=utf-8" : "application/json";
            end(
                    context,
                    reply.status(),
                    type,
                    reply.csv().map(Buffer::buffer).orElseGet(() -> reply.body().toBuffer()));
        }
    }

    /** Answers with a document that never changes. It is encoded once, because anybody may ask for it. */
    public static Handler<RoutingContext> constant(JsonObject document) {
        AtomicReference<@Nullable Buffer> encoded = new AtomicReference<>();
        return context -> end(
                context,
                200,
                "application/json",
                Objects.requireNonNull(encoded.updateAndGet(known -> known == null ? document.toBuffer() : known)));
    }

    /** Sends the problem details of a failed request. This is the failure handler of every router. */
    public static void fail(RoutingContext context) {
        fail(context, problem(context.failure(), context.statusCode(), () -> describe(context)));
    }

    /** Sends the problem details of a failure. */
    public static void fail(RoutingContext context, Throwable failure) {
        Problem problem = problem(failure, 0, () -> describe(context));
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return;
        }
        if (problem.retryAfterSeconds() > 0) {
            response.putHeader(HttpHeaders.RETRY_AFTER, String.valueOf(problem.retryAfterSeconds()));
        }
        if (problem.code().status() == 429) {
            RateLimitHeaders.reportRefusal(response, problem.retryAfterSeconds());
        }
        if (problem.code().status() == 401) {
            response.putHeader("WWW-Authenticate", "Bearer realm=\"bourse\"");
        }

        if (problem.code().status() == 426) {
            response.putHeader(HttpHeaders.UPGRADE, "websocket");
        }
        end(
                context,
                problem.code().status(),
                "application/problem+json",
                document(problem).toBuffer());
    }

    /** The problem details as JSON, for HTTP and WebSocket clients. */
    public static JsonObject document(Problem problem) {
        int status = problem.code().status();
        return new Api.Problem()
                .type("about:blank")
                .title(HttpResponseStatus.valueOf(status).reasonPhrase())
                .status(status)
                .code(problem.code().wireName())
                .detail(problem.detail())
                .field(problem.field())
                .allowed(problem.allowed())
                .json();
    }

    /**
     * Converts a failure to the error that the client gets. An unexpected failure is logged, and becomes
     * {@code internal}.
     *
     * @param status the status that Vert.x has set, 0 if there is none
     */
    public static Problem problem(@Nullable Throwable failure, int status) {
        return problem(failure, status, () -> "request");
    }

    /** The query is left out, because it can have personal data. */
    private static String describe(RoutingContext context) {
        HttpServerRequest request = context.request();
        return "request %s (%s %s)"
                .formatted(request.getHeader(CommonHeaders.REQUEST_ID), request.method(), request.path());
    }

    private static Problem problem(@Nullable Throwable failure, int status, Supplier<String> request) {
        if (failure instanceof Problem problem) {
            return problem;
        }
        if (failure instanceof HttpException rejected && rejected.getStatusCode() == 400) {
            return Problem.of(ErrorCode.MALFORMED_REQUEST);
        }
        if (status >= 400 && status < 500) {
            return Problem.of(
                    switch (status) {
                        case 404 -> ErrorCode.UNKNOWN_PATH;
                        case 405 -> ErrorCode.METHOD_NOT_ALLOWED;
                        case 413 -> ErrorCode.BODY_TOO_LARGE;
                        default -> ErrorCode.MALFORMED_REQUEST;
                    });
        }
        LOG.error("{} failed unexpectedly", request.get(), failure);
        return Problem.of(ErrorCode.INTERNAL);
    }

    private static void end(RoutingContext context, int status, String type, Buffer body) {
        Runnable afterwards = context.get(AFTER_WRITING);
        Future<Void> written = context.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .end(body);
        if (afterwards != null) {
            written.onComplete(done -> afterwards.run());
        }
    }
}
