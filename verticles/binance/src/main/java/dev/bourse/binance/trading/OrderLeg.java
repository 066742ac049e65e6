package dev.bourse.binance.trading;

import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.Order;

/**
 * One order as Binance sees it. That is an order of the core, or one of the two legs of a one-cancels-other order.
 *
 * @param quantity in lots
 * @param filled in lots
 * @param value of the fills, in units of the quote asset
 * @param workingMillis when the order entered the book, -1 while it waits for its stop price
 */
record OrderLeg(Order order, Part part, String clientId, long quantity, long filled, long value, long workingMillis) {
    enum Part {
        WHOLE,
        LIMIT,
        STOP
    }

    long id() {
        return BinanceIds.orderId(order.id()) + (part == Part.STOP ? 1 : 0);
    }

    boolean hasClientId(String id) {
        return id.equals(clientId()) || id.equals(BinanceIds.clientId(order));
    }

    String type() {
        return switch (part) {
            case LIMIT -> "LIMIT_MAKER";
            case STOP -> price() == 0 ? "STOP_LOSS" : "STOP_LOSS_LIMIT";
            case WHOLE ->
                switch (order.type()) {
                    case MARKET -> "MARKET";
                    case STOP -> "STOP_LOSS";
                    case STOP_LIMIT -> "STOP_LOSS_LIMIT";
                    default -> order.placed().isPostOnly() ? "LIMIT_MAKER" : "LIMIT";
                };
        };
    }

    /** The limit in ticks, 0 for none. */
    long price() {
        return switch (part) {
            case LIMIT -> order.isTriggered() ? order.terms().price() : order.price();
            case STOP -> order.stopLimitPrice(order.stopPrice());
            case WHOLE -> order.type() == OrderType.STOP ? 0 : order.price();
        };
    }

    long stopPrice() {
        return part == Part.LIMIT ? 0 : order.stopPrice();
    }

    /** Binance reports an order without a limit as GTC, and has no other value for a resting order. */
    String timeInForce() {
        return switch (price() == 0 ? TimeInForce.GTC : order.timeInForce()) {
            case IOC -> "IOC";
            case FOK -> "FOK";
            default -> "GTC";
        };
    }

    /** Binance has no status for a suspended exit, but such an order is not on the book. */
    boolean isWorking() {
        return workingMillis >= 0 && !order.isSuspended();
    }

    boolean isOpen() {
        return order.status() == Order.Status.NEW && !hasGivenWay();
    }

    String status() {
        if (hasGivenWay()) {
            return "EXPIRED";
        }
        return switch (order.cancelReason()) {
            case null -> !isOpen() ? "FILLED" : filled == 0 ? "NEW" : "PARTIALLY_FILLED";
            case REQUESTED, ACCOUNT, REPLACED_BELOW_FILLED, DEAD_MANS_SWITCH, DISCONNECTED -> "CANCELED";
            case SELF_TRADE -> "EXPIRED_IN_MATCH";
            default -> "EXPIRED";
        };
    }

    /** Whether this leg ended because of the other one. */
    private boolean hasGivenWay() {
        return order.isTriggered() ? part == Part.LIMIT : part == Part.STOP && order.status() == Order.Status.FILLED;
    }
}
