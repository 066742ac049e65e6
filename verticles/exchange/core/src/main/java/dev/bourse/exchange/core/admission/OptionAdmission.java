package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.order.CancelTimers;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.SelfTradePrevention;
import dev.bourse.exchange.matching.SweepEstimate;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.FieldChecks;
import dev.bourse.exchange.risk.OrderRule;
import dev.bourse.exchange.risk.PriceChecks;
import dev.bourse.exchange.risk.Violation;

/**
 * Admits the options of a new order, and calculates the values that follow from them: the quantity for an amount of
 * money or for a position, and the first stop price of a trailing stop. Not thread-safe.
 */
public final class OptionAdmission {
    private final Accounts accounts;
    private final Fees fees;
    private final CancelTimers cancelTimers;
    private final Violation violation;

    private final SweepEstimate estimate = new SweepEstimate();

    public OptionAdmission(CoreTables tables, Fees fees, CancelTimers cancelTimers) {
        this.violation = tables.violation;
        this.accounts = tables.accounts;
        this.fees = fees;
        this.cancelTimers = cancelTimers;
    }

    /** Makes an order reduce-only, for the lots of its position. Returns the reason for a rejection, or NULL_VAL. */
    RejectReason close(OrderIntent order, long position, OrderRequest request) {
        OrderRule rule = OrderRule.CLOSING_WITH_SIZE;
        if (order.quantity != 0) {
            return violation.of(RejectReason.INVALID_QUANTITY, rule, OrderField.QUANTITY, order.quantity, 0);
        }
        if (order.options.amount() != 0) {
            return violation.of(RejectReason.INVALID_ORDER_AMOUNT, rule, OrderField.AMOUNT, order.options.amount(), 0);
        }
        order.options.set(OrderField.REDUCE_ONLY, 1);
        order.quantity = position;
        request.quantity = position;
        return position == 0 ? RejectReason.EXCEEDS_POSITION : RejectReason.NULL_VAL;
    }

    /** Completes the order and its request. Returns the reason for a rejection, or NULL_VAL. */
    RejectReason complete(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        OrderOptions options = order.options;
        if (options.connectionId() != 0 && !cancelTimers.isRunning(order.accountId, options.connectionId())) {
            return RejectReason.CONNECTION_EXPIRED;
        }
        RejectReason reason = FieldChecks.checkOptions(order, violation);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (options.spansFirm()) {
            request.group = accounts.firmIdOf(order.accountId);
            if (request.group == 0 || order.selfTradePrevention == SelfTradePrevention.NONE) {
                return RejectReason.INVALID_SELF_TRADE_SCOPE;
            }
        }
        long start = order.awaitsActivation() ? options.activationPrice() : instrument.book.lastPrice();
        if (options.isTrailing() && order.stopPrice == 0 && start != OrderBook.NO_PRICE) {
            order.stopPrice = options.trailingStop(order.buy, start, instrument.book.grid());
            request.stopPrice = order.stopPrice;
        }
        reason = PriceChecks.checkWithOptions(instrument.book, order, violation);
        if (reason == RejectReason.NULL_VAL && options.amount() != 0) {
            order.quantity = lotsForAmount(order, instrument, request);
            request.quantity = order.quantity;
            if (order.quantity == 0) {
                OrderRule rule =
                        order.isMarket() ? OrderRule.AMOUNT_BELOW_LOT_IN_BOOK : OrderRule.AMOUNT_BELOW_LOT_AT_PRICE;
                return violation.of(RejectReason.INVALID_ORDER_AMOUNT, rule, OrderField.AMOUNT, options.amount(), 0);
            }
        }
        return reason;
    }

    /** Returns why the exit order of a bracket is too large, or NULL_VAL. */
    static RejectReason checkExit(OrderOptions options, long lots, CoreInstrument instrument) {
        return instrument.value(options.highestExitPrice(), lots) == Money.OVERFLOW
                ? RejectReason.VALUE_OVERFLOW
                : RejectReason.NULL_VAL;
    }

    /** A buy costs at most the amount with its fee. A sell is worth at most the amount at its price, without fee. */
    private long lotsForAmount(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        long amount = order.options.amount();
        if (!order.buy) {
            return lotsForValue(order, instrument, request, amount);
        }
        int account = accounts.find(order.accountId);
        boolean hasLimit = order.hasPrice() || order.isMarketInAuction();
        long value = fees.affordable(account, instrument, amount, /* lots= */ 0, hasLimit);
        long lots = lotsForValue(order, instrument, request, value);
        long left = fees.affordable(account, instrument, amount, lots, hasLimit);
        return left == value ? lots : lotsForValue(order, instrument, request, left);
    }

    private long lotsForValue(OrderIntent order, CoreInstrument instrument, OrderRequest request, long value) {
        long ticks = instrument.exact(value) / instrument.tickQuoteUnits;
        if (order.isMarketInAuction()) {
            long price = instrument.auctionPrice(order.buy);
            return price == 0 ? 0 : ticks / price;
        }
        if (order.isMarket()) {
            instrument.book.preview().estimateUpTo(request, ticks, estimate);
            return estimate.quantity;
        }
        return ticks / (order.hasPrice() ? order.highestPrice() : order.stopPrice);
    }
}
