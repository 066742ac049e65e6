package dev.bourse.gateway.market;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBucket;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Makes the core hash a book, for clients that check their copy. Anybody may ask, and each hash is a command in the
 * journal. So callers share one hash of a book for a second, and all books together have a limit. Visitors and
 * unverified users have a small one of their own.
 */
final class BookHashCalls {
    private static final int HASHES_PER_SECOND = 10;
    private static final int VISITOR_HASHES_PER_SECOND = 1;
    private static final int VISITOR_BURST = 5;
    private static final long SHARED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Recent(long nanos, Future<Long> sequence) {}

    private final ExchangeService exchange;
    private final Clock clock;
    private final Users users;
    private final TokenBucket ofVerified;
    private final TokenBucket ofVisitors;
    private final Map<Integer, Recent> recent = new HashMap<>();

    BookHashCalls(ExchangeService exchange, Users users, Clock clock) {
        this.exchange = exchange;
        this.clock = clock;
        this.users = users;
        ofVisitors = new TokenBucket(VISITOR_HASHES_PER_SECOND, VISITOR_BURST, clock.nanos());
        ofVerified = new TokenBucket(HASHES_PER_SECOND, HASHES_PER_SECOND, clock.nanos());
    }

    void addTo(Calls calls) {
        calls.put(
                Call.HASH_BOOK,
                request -> hash(
                                exchange.model()
                                        .listed(request.parameters().text("symbol", 16))
                                        .id(),
                                limitOf(request))
                        .map(sequence -> Reply.ok(JsonObject.of("sequence", sequence))));
    }

    private TokenBucket limitOf(Request request) {
        boolean signedIn = request.principal().role() != Role.PUBLIC;
        return signedIn && users.isVerified(request.principal().user()) ? ofVerified : ofVisitors;
    }

    private Future<Long> hash(int instrument, TokenBucket limit) {
        long now = clock.nanos();
        recent.values().removeIf(hash -> now - hash.nanos() >= SHARED_NANOS);
        return recent.computeIfAbsent(instrument, absent -> submit(instrument, limit, now))
                .sequence();
    }

    private Recent submit(int instrument, TokenBucket limit, long now) {
        long wait = limit.take(now);
        if (wait > 0) {
            throw TokenBuckets.refusal(wait);
        }
        return new Recent(
                now, exchange.execute(exchange.commands().hashBook(instrument)).map(answer -> answer.lastOutput()));
    }
}
