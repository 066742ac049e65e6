package dev.bourse.sandbox.front;

import dev.bourse.dialect.BrokerRouting;
import dev.bourse.dialect.BrokerRouting.Transit;
import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.SafeRequests;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One REST call of a trader. Request and answer are held whole, because a fault may replace either. */
final class RestRelay implements ClientCall {
    /** Far above what any API accepts for an order. */
    static final int MAX_BODY_BYTES = 64 * 1024;

    /** Headers that belong to one connection, or that the front has dealt with. */
    private static final Pattern NOT_FORWARDED = Pattern.compile(
            "(?i)host|connection|keep-alive|upgrade|http2-settings|expect|transfer-encoding|content-length"
                    + "|accept-encoding|origin|sec-websocket-.*|forwarded|x-forwarded-.*|x-real-ip|bourse-user");

    private final RoutingContext context;
    private final WireFormat format;
    private final HttpClient backends;
    private final int port;
    private final Consumer<VenueAnswer> answered;
    private final Buffer body = Buffer.buffer();
    private MultiMap answerHeaders = MultiMap.caseInsensitiveMultiMap();
    private int status;

    /** @param answered sees the API's answer before any fault does */
    RestRelay(
            RoutingContext context, WireFormat format, HttpClient backends, int port, Consumer<VenueAnswer> answered) {
        this.context = context;
        this.format = format;
        this.backends = backends;
        this.port = port;
        this.answered = answered;
    }

    /** The headers of a request as they are forwarded to the API. */
    static MultiMap forwardedHeaders(RoutingContext context) {
        return endToEnd(context.request().headers())
                .set("X-Forwarded-For", ConnectionGuard.of(context).client().toString());
    }

    /** Forwards an API's answer. */
    static void respond(HttpServerResponse response, int status, MultiMap headers, String body) {
        if (!response.closed()) {
            MultiMap passed = endToEnd(headers);
            passed.names().forEach(name -> response.headers().set(name, passed.getAll(name)));
            response.setStatusCode(status).end(body);
        }
    }

    /** Answers with the error of a fault, and returns its text. */
    static String refuse(HttpServerResponse response, WireFormat.ErrorAnswer error, Duration retryAfter) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().set(HttpHeaders.CONTENT_TYPE, error.mediaType());
        if (retryAfter.isPositive()) {
            headers.set(HttpHeaders.RETRY_AFTER, String.valueOf(WireFormat.wholeSeconds(retryAfter)));
        }
        String text = error.body().encode();
        respond(response, error.status(), headers, text);
        return text;
    }

    private static MultiMap endToEnd(MultiMap headers) {
        MultiMap kept = MultiMap.caseInsensitiveMultiMap().addAll(headers);
        headers.names().stream().filter(NOT_FORWARDED.asMatchPredicate()).forEach(kept::remove);
        return kept;
    }

    /** Reads the paused request, and hands it to the trader's faults. */
    void start(FaultInjector trader) {
        HttpServerRequest request = context.request();
        if (request.headers().contains(HttpHeaders.EXPECT)) {
            request.response().writeContinue();
        }
        request.handler(part -> {
                    if (body.length() <= MAX_BODY_BYTES
                            && body.appendBuffer(part).length() > MAX_BODY_BYTES) {
                        Responses.fail(context, Problem.of(ErrorCode.BODY_TOO_LARGE));
                    }
                })
                .endHandler(ended -> {
                    if (body.length() <= MAX_BODY_BYTES) {
                        trader.handle(format.rest(), format.restRequest(request, body), this);
                    }
                })
                .resume();
    }

    @Override
    public Future<VenueAnswer> forward() {
        RequestOptions options = new RequestOptions()
                .setHost(Backends.HOST)
                .setPort(port)
                .setMethod(context.request().method())
                .setURI(context.request().uri())
                .setHeaders(forwardedHeaders(context));
        return SafeRequests.isSafe(options.getMethod())
                ? SafeRequests.send(context.vertx(), () -> send(options))
                : send(options);
    }

    @Override
    public boolean route(Transit transit) {
        MultiMap headers = context.request().headers();
        boolean routes = format.rest().ofBroker() && !headers.contains(BrokerRouting.HEADER);
        if (routes) {
            headers.set(BrokerRouting.HEADER, transit.header());
        }
        return routes;
    }

    private Future<VenueAnswer> send(RequestOptions options) {
        return backends.request(options)
                .compose(request -> (body.length() == 0 ? request.send() : request.send(body)).compose(response -> {
                    status = response.statusCode();
                    answerHeaders = response.headers();
                    return response.body();
                }))
                .map(answer -> format.answer(status, answer.toString()))
                .andThen((answer, failure) -> {
                    if (failure == null) {
                        answered.accept(answer);
                    }
                });
    }

    /** The method and the path of a request, without its query. */
    static String call(RoutingContext context) {
        return context.request().method() + " " + context.request().path();
    }

    @Override
    public boolean isAwaited() {
        return !context.response().closed();
    }

    @Override
    public void answer(String text) {
        respond(context.response(), status, answerHeaders, text);
    }

    @Override
    public String fail(VenueError error, Duration retryAfter) {
        return refuse(context.response(), format.restError(error), retryAfter);
    }

    @Override
    public void disconnect() {
        ConnectionGuard.of(context).abort();
    }

    @Override
    public String content(String text) {
        return format.content(text);
    }

    @Override
    public Optional<String> without(String text, String orderId) {
        return format.without(text, orderId);
    }

    @Override
    public String setBack(String text, Duration lag) {
        return format.setBack(text, lag);
    }
}
