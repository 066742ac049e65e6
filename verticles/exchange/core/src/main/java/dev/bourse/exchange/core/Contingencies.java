package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;

/**
 * Lets contingent orders follow the trades of a command, after the book has finished and triggered its own stop orders.
 * Stop legs and trails that the budget has no room for wait in the {@link Backlog}. A bracket places its exit order at
 * once, since there is at most one for each trade. Not thread-safe.
 *
 * <ul>
 *   <li>A <em>one-cancels-other</em> order is one order with one held amount. It rests as a limit order, and becomes
 *       its stop leg at the stop price. Its legs can therefore never trade more than its quantity together.
 *   <li>A <em>trailing stop</em> is a stop order of the book, which is replaced after each new best price.
 *   <li>A <em>bracket</em> order is a buy or a short sale. What it has traded goes into an exit order, before any other
 *       command can use the shares or the proceeds. What only closes a position needs no exit. {@link Exits} lets the
 *       exit follow the position.
 * </ul>
 */
final class Contingencies {
    private final CoreState state;
    private final OrderTerms terms = new OrderTerms();
    private final OrderIntent exit = new OrderIntent();
    private final ClientId noClientId = new ClientId();
    private final OrderRequest request = new OrderRequest();

    Contingencies(CoreState state) {
        this.state = state;
        exit.hasOptions = true;
        exit.selfTradePrevention = SelfTradePrevention.CANCEL_RESTING;
    }

    /** Call it after each call of a book that can cause trades. */
    void follow(CoreInstrument instrument) {
        if (instrument.hasTriggers()) {
            followAll(instrument);
        }
        state.exits.followed(instrument);
        if (instrument.book.budget().isSpent()) {
            state.backlog.add(instrument);
        }
    }

    private void followAll(CoreInstrument instrument) {
        PriceTriggers triggers = instrument.triggers();
        long low = Long.MAX_VALUE;
        long high = Long.MIN_VALUE;
        while (true) {
            ContingentOrder bracket = state.contingent.firstUnprotected();
            if (triggers.hasTrades()) {
                // Stop legs come first, so that a new exit order never reacts to a trade before the last one.
                low = Math.min(low, triggers.low);
                high = Math.max(high, triggers.high);
                triggerStopLegs(instrument);
            } else if (bracket != null) {
                protect(instrument, bracket);
            } else if (!state.exits.followNext(instrument, low, high)) {
                if (low > high) {
                    return;
                }
                // Trailing stops come last, so that a cascade moves each of them once.
                moveTrailingStops(instrument, low, high);
                low = Long.MAX_VALUE;
                high = Long.MIN_VALUE;
            }
        }
    }

    private void triggerStopLegs(CoreInstrument instrument) {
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

    private void moveTrailingStops(CoreInstrument instrument, long low, long high) {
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

    /** Lets the stop leg take over. That of a suspended exit waits until {@link Exits} has made room for it. */
    void switchLegs(CoreInstrument instrument, ContingentOrder order) {
        if (order.suspended) {
            instrument.triggers().queueOf(order).remove(order);
            return;
        }
        instrument.book.budget().spend(1);
        instrument.book.find(order.id, terms);
        long stopPrice = order.options.ocoStopPrice();
        long limit = order.options.ocoLimitPrice();
        state.contingent.triggered(instrument, state.orders.find(order.id));
        announceChange(0, 0);
        instrument.book.automatic().trigger(order.id, stopPrice, limit);
    }

    /** Moves the stop price and the limit. The limit of a buy only falls, so it never needs more money. */
    private void trail(CoreInstrument instrument, ContingentOrder order, long bestPrice) {
        instrument.book.budget().spend(1);
        state.store.step();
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
        announceChange(0, stopPrice);
        instrument.book.automatic().moveStop(order.id, stopPrice, limit);
    }

    private void protect(CoreInstrument instrument, ContingentOrder bracket) {
        int account = state.accounts.find(bracket.accountId);
        long lots = bracket.buy
                ? state.shortPositions.ownedOf(account, instrument, bracket.unprotected)
                : Math.min(bracket.unprotected, state.exits.position(account, instrument, /* buy= */ true));
        long exitId = bracket.exitId;
        if (lots == 0) {
            state.contingent.protectFirst(exitId);
            return;
        }
        int open = state.orders.find(exitId);
        if (open < 0 || !canJoin(instrument, bracket, open, lots)) {
            placeExit(instrument, bracket, account, lots);
            return;
        }
        state.contingent.protectFirst(exitId);
        ContingentOrder joined = state.contingent.get(open);
        if (joined.buy) {
            state.exits.beforeGrowth(joined, lots);
        }
        announceChange(lots, joined.options.isOco() ? joined.options.ocoStopPrice() : terms.stopPrice);
        instrument.book.automatic().increase(exitId, lots);
    }

    /**
     * Reads an open exit into {@link #terms}, and returns whether it can take further lots. The collateral of a short
     * sale only pays for the prices of its bracket, so an exit whose limit was raised takes none.
     */
    private boolean canJoin(CoreInstrument instrument, ContingentOrder bracket, int open, long lots) {
        instrument.book.find(bracket.exitId, terms);
        if (terms.filled + terms.remaining + lots > OrderRequest.MAX_QUANTITY) {
            return false;
        }
        long highest = Math.max(terms.price, state.contingent.get(open).options.ocoLimitPrice());
        return bracket.buy
                || (highest <= bracket.options.highestExitPrice()
                        && state.money.required(instrument, open, highest, terms.remaining + lots) != Money.OVERFLOW);
    }

    /**
     * Risk limits do not apply, because the order only closes what was just opened. An exit that buys holds the
     * proceeds of the sale, and {@link Shorts} takes the rest from the collateral at the end of the command.
     */
    private void placeExit(CoreInstrument instrument, ContingentOrder bracket, int account, long lots) {
        OrderOptions prices = bracket.options;
        boolean rests = prices.takeProfitPrice() != 0;
        exit.accountId = bracket.accountId;
        exit.instrumentId = instrument.id;
        exit.buy = !bracket.buy;
        exit.suspended = exit.buy && state.exits.beginsSuspended(account, instrument, lots);
        exit.quantity = lots;
        exit.price = rests ? prices.takeProfitPrice() : prices.stopLossLimitPrice();
        exit.stopPrice = rests ? 0 : prices.stopLossPrice();
        exit.type = rests ? OrderType.LIMIT : exit.price == 0 ? OrderType.STOP : OrderType.STOP_LIMIT;
        exit.timeInForce = exit.type == OrderType.STOP ? TimeInForce.IOC : TimeInForce.GTC;
        exit.options.set(OrderField.OCO_STOP_PRICE, rests ? prices.stopLossPrice() : 0);
        exit.options.set(OrderField.OCO_LIMIT_PRICE, rests ? prices.stopLossLimitPrice() : 0);
        exit.options.set(OrderField.PARENT_ID, bracket.id);
        exit.options.set(OrderField.SELF_TRADE_SCOPE, prices.get(OrderField.SELF_TRADE_SCOPE));
        noClientId.setAccount(exit.accountId);

        long exitId = state.orders.nextOrderId();
        state.contingent.protectFirst(exitId);
        OrderCommands.fill(request, exitId, exit, instrument);
        request.group = exit.options.spansFirm() ? state.firmIdOf(exit.accountId) : 0;
        request.suspended = exit.suspended;
        long held = exit.buy
                ? state.fees.cost(
                        account, instrument, instrument.value(exit.highestPrice(), lots), /* hasLimit= */ true)
                : instrument.baseUnits(lots);
        state.settlement
                .incoming()
                .place(exit, noClientId, held, account, state.exposures.find(exit.accountId, instrument.holding));
        instrument.book.automatic().place(request);
    }

    /** Describes a change of the order in {@link #terms} to the settlement. */
    private void announceChange(long moreLots, long stopPrice) {
        state.settlement
                .incoming()
                .replace(terms.remaining, terms.filled + terms.remaining + moreLots, stopPrice, /* byCore= */ true);
    }
}
