package dev.bourse.gateway.entry;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Contexts;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.MemberLoad;
import dev.bourse.gateway.model.TrackedMembers;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the members of connected sessions in the member model. One load runs at a time, for all members that wait, so a
 * logon storm causes few queries. A member stays for a minute after its last session, so reconnecting causes none. Runs
 * on the context of order entry.
 */
public final class MemberLeases {
    /** Stands for all members, whose orders an auditor's drop copy reports. */
    public static final int EVERYONE = -1;

    /** The number of {@link #check} calls for which a member without a session is kept. */
    static final int LINGER_CHECKS = 60;

    private static final Logger LOG = LoggerFactory.getLogger(MemberLeases.class);

    private static final int MAX_MEMBERS_PER_LOAD = 1_000;
    /** Orders that are installed before the event loop serves other sessions again. */
    private static final int ORDERS_PER_STEP = 256;

    private final Context context;
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final QueryModel queries;
    private final Counter failures;
    private final Set<Lease> leases = new HashSet<>();
    /** The check at which each member was last needed. */
    private final Map<Integer, Long> neededAt = new HashMap<>();

    private final SequencedMap<Integer, Promise<Void>> waiting = new LinkedHashMap<>();
    /** The latest query for events of each user that has one in flight. */
    private final Map<String, Future<byte[]>> paging = new HashMap<>();

    private long checks;
    private boolean loading;
    private boolean dropping;
    private boolean failing;

    public MemberLeases(
            Context context,
            ExchangeService exchange,
            AccountAccess accounts,
            QueryModel queries,
            Telemetry telemetry) {
        this.context = context;
        this.exchange = exchange;
        this.accounts = accounts;
        this.queries = queries;
        failures =
                telemetry.counter("gateway.entry.queries.failed", "Failed queries from order entry to the query model");
        telemetry.gauge("gateway.entry.members", "members that order entry tracks or loads", neededAt::size);
    }

    /** Tracks the accounts of a session's user, until the lease is closed. The user may open an account later. */
    public Lease open(Principal principal) {
        return open(() -> accounts.homeOrZero(principal));
    }

    /** Tracks the member of an account, none for 0, or {@link #EVERYONE}, until the lease is closed. */
    public Lease open(IntSupplier account) {
        Lease lease = new Lease(account);
        leases.add(lease);
        exchange.demand().watch();
        return lease;
    }

    /** Waits until the model has an account's state. Callers continue in order. Fails with {@code model-behind}. */
    public Future<Void> loaded(int account) {
        int member = exchange.model().holderOf(account);
        neededAt.put(member, checks);
        if (!waiting.containsKey(member) && members().tracks(member)) {
            return Future.succeededFuture();
        }
        // The latest request goes first, so that a logon does not queue behind a load of the whole market.
        Promise<Void> promise = waiting.getOrDefault(member, Promise.promise());
        waiting.putFirst(member, promise);
        if (!loading) {
            loading = true;
            context.runOnContext(_ -> loadNext());
        }
        return promise.future();
    }

    /** Fetches a page of events. A user's queries run one at a time, so that a flood of them delays only that user. */
    public Future<byte[]> fetchEvents(String user, QueryModel.Events query) {
        Future<byte[]> page =
                paging.getOrDefault(user, Future.succeededFuture()).transform(_ -> fetch(query));
        paging.put(user, page);
        return page.onComplete(_ -> paging.remove(user, page));
    }

    /** Completes on this context. */
    private Future<byte[]> fetch(QueryModel.Query query) {
        return Contexts.on(context, queries.fetch(query)).transform(result -> {
            failing &= result.failed();
            return result.succeeded()
                    ? Future.succeededFuture(result.result())
                    : Future.failedFuture(unavailable(result.cause()));
        });
    }

    /** Follows users who change their firm, retries failed loads, and drops unused members. Call it each second. */
    public void check() {
        checks++;
        if (!exchange.isCurrent()) {
            return;
        }
        for (Lease lease : leases) {
            if (lease.wanted.getAsInt() == EVERYONE) {
                neededAt.put(EVERYONE, checks);
            } else {
                lease.ready();
            }
        }
        neededAt.values().removeIf(check -> checks - check > LINGER_CHECKS);
        if (!neededAt.containsKey(EVERYONE) && !dropping) {
            members().trackNewAccounts(false);
            dropUnused();
        }
    }

    /** Each drop scans the recent history, so sessions are served in between. */
    private void dropUnused() {
        drop(members().list().stream()
                .filter(member -> !neededAt.containsKey(member))
                .toList()
                .iterator());
    }

    private void drop(Iterator<Integer> unused) {
        dropping = unused.hasNext() && !neededAt.containsKey(EVERYONE);
        if (dropping) {
            int member = unused.next();
            if (!neededAt.containsKey(member) && members().tracks(member)) {
                members().drop(member);
            }
            context.owner().setTimer(1, _ -> drop(unused));
        }
    }

    private TrackedMembers members() {
        return exchange.model().members();
    }

    private void loadNext() {
        List<Integer> tracked =
                waiting.keySet().stream().filter(members()::tracks).toList();
        tracked.forEach(member -> Objects.requireNonNull(waiting.remove(member)).complete());
        List<Integer> wanted = waiting.keySet().stream()
                .filter(member -> !members().tracks(member))
                .limit(MAX_MEMBERS_PER_LOAD)
                .toList();
        loading = !wanted.isEmpty();
        if (!loading) {
            return;
        }
        MemberLoad load = members().load(wanted);
        fetch(new QueryModel.States(wanted, load.from()))
                .compose(saved -> exchange.reached(load.receive(saved)))
                .compose(_ -> Future.<Void>future(done -> install(load, done)))
                .onComplete(result -> {
                    load.close();
                    if (result.failed()) {
                        Problem problem = result.cause() instanceof Problem known ? known : unavailable(result.cause());
                        wanted.forEach(member ->
                                Objects.requireNonNull(waiting.remove(member)).fail(problem));
                    }
                    loadNext();
                });
    }

    /** Uses a timer, because the event loop would run a chain of plain tasks without reading its sockets. */
    private void install(MemberLoad load, Promise<Void> done) {
        context.owner().setTimer(1, _ -> {
            try {
                if (load.step(ORDERS_PER_STEP)) {
                    done.complete();
                } else {
                    install(load, done);
                }
            } catch (RuntimeException fault) {
                done.tryFail(fault);
            }
        });
    }

    private Problem unavailable(Throwable cause) {
        failures.increment();
        if (!failing) {
            failing = true;
            LOG.warn("order entry cannot load members from the query model: {}", cause.getMessage());
        }
        return Problem.of(ErrorCode.MODEL_BEHIND, "The account's state is not available yet. Retry the request")
                .retryAfter(1);
    }

    /** A session's hold on its member. */
    public final class Lease implements AutoCloseable {
        private final IntSupplier wanted;

        private Lease(IntSupplier wanted) {
            this.wanted = wanted;
        }

        /** Waits until the model has the accounts. */
        public Future<Void> ready() {
            int home = wanted.getAsInt();
            if (home != EVERYONE) {
                return home == 0 ? Future.succeededFuture() : loaded(home);
            }
            neededAt.put(EVERYONE, checks);
            members().trackNewAccounts(true);
            return Future.all(exchange.model().accounts().stream()
                            .filter(account -> !members().tracks(account.id()))
                            .map(account -> loaded(account.id()))
                            .toList())
                    .mapEmpty();
        }

        @Override
        public void close() {
            if (leases.remove(this)) {
                exchange.demand().unwatch();
            }
        }
    }
}
