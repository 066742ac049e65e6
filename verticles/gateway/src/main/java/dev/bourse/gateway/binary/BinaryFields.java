package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.client.protocol.SelfTradePrevention;
import dev.bourse.client.protocol.SelfTradeScope;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.Sides;
import dev.bourse.client.protocol.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.OrderReference;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Collects the fields of a message in the form of the REST API. A field with 0 or an empty text is absent. */
final class BinaryFields {

    private final Map<String, @Nullable Object> values = new HashMap<>();

    /** The body of a new order. */
    static Fields of(PlaceOrderDecoder order, ListedInstrument instrument) {
        BinaryFields body = new BinaryFields()
                .text("symbol", instrument.symbol())
                .text("clientOrderId", order.clientOrderId())
                .whole("account", order.account());
        Step tick = tick(instrument, order.tickDivisor());
        for (OrderField field : OrderField.OF_CLIENTS) {
            body.add(field, order, field.countsTicks() ? tick : instrument.step(field));
        }
        return body.build();
    }

    /** The switch has no default, so that the compiler finds a field that this protocol lacks. */
    private BinaryFields add(OrderField field, PlaceOrderDecoder order, Step step) {
        String name = field.wireName();
        return switch (field) {
            case SIDE -> choice(name, order.sideRaw(), Side.values(), Side::value);
            case ORDER_TYPE -> choice(name, order.orderTypeRaw(), OrderType.values(), OrderType::value);
            case TIME_IN_FORCE -> choice(name, order.timeInForceRaw(), TimeInForce.values(), TimeInForce::value);
            case SELF_TRADE_PREVENTION ->
                choice(name, order.selfTradePreventionRaw(), SelfTradePrevention.values(), SelfTradePrevention::value);
            case POST_ONLY -> flag(name, order.postOnlyRaw());
            case PRICE -> steps(name, order.price(), step);
            case QUANTITY -> steps(name, order.quantity(), step);
            case STOP_PRICE -> steps(name, order.stopPrice(), step);
            case DISPLAY_QUANTITY -> steps(name, order.displayQuantity(), step);
            case MINIMUM_QUANTITY -> steps(name, order.minimumQuantity(), step);
            case EXPIRE_TIME -> steps(name, order.expireTime(), step);
            case FUNDS -> steps(name, order.funds(), step);
            case AMOUNT -> steps(name, order.amount(), step);
            case OCO_LIMIT_PRICE -> steps(name, order.stopLimitPrice(), step);
            case TRAILING_DISTANCE -> steps(name, order.trailingDistance(), step);
            case TRAILING_BPS -> steps(name, order.trailingBps(), step);
            case TAKE_PROFIT_PRICE -> steps(name, order.takeProfitPrice(), step);
            case STOP_LOSS_PRICE -> steps(name, order.stopLossPrice(), step);
            case STOP_LOSS_LIMIT_PRICE -> steps(name, order.stopLossLimitPrice(), step);
            case SELL_SHORT -> flag(name, order.sellShortRaw());
            case REDUCE_ONLY -> flag(name, order.reduceOnlyRaw());
            case CLOSE_POSITION -> flag(name, order.closePositionRaw());
            case TRIGGER_AT_ONCE -> flag(name, order.triggerAtOnceRaw());
            case SELF_TRADE_SCOPE ->
                choice(name, order.selfTradeScopeRaw(), SelfTradeScope.values(), SelfTradeScope::value);
            case OCO_STOP_PRICE, CONNECTION_ID, PARENT_ID, LIQUIDATION, ACTIVATION_PRICE, IF_TOUCHED, FIXED_LIMIT ->
                this;
        };
    }

    /** The body of a change of an order. */
    static BinaryFields of(ReplaceOrderDecoder change, ListedInstrument instrument) {
        Step tick = tick(instrument, change.tickDivisor());
        return new BinaryFields()
                .steps("price", change.price(), tick)
                .steps("quantity", change.quantity(), instrument.lot())
                .steps("stopPrice", change.stopPrice(), tick)
                .steps("displayQuantity", change.displayQuantity(), instrument.lot())
                .whole("expireTime", change.expireTime())
                .steps("trailingDistance", change.trailingDistance(), tick)
                .whole("trailingBps", change.trailingBps())
                .steps("takeProfitPrice", change.takeProfitPrice(), tick)
                .steps("stopLossPrice", change.stopLossPrice(), tick)
                .steps("stopLossLimitPrice", change.stopLossLimitPrice(), tick)
                .flag("triggerAtOnce", change.triggerAtOnceRaw());
    }

    /** The parameters of a mass cancel. */
    static Fields of(CancelOrdersDecoder orders) {
        return ofAccount(orders.account())
                .text("symbol", orders.symbol())
                .choice("side", orders.sideRaw(), Sides.values(), Sides::value)
                .build();
    }

    /** A client may keep using the ticks of an earlier divisor. It must name the divisor if the tick is ambiguous. */
    private static Step tick(ListedInstrument instrument, int divisor) {
        if (divisor == 0 ? !instrument.countsInTickSize() : !instrument.ticks().had(divisor)) {
            throw Problem.of(
                            ErrorCode.TICKS_CHANGED,
                            "tickDivisor must be " + instrument.tickDivisor() + " for ticks of " + instrument.tick()
                                    + ", but is " + divisor)
                    .field("tickDivisor");
        }
        return divisor == 0 ? instrument.tick() : instrument.tick(divisor);
    }

    /** The parameters of a call for an account. */
    static BinaryFields ofAccount(int account) {
        return new BinaryFields().text("account", account == 0 ? "" : String.valueOf(account));
    }

    /** The parameters of a call for an order. */
    static Fields ofOrder(int account, long orderId, String clientOrderId) {
        return ofAccount(account)
                .text("id", new OrderReference(orderId, clientOrderId).toString())
                .build();
    }

    /** These fields as a command of a batch, which names its order itself. */
    Map<String, @Nullable Object> inBatch(int account, long orderId, String clientOrderId) {
        return whole("account", account).text("id", new OrderReference(orderId, clientOrderId).toString()).values;
    }

    BinaryFields text(String name, String text) {
        return text.isEmpty() ? this : put(name, text);
    }

    BinaryFields whole(String name, long number) {
        return number == 0 ? this : put(name, BigDecimal.valueOf(number));
    }

    /** An unknown code stays a number, so that the check of the field rejects it. */
    BinaryFields flag(String name, short code) {
        return code == Flag.YES.value() ? put(name, true) : whole(name, code);
    }

    Fields build() {
        return new Fields(values);
    }

    private BinaryFields steps(String name, long count, Step step) {
        return count == 0 ? this : put(name, step.size().multiply(BigDecimal.valueOf(count)));
    }

    private <E extends Enum<E>> BinaryFields choice(String name, short code, E[] constants, ToIntFunction<E> codeOf) {
        for (E constant : constants) {
            if (code != 0 && codeOf.applyAsInt(constant) == code) {
                return put(name, Fields.wireName(constant));
            }
        }
        return whole(name, code);
    }

    private BinaryFields put(String name, Object value) {
        values.put(name, value);
        return this;
    }
}
