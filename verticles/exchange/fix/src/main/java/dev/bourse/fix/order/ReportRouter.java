package dev.bourse.fix.order;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.protocol.AllCancelledDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.FillPreviewedDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderAdjustedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderListener;
import dev.bourse.exchange.protocol.OrderOptionsSetDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.exchange.protocol.OrderReplacedDecoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.OrderTriggeredDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.RequestListener;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.session.CommandStreams;
import dev.bourse.exchange.state.OutputDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes each output to the sessions that it concerns: the sender of the request, the owner of the order, and drop
 * copies. A liquidation concerns all sessions of its account. Not thread-safe.
 */
public final class ReportRouter implements OrderListener, TradeListener, RequestListener {
    private final OutputDecoder decoder = new OutputDecoder(this);
    private final Int2ObjectHashMap<OrderReporter> byStream = new Int2ObjectHashMap<>();
    private final Long2ObjectHashMap<OrderReporter> byOrder = new Long2ObjectHashMap<>();
    /** The open orders with which the exchange liquidates, each with the trading sessions of its account. */
    private final Long2ObjectHashMap<List<OrderReporter>> byLiquidation = new Long2ObjectHashMap<>();

    private final List<OrderReporter> dropCopies = new ArrayList<>();
    private final UnsafeBuffer acceptedBytes = new UnsafeBuffer(new byte[OrderAcceptedDecoder.BLOCK_LENGTH]);
    private final OrderAcceptedDecoder copy = new OrderAcceptedDecoder();
    /** An order whose options are the next output. Sessions get both at once. */
    private @Nullable OrderAcceptedDecoder withoutOptions;

    private long number;
    private long timeMicros;

    /** @param after the number of the output before the first one */
    public ReportRouter(long after) {
        number = after;
    }

    /** Applies the next output. */
    public void onOutput(DirectBuffer buffer, int offset) {
        decoder.decode(buffer, offset);
    }

    void add(OrderReporter session) {
        byStream.put(session.requests().stream(), session);
        if (session.dropCopy) {
            dropCopies.add(session);
        } else {
            for (SessionOrder order : session.orders.open()) {
                if (order.isLiquidation()) {
                    addToLiquidation(order.id, session);
                } else {
                    byOrder.put(order.id, session);
                }
            }
        }
    }

    private void addToLiquidation(long orderId, OrderReporter session) {
        byLiquidation.computeIfAbsent(orderId, id -> new ArrayList<>()).add(session);
    }

    void remove(OrderReporter session) {
        byStream.remove(session.requests().stream());
        if (session.dropCopy) {
            dropCopies.remove(session);
        } else {
            session.orders.open().forEach(order -> byOrder.remove(order.id));
            byLiquidation.values().forEach(sessions -> sessions.remove(session));
        }
    }

    @Override
    public long number() {
        return number;
    }

    /** The number of the last output that the sessions have got. */
    long delivered() {
        return withoutOptions == null ? number : number - 1;
    }

    @Override
    public void onHeader(long next, long micros) {
        number = next;
        timeMicros = micros;
    }

    @Override
    public void onOrderAccepted(OrderAcceptedDecoder event) {
        if (event.hasOptions() == Flag.NO) {
            if (concerns(event.correlationId(), event.accountId(), event.orderId())) {
                accept(event, NewOrder.of(event), /* suspended= */ false);
            }
        } else {
            acceptedBytes.putBytes(0, event.buffer(), event.offset(), OrderAcceptedDecoder.BLOCK_LENGTH);
            withoutOptions =
                    copy.wrap(acceptedBytes, 0, OrderAcceptedDecoder.BLOCK_LENGTH, OrderAcceptedDecoder.SCHEMA_VERSION);
        }
    }

    @Override
    public void onOrderOptionsSet(OrderOptionsSetDecoder event) {
        OrderAcceptedDecoder order = withoutOptions;
        withoutOptions = null;
        boolean byExchange = event.parentId() != 0 || event.liquidation() != 0;
        if (order != null && (byExchange || concerns(order.correlationId(), order.accountId(), order.orderId()))) {
            accept(order, NewOrder.of(order).with(event), event.suspended() == Flag.YES);
        }
    }

    /** An exit order belongs to the session of its bracket, and not to that of the command that has caused it. */
    private void accept(OrderAcceptedDecoder event, NewOrder placed, boolean suspended) {
        if (placed.isLiquidation()) {
            List.copyOf(byStream.values())
                    .forEach(each -> notify(each, session -> {
                        if (session.liquidated(event, placed) && !session.dropCopy) {
                            addToLiquidation(event.orderId(), session);
                        }
                    }));
            return;
        }
        notify(
                placed.parentId() == 0 ? requester(event.correlationId()) : ownerOfBracket(placed.parentId()),
                session -> {
                    if (session.accepted(event, placed, suspended)) {
                        byOrder.put(event.orderId(), session);
                    }
                });
        notifyWithCopies(null, session -> session.accepted(event, placed, suspended));
    }

    private @Nullable OrderReporter ownerOfBracket(long id) {
        return byStream.values().stream()
                .filter(session -> !session.dropCopy && session.orders.find(id) != null)
                .findAny()
                .orElse(null);
    }

    @Override
    public void onOrderPreviewed(OrderPreviewedDecoder event) {
        notify(requester(event.correlationId()), session -> session.previewed(event));
    }

    /** The answer to a dry run only has the totals. */
    @Override
    public void onFillPreviewed(FillPreviewedDecoder event) {}

    @Override
    public void onCancelTimerSet(CancelTimerSetDecoder event) {
        notify(requester(event.correlationId()), session -> session.timerSet(event));
    }

    @Override
    public void onExecuted(ExecutedDecoder event) {
        if (!concerns(event.correlationId(), event.accountId(), event.orderId())) {
            return;
        }
        OrderReporter owner = event.remaining() == 0 ? byOrder.remove(event.orderId()) : byOrder.get(event.orderId());
        notifyWithCopies(owner, session -> session.executed(event));
        notifyOfLiquidation(event.orderId(), event.remaining() == 0, session -> session.executed(event));
    }

    /** The order has usually ended, so each session checks whether the amendment concerns it. */
    @Override
    public void onTradeAmended(TradeAmendedDecoder event) {
        List.copyOf(byStream.values()).forEach(each -> notify(each, session -> session.amended(event)));
    }

    @Override
    public void onOrderCancelled(OrderCancelledDecoder event) {
        if (!concerns(event.correlationId(), event.accountId(), event.orderId())) {
            return;
        }
        boolean requested =
                event.reason() == CancelReason.REQUESTED || event.reason() == CancelReason.REPLACED_BELOW_FILLED;
        Consumer<OrderReporter> cancelled = session -> session.cancelled(event, requested);
        notifyWithCopies(byOrder.remove(event.orderId()), cancelled);
        notifyOfLiquidation(event.orderId(), /* ends= */ true, cancelled);
        notify(requester(event.correlationId()), cancelled);
    }

    @Override
    public void onOrderTermsChanged(OrderTermsChangedDecoder event) {
        notifyWithCopies(byOrder.get(event.orderId()), session -> session.termsChanged(event));
    }

    @Override
    public void onOrderReplaced(OrderReplacedDecoder event) {
        if (!concerns(event.correlationId(), event.accountId(), event.orderId())) {
            return;
        }
        Consumer<OrderReporter> replaced = session -> session.replaced(event, event.automatic() == Flag.NO);
        notifyWithCopies(byOrder.get(event.orderId()), replaced);
        notify(requester(event.correlationId()), replaced);
    }

    @Override
    public void onOrderAdjusted(OrderAdjustedDecoder event) {
        notifyWithCopies(byOrder.get(event.orderId()), session -> session.adjusted(event));
    }

    /** A session converts the prices of an order when it reports the order. */
    @Override
    public void onTicksSet(TicksSetDecoder event) {}

    /** Nothing to do: each order that the adjustment changes has its own output. */
    @Override
    public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {}

    @Override
    public void onOrderTriggered(OrderTriggeredDecoder event) {
        notifyWithCopies(byOrder.get(event.orderId()), session -> session.triggered(event));
    }

    @Override
    public void onAllCancelled(AllCancelledDecoder event) {
        notify(requester(event.correlationId()), session -> session.allCancelled(event));
    }

    @Override
    public void onRejected(RejectedDecoder event) {
        notify(requester(event.correlationId()), session -> session.rejected(event));
    }

    /** Whether any session has a use for an order's output. Most belong to other gateways, and are not read further. */
    private boolean concerns(long correlationId, int account, long orderId) {
        for (int i = 0; i < dropCopies.size(); i++) {
            if (dropCopies.get(i).copies(account, orderId)) {
                return true;
            }
        }
        return requester(correlationId) != null || byOrder.containsKey(orderId) || byLiquidation.containsKey(orderId);
    }

    private @Nullable OrderReporter requester(long correlationId) {
        return byStream.get(CommandStreams.streamOf(correlationId));
    }

    private void notifyWithCopies(@Nullable OrderReporter owner, Consumer<OrderReporter> event) {
        notify(owner, event);
        dropCopies.forEach(copy -> notify(copy, event));
    }

    private void notifyOfLiquidation(long orderId, boolean ends, Consumer<OrderReporter> event) {
        List<OrderReporter> sessions = ends ? byLiquidation.remove(orderId) : byLiquidation.get(orderId);
        if (sessions != null) {
            List.copyOf(sessions).forEach(session -> notify(session, event));
        }
    }

    /** A session gets an output once, even if both its request and its order belong to the session. */
    private void notify(@Nullable OrderReporter session, Consumer<OrderReporter> event) {
        if (session != null && session.advance(number, timeMicros)) {
            event.accept(session);
        }
    }
}
