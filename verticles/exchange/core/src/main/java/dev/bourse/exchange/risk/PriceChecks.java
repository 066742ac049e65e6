package dev.bourse.exchange.risk;

import static dev.bourse.exchange.order.OrderField.OCO_LIMIT_PRICE;
import static dev.bourse.exchange.order.OrderField.PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_LIMIT_PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_LOSS_PRICE;
import static dev.bourse.exchange.order.OrderField.STOP_PRICE;
import static dev.bourse.exchange.order.OrderField.TAKE_PROFIT_PRICE;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_BRACKET;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_OCO;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_PRICE;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_STOP_LIMIT_PRICE;
import static dev.bourse.exchange.protocol.RejectReason.INVALID_STOP_PRICE;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;

/**
 * All checks of an order's prices, for new orders and for changes: which prices it must have, how they relate to each
 * other, and the price collar. Prices are in ticks, and 0 is no price. Each check returns the reason for a rejection,
 * or NULL_VAL, and notes the broken rule in a {@link Violation}.
 *
 * <p>The collar keeps a buy from being too far above the market price, and a sell too far below it. The other direction
 * has no limit. For a stop order, the stop price counts as the market price.
 */
public final class PriceChecks {
    private static final RejectReason VALID = RejectReason.NULL_VAL;
    private static final long UNCHANGED = ReplaceOrderDecoder.priceNullValue();

    private PriceChecks() {}

    /** Checks that a new order has a limit if it needs one, and none otherwise. */
    static RejectReason checkLimit(OrderIntent order, Violation violation) {
        if (order.hasPrice() ? order.price > 0 : order.price == 0) {
            return VALID;
        }
        OrderRule rule;
        if (order.price == 0) {
            rule = order.type == OrderType.STOP ? OrderRule.STOP_BUY_WITHOUT_LIMIT : OrderRule.NEEDED_BY_TYPE;
        } else if (order.hasPrice()) {
            rule = OrderRule.NOT_POSITIVE;
        } else if (order.isBudget()) {
            rule = OrderRule.BUDGET_WITH_LIMIT;
        } else {
            rule = order.isMarket() ? OrderRule.MARKET_WITH_LIMIT : OrderRule.STOP_SELL_WITH_LIMIT;
        }
        return violation.of(INVALID_PRICE, rule, PRICE, order.price, order.type.code());
    }

    /** Checks that a new order has a stop price if it needs one, and none otherwise. */
    static RejectReason checkStopPrice(OrderIntent order, Violation violation) {
        if (order.isStop() ? order.stopPrice > 0 : order.stopPrice == 0) {
            return VALID;
        }
        OrderRule rule = !order.isStop()
                ? OrderRule.STOP_PRICE_OF_TYPE
                : order.stopPrice == 0 ? OrderRule.NEEDED_BY_TYPE : OrderRule.NOT_POSITIVE;
        return violation.of(INVALID_STOP_PRICE, rule, STOP_PRICE, order.stopPrice, order.type.code());
    }

    /** Checks whether the prices of a new order with options fit together. */
    public static RejectReason checkWithOptions(OrderBook book, OrderIntent order, Violation violation) {
        OrderOptions options = order.options;
        RejectReason reason = checkLimit(order, violation);
        if (reason == VALID && options.isTrailing() && order.stopPrice < 1) {
            return book.lastPrice() == OrderBook.NO_PRICE
                    ? violation.of(INVALID_STOP_PRICE, OrderRule.TRAIL_WITHOUT_START, STOP_PRICE)
                    : violation.of(INVALID_STOP_PRICE, OrderRule.TRAIL_TOO_WIDE, FieldChecks.trailField(options));
        }
        reason = reason == VALID ? checkStopPrice(order, violation) : reason;
        long stopPrice = options.isOco() ? options.ocoStopPrice() : order.stopPrice;
        return reason == VALID ? checkOptions(book, order.buy, order.price, stopPrice, options, violation) : reason;
    }

    /** Checks whether an open order can get the prices of a replace command. */
    public static RejectReason checkChange(OrderTerms open, long price, long stopPrice, Violation violation) {
        boolean hasLimit = open.type != OrderType.STOP && open.type != OrderType.MARKET;
        if (price != UNCHANGED && (price < 1 || !hasLimit)) {
            return violation.of(
                    INVALID_PRICE, hasLimit ? OrderRule.NOT_POSITIVE : OrderRule.NEW_LIMIT, PRICE, price, 0);
        }
        if (stopPrice != UNCHANGED && (stopPrice < 1 || open.stopPrice == 0)) {
            OrderRule rule = open.stopPrice == 0 ? OrderRule.NEW_STOP_PRICE : OrderRule.NOT_POSITIVE;
            return violation.of(INVALID_STOP_PRICE, rule, STOP_PRICE, stopPrice, 0);
        }
        return VALID;
    }

    /** Returns whether a limit is outside the collar. {@code stopPrice} is 0 for orders that are not stop orders. */
    public static boolean isOutsideCollar(OrderBook book, boolean buy, long price, long stopPrice) {
        if (book.guard().collar() == 0 || price == 0) {
            return false;
        }
        long worst = worst(book, buy, stopPrice);
        return worst != OrderBook.NO_PRICE && (buy ? price > worst : price < worst);
    }

    /** Returns the highest price to buy at, or the lowest to sell at, or {@link OrderBook#NO_PRICE} for any price. */
    public static long worst(OrderBook book, boolean buy, long stopPrice) {
        Side side = buy ? Side.BUY : Side.SELL;
        return stopPrice == 0 ? book.guard().worst(side) : book.guard().worst(side, stopPrice);
    }

    /**
     * Checks whether the prices in the options fit those of the order.
     *
     * @param stopPrice stop price of a stop order, or of the stop leg of a one-cancels-other order
     */
    public static RejectReason checkOptions(
            OrderBook book, boolean buy, long price, long stopPrice, OrderOptions options, Violation violation) {
        if (options.isOco()) {
            long profit = options.activationPrice() != 0 ? options.activationPrice() : price;
            return checkOco(book, buy, profit, stopPrice, options, violation);
        }
        if (options.ocoLimitPrice() != 0) {
            return violation.of(INVALID_STOP_LIMIT_PRICE, OrderRule.STOP_LIMIT_WITHOUT_OCO, OCO_LIMIT_PRICE);
        }
        if (!options.isBracket()) {
            return VALID;
        }
        RejectReason reason = checkBracketFields(options, violation);
        reason = reason == VALID ? checkAroundEntry(book, buy, price, stopPrice, options, violation) : reason;
        long limit = options.stopLossLimitPrice();
        long loss = options.stopLossPrice();
        if (reason == VALID && isOutsideCollar(book, !buy, limit, loss)) {
            return buy
                    ? violation.of(INVALID_BRACKET, OrderRule.LOSS_LIMIT_TOO_LOW, STOP_LOSS_LIMIT_PRICE, limit, loss)
                    : violation.of(
                            INVALID_STOP_LIMIT_PRICE,
                            OrderRule.LOSS_LIMIT_TOO_HIGH,
                            STOP_LOSS_LIMIT_PRICE,
                            limit,
                            loss);
        }
        return reason;
    }

    private static RejectReason checkOco(
            OrderBook book, boolean buy, long price, long stopPrice, OrderOptions options, Violation violation) {
        if (stopPrice < 1) {
            return violation.of(INVALID_OCO, OrderRule.NOT_POSITIVE, STOP_PRICE, stopPrice, 0);
        }
        if (buy ? stopPrice <= price : stopPrice >= price) {
            OrderRule rule = buy ? OrderRule.NOT_ABOVE_LIMIT : OrderRule.NOT_BELOW_LIMIT;
            return violation.of(INVALID_OCO, rule, STOP_PRICE, stopPrice, price);
        }
        long last = book.lastPrice();
        if (last != OrderBook.NO_PRICE && (buy ? stopPrice <= last : stopPrice >= last)) {
            OrderRule rule = buy ? OrderRule.NOT_ABOVE_LAST_PRICE : OrderRule.NOT_BELOW_LAST_PRICE;
            return violation.of(INVALID_OCO, rule, STOP_PRICE, stopPrice, last);
        }
        if (options.ocoLimitPrice() == 0) {
            return buy && !options.isExit()
                    ? violation.of(INVALID_STOP_LIMIT_PRICE, OrderRule.OCO_BUY_WITHOUT_STOP_LIMIT, OCO_LIMIT_PRICE)
                    : VALID;
        }
        long limit = options.ocoLimitAt(stopPrice);
        return limit > 0 && !isOutsideCollar(book, buy, limit, stopPrice)
                ? VALID
                : violation.of(
                        INVALID_STOP_LIMIT_PRICE, OrderRule.STOP_LIMIT_TOO_FAR, OCO_LIMIT_PRICE, limit, stopPrice);
    }

    private static RejectReason checkBracketFields(OrderOptions options, Violation violation) {
        long loss = options.stopLossPrice();
        long limit = options.stopLossLimitPrice();
        if (limit != 0 && loss == 0) {
            return violation.of(INVALID_BRACKET, OrderRule.LOSS_LIMIT_WITHOUT_STOP_LOSS, STOP_LOSS_LIMIT_PRICE);
        }
        OrderField suspect = loss < 0 ? STOP_LOSS_PRICE : limit < 0 ? STOP_LOSS_LIMIT_PRICE : TAKE_PROFIT_PRICE;
        return options.get(suspect) < 0
                ? violation.of(INVALID_BRACKET, OrderRule.NOT_POSITIVE, suspect, options.get(suspect), 0)
                : VALID;
    }

    /** The stop loss and the take profit must lie on opposite sides of the order's expected entry price. */
    private static RejectReason checkAroundEntry(
            OrderBook book, boolean buy, long price, long stopPrice, OrderOptions options, Violation violation) {
        OrderField lower = buy ? STOP_LOSS_PRICE : TAKE_PROFIT_PRICE;
        OrderField upper = buy ? TAKE_PROFIT_PRICE : STOP_LOSS_PRICE;
        long low = options.get(lower);
        long high = options.get(upper) == 0 ? Long.MAX_VALUE : options.get(upper);
        long entry =
                stopPrice != 0 ? stopPrice : price != 0 ? price : book.guard().market();
        if (entry == OrderBook.NO_PRICE) {
            OrderRule rule = buy ? OrderRule.NOT_BELOW_TAKE_PROFIT : OrderRule.NOT_ABOVE_TAKE_PROFIT;
            return low < high
                    ? VALID
                    : violation.of(
                            INVALID_BRACKET, rule, STOP_LOSS_PRICE, options.stopLossPrice(), options.takeProfitPrice());
        }
        if (low >= entry) {
            OrderRule rule = stopPrice != 0
                    ? OrderRule.NOT_BELOW_STOP_PRICE
                    : price != 0 ? OrderRule.NOT_BELOW_LIMIT : OrderRule.NOT_BELOW_LAST_PRICE;
            return violation.of(INVALID_BRACKET, rule, lower, low, entry);
        }
        OrderRule rule = stopPrice != 0
                ? OrderRule.NOT_ABOVE_STOP_PRICE
                : price != 0 ? OrderRule.NOT_ABOVE_LIMIT : OrderRule.NOT_ABOVE_LAST_PRICE;
        return high > entry ? VALID : violation.of(INVALID_BRACKET, rule, upper, high, entry);
    }
}
