package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.order.TermChanges;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Bounds;
import dev.bourse.exchange.risk.Exposures;

/**
 * Checks new and changed orders against the {@link Bounds} of their instrument. Each check returns the reason for a
 * rejection, or NULL_VAL. Not thread-safe.
 */
public final class BoundChecks {
    private final Accounts accounts;
    private final Exposures exposures;
    private final Balances balances;
    private final OrderRecords orders;
    private final TermChanges termChanges;
    private final Exits exits;

    private long minPeak;

    public BoundChecks(CoreTables tables, TermChanges termChanges, Exits exits) {
        this.accounts = tables.accounts;
        this.exposures = tables.exposures;
        this.balances = tables.balances;
        this.orders = tables.orders;
        this.termChanges = termChanges;
        this.exits = exits;
    }

    /** @param value value of the order in quote units. For a market order, the value that it can trade in the book */
    RejectReason checkNew(OrderIntent order, int account, int exposure, CoreInstrument instrument, long value) {
        if (accounts.isExempt(account)) {
            return RejectReason.NULL_VAL;
        }
        if (value < instrument.bounds().minOrderValue()
                && !(order.isMarket() && isEnoughAtMarket(instrument, order.quantity))
                && !isWholePosition(account, instrument, -1, order.buy, order.quantity)) {
            return RejectReason.MIN_ORDER_VALUE;
        }
        if (order.hasOptions && order.options.isTrailing()) {
            int open = instrument.hasTriggers()
                    ? instrument.triggers().trailingStops.get(order.accountId)
                    : 0;
            if (open >= instrument.bounds().maxTrailingStops()) {
                return RejectReason.MAX_TRAILING_STOPS;
            }
        }
        RejectReason reason = checkPeak(instrument, order.displayQuantity, order.price, order.quantity);
        return reason == RejectReason.NULL_VAL && instrument.bounds().countsOrders()
                ? checkCounts(OrderRecords.kindOf(order), exposure, instrument.bounds())
                : reason;
    }

    /** An order needs a place even if it would trade at once. */
    private RejectReason checkCounts(int kind, int exposure, Bounds bounds) {
        long legs = exposures.openOrders(exposure)
                + orders.countWith(exposure, OrderRecords.TWO_LEGS)
                + ((kind & OrderRecords.TWO_LEGS) == 0 ? 1 : 2);
        if (bounds.maxOpenOrders() != 0 && legs > bounds.maxOpenOrders()) {
            return RejectReason.MAX_INSTRUMENT_ORDERS;
        }
        if (isFull(exposure, kind & OrderRecords.OCO, bounds.maxOcoOrders())) {
            return RejectReason.MAX_OCO_ORDERS;
        }
        if (isFull(exposure, kind & OrderRecords.STOP, bounds.maxStopOrders())) {
            return RejectReason.MAX_STOP_ORDERS;
        }
        return isFull(exposure, kind & OrderRecords.ICEBERG, bounds.maxIcebergOrders())
                ? RejectReason.MAX_ICEBERG_ORDERS
                : RejectReason.NULL_VAL;
    }

    private boolean isFull(int exposure, int flag, int max) {
        return flag != 0 && max != 0 && orders.countWith(exposure, flag) >= max;
    }

    /**
     * The open quantity after a change must meet the bounds for a new order. An iceberg order can always be reduced,
     * though.
     *
     * @param price the price at which the order is valued after the change, or 0 if it has none
     * @param lots open quantity after the change
     */
    RejectReason checkChange(int order, OrderTerms before, CoreInstrument instrument, long price, long lots) {
        if (accounts.isExempt(orders.account(order))) {
            return RejectReason.NULL_VAL;
        }
        boolean exempt = before.type == OrderType.MARKET && instrument.bounds().exemptMarketOrders() != 0;
        long minValue = exempt ? 0 : instrument.bounds().minOrderValue();
        if (minValue != 0
                && price != 0
                && instrument.value(price, lots) < minValue
                && !isWholePosition(orders.account(order), instrument, order, orders.isBuy(order), lots)) {
            return RejectReason.MIN_ORDER_VALUE;
        }
        long newPeak = termChanges.peak();
        if (newPeak != 0) {
            return checkPeak(instrument, newPeak, price, lots);
        }
        boolean reduces = price == before.price && lots <= before.remaining;
        return reduces ? RejectReason.NULL_VAL : checkPeak(instrument, before.displayQuantity, price, lots);
    }

    /** Returns the bound that caused the last rejection, or {@code otherwise} for other reasons. */
    long allowed(RejectReason reason, CoreInstrument instrument, long otherwise) {
        return switch (reason) {
            case MIN_ORDER_VALUE -> instrument.bounds().minOrderValue();
            case MIN_DISPLAY_QUANTITY -> minPeak;
            case STOP_WOULD_TRIGGER -> instrument.book.lastPrice();
            case MAX_TRAILING_STOPS -> instrument.bounds().maxTrailingStops();
            case MAX_INSTRUMENT_ORDERS -> instrument.bounds().maxOpenOrders();
            case MAX_STOP_ORDERS -> instrument.bounds().maxStopOrders();
            case MAX_OCO_ORDERS -> instrument.bounds().maxOcoOrders();
            case MAX_ICEBERG_ORDERS -> instrument.bounds().maxIcebergOrders();
            case MAX_TRADES -> instrument.bounds().maxTrades();
            default -> otherwise;
        };
    }

    private RejectReason checkPeak(CoreInstrument instrument, long peak, long price, long lots) {
        if (peak == 0) {
            return RejectReason.NULL_VAL;
        }
        minPeak = instrument.bounds().minPeak(lots, instrument.value(price, 1));
        long ofMinValue =
                Math.ceilDiv(instrument.exact(instrument.bounds().minOrderValue()), instrument.exactValue(price, 1));
        minPeak = Math.max(minPeak, Math.min(lots, ofMinValue));
        return peak < minPeak ? RejectReason.MIN_DISPLAY_QUANTITY : RejectReason.NULL_VAL;
    }

    /** Values a market order at the market price, so that a thin book does not make it too small. */
    private static boolean isEnoughAtMarket(CoreInstrument instrument, long lots) {
        long market = instrument.book.guard().market();
        long value = market < 1 ? Money.OVERFLOW : instrument.value(market, lots);
        return value == Money.OVERFLOW
                || value >= instrument.bounds().minOrderValue()
                || instrument.bounds().exemptMarketOrders() != 0;
    }

    /**
     * Returns whether an order closes the whole position. It may then be below the minimum value, so that nobody is
     * left with a remainder that cannot be sold or covered. An account can have only one such order.
     *
     * @param order the order that is changed, or -1
     */
    private boolean isWholePosition(int account, CoreInstrument instrument, int order, boolean buy, long lots) {
        if (buy) {
            return lots == exits.position(account, instrument, buy)
                    && exits.onlyReduces(account, instrument, buy, order < 0 ? lots : 0, order);
        }
        int balance = balances.find(account, instrument.baseAssetId);
        long free = balances.available(balance) + (order < 0 ? 0 : orders.held(order));
        return lots == instrument.lots(balances.total(balance)) && lots <= instrument.lots(free);
    }
}
