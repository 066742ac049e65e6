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
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.state.TradeAmendment;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.EventVisitor;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.MarginStatus;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Fields;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;

/** Encodes the messages for one connection, and collects them for one write. */
final class BinaryWriter implements EventVisitor {
    private static final Map<CancelReason, String> REASONS = table(CancelReason.class, Fields::wireName);
    private static final Map<BalanceEvent.Cause, String> CAUSES = table(BalanceEvent.Cause.class, Fields::wireName);
    private static final Map<dev.bourse.exchange.protocol.Liquidity, Liquidity> LIQUIDITIES =
            table(dev.bourse.exchange.protocol.Liquidity.class, each -> Liquidity.valueOf(each.name()));

    private final ConfirmedEncoder confirmed = new ConfirmedEncoder();
    private final OrderAcceptedEncoder accepted = new OrderAcceptedEncoder();
    private final OrderExecutedEncoder executed = new OrderExecutedEncoder();
    private final OrderCancelledEncoder cancelled = new OrderCancelledEncoder();
    private final BalanceChangedEncoder balance = new BalanceChangedEncoder();

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Runnable firstMessage;
    private int length;

    // The output whose balances are being visited.
    private long balanceSequence;
    private long balanceMicros;
    private int balanceAccount;
    private BalanceEvent.Cause balanceCause = BalanceEvent.Cause.ORDER;

    /** @param firstMessage called before the first message after each {@link #take} */
    BinaryWriter(Runnable firstMessage) {
        this.firstMessage = firstMessage;
    }

    /** Removes and returns the collected messages. */
    byte[] take() {
        byte[] bytes = Arrays.copyOf(bytes(), length);
        clear();
        return bytes;
    }

    /** Has the collected messages up to {@link #length}. */
    byte[] bytes() {
        return buffer.byteArray();
    }

    /** Zeroes the buffer, so that fields and padding that a message does not set are 0. */
    void clear() {
        Arrays.fill(bytes(), 0, length, (byte) 0);
        length = 0;
    }

    /** Adds messages that another writer has encoded. */
    void encoded(byte[] messages) {
        buffer.putBytes(append(messages.length - MessageHeaderEncoder.ENCODED_LENGTH), messages);
    }

    int length() {
        return length;
    }

    /** Adds the answer to a request that was executed. What does not apply is 0. */
    void confirmed(long requestId, long sequence, long orderId, int cancelledOrders, boolean repeated) {
        confirmed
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

    @Override
    public void onBalances(long sequence, long timeMicros, int account, BalanceEvent.Cause cause) {
        balanceSequence = sequence;
        balanceMicros = timeMicros;
        balanceAccount = account;
        balanceCause = cause;
    }

    @Override
    public void onBalance(Asset asset, long available, long held, boolean last) {
        balance.wrapAndApplyHeader(buffer, append(BalanceChangedEncoder.BLOCK_LENGTH), header)
                .sequence(balanceSequence)
                .time(balanceMicros)
                .available(available)
                .held(held)
                .account(balanceAccount)
                .asset(asset.symbol())
                .cause(Objects.requireNonNull(CAUSES.get(balanceCause)))
                .last(flag(last));
    }

    @Override
    public void onMargin(MarginStatus margin) {
        new MarginChangedEncoder()
                .wrapAndApplyHeader(buffer, append(MarginChangedEncoder.BLOCK_LENGTH), header)
                .sequence(balanceSequence)
                .time(balanceMicros)
                .creditLimit(margin.creditLimit())
                .borrowed(margin.borrowed())
                .equity(margin.equity())
                .initialMargin(margin.initialMargin())
                .maintenanceMargin(margin.maintenanceMargin())
                .buyingPower(margin.buyingPower())
                .account(balanceAccount)
                .asset(margin.asset().symbol())
                .state(Fields.wireName(margin.state()));
    }

    @Override
    public void onOther(AccountEvent event) {
        switch (event) {
            case AccountEvent.Accepted _, AccountEvent.Executed _, AccountEvent.Cancelled _ ->
                throw new IllegalArgumentException("the visitor has a separate method for " + event);
            case AccountEvent.Amended amended -> amended(amended);
            case AccountEvent.Replaced replaced -> replaced(replaced);
            case AccountEvent.Adjusted adjusted -> adjusted(adjusted);

            case AccountEvent.Triggered triggered -> triggered(triggered);
        }
    }

    @Override
    public void onAccepted(long sequence, long timeMicros, Order order, boolean suspended) {
        accepted.wrapAndApplyHeader(buffer, append(OrderAcceptedEncoder.BLOCK_LENGTH), header);
        describe(sequence, timeMicros, order, accepted.order());
        accepted.price(order.placed(OrderField.PRICE))
                .quantity(order.placed(OrderField.QUANTITY))
                .stopPrice(order.placedStopPrice())
                .suspended(flag(suspended))
                .liquidation(flag(order.placed(OrderField.LIQUIDATION) != 0))
                .tickDivisor(order.tickDivisor());
    }

    @Override
    public void onExecuted(
            long sequence,
            long timeMicros,
            Order order,
            Execution fill,
            dev.bourse.exchange.protocol.Liquidity liquidity) {
        executed.wrapAndApplyHeader(buffer, append(OrderExecutedEncoder.BLOCK_LENGTH), header);
        describe(sequence, timeMicros, order, executed.order());
        executed.matchId(fill.match())
                .tickDivisor(order.instrument().ticks().divisorAt(sequence))
                .price(fill.price())
                .quantity(fill.quantity())
                .remaining(fill.remaining())
                .value(fill.value())
                .fee(fill.fee())
                .baseFee(fill.baseFee())
                .liquidity(Objects.requireNonNull(LIQUIDITIES.get(liquidity)));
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

    @Override
    public void onCancelled(long sequence, long timeMicros, Order order, long quantity, CancelReason reason) {
        cancelled.wrapAndApplyHeader(buffer, append(OrderCancelledEncoder.BLOCK_LENGTH), header);
        describe(sequence, timeMicros, order, cancelled.order());
        cancelled.quantity(quantity).reason(Objects.requireNonNull(REASONS.get(reason)));
    }

    private void triggered(AccountEvent.Triggered event) {
        OrderTriggeredEncoder message = new OrderTriggeredEncoder()
                .wrapAndApplyHeader(buffer, append(OrderTriggeredEncoder.BLOCK_LENGTH), header);
        describe(event, message.order());
    }

    private static void describe(AccountEvent event, OrderEventEncoder to) {
        describe(event.sequence(), event.timeMicros(), event.order(), to);
    }

    private static void describe(long sequence, long timeMicros, Order order, OrderEventEncoder to) {
        to.sequence(sequence)
                .time(timeMicros)
                .orderId(order.id())
                .account(order.account())
                .symbol(order.instrument().symbol())
                .side(order.isBuy() ? Side.BUY : Side.SELL);
        order.writeClientOrderId(to.buffer(), to.offset() + OrderEventEncoder.clientOrderIdEncodingOffset());
    }

    private static <E extends Enum<E>, V> Map<E, V> table(Class<E> type, Function<E, V> value) {
        Map<E, V> table = new EnumMap<>(type);
        EnumSet.allOf(type).forEach(constant -> table.put(constant, value.apply(constant)));
        return table;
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
