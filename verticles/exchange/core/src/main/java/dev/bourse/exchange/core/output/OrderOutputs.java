package dev.bourse.exchange.core.output;

import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ClientIds;
import dev.bourse.exchange.core.table.IncomingOrder;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.ExecutedEncoder;
import dev.bourse.exchange.protocol.Liquidity;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OrderAcceptedEncoder;
import dev.bourse.exchange.protocol.OrderCancelledEncoder;
import dev.bourse.exchange.protocol.OrderReplacedEncoder;
import dev.bourse.exchange.protocol.OrderRestedEncoder;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Writes the outputs about orders as numbered SBE messages. Orders are identified by their number in
 * {@link OrderRecords}.
 *
 * <p>Five of these messages are nearly all outputs of a busy exchange. Their fields are written directly into the
 * output array, at the offsets of the generated encoders. The encoders take several times as long for each field,
 * because they do not know that their buffer is an array. Not thread-safe.
 */
public final class OrderOutputs {
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private static final long ACCEPTED = header(OrderAcceptedEncoder.BLOCK_LENGTH, OrderAcceptedEncoder.TEMPLATE_ID);
    private static final long EXECUTED = header(ExecutedEncoder.BLOCK_LENGTH, ExecutedEncoder.TEMPLATE_ID);
    private static final long CANCELLED = header(OrderCancelledEncoder.BLOCK_LENGTH, OrderCancelledEncoder.TEMPLATE_ID);
    private static final long REPLACED = header(OrderReplacedEncoder.BLOCK_LENGTH, OrderReplacedEncoder.TEMPLATE_ID);
    private static final long RESTED = header(OrderRestedEncoder.BLOCK_LENGTH, OrderRestedEncoder.TEMPLATE_ID);

    private final OutputNumbering numbering;
    private final OrderRecords orders;

    private final byte[] bytes;

    public OrderOutputs(OutputNumbering numbering, OrderRecords orders) {
        this.numbering = numbering;
        this.orders = orders;

        bytes = numbering.bytes;
    }

    public void accepted(OrderIntent order, ClientId id, long orderId, long held) {
        byte[] to = begin(ACCEPTED);
        int at = OrderAcceptedEncoder.clientOrderIdEncodingOffset();
        putLong(to, at, id.first);
        putLong(to, at + Long.BYTES, id.second);
        putLong(to, at + 2 * Long.BYTES, id.third);
        putLong(to, at + 3 * Long.BYTES, id.fourth);
        putLong(to, at + 4 * Long.BYTES, id.last);
        putLong(to, OrderAcceptedEncoder.orderIdEncodingOffset(), orderId);
        putLong(to, OrderAcceptedEncoder.priceEncodingOffset(), order.price);
        putLong(to, OrderAcceptedEncoder.quantityEncodingOffset(), order.quantity);
        putLong(to, OrderAcceptedEncoder.stopPriceEncodingOffset(), order.stopPrice);
        putLong(to, OrderAcceptedEncoder.displayQuantityEncodingOffset(), order.displayQuantity);
        putLong(to, OrderAcceptedEncoder.minimumQuantityEncodingOffset(), order.minimumQuantity);
        putLong(to, OrderAcceptedEncoder.expireTimeEncodingOffset(), order.expireTime);
        putLong(to, OrderAcceptedEncoder.fundsEncodingOffset(), order.funds);
        putLong(to, OrderAcceptedEncoder.heldEncodingOffset(), held);
        putInt(to, OrderAcceptedEncoder.instrumentIdEncodingOffset(), order.instrumentId);
        putByte(to, OrderAcceptedEncoder.sideEncodingOffset(), order.buy ? 0 : 1);
        putByte(to, OrderAcceptedEncoder.orderTypeEncodingOffset(), order.type.code());
        putByte(to, OrderAcceptedEncoder.timeInForceEncodingOffset(), order.timeInForce.code());
        putByte(to, OrderAcceptedEncoder.selfTradePreventionEncodingOffset(), order.selfTradePrevention.code());
        putByte(to, OrderAcceptedEncoder.postOnlyEncodingOffset(), order.postOnly ? 1 : 0);
        putByte(to, OrderAcceptedEncoder.hasOptionsEncodingOffset(), order.hasOptions ? 1 : 0);
        numbering.send(OrderAcceptedEncoder.BLOCK_LENGTH);
    }

    public void executed(
            long matchId,
            int order,
            long price,
            long quantity,
            long remaining,
            long value,
            long fee,
            long baseFee,
            boolean buy,
            Liquidity liquidity) {
        byte[] to = begin(EXECUTED);
        putLong(to, ExecutedEncoder.matchIdEncodingOffset(), matchId);
        putOrder(to, ExecutedEncoder.orderIdEncodingOffset(), order);
        putLong(to, ExecutedEncoder.priceEncodingOffset(), price);
        putLong(to, ExecutedEncoder.quantityEncodingOffset(), quantity);
        putLong(to, ExecutedEncoder.remainingEncodingOffset(), remaining);
        putLong(to, ExecutedEncoder.valueEncodingOffset(), value);
        putLong(to, ExecutedEncoder.feeEncodingOffset(), fee);
        putLong(to, ExecutedEncoder.baseFeeEncodingOffset(), baseFee);
        putLong(to, ExecutedEncoder.heldEncodingOffset(), orders.held(order));
        putByte(to, ExecutedEncoder.sideEncodingOffset(), buy ? 0 : 1);
        putByte(to, ExecutedEncoder.liquidityEncodingOffset(), liquidity.value());
        numbering.send(ExecutedEncoder.BLOCK_LENGTH);
    }

    public void cancelled(int order, long quantity, long filled, long price, CancelReason reason) {
        byte[] to = begin(CANCELLED);
        putClientOrderId(to, OrderCancelledEncoder.clientOrderIdEncodingOffset(), order);
        putLong(to, OrderCancelledEncoder.orderIdEncodingOffset(), orders.orderId(order));
        putLong(to, OrderCancelledEncoder.quantityEncodingOffset(), quantity);
        putLong(to, OrderCancelledEncoder.filledEncodingOffset(), filled);
        putInt(to, OrderCancelledEncoder.instrumentIdEncodingOffset(), orders.instrumentId(order));
        putLong(to, OrderCancelledEncoder.priceEncodingOffset(), price);
        putByte(to, OrderCancelledEncoder.sideEncodingOffset(), side(order));
        putByte(to, OrderCancelledEncoder.reasonEncodingOffset(), reason.value());
        numbering.send(OrderCancelledEncoder.BLOCK_LENGTH);
    }

    public void replaced(
            int order, long price, long remaining, boolean keptPriority, boolean suspended, IncomingOrder change) {
        byte[] to = begin(REPLACED);
        putOrder(to, OrderReplacedEncoder.orderIdEncodingOffset(), order);
        putLong(to, OrderReplacedEncoder.priceEncodingOffset(), price);
        putLong(to, OrderReplacedEncoder.quantityEncodingOffset(), change.quantityAfter());
        putLong(to, OrderReplacedEncoder.stopPriceEncodingOffset(), change.stopPriceAfter());
        putLong(to, OrderReplacedEncoder.remainingEncodingOffset(), remaining);
        putLong(to, OrderReplacedEncoder.heldEncodingOffset(), orders.held(order));
        putByte(to, OrderReplacedEncoder.sideEncodingOffset(), side(order));
        putByte(to, OrderReplacedEncoder.keptPriorityEncodingOffset(), keptPriority ? 1 : 0);
        putByte(to, OrderReplacedEncoder.automaticEncodingOffset(), change.isAutomatic() ? 1 : 0);
        putByte(to, OrderReplacedEncoder.suspendedEncodingOffset(), suspended ? 1 : 0);
        numbering.send(OrderReplacedEncoder.BLOCK_LENGTH);
    }

    public void rested(int order, long price, long displayed, long remaining, boolean replenished) {
        byte[] to = begin(RESTED);
        putOrder(to, OrderRestedEncoder.orderIdEncodingOffset(), order);
        putLong(to, OrderRestedEncoder.priceEncodingOffset(), price);
        putLong(to, OrderRestedEncoder.displayedEncodingOffset(), displayed);
        putLong(to, OrderRestedEncoder.remainingEncodingOffset(), remaining);
        putByte(to, OrderRestedEncoder.sideEncodingOffset(), side(order));
        putByte(to, OrderRestedEncoder.replenishedEncodingOffset(), replenished ? 1 : 0);
        numbering.send(OrderRestedEncoder.BLOCK_LENGTH);
    }

    public void triggered(int order) {
        numbering.send(numbering
                .begin()
                .orderTriggered()
                .orderId(orders.orderId(order))
                .accountId(orders.accountId(order))
                .instrumentId(orders.instrumentId(order))
                .side(
                        orders.isBuy(order)
                                ? dev.bourse.exchange.protocol.Side.BUY
                                : dev.bourse.exchange.protocol.Side.SELL));
    }

    /** Writes the header and the first fields of an output. These fields have the same offsets in all five messages. */
    private byte[] begin(long header) {
        byte[] to = bytes;
        LONG.set(to, 0, header);
        putLong(to, OrderAcceptedEncoder.outputNumberEncodingOffset(), numbering.next());
        putLong(to, OrderAcceptedEncoder.commandNumberEncodingOffset(), numbering.commandNumber);
        putLong(to, OrderAcceptedEncoder.timestampEncodingOffset(), numbering.timestamp);
        putLong(to, OrderAcceptedEncoder.correlationIdEncodingOffset(), numbering.correlationId);
        return to;
    }

    /** Writes the order id, the account and the instrument, which are neighbouring fields in this order. */
    private void putOrder(byte[] to, int at, int order) {
        putLong(to, at, orders.orderId(order));
        putLong(to, at + Long.BYTES, pair(orders.accountId(order), orders.instrumentId(order)));
    }

    /** Writes the client order id, followed by the account. */
    private void putClientOrderId(byte[] to, int at, int order) {
        int id = orders.clientOrderId(order);
        for (int word = 0; word < ClientId.WORDS; word++) {
            putLong(to, at + word * Long.BYTES, id == ClientIds.NONE ? 0 : orders.clientOrderIdWord(order, word));
        }
        if (id == ClientIds.NONE) {
            putInt(to, OrderCancelledEncoder.accountIdEncodingOffset(), orders.accountId(order));
        }
    }

    private int side(int order) {
        return orders.isBuy(order) ? 0 : 1;
    }

    private static void putLong(byte[] to, int at, long value) {
        LONG.set(to, BODY + at, value);
    }

    private static void putInt(byte[] to, int at, int value) {
        INT.set(to, BODY + at, value);
    }

    private static void putByte(byte[] to, int at, int value) {
        to[BODY + at] = (byte) value;
    }

    /** Combines two neighbouring int fields. */
    private static long pair(int first, int second) {
        return (first & 0xFFFF_FFFFL) | ((long) second << Integer.SIZE);
    }

    private static long header(int blockLength, int templateId) {
        return blockLength
                | ((long) templateId << Short.SIZE)
                | ((long) MessageHeaderEncoder.SCHEMA_ID << (2 * Short.SIZE))
                | ((long) MessageHeaderEncoder.SCHEMA_VERSION << (3 * Short.SIZE));
    }
}
