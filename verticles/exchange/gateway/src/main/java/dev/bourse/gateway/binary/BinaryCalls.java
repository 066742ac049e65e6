package dev.bourse.gateway.binary;

import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.call.Request;
import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelAfterDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.DescribeInstrumentDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.client.protocol.Sides;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.CommandBatches;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.PreparedCommand;
import dev.bourse.gateway.entry.MemberLeases;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.trading.OrderService;
import dev.bourse.gateway.trading.OrderService.Confirmation;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Executes the requests that {@link SingleOrders} does not, once the session has admitted them. */
final class BinaryCalls {
    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;
    private static final int MAX_TIMER_SECONDS = 86_400;

    private final MemberLeases members;
    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final RateLimiter rates;
    private final OrderService orders;

    BinaryCalls(BinaryServer.Services services, OrderService orders) {
        members = services.members();
        exchange = services.exchange();
        accounts = services.accounts();
        rates = services.rates();
        this.orders = orders;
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

    /** A replace, which needs its order from the model. */
    private record Replacement(Supplier<Order> lookup, Function<Order, PreparedCommand<Confirmation>> command)
            implements OrderRequest {
        @Override
        public PreparedCommand<Confirmation> prepare() {
            return command.apply(order());
        }

        Order order() {
            return lookup.get();
        }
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
            case PlaceOrderDecoder.TEMPLATE_ID -> preview(caller, placement(request));
            case ReplaceOrderDecoder.TEMPLATE_ID -> {
                Replacement change = replace(caller, request);
                yield withOrders(caller, List.of(change)).compose(_ -> execute(change));
            }
            case BatchDecoder.TEMPLATE_ID -> batch(caller, request);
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

    /** The REST operation whose permissions a request needs, or null if it is no trading request. */
    static @Nullable Call callOf(int template, DirectBuffer block) {
        return switch (template) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                SingleOrders.handles(template, block) ? Call.PLACE_ORDER : Call.PREVIEW_ORDER;
            case CancelOrderDecoder.TEMPLATE_ID -> Call.CANCEL_ORDER;
            case ReplaceOrderDecoder.TEMPLATE_ID -> Call.REPLACE_ORDER;
            case BatchDecoder.TEMPLATE_ID -> Call.ORDER_BATCH;
            case CancelOrdersDecoder.TEMPLATE_ID ->
                block.getByte(CancelOrdersDecoder.symbolEncodingOffset()) == 0 ? Call.CANCEL_ALL : Call.CANCEL_ORDERS;
            case CancelAfterDecoder.TEMPLATE_ID -> Call.CANCEL_AFTER;
            default -> null;
        };
    }

    /** Waits until the model has all confirmed orders of the caller. */
    private Future<Void> withOrders(Request caller, List<Replacement> changes) {
        return members.loaded(accounts.home(caller.principal()))
                .compose(_ -> orders.awaitOrders(caller, changes, Replacement::order));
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
        BinaryOrder order = new BinaryOrder().read(message);
        int named = BinaryOrder.account(message.account());
        return () -> {
            if (isDryRun(request)) {
                throw Problem.of(ErrorCode.INVALID_FIELD, "A batch cannot contain a dry run")
                        .field("dryRun");
            }
            int account = accounts.trading(caller.principal(), named);
            ListedInstrument instrument = exchange.model().tradable(message.symbol());
            return orders.place(caller, account, instrument, order.in(instrument));
        };
    }

    private Future<BinaryAnswer> preview(Request caller, PlaceOrderDecoder message) {
        BinaryOrder.flag("dryRun", message.dryRunRaw());
        BinaryOrder order = new BinaryOrder().read(message);
        int account = accounts.trading(caller.principal(), BinaryOrder.account(message.account()));
        ListedInstrument instrument = exchange.model().tradable(message.symbol());
        return orders.preview(caller, account, instrument, order.in(instrument))
                .map(preview -> (output, id) -> output.previewed(id, preview.json(), instrument));
    }

    private Replacement replace(Request caller, BinaryRequest request) {
        ReplaceOrderDecoder message = new ReplaceOrderDecoder()
                .wrap(request.block(), 0, request.block().capacity(), VERSION);
        BinaryOrder change = new BinaryOrder(message);
        OrderReference name = BinaryOrder.reference(
                message.orderId(), request.block(), ReplaceOrderDecoder.clientOrderIdEncodingOffset());
        int named = BinaryOrder.account(message.account());
        IntSupplier account = () -> accounts.trading(caller.principal(), named);
        return new Replacement(
                () -> accounts.order(account.getAsInt(), name),
                order -> orders.replace(caller, account.getAsInt(), order, change.in(order.instrument())));
    }

    private OrderRequest cancel(Request caller, BinaryRequest request) {
        CancelOrderDecoder message = new CancelOrderDecoder()
                .wrap(request.block(), 0, request.block().capacity(), VERSION);
        OrderReference name = BinaryOrder.reference(
                message.orderId(), request.block(), CancelOrderDecoder.clientOrderIdEncodingOffset());
        int named = BinaryOrder.account(message.account());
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
        List<Replacement> changes = requests.stream()
                .filter(Replacement.class::isInstance)
                .map(Replacement.class::cast)
                .toList();
        return (changes.isEmpty() ? Future.<Void>succeededFuture() : withOrders(caller, changes))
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
        long seconds = BinaryOrder.upTo("seconds", MAX_TIMER_SECONDS, timer.seconds());
        int account = accounts.trading(caller.principal(), BinaryOrder.account(timer.account()));
        return exchange.execute(exchange.commands().cancelAfter(account, seconds))
                .map(BinaryAnswer.confirming(0, 0));
    }

    private Future<BinaryAnswer> cancelAll(Request caller, CancelOrdersDecoder request) {
        BinaryOrder.upTo("side", Sides.SELL.value(), request.sideRaw());
        var sides = dev.bourse.exchange.protocol.Sides.valueOf(request.side().name());
        int account = accounts.cancelling(caller.principal(), BinaryOrder.account(request.account()));
        int instrument = request.symbol().isEmpty()
                ? CommandWriter.ALL_INSTRUMENTS
                : exchange.model().tradable(request.symbol()).id();
        return exchange.execute(exchange.commands().cancelAll(account, instrument, sides))
                .map(answer -> BinaryAnswer.confirming(
                        answer.lastOutput(),
                        Math.toIntExact(CommandOutcome.of(answer, 0).ordersCancelled())));
    }
}
