package dev.bourse.platform.http;

import dev.bourse.platform.flow.Quota;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;

/** Shows a client the state of its rate limit, as in version 6 of the IETF draft "RateLimit header fields for HTTP". */
public final class RateLimitHeaders {
    /** The names of the headers, as CORS lists them. */
    static final String NAMES = "RateLimit-Limit, RateLimit-Remaining, RateLimit-Reset";

    private static final CharSequence LIMIT = HttpHeaders.createOptimized("ratelimit-limit");
    private static final CharSequence REMAINING = HttpHeaders.createOptimized("ratelimit-remaining");
    private static final CharSequence RESET = HttpHeaders.createOptimized("ratelimit-reset");

    private RateLimitHeaders() {}

    /** Sets the rate limit headers of a response, unless they already show a limit with fewer calls left. */
    public static void report(Quota quota, HttpServerResponse response) {
        MultiMap headers = response.headers();
        String other = headers.get(REMAINING);
        if (other == null || quota.remaining() <= Long.parseLong(other)) {
            headers.set(LIMIT, String.valueOf(quota.limit()))
                    .set(REMAINING, String.valueOf(quota.remaining()))
                    .set(RESET, String.valueOf(quota.resetSeconds()));
        }
    }

    /**
     * Corrects the headers of a response with status 429. If a limit for one operation, such as logins, refused the
     * request, the headers would otherwise show the calls left under the general limits.
     */
    static void reportRefusal(HttpServerResponse response, long retryAfterSeconds) {
        MultiMap headers = response.headers();
        if (!"0".equals(headers.get(REMAINING))) {
            headers.remove(LIMIT).set(REMAINING, "0").set(RESET, String.valueOf(retryAfterSeconds));
        }
    }
}
