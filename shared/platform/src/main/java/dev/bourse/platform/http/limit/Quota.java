package dev.bourse.platform.http.limit;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;

/**
 * The state of a rate limit, which tells a client to slow down before it is refused. The headers are those of the IETF
 * draft "RateLimit header fields for HTTP", version 6.
 *
 * @param limit calls that a full bucket allows at once
 * @param remaining calls that are still allowed at once
 * @param resetSeconds seconds without a call until the bucket is full, rounded up
 */
public record Quota(long limit, long remaining, long resetSeconds) {
    /** The names of the headers, as CORS lists them. */
    public static final String HEADERS = "RateLimit-Limit, RateLimit-Remaining, RateLimit-Reset";

    private static final CharSequence LIMIT = HttpHeaders.createOptimized("ratelimit-limit");
    private static final CharSequence REMAINING = HttpHeaders.createOptimized("ratelimit-remaining");
    private static final CharSequence RESET = HttpHeaders.createOptimized("ratelimit-reset");

    /** Sets the headers of a response, unless it has those of a limit with fewer calls left. */
    public void report(HttpServerResponse response) {
        MultiMap headers = response.headers();
        String other = headers.get(REMAINING);
        if (other == null || remaining <= Long.parseLong(other)) {
            headers.set(LIMIT, String.valueOf(limit))
                    .set(REMAINING, String.valueOf(remaining))
                    .set(RESET, String.valueOf(resetSeconds));
        }
    }

    /**
     * Corrects the headers of a response with status 429. If the limit of a single call has refused it, such as that of
     * logins, they would otherwise show the calls that the general limits have left.
     */
    public static void reportRefusal(HttpServerResponse response, long retryAfterSeconds) {
        MultiMap headers = response.headers();
        if (!"0".equals(headers.get(REMAINING))) {
            headers.remove(LIMIT).set(REMAINING, "0").set(RESET, String.valueOf(retryAfterSeconds));
        }
    }
}
