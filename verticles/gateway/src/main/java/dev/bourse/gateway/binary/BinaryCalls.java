package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelAfterDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.DescribeInstrumentDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.client.protocol.Sides;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.CommandBatches;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.call.RateLimiter;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.trading.OrderService;
import dev.bourse.gateway.trading.OrderService.Confirmation;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Executes the requests of the binary gateway, with the rights and checks of the REST API. Requests for one order go
 * straight to the {@link OrderService}, and the rare others become calls.
 */
public final class BinaryCalls {
    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

    private final Calls calls;
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final RateLimiter rates;
    private final OrderService orders;

    public BinaryCalls(Calls calls, ExchangeService exchange, AccountAccess accounts, RateLimiter rates) {
        this.calls = calls;
        this.exchange = exchange;
        this.accounts = accounts;
        this.rates = rates;
        orders = new OrderService(exchange);
    }

    /** Writes the answer to a request. */
    @FunctionalInterface
    interface BinaryAnswer {
        void writeTo(BinaryWriter output, long requestId);

        static BinaryAnswer confirming(Confirmation done) {
            return (output, id) -> output.confirmed(id, done.sequence(), done.orderId(), 0, done.repeated() != null);
        }

        /** For a request that concerns no single order. */
        static BinaryAnswer confirming(long sequence, int cancelledOrders) {
            return (output, id) -> output.confirmed(id, sequence, 0, cancelledOrders, /* repeated= */ false);
        }

        /** For a request of a batch, which is rejected alone. */
        static BinaryAnswer rejecting(Problem problem) {
            return (output, id) -> output.rejected(id, problem);
        }
    }

    /** A request for one order whose fields are valid, and that can become a command. */
    @FunctionalInterface
    private interface OrderRequest {
        PreparedCommand<Confirmation> prepare();
    }

    /**
     * Executes a request. An error is a failed future or a thrown problem.
     *
     * @param caller has no fields
     */
    Future<BinaryAnswer> answer(Request caller, BinaryRequest request) {
        DirectBuffer block = request.block();
        int length = block.capacity();
        return switch (request.template()) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                isDryRun(request)
                        ? preview(caller, placement(request))
                        : trade(Call.PLACE_ORDER, caller, () -> execute(place(caller, request)));
            case CancelOrderDecoder.TEMPLATE_ID ->
                trade(Call.CANCEL_ORDER, caller, () -> execute(cancel(caller, request)));
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                trade(Call.REPLACE_ORDER, caller, () -> {
                    OrderRequest change = replace(caller, request);
                    return exchange.caughtUp().compose(_ -> execute(change));
                });
            case BatchDecoder.TEMPLATE_ID ->
                calls.trade(
                        Call.ORDER_BATCH,
                        caller,
                        request.parts().size(),
                        request.cancels(),
                        () -> batch(caller, request));
            case CancelOrdersDecoder.TEMPLATE_ID ->
                cancelAll(caller, new CancelOrdersDecoder().wrap(block, 0, length, VERSION));
            case CancelAfterDecoder.TEMPLATE_ID ->
                cancelAfter(caller, new CancelAfterDecoder().wrap(block, 0, length, VERSION));
            case DescribeInstrumentDecoder.TEMPLATE_ID ->
                describe(new DescribeInstrumentDecoder().wrap(block, 0, length, VERSION));
            default ->
                throw new IllegalStateException("the schema has a request without a handler: " + request.template());
        };
    }

    private Future<BinaryAnswer> trade(Call call, Request caller, Supplier<Future<BinaryAnswer>> handler) {
        return calls.trade(call, caller, 1, call.cancels(), handler);
    }

    private Future<BinaryAnswer> execute(OrderRequest request) {
        return request.prepare().execute(exchange).map(BinaryAnswer::confirming);
    }

    private static PlaceOrderDecoder placement(BinaryRequest request) {
        return new PlaceOrderDecoder().wrap(request.block(), 0, request.block().capacity(), VERSION);
    }

    private static boolean isDryRun(BinaryRequest request) {
        return BinaryOrder.flag("dryRun", placement(request).dryRunRaw());
    }

    private OrderRequest place(Request caller, BinaryRequest request) {
        PlaceOrderDecoder message = placement(request);
        BinaryOrder order = new BinaryOrder(message);
        int named = account(message.account());
        return () -> {
            if (isDryRun(request)) {
                throw Problem.of(ErrorCode.INVALID_FIELD, "A batch cannot have a dry run")
                        .field("dryRun");
            }
            int account = accounts.trading(caller.principal(), named);
            ListedInstrument instrument = exchange.model().tradable(message.symbol());
            return orders.place(caller, account, instrument, order.in(instrument));
        };
    }

    private Future<BinaryAnswer> preview(Request caller, PlaceOrderDecoder message) {
        return trade(Call.PREVIEW_ORDER, caller, () -> {
            BinaryOrder order = new BinaryOrder(message);
            int account = accounts.trading(caller.principal(), account(message.account()));
            ListedInstrument instrument = exchange.model().tradable(message.symbol());
            return orders.preview(caller, account, instrument, order.in(instrument))
                    .map(preview -> (output, id) -> output.previewed(id, preview.json(), instrument));
        });
    }

    private OrderRequest replace(Request caller, BinaryRequest request) {
        ReplaceOrderDecoder message = new ReplaceOrderDecoder()
                .wrap(request.block(), 0, request.block().capacity(), VERSION);
        BinaryOrder change = new BinaryOrder(message);
        OrderReference name = BinaryOrder.reference(message.orderId(), message.clientOrderId());
        int named = account(message.account());
        return () -> {
            int account = accounts.trading(caller.principal(), named);
            Order order = accounts.order(account, name);
            return orders.replace(caller, account, order, change.in(order.instrument()));
        };
    }

    private OrderRequest cancel(Request caller, BinaryRequest request) {
        CancelOrderDecoder message = new CancelOrderDecoder()
                .wrap(request.block(), 0, request.block().capacity(), VERSION);
        OrderReference name = BinaryOrder.reference(message.orderId(), message.clientOrderId());
        int named = account(message.account());
        return () -> orders.cancel(accounts.cancelling(caller.principal(), named), name);
    }

    /** As in REST, an invalid field rejects the batch, and a request that cannot become a command is rejected alone. */
    private Future<BinaryAnswer> batch(Request caller, BinaryRequest batch) {
        // The batch itself was already counted as its first request.
        batch.parts().stream().skip(1).forEach(_ -> rates.admit(caller.principal(), batch.cancels()));
        List<OrderRequest> requests = batch.parts().stream()
                .map(part -> switch (part.template()) {
                    case PlaceOrderDecoder.TEMPLATE_ID -> place(caller, part);
                    case ReplaceOrderDecoder.TEMPLATE_ID -> replace(caller, part);
                    default -> cancel(caller, part);
                })
                .toList();
        boolean needsModel =
                batch.parts().stream().anyMatch(part -> part.template() == ReplaceOrderDecoder.TEMPLATE_ID);
        return (needsModel ? exchange.caughtUp() : Future.<Void>succeededFuture())
                .compose(_ -> CommandBatches.results(exchange, requests, BinaryCalls::prepare, BinaryAnswer::rejecting))
                .map(results -> (output, id) -> {
                    for (int part = 0; part < results.size(); part++) {
                        results.get(part)
                                .writeTo(output, batch.parts().get(part).id());
                    }
                    BinaryAnswer.confirming(0, 0).writeTo(output, id);
                });
    }

    private static PreparedCommand<BinaryAnswer> prepare(OrderRequest request) {
        return request.prepare().then(done -> Future.succeededFuture(BinaryAnswer.confirming(done)));
    }

    private Future<BinaryAnswer> describe(DescribeInstrumentDecoder request) {
        return exchange.caughtUp()
                .map(_ -> exchange.model().tradable(request.symbol()))
                .map(instrument -> (output, id) -> output.described(id, instrument));
    }

    private Future<BinaryAnswer> cancelAfter(Request caller, CancelAfterDecoder timer) {
        Fields body = new Fields(Map.of("seconds", BigDecimal.valueOf(timer.seconds())));
        return call(Call.CANCEL_AFTER, caller, parameters(timer.account()), body);
    }

    private Future<BinaryAnswer> cancelAll(Request caller, CancelOrdersDecoder request) {
        Map<String, @Nullable Object> parameters = parameters(request.account());
        if (BinaryOrder.upTo("side", Sides.SELL.value(), request.sideRaw()) != Sides.BOTH.value()) {
            parameters.put("side", Fields.wireName(request.side()));
        }
        if (request.symbol().isEmpty()) {
            return call(Call.CANCEL_ALL, caller, parameters, Fields.ABSENT);
        }
        parameters.put("symbol", request.symbol());
        return call(Call.CANCEL_ORDERS, caller, parameters, Fields.ABSENT);
    }

    private Future<BinaryAnswer> call(
            Call call, Request caller, Map<String, @Nullable Object> parameters, Fields body) {
        return calls.answer(call, new Request(caller.principal(), caller.address(), new Fields(parameters), body))
                .map(reply -> BinaryAnswer.confirming(
                        reply.body().getLong("sequence", 0L), reply.body().getInteger("cancelledOrders", 0)));
    }

    private static Map<String, @Nullable Object> parameters(int account) {
        Map<String, @Nullable Object> parameters = new HashMap<>();
        if (account != 0) {
            parameters.put("account", String.valueOf(account));
        }
        return parameters;
    }

    private static int account(int number) {
        return (int) BinaryOrder.upTo("account", AccountAccess.MAX_ACCOUNT, number);
    }
}
