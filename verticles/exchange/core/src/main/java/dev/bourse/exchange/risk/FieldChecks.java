package dev.bourse.exchange.risk;

import static dev.bourse.exchange.order.OrderField.AMOUNT;
import static dev.bourse.exchange.order.OrderField.DISPLAY_QUANTITY;
import static dev.bourse.exchange.order.OrderField.EXPIRE_TIME;
import static dev.bourse.exchange.order.OrderField.FUNDS;
import static dev.bourse.exchange.order.OrderField.MINIMUM_QUANTITY;
import static dev.bourse.exchange.order.OrderField.ORDER_TYPE;
import static dev.bourse.exchange.order.OrderField.POST_ONLY;
import static dev.bourse.exchange.order.OrderField.QUANTITY;
import static dev.bourse.exchange.order.OrderField.REDUCE_ONLY;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_PRICE;
import static dev.bourse.exchange.order.OrderField.TAKE_PROFIT_PRICE;
import static dev.bourse.exchange.order.OrderField.TIME_IN_FORCE;
import static dev.bourse.exchange.order.OrderField.TRAILING_BPS;
import static dev.bourse.exchange.order.OrderField.TRAILING_DISTANCE;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_BRACKET;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_DISPLAY_QUANTITY;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_EXPIRE_TIME;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_FUNDS;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_MINIMUM_QUANTITY;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_OCO;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_ORDER_AMOUNT;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_POST_ONLY;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_QUANTITY;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_REDUCE_ONLY;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_TIME_IN_FORCE;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_TRAIL;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;

/**
 * Checks whether the fields of a new order are valid together, independent of the state of the exchange. Each check
 * returns the reason for a rejection, or NULL_VAL, and notes the broken rule in a {@link Violation}.
 */
public final class FieldChecks {
    private static final RejectReason VALID = RejectReason.NULL_VAL;

    private FieldChecks() {}

    /** Checks the fields of a plain order. */
    public static RejectReason check(OrderIntent order, long timestampMicros, Violation violation) {
        RejectReason reason = checkQuantity(order.quantity, violation);
        reason = reason == VALID ? PriceChecks.checkLimit(order, violation) : reason;
        boolean plain = order.type == OrderType.LIMIT
                && order.timeInForce == TimeInForce.GTC
                && (order.stopPrice | order.displayQuantity | order.minimumQuantity | order.expireTime | order.funds)
                        == 0;
        return plain || reason != VALID ? reason : checkRare(order, timestampMicros, violation);
    }

    /** Checks the total quantity of a new or a changed order. */
    public static RejectReason checkQuantity(long lots, Violation violation) {
        if (lots >= 1 && lots <= OrderRequest.MAX_QUANTITY) {
            return VALID;
        }
        OrderRule rule = lots < 1 ? OrderRule.NO_QUANTITY : OrderRule.TOO_LARGE;
        return violation.of(INVALID_QUANTITY, rule, QUANTITY, lots, OrderRequest.MAX_QUANTITY);
    }

    /** Checks whether an order of this kind can have its options. */
    public static RejectReason checkOptions(OrderIntent order, Violation violation) {
        OrderOptions options = order.options;
        if (options.sellsShort() && (order.buy || options.get(OrderField.SELL_SHORT) != 1)) {
            return RejectReason.INVALID_SELL_SHORT;
        }
        if (!fitsActivation(order)) {
            return RejectReason.MALFORMED;
        }
        RejectReason reason = options.amount() != 0 ? checkAmount(order, violation) : VALID;
        if (reason == VALID && options.isOco()) {
            reason = checkOco(order, violation);
        }
        if (reason == VALID && options.isTrailing()) {
            reason = order.isStop()
                    ? checkTrail(options, violation)
                    : violation.of(INVALID_TRAIL, OrderRule.TRAIL_OF_TYPE, trailField(options), 0, order.type.code());
        }
        if (reason == VALID && options.reducesOnly()) {
            reason = checkReduceOnly(order, violation);
        }
        if (reason == VALID && options.triggersAtOnce() && !order.isStop()) {
            reason = RejectReason.INVALID_TRIGGER_AT_ONCE;
        }
        return reason == VALID && options.isBracket() ? checkBracket(order, violation) : reason;
    }

    /** Checks that exactly one kind of trail is set, and in its range. */
    public static RejectReason checkTrail(OrderOptions options, Violation violation) {
        if (options.trailingBps() != 0 && options.trailingDistance() != 0) {
            return violation.of(INVALID_TRAIL, OrderRule.TWO_TRAILS, TRAILING_BPS);
        }
        OrderField field = trailField(options);
        long max = field == TRAILING_BPS ? OrderOptions.MAX_TRAILING_BPS : Money.MAX - 1;
        return checkRange(INVALID_TRAIL, field, options.get(field), max, violation);
    }

    /** Returns the field that has the trail of a trailing stop. */
    public static OrderField trailField(OrderOptions options) {
        return options.trailingBps() != 0 ? TRAILING_BPS : TRAILING_DISTANCE;
    }

    /** Returns the field that an error about the bracket names: the stop loss if there is one, else the take profit. */
    public static OrderField bracketField(OrderOptions options) {
        return options.stopLossPrice() != 0 ? STOP_LOSS_PRICE : TAKE_PROFIT_PRICE;
    }

    /** No client sends these options, so a wrong one is the fault of the gateway that has derived it. */
    private static boolean fitsActivation(OrderIntent order) {
        OrderOptions options = order.options;
        long flags = options.get(OrderField.IF_TOUCHED) | options.get(OrderField.FIXED_LIMIT);
        long price = options.activationPrice();
        if ((flags | price) == 0) {
            return true;
        }
        boolean fitsTrigger = options.isTrailing()
                ? !options.isOco()
                : options.isIfTouched() && !options.hasFixedLimit() && price != 0 && price == order.stopPrice;
        return fitsTrigger
                && order.isStop()
                && (flags & ~1L) == 0
                && price >= 0
                && price < Money.MAX
                && !(options.reducesOnly() || options.isBracket() || options.triggersAtOnce());
    }

    private static RejectReason checkAmount(OrderIntent order, Violation violation) {
        if (order.quantity != 0) {
            return violation.of(INVALID_ORDER_AMOUNT, OrderRule.AMOUNT_WITH_QUANTITY, AMOUNT);
        }
        if (order.isBudget() || (order.isMarket() && order.timeInForce == TimeInForce.FOK)) {
            OrderRule rule = order.isBudget() ? OrderRule.AMOUNT_OF_BUDGET : OrderRule.AMOUNT_OF_FILL_OR_KILL;
            return violation.of(INVALID_ORDER_AMOUNT, rule, AMOUNT);
        }
        RejectReason reason = checkRange(INVALID_ORDER_AMOUNT, AMOUNT, order.options.amount(), Money.MAX, violation);
        // The quantity comes from the book, so a comparison with it would reveal iceberg orders.
        return reason == VALID && order.isMarket() && order.minimumQuantity != 0
                ? violation.of(INVALID_MINIMUM_QUANTITY, OrderRule.AMOUNT_WITH_MINIMUM, MINIMUM_QUANTITY)
                : reason;
    }

    private static RejectReason checkOco(OrderIntent order, Violation violation) {
        if (order.type != OrderType.LIMIT && !order.awaitsActivation()) {
            return violation.of(INVALID_OCO, OrderRule.OCO_OF_TYPE, ORDER_TYPE, 0, order.type.code());
        }
        if (!order.timeInForce.rests()) {
            return violation.of(INVALID_OCO, OrderRule.TIME_OF_OCO, TIME_IN_FORCE, order.timeInForce.code(), 0);
        }
        return order.displayQuantity == 0
                ? VALID
                : violation.of(INVALID_OCO, OrderRule.ICEBERG_OF_OCO, DISPLAY_QUANTITY);
    }

    /** An exit must be able to leave the book and to return at any time. */
    private static RejectReason checkReduceOnly(OrderIntent order, Violation violation) {
        OrderRule rule;
        if (order.options.sellsShort()) {
            rule = OrderRule.REDUCING_SHORT_SALE;
        } else if (order.options.isBracket()) {
            rule = OrderRule.REDUCING_BRACKET;
        } else if (order.timeInForce.isForAuction()) {
            rule = OrderRule.REDUCING_IN_AUCTION;
        } else if (order.postOnly) {
            rule = OrderRule.REDUCING_POST_ONLY;
        } else if (order.displayQuantity != 0) {
            rule = OrderRule.REDUCING_ICEBERG;
        } else if (order.minimumQuantity != 0) {
            rule = OrderRule.REDUCING_MINIMUM;
        } else {
            return VALID;
        }
        OrderField field = order.options.closesPosition() ? OrderField.CLOSE_POSITION : REDUCE_ONLY;
        return violation.of(INVALID_REDUCE_ONLY, rule, field, 0, order.timeInForce.code());
    }

    private static RejectReason checkBracket(OrderIntent order, Violation violation) {
        OrderField field = bracketField(order.options);
        if (order.options.isOco()) {
            return violation.of(INVALID_BRACKET, OrderRule.BRACKET_OF_OCO, field);
        }
        return order.buy || order.options.sellsShort()
                ? VALID
                : violation.of(INVALID_BRACKET, OrderRule.BRACKET_OF_SELL, field);
    }

    private static RejectReason checkRare(OrderIntent order, long timestampMicros, Violation violation) {
        RejectReason reason = checkTimeInForce(order, violation);
        reason = reason == VALID ? PriceChecks.checkStopPrice(order, violation) : reason;
        reason = reason == VALID && order.displayQuantity != 0 ? checkIceberg(order, violation) : reason;
        reason = reason == VALID && order.minimumQuantity != 0 ? checkMinimum(order, violation) : reason;
        reason = reason == VALID ? checkExpiry(order, timestampMicros, violation) : reason;
        reason = reason == VALID && order.postOnly ? checkPostOnly(order, violation) : reason;
        return reason == VALID ? checkFunds(order, violation) : reason;
    }

    private static RejectReason checkTimeInForce(OrderIntent order, Violation violation) {
        TimeInForce time = order.timeInForce;
        boolean allowed = switch (order.type) {
            case LIMIT -> true;
            case MARKET -> time == TimeInForce.IOC || time == TimeInForce.FOK || time.isForAuction();
            case STOP -> time == TimeInForce.IOC || time.rests();
            case STOP_LIMIT -> time.rests() || time == TimeInForce.IOC;
        };
        OrderRule rule = order.isMarket() ? OrderRule.TIME_OF_MARKET : OrderRule.TIME_OF_STOP;
        return allowed
                ? VALID
                : violation.of(INVALID_TIME_IN_FORCE, rule, TIME_IN_FORCE, time.code(), order.type.code());
    }

    private static RejectReason checkIceberg(OrderIntent order, Violation violation) {
        if (!order.timeInForce.rests()) {
            return violation.of(
                    INVALID_DISPLAY_QUANTITY, OrderRule.ICEBERG_OF_TIME, DISPLAY_QUANTITY, 0, order.timeInForce.code());
        }
        return order.type == OrderType.STOP
                ? violation.of(
                        INVALID_DISPLAY_QUANTITY, OrderRule.ICEBERG_OF_TYPE, DISPLAY_QUANTITY, 0, order.type.code())
                : checkPart(
                        INVALID_DISPLAY_QUANTITY, DISPLAY_QUANTITY, order.displayQuantity, order.quantity, violation);
    }

    private static RejectReason checkMinimum(OrderIntent order, Violation violation) {
        if (order.isStop()) {
            return violation.of(
                    INVALID_MINIMUM_QUANTITY, OrderRule.MINIMUM_OF_TYPE, MINIMUM_QUANTITY, 0, order.type.code());
        }
        return order.isBudget() || order.timeInForce.isForAuction()
                ? violation.of(
                        INVALID_MINIMUM_QUANTITY,
                        OrderRule.MINIMUM_OF_TIME,
                        MINIMUM_QUANTITY,
                        0,
                        order.timeInForce.code())
                : checkPart(
                        INVALID_MINIMUM_QUANTITY, MINIMUM_QUANTITY, order.minimumQuantity, order.quantity, violation);
    }

    /** For an immediate-or-cancel order, the expire time is a deadline for its arrival. */
    private static RejectReason checkExpiry(OrderIntent order, long timestampMicros, Violation violation) {
        TimeInForce time = order.timeInForce;
        boolean hasDeadline = time == TimeInForce.IOC && !order.isStop() && order.expireTime != 0;
        OrderRule rule;
        if (time == TimeInForce.GTD || hasDeadline) {
            if (order.expireTime > timestampMicros) {
                return VALID;
            }
            rule = order.expireTime == 0 ? OrderRule.NO_EXPIRY : OrderRule.EXPIRY_PASSED;
        } else if (order.expireTime == 0) {
            return VALID;
        } else {
            rule = time == TimeInForce.IOC ? OrderRule.EXPIRY_OF_STOP : OrderRule.EXPIRY_OF_TIME;
        }
        return violation.of(INVALID_EXPIRE_TIME, rule, EXPIRE_TIME, order.expireTime, time.code());
    }

    private static RejectReason checkPostOnly(OrderIntent order, Violation violation) {
        if (order.type != OrderType.LIMIT) {
            return violation.of(INVALID_POST_ONLY, OrderRule.POST_ONLY_OF_TYPE, POST_ONLY, 0, order.type.code());
        }
        if (!order.timeInForce.rests()) {
            return violation.of(INVALID_POST_ONLY, OrderRule.POST_ONLY_OF_TIME, POST_ONLY, 0, order.timeInForce.code());
        }
        return order.minimumQuantity == 0
                ? VALID
                : violation.of(INVALID_POST_ONLY, OrderRule.POST_ONLY_WITH_MINIMUM, POST_ONLY);
    }

    private static RejectReason checkFunds(OrderIntent order, Violation violation) {
        if (order.isBudget()) {
            return order.funds > 0 ? VALID : violation.of(INVALID_FUNDS, OrderRule.BUDGET_WITHOUT_FUNDS, FUNDS);
        }
        if (order.funds == 0) {
            return VALID;
        }
        if (order.isMarket() && order.buy) {
            return checkRange(INVALID_FUNDS, FUNDS, order.funds, Long.MAX_VALUE, violation);
        }
        OrderRule rule = order.isMarket() ? OrderRule.FUNDS_OF_MARKET_SELL : OrderRule.FUNDS_OF_TYPE;
        return violation.of(INVALID_FUNDS, rule, FUNDS, 0, order.type.code());
    }

    /** Checks a field that is a part of the order's quantity. */
    private static RejectReason checkPart(
            RejectReason reason, OrderField field, long lots, long quantity, Violation violation) {
        return lots > 0 && lots <= quantity
                ? VALID
                : violation.of(
                        reason, lots > 0 ? OrderRule.ABOVE_QUANTITY : OrderRule.NOT_POSITIVE, field, lots, quantity);
    }

    private static RejectReason checkRange(
            RejectReason reason, OrderField field, long value, long max, Violation violation) {
        return value > 0 && value <= max
                ? VALID
                : violation.of(reason, value > 0 ? OrderRule.TOO_LARGE : OrderRule.NOT_POSITIVE, field, value, max);
    }
}
