package dev.bourse.shared.http;

import dev.bourse.shared.access.AccessToken;
import dev.bourse.shared.access.SessionReader;
import dev.bourse.shared.http.problem.ErrorCode;
import dev.bourse.shared.http.problem.Problem;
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
            case SessionReader.Nobody nobody ->
                throw Problem.of(ErrorCode.NOT_AUTHENTICATED).field("Authorization");
            case SessionReader.Unknown unknown -> throw Problem.of(ErrorCode.SESSIONS_UNKNOWN, unknown.reason());
            case SessionReader.Live live -> live.token();
        };
    }
}
