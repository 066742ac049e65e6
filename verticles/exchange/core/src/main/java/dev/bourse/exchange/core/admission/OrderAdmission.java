package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.FirmRisk;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.sequence.ClientId;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ClientIds;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Holdings;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.SweepEstimate;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.AccountLimits;
import dev.bourse.exchange.risk.Capacities;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.FieldChecks;
import dev.bourse.exchange.risk.OrderRule;
import dev.bourse.exchange.risk.PriceChecks;
import dev.bourse.exchange.risk.RiskRules;
import dev.bourse.exchange.risk.Shares;
import dev.bourse.exchange.risk.Violation;

/**
 * Admits a new order to its book. It looks up the client order id, the account, the phase and the capacities, applies
 * the checks of the package {@code risk}, and calculates the amount to hold. The state does not change. The book itself
 * rejects post-only and fill-or-kill orders that it cannot accept, and then changes nothing either. Not thread-safe.
 *
 * <p>For a market buy, the amount is the estimated cost of its trades with the taker fee. The actual cost is the same,
 * or lower if the order meets orders of its own account. In an auction, it is the cost at
 * {@link CoreInstrument#auctionPrice}, or the order's funds if they are higher.
 */
public final class OrderAdmission {
    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Balances balances;
    private final AccountLimits accountLimits;
    private final Exposures exposures;
    private final Capacities capacities;
    private final RiskRules rules;
    private final Holdings holdings;
    private final ClientIds clientOrderIds;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Fees fees;
    private final FirmRisk firmRisk;
    private final Exits exits;
    private final MarginAdmission marginAdmission;
    private final BoundChecks bounds;
    private final OptionAdmission options;
    private final Violation violation;

    private final TickChecks ticks = new TickChecks();
    private final SweepEstimate estimate = new SweepEstimate();
    /** Not part of the state and never read. It prevents the compiler from removing the reads ahead. */
    @SuppressWarnings("UnusedVariable")
    private long readAhead;

    private long held;
    private long margin;
    private int account;
    private int exposure;

    public OrderAdmission(
            CoreTables tables,
            Fees fees,
            FirmRisk firmRisk,
            Exits exits,
            MarginAdmission marginAdmission,
            BoundChecks bounds,
            OptionAdmission options) {
        this.violation = tables.violation;
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.accountLimits = tables.accountLimits;
        this.exposures = tables.exposures;
        this.capacities = tables.capacities;
        this.rules = tables.rules;
        this.holdings = tables.holdings;
        this.clientOrderIds = tables.clientOrderIds;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.fees = fees;
        this.firmRisk = firmRisk;
        this.exits = exits;
        this.marginAdmission = marginAdmission;
        this.bounds = bounds;
        this.options = options;
    }

    /** Returns the amount to hold for the order that passed the checks. */
    long held() {
        return held;
    }

    /** Returns the buying power that the order uses, or 0 if its account borrows nothing. */
    long margin() {
        return margin;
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
        if (reason == RejectReason.EXCEEDS_POSITION) {
            return exits.position(account, instrument, order.buy);
        }
        if (reason == RejectReason.MAX_OPEN_ORDERS && isFullMarginAccount()) {
            return MarginAdmission.MAX_OPEN_ORDERS;
        }
        if (reason == RejectReason.OFF_TICK) {
            return ticks.step();
        }
        return reason == RejectReason.PRICE_COLLAR
                ? PriceChecks.worst(instrument.book, order.buy, order.stopPrice)
                : marginAdmission.allowed(
                        reason, bounds.allowed(reason, instrument, firmRisk.limit(reason, account, instrument)));
    }

    /** Returns the reason for a rejection, or NULL_VAL. */
    RejectReason check(OrderIntent order, ClientId clientOrderId, CoreInstrument instrument, OrderRequest request) {
        account = accounts.find(order.accountId);
        readAhead += accounts.ledger().readAccountAhead(account)
                + accounts.ledger().get(account + Ledger.HOLDINGS)
                + exposures.readAhead(order.accountId, instrument.holding);
        // This check comes first. A repeated order is then reported as a duplicate, even if its account can no longer
        // trade.
        order.inAuction = instrument.book.collects() || order.timeInForce.isForAuction();
        RejectReason reason = checkId(clientOrderId, order.lenient);
        if (reason == RejectReason.NULL_VAL) {
            reason = accounts.checkTrading(account, order.accountId);
        }
        if (instrument.checksTicks && reason == RejectReason.NULL_VAL) {
            reason = checkTicks(order, instrument);
        }
        if (reason == RejectReason.NULL_VAL && order.hasOptions) {
            reason = completeOptions(order, instrument, request);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = FieldChecks.check(order, numbering.timestamp, violation);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkPhase(instrument, order);
        }
        if (reason == RejectReason.NULL_VAL && order.stopPrice != 0) {
            reason = checkTrigger(order, instrument);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkRoom(order, instrument);
        }
        if (reason == RejectReason.NULL_VAL
                && !clientOrderId.isNone()
                && !clientOrderIds.admits(account, capacities.idsPerSecond())) {
            reason = RejectReason.CLIENT_ID_RATE;
        }
        return reason == RejectReason.NULL_VAL ? checkRisk(order, instrument, request) : reason;
    }

    private RejectReason checkTicks(OrderIntent order, CoreInstrument instrument) {
        RejectReason reason = TickChecks.checkDivisor(instrument, order.tickDivisor);
        return reason == RejectReason.NULL_VAL
                ? ticks.check(instrument, order.price, order.stopPrice, order.options)
                : reason;
    }

    /** The phase comes first, because the quantity for an amount can depend on the book. */
    private RejectReason completeOptions(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        RejectReason reason = checkPhase(instrument, order);
        if (reason == RejectReason.NULL_VAL && order.options.closesPosition()) {
            reason = options.close(order, exits.position(account, instrument, order.buy), request);
        }
        return reason == RejectReason.NULL_VAL ? options.complete(order, instrument, request) : reason;
    }

    private RejectReason checkTrigger(OrderIntent order, CoreInstrument instrument) {
        boolean reached = order.awaitsActivation()
                ? instrument.triggersAtOnce(order.options.activatesUpwards(order.buy), order.options.activationPrice())
                : instrument.triggersAtOnce(order.buy, order.stopPrice);
        return reached && !order.options.triggersAtOnce() ? RejectReason.STOP_WOULD_TRIGGER : RejectReason.NULL_VAL;
    }

    private RejectReason checkId(ClientId id, boolean lenient) {
        if (id.isNone()) {
            return RejectReason.NULL_VAL;
        }
        if (!id.isText()) {
            return RejectReason.INVALID_CLIENT_ORDER_ID;
        }
        int entry = clientOrderIds.find(id);
        return entry == ClientIds.NONE || (lenient && clientOrderIds.order(entry) < 0)
                ? RejectReason.NULL_VAL
                : RejectReason.DUPLICATE_CLIENT_ORDER_ID;
    }

    private RejectReason checkPhase(CoreInstrument instrument, OrderIntent order) {
        if (!order.inAuction && instrument.book.phase() == Phase.CONTINUOUS) {
            return RejectReason.NULL_VAL;
        }
        if (instrument.delisted || !instrument.book.takes(order.isMarket())) {
            return instrument.delisted ? RejectReason.INSTRUMENT_DELISTED : RejectReason.PHASE_REFUSES_ORDERS;
        }
        boolean stays = order.timeInForce.rests() || (order.isMarket() && order.timeInForce == TimeInForce.IOC);
        boolean canWait = order.isStop() || order.timeInForce.isForAuction() || (stays && order.minimumQuantity == 0);
        return canWait ? RejectReason.NULL_VAL : cannotWait(order);
    }

    private RejectReason cannotWait(OrderIntent order) {
        RejectReason reason = RejectReason.PHASE_REFUSES_ORDER_TYPE;
        return order.minimumQuantity != 0
                ? violation.of(reason, OrderRule.AUCTION_MINIMUM, OrderField.MINIMUM_QUANTITY)
                : violation.of(reason, OrderRule.AUCTION_TIME, OrderField.TIME_IN_FORCE, order.timeInForce.code(), 0);
    }

    /**
     * Returns why the exchange or a side of the book has no room for the account, or NULL_VAL. Orders that leave no
     * open order need no room. An open order with options counts twice, which keeps room for its options and for the
     * exit order of a bracket.
     */
    private RejectReason checkRoom(OrderIntent order, CoreInstrument instrument) {
        int exits = order.hasOptions && order.options.isBracket() ? 1 : 0;
        if (!order.timeInForce.rests() && !order.isStop() && !order.inAuction && exits == 0) {
            return RejectReason.NULL_VAL;
        }
        if (isFullMarginAccount()) {
            return RejectReason.MAX_OPEN_ORDERS;
        }
        int holder = accounts.holder(account);
        int held = accounts.openOrders(holder);
        int open = orders.count() + contingent.count() + exits;
        int smallest = Math.min(capacities.orders(), capacities.ordersPerSide());
        if (Shares.admits(held, open, smallest, Shares.OF_ACCOUNT)) {
            return RejectReason.NULL_VAL;
        }
        RejectReason reason = Shares.check(held, open, capacities.orders(), divisor(holder));
        if (reason == RejectReason.NULL_VAL && (order.buy || exits != 0)) {
            reason = checkRoom(instrument, Side.BUY, holder);
        }
        return reason == RejectReason.NULL_VAL && (!order.buy || exits != 0)
                ? checkRoom(instrument, Side.SELL, holder)
                : reason;
    }

    /**
     * Checks the holder's share of one side. Its orders on both sides count against that share, but never more than the
     * side's total number of orders.
     */
    private RejectReason checkRoom(CoreInstrument instrument, Side side, int holder) {
        int reserved = instrument.hasTriggers() ? instrument.triggers().reservedForExits(side) : 0;
        int used = instrument.book.orderCount(side) + instrument.book.waitingCount(side) + reserved;
        int ofHolder = exposures.find(accounts.accountId(holder), instrument.holding);
        int held = Math.min(used, exposures.openOrders(ofHolder));
        return Shares.check(held, used, capacities.ordersPerSide(), divisor(holder));
    }

    private boolean isFullMarginAccount() {
        return marginAdmission.isFull(account) && !hasOwnLimit(account);
    }

    private boolean hasOwnLimit(int owner) {
        return accountLimits.openOrdersIn(AccountLimits.setOf(owner, /* ofFirm= */ false)) > 0;
    }

    private int divisor(int holder) {
        if (hasOwnLimit(holder)) {
            return Shares.GRANTED;
        }
        return holder == account ? Shares.OF_ACCOUNT : Shares.OF_FIRM;
    }

    private RejectReason checkRisk(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        long value = value(order, instrument, request);
        if (value < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        long atRisk = order.inAuction && !order.buy ? instrument.valueOfSellInAuction(order.quantity, value) : value;
        RejectReason reason = rules.checkSize(account, instrument.limits, order.quantity, atRisk);
        if (reason == RejectReason.NULL_VAL) {
            reason = rules.checkOpenOrders(account);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = rules.checkRate(account, numbering.timestamp);
        }
        if (reason == RejectReason.NULL_VAL
                && !order.timeInForce.isForAuction()
                && PriceChecks.isOutsideCollar(instrument.book, order.buy, order.price, order.stopPrice)) {
            reason = RejectReason.PRICE_COLLAR;
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = checkFunds(order, instrument, value);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = bounds.checkNew(order, account, exposure, instrument, value);
        }
        int firm = accounts.firm(account);
        if (firm != Ledger.NONE && reason == RejectReason.NULL_VAL) {
            reason = firmRisk.checkNew(firm, instrument, order.buy, order.quantity, atRisk);
        }
        return reason == RejectReason.NULL_VAL && order.hasOptions
                ? OptionAdmission.checkExit(order.options, order.quantity, instrument)
                : reason;
    }

    /** Returns the value of the order in quote units without fee, or {@link Money#OVERFLOW}. */
    private long value(OrderIntent order, CoreInstrument instrument, OrderRequest request) {
        if (order.hasPrice()) {
            return instrument.value(order.highestPrice(), order.quantity);
        }
        if (order.isBudget()) {
            return order.funds > Money.MAX / instrument.tickDivisor ? Money.OVERFLOW : order.funds;
        }
        if (order.isMarketInAuction()) {
            return valueInAuction(order, instrument);
        }
        if (order.isMarket()) {
            instrument.book.preview().estimate(request, estimate);
            return instrument.value(estimate.value, 1);
        }
        return instrument.value(order.stopPrice, order.quantity);
    }

    /**
     * Before the first price, a buy may name any funds. If it names none and the book has no quote either, it holds the
     * whole available balance.
     */
    private long valueInAuction(OrderIntent order, CoreInstrument instrument) {
        long price = instrument.auctionPrice(order.buy);
        long funds = order.funds;
        if (order.buy && price == 0 && funds == 0) {
            funds = Math.max(0, balances.available(balances.find(account, instrument.quoteAssetId)));
        }
        if (order.buy && (price == 0 || funds != 0) && instrument.book.guard().market() < 1) {
            price = instrument.book.grid().lowest();
        }
        long least = instrument.value(price, order.quantity);
        return least < 0 || funds > Money.MAX
                ? Money.OVERFLOW
                : Math.max(least, fees.affordable(account, instrument, funds, order.quantity, /* hasLimit= */ true));
    }

    private RejectReason checkFunds(OrderIntent order, CoreInstrument instrument, long value) {
        exposure = exposures.find(order.accountId, instrument.holding);
        RejectReason noRoom = exposure == Exposures.NONE ? holdings.checkRoom(account) : RejectReason.NULL_VAL;
        if (noRoom != RejectReason.NULL_VAL) {
            return noRoom;
        }
        int base = exposure == Exposures.NONE
                ? balances.find(account, instrument.baseAssetId)
                : exposures.baseBalance(exposure);
        // The position limit only applies to buys, so a sell does not need the number of owned lots.
        long ownLots = order.buy ? instrument.lots(balances.total(base)) : 0;
        RejectReason reason =
                rules.checkExposure(account, instrument.limits, exposure, order.buy, order.quantity, ownLots);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (order.hasOptions && order.options.reducesOnly()) {
            reason = exits.admit(order, account, instrument);
            if (reason != RejectReason.NULL_VAL) {
                return reason;
            }
        }
        margin = 0;
        return order.buy ? checkMoney(order, instrument, value) : checkShares(order, instrument, base, value);
    }

    /** A sell may also use shares that exits hold, because exits can be suspended. */
    private RejectReason checkShares(OrderIntent order, CoreInstrument instrument, int base, long value) {
        held = order.suspended ? 0 : instrument.baseUnits(order.quantity);
        if (held < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        if (order.suspended) {
            return RejectReason.NULL_VAL;
        }
        if (order.sellsShort() || accounts.isBorrower(account)) {
            long atMarket = instrument.value(instrument.marketPrice(), order.quantity);
            return checkMargin(order, instrument, order.isStop() ? Math.max(0, atMarket) : value);
        }
        long missing = held - balances.available(base);
        return missing <= 0 || missing <= exits.releasable(account, instrument, -1)
                ? RejectReason.NULL_VAL
                : RejectReason.INSUFFICIENT_SHARES;
    }

    /** An exit only holds money while it can trade at its limit. For a stop price, it gets it when that is reached. */
    private RejectReason checkMoney(OrderIntent order, CoreInstrument instrument, long value) {
        boolean exit = order.isExit();
        long traded = exit && order.options.isOco() ? instrument.value(order.price, order.quantity) : value;
        held = fees.cost(
                account, instrument, traded, tradingLots(order), order.hasPrice() || order.isMarketInAuction());
        if (held < 0 || instrument.baseUnits(order.quantity) < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        if (exit && (order.suspended || order.isStop())) {
            held = 0;
            return RejectReason.NULL_VAL;
        }
        if (order.isMarket() && order.funds != 0 && held > order.funds) {
            return RejectReason.INSUFFICIENT_FUNDS;
        }
        int quote = exposure == Exposures.NONE
                ? balances.find(account, instrument.quoteAssetId)
                : exposures.quoteBalance(exposure);
        return balances.available(quote) >= held && !accounts.isBorrower(account)
                ? RejectReason.NULL_VAL
                : checkMargin(order, instrument, held);
    }

    private long tradingLots(OrderIntent order) {
        return order.isMarket() && !order.inAuction ? estimate.quantity : order.quantity;
    }

    private RejectReason checkMargin(OrderIntent order, CoreInstrument instrument, long amount) {
        MarginAdmission.Request request = marginAdmission.request();
        request.order = -1;
        request.buy = order.buy;
        request.sellsShort = order.sellsShort();
        request.cashOnly = order.cashOnly;
        request.moreLots = order.quantity;
        request.held = held;
        request.lots = tradingLots(order);
        request.amount = amount;
        RejectReason reason = marginAdmission.check(account, instrument);
        margin = marginAdmission.margin();
        return reason;
    }
}
