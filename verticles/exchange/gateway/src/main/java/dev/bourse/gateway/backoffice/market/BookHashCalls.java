package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.identity.Users;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.flow.TokenBucket;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Makes the core hash a book, for clients that check their copy. Anybody may ask, and each hash is a command in the
 * journal. So a book's hash is cached for a second, and one rate limit covers all books, with a share for each
 * {@link Party}. Visitors and unverified users have a separate, smaller limit.
 */
final class BookHashCalls {
    private static final int HASHES_PER_SECOND = 10;
    /** One party may use at most 1/PARTS of the limit for all books. */
    private static final int PARTS = 4;

    private static final int MAX_REMEMBERED = 10_000;

    private static final int VISITOR_HASHES_PER_SECOND = 1;
    private static final int VISITOR_BURST = 5;
    private static final long SHARED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final class Limit {
        private final TokenBuckets<Party> shares;
        private final TokenBucket all;

        Limit(int perSecond, int burst, long now) {
            shares = new TokenBuckets<>(perSecond, burst, MAX_REMEMBERED);
            all = new TokenBucket(PARTS * perSecond, PARTS * burst, now);
        }

        void admit(Party party, long now) {
            shares.admit(party, now);
            long wait = all.take(now);
            if (wait > 0) {
                throw TokenBuckets.refusal(wait);
            }
        }
    }

    private record Recent(long nanos, Future<Long> sequence) {}

    private final ExchangeService exchange;
    private final Clock clock;
    private final Users users;
    private final Limit ofVerified;
    private final Limit ofVisitors;
    private final Map<Integer, Recent> recent = new HashMap<>();

    BookHashCalls(ExchangeService exchange, Users users, Clock clock) {
        this.exchange = exchange;
        this.clock = clock;
        this.users = users;
        ofVisitors = new Limit(VISITOR_HASHES_PER_SECOND, VISITOR_BURST, clock.monotonicNanos());
        ofVerified = new Limit(HASHES_PER_SECOND, HASHES_PER_SECOND, clock.monotonicNanos());
    }

    void addTo(Calls calls) {
        calls.put(
                Call.HASH_BOOK,
                request -> hash(
                                exchange.model()
                                        .listed(request.parameters().symbol().text())
                                        .id(),
                                users.party(request.principal().user(), request.address()))
                        .map(sequence -> Reply.ok(new Api.BookHashed().sequence(sequence))));
    }

    private Future<Long> hash(int instrument, Party party) {
        long now = clock.monotonicNanos();
        recent.values().removeIf(hash -> now - hash.nanos() >= SHARED_NANOS);
        return recent.computeIfAbsent(instrument, absent -> submit(instrument, party, now))
                .sequence();
    }

    private Recent submit(int instrument, Party party, long now) {
        (party instanceof Party.Named ? ofVerified : ofVisitors).admit(party, now);
        return new Recent(
                now, exchange.execute(exchange.commands().hashBook(instrument)).map(answer -> answer.lastOutput()));
    }
}
