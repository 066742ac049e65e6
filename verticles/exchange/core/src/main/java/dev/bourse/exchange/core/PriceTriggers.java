package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import java.util.ArrayDeque;
import java.util.List;
import org.agrona.collections.Int2IntCounterMap;

/**
 * The one-cancels-other orders, trailing stops and suspended exits of an instrument, by the price that each waits for.
 * Not thread-safe.
 */
final class PriceTriggers {
    /** Stop legs that wait for a trade at their key or above. */
    final DueQueue<ContingentOrder> rising = new DueQueue<>();
    /** Stop legs that wait for a trade at their negated key or below. */
    final DueQueue<ContingentOrder> falling = new DueQueue<>();
    /** Trailing stops that wait like {@link #rising}. */
    final DueQueue<ContingentOrder> trailingSells = new DueQueue<>();

    /** Trailing stops that wait like {@link #falling}. */
    final DueQueue<ContingentOrder> trailingBuys = new DueQueue<>();

    /** By side: positions that wait for the stop price of a suspended exit, with keys like those of stop legs. */
    final List<DueQueue<PositionExits.Watch>> suspendedStops = List.of(new DueQueue<>(), new DueQueue<>());

    /** By side: positions that wait for a trade beyond the limit of a suspended exit. */
    final List<DueQueue<PositionExits.Watch>> suspendedLimits = List.of(new DueQueue<>(), new DueQueue<>());

    /** The exits that have yet to follow a change. Always empty between two commands. */
    final ArrayDeque<PositionExits> changedExits = new ArrayDeque<>();

    /** The exits that a budget had no room for: first those that exceed their position, then by the command. */
    final DueQueue<PositionExits.Watch> deferredExits = new DueQueue<>();

    /** Number of trailing stops by account. */
    final Int2IntCounterMap trailingStops = new Int2IntCounterMap(0);

    /** Number of the instrument's open orders with options. */
    int orders;
    /** Number of the short sales with a bracket among them. */
    int shortBrackets;
    /** Range of the trades that the orders have not followed yet. Always empty between two commands. */
    long low = Long.MAX_VALUE;

    long high = Long.MIN_VALUE;

    /** Range of the trades that suspended limits have not seen yet, without a repeated last trade. */
    long executedLow = Long.MAX_VALUE;

    long executedHigh = Long.MIN_VALUE;

    /** Returns how many places a side of the book keeps free for the exit orders of brackets. */
    int reservedForExits(Side side) {
        return side == Side.SELL ? orders : shortBrackets;
    }

    void executed(long price) {
        executedLow = Math.min(executedLow, price);
        executedHigh = Math.max(executedHigh, price);
        traded(price);
    }

    void clearExecutions() {
        executedLow = Long.MAX_VALUE;
        executedHigh = Long.MIN_VALUE;
    }

    private void traded(long price) {
        low = Math.min(low, price);
        high = Math.max(high, price);
    }

    /** Lets orders that are new, or that could not react in the previous phase, start from the last trade. */
    void repeatLastTrade(OrderBook book) {
        if (book.lastPrice() != OrderBook.NO_PRICE) {
            traded(book.lastPrice());
        }
    }

    boolean hasTrades() {
        return low <= high;
    }

    void clearTrades() {
        low = Long.MAX_VALUE;
        high = Long.MIN_VALUE;
    }

    /** Lets a one-cancels-other order wait for its stop price. */
    void awaitStop(ContingentOrder order) {
        long stopPrice = order.options.ocoStopPrice();
        queueOf(order).put(order, order.buy ? stopPrice : -stopPrice);
    }

    /** Lets a trailing stop wait for a better price than this one, or with {@link OrderBook#NO_PRICE} for any. */
    void awaitBetter(ContingentOrder order, long price) {
        queueOf(order).put(order, price == OrderBook.NO_PRICE ? Long.MIN_VALUE : (order.buy ? -price : price) + 1);
    }

    DueQueue<ContingentOrder> queueOf(ContingentOrder order) {
        if (order.options.isOco()) {
            return order.buy ? rising : falling;
        }
        return order.buy ? trailingBuys : trailingSells;
    }
}
