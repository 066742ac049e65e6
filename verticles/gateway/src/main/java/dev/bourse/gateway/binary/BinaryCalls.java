package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.NewOrder;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.gateway.service.AccountAccess;
import dev.bourse.gateway.service.Calls;
import dev.bourse.gateway.service.ExchangeService;
import dev.bourse.gateway.service.Request;
import dev.bourse.shared.http.Reply;
import dev.bourse.shared.http.limit.Address;
import io.vertx.core.Future;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Turns requests for orders into the calls of the REST API, so that the same rights and checks apply. */
public final class BinaryCalls {

    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;
    private static final Fields NO_PARAMETERS = new Fields(Map.of());

    private final Calls calls;
    private final ExchangeService exchange;
    private final AccountAccess accounts;

    public BinaryCalls(Calls calls, ExchangeService exchange, AccountAccess accounts) {
        this.calls = calls;
        this.exchange = exchange;
        this.accounts = accounts;
    }

    /** The client of a connection that has logged on. */
    record BinaryCaller(Principal principal, Address address, long connectionId) {
        Request request(Fields parameters, Fields body) {
            return new Request(principal, address, parameters, body, connectionId);
        }
    }

    /** Executes a request. An error is a failed future or a thrown problem. */
    Future<Reply> answer(BinaryCaller caller, int template, DirectBuffer block) {
        int length = block.capacity();
        return switch (template) {
            case PlaceOrderDecoder.TEMPLATE_ID ->
                place(caller, new PlaceOrderDecoder().wrap(block, 0, length, VERSION));
            case ReplaceOrderDecoder.TEMPLATE_ID ->
                replace(caller, new ReplaceOrderDecoder().wrap(block, 0, length, VERSION));
            case CancelOrderDecoder.TEMPLATE_ID ->
                cancel(caller, new CancelOrderDecoder().wrap(block, 0, length, VERSION));
            case CancelOrdersDecoder.TEMPLATE_ID ->
                cancelAll(caller, new CancelOrdersDecoder().wrap(block, 0, length, VERSION));
            default -> throw new IllegalStateException("the schema has a request without a handler: " + template);
        };
    }

    private Future<Reply> place(BinaryCaller caller, PlaceOrderDecoder order) {
        Fields body = BinaryFields.of(order, NewOrder.instrument(order.symbol(), exchange.model()));
        return calls.answer(Call.PLACE_ORDER, caller.request(NO_PARAMETERS, body));
    }

    /** Finds the order first, because its instrument defines the tick and the lot. */
    private Future<Reply> replace(BinaryCaller caller, ReplaceOrderDecoder change) {
        Call.REPLACE_ORDER.check(caller.principal());
        Fields parameters = BinaryFields.ofOrder(change.account(), change.orderId(), change.clientOrderId());
        return exchange.caughtUp().compose(caughtUp -> {
            int account = accounts.trading(caller.request(parameters, Fields.ABSENT));
            Order order = accounts.order(account, OrderReference.of(parameters, "id"));
            return calls.answer(
                    Call.REPLACE_ORDER, caller.request(parameters, BinaryFields.of(change, order.instrument())));
        });
    }

    private Future<Reply> cancel(BinaryCaller caller, CancelOrderDecoder order) {
        Fields parameters = BinaryFields.ofOrder(order.account(), order.orderId(), order.clientOrderId());
        return calls.answer(Call.CANCEL_ORDER, caller.request(parameters, Fields.ABSENT));
    }

    private Future<Reply> cancelAll(BinaryCaller caller, CancelOrdersDecoder orders) {
        Fields parameters = BinaryFields.ofAccount(orders.account())
                .text("symbol", orders.symbol())
                .build();
        return calls.answer(
                parameters.has("symbol") ? Call.CANCEL_ORDERS : Call.CANCEL_ALL,
                caller.request(parameters, Fields.ABSENT));
    }
}
