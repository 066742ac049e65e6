package dev.bourse.platform.http;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.AccessPolicy.Mode;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates requests outside the gateway, and rejects anonymous ones in private mode. It verifies access tokens
 * itself, and has the gateway verify signatures, because only the gateway knows the secrets of API keys.
 *
 * <p>A stream outlives its access token, so the guard keeps asking whether its session or key is still valid, and
 * otherwise closes the connection. Runs on the server's event loop, after the {@link AccessPolicy} and any body
 * handler.
 */
public final class AccessGuard implements Handler<RoutingContext> {
    /** The query parameter for browsers, which cannot add headers to a stream's handshake (RFC 6750). */
    private static final String TOKEN = "access_token";

    private static final Logger LOG = LoggerFactory.getLogger(AccessGuard.class);
    private static final List<String> SIGNATURE =
            List.of("Bourse-Key", "Bourse-Timestamp", "Bourse-Nonce", "Bourse-Signature");
    private static final String KEY = Api.Caller.class.getName();
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final long CHECK_MILLIS = 1_000;

    /** Streams survive a restart of the gateway. After this time, a revocation may have been missed. */
    private static final long MAX_UNCONFIRMED_MILLIS = 60_000;

    /** As many callers as fit in the gateway's limit for a body. */
    private static final int BATCH = 100;

    private final GatewayClient verifier;
    private final GatewayClient checker;
    private final Supplier<Future<SessionReader>> sessions;
    private final Clock clock;

    /** Unfinished requests and WebSockets, with the time at which their caller was last confirmed. */
    private final Map<OpenRequest, Long> open = new HashMap<>();

    /** Verification is expensive, so each address may fail only so often. */
    private final TokenBuckets<Address> verifications = new TokenBuckets<>(10, 500, 100_000);

    private Future<?> checking = Future.succeededFuture();

    private record OpenRequest(RoutingContext context, Api.Caller caller) {
        ConnectionGuard.Guarded connection() {
            return ConnectionGuard.of(context);
        }
    }

    /** @param sessions returns a reader that follows the gateway */
    public AccessGuard(
            Vertx vertx, Supplier<Optional<Origin>> gateway, Supplier<Future<SessionReader>> sessions, Clock clock) {
        this.sessions = sessions;
        this.clock = clock;
        // Separate connections, so that a flood of signatures cannot delay a revocation.
        verifier = new GatewayClient(vertx, gateway);
        checker = new GatewayClient(vertx, gateway);
        vertx.setPeriodic(CHECK_MILLIS, timer -> checkStreams());
    }

    /** Whether a request is local or from an operator, and so may see the formulas and inputs of all engines. */
    public static boolean seesFormulas(RoutingContext context) {
        Api.Caller caller = context.get(KEY);
        return AccessPolicy.modeOf(context) == Mode.LOCAL || (caller != null && isOperator(caller));
    }

    /** Whether a request has credentials, valid or not. */
    public static boolean hasCredentials(HttpServerRequest request) {
        return isSigned(request) || authorization(request) != null;
    }

    /** Skips authentication unless the request is private, for routes that treat all users alike. */
    public void ifPrivate(RoutingContext context) {
        if (AccessPolicy.modeOf(context) == Mode.PRIVATE) {
            handle(context);
        } else {
            context.next();
        }
    }

    @Override
    public void handle(RoutingContext context) {
        Mode mode = AccessPolicy.modeOf(context);
        HttpServerRequest request = context.request();
        if (mode == Mode.LOCAL || (mode == Mode.PUBLIC && !hasCredentials(request))) {
            context.next();
            return;
        }
        boolean unread = !request.isEnded();
        if (unread) {
            request.pause();
        }
        authenticate(context).onComplete(result -> {
            if (unread) {
                request.resume();
            }
            if (result.succeeded() && (mode == Mode.PRIVATE || isOperator(result.result()))) {
                admit(context, result.result());
            }
            if (result.failed() && mode == Mode.PRIVATE) {
                context.fail(result.cause());
            } else {
                context.next();
            }
        });
    }

    private Future<Api.Caller> authenticate(RoutingContext context) {
        if (isSigned(context.request())) {
            return limited(context, () -> verifySignature(context));
        }
        String authorization = authorization(context.request());
        if (authorization == null) {
            return Future.failedFuture(AccessPolicy.loginRequired());
        }
        return sessions.get()
                .compose(reader -> reader.hasChecked(authorization)
                        ? verifyToken(reader, authorization)
                        : limited(context, () -> verifyToken(reader, authorization)));
    }

    private Future<Api.Caller> limited(RoutingContext context, Supplier<Future<Api.Caller>> verification) {
        Address address = ConnectionGuard.of(context).client().counted();
        long wait = verifications.take(address, clock.monotonicNanos());
        return wait > 0
                ? Future.failedFuture(TokenBuckets.refusal(wait))
                : verification.get().onSuccess(valid -> verifications.charge(address, -1, clock.monotonicNanos()));
    }

    private Future<Api.Caller> verifyToken(SessionReader reader, String authorization) {
        AccessToken token = BearerTokens.require(reader, authorization, clock.millis());
        return Future.succeededFuture(new Api.Caller()
                .user(token.user())
                .role(token.role().wireName())
                .credential("session:" + token.session()));
    }

    private Future<Api.Caller> verifySignature(RoutingContext context) {
        HttpServerRequest request = context.request();
        if (request.method().equals(HttpMethod.POST) && !context.body().available() && !request.isEnded()) {
            // The signature covers the body, which such a route reads only for users with a session.
            return Future.failedFuture(Problem.of(ErrorCode.NOT_AUTHENTICATED, "This endpoint requires an access token")
                    .field("Authorization"));
        }
        Buffer body = context.body().buffer();
        MultiMap headers = GatewayClient.onBehalfOf(ConnectionGuard.of(context).client());
        SIGNATURE.forEach(name -> headers.add(name, request.headers().getAll(name)));
        headers.add(
                GatewayClient.SIGNED_REQUEST,
                request.method() + " " + request.uri() + " "
                        + Secret.sha256(body == null ? new byte[0] : body.getBytes()));
        return verifier.send(GatewayClient.CALLER, headers, null, AccessGuard::unavailable)
                .map(Api.Caller::new);
    }

    private void admit(RoutingContext context, Api.Caller caller) {
        OpenRequest request = new OpenRequest(context, caller);
        open.put(request, clock.monotonicMillis());
        context.put(KEY, caller).addEndHandler(ended -> {
            if (context.response().getStatusCode() != SWITCHING_PROTOCOLS) {
                open.remove(request);
            }
        });
    }

    private void checkStreams() {
        open.keySet().removeIf(request -> !request.connection().isOpen());
        long now = clock.monotonicMillis();
        List<OpenRequest> unconfirmed = open.entrySet().stream()
                .filter(entry -> now - entry.getValue() > MAX_UNCONFIRMED_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
        if (!unconfirmed.isEmpty()) {
            LOG.warn("closing {} streams, because the gateway has not confirmed their users", unconfirmed.size());
            unconfirmed.forEach(request -> request.connection().drop());
        }
        if (checking.isComplete()) {
            checking = Future.join(open.keySet().stream()
                    .gather(Gatherers.windowFixed(BATCH))
                    .map(batch -> check(batch, now))
                    .toList());
        }
    }

    private Future<?> check(List<OpenRequest> batch, long nowMillis) {
        Api.Callers callers = new Api.Callers()
                .callers(batch.stream().map(OpenRequest::caller).toList());
        return checker.send("/v1/callers/check", HttpHeaders.headers(), callers.json(), AccessGuard::unavailable)
                .map(body -> Set.copyOf(new Api.RevokedCredentials(body).revoked()))
                .onSuccess(revoked -> batch.forEach(request -> {
                    if (open.replace(request, nowMillis) != null
                            && revoked.contains(request.caller().credential())) {
                        request.connection().drop();
                    }
                }));
    }

    private static Problem unavailable() {
        return Problem.of(
                ErrorCode.SESSIONS_UNKNOWN, "Credentials cannot be checked, because the gateway is not responding");
    }

    private static boolean isOperator(Api.Caller caller) {
        return caller.role().equals(Role.OPERATOR.wireName());
    }

    private static boolean isSigned(HttpServerRequest request) {
        return request.headers().contains(SIGNATURE.getFirst());
    }

    private static @Nullable String authorization(HttpServerRequest request) {
        String query = request.query();
        String token = query != null && query.contains(TOKEN) ? request.getParam(TOKEN) : null;
        return token == null ? request.getHeader(HttpHeaders.AUTHORIZATION) : "Bearer " + token;
    }
}
