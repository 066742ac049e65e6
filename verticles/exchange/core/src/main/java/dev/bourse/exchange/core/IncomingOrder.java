package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.risk.Exposures;

/**
 * The order or the change that the current command brings into a book. It has passed all checks. {@link Settlement}
 * needs it for the events of the book. Reusable object.
 */
final class IncomingOrder {
    private OrderIntent intent = new OrderIntent();
    private ClientId clientOrderId = new ClientId();
    private long held;
    private int account;
    private int exposure;
    private long remainingBefore;
    private long quantityAfter;
    private long stopPriceAfter;
    private boolean automatic;
    private boolean phaseRequested;

    /**
     * Sets a new order, the amount to hold for it, and the address and exposure of its account. The exposure is
     * {@link Exposures#NONE} for the account's first order in the instrument.
     */
    void place(OrderIntent order, ClientId id, long toHold, int accountAddress, int exposureNumber) {
        if (intent != order) {
            intent = order;
        }
        if (clientOrderId != id) {
            clientOrderId = id;
        }
        held = toHold;
        account = accountAddress;
        exposure = exposureNumber;
        phaseRequested = false;
    }

    /** Sets a change of an open order: its open lots before, and its total quantity and stop price after the change. */
    void replace(long openLotsBefore, long wholeQuantityAfter, long stopPrice, boolean byCore) {
        remainingBefore = openLotsBefore;
        quantityAfter = wholeQuantityAfter;
        stopPriceAfter = stopPrice;
        automatic = byCore;
        phaseRequested = false;
    }

    /** Marks the next phase change as requested. */
    void changePhase() {
        phaseRequested = true;
    }

    OrderIntent intent() {
        return intent;
    }

    long held() {
        return held;
    }

    long remainingBefore() {
        return remainingBefore;
    }

    long quantityAfter() {
        return quantityAfter;
    }

    long stopPriceAfter() {
        return stopPriceAfter;
    }

    boolean isAutomatic() {
        return automatic;
    }

    ClientId clientOrderId() {
        return clientOrderId;
    }

    /**
     * Returns whether the phase change was requested, and removes the mark. A further phase change of the same command
     * was not requested.
     */
    boolean takePhaseRequest() {
        boolean requested = phaseRequested;
        phaseRequested = false;
        return requested;
    }

    /**
     * Creates the record of the new order and returns its number. Also counts the order for its account and adds its
     * expiry time.
     */
    int record(CoreState state, CoreInstrument instrument) {
        OrderIntent order = intent;
        int known = exposure;
        if (known == Exposures.NONE) {
            known = state.exposure(account, instrument);
        }
        state.exposures.addOrders(known, 1);
        if (!order.isOfBracket()) {
            state.accountLimits.countOrder(account, state.numbering.timestamp);
        }
        int flags = (order.buy ? OrderRecords.BUY : 0)
                | (order.hasOptions ? OrderRecords.OPTIONS : 0)
                | (order.timeInForce == TimeInForce.DAY ? OrderRecords.DAY : 0)
                | (order.timeInForce == TimeInForce.GTD ? OrderRecords.EXPIRES : 0);
        if (order.isStop() && order.timeInForce == TimeInForce.IOC && state.version.since(3)) {
            flags |= OrderRecords.IOC_STOP;
        }
        if (order.funds != 0 && order.isMarketInAuction()) {
            flags |= OrderRecords.FUNDS;
        }
        if (order.timeInForce == TimeInForce.GTD) {
            state.expiries.add(order.expireTime, state.orders.nextOrderId());
        }
        int number =
                state.orders.add(order.accountId, account, instrument.id, clientOrderId, known, order.price, flags);
        state.fees.accepted(number, account, instrument);
        return number;
    }
}
