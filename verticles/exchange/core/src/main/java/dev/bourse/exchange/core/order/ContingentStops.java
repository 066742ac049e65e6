package dev.bourse.exchange.core.order;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.table.Backlog;
import dev.bourse.exchange.core.table.ContingentOrder;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.DueQueue;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.core.table.PriceTriggers;
import dev.bourse.exchange.core.table.Trail;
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
 *   <li>A stop order with an <em>activation price</em> is suspended in the book until a trade reaches that price.
 * </ul>
 */
public final class ContingentStops {
    private final Balances balances;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final OrderMoney money;
    private final Settlement settlement;

    private final OrderTerms terms = new OrderTerms();

    public ContingentStops(CoreTables tables, OrderMoney money, Settlement settlement) {
        this.balances = tables.balances;
        this.store = tables.store;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.money = money;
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

    /** Activates the orders that trades between two prices have reached. No new trail sees these trades. */
    void activate(CoreInstrument instrument, long low, long high) {
        PriceTriggers triggers = instrument.triggers();
        while (isDue(instrument.book, triggers.activatedAbove, high)) {
            activate(instrument, orders.find(triggers.activatedAbove.first().id));
        }
        while (isDue(instrument.book, triggers.activatedBelow, -low)) {
            activate(instrument, orders.find(triggers.activatedBelow.first().id));
        }
    }

    /** A trailing stop begins at the last price, and keeps its limit. Any other order triggers. */
    private void activate(CoreInstrument instrument, int number) {
        ContingentOrder order = contingent.get(number);
        OrderBook book = instrument.book;
        book.budget().spend(1);
        book.find(order.id, terms);
        if (order.options.isTrailing()) {
            long stopPrice = stopAt(instrument, order, book.lastPrice());
            contingent.beginTrail(instrument, order);
            settlement.incoming().changeByCore(terms, 0, stopPrice);
            book.automatic().resumeStop(order.id, stopPrice);
        } else {
            long stopPrice = order.options.activationPrice();
            contingent.triggered(instrument, number);
            settlement.incoming().changeByCore(terms, 0, stopPrice);
            book.automatic().trigger(order.id, stopPrice, terms.price);
        }
    }

    private static boolean isDue(OrderBook book, DueQueue<?> queue, long key) {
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
        order.trail.add(bestPrice, settlement.lastMatch());
        long stopPrice = order.options.trailingStop(order.buy, bestPrice, instrument.book.grid());
        if (order.buy ? stopPrice >= terms.stopPrice : stopPrice <= terms.stopPrice) {
            return;
        }
        order.trail.startStop = startStop(order.trail);
        settlement.incoming().changeByCore(terms, 0, stopPrice);
        instrument.book.automatic().moveStop(order.id, stopPrice, limitAt(instrument, order, stopPrice));
    }

    /**
     * Moves the trailing stops to where they would be if an amended trade had been right. It takes one pass over them,
     * outside the budget, and only operators can cause it.
     *
     * @param price the new price, or 0 if the trade is cancelled
     */
    public void restateTrailingStops(CoreInstrument instrument, long match, long oldPrice, long price) {
        if (!instrument.hasTriggers() || price == oldPrice) {
            return;
        }
        for (ContingentOrder order : instrument.triggers().trailing()) {
            store.step();
            long oldStart = order.trail.startPrice;
            boolean depended = order.trail.forget(instrument.trades, match, oldPrice, price);
            if (order.trail.offer(price, match, order.buy) || depended) {
                restate(instrument, order, oldStart);
            }
        }
    }

    private void restate(CoreInstrument instrument, ContingentOrder order, long oldStart) {
        Trail trail = order.trail;
        settlement.book(instrument).find(order.id, terms);
        trail.startStop = startStop(trail);
        if (oldStart != OrderBook.NO_PRICE && trail.startStop == stopAt(instrument, order, oldStart)) {
            // The first stop price came from the last price, and not from the owner.
            trail.startStop = stopAt(instrument, order, trail.startPrice);
        }
        trail.offerLatest(instrument.trades, order.buy);
        long best = trail.best(order.buy);
        instrument.triggers().awaitBetter(order, best);
        long trailing = best == trail.startPrice ? trail.startStop : stopAt(instrument, order, best);
        long stopPrice = order.buy ? Math.min(trail.startStop, trailing) : Math.max(trail.startStop, trailing);
        if (stopPrice != terms.stopPrice) {
            long limit = limitAt(instrument, order, stopPrice);
            long paid = order.buy && limit > terms.price ? affordable(instrument, order, limit) : limit;
            settlement.incoming().changeByCore(terms, 0, stopPrice);
            instrument.book.automatic().restateStop(order.id, stopPrice, paid);
        }
    }

    /** A buy has released money as its limit fell, which the account may have spent since. */
    private long affordable(CoreInstrument instrument, ContingentOrder buy, long limit) {
        int order = orders.find(buy.id);
        long available = balances.available(balances.find(orders.account(order), instrument.quoteAssetId));
        long amount = orders.held(order) + Math.max(0, available);
        long highest = money.affordable(instrument, order, terms.remaining, limit, amount);
        return Math.max(terms.price, instrument.book.grid().floor(highest));
    }

    private long startStop(Trail trail) {
        return trail.startStop == 0 ? terms.stopPrice : trail.startStop;
    }

    private static long stopAt(CoreInstrument instrument, ContingentOrder order, long price) {
        TickTable grid = instrument.book.grid();
        return Math.max(grid.lowest(), order.options.trailingStop(order.buy, price, grid));
    }

    /** Returns the limit of the order in {@link #terms} after it has moved with the stop price, or 0 for none. */
    private long limitAt(CoreInstrument instrument, ContingentOrder order, long stopPrice) {
        if (order.options.hasFixedLimit()) {
            return terms.price;
        }
        TickTable grid = instrument.book.grid();
        long shifted = Math.max(grid.lowest(), terms.price + (stopPrice - terms.stopPrice));
        long moved = terms.type == OrderType.STOP ? 0 : order.buy ? grid.ceil(shifted) : grid.floor(shifted);
        return instrument.value(moved, terms.remaining) == Money.OVERFLOW ? terms.price : moved;
    }
}
