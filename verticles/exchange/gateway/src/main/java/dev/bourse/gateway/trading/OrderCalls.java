package dev.bourse.gateway.trading;

import dev.bourse.admin.access.CallPriority;
import dev.bourse.admin.access.FirmRight;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.call.SpotTerms;
import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.CommandBatches;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.json.OrderDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.order.OrderValues;
import dev.bourse.gateway.trading.OrderService.Confirmation;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Places, changes and cancels orders of the caller's accounts. Answers report only committed results. */
final class OrderCalls {
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final RateLimiter rateLimiter;
    private final OrderService orders;

    OrderCalls(ExchangeService exchange, AccountAccess accounts, RateLimiter rateLimiter) {
        this.rateLimiter = rateLimiter;
        this.exchange = exchange;
        this.accounts = accounts;
        orders = new OrderService(exchange);
    }

    /** Registers the handlers of these calls. */
    void addTo(Calls calls) {
        calls.put(Call.PLACE_ORDER, request -> execute(place(request, new Body.NewOrder(request.body()))))
                .put(Call.ORDER_BATCH, this::batch)
                .put(Call.PREVIEW_ORDER, this::preview)
                .put(Call.CANCEL_AFTER, this::cancelAfter)
                .put(
                        Call.REPLACE_ORDER,
                        request -> awaitOrders(request, List.of(request.parameters()))
                                .compose(_ -> execute(replace(request, request.parameters(), request.body()))))
                .put(Call.CANCEL_ORDER, request -> execute(cancel(request, request.parameters())))
                .put(Call.CANCEL_ACCOUNT_ORDER, this::cancelAsOperator)
                .put(Call.CANCEL_ORDERS, this::cancelOrders)
                .put(
                        Call.CANCEL_ALL,
                        request -> cancelAll(exchange.commands()
                                .cancelAll(
                                        accounts.named(request, Fields.ABSENT, FirmRight.CANCEL),
                                        OrderReader.sides(request.parameters()))));
    }

    private Future<Reply> execute(PreparedCommand<Reply> prepared) {
        return prepared.execute(exchange);
    }

    private Future<Reply> preview(Request request) {
        var body = new Body.NewOrder(request.body());
        int account = accounts.trading(request);
        ListedInstrument instrument = instrument(body.symbol());
        return orders.preview(request, account, instrument, values(request, body, instrument))
                .map(Reply::ok);
    }

    private Future<Reply> cancelAfter(Request request) {
        int account = accounts.trading(request);
        long seconds = new Body.CancelAfter(request.body()).seconds().integer();
        return exchange.execute(exchange.commands().cancelAfter(account, seconds))
                .map(answer -> {
                    CancelTimerSetDecoder timer = answer.lastOf(CancelTimerSetDecoder::new);
                    Api.CancelTime json = new Api.CancelTime().time(timer.timestamp());
                    return Reply.ok(seconds == 0 ? json : json.cancelTime(timer.cancelTime()));
                });
    }

    private static OrderValues values(Request request, Fields body, ListedInstrument instrument) {
        return OrderReader.values(body, request.spot().orElse(SpotTerms.PLAIN).options(), instrument);
    }

    private PreparedCommand<Reply> place(Request request, Body.NewOrder body) {
        int account = accounts.named(request, body, FirmRight.TRADE);
        ListedInstrument instrument = instrument(body.symbol());
        return orders.place(request, account, instrument, values(request, body, instrument))
                .then(placed -> created(instrument, placed));
    }

    /** An order that is sent again gets the answer of the first one, with its current state. */
    private Future<Reply> created(ListedInstrument instrument, Confirmation placed) {
        Order repeated = placed.repeated();
        if (repeated != null) {
            return Future.succeededFuture(
                    Reply.ok(OrderDocuments.answer(repeated, placed.sequence()).repeated(true)));
        }
        return placed.answer().complete()
                ? Future.succeededFuture(
                        Reply.created(OrderDocuments.order(placed.outcome(), instrument, placed.sequence())))
                : fromModel(placed).map(Reply::created);
    }

    private ListedInstrument instrument(Field symbol) {
        return exchange.model().tradable(symbol.text());
    }

    /** The answer comes from the read model, which also has earlier executions of the order. */
    private PreparedCommand<Reply> replace(Request request, Parameters parameters, Fields body) {
        int account = accounts.named(request, parameters, FirmRight.TRADE);
        Order order = accounts.order(account, OrderReference.of(parameters.id()));
        return orders.replace(request, account, order, values(request, body, order.instrument()))
                .then(replaced -> fromModel(replaced).map(Reply::ok));
    }

    private Future<Reply> cancelAsOperator(Request request) {
        return execute(cancel(accounts.named(request, Fields.ABSENT, FirmRight.MANAGE), request.parameters()));
    }

    private PreparedCommand<Reply> cancel(Request request, Parameters parameters) {
        return cancel(accounts.named(request, parameters, FirmRight.CANCEL), parameters);
    }

    /** Does not wait for the read model, because a cancellation is final. */
    private PreparedCommand<Reply> cancel(int account, Parameters parameters) {
        return orders.cancel(account, OrderReference.of(parameters.id())).then(done -> {
            Optional<ListedInstrument> instrument =
                    exchange.model().instrument(done.outcome().instrumentId());
            return instrument.isEmpty()
                    ? fromModel(done).map(Reply::ok)
                    : Future.succeededFuture(
                            Reply.ok(OrderDocuments.cancelled(done.outcome(), instrument.get(), done.sequence())));
        });
    }

    private Future<Reply> cancelOrders(Request request) {
        int account = accounts.named(request, Fields.ABSENT, FirmRight.CANCEL);
        return cancelAll(exchange.commands()
                .cancelAll(
                        account,
                        instrument(request.parameters().symbol()).id(),
                        OrderReader.sides(request.parameters())));
    }

    private Future<Reply> cancelAll(byte[] command) {
        return exchange.execute(command)
                .map(answer -> Reply.ok(new Api.Cancelled()
                        .cancelledOrders(CommandOutcome.of(answer, 0).ordersCancelled())
                        .sequence(answer.lastOutput())));
    }

    /** The order in the read model, once the model has all outputs of the answer. */
    private Future<Api.OrderAnswer> fromModel(Confirmation done) {
        return exchange.reached(done.sequence())
                .map(_ -> exchange.model()
                        .order(done.orderId())
                        .map(order -> OrderDocuments.answer(order, done.sequence()))
                        .orElseGet(() -> new Api.OrderAnswer()
                                .id(String.valueOf(done.orderId()))
                                .sequence(done.sequence())));
    }

    /** A batch is one entry of the log. Each command has the result that its single call would have. */
    private Future<Reply> batch(Request request) {
        var body = new Body.OrderBatch(request.body());
        List<Body.BatchCommand> commands = body.commands().list(Body.BatchCommand::new);
        if (commands.stream().anyMatch(command -> command.asMap().size() != 1)) {
            throw body.commands().invalid("a list with one of place, replace or cancel in each entry");
        }
        // The call itself was already counted as the first command.
        boolean cancels = CallPriority.cancels(Call.ORDER_BATCH, body.asMap());
        commands.stream().skip(1).forEach(command -> rateLimiter.admit(request.principal(), cancels));
        List<Parameters> changes = commands.stream()
                .filter(command -> command.replace().isPresent())
                .map(command -> new Parameters(command.replace().fields()))
                .toList();
        return changes.isEmpty()
                ? execute(request, commands)
                : awaitOrders(request, changes).compose(_ -> execute(request, commands));
    }

    private Future<Void> awaitOrders(Request request, List<Parameters> changes) {
        return orders.awaitOrders(
                request,
                changes,
                change -> accounts.order(
                        accounts.named(request, change, FirmRight.TRADE), OrderReference.of(change.id())));
    }

    private Future<Reply> execute(Request request, List<Body.BatchCommand> commands) {
        return CommandBatches.execute(exchange, commands, command -> prepare(request, command), "order");
    }

    /** A replacement or cancellation in a batch contains the parameters of the equivalent single request. */
    private PreparedCommand<Reply> prepare(Request request, Body.BatchCommand command) {
        if (command.replace().isPresent()) {
            var change = new Parameters(command.replace().fields());
            return replace(request, change, change);
        }
        return command.place().isPresent()
                ? place(request, new Body.NewOrder(command.place().fields()))
                : cancel(request, new Parameters(command.cancel().fields()));
    }
}
