package dev.bourse.gateway.backoffice.routing;

import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentOrder;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentRequests;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Pages;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** The calls below {@code /v1/routing}: the global book, parent orders and their decisions. */
final class RoutingCalls {
    private static final int CANCEL_PAGE = 32;

    private static final int MAX_REMEMBERED = 100_000;

    /** Parent orders are kept for years, so a user can add far fewer of them than of plain orders. */
    private final TokenBuckets<String> placed = new TokenBuckets<>(5, 500, MAX_REMEMBERED);

    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final ParentStore store;
    private final Clock clock;
    private final boolean simulated;
    private final int maxOpen;
    private final Venues venues;
    private final DecisionRecords records;
    private final ParentRights rights;
    private final ParentRunner runner;

    RoutingCalls(
            FeatureContext gateway,
            ParentStore store,
            int maxOpen,
            Venues venues,
            DecisionRecords records,
            ParentRights rights,
            ParentRunner runner) {
        exchange = gateway.exchange();
        accounts = gateway.accounts();
        clock = gateway.marketClock();
        simulated = gateway.simulated();
        this.store = store;
        this.maxOpen = maxOpen;
        this.venues = venues;
        this.records = records;
        this.rights = rights;
        this.runner = runner;
    }

    void addTo(Calls calls) {
        calls.put(Call.GLOBAL_BOOK, this::book)
                .put(Call.PLACE_PARENT_ORDER, this::place)
                .put(Call.PARENT_ORDERS, this::list)
                .put(
                        Call.PARENT_ORDER,
                        request -> find(request, FirmRight.READ)
                                .map(ParentJson::document)
                                .map(Reply::ok))
                .put(Call.CHANGE_PARENT_ORDER, this::change)
                .put(Call.CANCEL_PARENT_ORDER, this::cancel)
                .put(Call.CANCEL_PARENT_ORDERS, this::cancelAll)
                .put(Call.ROUTING_DECISIONS, this::decisions);
    }

    private Future<Reply> book(Request request) {
        String symbol = instrument(request.parameters().symbol()).symbol();
        int depth = request.parameters().depth().intOr(20);
        return exchange.caughtUp()
                .compose(current -> venues.book(symbol))
                .map(book -> Reply.ok(VenueJson.book(symbol, book, depth)));
    }

    /**
     * Gets the exchange's current sequence, so that an earlier mass cancel at another gateway does not cancel this
     * order.
     */
    private Future<Reply> place(Request request) {
        var body = new Body.NewParentOrder(request.body());
        if (body.paper().flag() && !simulated) {
            throw body.paper().invalid("false, because a real market does not simulate executions");
        }
        accounts.refuseApplicant(accounts.home(request.principal()));
        placed.admit(request.principal().user(), clock.monotonicNanos());
        return exchange.submitAndApply(exchange.commands().tick())
                .compose(answer -> place(request, answer.lastOutput()));
    }

    private Future<Reply> place(Request request, long sequence) {
        var body = new Body.NewParentOrder(request.body());
        Principal caller = request.principal();
        String clientOrderId =
                body.clientOrderId().isPresent() ? body.clientOrderId().clientId() : "";
        ParentInstruction.Owner owner = new ParentInstruction.Owner(
                accounts.trading(request),
                caller.user(),
                caller.credential(),
                clientOrderId,
                sequence,
                caller.limits());
        ParentOrder order = ParentRequests.create(body, owner, instrument(body.symbol()), now());
        checkKey(caller, order, instrument(body.symbol()));
        ParentStore.Draft draft = new ParentStore.Draft(
                owner.account(),
                exchange.model().firms().firmOf(owner.account()),
                clientOrderId,
                new TreeMap<>(body.asMap()).toString(),
                ParentJson.write(order),
                now());
        rights.refusalOf(order.instruction()).ifPresent(code -> {
            throw Problem.of(code);
        });
        return store.add(draft, maxOpen)
                .compose(added -> added.repeated()
                        ? document(added.id()).map(json -> Reply.ok(json.repeated(true)))
                        : runner.stepNow(added.id())
                                .compose(stepped -> document(added.id()))
                                .map(Reply::created)
                                // The order exists, so the client must not get an error that says that nothing was
                                // done.
                                .otherwise(failure -> Reply.created(
                                        ParentJson.document(new ParentStore.Stored(added.id(), 0, draft.content())))));
    }

    private Future<Reply> change(Request request) {
        Consumer<ParentOrder> change = order -> {
            ListedInstrument instrument =
                    exchange.model().listed(order.instruction().symbol());
            ParentRequests.change(order, new Body.ParentOrderChange(request.body()), instrument, now());
            checkKey(request.principal(), order, instrument);
        };
        return modify(request, FirmRight.TRADE, id -> runner.change(id, change));
    }

    /**
     * The exchange checks each child order against the limits of the key that placed the parent. It cannot know the
     * value of the whole order, or that another key has changed it.
     */
    private static void checkKey(Principal caller, ParentOrder order, ListedInstrument instrument) {
        OrderKey key = AccountAccess.keyLimits(caller, instrument);
        if (key.id() != 0
                && !caller.credential().equals(order.instruction().owner().credential())) {
            throw Problem.of(ErrorCode.KEY_RESTRICTED, "An API key with limits may only change its own parent orders")
                    .field("id");
        }
        BigDecimal last = instrument.tick().times(instrument.lastPrice());
        BigDecimal limit = order.terms().limit().orElse(last);
        boolean buy = order.instruction().buy();
        BigDecimal value = order.terms().quantity().multiply(buy ? limit : limit.max(last));
        if (key.maxOrderValue() != 0 && value.compareTo(caller.limits().maxOrderValue()) > 0) {
            throw Rejections.problem(RejectReason.KEY_MAX_ORDER_VALUE, key.maxOrderValue(), instrument, buy);
        }
    }

    private Future<Reply> cancel(Request request) {
        return modify(request, FirmRight.CANCEL, id -> runner.cancel(id, ""));
    }

    private Future<Reply> modify(Request request, FirmRight right, LongFunction<Future<?>> action) {
        return find(request, right)
                .compose(order -> action.apply(order.id()).compose(done -> document(order.id())))
                .map(Reply::ok);
    }

    private Future<Reply> cancelAll(Request request) {
        Principal caller = request.principal();
        int account = accounts.require(
                caller,
                FirmRight.CANCEL,
                accounts.read(caller, request.parameters()).id());
        return cancelAfter(account, 0).map(count -> Reply.ok(new Api.ParentOrdersCancelled().cancelledOrders(count)));
    }

    /** Cancels page by page, because a firm can have very many orders. */
    private Future<Integer> cancelAfter(int account, long id) {
        return store.list(account, true, id, CANCEL_PAGE).compose(open -> {
            Future<?> page = Future.join(
                    open.stream().map(order -> runner.cancel(order.id(), "")).toList());
            return open.size() < CANCEL_PAGE
                    ? page.map(open.size())
                    : page.compose(done -> cancelAfter(account, open.getLast().id()))
                            .map(more -> more + CANCEL_PAGE);
        });
    }

    private Future<Reply> list(Request request) {
        Parameters parameters = request.parameters();
        int limit = Pages.limit(parameters);
        return store.list(
                        accounts.read(request.principal(), parameters).id(),
                        parameters.status().textOr("all").equals("open"),
                        parameters.after().wholeOr(0),
                        limit)
                .map(orders -> orders.stream().map(ParentJson::document).toList())
                .map(page -> Reply.ok(
                        new Api.ParentOrders().orders(page).next(Pages.next(page, limit, Api.ParentOrder::id))));
    }

    private Future<Reply> decisions(Request request) {
        int after = request.parameters().after().intOr(0);
        int limit = request.parameters().limit().intOr(20);
        return find(request, FirmRight.READ)
                .compose(order -> store.decisions(order.id(), after, limit)
                        .map(found -> found.stream()
                                .map(each -> records.document(order.id(), each))
                                .toList()))
                .map(documents -> Reply.ok(new Api.RoutingDecisions()
                        .decisions(documents)
                        .next(Pages.next(documents, limit, Api.RoutingDecision::number))));
    }

    /** Orders of other accounts look like unknown ones. */
    private Future<ParentStore.Stored> find(Request request, FirmRight right) {
        long id = request.parameters().id().positive();
        return runner.read(id).map(stored -> {
            int account = ParentJson.read(stored).instruction().owner().account();
            if (!accounts.mayRead(request.principal(), account)) {
                throw ParentRunner.unknown(id);
            }
            accounts.require(request.principal(), right, account);
            return stored;
        });
    }

    private Future<Api.ParentOrder> document(long id) {
        return runner.read(id).map(ParentJson::document);
    }

    private ListedInstrument instrument(Field symbol) {
        return exchange.model().tradable(symbol.text());
    }

    private long now() {
        return clock.micros();
    }
}
