package dev.bourse.platform.http;

import dev.bourse.platform.access.AccessToken;
import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import org.jspecify.annotations.Nullable;

/** Authenticates requests to the services that only read access tokens. */
public final class BearerTokens {
    private BearerTokens() {}

    /**
     * The token in an {@code Authorization} header.
     *
     * @throws Problem if it does not belong to an active session, or if that is unknown
     */
    public static AccessToken require(SessionReader sessions, @Nullable String authorization, long nowMillis) {
        return switch (sessions.bearer(authorization, nowMillis)) {
            case SessionReader.Unauthenticated nobody ->
                throw Problem.of(ErrorCode.NOT_AUTHENTICATED, "This endpoint requires an access token")
                        .field("Authorization");
            case SessionReader.Unknown unknown -> throw Problem.of(ErrorCode.SESSIONS_UNKNOWN, unknown.reason());
            case SessionReader.Live live -> live.token();
        };
    }
}
