package dev.bourse.exchange.core.table;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntCounterMap;

/**
 * The one-cancels-other orders, trailing stops and suspended exits of an instrument, by the price that each waits for.
 * Not thread-safe.
 */
public final class PriceTriggers {
    /** Stop legs that wait for a trade at their key or above. */
    public final DueQueue<ContingentOrder> rising = new DueQueue<>();
    /** Stop legs that wait for a trade at their negated key or below. */
    public final DueQueue<ContingentOrder> falling = new DueQueue<>();
    /** Trailing stop sells, which wait for a higher price. Keys are as in {@link #rising}. */
    public final DueQueue<ContingentOrder> trailingSells = new DueQueue<>();

    /** Trailing stop buys, which wait for a lower price. Keys are as in {@link #falling}. */
    public final DueQueue<ContingentOrder> trailingBuys = new DueQueue<>();

    /** The ids of the orders that a higher price activates. Keys are as in {@link #rising}. */
    public final DueQueue<DueQueue.Entry> activatedAbove = new DueQueue<>();

    /** The ids of the orders that a lower price activates. Keys are as in {@link #falling}. */
    public final DueQueue<DueQueue.Entry> activatedBelow = new DueQueue<>();

    /** By side: positions that wait for the stop price of a suspended exit, with keys like those of stop legs. */
    public final List<DueQueue<PositionExits.Watch>> suspendedStops = List.of(new DueQueue<>(), new DueQueue<>());

    /** By side: positions that wait for a trade beyond the limit of a suspended exit. */
    public final List<DueQueue<PositionExits.Watch>> suspendedLimits = List.of(new DueQueue<>(), new DueQueue<>());

    /** The exits that still have to be adjusted to a change. Always empty between two commands. */
    public final ArrayDeque<PositionExits> changedExits = new ArrayDeque<>();

    /**
     * The exits deferred for lack of budget: first those that exceed their position, then the others by command number.
     */
    public final DueQueue<PositionExits.Watch> deferredExits = new DueQueue<>();

    /** Number of trailing stops by account. */
    public final Int2IntCounterMap trailingStops = new Int2IntCounterMap(0);

    /** Number of the instrument's open orders with options. */
    int orders;
    /** Number of the short sales with a bracket among them. */
    int shortBrackets;
    /**
     * Price range of the trades that stop legs and trailing stops have not seen yet. Always empty between two commands.
     */
    public long low = Long.MAX_VALUE;

    public long high = Long.MIN_VALUE;

    /**
     * Price range of the trades that suspended limit orders have not seen yet. A repeated last trade does not count.
     */
    public long executedLow = Long.MAX_VALUE;

    public long executedHigh = Long.MIN_VALUE;

    /** Returns how many places a side of the book keeps free for the exit orders of brackets. */
    public int reservedForExits(Side side) {
        return side == Side.SELL ? orders : shortBrackets;
    }

    /** Adds the price of a trade to both ranges. */
    public void executed(long price) {
        executedLow = Math.min(executedLow, price);
        executedHigh = Math.max(executedHigh, price);
        traded(price);
    }

    /** Resets the price range of trades that suspended limit orders have not seen yet. */
    public void clearExecutions() {
        executedLow = Long.MAX_VALUE;
        executedHigh = Long.MIN_VALUE;
    }

    private void traded(long price) {
        low = Math.min(low, price);
        high = Math.max(high, price);
    }

    /** Lets orders that are new, or that could not react in the previous phase, start from the last trade. */
    public void repeatLastTrade(OrderBook book) {
        if (book.lastPrice() != OrderBook.NO_PRICE) {
            traded(book.lastPrice());
        }
    }

    public boolean hasTrades() {
        return low <= high;
    }

    /** Resets the price range of trades that stop legs and trailing stops have not seen yet. */
    public void clearTrades() {
        low = Long.MAX_VALUE;
        high = Long.MIN_VALUE;
    }

    /** Lets a one-cancels-other order wait for its stop price. */
    void awaitStop(ContingentOrder order) {
        long stopPrice = order.options.ocoStopPrice();
        queueOf(order).put(order, order.buy ? stopPrice : -stopPrice);
    }

    /** Lets an order wait for its activation price, if it has one. */
    void awaitActivation(ContingentOrder order) {
        if (order.awaitsActivation()) {
            long price = order.options.activationPrice();
            order.activation.id = order.id;
            activationsOf(order).put(order.activation, order.options.activatesUpwards(order.buy) ? price : -price);
        }
    }

    DueQueue<DueQueue.Entry> activationsOf(ContingentOrder order) {
        return order.options.activatesUpwards(order.buy) ? activatedAbove : activatedBelow;
    }

    /** Lets a trailing stop wait for a better price than this one, or with {@link OrderBook#NO_PRICE} for any. */
    public void awaitBetter(ContingentOrder order, long price) {
        queueOf(order).put(order, price == OrderBook.NO_PRICE ? Long.MIN_VALUE : (order.buy ? -price : price) + 1);
    }

    /** Returns the trailing stops, buys first and then by id. Allocates. */
    public List<ContingentOrder> trailing() {
        return Stream.concat(trailingBuys.byId().stream(), trailingSells.byId().stream())
                .toList();
    }

    /** Returns the queue in which a one-cancels-other order or a trailing stop waits. */
    public DueQueue<ContingentOrder> queueOf(ContingentOrder order) {
        if (order.options.isOco()) {
            return order.buy ? rising : falling;
        }
        return order.buy ? trailingBuys : trailingSells;
    }
}
