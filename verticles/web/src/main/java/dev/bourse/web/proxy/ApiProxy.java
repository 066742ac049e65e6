package dev.bourse.web.proxy;

import dev.bourse.platform.http.CommonHeaders;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.TrustedProxies;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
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
import io.vertx.httpproxy.ProxyResponse;
import java.net.URI;
import java.util.Set;

/** Forwards API calls and WebSockets to the groups that answer them. */
public final class ApiProxy {
    private static final int MAX_CALLS = 256;
    private static final int MAX_WAITING_CALLS = 1_024;
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final long RESPONSE_TIMEOUT_MILLIS = 30_000;

    /** Shorter than the time after which any group closes an idle connection. */
    private static final int KEEP_ALIVE_SECONDS = 10;

    private static final MediaType PROBLEM = MediaType.parse("application/problem+json");

    /** Headers by which a client could claim a false address. */
    private static final Set<String> CLIENT_ADDRESS_HEADERS = Set.of("Forwarded", "X-Real-IP", "X-Forwarded-For");

    private final Upstreams upstreams;
    private final TrustedProxies proxies;
    private final HttpClient calls;
    private final HttpClient sockets;

    /**
     * @param proxies trusted proxies in front of this server
     * @param maxSockets WebSockets at a time
     */
    public ApiProxy(Vertx vertx, Upstreams upstreams, TrustedProxies proxies, int maxSockets) {
        this.upstreams = upstreams;
        this.proxies = proxies;
        HttpClientOptions options = new HttpClientOptions()
                .setConnectTimeout(CONNECT_TIMEOUT_MILLIS)
                .setKeepAliveTimeout(KEEP_ALIVE_SECONDS);
        calls = vertx.createHttpClient(
                options, new PoolOptions().setHttp1MaxSize(MAX_CALLS).setMaxWaitQueueSize(MAX_WAITING_CALLS));
        sockets = vertx.createHttpClient(
                options, new PoolOptions().setHttp1MaxSize(maxSockets).setMaxWaitQueueSize(0));
    }

    /** Adds the routes of all groups. */
    public void mount(Router router) {
        for (Upstream upstream : Upstream.values()) {
            HttpProxy proxy = HttpProxy.reverseProxy(calls)
                    .origin(proxied -> request(upstream, proxied))
                    .addInterceptor(new Interceptor(upstream, proxies), true);
            router.route(upstream.prefix() + "/*").handler(context -> forward(context, upstream, proxy));
        }
    }

    private void forward(RoutingContext context, Upstream upstream, HttpProxy proxy) {
        if (upstreams.origin(upstream).isPresent()) {
            proxy.handle(context.request());
        } else {
            Responses.fail(
                    context,
                    Problem.of(
                            ErrorCode.NOT_CONFIGURED,
                            "The group " + upstream.group() + " is not configured (setting " + upstream.setting()
                                    + ")"));
        }
    }

    private Future<HttpClientRequest> request(Upstream upstream, ProxyContext proxied) {
        Origin origin = upstreams.origin(upstream).orElseThrow();
        URI address = URI.create(origin.text());
        boolean encrypted = address.getScheme().equals("https");
        RequestOptions options = new RequestOptions()
                .setHost(address.getHost())
                .setPort(address.getPort() >= 0 ? address.getPort() : encrypted ? 443 : 80)
                .setSsl(encrypted)
                .setSslOptions(origin.clientTls());
        return proxied.isWebSocket()
                // The end of the connection is not an error.
                ? sockets.request(options).onSuccess(opened -> opened.exceptionHandler(ended -> {}))
                : calls.request(options.setIdleTimeout(RESPONSE_TIMEOUT_MILLIS));
    }

    /** Adjusts each request and its response. */
    private record Interceptor(Upstream upstream, TrustedProxies proxies) implements ProxyInterceptor {
        @Override
        public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
            MultiMap headers = context.request().headers();
            String client = proxies.client(context.request().proxiedRequest()).toString();
            CLIENT_ADDRESS_HEADERS.forEach(headers::remove);
            headers.set("X-Forwarded-For", client);
            // The security checks have accepted the origin of the request. The group behind cannot check it.
            headers.remove(HttpHeaders.ORIGIN);
            return context.sendRequest();
        }

        @Override
        public Future<Void> handleProxyResponse(ProxyContext context) {
            ProxyResponse response = context.response();
            // The response to the client has the id already.
            response.headers().remove(CommonHeaders.REQUEST_ID);
            if (response.proxiedResponse() == null) {
                Problem problem =
                        Problem.of(ErrorCode.UNAVAILABLE, "The group " + upstream.group() + " does not answer");
                response.setStatusCode(problem.code().status())
                        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                        .setBody(Body.body(Responses.document(problem).toBuffer(), PROBLEM));
            }
            return context.isWebSocket() && response.getStatusCode() == 101 ? join(context) : response.send();
        }

        /** Connects both sockets with back-pressure, which the proxy library does not support. */
        private static Future<Void> join(ProxyContext context) {
            NetSocket group = context.response().proxiedResponse().netSocket();
            group.pause();
            HttpServerRequest request = context.request().proxiedRequest();
            request.response()
                    .setStatusCode(101)
                    .headers()
                    .addAll(context.response().headers());
            return request.toNetSocket()
                    .onSuccess(client -> {
                        client.pipeTo(group);
                        group.pipeTo(client);
                    })
                    .onFailure(failed -> group.close())
                    .mapEmpty();
        }
    }
}
