package dev.bourse.gateway.trading;

import dev.bourse.admin.access.Principal;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Sends the events of an account or a firm to connections, in order and each once. Events for which a connection has no
 * room stay in the read model until it has. Runs on the gateway's context.
 */
public final class EventStreams {

    private final ExchangeService exchange;
    private final AccountAccess accounts;
    /** By account or firm. The lists are immutable, because a connection can end while they are iterated. */
    private final Int2ObjectHashMap<List<EventStream>> streams = new Int2ObjectHashMap<>();

    /** A connection that receives events. */
    public interface EventSink {

        /** The caller. Events of accounts that it may not read are left out. */
        Principal principal();

        /** Whether the connection is open and can take another event now. */
        boolean hasRoom();

        /** Sends the cursor's next entry, without moving the cursor. */
        void send(EventCursor events);

        /** The model no longer has the events after a sequence. */
        void fellBehind(long sequence);
    }

    public EventStreams(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;

        this.accounts = accounts;
        exchange.listen(this::onEvent);
        exchange.onReplaced(() -> streams.values().stream()
                .flatMap(List::stream)
                .toList()
                .forEach(stream -> stream.sink.fellBehind(stream.sequence)));
    }

    /** Opens the stream of the events after a sequence. Stored events follow with {@link EventStream#resume}. */
    public EventStream open(Account account, long after, boolean withBalances, EventSink sink) {
        EventStream stream = new EventStream(account, after, withBalances, sink);
        streams.put(
                account.id(),
                Stream.concat(of(account.id()).stream(), Stream.of(stream)).toList());
        exchange.demand().watch();
        return stream;
    }

    /** The caller's own account or firm. A stream leaves out the events that the caller may not read. */
    public Account account(Principal principal) {
        return accounts.account(accounts.home(principal));
    }

    /** See {@link AccountAccess#timerOwner}. */
    int timerOwner(Principal principal) {
        return accounts.timerOwner(principal);
    }

    /** The account that a subscription names, otherwise the caller's own account or firm. */
    public Account account(Principal principal, Parameters subscription) {
        return subscription.account().isPresent() ? accounts.read(principal, subscription) : account(principal);
    }

    /**
     * Waits until the model has reached a sequence. Rejects a sequence whose next events were deleted, or that the
     * exchange has not reached yet. A client would miss events after such a sequence.
     *
     * @param timeline on which the client got the sequence, or 0 if it does not say
     */
    public Future<Void> above(Account account, long after, int timeline, boolean withBalances) {
        requireOnHistory(after, timeline);
        return reached(account.id(), after).map(reached -> {
            requireStored(after, account.forgotten(withBalances));
            return null;
        });
    }

    /** Rejects a sequence that precedes the latest deleted event. */
    public static void requireStored(long after, long forgotten) {
        if (after < forgotten) {
            throw Problem.of(
                            ErrorCode.NO_LONGER_KEPT,
                            "Events up to " + forgotten + " are no longer stored. Resume after that sequence")
                    .field("after");
        }
    }

    /** The timeline that the fields of a request name, or 0. */
    public static int timeline(Parameters parameters) {
        return parameters.timeline().intOr(0);
    }

    /**
     * After a restore, the lost sequences are reused for other events, so a client that has seen one of them must
     * reload everything.
     */
    public void requireOnHistory(long after, int timeline) {
        Timelines timelines = exchange.model().timelines();
        if (timeline != 0 && !timelines.includes(timeline, after)) {
            throw Problem.of(
                            ErrorCode.EXCHANGE_RESTORED,
                            ("Sequence %d of timeline %d was lost."
                                                    + " Timeline %d began after sequence %d, so reload the")
                                            .formatted(
                                                    after,
                                                    timeline,
                                                    timelines.current().number(),
                                                    timelines.current().fork())
                                    + " account and its orders")
                    .field("after");
        }
    }

    /** Waits until the model has reached a sequence. Rejects one that the exchange has not reached yet. */
    public Future<Void> reached(int account, long after) {
        if (exchange.model().applied() < after && accounts.isOfApplicant(account)) {
            return Future.failedFuture(Problem.of(
                            ErrorCode.MODEL_BEHIND,
                            "This gateway has not reached sequence %d, its latest is %d"
                                    .formatted(after, exchange.model().applied()))
                    .field("after")
                    .retryAfter(1));
        }
        return exchange.model().applied() >= after
                ? exchange.caughtUp()
                : exchange.submit(exchange.commands().tick()).compose(answer -> {
                    if (after > answer.lastOutput()) {
                        throw Problem.of(
                                        ErrorCode.SEQUENCE_AHEAD,
                                        "Sequence %d has not been reached yet, the latest is %d"
                                                .formatted(after, answer.lastOutput()))
                                .field("after");
                    }
                    return exchange.reached(after);
                });
    }

    private void onEvent(int owner) {
        if (streams.isEmpty()) {
            return;
        }
        resumeAll(of(owner));
        int holder = exchange.model().holderOf(owner);
        if (holder != owner) {
            resumeAll(of(holder));
        }
    }

    private List<EventStream> of(int account) {
        return streams.getOrDefault(account, List.of());
    }

    private static void resumeAll(List<EventStream> open) {
        for (int i = 0; i < open.size(); i++) {
            open.get(i).resume();
        }
    }

    /** The position of a connection in the events. */
    public final class EventStream {

        private final Account account;
        private final boolean withBalances;
        private final EventSink sink;
        private final EventCursor events;
        private long sequence;
        private boolean sending;

        private EventStream(Account account, long after, boolean withBalances, EventSink sink) {
            this.withBalances = withBalances;
            this.account = account;
            this.sink = sink;
            sequence = after;
            events = new EventCursor(account, after, withBalances);
        }

        /** All events up to this sequence have been sent. */
        public long sequence() {
            return sequence;
        }

        /** Sends the missing events, as long as there is room. */
        public void resume() {
            // If a message is sent at once, this method is called again before it returns.
            if (sending) {
                return;
            }
            if (sequence < account.forgotten(withBalances)) {
                sink.fellBehind(sequence);
                return;
            }
            sending = true;
            events.seek(sequence);
            while (events.hasNext() && sink.hasRoom()) {
                sequence = events.sequence();
                if (accounts.mayRead(sink.principal(), events.account())) {
                    sink.send(events);
                }
                events.skip();
            }
            sending = false;
        }

        /** Ends the stream. */
        public void close() {
            List<EventStream> others = new ArrayList<>(of(account.id()));
            if (others.remove(this)) {
                exchange.demand().unwatch();
                streams.put(account.id(), others);
                streams.remove(account.id(), List.of());
            }
        }
    }
}
