package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.KeyRisk;
import dev.bourse.exchange.core.order.TermChanges;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Identity;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.SweepEstimate;
import dev.bourse.exchange.order.MutableOptions;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.OrderRule;
import dev.bourse.exchange.risk.Violation;

/**
 * Checks an order or a change against the limits of the API key that sent it. The limits bound what a thief of the key
 * can lose to an accomplice. Each check returns the reason for a rejection, or NULL_VAL. Not thread-safe.
 *
 * <p>A buy can lose what it pays. A sell can lose the shares, however low its limit is, so it is worth at least its
 * quantity at the market price and at the reference price. The exit of a bracket only closes what was counted when it
 * was opened.
 */
public final class KeyAdmission {
    private final Identity identity;
    private final OrderRecords orders;
    private final KeyRisk keyRisk;
    private final TermChanges termChanges;
    private final Violation violation;

    private final SweepEstimate estimate = new SweepEstimate();
    private final OrderOptions noOptions = new MutableOptions();
    private long keyId;
    private long maxOrderValue;
    private long maxDayValue;
    private long collarBps;
    private long allowed;

    public KeyAdmission(CoreTables tables, KeyRisk keyRisk, TermChanges termChanges) {
        this.violation = tables.violation;
        this.identity = tables.identity;
        this.orders = tables.orders;
        this.keyRisk = keyRisk;
        this.termChanges = termChanges;
    }

    /** Sets the limits for the next check. Returns false if one is out of range. */
    boolean set(long key, long orderValue, long dayValue, long collar) {
        keyId = key;
        maxOrderValue = orderValue;
        maxDayValue = dayValue;
        collarBps = collar;
        return (orderValue | dayValue | collar) >= 0
                && Math.max(orderValue, dayValue) <= Money.MAX
                && collar <= Money.FULL_BPS;
    }

    /** Returns the price or value that the limit allows, after a rejection. */
    long allowed() {
        return allowed;
    }

    /** Checks a new order that has passed all other checks. A market buy for an auction is worth all that it holds. */
    RejectReason checkNew(int account, CoreInstrument instrument, OrderIntent order, OrderRequest request, long held) {
        allowed = 0;
        long swept = 0;
        RejectReason reason = RejectReason.NULL_VAL;
        if ((order.isMarket() && !order.inAuction) || order.isBudget()) {
            instrument.book.preview().estimate(request, estimate);
            swept = instrument.value(estimate.value, 1);
            if (estimate.quantity != 0) {
                reason = checkPrice(instrument, order.buy, estimate.worstPrice, 0);
            }
        } else {
            reason = checkPrice(instrument, order.buy, order.price, order.stopPrice);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkLegs(instrument, order.buy, order.options, order.options.ocoStopPrice());
        }
        boolean holds = order.buy && order.isMarketInAuction();
        long ofLot = holds
                ? Math.ceilDiv(instrument.exact(held), order.quantity)
                : valueOfLot(
                        instrument, order.buy, order.buy && order.price == 0 ? order.stopPrice : order.highestPrice());
        long value = swept < 0 ? swept : times(instrument, ofLot, order.quantity);
        return reason == RejectReason.NULL_VAL
                ? checkValue(instrument, account, -1, value < 0 ? value : Math.max(value, swept), ofLot)
                : reason;
    }

    /** Checks a change that has passed all other checks. Whoever placed the order, it now counts for this key. */
    RejectReason checkChange(CoreInstrument instrument, int order, OrderTerms before, ReplaceAdmission after) {
        allowed = 0;
        long lots = after.quantity() - before.filled;
        boolean samePrices = after.price() == before.price && after.stopPrice() == before.stopPrice;
        if (lots <= 0 || (samePrices && lots <= before.remaining && !termChanges.changesAny())) {
            return RejectReason.NULL_VAL;
        }
        boolean buy = orders.isBuy(order);
        OrderOptions options = orders.hasOptions(order) ? termChanges.optionsAfter(order) : noOptions;
        RejectReason reason =
                checkPrice(instrument, buy, after.price(), before.type == OrderType.LIMIT ? 0 : after.stopPrice());
        if (reason == RejectReason.NULL_VAL) {
            reason = checkLegs(instrument, buy, options, after.stopPrice());
        }
        long ofLot = valueOfLot(
                instrument,
                buy,
                Math.max(
                        before.type == OrderType.MARKET && buy ? after.highestPrice() : after.price(),
                        options.ocoLimitAt(after.stopPrice())));
        if (reason == RejectReason.NULL_VAL) {
            // Include the filled quantity, or repeated replaces could top an order up without limit.
            reason = checkOrderValue(times(instrument, ofLot, after.quantity()));
        }
        return reason == RejectReason.NULL_VAL
                ? checkValue(instrument, orders.account(order), order, times(instrument, ofLot, lots), ofLot)
                : reason;
    }

    private RejectReason checkLegs(CoreInstrument instrument, boolean buy, OrderOptions options, long ocoStopPrice) {
        if (collarBps != 0 && options.isOco() && options.ocoLimitAt(ocoStopPrice) == 0) {
            return violation.of(
                    RejectReason.KEY_NEEDS_PRICE, OrderRule.KEY_STOP_LEG_WITHOUT_LIMIT, OrderField.OCO_LIMIT_PRICE);
        }
        if (options.isOco()) {
            return checkPrice(instrument, buy, options.ocoLimitAt(ocoStopPrice), ocoStopPrice);
        }
        if (collarBps != 0 && options.stopLossPrice() != 0 && options.stopLossLimitPrice() == 0) {
            return violation.of(
                    RejectReason.KEY_NEEDS_PRICE,
                    OrderRule.KEY_STOP_LOSS_WITHOUT_LIMIT,
                    OrderField.STOP_LOSS_LIMIT_PRICE);
        }
        return options.stopLossPrice() == 0
                ? RejectReason.NULL_VAL
                : checkPrice(instrument, !buy, options.stopLossLimitPrice(), options.stopLossPrice());
    }

    /**
     * The collar is centred on the last trade, because anybody can move a quote. For a stop, it is on the stop price.
     */
    private RejectReason checkPrice(CoreInstrument instrument, boolean buy, long limit, long stopPrice) {
        if (collarBps == 0) {
            return RejectReason.NULL_VAL;
        }
        long around = stopPrice != 0 ? stopPrice : instrument.book.guard().market();
        if (limit == 0) {
            OrderRule rule = stopPrice != 0 ? OrderRule.KEY_STOP_WITHOUT_LIMIT : OrderRule.KEY_WAITING_WITHOUT_LIMIT;
            return violation.of(RejectReason.KEY_NEEDS_PRICE, rule, OrderField.PRICE);
        }
        if (around == OrderBook.NO_PRICE) {
            return violation.of(RejectReason.KEY_NEEDS_PRICE, OrderRule.KEY_WITHOUT_MARKET_PRICE, OrderField.PRICE);
        }
        long distance = Money.fee(around, (int) collarBps);
        if ((buy ? limit - around : around - limit) <= distance) {
            return RejectReason.NULL_VAL;
        }
        allowed = buy
                ? instrument.book.grid().floor(around + distance)
                : instrument.book.grid().ceil(around - distance);
        return RejectReason.KEY_PRICE_COLLAR;
    }

    /** @param order the open order that is changed, or -1 */
    private RejectReason checkValue(CoreInstrument instrument, int account, int order, long value, long ofLot) {
        RejectReason reason = checkOrderValue(value);
        if (reason != RejectReason.NULL_VAL || maxDayValue == 0) {
            return reason;
        }
        long left = maxDayValue - keyRisk.used(keyId, order);
        if (value < 0 || value > left) {
            allowed = Math.max(0, left);
            return RejectReason.KEY_MAX_DAY_VALUE;
        }
        return keyRisk.announce(keyId, account, value, ofLot, instrument.tickDivisor);
    }

    private RejectReason checkOrderValue(long value) {
        if (maxOrderValue != 0 && (value < 0 || value > maxOrderValue)) {
            allowed = maxOrderValue;
            return RejectReason.KEY_MAX_ORDER_VALUE;
        }
        return RejectReason.NULL_VAL;
    }

    /** Returns an exact value, since rounding a lot would overstate a large order. */
    private long valueOfLot(CoreInstrument instrument, boolean buy, long limit) {
        long known = Math.max(
                instrument.book.guard().market(), instrument.book.guard().reference());
        if (identity.isPrefunded()) {
            // A thief and an accomplice can walk both of those prices down.
            known = Math.max(known, Math.max(instrument.trades.close(), instrument.markPrice()));
        }
        return instrument.exactValue(buy || known == OrderBook.NO_PRICE ? limit : Math.max(limit, known), 1);
    }

    private static long times(CoreInstrument instrument, long ofLot, long lots) {
        return ofLot < 0 ? Money.OVERFLOW : instrument.roundUp(Money.multiply(ofLot, lots));
    }
}
