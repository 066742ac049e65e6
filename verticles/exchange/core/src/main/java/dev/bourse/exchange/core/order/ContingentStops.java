package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.table.Backlog;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.DueQueue;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PriceTriggers;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.TickTable;

/**
 * Handles the stops that a book cannot handle itself. Once the budget is spent, the remaining ones wait in the
 * {@link Backlog}. Not thread-safe.
 *
 * <ul>
 *   <li>A <em>one-cancels-other</em> order is one order with one held amount. It rests as a limit order, and becomes
 *       its stop leg at the stop price. Its legs can therefore never trade more than its quantity together.
 *   <li>A <em>trailing stop</em> is a stop order of the book, which is replaced after each new best price.
 * </ul>
 */
public final class ContingentStops {
    private final OrderStore store;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Settlement settlement;

    private final OrderTerms terms = new OrderTerms();

    public ContingentStops(OrderStore store, OrderRecords orders, ContingentOrders contingent, Settlement settlement) {
        this.store = store;
        this.orders = orders;
        this.contingent = contingent;
        this.settlement = settlement;
    }

    /** Triggers the stop legs whose price the latest trades have reached. */
    void triggerStopLegs(CoreInstrument instrument) {
        PriceTriggers triggers = instrument.triggers();
        long low = triggers.low;
        long high = triggers.high;
        triggers.clearTrades();
        while (isDue(instrument.book, triggers.rising, high)) {
            switchLegs(instrument, triggers.rising.first());
        }
        while (isDue(instrument.book, triggers.falling, -low)) {
            switchLegs(instrument, triggers.falling.first());
        }
    }

    /** Moves the trailing stops after trades between two prices. */
    void moveTrailingStops(CoreInstrument instrument, long low, long high) {
        PriceTriggers triggers = instrument.triggers();
        while (isDue(instrument.book, triggers.trailingSells, high)) {
            trail(instrument, triggers.trailingSells.first(), high);
        }
        while (isDue(instrument.book, triggers.trailingBuys, -low)) {
            trail(instrument, triggers.trailingBuys.first(), low);
        }
    }

    private static boolean isDue(OrderBook book, DueQueue<ContingentOrder> queue, long key) {
        return queue.firstKey() <= key
                && book.phase() == Phase.CONTINUOUS
                && !book.budget().isSpent();
    }

    /** Switches an order to its stop leg. For a suspended exit, this waits until {@link Exits} has made room for it. */
    void switchLegs(CoreInstrument instrument, ContingentOrder order) {
        if (order.suspended) {
            instrument.triggers().queueOf(order).remove(order);
            return;
        }
        instrument.book.budget().spend(1);
        instrument.book.find(order.id, terms);
        long stopPrice = order.options.ocoStopPrice();
        long limit = order.options.ocoLimitPrice();
        contingent.triggered(instrument, orders.find(order.id));
        settlement.incoming().changeByCore(terms, 0, 0);
        instrument.book.automatic().trigger(order.id, stopPrice, limit);
    }

    /** Moves the stop price and the limit. The limit of a buy only falls, so it never needs more money. */
    private void trail(CoreInstrument instrument, ContingentOrder order, long bestPrice) {
        instrument.book.budget().spend(1);
        store.step();
        instrument.book.find(order.id, terms);
        instrument.triggers().awaitBetter(order, bestPrice);
        TickTable grid = instrument.book.grid();
        long stopPrice = order.options.trailingStop(order.buy, bestPrice, grid);
        if (order.buy ? stopPrice >= terms.stopPrice : stopPrice <= terms.stopPrice) {
            return;
        }
        long shifted = Math.max(grid.lowest(), terms.price + (stopPrice - terms.stopPrice));
        long moved = terms.type == OrderType.STOP ? 0 : order.buy ? grid.ceil(shifted) : grid.floor(shifted);
        long limit = instrument.value(moved, terms.remaining) == Money.OVERFLOW ? terms.price : moved;
        settlement.incoming().changeByCore(terms, 0, stopPrice);
        instrument.book.automatic().moveStop(order.id, stopPrice, limit);
    }
}
