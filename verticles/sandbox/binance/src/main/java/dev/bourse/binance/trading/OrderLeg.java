package dev.bourse.binance.trading;

import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.Order;
import java.util.Optional;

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
        /** The leg that takes the profit: a limit order, or one that waits for a better price. */
        LIMIT,
        STOP
    }

    long id() {
        return BinanceIds.orderId(order.id()) + (part == Part.STOP ? 1 : 0);
    }

    boolean hasClientId(String id) {
        return id.equals(clientId()) || id.equals(BinanceIds.clientId(order));
    }

    /** Whether a list has turned into its stop leg. */
    static boolean isStopped(Order order) {
        return order.isTriggered() && !order.isTouched();
    }

    String type() {
        if (part == Part.STOP) {
            return price() == 0 ? "STOP_LOSS" : "STOP_LOSS_LIMIT";
        }
        String stop = order.placed().isIfTouched() ? "TAKE_PROFIT" : "STOP_LOSS";
        return switch (order.type()) {
            case MARKET -> "MARKET";
            case STOP -> stop;
            case STOP_LIMIT -> stop + "_LIMIT";
            default -> order.placed().isPostOnly() || part == Part.LIMIT ? "LIMIT_MAKER" : "LIMIT";
        };
    }

    /** The limit in ticks, 0 for none. */
    long price() {
        if (part == Part.STOP) {
            return order.stopLimitPrice(stopPrice());
        }
        if (order.type() == OrderType.STOP) {
            return 0;
        }
        return part == Part.LIMIT && isStopped(order) ? order.terms().price() : order.price();
    }

    long stopPrice() {
        long activation = order.terms().activationPrice();
        return switch (part) {
            case LIMIT -> activation;
            case STOP -> order.isTouched() ? order.terms().ocoStopPrice() : order.stopPrice();
            case WHOLE -> activation != 0 ? activation : order.stopPrice();
        };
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

    /** Empty unless the status is {@code EXPIRED}. */
    Optional<String> expiryReason() {
        if (!status().equals("EXPIRED")) {
            return Optional.empty();
        }
        if (hasGivenWay()) {
            return Optional.of("OCO_TRIGGER");
        }
        return Optional.of(
                switch (order.cancelReason()) {
                    case UNFILLED ->
                        switch (timeInForce()) {
                            case "IOC" -> "UNFILLED_IOC_QUANTITY_EXPIRED";
                            case "FOK" -> "UNFILLED_FOK_ORDER_EXPIRED";
                            default -> "INSUFFICIENT_LIQUIDITY";
                        };
                    case PRICE_COLLAR, PRICE_BAND -> "EXECUTION_RULE_PRICE_RANGE_EXCEEDED";
                    case null, default -> "EXCHANGE_CANCELED";
                });
    }

    /** Whether this leg ended because of the other one. */
    private boolean hasGivenWay() {
        return isStopped(order)
                ? part == Part.LIMIT
                : part == Part.STOP && (order.isTouched() || order.status() == Order.Status.FILLED);
    }
}
