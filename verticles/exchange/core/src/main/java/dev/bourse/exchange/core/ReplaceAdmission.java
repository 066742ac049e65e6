package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.risk.PriceChecks;

/**
 * Admits a change of an open order. It applies the checks of the package {@code risk}, and calculates the additional
 * amount to hold. The state does not change. Not thread-safe.
 */
final class ReplaceAdmission {
    private static final long NONE = ReplaceOrderDecoder.priceNullValue();

    private final CoreState state;
    private final BoundChecks bounds;
    private long price;
    private long quantity;
    private long stopPrice;
    /** The stop price around which the collar lies, or 0 for the market price. */
    private long collarStop;
    /** The highest limit that the order can get after the change. */
    private long highestPrice;

    ReplaceAdmission(CoreState state) {
        this.state = state;
        bounds = new BoundChecks(state);
    }

    /** Returns the limit after the change. */
    long price() {
        return price;
    }

    /** Returns the total quantity after the change. */
    long quantity() {
        return quantity;
    }

    /** Returns the stop price after the change. */
    long stopPrice() {
        return stopPrice;
    }

    /** Returns the allowed value, if a limit caused the rejection. */
    long allowed(RejectReason reason, CoreInstrument instrument, int order) {
        return reason == RejectReason.PRICE_COLLAR
                ? PriceChecks.worst(instrument.book, state.orders.isBuy(order), collarStop)
                : bounds.allowed(
                        reason, instrument, state.firmRisk.limit(reason, state.orders.account(order), instrument));
    }

    /** Returns the reason for a rejection, or NULL_VAL. */
    RejectReason check(ReplaceOrderDecoder command, CoreInstrument instrument, int order, OrderTerms terms) {
        RejectReason reason = state.accounts.checkTrading(state.orders.account(order), state.orders.accountId(order));
        if (reason == RejectReason.NULL_VAL) {
            reason = state.orders.hasOptions(order)
                    ? checkWithOptions(command, instrument, order, terms)
                    : checkFields(command, terms);
        }
        long lots = quantity - terms.filled;
        if (reason != RejectReason.NULL_VAL || lots <= 0) {
            return reason;
        }
        reason = checkRisk(command, instrument, order, lots, lots - terms.remaining);
        return reason == RejectReason.NULL_VAL
                ? bounds.checkChange(order, terms, instrument, valuedAt(), lots)
                : reason;
    }

    /** As for a new order, the stop price gives the value if there is no limit. */
    private long valuedAt() {
        return highestPrice == 0 ? stopPrice : highestPrice;
    }

    private RejectReason checkWithOptions(
            ReplaceOrderDecoder command, CoreInstrument instrument, int order, OrderTerms terms) {
        OrderOptions options = state.contingent.get(order).options;
        if (options.isOco()) {
            terms.stopPrice = options.ocoStopPrice();
        }
        RejectReason reason = checkFields(command, terms);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        highestPrice = Math.max(price, options.ocoLimitAt(stopPrice));
        return price == terms.price && stopPrice == terms.stopPrice
                ? RejectReason.NULL_VAL
                : PriceChecks.checkOptions(instrument.book, state.orders.isBuy(order), price, stopPrice, options);
    }

    private RejectReason checkFields(ReplaceOrderDecoder command, OrderTerms terms) {
        price = command.price();
        quantity = command.quantity();
        stopPrice = command.stopPrice();
        if (price == NONE && quantity == NONE && stopPrice == NONE) {
            return RejectReason.NOTHING_TO_REPLACE;
        }
        RejectReason reason = PriceChecks.checkChange(terms, price, stopPrice);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (quantity != NONE && (quantity < 1 || quantity > OrderRequest.MAX_QUANTITY)) {
            return RejectReason.INVALID_QUANTITY;
        }
        price = price == NONE ? terms.price : price;
        quantity = quantity == NONE ? terms.filled + terms.remaining : quantity;
        stopPrice = stopPrice == NONE ? terms.stopPrice : stopPrice;
        collarStop = terms.type == OrderType.LIMIT ? 0 : stopPrice;
        highestPrice = price;
        return RejectReason.NULL_VAL;
    }

    private RejectReason checkRisk(
            ReplaceOrderDecoder command, CoreInstrument instrument, int order, long lots, long moreLots) {
        OrderRecords orders = state.orders;
        int account = orders.account(order);
        boolean buy = orders.isBuy(order);
        long value = instrument.value(valuedAt(), quantity);
        int feeBps = Math.max(orders.makerBps(order), orders.takerBps(order));
        long required = OrderMoney.required(instrument, buy, highestPrice, lots, feeBps, orders.feeRest(order));
        if (value < 0 || required < 0 || instrument.baseUnits(lots) < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        RejectReason reason = state.rules.checkSize(account, instrument.limits, quantity, value);
        if (reason == RejectReason.NULL_VAL) {
            reason = state.rules.checkRate(account, state.numbering.timestamp);
        }
        if (reason == RejectReason.NULL_VAL
                && (command.price() != NONE || command.stopPrice() != NONE)
                && PriceChecks.isOutsideCollar(instrument.book, buy, price, collarStop)) {
            reason = RejectReason.PRICE_COLLAR;
        }
        int exposure = orders.exposure(order);
        if (reason == RejectReason.NULL_VAL && moreLots > 0) {
            long ownLots = instrument.lots(state.balances.total(state.exposures.baseBalance(exposure)));
            reason = state.rules.checkExposure(account, instrument.limits, exposure, buy, moreLots, ownLots);
        }
        int firm = state.accounts.firm(account);
        if (firm != Ledger.NONE && reason == RejectReason.NULL_VAL) {
            reason = state.firmRisk.checkChange(firm, instrument, buy, quantity, value, moreLots);
        }
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        int balance = buy ? state.exposures.quoteBalance(exposure) : state.exposures.baseBalance(exposure);
        if (required - orders.held(order) <= state.balances.available(balance)) {
            return RejectReason.NULL_VAL;
        }
        return buy ? RejectReason.INSUFFICIENT_FUNDS : RejectReason.INSUFFICIENT_SHARES;
    }
}
