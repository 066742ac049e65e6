package dev.bourse.exchange.core;

import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.SweepEstimate;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.FieldChecks;
import dev.bourse.exchange.risk.PriceChecks;

/**
 * Admits a new order to its book. It looks up the client order id, the account, the phase and the capacities, applies
 * the checks of the package {@code risk}, and calculates the amount to hold. The state does not change. The book itself
 * rejects post-only and fill-or-kill orders that it cannot accept, and then changes nothing either. Not thread-safe.
 *
 * <p>For a market buy, the amount is the estimated cost of its trades with the taker fee. The actual cost is the same,
 * or lower if the order meets orders of its own account.
 */
final class OrderAdmission {
    private final CoreState state;
    private final OptionAdmission options;
    private final SweepEstimate estimate = new SweepEstimate();
    /** Not part of the state and never read. It prevents the compiler from removing the reads ahead. */
    @SuppressWarnings("UnusedVariable")
    private long readAhead;

    private long held;
    private int account;
    private int exposure;

    OrderAdmission(CoreState state) {
        this.state = state;
        options = new OptionAdmission(state);
    }

    /** Returns the amount to hold for the order that passed the checks. */
    long held() {
        return held;
    }

    /** Returns the address of the account. */
    int account() {
        return account;
    }

    /** Returns the account's exposure in the instrument, or {@link Exposures#NONE} before its first order there. */
    int exposure() {
        return exposure;
    }

    /** Returns the allowed value, if a limit caused the rejection. */
    long allowed(RejectReason reason, OrderIntent order, CoreInstrument instrument) {
        return reason == RejectReason.PRICE_COLLAR
                ? PriceChecks.worst(instrument.book, order.buy, order.stopPrice)
                : state.firmRisk.limit(reason, account, instrument);
    }

    /** Returns the reason for a rejection, or NULL_VAL. */
    RejectReason check(OrderIntent order, ClientId clientOrderId, CoreInstrument instrument, OrderRequest request) {
        account = state.accounts.find(order.accountId);
        readAhead += state.readAhead(account, order.accountId, instrument.holding);
        // This check comes first. A repeated order is then reported as a duplicate, even if its account can no longer
        // trade.
        RejectReason reason = checkId(clientOrderId);
        if (reason == RejectReason.NULL_VAL) {
            reason = state.accounts.checkTrading(account, order.accountId);
        }
        if (reason == RejectReason.NULL_VAL && order.hasOptions) {
            reason = completeOptions(order, instrument, request);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = FieldChecks.check(order, state.numbering.timestamp);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkPhase(instrument, order);
        }
        if (reason == RejectReason.NULL_VAL && isFull(order, instrument)) {
            reason = RejectReason.CAPACITY;
        }
        return reason == RejectReason.NULL_VAL ? checkRisk(order, instrument, request) : reason;
    }

    /** The phase comes first, because the quantity for an amount can depend on the book. */
    private RejectReason completeOptions(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        RejectReason reason = checkPhase(instrument, order);
        return reason == RejectReason.NULL_VAL ? options.complete(order, instrument, request) : reason;
    }

    private RejectReason checkId(ClientId id) {
        if (id.isNone()) {
            return RejectReason.NULL_VAL;
        }
        if (!id.isText()) {
            return RejectReason.INVALID_CLIENT_ORDER_ID;
        }
        return state.clientOrderIds.find(id) == ClientIds.NONE
                ? RejectReason.NULL_VAL
                : RejectReason.DUPLICATE_CLIENT_ORDER_ID;
    }

    private RejectReason checkPhase(CoreInstrument instrument, OrderIntent order) {
        Phase phase = instrument.book.phase();
        if (phase == Phase.CONTINUOUS) {
            return RejectReason.NULL_VAL;
        }
        if (!phase.collects()) {
            return instrument.delisted ? RejectReason.INSTRUMENT_DELISTED : RejectReason.PHASE_REFUSES_ORDERS;
        }
        boolean canWait = order.isStop() || (order.timeInForce.rests() && order.minimumQuantity == 0);
        return canWait ? RejectReason.NULL_VAL : RejectReason.PHASE_REFUSES_ORDER_TYPE;
    }

    /**
     * Returns whether the exchange or a side of the book is full. Orders that leave no open order need no room. An open
     * order with options counts twice, which keeps room for its options and for the exit order of a bracket.
     */
    private boolean isFull(OrderIntent order, CoreInstrument instrument) {
        int exits = order.hasOptions && order.options.isBracket() ? 1 : 0;
        if (!order.timeInForce.rests() && !order.isStop() && exits == 0) {
            return false;
        }
        int open = state.orders.count() + state.contingent.count() + exits;
        if (open < Math.min(state.capacities.orders(), state.capacities.ordersPerSide())) {
            return false;
        }
        return open >= state.capacities.orders()
                || (order.buy && isFull(instrument, Side.BUY))
                || ((!order.buy || exits != 0) && isFull(instrument, Side.SELL));
    }

    private boolean isFull(CoreInstrument instrument, Side side) {
        int reserved = side == Side.SELL && instrument.hasTriggers() ? instrument.triggers().orders : 0;
        return instrument.book.orderCount(side) + instrument.book.waitingCount(side) + reserved
                >= state.capacities.ordersPerSide();
    }

    private RejectReason checkRisk(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        long value = value(order, instrument, request);
        if (value < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        RejectReason reason = state.rules.checkSize(account, instrument.limits, order.quantity, value);
        if (reason == RejectReason.NULL_VAL) {
            reason = state.rules.checkOpenOrders(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = state.rules.checkRate(account, state.numbering.timestamp);
        }
        if (reason == RejectReason.NULL_VAL
                && PriceChecks.isOutsideCollar(instrument.book, order.buy, order.price, order.stopPrice)) {
            reason = RejectReason.PRICE_COLLAR;
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkFunds(order, instrument, value);
        }
        int firm = state.accounts.firm(account);
        if (firm != Ledger.NONE && reason == RejectReason.NULL_VAL) {
            reason = state.firmRisk.checkNew(firm, instrument, order.buy, order.quantity, value);
        }
        return reason == RejectReason.NULL_VAL && order.hasOptions
                ? OptionAdmission.checkExit(order, instrument)
                : reason;
    }

    /** Returns the value of the order in quote units without fee, or {@link Money#OVERFLOW}. */
    private long value(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        if (order.hasPrice()) {
            return instrument.value(order.highestPrice(), order.quantity);
        }
        if (order.isBudget()) {
            return order.funds > Money.MAX ? Money.OVERFLOW : order.funds;
        }
        if (order.isMarket()) {
            instrument.book.preview().estimate(request, estimate);
            return Money.multiply(estimate.value, instrument.tickQuoteUnits);
        }
        return instrument.value(order.stopPrice, order.quantity);
    }

    private RejectReason checkFunds(OrderIntent order, CoreInstrument instrument, long value) {
        exposure = state.exposures.find(order.accountId, instrument.holding);
        if (exposure == Exposures.NONE && !state.hasRoomForHoldings()) {
            return RejectReason.CAPACITY;
        }
        int base = exposure == Exposures.NONE
                ? state.balances.find(account, instrument.baseAssetId)
                : state.exposures.baseBalance(exposure);
        // The position limit only applies to buys, so a sell does not need the number of owned lots.
        long ownLots = order.buy ? instrument.lots(state.balances.total(base)) : 0;
        RejectReason reason =
                state.rules.checkExposure(account, instrument.limits, exposure, order.buy, order.quantity, ownLots);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (!order.buy) {
            held = instrument.baseUnits(order.quantity);
            return held < 0 ? RejectReason.VALUE_OVERFLOW : enough(base, held, RejectReason.INSUFFICIENT_SHARES);
        }
        held = Money.withFee(value, instrument.highestFeeBps(order.hasPrice()), 0);
        if (held < 0 || instrument.baseUnits(order.quantity) < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        if (order.isMarket() && order.funds != 0 && held > order.funds) {
            return RejectReason.INSUFFICIENT_FUNDS;
        }
        int quote = exposure == Exposures.NONE
                ? state.balances.find(account, instrument.quoteAssetId)
                : state.exposures.quoteBalance(exposure);
        return enough(quote, held, RejectReason.INSUFFICIENT_FUNDS);
    }

    private RejectReason enough(int balance, long amount, RejectReason otherwise) {
        return state.balances.available(balance) >= amount ? RejectReason.NULL_VAL : otherwise;
    }
}
