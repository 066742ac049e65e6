package dev.bourse.gateway.rest;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.AllowedOrigins;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The REST API under {@code /v1}. A request passes the limits of its address, the body handler, authentication, the
 * limits of its caller, authorization and the contract, before its handler is called. Runs on the gateway's context.
 */
public final class GatewayApi {
    /** The group whose calls in the contract are answered here. */
    public static final String GROUP = "gateway";

    /** Path on which WebSockets are opened. */
    public static final String SOCKETS = "/v1/stream";

    private static final String ADDRESS = "address";
    private static final String PRINCIPAL = "principal";

    private final Calls calls;
    private final Authentication authentication;
    private final RateLimiter rateLimiter;
    private final ConnectionGuard guard;
    private final AllowedOrigins origins;
    private final Clock clock;
    private final Sizes sizes;
    private final Map<Call, Counter> answered = new EnumMap<>(Call.class);
    private final Map<Call, Counter> refused = new EnumMap<>(Call.class);

    /**
     * The maximum sizes of bodies.
     *
     * @param body bytes of a request's body
     * @param document bytes of the file of a KYC document
     */
    public record Sizes(int body, int document) {}

    public GatewayApi(
            Calls calls,
            Authentication authentication,
            RateLimiter rateLimiter,
            ConnectionGuard guard,
            AllowedOrigins origins,
            Clock clock,
            Sizes sizes,
            Telemetry telemetry) {
        this.calls = calls;
        this.authentication = authentication;
        this.rateLimiter = rateLimiter;
        this.guard = guard;
        this.origins = origins;
        this.clock = clock;
        this.sizes = sizes;
        for (Call call : Call.values()) {
            answered.put(call, count(telemetry, call, "answered"));
            refused.put(call, count(telemetry, call, "refused"));
        }
    }

    /**
     * Adds the routes of all operations of the contract, each of which is a {@link Call}, and of WebSockets.
     *
     * @param sockets opens a WebSocket for a client with the given address
     */
    public void mount(Router router, Vertx vertx, Contract contract, BiConsumer<HttpServerRequest, Address> sockets) {
        router.route().handler(this::admit);
        router.options().handler(GatewayApi::answerPreflight);
        router.get(SOCKETS)
                .handler(context ->
                        sockets.accept(context.request(), Objects.requireNonNull(context.<Address>get(ADDRESS))));
        new Uploads(authentication, clock).mount(router, sizes.document());
        router.route().handler(BodyHandler.create(false).setBodyLimit(sizes.body()));
        router.delete(SessionCookie.PATH).handler(GatewayApi::deleteCookie);
        router.route().handler(this::authenticate);
        router.route().subRouter(ContractRouter.create(vertx, contract, this::answer));
        router.route().failureHandler(GatewayApi::fail);
    }

    /** Before authentication, the only unexpected failure is a body that violates HTTP. */
    private static void fail(RoutingContext context) {
        int status = context.statusCode();
        boolean known = context.get(PRINCIPAL) != null || context.failure() instanceof Problem;
        if (known || (status >= 400 && status < 500)) {
            Responses.fail(context);
        } else {
            Responses.fail(context, Problem.of(ErrorCode.MALFORMED_BODY, "The body is incomplete or violates HTTP"));
        }
    }

    private void admit(RoutingContext context) {
        context.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        Address address = guard.address(context.request());
        if (!guard.begin(context.request()) || !guard.admits(address)) {
            context.request().connection().close();
            return;
        }
        context.put(ADDRESS, address);
        boolean admitted = origins.admits(context.request());
        try {
            rateLimiter.admit(address);
        } finally {
            rateLimiter.report(address, context.response());
        }
        if (!admitted) {
            throw AllowedOrigins.refusal();
        }
        context.next();
    }

    private static void answerPreflight(RoutingContext context) {
        if (AllowedOrigins.isPreflight(context.request())) {
            AllowedOrigins.answerPreflight(context.request());
        } else {
            context.next();
        }
    }

    /** Signs a browser out, even if its access token has expired. */
    private static void deleteCookie(RoutingContext context) {
        SessionCookie.of(context.request()).ifPresent(SessionCookie::delete);
        context.next();
    }

    private void authenticate(RoutingContext context) {
        Buffer body = context.body().buffer();
        Principal principal = authentication.principal(
                context.request().headers(),
                context.request().method().name(),
                context.request().uri(),
                body == null ? new byte[0] : body.getBytes(),
                Objects.requireNonNull(context.<Address>get(ADDRESS)),
                clock.millis());
        try {
            rateLimiter.admit(principal);
        } finally {
            rateLimiter.report(principal, context.response());
        }
        context.put(PRINCIPAL, principal);
        context.next();
    }

    private Future<Reply> answer(String operation, RoutingContext context) {
        Call call = Call.of(operation).orElseThrow();
        Principal principal = Objects.requireNonNull(context.<Principal>get(PRINCIPAL));
        Address address = Objects.requireNonNull(context.<Address>get(ADDRESS));
        Future<Reply> reply;
        try {
            Fields parameters = new Fields(Requests.parameters(context));
            // A caller that may not make the call gets that error first, even if the body is invalid.
            Fields body = call.admits(principal) ? Fields.of(Requests.body(context)) : Fields.ABSENT;
            Optional<SessionCookie> cookie = SessionCookie.of(context.request());
            if (call == Call.REFRESH && cookie.isPresent()) {
                body = cookie.get().refreshBody();
            }
            reply = calls.answer(call, new Request(principal, address, parameters, body));
            if (call == Call.ORDER_BATCH) {
                // Each of its commands has counted as a call.
                rateLimiter.report(principal, context.response());
            }
            if (cookie.isPresent()) {
                reply = reply.map(answer -> cookie.get().store(answer, authentication));
            }
        } catch (RuntimeException fault) {
            reply = Future.failedFuture(fault);
        }
        return reply.onComplete(result -> count(answered, call), fault -> count(refused, call));
    }

    private static void count(Map<Call, Counter> counters, Call call) {
        Objects.requireNonNull(counters.get(call)).increment();
    }

    private static Counter count(Telemetry telemetry, Call call, String outcome) {
        return telemetry.counter(
                "gateway.calls", "REST calls by outcome", "call", call.operation(), "outcome", outcome);
    }
}
