package dev.bourse.exchange.order;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.TickTable;

/**
 * The options of an order, and what follows from them. {@link OrderField} has their units. An option of 0 is unused.
 */
public interface OrderOptions {
    /** The widest trail of a stop, in basis points. */
    int MAX_TRAILING_BPS = 5_000;

    /** Returns the value of an option. */
    long get(OrderField field);

    default long amount() {
        return get(OrderField.AMOUNT);
    }

    default long ocoStopPrice() {
        return get(OrderField.OCO_STOP_PRICE);
    }

    default long ocoLimitPrice() {
        return get(OrderField.OCO_LIMIT_PRICE);
    }

    default long trailingDistance() {
        return get(OrderField.TRAILING_DISTANCE);
    }

    default long trailingBps() {
        return get(OrderField.TRAILING_BPS);
    }

    default long takeProfitPrice() {
        return get(OrderField.TAKE_PROFIT_PRICE);
    }

    default long stopLossPrice() {
        return get(OrderField.STOP_LOSS_PRICE);
    }

    default long stopLossLimitPrice() {
        return get(OrderField.STOP_LOSS_LIMIT_PRICE);
    }

    default long connectionId() {
        return get(OrderField.CONNECTION_ID);
    }

    default long parentId() {
        return get(OrderField.PARENT_ID);
    }

    default boolean sellsShort() {
        return get(OrderField.SELL_SHORT) != 0;
    }

    default boolean isLiquidation() {
        return get(OrderField.LIQUIDATION) != 0;
    }

    default boolean triggersAtOnce() {
        return get(OrderField.TRIGGER_AT_ONCE) != 0;
    }

    /** Returns whether self-trade prevention spans the accounts of the firm. */
    default boolean spansFirm() {
        return get(OrderField.SELF_TRADE_SCOPE) != 0;
    }

    default boolean reducesOnly() {
        return get(OrderField.REDUCE_ONLY) != 0;
    }

    default boolean closesPosition() {
        return get(OrderField.CLOSE_POSITION) != 0;
    }

    default long activationPrice() {
        return get(OrderField.ACTIVATION_PRICE);
    }

    default boolean isIfTouched() {
        return get(OrderField.IF_TOUCHED) != 0;
    }

    default boolean hasFixedLimit() {
        return get(OrderField.FIXED_LIMIT) != 0;
    }

    /** Returns whether a trade at the activation price or above activates the order, and not one at it or below. */
    default boolean activatesUpwards(boolean buy) {
        return buy != isIfTouched();
    }

    /** Returns whether the order is an exit: a reduce-only order, or the exit order of a bracket. */
    default boolean isExit() {
        return reducesOnly() || parentId() != 0;
    }

    default boolean isOco() {
        return ocoStopPrice() != 0;
    }

    default boolean isTrailing() {
        return (trailingDistance() | trailingBps()) != 0;
    }

    default boolean isBracket() {
        return (takeProfitPrice() | stopLossPrice() | stopLossLimitPrice()) != 0;
    }

    /** Returns the highest limit that the exit order of a bracket can get, or 0. */
    default long highestExitPrice() {
        return Math.max(takeProfitPrice(), stopLossLimitPrice());
    }

    /**
     * Returns the stop price that trails a traded price. Basis points are rounded down, but to at least one tick. The
     * stop price is then rounded to the grid, away from the traded price.
     */
    default long trailingStop(boolean buy, long tradedPrice, TickTable grid) {
        long distance =
                trailingBps() == 0 ? trailingDistance() : Math.max(1, Money.fee(tradedPrice, (int) trailingBps()));
        return buy ? grid.ceil(tradedPrice + distance) : grid.floor(tradedPrice - distance);
    }

    /** Returns the stop leg's limit for another stop price, at the same distance as now, or 0 if it has no limit. */
    default long ocoLimitAt(long stopPrice) {
        return ocoLimitPrice() == 0 ? 0 : ocoLimitPrice() + (stopPrice - ocoStopPrice());
    }
}
