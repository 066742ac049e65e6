package dev.bourse.dialect;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.call.SpotTerms;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.model.EventRing;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A caller's only account. Orders go through the calls of Bourse's own API, so they meet the same rights, limits and
 * checks. They borrow only if the trader is {@link #onMargin}. A call completes once the account shows its effect.
 */
public final class AccountTrader {
    private final Caller caller;
    private final Principal principal;
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final boolean borrows;

    /** What a trader can do to orders. */
    public enum Operation {
        PLACE(Call.PLACE_ORDER),
        REPLACE(Call.REPLACE_ORDER),
        CANCEL(Call.CANCEL_ORDER),
        CANCEL_ALL(Call.CANCEL_ORDERS);

        private final Call call;

        Operation(Call call) {
            this.call = call;
        }
    }

    /** An order after a replace, and the number of the exchange's last output about it. */
    public record Replaced(Order order, long sequence) {}

    /** How many orders a mass cancel has ended, and those of them that the gateway still stores. */
    public record CancelledOrders(long count, List<Order> orders) {}

    /** A connection that receives the events of an account, each once and in order. */
    public interface Listener {
        /** Whether the connection can take an event. */
        boolean isOpen();

        /** Something has happened to an order, which shows its present state. */
        void onOrder(AccountEvent event);

        /** Balances have changed. If an order was the cause, its event came first. */
        void onBalances(BalanceEvent event);

        /** Events were lost, so the connection must end. */
        void fellBehind();
    }

    AccountTrader(Caller caller, boolean borrows) {
        this.caller = caller;
        this.borrows = borrows;
        principal = caller.principal;
        exchange = caller.venue.gateway.exchange();
        accounts = caller.venue.gateway.accounts();
    }

    /** The same trader, whose orders use the credit of a margin account. */
    public AccountTrader onMargin() {
        return new AccountTrader(caller, /* borrows= */ true);
    }

    /** The account as it is now. Fails if the caller may not read it. */
    public Account account() {
        principal.authorize(Call.EVENTS);
        return accounts.readSingle(principal, new Parameters(Fields.ABSENT));
    }

    /** The account as it is now. Fails if the caller lacks the right to an operation. */
    public Account accountFor(Operation operation) {
        principal.authorize(operation.call);
        return accounts.account(
                CallPriority.cancels(operation.call)
                        ? accounts.cancelling(principal, 0)
                        : accounts.trading(principal, 0));
    }

    /** Whether the account is active, and the caller may place its orders. */
    public boolean mayPlace(Account account) {
        return isActive(account)
                && principal.isAuthorized(Call.PLACE_ORDER)
                && accounts.mayTrade(principal, account.id());
    }

    /** Whether the account is verified, and neither killed nor closed. */
    public static boolean isActive(Account account) {
        return account.kyc() == Kyc.VERIFIED && !account.isKilled() && !account.isClosed();
    }

    /** Reads the account once it reflects every request that the gateway has answered. */
    public <T> Future<T> read(Function<Account, T> query) {
        return exchange.caughtUp().map(caughtUp -> query.apply(account()));
    }

    /** The account once it reflects every request that the gateway has answered. Fails as {@link #accountFor} does. */
    public Future<Account> currentFor(Operation operation) {
        return exchange.caughtUp().map(caughtUp -> accountFor(operation));
    }

    /**
     * Looks for an order. A client that gets "unknown" will place its order again. So the exchange is asked before the
     * result is empty, because the order may be in flight, or may have been sent through another gateway.
     */
    public <T> Future<Optional<T>> find(Account account, Function<Account, Optional<T>> search) {
        Supplier<Optional<T>> attempt = () -> search.apply(accounts.account(account.id()));
        return exchange.caughtUp().compose(caughtUp -> {
            Optional<T> found = attempt.get();
            return found.isPresent()
                    ? Future.succeededFuture(found)
                    : caller.venue.synchronise(account).map(current -> attempt.get());
        });
    }

    /**
     * Places an order. It fails if the client order id is in use, even by the same order. In a sandbox, only an open
     * order uses an id, and a fill-or-kill order that cannot be filled is accepted and cancelled.
     *
     * @param order the body of {@code POST /v1/order}
     * @param options see {@link SpotTerms}
     */
    public Future<Order> place(Map<String, Object> order, Map<String, Object> options) {
        SpotTerms terms = new SpotTerms(new Fields(new LinkedHashMap<>(options)), caller.venue.isSandbox(), borrows);
        return call(Operation.PLACE, Map.of(), new Fields(new LinkedHashMap<>(order)), terms)
                .map(answer -> {
                    if (answer.containsKey("repeated")) {
                        throw Problem.of(ErrorCode.DUPLICATE_CLIENT_ORDER_ID);
                    }
                    return orderOf(answer);
                });
    }

    /**
     * Changes an order.
     *
     * @param change the body of {@code PUT /v1/orders/ID}
     */
    public Future<Replaced> replace(Order order, Map<String, Object> change) {
        return call(Operation.REPLACE, idOf(order), new Fields(new LinkedHashMap<>(change)))
                .map(answer -> new Replaced(orderOf(answer), answer.getLong("sequence")));
    }

    /** Cancels an order, and returns it as it has ended. */
    public Future<Order> cancel(Order order) {
        return call(Operation.CANCEL, idOf(order), Fields.ABSENT).map(this::orderOf);
    }

    /** Cancels the open orders in an instrument. */
    public Future<CancelledOrders> cancelAll(Account account, ListedInstrument instrument) {
        long before = exchange.model().applied();
        return call(Operation.CANCEL_ALL, Map.of("symbol", instrument.symbol()), Fields.ABSENT)
                .map(answer -> new CancelledOrders(
                        answer.getLong("cancelledOrders"),
                        eventsAfter(account, before, AccountEvent.Cancelled.class)
                                .filter(event -> event.reason() == CancelReason.ACCOUNT
                                        && event.sequence() <= answer.getLong("sequence")
                                        && event.order().instrument().id() == instrument.id())
                                .map(AccountEvent::order)
                                .toList()));
    }

    /** Subscribes to the account's events, and returns the action that unsubscribes. Fails as {@link #account} does. */
    public Runnable subscribe(Listener listener) {
        EventStreams.EventStream stream = caller.venue
                .api
                .events()
                .open(account(), exchange.model().applied(), /* withBalances= */ true, new Sink(caller, listener));
        return stream::close;
    }

    /**
     * Reads the stored events after an output, oldest first.
     *
     * @param count the most outputs to read
     * @param balances gets the balances that an output has changed, before {@code orders} gets its event of an order
     * @return the last output that was read, or the given one
     */
    public static long replay(
            Account account, long sequence, int count, Consumer<BalanceEvent> balances, Consumer<AccountEvent> orders) {
        EventCursor cursor = new EventCursor(account, sequence, /* withBalances= */ true);
        long last = sequence;
        for (int read = 0; read < count && cursor.hasNext(); read++) {
            EventCursor.Entry entry = cursor.next();
            Optional.ofNullable(entry.ofBalances()).ifPresent(balances);
            Optional.ofNullable(entry.ofOrder()).ifPresent(orders);
            last = entry.sequence();
        }
        return last;
    }

    /** Whether {@link #replay} would read anything after an output. */
    public static boolean hasEventsAfter(Account account, long sequence) {
        return new EventCursor(account, sequence, /* withBalances= */ true).hasNext();
    }

    /** The stored events of one kind after an output, oldest first. */
    public static <T extends AccountEvent> Stream<T> eventsAfter(Account account, long sequence, Class<T> kind) {
        EventRing<AccountEvent> events = account.events();
        return IntStream.range(events.firstAfter(sequence), events.size())
                .mapToObj(events::get)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    private Future<JsonObject> call(Operation operation, Map<String, String> parameters, Fields body) {
        return call(operation, parameters, body, new SpotTerms(Fields.ABSENT, /* lenient= */ false, borrows));
    }

    private Future<JsonObject> call(Operation operation, Map<String, String> parameters, Fields body, SpotTerms terms) {
        Request request = new Request(
                principal,
                caller.address,
                new Parameters(new Fields(new HashMap<>(parameters))),
                body,
                0,
                "",
                Optional.of(terms));
        return caller.venue
                .api
                .calls()
                .answer(operation.call, request)
                .compose(reply ->
                        exchange.reached(reply.body().getLong("sequence")).map(reply.body()));
    }

    private Order orderOf(JsonObject answer) {
        return exchange.model()
                .order(Long.parseLong(answer.getString("id")))
                .orElseThrow(() -> Problem.of(
                        ErrorCode.UNKNOWN_OUTCOME, "The command was executed, but its order is no longer stored"));
    }

    private static Map<String, String> idOf(Order order) {
        return Map.of("id", String.valueOf(order.id()));
    }

    private record Sink(Caller caller, Listener listener) implements EventStreams.EventSink {
        @Override
        public Principal principal() {
            return caller.principal;
        }

        @Override
        public boolean hasRoom() {
            // A revoked key gets no more events, even before the dialect ends its subscription.
            return listener.isOpen() && caller.isLive();
        }

        @Override
        public void send(EventCursor events) {
            EventCursor.Entry entry = events.entry();
            if (entry.ofOrder() != null) {
                listener.onOrder(entry.ofOrder());
            }
            if (entry.ofBalances() != null && !entry.ofBalances().balances().isEmpty()) {
                listener.onBalances(entry.ofBalances());
            }
        }

        @Override
        public void fellBehind(long sequence) {
            listener.fellBehind();
        }
    }
}
