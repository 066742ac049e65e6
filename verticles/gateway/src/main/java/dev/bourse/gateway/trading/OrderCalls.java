package dev.bourse.gateway.trading;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.exchange.order.SpotFlags;
import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.FirmRight;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.CommandBatches;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.call.RateLimiter;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.call.SpotTerms;
import dev.bourse.gateway.json.OrderDocuments;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.OrderReader;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Places, changes and cancels orders of the caller's accounts. Answers report only committed results. */
final class OrderCalls {
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final RateLimiter rateLimiter;

    OrderCalls(ExchangeService exchange, AccountAccess accounts, RateLimiter rateLimiter) {
        this.rateLimiter = rateLimiter;
        this.exchange = exchange;
        this.accounts = accounts;
    }

    /** Registers the handlers of these calls. */
    void addTo(Calls calls) {
        calls.put(Call.PLACE_ORDER, request -> execute(place(request, request.body())))
                .put(Call.ORDER_BATCH, this::batch)
                .put(Call.PREVIEW_ORDER, this::preview)
                .put(Call.CANCEL_AFTER, this::cancelAfter)
                .put(
                        Call.REPLACE_ORDER,
                        request -> exchange.caughtUp()
                                .compose(caughtUp -> execute(replace(request, request.parameters(), request.body()))))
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

    private Future<Reply> execute(PreparedCommand prepared) {
        return exchange.submit(prepared.command()).compose(prepared.reply());
    }

    private Future<Reply> preview(Request request) {
        int account = accounts.trading(request);
        ListedInstrument instrument = instrument(request.body());
        NewOrder order = read(request, request.body(), instrument);
        OrderKey key = AccountAccess.keyLimits(request.principal(), instrument);
        return exchange.submit(
                        key.limit(instrument.withDivisor(exchange.commands().preview(account, order))))
                .map(answer -> Reply.ok(OrderDocuments.preview(
                        instrument, order, answer, exchange.model().loans(), account)));
    }

    private Future<Reply> cancelAfter(Request request) {
        int account = accounts.trading(request);
        long seconds = request.body().whole("seconds", 0, Integer.MAX_VALUE);
        return exchange.execute(exchange.commands().cancelAfter(account, seconds))
                .map(answer -> {
                    CancelTimerSetDecoder timer = answer.lastOf(CancelTimerSetDecoder::new);
                    Api.CancelTime json = new Api.CancelTime().time(timer.timestamp());
                    return Reply.ok(seconds == 0 ? json : json.cancelTime(timer.cancelTime()));
                });
    }

    /** Rejects auction orders before version 3 with a clear error. The core would only call the command malformed. */
    private NewOrder read(Request request, Fields body, ListedInstrument instrument) {
        Fields derived = request.spot().orElse(SpotTerms.PLAIN).options();
        NewOrder order = OrderReader.read(body, derived, instrument, request.connectionId());
        if (order.isForAuction() && exchange.model().version() < 3) {
            throw Problem.of(
                            ErrorCode.INVALID_TIME_IN_FORCE,
                            "timeInForce is " + Fields.wireName(order.timeInForce())
                                    + ", which is allowed once the exchange has version 3")
                    .field("timeInForce");
        }
        return order;
    }

    private PreparedCommand place(Request request, Fields body) {
        int account = accounts.named(request, body, FirmRight.TRADE);
        ListedInstrument instrument = instrument(body);
        NewOrder order = read(request, body, instrument);
        OrderKey key = AccountAccess.keyLimits(request.principal(), instrument);
        byte[] strict = paid(request, account, exchange.commands().place(account, order));
        byte[] command = request.spot().orElse(SpotTerms.PLAIN).lenient() ? SpotFlags.lenient(strict) : strict;
        return new PreparedCommand(key.limit(instrument.withDivisor(command)), answer -> {
            boolean duplicate = CommandOutcome.of(answer, 0)
                    .rejection()
                    .filter(reason -> reason == RejectReason.DUPLICATE_CLIENT_ORDER_ID)
                    .isPresent();
            return duplicate
                    ? exchange.reached(answer.lastOutput()).map(reached -> repeated(account, order, answer))
                    : created(instrument, order, answer);
        });
    }

    /** Forbids a command to borrow if its caller must not. A cash account cannot anyway. */
    private byte[] paid(Request request, int account, byte[] command) {
        return request.spot().filter(terms -> !terms.borrows()).isPresent()
                        && exchange.model().loans().credits().containsKey(account)
                ? SpotFlags.cashOnly(command)
                : command;
    }

    /**
     * An order that is sent again gets the answer of the first one, with its current state. Another order with the same
     * client order id is rejected, and so is one that can no longer be compared.
     */
    private Reply repeated(int account, NewOrder order, CommittedAnswer answer) {
        Order existing = exchange.model()
                .account(account)
                .flatMap(found -> found.orderOfClient(order.clientOrderId()))
                .filter(Order::isComplete)
                .orElseThrow(() -> Rejections.problem(RejectReason.DUPLICATE_CLIENT_ORDER_ID));
        if (!order.repeats(existing.placed())) {
            throw Problem.of(
                            ErrorCode.DUPLICATE_CLIENT_ORDER_ID,
                            "The account used the client order id for another order, " + existing.id())
                    .field("clientOrderId");
        }
        return Reply.ok(OrderDocuments.answer(existing, answer.lastOutput()).repeated(true));
    }

    private Future<Reply> created(ListedInstrument instrument, NewOrder order, CommittedAnswer answer) {
        CommandOutcome outcome = CommandOutcome.of(answer, 0);
        // A take profit waits on the other side of the last price.
        boolean mirrored = order.isIfTouched() && outcome.rejection().orElse(null) == RejectReason.STOP_WOULD_TRIGGER;
        throwIfRejected(outcome, instrument, order.isBuy() != mirrored);
        return answer.complete()
                ? Future.succeededFuture(Reply.created(OrderDocuments.order(outcome, instrument, answer.lastOutput())))
                : fromModel(outcome.orderId(), answer).map(Reply::created);
    }

    private ListedInstrument instrument(Fields fields) {
        return exchange.model().tradable(fields.text("symbol", 16));
    }

    /** The answer comes from the read model, which also has earlier executions of the order. */
    private PreparedCommand replace(Request request, Fields parameters, Fields body) {
        int account = accounts.named(request, parameters, FirmRight.TRADE);
        Order order = accounts.order(account, OrderReference.of(parameters, "id"));
        Step tick = order.instrument().tick();
        for (String price : List.of("price", "stopPrice")) {
            order.instrument().requireOnGrid(price, body.all().get(price));
        }
        byte[] command = exchange.commands()
                .replace(
                        account,
                        order.id(),
                        body.steps("price", tick),
                        body.steps("quantity", order.instrument().lot()),
                        body.steps("stopPrice", tick));
        OrderChange change = OrderReader.change(body, order.instrument());
        OrderKey key = AccountAccess.keyLimits(request.principal(), order.instrument());
        byte[] whole = paid(request, account, change.addTo(command));
        return new PreparedCommand(key.limit(order.instrument().withDivisor(whole)), answer -> {
            throwIfRejected(
                    CommandOutcome.of(answer, order.id()),
                    order.instrument(),
                    order.terms().isBuy());
            return fromModel(order.id(), answer).map(Reply::ok);
        });
    }

    private Future<Reply> cancelAsOperator(Request request) {
        return execute(cancel(accounts.named(request, Fields.ABSENT, FirmRight.MANAGE), request.parameters()));
    }

    private PreparedCommand cancel(Request request, Fields parameters) {
        return cancel(accounts.named(request, parameters, FirmRight.CANCEL), parameters);
    }

    /** Does not wait for the read model, because a cancellation is final. */
    private PreparedCommand cancel(int account, Fields parameters) {
        OrderReference name = OrderReference.of(parameters, "id");
        return new PreparedCommand(exchange.commands().cancel(account, name), answer -> {
            CommandOutcome outcome = CommandOutcome.of(answer, name.id());
            throwIfRejected(outcome);
            Optional<ListedInstrument> instrument = exchange.model().instrument(outcome.instrumentId());
            return instrument.isEmpty()
                    ? fromModel(outcome.orderId(), answer).map(Reply::ok)
                    : Future.succeededFuture(
                            Reply.ok(OrderDocuments.cancelled(outcome, instrument.get(), answer.lastOutput())));
        });
    }

    private Future<Reply> cancelOrders(Request request) {
        int account = accounts.named(request, Fields.ABSENT, FirmRight.CANCEL);
        return cancelAll(exchange.commands()
                .cancelAll(account, instrument(request.parameters()).id(), OrderReader.sides(request.parameters())));
    }

    private Future<Reply> cancelAll(byte[] command) {
        return exchange.submit(command).map(answer -> {
            CommandOutcome outcome = CommandOutcome.of(answer, 0);
            throwIfRejected(outcome);
            return Reply.ok(new Api.Cancelled()
                    .cancelledOrders(outcome.ordersCancelled())
                    .sequence(answer.lastOutput()));
        });
    }

    /** The order in the read model, once the model has all outputs of the answer. */
    private Future<Api.OrderAnswer> fromModel(long orderId, CommittedAnswer answer) {
        return exchange.reached(answer.lastOutput())
                .map(reached -> exchange.model()
                        .order(orderId)
                        .map(order -> OrderDocuments.answer(order, answer.lastOutput()))
                        .orElseGet(() -> new Api.OrderAnswer()
                                .id(String.valueOf(orderId))
                                .sequence(answer.lastOutput())));
    }

    private void throwIfRejected(CommandOutcome outcome, ListedInstrument instrument, boolean buy) {
        outcome.problem(instrument, buy, exchange.model().loans()).ifPresent(problem -> {
            throw problem;
        });
    }

    private static void throwIfRejected(CommandOutcome outcome) {
        if (outcome.rejection().isPresent()) {
            throw Rejections.problem(outcome.rejection().get());
        }
    }

    /** A batch is one entry of the log. Each command has the result that its single call would have. */
    private Future<Reply> batch(Request request) {
        List<Fields> commands = request.body().list("commands", ExchangeClient.MAX_TOGETHER, command -> command);
        if (commands.stream().anyMatch(command -> command.all().size() != 1)) {
            throw request.body().invalid("commands", "a list with one of place, replace or cancel in each entry");
        }
        // The call itself was already counted as the first command.
        boolean cancels = Call.ORDER_BATCH.cancels(request.body().all());
        commands.stream().skip(1).forEach(command -> rateLimiter.admit(request.principal(), cancels));
        boolean needsModel = commands.stream().anyMatch(command -> command.has("replace"));
        return needsModel
                ? exchange.caughtUp().compose(caughtUp -> execute(request, commands))
                : execute(request, commands);
    }

    private Future<Reply> execute(Request request, List<Fields> commands) {
        return CommandBatches.execute(exchange, commands, command -> prepare(request, command), "order");
    }

    private PreparedCommand prepare(Request request, Fields command) {
        if (command.has("replace")) {
            Fields change = command.fields("replace");
            return replace(request, change, change);
        }
        return command.has("place")
                ? place(request, command.fields("place"))
                : cancel(request, command.fields("cancel"));
    }
}
