package dev.bourse.exchange.order;

import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OrderTermsChangedDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyEncoder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a replace asks for besides a price, a quantity and a stop price. A value of 0 changes nothing. Immutable.
 *
 * @param values by the position of their field in {@link #FIELDS}
 */
@SuppressWarnings("ArrayRecordComponent") // The array is copied, and compared by its content.
public record OrderChange(long[] values) implements OrderOptions {
    /** The peak, the expiry, the trail and the bracket. */
    public static final List<OrderField> TERMS = List.of(
            OrderField.DISPLAY_QUANTITY,
            OrderField.EXPIRE_TIME,
            OrderField.TRAILING_DISTANCE,
            OrderField.TRAILING_BPS,
            OrderField.TAKE_PROFIT_PRICE,
            OrderField.STOP_LOSS_PRICE,
            OrderField.STOP_LOSS_LIMIT_PRICE);
    /** The terms, and the flag that only applies to this request. */
    public static final List<OrderField> FIELDS =
            Stream.concat(TERMS.stream(), Stream.of(OrderField.TRIGGER_AT_ONCE)).toList();
    /** Changes nothing. */
    public static final OrderChange NONE = new OrderChange(new long[0]);

    /** Prefer {@link #with}. */
    public OrderChange {
        int length = values.length;
        while (length > 0 && values[length - 1] == 0) {
            length--;
        }
        values = Arrays.copyOf(values, length);
    }

    @Override
    public long[] values() {
        return values.clone();
    }

    /** Reads a replace command of either length. */
    public static ReplaceOrderWithKeyDecoder decode(byte[] replace) {
        int length = ReplaceOrderWithKeyDecoder.BLOCK_LENGTH;
        UnsafeBuffer filled = new UnsafeBuffer(Arrays.copyOf(replace, MessageHeaderEncoder.ENCODED_LENGTH + length));
        return new ReplaceOrderWithKeyDecoder()
                .wrap(filled, MessageHeaderEncoder.ENCODED_LENGTH, length, ReplaceOrderWithKeyDecoder.SCHEMA_VERSION);
    }

    /** The terms that a replace command asks for. */
    public static OrderChange of(ReplaceOrderWithKeyDecoder command) {
        return NONE.with(OrderField.DISPLAY_QUANTITY, command.displayQuantity())
                .with(OrderField.EXPIRE_TIME, command.expireTime())
                .with(OrderField.TRAILING_DISTANCE, command.trailingDistance())
                .with(OrderField.TRAILING_BPS, command.trailingBps())
                .with(OrderField.TAKE_PROFIT_PRICE, command.takeProfitPrice())
                .with(OrderField.STOP_LOSS_PRICE, command.stopLossPrice())
                .with(OrderField.STOP_LOSS_LIMIT_PRICE, command.stopLossLimitPrice());
    }

    /** Returns the change that an output reports. */
    public static OrderChange of(OrderTermsChangedDecoder event) {
        return NONE.with(OrderField.DISPLAY_QUANTITY, event.displayQuantity())
                .with(OrderField.EXPIRE_TIME, event.expireTime())
                .with(OrderField.TRAILING_DISTANCE, event.trailingDistance())
                .with(OrderField.TRAILING_BPS, event.trailingBps())
                .with(OrderField.TAKE_PROFIT_PRICE, event.takeProfitPrice())
                .with(OrderField.STOP_LOSS_PRICE, event.stopLossPrice())
                .with(OrderField.STOP_LOSS_LIMIT_PRICE, event.stopLossLimitPrice());
    }

    /** Returns this change with a value for one of the {@link #FIELDS}. */
    public OrderChange with(OrderField field, long value) {
        long[] changed = Arrays.copyOf(values, FIELDS.size());
        changed[FIELDS.indexOf(field)] = value;
        return new OrderChange(changed);
    }

    /** Returns this change in ticks that are finer by a factor. */
    public OrderChange refined(long factor) {
        long[] finer = values();
        for (int i = 0; i < finer.length; i++) {
            finer[i] *= FIELDS.get(i).countsTicks() ? factor : 1;
        }
        return new OrderChange(finer);
    }

    /** Returns the new value of any field, or 0. */
    @Override
    public long get(OrderField field) {
        int position = FIELDS.indexOf(field);
        return position >= 0 && position < values.length ? values[position] : 0;
    }

    /** Returns a replace command with this change. Add the limits of an {@link OrderKey} afterwards. */
    public byte[] addTo(byte[] replace) {
        if (values.length == 0) {
            return replace;
        }
        // The longer command starts with the fields of the plain one.
        byte[] command =
                Arrays.copyOf(replace, MessageHeaderEncoder.ENCODED_LENGTH + ReplaceOrderWithKeyEncoder.BLOCK_LENGTH);
        new ReplaceOrderWithKeyEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(command), 0, new MessageHeaderEncoder())
                .displayQuantity(get(OrderField.DISPLAY_QUANTITY))
                .expireTime(get(OrderField.EXPIRE_TIME))
                .trailingDistance(trailingDistance())
                .trailingBps(trailingBps())
                .takeProfitPrice(takeProfitPrice())
                .stopLossPrice(stopLossPrice())
                .stopLossLimitPrice(stopLossLimitPrice())
                .triggerAtOnce(triggersAtOnce() ? Flag.YES : Flag.NO);
        return command;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof OrderChange change && Arrays.equals(values, change.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return FIELDS.stream()
                .filter(field -> get(field) != 0)
                .map(field -> field.wireName() + "=" + get(field))
                .collect(Collectors.joining(", ", "OrderChange[", "]"));
    }
}
