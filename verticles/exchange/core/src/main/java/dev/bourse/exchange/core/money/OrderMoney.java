package dev.bourse.exchange.core.money;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.Int2IntHashMap;

/**
 * Moves money and shares for open orders: holds, pays, receives and releases exact amounts. The caller must check that
 * the amount to hold is available. Not thread-safe.
 *
 * <p>For a buy with a limit, the held amount is the value of its open quantity at its limit, plus the higher of its two
 * fees. This fee includes the remainder of the previous fees, and is at least the unpaid minimum. For a market or
 * budget buy, the held amount is fixed when the order is accepted, and the rest is released when it ends. For a sell,
 * the held amount is its open quantity. A suspended exit holds nothing. An exit that buys holds nothing for a stop
 * price either, and gets its money when that is reached.
 *
 * <p>If a tick is worth a fraction of a unit, a buy order pays the exact value of all its fills, rounded up once. So
 * its held amount covers any sequence of fills, and no buyer gains by buying single lots.
 */
public final class OrderMoney {
    private final Balances balances;
    private final Exposures exposures;
    private final OrderStore store;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Fees fees;

    /** By buy order: what it has paid beyond the exact value of its fills, in quote units times the tick divisor. */
    private final Int2IntHashMap prepaid = new Int2IntHashMap(0);

    public OrderMoney(CoreTables tables, Fees fees) {
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.store = tables.store;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.fees = fees;
    }

    /** Returns the amount that an open order must hold for lots at its highest limit, or {@link Money#OVERFLOW}. */
    public long required(CoreInstrument instrument, int order, long price, long lots) {
        if (holdsNothing(order)) {
            return 0;
        }
        return orders.isBuy(order)
                ? fees.cost(instrument, order, openValue(instrument, order, price, lots), lots)
                : instrument.baseUnits(lots);
    }

    /** Returns whether an order is an exit that is suspended, or that buys and waits for its stop price. */
    public boolean holdsNothing(int order) {
        return contingent.isExit(order)
                && (contingent.isSuspended(order) || (orders.isBuy(order) && store.awaitsStop(order)));
    }

    /** Lets a buy without a limit hold what its open lots cost at a price. */
    public void fund(CoreInstrument instrument, int order, long price, long lots) {
        long held = required(instrument, order, price, lots);
        balances.hold(exposures.quoteBalance(orders.exposure(order)), held - orders.held(order));
        orders.setHeld(order, held);
    }

    /** Returns what a buy order still has to pay for lots at a price, without fee, or {@link Money#OVERFLOW}. */
    private long openValue(CoreInstrument instrument, int order, long price, long lots) {
        long exact = instrument.exactValue(price, lots);
        return instrument.tickDivisor == 1 || exact < 0
                ? exact
                : Math.ceilDiv(exact - prepaid.get(order), instrument.tickDivisor);
    }

    /** Returns the value of a fill for both of its sides, and notes what the buy order has prepaid with it. */
    public long valueOfFill(CoreInstrument instrument, int buy, long price, long lots) {
        long exact = price * lots * instrument.tickQuoteUnits;
        if (instrument.tickDivisor == 1) {
            return exact;
        }
        long value = openValue(instrument, buy, price, lots);
        assert value * instrument.tickDivisor + prepaid.get(buy) >= exact
                : "a buy never pays less than its fills are worth";
        setPrepaid(buy, prepaid.get(buy) + value * instrument.tickDivisor - exact);
        return value;
    }

    /** Converts an order's limit and its prepaid amount to ticks that are finer by a factor. */
    public void refine(int order, int factor) {
        orders.setPrice(order, orders.price(order) * factor);
        setPrepaid(order, (long) prepaid.get(order) * factor);
    }

    /** Forgets an order that has ended. */
    public void ended(int order) {
        if (!prepaid.isEmpty()) {
            prepaid.remove(order);
        }
    }

    /** Saves or loads what buy orders have prepaid. */
    public void transfer(Snapshot snapshot) {
        Map<Integer, Integer> sorted = snapshot.isLoading() ? new TreeMap<>() : new TreeMap<>(prepaid);
        snapshot.values("prepaid fractions", sorted, int.class, int.class);
        if (snapshot.isLoading()) {
            prepaid.clear();
            prepaid.putAll(sorted);
        }
    }

    private void setPrepaid(int order, long fraction) {
        if (fraction == 0) {
            prepaid.remove(order);
        } else {
            prepaid.put(order, (int) fraction);
        }
    }

    /** Returns the amount that an open order must hold for lots at a limit. */
    public long needed(CoreInstrument instrument, int order, long price, long lots) {
        return required(instrument, order, highestPrice(order, price), lots);
    }

    /** Returns the highest price, up to a limit, that a buy can pay for lots from what it holds, or 0. */
    public long affordable(CoreInstrument instrument, int order, long lots, long limit) {
        return affordable(instrument, order, lots, limit, orders.held(order));
    }

    /** Returns the highest price, up to a limit, that a buy can pay for lots from an amount, or 0. */
    public long affordable(CoreInstrument instrument, int order, long lots, long limit, long amount) {
        long paid = 0;
        long highest = limit;
        for (long price = limit; paid < highest; price = highest - (highest - paid) / 2) {
            long needed = needed(instrument, order, price, lots);
            if (needed >= 0 && needed <= amount) {
                paid = price;
            } else {
                highest = price - 1;
            }
        }
        return paid;
    }

    /** Returns the highest allowed price that a market buy can pay for its open lots, or 0. */
    public long highestPriceAtMarket(CoreInstrument instrument, int order, long lots) {
        return Math.max(0, instrument.book.grid().floor(affordable(instrument, order, lots, Money.MAX)));
    }

    /**
     * Returns the price at which a market buy's held amount is calculated after a change: the price for a new order if
     * it grows, and otherwise the same as before.
     */
    public long priceAtMarket(CoreInstrument instrument, int order, long lotsBefore, long lots) {
        long ofNew = lots > lotsBefore ? instrument.auctionPrice(true) : 0;
        return ofNew != 0 ? ofNew : affordable(instrument, order, lotsBefore, Money.MAX);
    }

    private long neededAtMarket(CoreInstrument instrument, int order, long lotsBefore, long lots) {
        return lots == lotsBefore
                ? orders.held(order)
                : needed(instrument, order, priceAtMarket(instrument, order, lotsBefore, lots), lots);
    }

    /** Holds an amount for a new order, and counts its lots as open. */
    public void open(int order, long held, long lots) {
        assert held >= 0 && lots > 0 && orders.held(order) == 0 : "a new order has a quantity, and holds nothing yet";
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        orders.setHeld(order, held);
        balances.hold(heldBalance(exposure, buy), held);
        exposures.addOpen(exposure, buy, lots);
    }

    /** Changes the held amount for another limit and quantity. */
    public void change(CoreInstrument instrument, int order, long price, long lotsBefore, long lots) {
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        long held = buy && price == 0 && !holdsNothing(order)
                ? neededAtMarket(instrument, order, lotsBefore, lots)
                : needed(instrument, order, price, lots);
        assert held >= 0 : "what a changed order must hold does not overflow";
        balances.hold(heldBalance(exposure, buy), held - orders.held(order));
        orders.setHeld(order, held);
        orders.setPrice(order, price);
        exposures.addOpen(exposure, buy, lots - lotsBefore);
    }

    /** Like {@link #change}, for a corporate action. A buy without a limit keeps the amount that it has. */
    public void adjust(CoreInstrument instrument, int order, long price, long lotsBefore, long lots) {
        fees.split(order, lotsBefore, lots);
        if (price == 0 && orders.isBuy(order)) {
            exposures.addOpen(orders.exposure(order), true, lots - lotsBefore);
        } else {
            change(instrument, order, price, lotsBefore, lots);
        }
    }

    /** Pays for bought lots and their fee from the held amount, and adds the lots to the account. */
    public void buy(CoreInstrument instrument, int order, long lots, long baseUnits, long cost, long remaining) {
        int exposure = orders.exposure(order);
        int quote = exposures.quoteBalance(exposure);
        long held = orders.held(order);
        long price = orders.price(order);
        long heldAfter = remaining == 0 ? 0 : price == 0 ? held - cost : needed(instrument, order, price, remaining);
        assert heldAfter >= 0 && cost <= held : "a buy pays from what it holds";
        balances.payHeld(quote, cost);
        balances.release(quote, held - heldAfter - cost);
        orders.setHeld(order, heldAfter);
        balances.receive(exposures.baseBalance(exposure), baseUnits);
        exposures.trade(exposure, true, lots);
    }

    /** Delivers sold lots from the held amount, and adds the proceeds to the account. The fee is already deducted. */
    public void sell(int order, long lots, long baseUnits, long proceeds) {
        int exposure = orders.exposure(order);
        assert baseUnits <= orders.held(order) && proceeds >= 0 : "a sell delivers what it holds, and costs nothing";
        balances.payHeld(exposures.baseBalance(exposure), baseUnits);
        orders.setHeld(order, orders.held(order) - baseUnits);
        balances.receive(exposures.quoteBalance(exposure), proceeds);
        exposures.trade(exposure, false, lots);
    }

    /** Releases the held amount of an order that ends with this number of open lots. */
    public void release(int order, long lots) {
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        balances.release(heldBalance(exposure, buy), orders.held(order));
        orders.setHeld(order, 0);
        exposures.addOpen(exposure, buy, -lots);
    }

    /**
     * The legs of a one-cancels-other order share the amount that the more expensive one needs, unless it is an exit.
     */
    private long highestPrice(int order, long price) {
        return orders.hasOptions(order) && !contingent.isExit(order)
                ? Math.max(price, contingent.get(order).options.ocoLimitPrice())
                : price;
    }

    private int heldBalance(int exposure, boolean buy) {
        return buy ? exposures.quoteBalance(exposure) : exposures.baseBalance(exposure);
    }
}
