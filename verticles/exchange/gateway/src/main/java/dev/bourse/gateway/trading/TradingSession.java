package dev.bourse.gateway.trading;

import dev.bourse.admin.access.Principal;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.trading.EventStreams.EventSink;
import dev.bourse.gateway.trading.EventStreams.EventStream;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What the gateway holds for an open connection, whether it is a WebSocket or binary: the caller, its subscription to
 * events, and the timer that cancels its orders. Runs on the gateway's context.
 */
public final class TradingSession {
    private final Address address;
    private final EventStreams events;
    private final CancelOnDisconnect cancelTimer;
    private Principal principal = Principal.PUBLIC;
    private @Nullable EventStream stream;
    private boolean ended;

    public TradingSession(Address address, ExchangeService exchange, EventStreams events, Clock clock) {
        this.address = address;
        this.events = events;
        cancelTimer = new CancelOnDisconnect(exchange, clock);
    }

    public Address address() {
        return address;
    }

    /** The caller, which is the public until it logs in. */
    public Principal principal() {
        return principal;
    }

    public boolean isLoggedIn() {
        return principal.role() != Role.PUBLIC;
    }

    /** Makes an authenticated user the caller of all later requests. */
    public void logIn(Principal authenticated) {
        principal = authenticated;
    }

    /**
     * Replaces the subscription, or fails as {@link EventStreams#above} does. Stored events follow with
     * {@link #sendEvents}, so that the protocol can answer first.
     */
    public Future<Void> subscribe(Account account, long after, int timeline, boolean withBalances, EventSink sink) {
        return events.above(account, after, timeline, withBalances).andThen(reached -> {
            if (reached.succeeded() && !ended) {
                unsubscribe();
                stream = events.open(account, after, withBalances, sink);
            }
        });
    }

    /** Ends the subscription, if there is one. */
    public void unsubscribe() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }

    /** Sends the missing events of the subscription, as long as the connection has room. */
    public void sendEvents() {
        if (stream != null) {
            stream.resume();
        }
    }

    /** The sequence up to which all events have been sent. Empty without a subscription. */
    public OptionalLong sequence() {
        return stream == null ? OptionalLong.empty() : OptionalLong.of(stream.sequence());
    }

    /** Arranges for later orders to be cancelled when the session ends, see {@link CancelOnDisconnect#start}. */
    public Future<?> cancelOnDisconnect(long timeoutSeconds) {
        return cancelTimer.start(events.timerOwner(principal), timeoutSeconds);
    }

    /** The length of the cancel timer, 0 if orders outlive the session. */
    public long cancelSeconds() {
        return cancelTimer.seconds();
    }

    /** The id for new orders, 0 if they outlive the session. */
    public long connectionId() {
        return cancelTimer.connectionId();
    }

    /** Keeps the cancel timer from expiring. Call it each second. */
    public void keepAlive(long nowMillis) {
        cancelTimer.check(nowMillis);
    }

    /** Ends the subscription, and cancels the orders if the client asked for that. */
    public void end() {
        ended = true;
        unsubscribe();
        cancelTimer.disconnected();
    }

    public boolean hasEnded() {
        return ended;
    }
}
