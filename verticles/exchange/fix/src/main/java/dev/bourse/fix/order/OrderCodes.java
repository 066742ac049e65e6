package dev.bourse.fix.order;

import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.platform.http.problem.ErrorCode;
import quickfix.field.CxlRejReason;
import quickfix.field.OrdRejReason;
import quickfix.field.OrdType;

/** The codes of FIX for the values of the exchange. */
final class OrderCodes {
    // Qualified, because the classes of these tags have the same names as Bourse's own types.
    static final int ACCOUNT = quickfix.field.Account.FIELD;
    static final int SIDE = quickfix.field.Side.FIELD;
    static final int TIME_IN_FORCE = quickfix.field.TimeInForce.FIELD;

    /** The TradingSessionSubID "any auction". FIX 5.0 SP2 lacks this value, and uses a TimeInForce instead. */
    static final String ANY_AUCTION = "8";

    private OrderCodes() {}

    static char side(boolean buy) {
        return buy ? quickfix.field.Side.BUY : quickfix.field.Side.SELL;
    }

    static char side(OrderIdentity order) {
        return order.sellsShort() ? quickfix.field.Side.SELL_SHORT : side(order.buy());
    }

    static char of(OrderType type) {
        return switch (type) {
            case MARKET -> OrdType.MARKET;
            case LIMIT, NULL_VAL -> OrdType.LIMIT;
            case STOP -> OrdType.STOP_STOP_LOSS;
            case STOP_LIMIT -> OrdType.STOP_LIMIT;
        };
    }

    static char of(TimeInForce time) {
        return switch (time) {
            case DAY, NULL_VAL -> quickfix.field.TimeInForce.DAY;
            case GTC -> quickfix.field.TimeInForce.GOOD_TILL_CANCEL;
            case IOC -> quickfix.field.TimeInForce.IMMEDIATE_OR_CANCEL;
            case FOK, FOK_BUDGET -> quickfix.field.TimeInForce.FILL_OR_KILL;
            case GTD -> quickfix.field.TimeInForce.GOOD_TILL_DATE;
            case OPG -> quickfix.field.TimeInForce.AT_THE_OPENING;
            case CLS -> quickfix.field.TimeInForce.AT_THE_CLOSE;
            case GFA -> quickfix.field.TimeInForce.AT_CROSSING;
        };
    }

    static int orderRejectReason(ErrorCode code) {
        return switch (code) {
            case UNKNOWN_INSTRUMENT, INSTRUMENT_DELISTED -> OrdRejReason.UNKNOWN_SYMBOL;
            case PHASE_REFUSES_ORDERS, MARKET_HALTED -> OrdRejReason.EXCHANGE_CLOSED;
            case INSUFFICIENT_FUNDS, INSUFFICIENT_SHARES, INSUFFICIENT_MARGIN, CREDIT_LIMIT, NOTHING_TO_BORROW ->
                OrdRejReason.ORDER_EXCEEDS_LIMIT;
            case UNKNOWN_ORDER -> OrdRejReason.UNKNOWN_ORDER;
            case DUPLICATE_CLIENT_ORDER_ID -> OrdRejReason.DUPLICATE_ORDER;
            case INVALID_QUANTITY -> OrdRejReason.INCORRECT_QUANTITY;
            case NO_ACCOUNT, UNKNOWN_ACCOUNT, NOT_ALLOWED -> OrdRejReason.UNKNOWN_ACCOUNT;
            default -> code.name().contains("MAX_") ? OrdRejReason.ORDER_EXCEEDS_LIMIT : OrdRejReason.OTHER;
        };
    }

    static int cancelRejectReason(ErrorCode code, boolean hasEnded) {
        return switch (code) {
            case UNKNOWN_ORDER -> hasEnded ? CxlRejReason.TOO_LATE_TO_CANCEL : CxlRejReason.UNKNOWN_ORDER;
            case DUPLICATE_CLIENT_ORDER_ID -> CxlRejReason.DUPLICATE_CLORDID_RECEIVED;
            default -> CxlRejReason.OTHER;
        };
    }
}
