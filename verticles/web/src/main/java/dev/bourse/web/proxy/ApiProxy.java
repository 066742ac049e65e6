package dev.bourse.web.proxy;

import dev.bourse.platform.http.AccessGuard;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.CommonHeaders;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.SafeRequests;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.HttpProxy;
import io.vertx.httpproxy.MediaType;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyRequest;
import io.vertx.httpproxy.ProxyResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards API calls and WebSockets to the groups that answer them. No call waits for another one here: each has a
 * connection of its own to its group. The limits of the clients' connections bound their number. So neither a slow
 * client nor a slow group can delay somebody else's cancel.
 */
public final class ApiProxy {

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final long RESPONSE_TIMEOUT_MILLIS = 30_000;

    /**
     * Bodies up to this size are read completely before they are forwarded. It is the gateway's default limit: the
     * gateway refuses a longer body at once, or limits how many such calls a client may have.
     */
    private static final int COLLECTED_BYTES = 16_384;

    /** Shorter than the time after which any group closes an idle connection. */
    private static final int KEEP_ALIVE_SECONDS = 10;

    private static final MediaType PROBLEM = MediaType.parse("application/problem+json");

    /** A key in the context of a call, set once the call has a connection to its group. */
    private static final String SENT = "sent";

    private final Upstreams upstreams;

    private final HttpClient calls;
    private final HttpClient sockets;

    /** @param maxConnections calls at a time to each group, and as many WebSockets */
    public ApiProxy(Vertx vertx, Upstreams upstreams, int maxConnections) {
        this.upstreams = upstreams;
        HttpClientOptions options = new HttpClientOptions()
                .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setKeepAliveTimeout(KEEP_ALIVE_SECONDS);
        PoolOptions pool = new PoolOptions().setHttp1MaxSize(maxConnections).setMaxWaitQueueSize(0);
        calls = vertx.createHttpClient(options, pool);
        sockets = vertx.createHttpClient(options, pool);
    }

    /** Adds the routes of all groups. */
    public void mount(Router router) {
        for (Upstream upstream : Upstream.values()) {

            router.route(upstream.prefix() + "/*").handler(context -> forward(context, upstream));
        }
    }

    private void forward(RoutingContext context, Upstream upstream) {
        AccessPolicy.Mode mode = AccessPolicy.modeOf(context);
        if (mode == AccessPolicy.Mode.PRIVATE
                && upstreams.origin(upstream).isEmpty()
                && !AccessGuard.hasCredentials(context.request())) {
            throw AccessPolicy.loginRequired();
        }
        // The upstream group authenticates the request, because a signature can be verified only once.
        context.request().headers().set(AccessPolicy.HEADER, mode.name());
        Optional<Origin> origin = upstreams.origin(upstream);
        if (origin.isPresent()) {
            forward(context, upstream.group(), origin.get());
        } else if (upstreams.sandbox().isPresent()) {
            Responses.fail(
                    context,
                    Problem.of(
                            ErrorCode.NOT_CONFIGURED, "A sandbox keeps no records, so it has no " + upstream.group()));
        } else {
            Responses.fail(
                    context,
                    Problem.of(
                            ErrorCode.NOT_CONFIGURED,
                            "The " + upstream.group() + " group is not configured (setting " + upstream.setting()
                                    + ")"));
        }
    }

    /** Forwards a call or a WebSocket to an address. The name of its group is for error messages. */
    public void forward(RoutingContext context, String group, Origin origin) {
        HttpProxy.reverseProxy(calls)
                .origin(proxied -> request(origin, proxied))
                .addInterceptor(new Interceptor(context.vertx(), group, ConnectionGuard.of(context)), true)
                .handle(context.request());
    }

    private Future<HttpClientRequest> request(Origin origin, ProxyContext proxied) {
        URI address = URI.create(origin.text());
        boolean encrypted = address.getScheme().equals("https");
        RequestOptions options = new RequestOptions()
                .setHost(address.getHost())
                .setPort(address.getPort() >= 0 ? address.getPort() : encrypted ? 443 : 80)
                .setSsl(encrypted)
                .setSslOptions(origin.clientTls());
        Future<HttpClientRequest> request = proxied.isWebSocket()
                ? sockets.request(options)
                : calls.request(options.setIdleTimeout(RESPONSE_TIMEOUT_MILLIS));
        return request.map(opened -> {
            proxied.set(SENT, true);
            // A client that leaves is no error, and must not be able to fill the log.
            return opened.exceptionHandler(ended -> {});
        });
    }

    /** Adjusts each request and its response. */
    private record Interceptor(Vertx vertx, String group, ConnectionGuard.Guarded connection)
            implements ProxyInterceptor {
        @Override
        public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
            MultiMap headers = context.request().headers();
            List.copyOf(headers.names()).stream()
                    .filter(AccessPolicy.FORWARDING)
                    .forEach(headers::remove);
            headers.set("X-Forwarded-For", connection.client().toString());
            // The Connection header lists headers for a proxy to drop, so a client could use it to drop
            // X-Forwarded-For.
            headers.remove(HttpHeaders.CONNECTION);
            if (context.isWebSocket()) {
                headers.set(HttpHeaders.CONNECTION, HttpHeaders.UPGRADE);
            }
            // The security checks have accepted the origin of the request. The group behind cannot check it.
            headers.remove(HttpHeaders.ORIGIN);
            long length = context.request().getBody().length();
            boolean hasBody = length < 0 ? headers.contains(HttpHeaders.TRANSFER_ENCODING) : length > 0;
            boolean collects = length <= COLLECTED_BYTES && (hasBody || isSafe(context));
            return collects && !context.isWebSocket() ? sendWhole(context) : context.sendRequest();
        }

        private static boolean isSafe(ProxyContext context) {
            return SafeRequests.isSafe(context.request().getMethod());
        }

        /**
         * Waits for the whole body, so that a client that never finishes it uses no resources of the group, and so that
         * a safe request can be repeated.
         */
        private Future<ProxyResponse> sendWhole(ProxyContext context) {
            ProxyRequest request = context.request();
            HttpServerRequest client = request.proxiedRequest();
            if (request.headers().contains(HttpHeaders.EXPECT)) {
                request.headers().remove(HttpHeaders.EXPECT);
                client.response().writeContinue();
            }
            Buffer body = Buffer.buffer();
            Promise<Boolean> fits = Promise.promise();
            client.handler(part -> {
                        if (body.length() > COLLECTED_BYTES
                                || body.appendBuffer(part).length() > COLLECTED_BYTES) {
                            fits.tryComplete(false);
                        }
                    })
                    .exceptionHandler(fits::tryFail)
                    .endHandler(ended -> fits.tryComplete(true))
                    .resume();
            return fits.future().compose(whole -> {
                if (!whole) {
                    return Future.succeededFuture(refuse(
                            request.response(),
                            Problem.of(
                                    ErrorCode.BODY_TOO_LARGE,
                                    "A body without Content-Length is limited to " + COLLECTED_BYTES + " bytes")));
                }
                request.headers().remove(HttpHeaders.TRANSFER_ENCODING);
                if (!isSafe(context)) {
                    request.setBody(Body.body(body));
                    return context.sendRequest();
                }
                return sendSafely(context, body);
            });
        }

        /** If a signed request has arrived before its connection broke, the gateway refuses the repeated nonce. */
        private Future<ProxyResponse> sendSafely(ProxyContext context, Buffer body) {
            ProxyRequest request = context.request();
            AtomicInteger attempts = new AtomicInteger();
            return SafeRequests.send(vertx, () -> {
                        attempts.incrementAndGet();
                        request.setBody(body.length() == 0 ? null : Body.body(body));
                        return context.sendRequest();
                    })
                    .compose(response -> {
                        if (attempts.get() > 1
                                && response.getStatusCode() == 401
                                && request.headers().contains("Bourse-Nonce")) {
                            response.release();
                            return Future.failedFuture("the response to a signed request was lost");
                        }
                        return Future.succeededFuture(response);
                    });
        }

        private static ProxyResponse refuse(ProxyResponse response, Problem problem) {
            return response.setStatusCode(problem.code().status())
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .setBody(Body.body(Responses.document(problem).toBuffer(), PROBLEM));
        }

        @Override
        public Future<Void> handleProxyResponse(ProxyContext context) {
            ProxyResponse response = context.response();
            // The response to the client already has the request id.
            response.headers().remove(CommonHeaders.REQUEST_ID);
            String user = response.headers().get(ConnectionGuard.USER);
            if (user != null) {
                connection.usedBy(Party.of(user));
                response.headers().remove(ConnectionGuard.USER);
            }
            if (response.proxiedResponse() == null && response.getStatusCode() != ErrorCode.BODY_TOO_LARGE.status()) {
                refuse(response, unanswered(context));
            }
            return context.isWebSocket() && response.getStatusCode() == 101 ? join(context) : response.send();
        }

        /**
         * The error for a call without an answer. Status 503 promises that nothing was done, so it is not used if the
         * call may have changed something. The client would otherwise send an order twice.
         */
        private Problem unanswered(ProxyContext context) {
            return isSafe(context) || context.get(SENT, Boolean.class) == null
                    ? Problem.of(ErrorCode.UNAVAILABLE, "The " + group + " group is not responding")
                    : Problem.of(
                            ErrorCode.UNKNOWN_OUTCOME,
                            "The " + group + " group did not respond and may have executed the request");
        }

        /** Connects both sockets with back-pressure, which the proxy library does not support. */
        private Future<Void> join(ProxyContext context) {
            NetSocket server = context.response().proxiedResponse().netSocket();
            server.pause();
            HttpServerRequest request = context.request().proxiedRequest();
            request.response()
                    .setStatusCode(101)
                    .headers()
                    .addAll(context.response().headers());
            return request.toNetSocket()
                    .onSuccess(client -> {
                        // The upstream group knows the user of this WebSocket, and applies its own limits.
                        connection.upgraded();
                        client.pipeTo(server);
                        server.pipeTo(client);
                    })
                    .onFailure(failed -> server.close())
                    .mapEmpty();
        }
    }
}
