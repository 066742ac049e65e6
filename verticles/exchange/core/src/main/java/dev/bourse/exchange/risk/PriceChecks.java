package dev.bourse.exchange.risk;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;

/**
 * All checks of an order's prices, for new orders and for changes: which prices it must have, how they relate to each
 * other, and the price collar. Prices are in ticks, and 0 is no price.
 *
 * <p>The collar keeps a buy from being too far above the market price, and a sell too far below it. The other direction
 * has no limit. For a stop order, the stop price counts as the market price.
 */
public final class PriceChecks {
    /**
     * How far above its sale the exit of a short sale may buy. The collateral is half more than the proceeds, which
     * leaves a tenth of them for the fees.
     */
    public static final int MAX_COVER_PERCENT = 40;

    private static final long UNCHANGED = ReplaceOrderDecoder.priceNullValue();

    private PriceChecks() {}

    /** Returns whether a new order has a limit if it needs one, and none otherwise. */
    static boolean isLimitValid(OrderIntent order) {
        return order.hasPrice() ? order.price > 0 : order.price == 0;
    }

    /** Returns whether a new order has a stop price if it needs one, and none otherwise. */
    static boolean isStopValid(OrderIntent order) {
        return order.isStop() ? order.stopPrice > 0 : order.stopPrice == 0;
    }

    /** Returns why the prices of a new order with options do not fit together, or NULL_VAL. */
    public static RejectReason checkWithOptions(OrderBook book, OrderIntent order) {
        if (!isLimitValid(order)) {
            return RejectReason.INVALID_PRICE;
        }
        if (!isStopValid(order)) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        OrderOptions options = order.options;
        return checkOptions(
                book, order.buy, order.price, options.isOco() ? options.ocoStopPrice() : order.stopPrice, options);
    }

    /** Returns why an open order cannot get the prices of a replace command, or NULL_VAL. */
    public static RejectReason checkChange(OrderTerms open, long price, long stopPrice) {
        if (price != UNCHANGED && (price < 1 || open.type == OrderType.STOP || open.type == OrderType.MARKET)) {
            return RejectReason.INVALID_PRICE;
        }
        return stopPrice != UNCHANGED && (stopPrice < 1 || open.stopPrice == 0)
                ? RejectReason.INVALID_STOP_PRICE
                : RejectReason.NULL_VAL;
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
     * Returns why the prices in the options do not fit those of the order, or NULL_VAL.
     *
     * @param stopPrice stop price of a stop order, or of the stop leg of a one-cancels-other order
     */
    public static RejectReason checkOptions(
            OrderBook book, boolean buy, long price, long stopPrice, OrderOptions options) {
        if (options.isOco()) {
            return checkOco(book, buy, price, stopPrice, options);
        }
        if (options.ocoLimitPrice() != 0) {
            return RejectReason.INVALID_STOP_LIMIT_PRICE;
        }
        long entry =
                stopPrice != 0 ? stopPrice : price != 0 ? price : book.guard().market();
        if (!options.isBracket()) {
            return RejectReason.NULL_VAL;
        }
        if (!buy) {
            return checkBracketOfSale(book, entry, price, options);
        }
        return isBracketOfBuyValid(book, entry, options) ? RejectReason.NULL_VAL : RejectReason.INVALID_BRACKET;
    }

    /** Returns whether the collateral of a short sale at a price pays for the exit order of its bracket. */
    public static boolean paysForExit(long salePrice, OrderOptions options) {
        return options.highestExitPrice() - salePrice <= Money.fee(salePrice, MAX_COVER_PERCENT * 100);
    }

    private static RejectReason checkOco(
            OrderBook book, boolean buy, long price, long stopPrice, OrderOptions options) {
        long last = book.lastPrice() == OrderBook.NO_PRICE ? price : book.lastPrice();
        if (stopPrice < 1 || (buy ? stopPrice <= Math.max(price, last) : stopPrice >= Math.min(price, last))) {
            return RejectReason.INVALID_OCO;
        }
        long limit = options.ocoLimitAt(stopPrice);
        boolean valid =
                options.ocoLimitPrice() == 0 ? !buy : limit > 0 && !isOutsideCollar(book, buy, limit, stopPrice);
        return valid ? RejectReason.NULL_VAL : RejectReason.INVALID_STOP_LIMIT_PRICE;
    }

    /** @param entry expected price of the buy, or {@link OrderBook#NO_PRICE} */
    private static boolean isBracketOfBuyValid(OrderBook book, long entry, OrderOptions options) {
        long profit = options.takeProfitPrice() == 0 ? Long.MAX_VALUE : options.takeProfitPrice();
        long loss = options.stopLossPrice();
        long limit = options.stopLossLimitPrice();
        boolean ordered = entry == OrderBook.NO_PRICE ? loss < profit : loss < entry && entry < profit;
        return ordered
                && loss >= 0
                && (limit == 0 || (limit > 0 && loss > 0 && !isOutsideCollar(book, false, limit, loss)));
    }

    /**
     * The stop loss of a short sale buys, and so needs a limit like any stop that buys.
     *
     * @param entry expected price of the sale, or {@link OrderBook#NO_PRICE}
     * @param price limit of the sale, or 0
     */
    private static RejectReason checkBracketOfSale(OrderBook book, long entry, long price, OrderOptions options) {
        long profit = options.takeProfitPrice();
        long loss = options.stopLossPrice() == 0 ? Long.MAX_VALUE : options.stopLossPrice();
        long limit = options.stopLossLimitPrice();
        boolean ordered = entry == OrderBook.NO_PRICE ? profit < loss : profit < entry && entry < loss;
        boolean valid = ordered
                && profit >= 0
                && (options.stopLossPrice() == 0 ? limit == 0 : limit > 0 && loss > 0)
                && (price == 0 || paysForExit(price, options));
        if (!valid) {
            return RejectReason.INVALID_BRACKET;
        }
        return isOutsideCollar(book, true, limit, loss) ? RejectReason.INVALID_STOP_LIMIT_PRICE : RejectReason.NULL_VAL;
    }
}
