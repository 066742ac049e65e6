package dev.bourse.admin.rest;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.identity.Sessions;
import dev.bourse.admin.identity.Signatures;
import dev.bourse.admin.identity.Signatures.Signed;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the caller of a request by its access token, its signature or a service's key. Without them, the caller is the
 * public. Runs on the gateway's context.
 */
public final class Authentication {
    private static final String BEARER = "Bearer ";

    private final Sessions sessions;
    private final Signatures signatures;
    private final Function<String, Optional<Principal>> services;

    /** @param services finds the bank or the identity service by its key */
    public Authentication(Sessions sessions, Signatures signatures, Function<String, Optional<Principal>> services) {
        this.services = services;
        this.sessions = sessions;
        this.signatures = signatures;
    }

    /** The caller of a request. Rejects a request whose credentials are not valid. */
    public Principal principal(
            MultiMap headers, String method, String target, byte[] body, Address from, long nowMillis) {
        String authorization = headers.get(HttpHeaders.AUTHORIZATION);
        Optional<Signed> signed = signed(
                headers.get("Bourse-Key"),
                headers.get("Bourse-Timestamp"),
                headers.get("Bourse-Nonce"),
                headers.get("Bourse-Signature"));
        if (authorization != null && signed.isPresent()) {
            throw invalidToken("Send either an access token or a signature, not both");
        }
        if (signed.isPresent()) {
            return signatures.principal(signed.get(), method, target, body, from, nowMillis);
        }
        return authorization == null ? Principal.PUBLIC : bearer(authorization, nowMillis);
    }

    /** The caller with the given access token. */
    public Principal token(String token, long nowMillis) {
        return sessions.principal(token, nowMillis)
                .orElseThrow(
                        () -> invalidToken("The access token is invalid or has expired, or its session has ended"));
    }

    /** The caller of a signed login, which has no body. */
    public Principal signed(Signed signed, String method, String target, Address from, long nowMillis) {
        return signatures.principal(signed, method, target, new byte[0], from, nowMillis);
    }

    /** When an access token expires, in milliseconds since 1970 UTC. */
    public long expiryMillis(String token, long nowMillis) {
        return sessions.expiryMillis(token, nowMillis);
    }

    /** Returns true if the caller's session or key is still valid. */
    public boolean isValid(Principal principal, long nowMillis) {
        return sessions.isLive(principal, nowMillis) && signatures.isLive(principal, nowMillis);
    }

    /** The answer to a request that has begun a session. A page gets the refresh token as its cookie. */
    public Reply welcome(HttpServerRequest request, JsonObject tokens) {
        Reply reply = Reply.created(tokens);
        return SessionCookie.of(request)
                .map(cookie -> cookie.store(reply, this))
                .orElse(reply);
    }

    /** A new refresh token in the form for a cookie. */
    String reusable(String refreshToken) {
        return sessions.reusable(refreshToken);
    }

    /** The caller with the given value of the header {@code Authorization}. */
    Principal bearer(String authorization, long nowMillis) {
        if (!authorization.startsWith(BEARER)) {
            throw invalidToken("Authorization must be 'Bearer' followed by an access token");
        }
        String token = authorization.substring(BEARER.length());
        return services.apply(token).orElseGet(() -> token(token, nowMillis));
    }

    private static Optional<Signed> signed(
            @Nullable String key, @Nullable String timestamp, @Nullable String nonce, @Nullable String signature) {
        if (key == null && timestamp == null && nonce == null && signature == null) {
            return Optional.empty();
        }
        if (key == null || timestamp == null || nonce == null || signature == null) {
            throw Problem.of(
                            ErrorCode.INVALID_SIGNATURE,
                            "A signed request requires Bourse-Key,"
                                    + " Bourse-Timestamp, Bourse-Nonce and Bourse-Signature")
                    .field("Bourse-Signature");
        }
        return Optional.of(new Signed(key, timestamp, nonce, signature));
    }

    private static RuntimeException invalidToken(String detail) {
        return Problem.of(ErrorCode.INVALID_TOKEN, detail).field("Authorization");
    }
}
