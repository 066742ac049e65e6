package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;

/** Checks whether the fields of a new order are valid together, independent of the state of the exchange. */
public final class FieldChecks {
    private FieldChecks() {}

    /** Returns the reason for the first invalid field under a version of the rules, or NULL_VAL. */
    public static RejectReason check(OrderIntent order, long timestampMicros, int version) {
        if (order.quantity < 1 || order.quantity > OrderRequest.MAX_QUANTITY) {
            return RejectReason.INVALID_QUANTITY;
        }
        if (!PriceChecks.isLimitValid(order)) {
            return RejectReason.INVALID_PRICE;
        }
        boolean plain = order.type == OrderType.LIMIT
                && order.timeInForce == TimeInForce.GTC
                && (order.stopPrice | order.displayQuantity | order.minimumQuantity | order.expireTime | order.funds)
                        == 0;
        return plain ? RejectReason.NULL_VAL : checkRare(order, timestampMicros, version);
    }

    /** Returns why an order of this kind cannot have its options, or NULL_VAL. */
    public static RejectReason checkOptions(OrderIntent order) {
        OrderOptions options = order.options;
        if (options.sellsShort() && (order.buy || options.get(OrderField.SELL_SHORT) != 1)) {
            return RejectReason.INVALID_SELL_SHORT;
        }
        if (options.amount() != 0 && !isAmountValid(order)) {
            return RejectReason.INVALID_ORDER_AMOUNT;
        }
        // The quantity comes from the book, so a comparison with it would reveal iceberg orders.
        if (options.amount() != 0 && order.isMarket() && order.minimumQuantity != 0) {
            return RejectReason.INVALID_MINIMUM_QUANTITY;
        }
        if (options.isOco()
                && (order.type != OrderType.LIMIT || !order.timeInForce.rests() || order.displayQuantity != 0)) {
            return RejectReason.INVALID_OCO;
        }
        if (options.isTrailing() && !(order.isStop() && isTrailValid(options))) {
            return RejectReason.INVALID_TRAIL;
        }
        if (options.reducesOnly() && !canReduceOnly(order)) {
            return RejectReason.INVALID_REDUCE_ONLY;
        }
        if (options.triggersAtOnce() && !order.isStop()) {
            return RejectReason.INVALID_TRIGGER_AT_ONCE;
        }
        return options.isBracket() && !canHaveBracket(order) ? RejectReason.INVALID_BRACKET : RejectReason.NULL_VAL;
    }

    /** The proceeds of a short sale pay for its exit, so they must be known: it has a limit, or trades at once. */
    private static boolean canHaveBracket(OrderIntent order) {
        boolean hasLowestPrice = order.hasPrice() || !(order.isStop() || order.timeInForce.isForAuction());
        return !order.options.isOco() && (order.buy || (order.options.sellsShort() && hasLowestPrice));
    }

    /** An exit must be able to leave the book and to return at any time. */
    private static boolean canReduceOnly(OrderIntent order) {
        return !order.postOnly
                && order.displayQuantity == 0
                && order.minimumQuantity == 0
                && !order.timeInForce.isForAuction()
                && !order.options.sellsShort()
                && !order.options.isBracket();
    }

    private static boolean isAmountValid(OrderIntent order) {
        boolean needsQuantity = order.isBudget() || (order.isMarket() && order.timeInForce == TimeInForce.FOK);
        return order.options.amount() > 0
                && order.options.amount() <= Money.MAX
                && order.quantity == 0
                && !needsQuantity;
    }

    /** Returns whether exactly one kind of trail is set, and in its range. */
    public static boolean isTrailValid(OrderOptions options) {
        return options.trailingBps() == 0
                ? options.trailingDistance() > 0 && options.trailingDistance() < Money.MAX
                : options.trailingDistance() == 0
                        && options.trailingBps() > 0
                        && options.trailingBps() <= OrderOptions.MAX_TRAILING_BPS;
    }

    private static RejectReason checkRare(OrderIntent order, long timestampMicros, int version) {
        TimeInForce timeInForce = order.timeInForce;
        boolean allowed = switch (order.type) {
            case LIMIT -> true;
            case MARKET ->
                timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK || timeInForce.isForAuction();
            case STOP -> timeInForce == TimeInForce.IOC || (version >= 3 && timeInForce.rests());
            case STOP_LIMIT -> timeInForce.rests() || timeInForce == TimeInForce.IOC;
        };
        if (!allowed) {
            return RejectReason.INVALID_TIME_IN_FORCE;
        }
        if (!PriceChecks.isStopValid(order)) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        boolean rests = timeInForce.rests();
        if (order.displayQuantity < 0
                || order.displayQuantity > order.quantity
                || (order.displayQuantity != 0 && (!rests || order.type == OrderType.STOP))) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        if (order.minimumQuantity < 0
                || order.minimumQuantity > order.quantity
                || (order.minimumQuantity != 0 && (order.isStop() || order.isBudget() || timeInForce.isForAuction()))) {
            return RejectReason.INVALID_MINIMUM_QUANTITY;
        }
        boolean hasDeadline = timeInForce == TimeInForce.IOC && !order.isStop() && order.expireTime != 0;
        boolean expires = timeInForce == TimeInForce.GTD || hasDeadline;
        if (expires ? order.expireTime <= timestampMicros : order.expireTime != 0) {
            return RejectReason.INVALID_EXPIRE_TIME;
        }
        if (order.postOnly && (order.type != OrderType.LIMIT || !rests || order.minimumQuantity != 0)) {
            return RejectReason.INVALID_POST_ONLY;
        }
        boolean mayHaveFunds = order.isBudget() || (order.isMarket() && order.buy);
        boolean fundsFit = mayHaveFunds ? order.funds >= (order.isBudget() ? 1 : 0) : order.funds == 0;
        return fundsFit ? RejectReason.NULL_VAL : RejectReason.INVALID_FUNDS;
    }
}
