package dev.bourse.web.site;

import dev.bourse.platform.http.AllowedOrigins;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Checks each request before all other handlers, and sets the security headers. It rejects requests to unknown host
 * names, which prevents DNS rebinding, and requests from pages of other origins.
 */
public final class SecurityHandler implements Handler<RoutingContext> {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; "
            + "img-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; connect-src 'self'";

    private static final AllowedOrigins OWN = new AllowedOrigins(List::of);

    private final List<String> allowedHosts;

    /** @param allowedHosts host names without ports, or {@code *} */
    public SecurityHandler(List<String> allowedHosts) {
        this.allowedHosts =
                allowedHosts.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }

    @Override
    public void handle(RoutingContext context) {
        context.addHeadersEndHandler(sent -> secure(context.response().headers()));
        HttpServerRequest request = context.request();
        HostAndPort authority = request.authority();
        if (authority == null || !isAllowed(authority.host())) {
            Responses.fail(
                    context,
                    Problem.of(
                                    ErrorCode.WRONG_HOST,
                                    "The host name is not allowed, allowed are " + allowedHosts
                                            + " (setting web.allowed-hosts)")
                            .field("Host"));
            return;
        }
        if (!OWN.admits(request)) {
            Responses.fail(context, AllowedOrigins.refusal());
            return;
        }
        context.next();
    }

    private boolean isAllowed(@Nullable String host) {
        return host != null && (allowedHosts.contains("*") || allowedHosts.contains(host.toLowerCase(Locale.ROOT)));
    }

    private static void secure(MultiMap headers) {
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("X-Frame-Options", "DENY");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Cross-Origin-Opener-Policy", "same-origin");
        // SockJS allows every origin by default.
        headers.remove(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN);
        headers.remove(HttpHeaders.ACCESS_CONTROL_ALLOW_CREDENTIALS);
    }
}
