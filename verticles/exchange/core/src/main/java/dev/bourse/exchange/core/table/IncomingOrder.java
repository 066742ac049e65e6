package dev.bourse.exchange.core.table;

import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.risk.Exposures;

/**
 * The order or the change that the current command brings into a book. It has passed all checks. {@code Settlement}
 * needs it for the events of the book. Reusable object.
 */
public final class IncomingOrder {
    private OrderIntent intent = new OrderIntent();
    private ClientId clientOrderId = new ClientId();
    private long held;
    private int account;
    private int exposure;
    private long remainingBefore;
    private long quantityAfter;
    private long stopPriceAfter;
    private boolean automatic;

    /**
     * Sets a new order, the amount to hold for it, and the address and exposure of its account. The exposure is
     * {@link Exposures#NONE} for the account's first order in the instrument.
     */
    public void place(OrderIntent order, ClientId id, long toHold, int accountAddress, int exposureNumber) {
        if (intent != order) {
            intent = order;
        }
        if (clientOrderId != id) {
            clientOrderId = id;
        }
        held = toHold;
        account = accountAddress;
        exposure = exposureNumber;
    }

    /** Sets a change of an open order: its open lots before, and its total quantity and stop price after the change. */
    public void replace(long openLotsBefore, long wholeQuantityAfter, long stopPrice, boolean byCore) {
        remainingBefore = openLotsBefore;
        quantityAfter = wholeQuantityAfter;
        stopPriceAfter = stopPrice;
        automatic = byCore;
    }

    /** Sets a change that the core makes itself. The quantity grows by a number of lots, which may be negative. */
    public void changeByCore(OrderTerms before, long moreLots, long stopPrice) {
        replace(before.remaining, before.filled + before.remaining + moreLots, stopPrice, /* byCore= */ true);
    }

    public OrderIntent intent() {
        return intent;
    }

    public int account() {
        return account;
    }

    public int exposure() {
        return exposure;
    }

    public long held() {
        return held;
    }

    public long remainingBefore() {
        return remainingBefore;
    }

    public long quantityAfter() {
        return quantityAfter;
    }

    public long stopPriceAfter() {
        return stopPriceAfter;
    }

    public boolean isAutomatic() {
        return automatic;
    }

    public ClientId clientOrderId() {
        return clientOrderId;
    }

    /** Converts the intent into a request to the book. GTD orders become GTC, because the core expires them. */
    public static void fill(OrderRequest to, long orderId, OrderIntent intent, CoreInstrument instrument) {
        TimeInForce timeInForce = intent.timeInForce == TimeInForce.GTD ? TimeInForce.GTC : intent.timeInForce;
        to.limit(
                orderId,
                intent.accountId,
                (int) orderId & OrderRecords.MAX_NUMBER,
                intent.buy ? dev.bourse.exchange.matching.Side.BUY : dev.bourse.exchange.matching.Side.SELL,
                timeInForce,
                intent.isBudget() ? budgetInTicks(intent, instrument) : intent.price,
                intent.quantity);
        // The maximum price of a stop buy is a limit for the book.
        OrderType type = intent.type == OrderType.STOP && intent.hasPrice() ? OrderType.STOP_LIMIT : intent.type;
        to.kind(type, timeInForce, intent.selfTradePrevention);
        to.stopPrice = intent.stopPrice;
        to.displayQuantity = intent.displayQuantity;
        to.minimumQuantity = intent.minimumQuantity;
        to.postOnly = intent.postOnly;
    }

    /**
     * Converts the budget into ticks. It is rounded down for a buy and up for a sell, so that both budgets are
     * respected.
     */
    private static long budgetInTicks(OrderIntent intent, CoreInstrument instrument) {
        long unit = instrument.tickQuoteUnits;
        long funds = instrument.exact(intent.funds);
        return intent.buy ? funds / unit : Math.ceilDiv(funds, unit);
    }
}
