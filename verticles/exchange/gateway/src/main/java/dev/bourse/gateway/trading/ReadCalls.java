package dev.bourse.gateway.trading;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.json.EventDocuments;
import dev.bourse.gateway.json.OrderDocuments;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.model.EventRing;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Answers the queries of a trader from the read model. Lists are returned in pages. The work for a page is limited, so
 * a page can be short or empty although more pages follow.
 */
final class ReadCalls {
    /** Maximum number of orders or events that are checked for a page. */
    private static final int MAX_CHECKED = 10_000;

    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final EventStreams events;

    /** The orders of a list. */
    private enum OrderFilter {
        OPEN,
        ENDED,
        ALL
    }

    ReadCalls(ExchangeService exchange, AccountAccess accounts, EventStreams events) {
        this.exchange = exchange;
        this.accounts = accounts;
        this.events = events;
    }

    void addTo(Calls calls) {
        calls.put(Call.ORDER, request -> exchange.caughtUp().map(caughtUp -> order(request)))
                .put(Call.ORDERS, request -> exchange.caughtUp().map(caughtUp -> orders(request)))
                .put(Call.ACCOUNT_ORDERS, request -> exchange.caughtUp().map(caughtUp -> orders(request)))
                .put(Call.EXECUTIONS, request -> {
                    long after = request.parameters().after().wholeOr(0);
                    events.requireOnHistory(after, EventStreams.timeline(request.parameters()));
                    int home = request.principal().role() == Role.TRADER ? accounts.home(request.principal()) : 0;
                    return events.reached(home, after).map(caughtUp -> executions(request));
                })
                .put(Call.EVENTS, this::events)
                .put(Call.POSITIONS, request -> exchange.caughtUp().map(caughtUp -> positions(request)));
    }

    private Reply order(Request request) {
        Account account = account(request);
        Order order = accounts.order(
                account.id(), OrderReference.of(request.parameters().id()));
        return Reply.ok(OrderDocuments.order(order));
    }

    private Reply orders(Request request) {
        Parameters parameters = request.parameters();
        Account account = account(request);
        String symbol = symbol(parameters);
        OrderFilter filter = parameters.status().choice(List.of(OrderFilter.values()), OrderFilter.OPEN);
        long after = parameters.after().wholeOr(0);
        int limit = Pages.limit(parameters);
        Iterator<Order> orders = filter == OrderFilter.OPEN
                ? account.openOrders(after).iterator()
                : account.orders(after).iterator();
        List<Api.Order> found = new ArrayList<>();
        long last = 0;
        int checked = 0;
        while (orders.hasNext() && found.size() < limit && checked++ < MAX_CHECKED) {
            Order order = orders.next();
            last = order.id();
            boolean wanted = (symbol.isEmpty() || order.instrument().symbol().equals(symbol))
                    && (filter != OrderFilter.ENDED || order.status() != Order.Status.NEW);
            if (wanted) {
                found.add(OrderDocuments.order(order));
            }
        }
        Api.Orders page =
                new Api.Orders().orders(found).sequence(exchange.model().applied());
        return Reply.ok(orders.hasNext() ? page.next(String.valueOf(last)) : page);
    }

    private Reply executions(Request request) {
        Parameters parameters = request.parameters();
        Account account = account(request);
        ExecutionFilter wanted = new ExecutionFilter(
                symbol(parameters),
                parameters.orderId().whole(1, Long.MAX_VALUE, 0),
                parameters.startTime().wholeOr(0),
                parameters.endTime().wholeOr(Long.MAX_VALUE));
        if (wanted.startMicros() >= wanted.endMicros()) {
            throw parameters.endTime().invalid("a time after startTime");
        }
        int limit = Pages.limit(parameters);
        EventRing<AccountEvent> ring = account.events();
        int position = ring.firstAfter(parameters.after().wholeOr(0));
        List<Api.Execution> found = new ArrayList<>();
        long last = 0;
        for (int checked = 0;
                position < ring.size() && found.size() < limit && checked < MAX_CHECKED;
                checked++, position++) {
            AccountEvent event = ring.get(position);
            last = event.sequence();
            if (event instanceof AccountEvent.Executed executed && wanted.test(executed)) {
                found.add(OrderDocuments.execution(executed, exchange.model().amended()));
            }
        }
        Api.Executions page = new Api.Executions()
                .executions(found)
                .forgotten(account.forgotten())
                .sequence(exchange.model().applied());
        return Reply.ok(position < ring.size() ? page.next(String.valueOf(last)) : page);
    }

    /** The events that a WebSocket client would get. */
    private Future<Reply> events(Request request) {
        Parameters parameters = request.parameters();
        Account account = accounts.read(request.principal(), parameters);
        // The contract has checked it. It is a text in a query, and a boolean on the WebSocket.
        boolean balances = parameters.balances().optional().orElse("false").equals("true");
        long after = parameters.after().wholeOr(account.forgotten(balances));
        int limit = Pages.limit(parameters);
        return events.above(account, after, EventStreams.timeline(parameters), balances)
                .map(reached -> {
                    EventCursor cursor = new EventCursor(account, after, balances);
                    List<Api.AccountEvent> found = new ArrayList<>();
                    long last = 0;
                    while (cursor.hasNext() && found.size() < limit) {
                        EventCursor.Entry entry = cursor.next();
                        last = entry.sequence();
                        found.add(EventDocuments.of(entry));
                    }
                    Api.AccountEvents page = new Api.AccountEvents()
                            .events(found)
                            .forgotten(account.forgotten(balances))
                            .sequence(exchange.model().applied());
                    return Reply.ok(cursor.hasNext() ? page.next(String.valueOf(last)) : page);
                });
    }

    private Reply positions(Request request) {
        return Reply.ok(
                PositionDocuments.of(accounts.readSingle(request.principal(), request.parameters()), exchange.model()));
    }

    private Account account(Request request) {
        return accounts.read(request.principal(), request.parameters());
    }

    /** The symbol to filter by, empty for all. An unknown symbol is rejected. */
    private String symbol(Parameters parameters) {
        return parameters.symbol().isPresent()
                ? exchange.model().listed(parameters.symbol().text()).symbol()
                : "";
    }

    private record ExecutionFilter(String symbol, long orderId, long startMicros, long endMicros) {
        boolean test(AccountEvent.Executed executed) {
            Order order = executed.order();
            return (symbol.isEmpty() || order.instrument().symbol().equals(symbol))
                    && (orderId == 0 || order.id() == orderId)
                    && executed.timeMicros() >= startMicros
                    && executed.timeMicros() < endMicros;
        }
    }
}
