package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.core.money.KeyRisk;
import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.order.ProtocolReasons;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.order.TermChanges;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.IncomingOrder;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelOrderDecoder;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.protocol.SelfTradeScope;
import dev.bourse.exchange.risk.AccountLimits;

/**
 * Executes commands that place, replace and cancel single orders. Each method returns the reason for a rejection, or
 * NULL_VAL. Not thread-safe.
 */
public final class OrderCommands {
    private final OutputNumbering numbering;
    private final Accounts accounts;
    private final AccountLimits accountLimits;
    private final Instruments instruments;
    private final Markets markets;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final KeyRisk keyRisk;
    private final TermChanges termChanges;
    private final Settlement settlement;
    private final Exits exits;
    private final OrderAdmission admission;
    private final ReplaceAdmission change;
    private final KeyAdmission key;
    private final DryRun dryRun;

    private final OrderIntent plain = new OrderIntent();
    private final OrderIntent withOptions = new OrderIntent();
    private final PlaceOrderDecoder plainFields = new PlaceOrderDecoder();
    private final ReplaceOrderDecoder plainChange = new ReplaceOrderDecoder();
    private final OrderRequest request = new OrderRequest();
    private final OrderTerms terms = new OrderTerms();

    /** Not part of the state and never read. It prevents the compiler from removing the reads ahead. */
    @SuppressWarnings("UnusedVariable")
    private long readAhead;

    public OrderCommands(
            CoreTables tables,
            KeyRisk keyRisk,
            TermChanges termChanges,
            Settlement settlement,
            Exits exits,
            OrderAdmission admission,
            ReplaceAdmission change,
            KeyAdmission key,
            DryRun dryRun) {
        this.numbering = tables.numbering;
        this.accounts = tables.accounts;
        this.accountLimits = tables.accountLimits;
        this.instruments = tables.instruments;
        this.markets = tables.markets;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.keyRisk = keyRisk;
        this.termChanges = termChanges;
        this.settlement = settlement;
        this.exits = exits;
        this.admission = admission;
        this.change = change;
        this.key = key;
        this.dryRun = dryRun;
        withOptions.hasOptions = true;
    }

    /** Places an order that has no options. */
    public RejectReason place(PlaceOrderDecoder command, CommandSubject subject) {
        plain.tickDivisor = 0;
        plain.lenient = false;
        plain.cashOnly = false;
        return place(command, plain, /* dryRunFlag= */ 0, /* hasKey= */ false, subject);
    }

    /** Places an order that has options or an API key, or previews one. */
    public RejectReason place(PlaceOrderWithOptionsDecoder command, CommandSubject subject) {
        withOptions.options.read(command);
        plainFields.wrap(
                command.buffer(), command.offset(), PlaceOrderDecoder.BLOCK_LENGTH, PlaceOrderDecoder.SCHEMA_VERSION);
        if (!key.set(command.keyId(), command.keyMaxOrderValue(), command.keyMaxDayValue(), command.keyCollarBps())) {
            return RejectReason.INVALID_LIMIT;
        }
        if (command.triggerAtOnceRaw() > Flag.YES.value()
                || command.reduceOnlyRaw() > Flag.YES.value()
                || command.closePositionRaw() > Flag.YES.value()
                || command.cashOnlyRaw() > Flag.YES.value()
                || command.lenientRaw() > Flag.YES.value()
                || command.selfTradeScopeRaw() > SelfTradeScope.FIRM.value()) {
            return RejectReason.MALFORMED;
        }
        boolean hasKey = command.keyId() != 0;
        boolean cashOnly = command.cashOnly() == Flag.YES;
        boolean lenient = command.lenient() == Flag.YES;
        boolean needsLongCommand = hasKey || command.tickDivisor() != 0 || cashOnly || lenient;
        OrderIntent intent = needsLongCommand && withOptions.options.isEmpty() ? plain : withOptions;
        intent.tickDivisor = command.tickDivisor();
        intent.lenient = lenient;
        intent.cashOnly = cashOnly;
        RejectReason reason = place(plainFields, intent, command.dryRunRaw(), hasKey, subject);
        keyRisk.withdraw();
        return reason;
    }

    private RejectReason place(
            PlaceOrderDecoder command, OrderIntent intent, int dryRunFlag, boolean hasKey, CommandSubject subject) {
        boolean readable = intent.read(command);
        subject.set(intent.accountId, intent.instrumentId, 0);
        subject.clientId.read(command.buffer(), command.offset() + PlaceOrderDecoder.clientOrderIdEncodingOffset());
        if (!readable || dryRunFlag > 1) {
            return RejectReason.MALFORMED;
        }
        CoreInstrument instrument = instruments.find(intent.instrumentId);
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        IncomingOrder.fill(request, orders.nextOrderId(), intent, instrument);
        request.displayedOnly = dryRunFlag != 0;
        RejectReason reason = admission.check(intent, subject.clientId, instrument, request);
        request.suspended = intent.suspended || intent.awaitsActivation();
        if (reason == RejectReason.NULL_VAL && isPricedStopLoss(intent, instrument) && numbering.version.since(4)) {
            // A stop loss waits for liquidity, here at its maximum price.
            request.kind(request.type, TimeInForce.GTC, request.selfTradePrevention);
        }
        if (reason == RejectReason.NULL_VAL && hasKey) {
            reason = key.checkNew(admission.account(), instrument, intent, request, admission.held());
            if (reason != RejectReason.NULL_VAL) {
                subject.allowed = key.allowed();
                return reason;
            }
        }
        if (reason == RejectReason.NULL_VAL) {
            reason = dryRunFlag == 0
                    ? enter(intent, instrument, subject)
                    : dryRun.run(instrument, request, admission.held(), admission.margin());
        }
        if (reason == RejectReason.CANNOT_FILL && intent.lenient && dryRunFlag == 0) {
            reason = acceptAndCancel(intent, instrument, subject);
        }
        if (reason != RejectReason.NULL_VAL) {
            subject.allowed = admission.allowed(reason, intent, instrument);
        }
        return reason;
    }

    /** A buy stop that covers a short position is a stop loss, even if it is not marked as an exit. */
    private boolean isPricedStopLoss(OrderIntent intent, CoreInstrument instrument) {
        return intent.type == OrderType.STOP
                && intent.hasPrice()
                && intent.timeInForce == TimeInForce.IOC
                && (intent.isExit()
                        || (intent.buy
                                && intent.quantity
                                        <= exits.position(admission.account(), instrument, /* buy= */ true)));
    }

    private RejectReason enter(OrderIntent intent, CoreInstrument instrument, CommandSubject subject) {
        OrderBook book = settlement.book(instrument);
        if (exits.areInTheWay(admission.account(), instrument, intent.buy, intent.quantity)
                && !intent.suspended
                && ProtocolReasons.of(book.preview().check(request)) == RejectReason.NULL_VAL) {
            exits.makeRoom(admission.account(), instrument, intent.buy, intent.quantity, -1);
        }
        settlement
                .incoming()
                .place(intent, subject.clientId, admission.held(), admission.account(), admission.exposure());
        subject.matched = true;
        RejectReason reason = ProtocolReasons.of(book.place(request));
        if (intent.inAuction
                && reason == RejectReason.NULL_VAL
                && book.firstOfNextDay() == 0
                && isDayOver(instrument)) {
            book.setFirstOfNextDay(request.orderId);
        }
        return reason;
    }

    /** An instrument that an operator has halted stays so when its market closes. */
    private boolean isDayOver(CoreInstrument instrument) {
        Phase phase = instrument.book.phase();
        return phase == Phase.CLOSED
                || (phase == Phase.HALTED && markets.at(instrument.marketId).isClosedByCalendar());
    }

    /** The book takes the order as a suspended one, which cannot trade before it is cancelled. */
    private RejectReason acceptAndCancel(OrderIntent intent, CoreInstrument instrument, CommandSubject subject) {
        request.kind(request.type, TimeInForce.IOC, request.selfTradePrevention);
        request.suspended = true;
        RejectReason reason = enter(intent, instrument, subject);
        if (reason == RejectReason.NULL_VAL) {
            settlement.cancel(instrument, request.user, CancelReason.UNFILLED);
        }
        return reason;
    }

    /** Changes the limit, the quantity or the stop price of an order. */
    public RejectReason replace(ReplaceOrderDecoder command, CommandSubject subject) {
        RejectReason reason =
                replace(command, /* hasKey= */ false, /* cashOnly= */ false, /* tickDivisor= */ 0, subject);
        termChanges.clear();
        return reason;
    }

    /** Changes any terms of an order, within the limits of an API key. */
    public RejectReason replace(ReplaceOrderWithKeyDecoder command, CommandSubject subject) {
        if (!key.set(command.keyId(), command.keyMaxOrderValue(), command.keyMaxDayValue(), command.keyCollarBps())) {
            return RejectReason.INVALID_LIMIT;
        }
        plainChange.wrap(
                command.buffer(),
                command.offset(),
                ReplaceOrderDecoder.BLOCK_LENGTH,
                ReplaceOrderDecoder.SCHEMA_VERSION);
        boolean cashOnly = command.cashOnlyRaw() == Flag.YES.value();
        RejectReason reason = termChanges.read(command) && command.cashOnlyRaw() <= Flag.YES.value()
                ? replace(plainChange, command.keyId() != 0, cashOnly, command.tickDivisor(), subject)
                : RejectReason.MALFORMED;
        termChanges.clear();
        keyRisk.withdraw();
        return reason;
    }

    private RejectReason replace(
            ReplaceOrderDecoder command, boolean hasKey, boolean cashOnly, int tickDivisor, CommandSubject subject) {
        subject.clientId.read(command.buffer(), command.offset() + ReplaceOrderDecoder.clientOrderIdEncodingOffset());
        int order = find(command.accountId(), command.orderId(), subject);
        RejectReason reason = access(order, subject.accountId);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        readAhead += orders.readAhead(order);
        subject.instrumentId = orders.instrumentId(order);
        CoreInstrument instrument = instruments.get(subject.instrumentId);
        long orderId = orders.orderId(order);
        instrument.book.find(orderId, terms);
        reason = TickChecks.checkDivisor(instrument, tickDivisor);
        reason = reason == RejectReason.NULL_VAL ? change.check(command, instrument, order, terms, cashOnly) : reason;
        if (reason != RejectReason.NULL_VAL) {
            subject.allowed = change.allowed(reason, instrument, order);
            return reason;
        }
        reason = hasKey ? key.checkChange(instrument, order, terms, change) : reason;
        if (reason != RejectReason.NULL_VAL) {
            subject.allowed = key.allowed();
            return reason;
        }
        int account = orders.account(order);
        OrderBook book = settlement.book(instrument);
        makeRoom(instrument, order, change.quantity() - terms.filled - terms.remaining);
        settlement.incoming().replace(terms.remaining, change.quantity(), change.stopPrice(), /* byCore= */ false);
        reason = ProtocolReasons.of(
                termChanges.peak() == 0
                        ? book.replace(
                                orderId, subject.accountId, change.price(), change.quantity(), change.stopPrice())
                        : replaceWithPeak(book, orderId, subject.accountId));
        if (reason == RejectReason.NULL_VAL) {
            accountLimits.countOrder(account, numbering.timestamp);
            subject.matched = true;
        } else if (reason == RejectReason.PHASE_REFUSES_ORDER_TYPE
                && !book.phase().collects()) {
            return RejectReason.PHASE_REFUSES_ORDERS;
        }
        return reason;
    }

    /** Suspends exits only for a change that the book will accept, because a rejected command must change nothing. */
    private void makeRoom(CoreInstrument instrument, int order, long moreLots) {
        int account = orders.account(order);
        if (moreLots > 0
                && exits.areInTheWay(account, instrument, orders.isBuy(order), moreLots)
                && !contingent.isSuspended(order)
                && instrument.book.mayGrow(orders.orderId(order), change.price())) {
            exits.makeRoom(account, instrument, orders.isBuy(order), moreLots, order);
        }
    }

    private dev.bourse.exchange.matching.RejectReason replaceWithPeak(OrderBook book, long orderId, int accountId) {
        terms.price = change.price();
        terms.remaining = change.quantity() - terms.filled;
        terms.stopPrice = change.stopPrice();
        terms.displayQuantity = termChanges.peak();
        return book.replaceIceberg(orderId, accountId, terms);
    }

    /** Cancels an order by its id or its client order id. */
    public RejectReason cancel(CancelOrderDecoder command, CommandSubject subject) {
        subject.clientId.read(command.buffer(), command.offset() + CancelOrderDecoder.clientOrderIdEncodingOffset());
        int order = find(command.accountId(), command.orderId(), subject);
        RejectReason reason = access(order, subject.accountId);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        readAhead += orders.readAhead(order);
        CoreInstrument instrument = instruments.get(orders.instrumentId(order));
        return ProtocolReasons.of(settlement.book(instrument).cancel(orders.orderId(order), subject.accountId));
    }

    /** Returns the number of the order that a command identifies by order id or by client order id, or -1. */
    private int find(int accountId, long orderId, CommandSubject subject) {
        boolean named = orderId != CancelOrderDecoder.orderIdNullValue();
        subject.set(accountId, 0, named ? orderId : 0);
        return named ? orders.find(orderId) : orders.findByClient(subject.clientId);
    }

    private RejectReason access(int order, int accountId) {
        if (order < 0) {
            RejectReason account = accounts.checkOpen(accounts.find(accountId));
            return account != RejectReason.NULL_VAL ? account : RejectReason.UNKNOWN_ORDER;
        }
        return orders.accountId(order) == accountId ? RejectReason.NULL_VAL : RejectReason.NOT_THE_OWNER;
    }
}
