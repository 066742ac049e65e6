package dev.bourse.platform.http;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.function.Supplier;

/**
 * Decides which web pages may use a server. A browser sends the page's origin in the header {@code Origin}, programs
 * send none. The check prevents foreign pages from using a visitor's network address. It does not replace
 * authentication, which works without cookies.
 */
public final class AllowedOrigins {
    private static final String METHODS = "GET, POST, PUT, DELETE";
    private static final String HEADERS = "Authorization, Bourse-Code, Content-Type, X-Request-Id";
    private static final String EXPOSED = "Retry-After, X-Request-Id, " + RateLimitHeaders.NAMES;
    /** Seconds for which a browser may cache the answer to a preflight request. */
    private static final String MAX_AGE = "600";

    private final Supplier<List<Origin>> allowed;

    /** @param allowed read at each request that has an origin */
    public AllowedOrigins(Supplier<List<Origin>> allowed) {
        this.allowed = allowed;
    }

    /**
     * Returns true if the request's page may use the server, and sets the CORS headers, which also apply to a later
     * error. The server's own origin is always allowed. Its pages, pages behind the same Ingress, and WebSocket
     * libraries of programs send it.
     */
    boolean admits(HttpServerRequest request) {
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        HttpServerResponse response = request.response().putHeader(HttpHeaders.VARY, HttpHeaders.ORIGIN);
        if (origin == null || isOwn(origin, request)) {
            return true;
        }
        if (allowed.get().stream().noneMatch(each -> each.text().equals(origin))) {
            return false;
        }
        response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
                .putHeader(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, EXPOSED);
        return true;
    }

    /** Returns true if the request is a CORS preflight request, which needs no authentication. */
    public static boolean isPreflight(HttpServerRequest request) {
        return request.method().equals(HttpMethod.OPTIONS)
                && request.headers().contains(HttpHeaders.ORIGIN)
                && request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD);
    }

    /** Answers a preflight request of an allowed page. */
    public static void answerPreflight(HttpServerRequest request) {
        request.response()
                .setStatusCode(204)
                .putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, METHODS)
                .putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, HEADERS)
                .putHeader(HttpHeaders.ACCESS_CONTROL_MAX_AGE, MAX_AGE)
                .end();
    }

    private static boolean isOwn(String origin, HttpServerRequest request) {
        HostAndPort authority = request.authority();
        if (authority == null) {
            return false;
        }
        String host = authority.port() < 0 ? authority.host() : authority.host() + ":" + authority.port();
        return origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
    }
}
