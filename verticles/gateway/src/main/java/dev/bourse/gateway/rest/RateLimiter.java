package dev.bourse.gateway.rest;

import dev.bourse.gateway.access.Principal;
import dev.bourse.platform.http.RateLimitHeaders;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.http.HttpServerResponse;

/**
 * Limits the rate of calls per address and per caller. A caller is an API key, or a user with all sessions. Runs on the
 * gateway's context.
 */
public final class RateLimiter {
    private final Clock clock;
    private final TokenBuckets<Address> byAddress;
    private final TokenBuckets<String> byCaller;
    private final Counter limitedAddress;
    private final Counter limitedCaller;

    /**
     * The limits of calls. Bursts of twice the calls per second are allowed.
     *
     * @param ofAddress calls per second of an address
     * @param ofCaller calls per second of a caller
     * @param maxRemembered maximum number of addresses, and of callers, in the tables
     */
    public record Limits(double ofAddress, double ofCaller, int maxRemembered) {}

    public RateLimiter(Clock clock, Limits limits, Telemetry telemetry) {
        this.clock = clock;
        byAddress = new TokenBuckets<>(limits.ofAddress(), 2 * limits.ofAddress(), limits.maxRemembered());
        byCaller = new TokenBuckets<>(limits.ofCaller(), 2 * limits.ofCaller(), limits.maxRemembered());
        limitedAddress = telemetry.counter("gateway.limited", "calls rejected by the rate limits", "by", "address");
        limitedCaller = telemetry.counter("gateway.limited", "calls rejected by the rate limits", "by", "caller");
        telemetry.gauge(
                "gateway.limit.remembered",
                "addresses in the table of the rate limits",
                byAddress::size,
                "of",
                "address");
        telemetry.gauge(
                "gateway.limit.remembered", "callers in the table of the rate limits", byCaller::size, "of", "caller");
    }

    /** Changes the limits while the gateway runs. */
    public void change(Limits limits) {
        byAddress.change(limits.ofAddress(), 2 * limits.ofAddress(), limits.maxRemembered());
        byCaller.change(limits.ofCaller(), 2 * limits.ofCaller(), limits.maxRemembered());
    }

    /** Counts a call of an address, and rejects it if there are too many. */
    public void admit(Address address) {
        admit(byAddress, address.counted(), limitedAddress);
    }

    /** Counts a call of a caller, and rejects it if there are too many. */
    public void admit(Principal principal) {
        if (!principal.user().isEmpty()) {
            admit(byCaller, caller(principal), limitedCaller);
        }
    }

    /** Tells a client what is left of the limit of its address. */
    void report(Address address, HttpServerResponse response) {
        RateLimitHeaders.report(byAddress.quota(address.counted(), clock.nanos()), response);
    }

    /** Tells a client what is left of the limit of its user or key, if that is less. */
    void report(Principal principal, HttpServerResponse response) {
        if (!principal.user().isEmpty()) {
            RateLimitHeaders.report(byCaller.quota(caller(principal), clock.nanos()), response);
        }
    }

    private static String caller(Principal principal) {
        String credential = principal.credential();
        return credential.startsWith("key:") ? credential : "user:" + principal.user();
    }

    private <K> void admit(TokenBuckets<K> buckets, K key, Counter limited) {
        long wait = buckets.take(key, clock.nanos());
        if (wait > 0) {
            limited.increment();
            throw TokenBuckets.refusal(wait);
        }
    }
}
