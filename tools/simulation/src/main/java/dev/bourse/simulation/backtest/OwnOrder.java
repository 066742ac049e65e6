package dev.bourse.simulation.backtest;

import dev.bourse.exchange.order.NewOrder;
import dev.bourse.exchange.order.OrderChange;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.SelfTradePrevention;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.risk.BrokenRule;
import dev.bourse.exchange.risk.FieldChecks;
import dev.bourse.exchange.risk.OrderRule;
import dev.bourse.market.message.Signal;
import java.math.BigDecimal;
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

    boolean mayGoShort = true;
    /** Lots that a short sale with a bracket has sold, and that no exit order covers yet. */
    long unprotected;

    BigDecimal exactFee = BigDecimal.ZERO;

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
        return parent != 0 || terms.reducesOnly();
    }

    /** Whether it must not trade more than the position. */
    boolean onlyCloses() {
        return isExit() || !(isBuy() || mayGoShort);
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

    /**
     * The rule that a change breaks while the order is outside the core. As in the core, a change cannot add a term
     * that the order lacks. An order for an amount has no quantity before the core has seen it.
     */
    Optional<BrokenRule> refusal(long price, long quantity, long stopPrice, OrderChange change) {
        if (quantity < 0 || remaining == 0) {
            OrderRule rule = remaining == 0 ? OrderRule.AMOUNT_NOT_CONVERTED : OrderRule.NO_QUANTITY;
            return broken(RejectReason.INVALID_QUANTITY, rule, OrderField.QUANTITY);
        } else if (price != 0 && terms.price() == 0) {
            return broken(RejectReason.INVALID_PRICE, OrderRule.NEW_LIMIT, OrderField.PRICE);
        } else if (stopPrice != 0 && stopPrice() == 0) {
            return broken(RejectReason.INVALID_STOP_PRICE, OrderRule.NEW_STOP_PRICE, OrderField.STOP_PRICE);
        } else if (change.get(OrderField.DISPLAY_QUANTITY) != 0 && terms.get(OrderField.DISPLAY_QUANTITY) == 0) {
            return broken(RejectReason.INVALID_DISPLAY_QUANTITY, OrderRule.NEW_ICEBERG, OrderField.DISPLAY_QUANTITY);
        } else if (change.get(OrderField.EXPIRE_TIME) != 0 && terms.timeInForce() != TimeInForce.GTD) {
            return broken(RejectReason.INVALID_EXPIRE_TIME, OrderRule.NEW_EXPIRY, OrderField.EXPIRE_TIME);
        } else if (change.isTrailing() && (triggered || !terms.isTrailing())) {
            return broken(RejectReason.INVALID_TRAIL, OrderRule.NEW_TRAIL, FieldChecks.trailField(change));
        }
        return change.isBracket() && !terms.isBracket()
                ? broken(RejectReason.INVALID_BRACKET, OrderRule.NEW_BRACKET, FieldChecks.bracketField(change))
                : Optional.empty();
    }

    private static Optional<BrokenRule> broken(RejectReason reason, OrderRule rule, OrderField field) {
        return Optional.of(new BrokenRule(reason, rule, field, 0, 0));
    }

    void set(OrderField field, long value) {
        terms = copy(terms).set(field, value).build();
    }

    /** The unfilled remainder as a new order. A stop that has triggered has become a market order or a limit order. */
    NewOrder.Builder rest() {
        NewOrder.Builder rest = copy(terms);
        if (accepted) {
            rest.set(OrderField.AMOUNT, 0)
                    .set(OrderField.MINIMUM_QUANTITY, 0)
                    .set(OrderField.DISPLAY_QUANTITY, Math.min(remaining, terms.get(OrderField.DISPLAY_QUANTITY)));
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
        return rest.quantity(remaining);
    }

    /** The exit that the exchange would place for lots of this short sale. */
    NewOrder exitOfSale(long lots) {
        NewOrder.Builder exit = NewOrder.of(instrumentId())
                .side(Side.BUY)
                .quantity(lots)
                .set(OrderField.SELF_TRADE_PREVENTION, SelfTradePrevention.CANCEL_RESTING.value());
        if (terms.takeProfitPrice() == 0) {
            exit.type(OrderType.STOP_LIMIT)
                    .price(terms.stopLossLimitPrice())
                    .set(OrderField.STOP_PRICE, terms.stopLossPrice())
                    .set(OrderField.TRIGGER_AT_ONCE, 1);
        } else {
            exit.price(terms.takeProfitPrice())
                    .set(OrderField.OCO_STOP_PRICE, terms.stopLossPrice())
                    .set(OrderField.OCO_LIMIT_PRICE, terms.stopLossLimitPrice());
        }
        return exit.build();
    }

    static NewOrder.Builder copy(NewOrder order) {
        NewOrder.Builder copy = NewOrder.of(order.instrumentId()).clientOrderId(order.clientOrderId());
        for (OrderField field : OrderField.ALL) {
            copy.set(field, order.get(field));
        }
        return copy;
    }
}
