package dev.bourse.gateway.trading;

import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.json.OrderDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.EventRing;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Returns the events of an account's orders after a sequence. */
public final class EventCalls {
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final EventStreams streams;

    public EventCalls(ExchangeService exchange, AccountAccess accounts) {
        this.exchange = exchange;
        this.accounts = accounts;
        streams = new EventStreams(exchange, accounts);
    }

    /** Sends the events to connections while they happen. */
    public EventStreams streams() {
        return streams;
    }

    /** Registers the handler of the call. */
    public void addTo(Calls calls) {
        calls.put(Call.EVENTS, this::page);
    }

    /** The caller's own account or firm. A stream leaves out the events that the caller may not read. */
    public Account account(Principal principal) {
        return accounts.account(accounts.home(principal));
    }

    /** See {@link AccountAccess#timerOwner}. */
    public int timerOwner(Principal principal) {
        return accounts.timerOwner(principal);
    }

    /** The account that a subscription names, otherwise the caller's own account or firm. */
    public Account account(Principal principal, Fields subscription) {
        return subscription.has("account") ? accounts.read(principal, subscription) : account(principal);
    }

    /**
     * Waits until the model has reached a sequence. Rejects a sequence whose next events were deleted, or that the
     * exchange has not reached yet. A client would miss events after such a sequence.
     */
    public Future<Void> above(Account account, long after) {
        return reached(after).map(reached -> {
            if (after < account.forgotten()) {
                throw Problem.of(
                                ErrorCode.NO_LONGER_KEPT,
                                "Events up to " + account.forgotten() + " are no longer stored. Continue after them")
                        .field("after");
            }
            return null;
        });
    }

    /** Waits until the model has reached a sequence. Rejects one that the exchange has not reached yet. */
    Future<Void> reached(long after) {
        return exchange.model().applied() >= after
                ? exchange.caughtUp()
                : exchange.submit(exchange.commands().tick()).compose(answer -> {
                    if (after > answer.lastOutput()) {
                        throw Problem.of(
                                        ErrorCode.SEQUENCE_AHEAD,
                                        "Sequence %d has not been reached yet, the newest is %d"
                                                .formatted(after, answer.lastOutput()))
                                .field("after");
                    }
                    return exchange.reached(after);
                });
    }

    /** The events that a WebSocket client would get. */
    private Future<Reply> page(Request request) {
        Fields parameters = request.parameters();
        Account account = accounts.read(request.principal(), parameters);
        long after = parameters.whole("after", 0, Long.MAX_VALUE, account.forgotten());
        int limit = ReadCalls.limit(parameters);
        return above(account, after).map(reached -> {
            EventRing events = account.events();
            int first = events.firstAfter(after);
            int end = Math.min(events.size(), first + limit);
            JsonArray found = new JsonArray();
            for (int position = first; position < end; position++) {
                found.add(OrderDocuments.event(events.get(position)));
            }
            JsonObject page = new JsonObject()
                    .put("events", found)
                    .put("forgotten", account.forgotten())
                    .put("sequence", exchange.model().applied());
            return Reply.ok(
                    end < events.size()
                            ? page.put(
                                    "next", String.valueOf(events.get(end - 1).sequence()))
                            : page);
        });
    }
}
