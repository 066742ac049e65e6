package dev.bourse.gateway.binary;

import dev.bourse.admin.call.Request;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.order.EncodedOrder;
import dev.bourse.gateway.binary.BinaryCalls.BinaryAnswer;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.OrderChannel;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.trading.OrderService;
import dev.bourse.gateway.trading.OrderService.Confirmation;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The hot path: a single new order or cancel, from its message to its confirmation. It has the same checks as
 * {@link BinaryCalls}, but reuses all its objects, so only a rejection allocates. Runs on the context of order entry.
 */
final class SingleOrders {
    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

    private final ExchangeService exchange;
    private final AccountAccess accounts;
    private final OrderService orders;
    private final PlaceOrderDecoder placement = new PlaceOrderDecoder();
    private final CancelOrderDecoder cancel = new CancelOrderDecoder();
    private final BinaryOrder order = new BinaryOrder();
    private final StringBuilder clientOrderId = new StringBuilder();
    private final WireSymbols symbols = new WireSymbols();
    private final ArrayDeque<Pending> free = new ArrayDeque<>();

    SingleOrders(ExchangeService exchange, AccountAccess accounts, OrderService orders) {
        this.exchange = exchange;
        this.accounts = accounts;
        this.orders = orders;
    }

    static boolean handles(int template, DirectBuffer block) {
        return template == CancelOrderDecoder.TEMPLATE_ID
                || (template == PlaceOrderDecoder.TEMPLATE_ID
                        && block.getByte(PlaceOrderDecoder.dryRunEncodingOffset()) == 0);
    }

    /** Sends the command of a message, or throws a problem. The session gets the outcome later. */
    void send(BinarySession session, Request caller, DirectBuffer block, boolean cancels) {
        if (free.isEmpty()) {
            free.add(new Pending());
        }
        Pending next = free.getLast();
        if (cancels) {
            encodeCancel(caller, cancel.wrap(block, 0, block.capacity(), VERSION), next);
        } else {
            encodeOrder(session, caller, placement.wrap(block, 0, block.capacity(), VERSION), next);
        }
        next.requestId = BinaryRequest.idOf(block);
        next.slot.send(next.command, cancels);
        next.session = session;
        free.removeLast();
    }

    private void encodeOrder(BinarySession session, Request caller, PlaceOrderDecoder message, Pending into) {
        order.read(message);
        into.account = accounts.trading(caller.principal(), BinaryOrder.account(message.account()));
        ListedInstrument instrument = symbols.instrumentOf(message, exchange.model());
        orders.encode(
                caller, into.account, instrument, order.in(instrument), session.keyLimits(instrument), into.command);
        into.instrument = instrument;
        into.namedOrder = 0;
    }

    private void encodeCancel(Request caller, CancelOrderDecoder message, Pending into) {
        BinaryOrder.readReference(
                message.orderId(), message.buffer(), CancelOrderDecoder.clientOrderIdEncodingOffset(), clientOrderId);
        int account = accounts.cancelling(caller.principal(), BinaryOrder.account(message.account()));
        into.command.cancel(exchange.commands().nextCorrelationId(), account, message.orderId(), clientOrderId);
        into.instrument = null;
        into.namedOrder = message.orderId();
    }

    /** A request in flight. */
    private final class Pending implements OrderChannel.Receiver {
        final EncodedOrder command = new EncodedOrder();
        final OrderChannel.Slot slot = exchange.orders().newSlot(this);

        @Nullable
        BinarySession session;
        /** Null for a cancel. */
        @Nullable
        ListedInstrument instrument;

        long requestId;
        long namedOrder;
        int account;

        @Override
        public void confirmed(long orderId, long sequence) {
            release().confirm(requestId, sequence, namedOrder == 0 ? orderId : namedOrder, instrument == null);
        }

        @Override
        public void completed(Future<CommittedAnswer> outcome) {
            ListedInstrument traded = instrument;
            Future<Confirmation> result = outcome.compose(answer -> traded == null
                    ? OrderService.cancelled(namedOrder, answer)
                    : orders.placed(account, traded, command.toByteArray(), answer));
            release().complete(requestId, result.map(BinaryAnswer::confirming), traded == null);
        }

        private BinarySession release() {
            BinarySession waiting = Objects.requireNonNull(session);
            session = null;
            free.add(this);
            return waiting;
        }
    }
}
