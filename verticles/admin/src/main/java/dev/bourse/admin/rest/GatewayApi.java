package dev.bourse.admin.rest;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.PrivateAccess;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.SecondFactorCodes;
import dev.bourse.platform.http.AccessPolicy;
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
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The REST API under {@code /v1}. A request passes the body handler, authentication, the rate limits, authorization and
 * the contract, before its handler is called. Runs on the gateway's context.
 */
public final class GatewayApi {
    /** The group whose calls in the contract are answered here. */
    public static final String GROUP = "gateway";

    /** Path on which WebSockets are opened. */
    public static final String SOCKETS = "/v1/stream";

    private static final String COUNTED = "counted";
    private static final String PRINCIPAL = "principal";

    private final Calls calls;
    private final Authentication authentication;
    private final RateLimiter rateLimiter;

    private final Clock clock;
    private final Sizes sizes;
    private final Map<Call, Counter> answered = new EnumMap<>(Call.class);
    private final Map<Call, Counter> refused = new EnumMap<>(Call.class);

    /**
     * The maximum sizes of bodies.
     *
     * @param body bytes of a request's body
     * @param document bytes of the file of a KYC document
     * @param preference characters of a user's preference
     */
    public record Sizes(int body, int document, int preference) {}

    public GatewayApi(
            Calls calls,
            Authentication authentication,
            RateLimiter rateLimiter,
            Clock clock,
            Sizes sizes,
            Telemetry telemetry) {
        this.calls = calls;
        this.authentication = authentication;
        this.rateLimiter = rateLimiter;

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
     * @param sockets opens a WebSocket. This is limited by the table of WebSockets, not by the rate limit of the
     *     address
     */
    public void mount(Router router, Vertx vertx, Contract contract, Handler<RoutingContext> sockets) {
        router.route().handler(GatewayApi::secure);
        router.options().handler(GatewayApi::answerPreflight);
        router.get(SOCKETS).handler(sockets);
        new Uploads(authentication, rateLimiter, clock).mount(router, sizes.document(), sizes.preference());
        router.route().handler(BodyHandler.create(false).setBodyLimit(sizes.body()));
        router.delete(SessionCookie.PATH).handler(GatewayApi::deleteCookie);
        router.route().handler(this::authenticate);
        router.route().subRouter(ContractRouter.create(vertx, contract, this::answer));
        router.route().failureHandler(this::fail);
    }

    /** Before authentication, the only unexpected failure is a body that violates HTTP. */
    private void fail(RoutingContext context) {
        try {
            // A request that did not result in a call is counted too.
            if (context.get(COUNTED) == null) {
                admit(context, Objects.requireNonNullElse(context.get(PRINCIPAL), Principal.PUBLIC), false);
            }
        } catch (Problem tooMany) {
            Responses.fail(context, tooMany);
            return;
        }
        int status = context.statusCode();
        boolean known = context.get(PRINCIPAL) != null || context.failure() instanceof Problem;
        if (known || (status >= 400 && status < 500)) {
            Responses.fail(context);
        } else {
            Responses.fail(
                    context, Problem.of(ErrorCode.MALFORMED_BODY, "The body is incomplete or is not valid HTTP"));
        }
    }

    private static void secure(RoutingContext context) {
        context.response()
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader("X-Content-Type-Options", "nosniff")
                .putHeader("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
        context.next();
    }

    private void admit(RoutingContext context, Principal principal, boolean cancels) {
        Address address = ConnectionGuard.of(context).client();
        context.put(COUNTED, true);
        context.addBodyEndHandler(sent ->
                rateLimiter.answered(principal, address, context.response().bytesWritten()));
        try {
            rateLimiter.admit(principal, address, cancels);
        } finally {
            rateLimiter.report(principal, address, context.response());
        }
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
        ConnectionGuard.Guarded connection = ConnectionGuard.of(context);
        Principal principal = authentication.principal(
                context.request().headers(),
                context.request().method().name(),
                context.request().uri(),
                body == null ? new byte[0] : body.getBytes(),
                connection.client(),
                clock.millis());
        ConnectionGuard.usedBy(context, rateLimiter.party(principal, connection.client()));
        context.put(PRINCIPAL, principal);
        context.next();
    }

    private Future<Reply> answer(String operation, RoutingContext context) {
        Call call = Call.of(operation).orElseThrow();
        Principal principal = Objects.requireNonNull(context.<Principal>get(PRINCIPAL));
        Address address = ConnectionGuard.of(context).client();
        Future<Reply> reply;
        try {
            if (!CallPriority.limitsItself(call)) {
                admit(context, principal, isProtective(call, principal, context));
            }
            if (AccessPolicy.modeOf(context) == AccessPolicy.Mode.PRIVATE) {
                PrivateAccess.check(call, principal, AccessPolicy.isForwarded(context.request()));
            }
            Fields parameters = new Fields(Requests.parameters(context));
            // A caller that may not make the call gets that error first, even if the body is invalid.
            Fields body = principal.isAuthorized(call) ? Fields.of(Requests.body(context)) : Fields.ABSENT;
            Optional<SessionCookie> cookie = SessionCookie.of(context.request());
            if (call == Call.REFRESH && cookie.isPresent()) {
                body = cookie.get().refreshBody();
            }
            String code = Objects.requireNonNullElse(context.request().getHeader(SecondFactorCodes.HEADER), "");
            reply = calls.answer(
                    call, new Request(principal, address, parameters, body, 0, code), AccessPolicy.modeOf(context));
            if (call == Call.ORDER_BATCH) {
                // Report the limit again, because each command of the batch has counted as a call.
                rateLimiter.report(principal, address, context.response());
            }
            if (cookie.isPresent()) {
                reply = reply.map(answer -> cookie.get().store(answer, authentication));
            }
        } catch (RuntimeException fault) {
            reply = Future.failedFuture(fault);
        }
        return reply.onComplete(result -> count(answered, call), fault -> count(refused, call));
    }

    /** A batch with an invalid body is counted first, and gets its error afterwards. */
    private static boolean isProtective(Call call, Principal principal, RoutingContext context) {
        try {
            return (call == Call.ORDER_BATCH && principal.isAuthorized(call))
                    ? CallPriority.cancels(
                            call, Fields.of(Requests.body(context)).asMap())
                    : CallPriority.isProtective(call);
        } catch (Problem invalid) {
            return false;
        }
    }

    private static void count(Map<Call, Counter> counters, Call call) {
        Objects.requireNonNull(counters.get(call)).increment();
    }

    private static Counter count(Telemetry telemetry, Call call, String outcome) {
        return telemetry.counter(
                "gateway.calls", "REST requests by outcome", "call", call.operation(), "outcome", outcome);
    }
}
