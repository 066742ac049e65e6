package dev.bourse.gateway.binary;

import dev.bourse.client.protocol.Flag;
import dev.bourse.client.protocol.OrderType;
import dev.bourse.client.protocol.PlaceOrderDecoder;
import dev.bourse.client.protocol.ReplaceOrderDecoder;
import dev.bourse.client.protocol.SelfTradePrevention;
import dev.bourse.client.protocol.Side;
import dev.bourse.client.protocol.TimeInForce;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.order.OrderReference;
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
        Step tick = instrument.tick();
        Step lot = instrument.lot();
        Step quote = instrument.quote().step();
        BinaryFields body = new BinaryFields()
                .text("symbol", instrument.symbol())
                .text("clientOrderId", order.clientOrderId())
                .whole("account", order.account())
                .whole("expireTime", order.expireTime())
                .whole("trailingBps", order.trailingBps())
                .steps("price", order.price(), tick)
                .steps("stopPrice", order.stopPrice(), tick)
                .steps("stopLimitPrice", order.stopLimitPrice(), tick)
                .steps("trailingDistance", order.trailingDistance(), tick)
                .steps("takeProfitPrice", order.takeProfitPrice(), tick)
                .steps("stopLossPrice", order.stopLossPrice(), tick)
                .steps("stopLossLimitPrice", order.stopLossLimitPrice(), tick)
                .steps("quantity", order.quantity(), lot)
                .steps("displayQuantity", order.displayQuantity(), lot)
                .steps("minimumQuantity", order.minimumQuantity(), lot)
                .steps("funds", order.funds(), quote)
                .steps("amount", order.amount(), quote)
                .word("side", order.sideRaw(), Side.values(), Side::value)
                .word("orderType", order.orderTypeRaw(), OrderType.values(), OrderType::value)
                .word("timeInForce", order.timeInForceRaw(), TimeInForce.values(), TimeInForce::value)
                .word(
                        "selfTradePrevention",
                        order.selfTradePreventionRaw(),
                        SelfTradePrevention.values(),
                        SelfTradePrevention::value);
        return body.flag("postOnly", order.postOnlyRaw()).build();
    }

    /** The body of a change of an order. */
    static BinaryFields of(ReplaceOrderDecoder change, ListedInstrument instrument) {
        return new BinaryFields()
                .steps("price", change.price(), instrument.tick())
                .steps("quantity", change.quantity(), instrument.lot())
                .steps("stopPrice", change.stopPrice(), instrument.tick());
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

    private <E extends Enum<E>> BinaryFields word(String name, short code, E[] constants, ToIntFunction<E> codeOf) {
        for (E constant : constants) {
            if (code != 0 && codeOf.applyAsInt(constant) == code) {
                return put(name, Fields.word(constant));
            }
        }
        return whole(name, code);
    }

    private BinaryFields put(String name, Object value) {
        values.put(name, value);
        return this;
    }
}
