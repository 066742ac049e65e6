package dev.bourse.admin.call;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.RateLimitHeaders;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.Supplier;

/**
 * Limits the rate of calls per address and per caller. A caller is an API key, or a user with all sessions. Each
 * verified user has a separate address limit, so that nobody else at that address can use it up. Each of the user's
 * sessions and keys also has a reserve for cancels beyond both limits, which an attacker with a different, stolen
 * session or key cannot use up. Thread-safe, because queries and order entry share the limits.
 */
public final class RateLimiter {
    /** A large answer takes as long as many orders, so it counts as one more call for each block of this many bytes. */
    private static final int BYTES_OF_CALL = 8 * 1024;

    private static final int EXCESS_AT_ONCE = 5_000;
    private static final int EXCESS_A_SECOND = 50;

    /** Maximum number of addresses, and of callers, that are tracked. */
    private static final int MAX_REMEMBERED = 100_000;

    private final Clock clock;
    private final Users users;
    private final TokenBuckets<Source> byAddress;
    private final TokenBuckets<String> byCaller;
    private final TokenBuckets<String> reserves;
    private final TokenBuckets<String> excess;
    private final Counter limitedAddress;
    private final Counter limitedCaller;

    /**
     * The limits of calls. Bursts of twice the calls per second are allowed.
     *
     * @param ofAddress calls per second of an address
     * @param ofCaller calls per second of a caller, and as many further cancels
     */
    public record Limits(double ofAddress, double ofCaller) {}

    private record Source(Address address, Party party) {}

    public RateLimiter(Clock clock, Limits limits, Users users, Telemetry telemetry) {
        this.clock = clock;
        this.users = users;
        byAddress = new TokenBuckets<>(limits.ofAddress(), 2 * limits.ofAddress(), MAX_REMEMBERED);
        byCaller = new TokenBuckets<>(limits.ofCaller(), 2 * limits.ofCaller(), MAX_REMEMBERED);
        reserves = new TokenBuckets<>(limits.ofCaller(), 2 * limits.ofCaller(), MAX_REMEMBERED);
        excess = new TokenBuckets<>(EXCESS_A_SECOND, EXCESS_AT_ONCE, MAX_REMEMBERED);
        limitedAddress = telemetry.counter("gateway.limited", "requests rejected by the rate limits", "by", "address");
        limitedCaller = telemetry.counter("gateway.limited", "requests rejected by the rate limits", "by", "caller");
        telemetry.gauge(
                "gateway.limit.remembered",
                "IP addresses tracked by the rate limiter",
                byAddress::size,
                "of",
                "address");
        telemetry.gauge(
                "gateway.limit.remembered", "Callers tracked by the rate limiter", byCaller::size, "of", "caller");
    }

    /** Changes the limits while the gateway runs. */
    public synchronized void change(Limits limits) {
        byAddress.change(limits.ofAddress(), 2 * limits.ofAddress(), MAX_REMEMBERED);
        byCaller.change(limits.ofCaller(), 2 * limits.ofCaller(), MAX_REMEMBERED);
        reserves.change(limits.ofCaller(), 2 * limits.ofCaller(), MAX_REMEMBERED);
    }

    /** The party whose quota a caller uses. */
    public Party party(Principal principal, Address from) {
        return users.party(principal, from);
    }

    /**
     * Counts a call for its address and its caller, and rejects it if there are too many.
     *
     * @param cancels whether the call may use the reserve
     */
    public void admit(Principal principal, Address from, boolean cancels) {
        client(principal, from).admit(cancels);
    }

    /** The limits of a caller at an address, which a connection can keep until its user changes. */
    public Client client(Principal principal, Address from) {
        return new Client(principal, source(principal, from));
    }

    /** See {@link #client}. */
    public final class Client {
        private final Principal principal;
        private final Source source;

        private Client(Principal principal, Source source) {
            this.principal = principal;
            this.source = source;
        }

        /** As {@link RateLimiter#admit(Principal, Address, boolean)}. Allocates nothing for an API key. */
        public void admit(boolean cancels) {
            take(principal, source, cancels, clock.pacedNanos());
        }
    }

    private synchronized void take(Principal principal, Source source, boolean cancels, long nowNanos) {
        long wait = byAddress.take(source, nowNanos);
        if (wait > 0) {
            refuseUnlessReserved(principal, cancels, wait, limitedAddress);
        } else {
            take(principal, cancels, nowNanos);
        }
    }

    /** Counts a message of an open session, or a further command of a batch, for its caller alone. */
    public synchronized void admit(Principal principal, boolean cancels) {
        take(principal, cancels, clock.pacedNanos());
    }

    private void take(Principal principal, boolean cancels, long nowNanos) {
        long wait = principal.user().isEmpty() ? 0 : byCaller.take(caller(principal), nowNanos);
        if (wait > 0) {
            refuseUnlessReserved(principal, cancels, wait, limitedCaller);
        }
    }

    /**
     * Counts a message above the limit that is stored anyway, as FIX messages are. A user may exceed the limit in a
     * burst, but not continuously. All its keys and sessions count together, so that a new logon brings no new burst.
     *
     * @return false if the connection has to end
     */
    public synchronized boolean toleratesExcess(Principal principal) {
        return excess.take(principal.user(), clock.pacedNanos()) == 0;
    }

    /**
     * Authenticates a login. Only failures count against the address, so that a flood from that address locks no user
     * out. This does not help an attacker to guess, because keys and tokens are far too long.
     */
    public Principal logIn(Address from, Supplier<Principal> authentication) {
        Principal principal;
        try {
            principal = authentication.get();
        } catch (Problem refused) {
            admit(Principal.PUBLIC, from, false);
            throw refused;
        }
        // A client may need the connection to cancel.
        admit(principal, from, true);
        return principal;
    }

    /** Counts the size of an answer, which delays the next calls. Staff read documents of megabytes, and are exempt. */
    public synchronized void answered(Principal principal, Address from, long bytes) {
        long calls = bytes / BYTES_OF_CALL;
        if (calls > 0 && (principal.role() == Role.PUBLIC || principal.role() == Role.TRADER)) {
            byAddress.charge(source(principal, from), calls, clock.pacedNanos());
            if (!principal.user().isEmpty()) {
                byCaller.charge(caller(principal), calls, clock.pacedNanos());
            }
        }
    }

    /** Tells a client what is left of the limit of its address, or of its user or key if that is less. */
    public synchronized void report(Principal principal, Address from, HttpServerResponse response) {
        RateLimitHeaders.report(byAddress.quota(source(principal, from), clock.pacedNanos()), response);
        if (!principal.user().isEmpty()) {
            RateLimitHeaders.report(byCaller.quota(caller(principal), clock.pacedNanos()), response);
        }
    }

    private void refuseUnlessReserved(Principal principal, boolean cancels, long wait, Counter limited) {
        if (!cancels
                || !users.isVerified(principal.user())
                || reserves.take(principal.credential(), clock.pacedNanos()) > 0) {
            limited.increment();
            throw TokenBuckets.refusal(wait);
        }
    }

    private Source source(Principal principal, Address from) {
        return new Source(from.counted(), party(principal, from));
    }

    private static String caller(Principal principal) {
        String credential = principal.credential();
        return credential.startsWith("key:") ? credential : "user:" + principal.user();
    }
}
