package dev.bourse.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.message.Signal;
import java.util.Optional;

/**
 * An order of the strategy, from its sending to its end. In a market of files, it can enter the core several times,
 * each time with what is left of it.
 */
final class OwnOrder {
    final long number;
    final long parent;
    final Optional<Signal> signal;
    NewOrder terms;
    long filled;
    long remaining;
    /** The lots that had traded when the order last entered the core. */
    long filledBefore;
    /** Its id in the core, or 0 while it is outside. */
    long coreId;

    boolean accepted;
    boolean triggered;
    /** Whether it had triggered before it last entered the core. */
    boolean enteredTriggered;
    /** The end of its day in microseconds, once a market of files has chosen it. */
    long dayEnd;
    /** Whether its limit has not been compared with the recorded market yet. */
    boolean fresh;
    /** Whether it trades to a position, and so takes as much as the account can afford. */
    boolean isTarget;

    /** The position that a target in flight is to reach. */
    long targetLots;

    /** Whether it closes the position in an instrument that has ended. */
    boolean settles;
    /** Whether it is an exit that has left the book for another order. */
    boolean suspended;
    /** Whether it stays outside the core until another order has brought its shares or its money. */
    boolean waits;

    OwnOrder(long number, long parent, NewOrder terms, Optional<Signal> signal) {
        this.number = number;
        this.parent = parent;
        this.terms = terms;
        this.signal = signal;
        this.remaining = terms.quantity();
    }

    int instrumentId() {
        return terms.instrumentId();
    }

    boolean isBuy() {
        return terms.isBuy();
    }

    /** Whether it is the exit of a bracket or a reduce-only order, and so shrinks with the position. */
    boolean isExit() {
        return parent != 0 || terms.reducesOnly() || terms.closesPosition();
    }

    boolean isInCore() {
        return coreId != 0;
    }

    /** Whether it is a stop order that has not triggered. */
    boolean sleeps() {
        return !triggered && (terms.type() == OrderType.STOP || terms.type() == OrderType.STOP_LIMIT);
    }

    /** Whether it trades at any price now. */
    boolean isMarket() {
        return terms.price() == 0 && !sleeps();
    }

    /** Whether it would trade at a price in ticks now. */
    boolean reaches(long ticks) {
        return !sleeps() && (isMarket() || (isBuy() ? terms.price() >= ticks : terms.price() <= ticks));
    }

    /** Whether the order gets one chance to trade, and never rests. */
    boolean isImmediate() {
        TimeInForce time = terms.timeInForce();
        return !sleeps() && time != TimeInForce.GTC && time != TimeInForce.DAY && time != TimeInForce.GTD;
    }

    /** The stop price that it waits for, or 0. */
    long stopPrice() {
        return triggered ? 0 : terms.triggerPrice();
    }

    void set(OrderField field, long value) {
        terms = copy(terms).set(field, value).build();
    }

    /** Lots of the remainder as a new order. A stop that has triggered has become a market order or a limit order. */
    NewOrder.Builder rest(long lots) {
        NewOrder.Builder rest = copy(terms);
        if (accepted) {
            rest.set(OrderField.AMOUNT, 0)
                    .set(OrderField.CLOSE_POSITION, 0)
                    .set(OrderField.REDUCE_ONLY, isExit() ? 1 : 0)
                    .set(OrderField.POST_ONLY, 0)
                    .set(OrderField.MINIMUM_QUANTITY, 0)
                    .set(OrderField.DISPLAY_QUANTITY, Math.min(lots, terms.get(OrderField.DISPLAY_QUANTITY)));
        }
        if (waits && sleeps()) {
            rest.set(OrderField.TRIGGER_AT_ONCE, 1);
        }
        if (triggered) {
            for (OrderField field : new OrderField[] {
                OrderField.STOP_PRICE,
                OrderField.OCO_STOP_PRICE,
                OrderField.OCO_LIMIT_PRICE,
                OrderField.TRAILING_DISTANCE,
                OrderField.TRAILING_BPS,
                OrderField.TRIGGER_AT_ONCE
            }) {
                rest.set(field, 0);
            }
            rest.type(isMarket() ? OrderType.MARKET : OrderType.LIMIT);
            if (isMarket()) {
                rest.timeInForce(TimeInForce.IOC).set(OrderField.EXPIRE_TIME, 0);
            } else if (terms.takeProfitPrice() != 0) {
                // The core accepts a bracket only if the limit lies between its prices.
                rest.price(
                        isBuy()
                                ? Math.min(terms.price(), terms.takeProfitPrice() - 1)
                                : Math.max(terms.price(), terms.takeProfitPrice() + 1));
            }
        }
        return rest.quantity(lots).clientOrderId("");
    }

    /** An order in the shares after a split. */
    static NewOrder converted(NewOrder order, Adjustment split) {
        NewOrder.Builder converted = copy(order);
        for (OrderField field : OrderField.ALL) {
            long before = order.get(field);
            if (before > 0 && (field.countsTicks() || field.unit() == OrderField.Unit.LOTS)) {
                converted.set(field, Math.max(1, field.countsTicks() ? split.price(before) : split.quantity(before)));
            }
        }
        return converted.build();
    }

    static NewOrder.Builder copy(NewOrder order) {
        NewOrder.Builder copy = NewOrder.of(order.instrumentId()).clientOrderId(order.clientOrderId());
        for (OrderField field : OrderField.ALL) {
            copy.set(field, order.get(field));
        }
        return copy;
    }
}
