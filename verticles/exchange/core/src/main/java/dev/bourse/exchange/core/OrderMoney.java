package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.risk.Exposures;

/**
 * Moves money and shares for open orders: holds, pays, receives and releases exact amounts. The caller must check that
 * the amount to hold is available. Not thread-safe.
 *
 * <p>For a buy with a limit, the held amount is the value of its open quantity at its limit, plus the higher of its two
 * fees. This fee includes the remainder of the previous fees. For a market or budget buy, the held amount is fixed when
 * the order is accepted, and the rest is released when it ends. For a sell, the held amount is its open quantity.
 */
final class OrderMoney {
    private final Balances balances;
    private final Exposures exposures;
    private final OrderRecords orders;
    private final ContingentOrders contingent;

    OrderMoney(CoreState state) {
        balances = state.balances;
        exposures = state.exposures;
        orders = state.orders;
        contingent = state.contingent;
    }

    /** Returns the amount to hold for lots at a limit, or {@link Money#OVERFLOW}. */
    static long required(CoreInstrument instrument, boolean buy, long price, long lots, int feeBps, long feeRest) {
        return buy ? Money.withFee(instrument.value(price, lots), feeBps, feeRest) : instrument.baseUnits(lots);
    }

    /** Returns the amount that an open order must hold for lots at a limit. */
    long needed(CoreInstrument instrument, int order, long price, long lots) {
        return required(
                instrument,
                orders.isBuy(order),
                highestPrice(order, price),
                lots,
                highestBps(order),
                orders.feeRest(order));
    }

    /** Holds an amount for a new order, and counts its lots as open. */
    void open(int order, long held, long lots) {
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        orders.setHeld(order, held);
        balances.hold(heldBalance(exposure, buy), held);
        exposures.addOpen(exposure, buy, lots);
    }

    /** Changes the held amount for another limit and quantity. */
    void change(CoreInstrument instrument, int order, long price, long lotsBefore, long lots) {
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        long held = needed(instrument, order, price, lots);
        balances.hold(heldBalance(exposure, buy), held - orders.held(order));
        orders.setHeld(order, held);
        orders.setPrice(order, price);
        exposures.addOpen(exposure, buy, lots - lotsBefore);
    }

    /** Pays for bought lots and their fee from the held amount, and adds the lots to the account. */
    void buy(CoreInstrument instrument, int order, long lots, long baseUnits, long cost, long remaining) {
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
    void sell(int order, long lots, long baseUnits, long proceeds) {
        int exposure = orders.exposure(order);
        assert baseUnits <= orders.held(order) && proceeds >= 0 : "a sell delivers what it holds, and costs nothing";
        balances.payHeld(exposures.baseBalance(exposure), baseUnits);
        orders.setHeld(order, orders.held(order) - baseUnits);
        balances.receive(exposures.quoteBalance(exposure), proceeds);
        exposures.trade(exposure, false, lots);
    }

    /** Releases the held amount of an order that ends with this number of open lots. */
    void release(int order, long lots) {
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        balances.release(heldBalance(exposure, buy), orders.held(order));
        orders.setHeld(order, 0);
        exposures.addOpen(exposure, buy, -lots);
    }

    /** The legs of a one-cancels-other order share the amount that the more expensive one needs. */
    private long highestPrice(int order, long price) {
        return orders.hasOptions(order)
                ? Math.max(price, contingent.get(order).options.ocoLimitPrice())
                : price;
    }

    private int highestBps(int order) {
        return Math.max(orders.makerBps(order), orders.takerBps(order));
    }

    private int heldBalance(int exposure, boolean buy) {
        return buy ? exposures.quoteBalance(exposure) : exposures.baseBalance(exposure);
    }
}
