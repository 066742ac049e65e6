package dev.bourse.gateway.binary;

import dev.bourse.admin.access.Principal;
import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.trading.EventStreams.EventSink;
import dev.bourse.gateway.trading.EventStreams.EventStream;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of a member to a connection, in order and each once. Live events come from the member model. Those
 * that it lacks, after a logon or for a slow client, come from the query model a page at a time.
 */
final class BinarySubscription implements EventSink {
    private final BinaryServer.Services services;
    private final BinarySession session;
    private final int member;
    private final boolean balances;
    private final Queue<EventPage.Encoded> page = new ArrayDeque<>();
    /** All events up to this sequence have been sent or are in the page. The live stream has its own position. */
    private long sequence;

    private @Nullable EventStream live;
    private boolean fetching;
    private boolean failed;
    private boolean closed;

    BinarySubscription(
            BinaryServer.Services services, BinarySession session, int member, long after, boolean balances) {
        this.services = services;
        this.session = session;
        this.member = member;
        this.balances = balances;
        sequence = after;
    }

    /** Loads the member, and the next page if the member model lacks the next events. Fails if they are deleted. */
    Future<Void> fetch() {
        return services.members().loaded(member).compose(_ -> {
            if (isLocal()) {
                return Future.succeededFuture();
            }
            long upTo = services.exchange().model().applied();
            return services.members()
                    .fetchEvents(principal().user(), new QueryModel.Events(member, sequence, upTo, balances))
                    .map(bytes -> {
                        if (!fetching || closed) {
                            // The socket paces the pages that are sent, but a client can discard this one by
                            // resubscribing.
                            session.charge(bytes.length);
                        }
                        EventPage next = EventPage.of(bytes);
                        EventStreams.requireStored(sequence, next.forgotten());
                        page.addAll(next.events());
                        sequence = next.through();
                        return null;
                    });
        });
    }

    /** Sends the missing events, as long as the connection has room. */
    void resume() {
        if (closed) {
            return;
        }
        while (!page.isEmpty() && hasRoom()) {
            EventPage.Encoded event = page.remove();
            if (services.accounts().mayRead(principal(), event.account())) {
                session.output().encoded(event.messages());
            }
        }
        if (live == null && page.isEmpty() && !fetching && !failed) {
            if (isLocal()) {
                live = services.events().open(services.accounts().account(member), sequence, balances, this);
            } else {
                fetching = true;
                fetch().onComplete(this::onFetched);
            }
        }
        if (live != null) {
            live.resume();
        }
    }

    /** Retries a failed query. Call it each second. */
    void check() {
        failed = false;
        resume();
    }

    void close() {
        closed = true;
        leaveLive();
    }

    @Override
    public Principal principal() {
        return session.principal();
    }

    @Override
    public boolean hasRoom() {
        return session.hasRoomForEvents();
    }

    @Override
    public void send(EventCursor events) {
        events.visit(session.output());
        session.writeIfFull();
    }

    @Override
    public void fellBehind(long lastSent) {
        leaveLive();
        sequence = lastSent;
        resume();
    }

    private void onFetched(AsyncResult<Void> result) {
        fetching = false;
        failed = result.failed();
        if (!closed && result.cause() instanceof Problem problem && problem.code() == ErrorCode.NO_LONGER_KEPT) {
            session.logOut(LogoutReason.TOO_SLOW, "The gateway no longer has the events after sequence " + sequence);
        }
        resume();
    }

    private boolean isLocal() {
        Account account = services.accounts().account(member);
        return services.exchange().model().members().tracks(member)
                && sequence >= Math.max(account.since(), account.forgotten(balances));
    }

    private void leaveLive() {
        if (live != null) {
            live.close();
            live = null;
        }
    }
}
