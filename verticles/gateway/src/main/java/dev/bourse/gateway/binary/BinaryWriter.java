package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.BalanceChangedEncoder;
import dev.bourse.client.protocol.ConfirmedEncoder;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.HeartbeatEncoder;
import dev.bourse.client.protocol.InstrumentDescribedEncoder;
import dev.bourse.client.protocol.Liquidity;
import dev.bourse.client.protocol.LogoutEncoder;
import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.client.protocol.MarginChangedEncoder;
import dev.bourse.client.protocol.MessageHeaderEncoder;
import dev.bourse.client.protocol.OrderAcceptedEncoder;
import dev.bourse.client.protocol.OrderCancelledEncoder;
import dev.bourse.client.protocol.OrderEventEncoder;
import dev.bourse.client.protocol.OrderExecutedEncoder;
import dev.bourse.client.protocol.OrderReplacedEncoder;
import dev.bourse.client.protocol.OrderTriggeredEncoder;
import dev.bourse.client.protocol.PreviewedEncoder;
import dev.bourse.client.protocol.RejectedEncoder;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.TradeAmendedEncoder;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.MarginStatus;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;

/** Encodes the messages for one connection, and collects them for one write. */
final class BinaryWriter {

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Runnable firstMessage;
    private int length;

    /** @param firstMessage called before the first message after each {@link #take} */
    BinaryWriter(Runnable firstMessage) {
        this.firstMessage = firstMessage;
    }

    /** Removes and returns the collected messages. */
    Buffer take() {
        Buffer bytes = Buffer.buffer(length).appendBytes(buffer.byteArray(), 0, length);
        buffer.setMemory(0, length, (byte) 0);
        length = 0;
        return bytes;
    }

    int length() {
        return length;
    }

    /** Adds the answer to a request that was executed. What does not apply is 0. */
    void confirmed(long requestId, long sequence, long orderId, int cancelledOrders, boolean repeated) {
        new ConfirmedEncoder()
                .wrapAndApplyHeader(buffer, append(ConfirmedEncoder.BLOCK_LENGTH), header)
                .requestId(requestId)
                .sequence(sequence)
                .orderId(orderId)
                .cancelledOrders(cancelledOrders)
                .repeated(flag(repeated));
    }

    /** Adds the answer to a dry run. */
    void previewed(long requestId, JsonObject reply, ListedInstrument instrument) {
        if (reply.containsKey("problem")) {
            rejected(requestId, reply.getJsonObject("problem"));
            return;
        }
        new PreviewedEncoder()
                .wrapAndApplyHeader(buffer, append(PreviewedEncoder.BLOCK_LENGTH), header)
                .requestId(requestId)
                .quantity(count(instrument.lot(), reply, "quantity"))
                .filled(count(instrument.lot(), reply, "filledQuantity"))
                .remaining(count(instrument.lot(), reply, "remainingQuantity"))
                .value(count(instrument.quote().step(), reply, "value"))
                .fee(count(instrument.quote().step(), reply, "fee"))
                .baseFee(reply.containsKey("baseFee") ? count(instrument.base().step(), reply, "baseFee") : 0);
    }

    /** Adds the ticks and lots of an instrument. */
    void described(long requestId, ListedInstrument instrument) {
        InstrumentDescribedEncoder message = new InstrumentDescribedEncoder()
                .wrapAndApplyHeader(buffer, append(InstrumentDescribedEncoder.BLOCK_LENGTH), header)
                .requestId(requestId)
                .step(0, 1)
                .tickDivisor(instrument.tickDivisor())
                .priceUnit(instrument.tick().toString())
                .lotSize(instrument.lot().toString());
        List<TickTable.Range> ranges = instrument.grid().ranges();
        for (int row = 0; row < ranges.size(); row++) {
            message.from(row, ranges.get(row).from()).step(row, ranges.get(row).step());
        }
    }

    void rejected(long requestId, Problem problem) {
        rejected(requestId, Responses.document(problem), problem.retryAfterSeconds());
    }

    /** The exchange limits orders per second, so a client that is over the limit can retry after one second. */
    private void rejected(long requestId, JsonObject problem) {
        rejected(requestId, problem, problem.getInteger("status") == ErrorCode.TOO_MANY_REQUESTS.status() ? 1 : 0);
    }

    private void rejected(long requestId, JsonObject problem, long retryAfterSeconds) {
        new RejectedEncoder()
                .wrapAndApplyHeader(buffer, append(RejectedEncoder.BLOCK_LENGTH), header)
                .requestId(requestId)
                .status(problem.getInteger("status"))
                .retryAfter(Math.clamp(retryAfterSeconds, 0, RejectedEncoder.retryAfterMaxValue()))
                .code(problem.getString("code"))
                .field(cut(problem.getString("field", ""), RejectedEncoder.fieldLength()))
                .detail(cut(problem.getString("detail"), RejectedEncoder.detailLength()));
    }

    void heartbeat(long timeMicros) {
        new HeartbeatEncoder()
                .wrapAndApplyHeader(buffer, append(HeartbeatEncoder.BLOCK_LENGTH), header)
                .time(timeMicros);
    }

    void logout(LogoutReason reason, String detail) {
        new LogoutEncoder()
                .wrapAndApplyHeader(buffer, append(LogoutEncoder.BLOCK_LENGTH), header)
                .reason(reason)
                .detail(cut(detail, LogoutEncoder.detailLength()));
    }

    /** Writes the balances first, so that an order's event is always the last message with its sequence. */
    void events(EventCursor.Entry entry) {
        BalanceEvent ofBalances = entry.ofBalances();
        AccountEvent ofOrder = entry.ofOrder();
        if (ofBalances != null) {
            ofBalances.margin().forEach(margin -> margin(ofBalances, margin));
            int more = ofBalances.balances().size() + (ofOrder == null ? 0 : 1);
            for (BalanceEvent.Amounts amounts : ofBalances.balances()) {
                new BalanceChangedEncoder()
                        .wrapAndApplyHeader(buffer, append(BalanceChangedEncoder.BLOCK_LENGTH), header)
                        .sequence(ofBalances.sequence())
                        .time(ofBalances.timeMicros())
                        .available(amounts.available())
                        .held(amounts.held())
                        .account(ofBalances.account())
                        .asset(amounts.asset().symbol())
                        .cause(Fields.wireName(ofBalances.cause()))
                        .last(flag(--more == 0));
            }
        }
        if (ofOrder != null) {
            event(ofOrder);
        }
    }

    private void margin(BalanceEvent of, MarginStatus margin) {
        new MarginChangedEncoder()
                .wrapAndApplyHeader(buffer, append(MarginChangedEncoder.BLOCK_LENGTH), header)
                .sequence(of.sequence())
                .time(of.timeMicros())
                .creditLimit(margin.creditLimit())
                .borrowed(margin.borrowed())
                .equity(margin.equity())
                .initialMargin(margin.initialMargin())
                .maintenanceMargin(margin.maintenanceMargin())
                .buyingPower(margin.buyingPower())
                .account(of.account())
                .asset(margin.asset().symbol())
                .state(Fields.wireName(margin.state()));
    }

    private void event(AccountEvent event) {
        switch (event) {
            case AccountEvent.Accepted accepted -> accepted(accepted);
            case AccountEvent.Executed executed -> executed(executed);
            case AccountEvent.Amended amended -> amended(amended);
            case AccountEvent.Replaced replaced -> replaced(replaced);
            case AccountEvent.Adjusted adjusted -> adjusted(adjusted);
            case AccountEvent.Cancelled cancelled -> cancelled(cancelled);
            case AccountEvent.Triggered triggered -> triggered(triggered);
        }
    }

    private void accepted(AccountEvent.Accepted event) {
        OrderAcceptedEncoder message = new OrderAcceptedEncoder()
                .wrapAndApplyHeader(buffer, append(OrderAcceptedEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
        NewOrder placed = event.order().placed();
        message.price(placed.price())
                .quantity(placed.quantity())
                .stopPrice(placed.triggerPrice())
                .suspended(flag(event.suspended()))
                .liquidation(flag(placed.isLiquidation()))
                .tickDivisor(event.order().tickDivisor());
    }

    private void executed(AccountEvent.Executed event) {
        OrderExecutedEncoder message = new OrderExecutedEncoder()
                .wrapAndApplyHeader(buffer, append(OrderExecutedEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
        message.matchId(event.match())
                .tickDivisor(event.tickDivisor())
                .price(event.price())
                .quantity(event.quantity())
                .remaining(event.remaining())
                .value(event.value())
                .fee(event.fee())
                .baseFee(event.baseFee())
                .liquidity(Liquidity.valueOf(event.liquidity().name()));
    }

    private void amended(AccountEvent.Amended event) {
        TradeAmendedEncoder message =
                new TradeAmendedEncoder().wrapAndApplyHeader(buffer, append(TradeAmendedEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
        TradeAmendment amendment = event.amendment();
        message.matchId(amendment.match())
                .price(amendment.terms().price())
                .quantity(amendment.terms().quantity())
                .value(amendment.terms().value())
                .fee(amendment.terms().fee())
                .baseFee(amendment.terms().baseFee())
                .oldPrice(event.before().price())
                .oldQuantity(event.before().quantity())
                .oldValue(event.before().value())
                .oldFee(event.before().fee())
                .oldBaseFee(event.before().baseFee())
                .revision(amendment.revision())
                .reason(amendment.reason());
    }

    private void replaced(AccountEvent.Replaced event) {
        OrderReplacedEncoder message = new OrderReplacedEncoder()
                .wrapAndApplyHeader(buffer, append(OrderReplacedEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
        OrderChange change = event.change();
        message.price(event.price())
                .quantity(event.quantity())
                .stopPrice(event.stopPrice())
                .tickDivisor(event.tickDivisor())
                .remaining(event.remaining())
                .keptPriority(flag(event.keptPriority()))
                .automatic(flag(event.automatic()))
                .suspended(flag(event.suspended()))
                .displayQuantity(change.get(OrderField.DISPLAY_QUANTITY))
                .expireTime(change.get(OrderField.EXPIRE_TIME))
                .trailingDistance(change.trailingDistance())
                .trailingBps(change.trailingBps())
                .takeProfitPrice(change.takeProfitPrice())
                .stopLossPrice(change.stopLossPrice())
                .stopLossLimitPrice(change.stopLossLimitPrice());
    }

    private void adjusted(AccountEvent.Adjusted event) {
        OrderReplacedEncoder message = new OrderReplacedEncoder()
                .wrapAndApplyHeader(buffer, append(OrderReplacedEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
        NewOrder terms = event.terms();
        message.price(terms.price())
                .quantity(terms.quantity())
                .stopPrice(event.stopPrice())
                .remaining(event.remaining())
                .keptPriority(Flag.YES)
                .automatic(Flag.YES)
                .suspended(flag(event.suspended()))
                .displayQuantity(terms.get(OrderField.DISPLAY_QUANTITY))
                .trailingDistance(terms.trailingDistance())
                .takeProfitPrice(terms.takeProfitPrice())
                .stopLossPrice(terms.stopLossPrice())
                .stopLossLimitPrice(terms.stopLossLimitPrice())
                .tickDivisor(event.tickDivisor())
                .actionId(event.action());
    }

    private void cancelled(AccountEvent.Cancelled event) {
        OrderCancelledEncoder message = new OrderCancelledEncoder()
                .wrapAndApplyHeader(buffer, append(OrderCancelledEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
        message.quantity(event.quantity()).reason(Fields.wireName(event.reason()));
    }

    private void triggered(AccountEvent.Triggered event) {
        OrderTriggeredEncoder message = new OrderTriggeredEncoder()
                .wrapAndApplyHeader(buffer, append(OrderTriggeredEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
    }

    private static void describe(AccountEvent event, OrderEventEncoder to) {
        Order order = event.order();
        to.sequence(event.sequence())
                .time(event.timeMicros())
                .orderId(order.id())
                .account(order.account())
                .symbol(order.instrument().symbol())
                .clientOrderId(order.clientOrderId())
                .side(order.placed().isBuy() ? Side.BUY : Side.SELL);
    }

    /** Makes room for a message, and returns its offset. */
    private int append(int blockLength) {
        int offset = length;
        if (offset == 0) {
            firstMessage.run();
        }
        length += MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        buffer.checkLimit(length);
        return offset;
    }

    private static long count(Step step, JsonObject reply, String name) {
        return step.count(name, reply.getString(name));
    }

    private static Flag flag(boolean value) {
        return value ? Flag.YES : Flag.NO;
    }

    private static String cut(String text, int max) {
        return text.substring(0, Math.min(text.length(), max));
    }
}
