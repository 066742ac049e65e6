package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderTerms;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.TimeInForce;
import dev.bourse.exchange.order.OrderIntent;
import dev.bourse.exchange.protocol.CancelOrderDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.PlaceOrderDecoder;
import dev.bourse.exchange.protocol.PlaceOrderWithOptionsDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ReplaceOrderDecoder;
import dev.bourse.exchange.protocol.ReplaceOrderWithKeyDecoder;
import dev.bourse.exchange.protocol.SelfTradeScope;

/**
 * Executes commands that place, replace and cancel single orders. Each method returns the reason for a rejection, or
 * NULL_VAL. Not thread-safe.
 */
final class OrderCommands {
    private final CoreState state;
    private final OrderRecords orders;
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

    OrderCommands(CoreState state) {
        this.state = state;
        orders = state.orders;
        admission = new OrderAdmission(state);
        change = new ReplaceAdmission(state);
        key = new KeyAdmission(state);
        dryRun = new DryRun(state);
        withOptions.hasOptions = true;
    }

    RejectReason place(PlaceOrderDecoder command, CommandSubject subject) {
        plain.tickDivisor = 0;
        return place(command, plain, /* dryRunFlag= */ 0, /* hasKey= */ false, subject);
    }

    RejectReason place(PlaceOrderWithOptionsDecoder command, CommandSubject subject) {
        withOptions.options.read(command);
        plainFields.wrap(
                command.buffer(), command.offset(), PlaceOrderDecoder.BLOCK_LENGTH, PlaceOrderDecoder.SCHEMA_VERSION);
        if (!key.set(command.keyId(), command.keyMaxOrderValue(), command.keyMaxDayValue(), command.keyCollarBps())) {
            return RejectReason.INVALID_LIMIT;
        }
        if (command.triggerAtOnceRaw() > Flag.YES.value()
                || command.reduceOnlyRaw() > Flag.YES.value()
                || command.selfTradeScopeRaw() > SelfTradeScope.FIRM.value()) {
            return RejectReason.MALFORMED;
        }
        boolean hasKey = command.keyId() != 0;
        OrderIntent intent =
                (hasKey || command.tickDivisor() != 0) && withOptions.options.isEmpty() ? plain : withOptions;
        intent.tickDivisor = command.tickDivisor();
        RejectReason reason = place(plainFields, intent, command.dryRunRaw(), hasKey, subject);
        state.keyRisk.withdraw();
        return reason;
    }

    private RejectReason place(
            PlaceOrderDecoder command, OrderIntent intent, int dryRunFlag, boolean hasKey, CommandSubject subject) {
        boolean readable = intent.read(command);
        subject.set(intent.accountId, intent.instrumentId, 0);
        subject.clientId.read(command.buffer(), command.offset() + PlaceOrderDecoder.clientOrderIdEncodingOffset());
        if (!readable || dryRunFlag > 1 || (intent.timeInForce.isForAuction() && !state.version.since(3))) {
            return RejectReason.MALFORMED;
        }
        CoreInstrument instrument = state.instruments.find(intent.instrumentId);
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        fill(request, orders.nextOrderId(), intent, instrument);
        request.displayedOnly = dryRunFlag != 0;
        RejectReason reason = admission.check(intent, subject.clientId, instrument, request);
        request.suspended = intent.suspended;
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
                    : dryRun.run(
                            instrument,
                            request,
                            admission.held(),
                            intent.sellsShort() ? state.shortAdmission.collateral() : 0);
        }
        if (reason != RejectReason.NULL_VAL) {
            subject.allowed = admission.allowed(reason, intent, instrument);
        }
        return reason;
    }

    private RejectReason enter(OrderIntent intent, CoreInstrument instrument, CommandSubject subject) {
        state.settlement.begin(instrument);
        if (state.exits.areInTheWay(admission.account(), instrument, intent.buy, intent.quantity)
                && !intent.suspended
                && ProtocolReasons.of(instrument.book.preview().check(request)) == RejectReason.NULL_VAL) {
            state.exits.makeRoom(admission.account(), instrument, intent.buy, intent.quantity, -1);
        }
        state.settlement
                .incoming()
                .place(intent, subject.clientId, admission.held(), admission.account(), admission.exposure());
        RejectReason reason = ProtocolReasons.of(instrument.book.place(request));
        state.contingencies.follow(instrument);
        return reason;
    }

    RejectReason replace(ReplaceOrderDecoder command, CommandSubject subject) {
        RejectReason reason = replace(command, /* hasKey= */ false, /* tickDivisor= */ 0, subject);
        state.termChanges.clear();
        return reason;
    }

    RejectReason replace(ReplaceOrderWithKeyDecoder command, CommandSubject subject) {
        if (!key.set(command.keyId(), command.keyMaxOrderValue(), command.keyMaxDayValue(), command.keyCollarBps())) {
            return RejectReason.INVALID_LIMIT;
        }
        plainChange.wrap(
                command.buffer(),
                command.offset(),
                ReplaceOrderDecoder.BLOCK_LENGTH,
                ReplaceOrderDecoder.SCHEMA_VERSION);
        RejectReason reason = state.termChanges.read(command)
                ? replace(plainChange, command.keyId() != 0, command.tickDivisor(), subject)
                : RejectReason.MALFORMED;
        state.termChanges.clear();
        state.keyRisk.withdraw();
        return reason;
    }

    private RejectReason replace(ReplaceOrderDecoder command, boolean hasKey, int tickDivisor, CommandSubject subject) {
        subject.clientId.read(command.buffer(), command.offset() + ReplaceOrderDecoder.clientOrderIdEncodingOffset());
        int order = find(command.accountId(), command.orderId(), subject);
        RejectReason reason = access(order, subject.accountId);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        readAhead += state.readAhead(order);
        subject.instrumentId = orders.instrumentId(order);
        CoreInstrument instrument = state.instruments.get(subject.instrumentId);
        long orderId = orders.orderId(order);
        instrument.book.find(orderId, terms);
        reason = TickChecks.checkDivisor(instrument, tickDivisor);
        reason = reason == RejectReason.NULL_VAL ? change.check(command, instrument, order, terms) : reason;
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
        state.settlement.begin(instrument);
        makeRoom(instrument, order, change.quantity() - terms.filled - terms.remaining);
        state.settlement
                .incoming()
                .replace(terms.remaining, change.quantity(), change.stopPrice(), /* byCore= */ false);
        reason = ProtocolReasons.of(
                state.termChanges.peak() == 0
                        ? instrument.book.replace(
                                orderId, subject.accountId, change.price(), change.quantity(), change.stopPrice())
                        : replaceWithPeak(instrument, orderId, subject.accountId));
        if (reason == RejectReason.NULL_VAL) {
            state.accountLimits.countOrder(account, state.numbering.timestamp);
            state.contingencies.follow(instrument);
        } else if (reason == RejectReason.PHASE_REFUSES_ORDER_TYPE
                && state.version.since(3)
                && !instrument.book.phase().collects()) {
            return RejectReason.PHASE_REFUSES_ORDERS;
        }
        return reason;
    }

    /** Exits only give way to a change that the book will accept, because a rejected command changes nothing. */
    private void makeRoom(CoreInstrument instrument, int order, long moreLots) {
        int account = orders.account(order);
        if (moreLots > 0
                && state.exits.areInTheWay(account, instrument, orders.isBuy(order), moreLots)
                && !state.contingent.isSuspended(order)
                && instrument.book.mayGrow(orders.orderId(order), change.price())) {
            state.exits.makeRoom(account, instrument, orders.isBuy(order), moreLots, order);
        }
    }

    private dev.bourse.exchange.matching.RejectReason replaceWithPeak(
            CoreInstrument instrument, long orderId, int accountId) {
        terms.price = change.price();
        terms.remaining = change.quantity() - terms.filled;
        terms.stopPrice = change.stopPrice();
        terms.displayQuantity = state.termChanges.peak();
        return instrument.book.replaceIceberg(orderId, accountId, terms);
    }

    RejectReason cancel(CancelOrderDecoder command, CommandSubject subject) {
        subject.clientId.read(command.buffer(), command.offset() + CancelOrderDecoder.clientOrderIdEncodingOffset());
        int order = find(command.accountId(), command.orderId(), subject);
        RejectReason reason = access(order, subject.accountId);
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        readAhead += state.readAhead(order);
        CoreInstrument instrument = state.instruments.get(orders.instrumentId(order));
        state.settlement.begin(instrument);
        return ProtocolReasons.of(instrument.book.cancel(orders.orderId(order), subject.accountId));
    }

    /** Returns the number of the order that a command identifies by order id or by client order id, or -1. */
    private int find(int accountId, long orderId, CommandSubject subject) {
        boolean named = orderId != CancelOrderDecoder.orderIdNullValue();
        subject.set(accountId, 0, named ? orderId : 0);
        return named ? orders.find(orderId) : orders.findByClient(subject.clientId);
    }

    private RejectReason access(int order, int accountId) {
        if (order < 0) {
            RejectReason account = state.accounts.checkOpen(state.accounts.find(accountId));
            return account != RejectReason.NULL_VAL ? account : RejectReason.UNKNOWN_ORDER;
        }
        return orders.accountId(order) == accountId ? RejectReason.NULL_VAL : RejectReason.NOT_THE_OWNER;
    }

    /** Converts the intent into a request to the book. GTD orders become GTC, because the core expires them. */
    static void fill(OrderRequest to, long orderId, OrderIntent intent, CoreInstrument instrument) {
        TimeInForce timeInForce = intent.timeInForce == TimeInForce.GTD ? TimeInForce.GTC : intent.timeInForce;
        to.limit(
                orderId,
                intent.accountId,
                (int) orderId & OrderRecords.MAX_NUMBER,
                intent.buy ? dev.bourse.exchange.matching.Side.BUY : dev.bourse.exchange.matching.Side.SELL,
                timeInForce,
                intent.isBudget() ? budgetInTicks(intent, instrument) : intent.price,
                intent.quantity);
        // A buy stop order has a maximum price, which determines the held amount before the order triggers.
        OrderType type = intent.type == OrderType.STOP && intent.buy ? OrderType.STOP_LIMIT : intent.type;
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
