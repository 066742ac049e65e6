package dev.bourse.fix.order;

import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderPreviewedDecoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.risk.BrokenRule;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import quickfix.field.AvgPx;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.ClOrdLinkID;
import quickfix.field.CommCurrency;
import quickfix.field.CommType;
import quickfix.field.Commission;
import quickfix.field.CumQty;
import quickfix.field.CxlRejReason;
import quickfix.field.CxlRejResponseTo;
import quickfix.field.ExecID;
import quickfix.field.ExecRefID;
import quickfix.field.ExecRestatementReason;
import quickfix.field.ExecType;
import quickfix.field.ExpireTime;
import quickfix.field.GrossTradeAmt;
import quickfix.field.Headline;
import quickfix.field.LastLiquidityInd;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MassActionReportID;
import quickfix.field.MassCancelRejectReason;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MaxFloor;
import quickfix.field.MsgType;
import quickfix.field.NoLinesOfText;
import quickfix.field.OrdRejReason;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.SecondaryExecID;
import quickfix.field.StopPx;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotalAffectedOrders;
import quickfix.field.TradingSessionSubID;
import quickfix.field.TrdMatchID;

/** Writes the messages about the orders of a client. */
public final class OrderReports {
    static final String NONE = "NONE";

    /** The end of the year 9999. FIX cannot write a later time. */
    private static final long MAX_TIME_MICROS = 253_402_300_799_999_999L;

    private final OrderClient client;

    OrderReports(OrderClient client) {
        this.client = client;
    }

    /** The Text for a problem: the error code of the REST API, and the reason. */
    public static String text(Problem problem) {
        return problem.code().wireName() + ": " + problem.detail();
    }

    /** The reject for a type of message that has no specific way to report a problem. */
    public static FixBody businessReject(String type, int number, Problem problem) {
        return new FixBody(MsgType.BUSINESS_MESSAGE_REJECT)
                .put(RefSeqNum.FIELD, number)
                .put(RefMsgType.FIELD, type)
                .put(
                        BusinessRejectReason.FIELD,
                        problem.code().status() == 403
                                ? BusinessRejectReason.NOT_AUTHORIZED
                                : BusinessRejectReason.OTHER)
                .put(Text.FIELD, text(problem));
    }

    ListedInstrument instrument(OrderIdentity order) {
        return client.model().instrument(order.instrument()).orElseThrow();
    }

    /** A report without an execution. LastQty is 0, because some clients read a report without it as an execution. */
    FixBody change(SessionOrder order, char execType) {
        return state(order, execType).put(LastQty.FIELD, 0);
    }

    FixBody status(SessionOrder order) {
        return change(order, ExecType.ORDER_STATUS).put(ExecID.FIELD, client.nextExecId());
    }

    /** A change that the client did not ask for. */
    FixBody restated(SessionOrder order, String why) {
        return change(order, ExecType.RESTATED)
                .put(ExecRestatementReason.FIELD, ExecRestatementReason.MARKET_OPTION)
                .put(Text.FIELD, why);
    }

    /** The exchange has reduced the quantity of an order. */
    FixBody reduced(SessionOrder order) {
        return change(order, ExecType.RESTATED)
                .put(ExecRestatementReason.FIELD, ExecRestatementReason.PARTIAL_DECLINE_OF_ORDERQTY)
                .put(Text.FIELD, "reduced");
    }

    FixBody trade(SessionOrder order, ExecutedDecoder event) {
        ListedInstrument instrument = instrument(order.identity);
        FixBody report = state(order, ExecType.TRADE)
                .put(LastQty.FIELD, instrument.lot().text(event.quantity()))
                .put(LastPx.FIELD, price(instrument, order, event.price()))
                .put(client.isFix50() ? TrdMatchID.FIELD : SecondaryExecID.FIELD, event.matchId());
        withFee(report, instrument, event.fee(), event.baseFee());
        return switch (event.liquidity()) {
            case MAKER -> report.put(LastLiquidityInd.FIELD, LastLiquidityInd.ADDED_LIQUIDITY);
            case TAKER -> report.put(LastLiquidityInd.FIELD, LastLiquidityInd.REMOVED_LIQUIDITY);
            // FIX 4.4 has no code for an auction.
            case AUCTION, NULL_VAL ->
                client.isFix50() ? report.put(LastLiquidityInd.FIELD, LastLiquidityInd.AUCTION) : report;
        };
    }

    /** A cancellation repeats the terms that are void, and a correction has the new ones. */
    FixBody amended(@Nullable SessionOrder known, TradeAmendedDecoder event) {
        ListedInstrument instrument =
                client.model().instrument(event.instrumentId()).orElseThrow();
        int divisor = instrument.ticks().divisorAt(event.outputNumber());
        SessionOrder order =
                known == null ? stored(event.orderId()).orElseGet(() -> SessionOrder.of(event, divisor)) : known;
        boolean cancels = event.quantity() == 0;
        FixBody report = state(order, cancels ? ExecType.TRADE_CANCEL : ExecType.TRADE_CORRECT)
                .put(ExecRefID.FIELD, event.previousId())
                .put(LastQty.FIELD, instrument.lot().text(cancels ? event.oldQuantity() : event.quantity()))
                .put(LastPx.FIELD, instrument.tick(divisor).text(cancels ? event.oldPrice() : event.price()))
                .put(client.isFix50() ? TrdMatchID.FIELD : SecondaryExecID.FIELD, event.matchId())
                .put(Text.FIELD, event.reason());
        return cancels
                ? withFee(report, instrument, event.oldFee(), event.oldBaseFee())
                : withFee(report, instrument, event.fee(), event.baseFee());
    }

    /** An execution pays in one of the two assets. Only the base asset is named. */
    private static FixBody withFee(FixBody report, ListedInstrument instrument, long fee, long baseFee) {
        report.put(
                        Commission.FIELD,
                        baseFee == 0
                                ? instrument.quote().text(fee)
                                : instrument.base().text(baseFee))
                .put(CommType.FIELD, CommType.ABSOLUTE);
        return baseFee == 0
                ? report
                : report.put(CommCurrency.FIELD, instrument.base().symbol());
    }

    /** A report on a new order that the exchange has not accepted. */
    FixBody unaccepted(PendingRequest request, char execType, char status) {
        ListedInstrument instrument = instrument(request.order());
        String quantity = instrument.lot().text(request.placed().quantity());
        return withoutOrder(request.report(), execType, status)
                .put(ClOrdID.FIELD, request.clientId())
                .put(Symbol.FIELD, instrument.symbol())
                .put(OrderCodes.SIDE, OrderCodes.side(request.order()))
                .put(OrderQty.FIELD, request.placed().quantity() == 0 ? "" : quantity)
                .put(LeavesQty.FIELD, status == OrdStatus.PENDING_NEW ? quantity : "0");
    }

    /** What the order of a dry run would do. */
    FixBody preview(PendingRequest request, OrderPreviewedDecoder event) {
        ListedInstrument instrument = instrument(request.order());
        FixBody report = request.report()
                .put(OrderID.FIELD, NONE)
                .put(ClOrdID.FIELD, request.clientId())
                .put(ExecType.FIELD, ExecType.CALCULATED)
                .put(OrdStatus.FIELD, OrdStatus.CALCULATED)
                .put(Symbol.FIELD, instrument.symbol())
                .put(OrderCodes.SIDE, OrderCodes.side(request.order()))
                .put(OrderQty.FIELD, instrument.lot().text(event.quantity()))
                .put(LeavesQty.FIELD, instrument.lot().text(event.remaining()))
                .put(CumQty.FIELD, instrument.lot().text(event.filled()))
                .put(AvgPx.FIELD, event.filled() == 0 ? "0" : instrument.averagePrice(event.filled(), event.value()))
                .put(LastQty.FIELD, 0)
                .put(GrossTradeAmt.FIELD, instrument.quote().text(event.value()));
        return withFee(report, instrument, event.fee(), event.baseFee());
    }

    /** A report on a request that did not go to the exchange. It repeats the fields of the request. */
    FixBody refused(OrderFields request, char execType, Problem problem) {
        FixBody report = withoutOrder(new FixBody(MsgType.EXECUTION_REPORT), execType, OrdStatus.REJECTED)
                .putAll(EchoedFields.boundedParties(request.message()))
                .put(ExecID.FIELD, client.nextExecId())
                .put(ClOrdID.FIELD, request.text(ClOrdID.FIELD))
                .put(OrderCodes.ACCOUNT, request.text(OrderCodes.ACCOUNT))
                .put(Symbol.FIELD, request.has(Symbol.FIELD) ? request.text(Symbol.FIELD) : RequestTags.NO_SYMBOL)
                .put(
                        OrderCodes.SIDE,
                        request.has(OrderCodes.SIDE)
                                ? request.text(OrderCodes.SIDE).charAt(0)
                                : quickfix.field.Side.UNDISCLOSED)
                .put(OrderQty.FIELD, request.text(OrderQty.FIELD))
                .put(LeavesQty.FIELD, 0);
        return because(report, problem);
    }

    /**
     * Rejects a new order with the state of the existing order that has its ClOrdID, so that the client does not
     * consider that order dead.
     */
    FixBody duplicate(SessionOrder existing, String clientId) {
        return state(existing, ExecType.REJECTED, clientId).put(LastQty.FIELD, 0);
    }

    /** The order with an id in the gateway's model, if the client may see it. */
    Optional<SessionOrder> stored(long id) {
        return client.model()
                .order(id)
                .filter(order -> client.mayRead(order.account()))
                .map(SessionOrder::of);
    }

    /** Confirms the cancel of an order that the session does not follow. The model may have deleted it by now. */
    FixBody cancelledForeign(PendingRequest request, OrderCancelledDecoder event) {
        ListedInstrument instrument = instrument(request.order());
        String average = stored(event.orderId())
                .map(order -> averagePrice(instrument, order))
                .orElse("0");
        return request.report()
                .put(OrderID.FIELD, event.orderId())
                .put(ClOrdID.FIELD, request.clientId())
                .put(OrigClOrdID.FIELD, request.originalId())
                .put(ExecType.FIELD, ExecType.CANCELED)
                .put(OrdStatus.FIELD, OrdStatus.CANCELED)
                .put(Symbol.FIELD, instrument.symbol())
                .put(OrderCodes.SIDE, OrderCodes.side(request.order()))
                .put(OrderQty.FIELD, instrument.lot().text(event.filled() + event.quantity()))
                .put(LeavesQty.FIELD, 0)
                .put(CumQty.FIELD, instrument.lot().text(event.filled()))
                .put(AvgPx.FIELD, average)
                .put(LastQty.FIELD, 0);
    }

    /** The order with a client order id in the gateway's model, if the client may see it. */
    Optional<SessionOrder> stored(int account, String clientId) {
        return client.model()
                .account(account)
                .flatMap(found -> found.orderOfClient(clientId))
                .filter(order -> client.mayRead(order.account()))
                .map(SessionOrder::of);
    }

    static FixBody because(FixBody report, Problem problem) {
        return report.put(OrdRejReason.FIELD, OrderCodes.orderRejectReason(problem.code()))
                .put(Text.FIELD, text(problem));
    }

    /** @param otherwise the OrdStatus if there is no order */
    static FixBody cancelReject(
            PendingRequest.Kind kind,
            String clientId,
            String named,
            @Nullable SessionOrder order,
            char otherwise,
            Problem problem) {
        String originalId = order == null ? named : order.clientId;
        return new FixBody(MsgType.ORDER_CANCEL_REJECT)
                .put(OrderID.FIELD, order == null ? NONE : String.valueOf(order.id))
                .put(ClOrdID.FIELD, clientId)
                .put(OrigClOrdID.FIELD, originalId.isEmpty() ? NONE : originalId)
                .put(OrdStatus.FIELD, order == null ? otherwise : order.ordStatus())
                .put(
                        CxlRejResponseTo.FIELD,
                        kind == PendingRequest.Kind.CANCEL
                                ? CxlRejResponseTo.ORDER_CANCEL_REQUEST
                                : CxlRejResponseTo.ORDER_CANCEL_REPLACE_REQUEST)
                .put(CxlRejReason.FIELD, OrderCodes.cancelRejectReason(problem.code(), order != null))
                .put(Text.FIELD, text(problem));
    }

    Problem problem(PendingRequest request, RejectedDecoder event) {
        OrderIdentity order = request.order();
        if (request.wasVoided(event)) {
            return Problem.of(
                    ErrorCode.EXCHANGE_UNAVAILABLE,
                    "The request did not reach the exchange in time, and was not executed");
        }
        if (order.instrument() == 0) {
            return Rejections.problem(event.reason());
        }
        ListedInstrument instrument = instrument(order);
        return BrokenRule.of(event)
                .map(broken -> Rejections.problem(broken, instrument))
                .orElseGet(() -> Rejections.problem(
                        event.reason(),
                        event.allowed(),
                        instrument,
                        order.buy(),
                        client.model().loans().currency(order.account(), instrument)));
    }

    /** Empty for a request that the client did not make. */
    Optional<FixBody> rejection(PendingRequest request, @Nullable SessionOrder order, Problem problem) {
        return switch (request.kind()) {
            case NEW, DRY_RUN -> Optional.of(because(rejectedOrder(request, problem), problem));
            case REPLACE, CANCEL ->
                Optional.of(cancelReject(
                        request.kind(), request.clientId(), request.originalId(), order, OrdStatus.REJECTED, problem));
            case MASS_CANCEL -> Optional.of(massCancelReject(request.clientId(), scopeOf(request), problem));
            case VOID -> Optional.empty();
        };
    }

    private FixBody rejectedOrder(PendingRequest request, Problem problem) {
        return stored(request.order().account(), request.clientId())
                .filter(existing -> problem.code() == ErrorCode.DUPLICATE_CLIENT_ORDER_ID)
                .map(existing -> duplicate(existing, request.clientId()))
                .orElseGet(() -> unaccepted(request, ExecType.REJECTED, OrdStatus.REJECTED));
    }

    FixBody timerSet(PendingRequest request, CancelTimerSetDecoder event) {
        return massCancelled(request, 0)
                .put(
                        Text.FIELD,
                        event.cancelTime() == 0
                                ? "cancel-after: off"
                                : "cancel-after: " + Instant.ofEpochMilli(event.cancelTime() / 1_000));
    }

    FixBody massCancelled(PendingRequest request, long orders) {
        char scope = scopeOf(request);
        return massCancelReport(request.clientId(), scope, scope).put(TotalAffectedOrders.FIELD, orders);
    }

    FixBody massCancelReject(String clientId, char scope, Problem problem) {
        // In the dictionary of FIX 4.4, the reason has one character. So the code 99 for other reasons is not valid.
        return massCancelReport(clientId, scope, MassCancelResponse.CANCEL_REQUEST_REJECTED_SEE_MASSCANCELREJECTREASON)
                .put(
                        MassCancelRejectReason.FIELD,
                        problem.code() == ErrorCode.UNKNOWN_INSTRUMENT
                                ? MassCancelRejectReason.INVALID_OR_UNKNOWN_SECURITY
                                : MassCancelRejectReason.MASS_CANCEL_NOT_SUPPORTED)
                .put(Text.FIELD, text(problem));
    }

    static char scopeOf(PendingRequest massCancel) {
        return massCancel.order().instrument() == 0
                ? MassCancelRequestType.CANCEL_ALL_ORDERS
                : MassCancelRequestType.CANCEL_ORDERS_FOR_A_SECURITY;
    }

    private FixBody massCancelReport(String clientId, char scope, char response) {
        // Another process would give the report a different id, so it must not be sent before its entry is stored.
        client.holdReports();
        String id = client.nextExecId();
        return new FixBody(MsgType.ORDER_MASS_CANCEL_REPORT)
                .put(ClOrdID.FIELD, clientId)
                .put(OrderID.FIELD, id)
                .put(MassActionReportID.FIELD, client.isFix50() ? id : "")
                .put(MassCancelRequestType.FIELD, scope)
                .put(MassCancelResponse.FIELD, response);
    }

    private static FixBody withoutOrder(FixBody report, char execType, char status) {
        return report.put(OrderID.FIELD, NONE)
                .put(ExecType.FIELD, execType)
                .put(OrdStatus.FIELD, status)
                .put(LastQty.FIELD, 0)
                .put(CumQty.FIELD, 0)
                .put(AvgPx.FIELD, 0);
    }

    private FixBody state(SessionOrder order, char execType) {
        return state(order, execType, order.clientId);
    }

    private FixBody state(SessionOrder order, char execType, String clientId) {
        ListedInstrument instrument = instrument(order.identity);
        Step lot = instrument.lot();

        boolean bySession = order.timeInForce == TimeInForce.GFA && !client.isFix50();
        FixBody report = order.echoed
                .report(order.identity.account())
                .put(OrderID.FIELD, order.id)
                .put(ClOrdID.FIELD, clientId)
                .put(ClOrdLinkID.FIELD, order.parentId == 0 ? "" : String.valueOf(order.parentId))
                .put(ExecType.FIELD, execType)
                .put(OrdStatus.FIELD, order.ordStatus())
                .put(Symbol.FIELD, instrument.symbol())
                .put(OrderCodes.SIDE, OrderCodes.side(order.identity))
                .put(OrderQty.FIELD, lot.text(order.quantity))
                .put(OrdType.FIELD, OrderCodes.of(order.type))
                .put(Price.FIELD, price(instrument, order, order.price))
                .put(StopPx.FIELD, price(instrument, order, order.stopPrice))
                .put(OrderCodes.TIME_IN_FORCE, OrderCodes.of(bySession ? TimeInForce.DAY : order.timeInForce))
                .put(TradingSessionSubID.FIELD, bySession ? OrderCodes.ANY_AUCTION : "")
                .put(LeavesQty.FIELD, lot.text(order.isOpen() ? order.quantity - order.filled : 0))
                .put(CumQty.FIELD, lot.text(order.filled))
                .put(AvgPx.FIELD, averagePrice(instrument, order))
                .put(MaxFloor.FIELD, order.displayQuantity == 0 ? "" : lot.text(order.displayQuantity));
        if (order.expireTime == 0) {
            return report;
        }
        long expiry = Math.min(order.expireTime, MAX_TIME_MICROS);
        return client.usesMicros()
                ? report.putMicros(ExpireTime.FIELD, expiry)
                : report.putTime(ExpireTime.FIELD, expiry / 1_000);
    }

    private static String averagePrice(ListedInstrument instrument, SessionOrder order) {
        return order.filled > 0 && instrument.hasDecimalPrices()
                ? instrument.averagePrice(order.filled, order.value)
                : "0";
    }

    private static String price(ListedInstrument instrument, SessionOrder order, long ticks) {
        return ticks == 0 || !instrument.hasDecimalPrices()
                ? ""
                : instrument.tick(order.tickDivisor).text(ticks);
    }

    /** A message for the people at the client. */
    public static FixBody news(String headline, String text) {
        return new FixBody(MsgType.NEWS)
                .put(Headline.FIELD, headline)
                .put(NoLinesOfText.FIELD, 1)
                .put(Text.FIELD, text);
    }
}
