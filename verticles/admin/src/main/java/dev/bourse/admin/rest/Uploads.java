package dev.bourse.admin.rest;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.RateLimitHeaders;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.limit.Connections;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

/**
 * Accepts the large bodies of KYC documents and preferences. To protect the memory, only users with a session can send
 * them, and few at a time. An unfinished upload is evicted by newer ones, see {@link Connections}. Runs on the
 * gateway's context.
 */
final class Uploads {
    private static final String PATH = "/v1/account/documents/:sha256";
    private static final String PREFERENCE = "/v1/preferences/:name";
    private static final int MAX_DOCUMENTS = 32;
    private static final int DOCUMENTS_OF_PARTY = 10;
    private static final int MAX_PREFERENCES = 256;
    private static final int PREFERENCES_OF_PARTY = 64;
    private static final double PER_SECOND = 0.2;
    private static final int BURST = 20;
    private static final int REMEMBERED = 10_000;
    /** The JSON around the file. */
    private static final int OTHER_BYTES = 1_024;

    private final Authentication authentication;
    private final Clock clock;
    private final TokenBuckets<String> rates = new TokenBuckets<>(PER_SECOND, BURST, REMEMBERED);
    private final RateLimiter rateLimiter;
    private final Connections<RoutingContext> documents =
            new Connections<>(MAX_DOCUMENTS, DOCUMENTS_OF_PARTY, Uploads::evict);
    private final Connections<RoutingContext> preferences =
            new Connections<>(MAX_PREFERENCES, PREFERENCES_OF_PARTY, Uploads::evict);

    Uploads(Authentication authentication, RateLimiter rateLimiter, Clock clock) {
        this.authentication = authentication;
        this.clock = clock;
        this.rateLimiter = rateLimiter;
    }

    /**
     * @param maxDocument maximum number of bytes of a file, which is a third longer as Base64
     * @param maxPreference maximum number of characters of a preference
     */
    void mount(Router router, int maxDocument, int maxPreference) {
        router.put(PATH).handler(this::admit);
        router.put(PATH).handler(BodyHandler.create(false).setBodyLimit(maxDocument / 3 * 4 + OTHER_BYTES));
        mountPreference(router, HttpMethod.PUT, Call.SAVE_PREFERENCE, maxPreference);
        mountPreference(router, HttpMethod.POST, Call.MERGE_PREFERENCE, maxPreference);
    }

    private void mountPreference(Router router, HttpMethod method, Call call, int maxLength) {
        router.route(method, PREFERENCE).handler(context -> receive(context, authorize(call, context), preferences));
        // A character takes up to three bytes.
        router.route(method, PREFERENCE).handler(BodyHandler.create(false).setBodyLimit(3 * maxLength + OTHER_BYTES));
    }

    private Principal authorize(Call call, RoutingContext context) {
        String authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
        Principal principal =
                authorization == null ? Principal.PUBLIC : authentication.bearer(authorization, clock.millis());
        principal.authorize(call);
        return principal;
    }

    private void admit(RoutingContext context) {
        Principal principal = authorize(Call.SEND_DOCUMENT, context);
        rates.admit(
                principal.user(), clock.monotonicNanos(), quota -> RateLimitHeaders.report(quota, context.response()));
        receive(context, principal, documents);
    }

    private void receive(RoutingContext context, Principal principal, Connections<RoutingContext> uploads) {
        ConnectionGuard.Guarded connection = ConnectionGuard.of(context);
        Party party = rateLimiter.party(principal, connection.client());
        connection.usedBy(party);
        uploads.put(context, party);
        context.addEndHandler(ended -> uploads.remove(context));
        context.next();
    }

    /** An upload that has arrived completely is about to be stored, so it is allowed to finish. */
    private static void evict(RoutingContext upload, Connections.Limit limit) {
        if (!upload.request().isEnded()) {
            Responses.fail(
                    upload,
                    Problem.of(
                                    ErrorCode.TOO_MANY_REQUESTS,
                                    "Too many uploads are in progress, so the oldest was aborted. Retry the request")
                            .retryAfter(1));
            ConnectionGuard.of(upload).abort();
        }
    }
}
