package dev.bourse.gateway.rest;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.platform.http.RateLimitHeaders;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;

/**
 * Accepts the large bodies of KYC documents and preferences. To protect the memory, only users with a session can send
 * them, and few documents at a time. Runs on the gateway's context.
 */
final class Uploads {
    /** The most characters of a preference, as the contract has it. */
    private static final int MAX_PREFERENCE_LENGTH = 64 * 1024;

    private static final String PATH = "/v1/account/documents/:sha256";
    private static final String PREFERENCE = "/v1/preferences/:name";
    private static final int MAX_AT_A_TIME = 8;
    private static final double PER_SECOND = 0.2;
    private static final int BURST = 20;
    private static final int REMEMBERED = 10_000;
    /** The JSON around the file. */
    private static final int OTHER_BYTES = 1_024;

    private final Authentication authentication;
    private final Clock clock;
    private final TokenBuckets<String> rates = new TokenBuckets<>(PER_SECOND, BURST, REMEMBERED);
    private int active;

    Uploads(Authentication authentication, Clock clock) {
        this.authentication = authentication;
        this.clock = clock;
    }

    /** @param maxDocument maximum number of bytes of a file, which is a third longer as Base64 */
    void mount(Router router, int maxDocument) {
        router.put(PATH).handler(this::admit);
        router.put(PATH).handler(BodyHandler.create(false).setBodyLimit(maxDocument / 3 * 4 + OTHER_BYTES));
        router.put(PREFERENCE).handler(context -> {
            authorize(Call.SAVE_PREFERENCE, context);
            context.next();
        });
        // A character takes up to three bytes.
        router.put(PREFERENCE).handler(BodyHandler.create(false).setBodyLimit(3 * MAX_PREFERENCE_LENGTH + OTHER_BYTES));
    }

    private Principal authorize(Call call, RoutingContext context) {
        String authorization = context.request().getHeader(HttpHeaders.AUTHORIZATION);
        Principal principal =
                authorization == null ? Principal.PUBLIC : authentication.bearer(authorization, clock.millis());
        call.check(principal);
        return principal;
    }

    private void admit(RoutingContext context) {
        rates.admit(
                authorize(Call.SEND_DOCUMENT, context).user(),
                clock.nanos(),
                quota -> RateLimitHeaders.report(quota, context.response()));
        if (active >= MAX_AT_A_TIME) {
            throw Problem.of(ErrorCode.OVERLOADED, "Too many documents arrive at the moment. Retry the request")
                    .retryAfter(1);
        }
        active++;
        context.addEndHandler(ended -> active--);
        context.next();
    }
}
