package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.account.Balances;
import dev.bourse.exchange.account.Ledger;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.money.FirmRisk;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.order.TermChanges;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.risk.Exposures;
import dev.bourse.exchange.risk.FieldChecks;
import dev.bourse.exchange.risk.OrderRule;
import dev.bourse.exchange.risk.PriceChecks;
import dev.bourse.exchange.risk.RiskRules;
import dev.bourse.exchange.risk.Violation;

/**
 * Admits a change of an open order. It applies the checks of the package {@code risk}, and calculates the additional
 * amount to hold. The state does not change. Not thread-safe.
 */
public final class ReplaceAdmission {
    private static final long NONE = ReplaceOrderDecoder.priceNullValue();

    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final Balances balances;
    private final Exposures exposures;
    private final RiskRules rules;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final Fees fees;
    private final OrderMoney money;
    private final FirmRisk firmRisk;
    private final TermChanges changes;
    private final Exits exits;
    private final MarginAdmission marginAdmission;
    private final BoundChecks bounds;
    private final Violation violation;

    private final TickChecks ticks = new TickChecks();

    private long price;
    private long quantity;
    private long stopPrice;
    /** The stop price around which the collar lies, or 0 for the market price. */
    private long collarStop;
    /** The highest limit that the order can get after the change. */
    private long highestPrice;

    /** Whether the order waits for its auction, which has no collar. */
    private boolean parked;

    public ReplaceAdmission(
            CoreTables tables,
            Fees fees,
            OrderMoney money,
            FirmRisk firmRisk,
            TermChanges changes,
            Exits exits,
            MarginAdmission marginAdmission,
            BoundChecks bounds) {
        this.violation = tables.violation;
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.balances = tables.balances;
        this.exposures = tables.exposures;
        this.rules = tables.rules;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.fees = fees;
        this.money = money;
        this.firmRisk = firmRisk;
        this.changes = changes;
        this.exits = exits;
        this.marginAdmission = marginAdmission;
        this.bounds = bounds;
    }

    /** Returns the limit after the change. */
    long price() {
        return price;
    }

    /** Returns the highest price that a buy can pay after the change. */
    long highestPrice() {
        return highestPrice;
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
        if (reason == RejectReason.EXCEEDS_POSITION) {
            return exits.position(orders.account(order), instrument, orders.isBuy(order));
        }
        if (reason == RejectReason.OFF_TICK) {
            return ticks.step();
        }
        return reason == RejectReason.PRICE_COLLAR
                ? PriceChecks.worst(instrument.book, orders.isBuy(order), collarStop)
                : marginAdmission.allowed(
                        reason,
                        bounds.allowed(reason, instrument, firmRisk.limit(reason, orders.account(order), instrument)));
    }

    /** Returns the reason for a rejection, or NULL_VAL. */
    RejectReason check(
            ReplaceOrderDecoder command, CoreInstrument instrument, int order, OrderTerms terms, boolean cashOnly) {
        RejectReason reason = accounts.checkTrading(orders.account(order), orders.accountId(order));
        if (reason == RejectReason.NULL_VAL) {
            reason = changes.check(order, terms);
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = orders.hasOptions(order)
                    ? checkWithOptions(command, instrument, order, terms)
                    : checkFields(command, terms);
        }
        if (instrument.checksTicks && reason == RejectReason.NULL_VAL) {
            reason = checkTicks(instrument, order);
        }
        long lots = quantity - terms.filled;
        if (reason != RejectReason.NULL_VAL || lots <= 0) {
            return reason;
        }
        if (terms.type == OrderType.MARKET || (price == 0 && orders.isBuy(order) && !money.holdsNothing(order))) {
            if (lots > terms.remaining && orders.hasFlag(order, OrderRecords.FUNDS)) {
                return RejectReason.INSUFFICIENT_FUNDS;
            }
            highestPrice = orders.isBuy(order)
                    ? money.priceAtMarket(instrument, order, terms.remaining, lots)
                    : instrument.auctionPrice(false);
        }
        parked = terms.parked;
        if (orders.hasOptions(order) && exceedsAmount(instrument, order, terms)) {
            return aboveAmount(contingent.get(order).options.amount(), /* grows= */ lots > terms.remaining);
        }
        if (changes.peak() > quantity) {
            return violation.of(
                    RejectReason.INVALID_DISPLAY_QUANTITY,
                    OrderRule.ABOVE_QUANTITY,
                    OrderField.DISPLAY_QUANTITY,
                    changes.peak(),
                    quantity);
        }
        if (stopPrice != terms.stopPrice
                && terms.type != OrderType.LIMIT
                && !changes.triggersAtOnce()
                && instrument.triggersAtOnce(orders.isBuy(order), stopPrice)) {
            return RejectReason.STOP_WOULD_TRIGGER;
        }
        reason = checkRisk(instrument, order, terms, cashOnly);
        return reason == RejectReason.NULL_VAL
                ? bounds.checkChange(order, terms, instrument, valuedAt(instrument), lots)
                : reason;
    }

    private RejectReason aboveAmount(long amount, boolean grows) {
        RejectReason reason = RejectReason.EXCEEDS_ORDER_AMOUNT;
        return grows
                ? violation.of(reason, OrderRule.QUANTITY_ABOVE_AMOUNT, OrderField.QUANTITY, quantity, amount)
                : violation.of(reason, OrderRule.PRICE_ABOVE_AMOUNT, OrderField.PRICE, price, amount);
    }

    /** The limit of a stop leg moves with its stop price, and so can leave the grid. */
    private RejectReason checkTicks(CoreInstrument instrument, int order) {
        RejectReason reason = changes.changesBracket()
                ? ticks.check(instrument, price, stopPrice, changes.optionsAfter(order))
                : ticks.check(instrument, price, stopPrice);
        return reason == RejectReason.NULL_VAL && orders.hasOptions(order)
                ? ticks.check(instrument, contingent.get(order).options.ocoLimitAt(stopPrice), 0)
                : reason;
    }

    /**
     * Returns the price at which the order is valued: as for a new order, its limit, else its stop price, else the
     * market price.
     */
    private long valuedAt(CoreInstrument instrument) {
        if (highestPrice != 0) {
            return highestPrice;
        }
        return stopPrice != 0 ? stopPrice : Math.max(0, instrument.book.guard().market());
    }

    private RejectReason checkWithOptions(
            ReplaceOrderDecoder command, CoreInstrument instrument, int order, OrderTerms terms) {
        OrderOptions options = changes.optionsAfter(order);
        boolean buy = orders.isBuy(order);
        if (options.isOco()) {
            terms.stopPrice = options.ocoStopPrice();
        }
        RejectReason reason = checkFields(command, terms);
        boolean movesStop = stopPrice != terms.stopPrice || changes.changesTrail();
        if (reason == RejectReason.NULL_VAL && movesStop && options.activationPrice() != 0 && !options.isOco()) {
            return violation.of(
                    RejectReason.INVALID_STOP_PRICE,
                    OrderRule.STOP_BEFORE_ACTIVATION,
                    OrderField.STOP_PRICE,
                    stopPrice,
                    options.activationPrice());
        }
        if (reason == RejectReason.NULL_VAL && changes.changesTrail()) {
            reason = followNewTrail(command, instrument, buy, options);
        }
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        highestPrice = Math.max(price, options.ocoLimitAt(stopPrice));
        if (price != terms.price || stopPrice != terms.stopPrice || changes.changesBracket()) {
            reason = PriceChecks.checkOptions(instrument.book, buy, price, stopPrice, options, violation);
        }
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        if (options.isTrailing() && (changes.changesTrail() || stopPrice != terms.stopPrice)) {
            changes.restartTrail(order);
        }

        return OptionAdmission.checkExit(options, quantity, instrument);
    }

    /**
     * If the command has no stop price, the new trail starts from the last price, and the limit moves with the stop.
     */
    private RejectReason followNewTrail(
            ReplaceOrderDecoder command, CoreInstrument instrument, boolean buy, OrderOptions options) {
        long last = instrument.book.lastPrice();
        if (command.stopPrice() != NONE || last == OrderBook.NO_PRICE) {
            return RejectReason.NULL_VAL;
        }
        TickTable grid = instrument.book.grid();
        long trailing = options.trailingStop(buy, last, grid);
        if (trailing < 1) {
            return violation.of(
                    RejectReason.INVALID_STOP_PRICE, OrderRule.TRAIL_TOO_WIDE, FieldChecks.trailField(options));
        }
        if (command.price() == NONE && price != 0 && !options.hasFixedLimit()) {
            long shifted = Math.max(grid.lowest(), price + (trailing - stopPrice));
            price = buy ? grid.ceil(shifted) : grid.floor(shifted);
        }
        stopPrice = trailing;
        collarStop = trailing;
        return RejectReason.NULL_VAL;
    }

    /** The core does not know what the filled part has cost, so an order that has traded cannot grow. */
    private boolean exceedsAmount(CoreInstrument instrument, int order, OrderTerms terms) {
        OrderOptions options = contingent.get(order).options;
        boolean grows = quantity > terms.filled + terms.remaining;
        boolean rises = price != 0 && highestPrice > Math.max(terms.price, options.ocoLimitPrice());
        if (options.amount() == 0 || !orders.isBuy(order) || !(grows || rises)) {
            return false;
        }
        long value = instrument.value(highestPrice, quantity);
        return (grows && terms.filled != 0)
                || value < 0
                || value > fees.affordable(orders.account(order), instrument, options.amount(), quantity, true);
    }

    private RejectReason checkFields(ReplaceOrderDecoder command, OrderTerms terms) {
        price = command.price();
        quantity = command.quantity();
        stopPrice = command.stopPrice();
        if (price == NONE && quantity == NONE && stopPrice == NONE && !changes.isNamed()) {
            return RejectReason.NOTHING_TO_REPLACE;
        }
        RejectReason reason = PriceChecks.checkChange(terms, price, stopPrice, violation);
        if (reason == RejectReason.NULL_VAL && quantity != NONE) {
            reason = FieldChecks.checkQuantity(quantity, violation);
        }
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        price = price == NONE ? terms.price : price;
        quantity = quantity == NONE ? terms.filled + terms.remaining : quantity;
        stopPrice = stopPrice == NONE ? terms.stopPrice : stopPrice;
        collarStop = terms.type == OrderType.LIMIT ? 0 : stopPrice;
        highestPrice = price;
        return RejectReason.NULL_VAL;
    }

    private RejectReason checkRisk(CoreInstrument instrument, int order, OrderTerms terms, boolean cashOnly) {
        long lots = quantity - terms.filled;
        long moreLots = lots - terms.remaining;
        int account = orders.account(order);
        boolean buy = orders.isBuy(order);
        long value = instrument.value(valuedAt(instrument), quantity);
        long required =
                money.required(instrument, order, price != 0 && contingent.isExit(order) ? price : highestPrice, lots);
        if (value < 0 || required < 0 || instrument.baseUnits(lots) < 0) {
            return RejectReason.VALUE_OVERFLOW;
        }
        boolean sellsInAuction = !buy && (parked || instrument.book.collects());
        long atRisk = sellsInAuction ? instrument.valueOfSellInAuction(quantity, value) : value;
        RejectReason reason = rules.checkSize(account, instrument.limits, quantity, atRisk);
        if (reason == RejectReason.NULL_VAL) {
            reason = rules.checkRate(account, numbering.timestamp);
        }
        if (reason == RejectReason.NULL_VAL
                && needsCollar(terms, moreLots)
                && !parked
                && PriceChecks.isOutsideCollar(instrument.book, buy, price, collarStop)) {
            reason = RejectReason.PRICE_COLLAR;
        }
        int exposure = orders.exposure(order);
        if (reason == RejectReason.NULL_VAL && moreLots > 0) {
            long ownLots = instrument.lots(balances.total(exposures.baseBalance(exposure)));
            reason = rules.checkExposure(account, instrument.limits, exposure, buy, moreLots, ownLots);
        }
        int firm = accounts.firm(account);
        if (firm != Ledger.NONE && reason == RejectReason.NULL_VAL) {
            reason = firmRisk.checkChange(firm, instrument, buy, quantity, atRisk, moreLots);
        }
        if (reason == RejectReason.NULL_VAL && moreLots > 0 && contingent.isExit(order)) {
            reason = exits.checkGrowth(order, instrument, lots, moreLots);
        }
        return reason == RejectReason.NULL_VAL ? checkFunds(instrument, order, terms, required, cashOnly) : reason;
    }

    private RejectReason checkFunds(
            CoreInstrument instrument, int order, OrderTerms terms, long required, boolean cashOnly) {
        int account = orders.account(order);
        int exposure = orders.exposure(order);
        boolean buy = orders.isBuy(order);
        long lots = quantity - terms.filled;
        long more = required - orders.held(order);
        boolean risksMore = more > 0 || lots > terms.remaining || (buy ? price > terms.price : price < terms.price);
        // A short sale needs more margin at a higher price, so only a plain reduction skips the check.
        risksMore |= numbering.version.since(4) && (price != terms.price || stopPrice != terms.stopPrice);
        if (!risksMore || money.holdsNothing(order)) {
            return RejectReason.NULL_VAL;
        }
        long available = balances.available(buy ? exposures.quoteBalance(exposure) : exposures.baseBalance(exposure));
        if (!accounts.isBorrower(account)
                && (more <= available || (!buy && more <= available + exits.releasable(account, instrument, order)))) {
            return RejectReason.NULL_VAL;
        }
        MarginAdmission.Request request = marginAdmission.request();
        request.order = order;
        request.buy = buy;
        request.sellsShort = contingent.sellsShort(order);
        request.cashOnly = cashOnly;
        request.moreLots = lots - terms.remaining;
        request.held = required;
        request.lots = lots;
        long sold = terms.type == OrderType.LIMIT ? price : instrument.marketPrice();
        request.amount = buy ? required : Math.max(0, instrument.value(sold, lots));
        return marginAdmission.check(account, instrument);
    }

    /** An order whose prices do not change can be reduced even outside the collar, but cannot grow there. */
    private boolean needsCollar(OrderTerms terms, long moreLots) {
        return price != terms.price || stopPrice != terms.stopPrice || moreLots > 0;
    }
}
