package dev.bourse.platform.http;

import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Who may use the web, admin, gateway and query ports. As a route handler, it determines each request's {@link Mode}.
 *
 * @param mode from {@code http.access}
 * @param isExchange false for a signal service
 */
public record AccessPolicy(Mode mode, boolean isExchange) implements Handler<RoutingContext> {
    /** The key of the setting. */
    public static final String SETTING = "http.access";

    /** Tells an upstream group the mode of a proxied request. It can only restrict access, so it needs no signature. */
    public static final String HEADER = "Bourse-Access";

    /** Matches the names of the headers that proxies add. */
    public static final Predicate<String> FORWARDING =
            Pattern.compile("(?i)forwarded|x-forwarded-.*|x-real-ip|via").asMatchPredicate();

    private static final String KEY = Mode.class.getName();
    private static final String EXCHANGE = KEY + ".exchange";
    private static final List<String> LISTENERS = List.of("web.host", "gateway.host", "history.host");

    /** From the least to the most restrictive. */
    public enum Mode {
        /** Only this machine has access, and sees everything. */
        LOCAL,
        /** Anyone can read market data and signals, but not formulas. */
        PUBLIC,
        /** Everything requires a login or an API key. */
        PRIVATE
    }

    private enum Choice {
        AUTO,
        PUBLIC,
        PRIVATE
    }

    /** Reads the policy of a process whose settings say whether it belongs to an exchange. */
    public static AccessPolicy from(Settings settings) {
        return from(settings, MarketOptions.from(settings).trading());
    }

    /** Reads the policy. By default, a signal service is private as soon as other hosts may reach it. */
    public static AccessPolicy from(Settings settings, boolean isExchange) {
        boolean exposed = !AllowedHosts.from(settings).names().isEmpty()
                || settings.local(TrustedProxies.SETTING).isPresent()
                || LISTENERS.stream()
                        .flatMap(key -> settings.local(key).stream())
                        .anyMatch(host -> !isLoopback(host));
        Mode beyondLocal = isExchange ? Mode.PUBLIC : Mode.PRIVATE;
        Mode mode = switch (settings.choice(SETTING, Choice.AUTO)) {
            case AUTO -> exposed ? beyondLocal : Mode.LOCAL;
            case PUBLIC -> Mode.PUBLIC;
            case PRIVATE -> Mode.PRIVATE;
        };
        return new AccessPolicy(mode, isExchange);
    }

    /** Rejects a feature of an exchange that cannot authenticate, if access is private. */
    public static void requirePublic(Settings settings, String key) {
        if (from(settings, true).isPrivate()) {
            settings.fault(
                    key, "is not allowed with " + SETTING + "=private, because it uses market data without a login");
        }
    }

    /** The mode of a request. Without a policy on its route, it is private. */
    public static Mode modeOf(RoutingContext context) {
        return context.get(KEY, Mode.PRIVATE);
    }

    /** Whether a request has passed a proxy, including the web group. Some add no header, but downgrade to HTTP/1.0. */
    public static boolean isForwarded(HttpServerRequest request) {
        return request.version() == HttpVersion.HTTP_1_0
                || request.headers().names().stream().anyMatch(FORWARDING);
    }

    /** The response to an anonymous request in private mode. */
    public static Problem loginRequired() {
        return Problem.of(
                        ErrorCode.NOT_AUTHENTICATED,
                        "This service is private. Log in, or sign the request with an API key")
                .field("Authorization");
    }

    public boolean isPrivate() {
        return mode == Mode.PRIVATE;
    }

    /** Whether a request needs the export permission for SQL. An exchange's public history needs none. */
    static boolean restrictsExport(RoutingContext context) {
        return modeOf(context) == Mode.PRIVATE || (modeOf(context) == Mode.PUBLIC && !context.get(EXCHANGE, false));
    }

    @Override
    public void handle(RoutingContext context) {
        context.put(KEY, determine(context)).put(EXCHANGE, isExchange).next();
    }

    private Mode determine(RoutingContext context) {
        String ofProxy = context.request().getHeader(HEADER);
        if (Mode.PRIVATE.name().equals(ofProxy)) {
            return Mode.PRIVATE;
        }
        if (mode != Mode.LOCAL
                || !isForwarded(context.request())
                || (Mode.LOCAL.name().equals(ofProxy)
                        && ConnectionGuard.of(context).client().isLoopback())) {
            return mode;
        }
        if (isExchange) {
            return Mode.PUBLIC;
        }
        throw Problem.of(
                ErrorCode.NOT_ALLOWED,
                "The request came through a proxy, but this service is set up for local use. Set " + SETTING
                        + " to private or public for all its processes");
    }

    private static boolean isLoopback(String host) {
        return host.equals("localhost")
                || Address.find(host).filter(Address::isLoopback).isPresent();
    }
}
