package dev.bourse.fix.market;

import dev.bourse.fix.message.RequestTags;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quickfix.Message;
import quickfix.field.AggregatedBook;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoRelatedSym;
import quickfix.field.SecurityListRequestType;
import quickfix.field.SecurityReqID;
import quickfix.field.SecurityRequestResult;
import quickfix.field.SecurityResponseID;
import quickfix.field.SecurityStatusReqID;
import quickfix.field.SecurityTradingStatus;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TradSesReqID;
import quickfix.field.TradSesStatus;
import quickfix.field.TradingSessionID;

/** The requests about the market. FIX gives each its own field for the id and its own form of rejection. */
enum MarketRequestType {
    MARKET_DATA(MsgType.MARKET_DATA_REQUEST, MDReqID.FIELD, MsgType.MARKET_DATA_REQUEST_REJECT),
    SECURITY_LIST(MsgType.SECURITY_LIST_REQUEST, SecurityReqID.FIELD, MsgType.SECURITY_LIST),
    SECURITY_STATUS(MsgType.SECURITY_STATUS_REQUEST, SecurityStatusReqID.FIELD, MsgType.SECURITY_STATUS),
    SESSION_STATUS(MsgType.TRADING_SESSION_STATUS_REQUEST, TradSesReqID.FIELD, MsgType.TRADING_SESSION_STATUS);

    final String requestType;
    private final int idField;
    private final String answerType;

    MarketRequestType(String requestType, int idField, String answerType) {
        this.requestType = requestType;
        this.idField = idField;
        this.answerType = answerType;
    }

    static Optional<MarketRequestType> of(Message request) {
        String type = request.getHeader().getOptionalString(MsgType.FIELD).orElse("");
        return Stream.of(values()).filter(each -> each.requestType.equals(type)).findFirst();
    }

    /** The dictionary requires the id. */
    String id(Message request) {
        return request.getOptionalString(idField).orElseThrow();
    }

    Set<Integer> obeyed() {
        int action = SubscriptionRequestType.FIELD;
        return switch (this) {
            case MARKET_DATA ->
                Set.of(
                        idField,
                        action,
                        MarketDepth.FIELD,
                        MDUpdateType.FIELD,
                        AggregatedBook.FIELD,
                        NoMDEntryTypes.FIELD,
                        NoRelatedSym.FIELD);
            case SECURITY_LIST -> Set.of(idField, action, SecurityListRequestType.FIELD, Symbol.FIELD);
            case SECURITY_STATUS -> Set.of(idField, action, Symbol.FIELD);
            case SESSION_STATUS -> Set.of(idField, action, TradingSessionID.FIELD);
        };
    }

    Message answer(String requestId) {
        Message answer = new Message();
        answer.getHeader().setString(MsgType.FIELD, answerType);
        answer.setString(idField, requestId);
        if (this == SECURITY_LIST) {
            answer.setString(SecurityResponseID.FIELD, requestId);
        } else if (this == SESSION_STATUS) {
            answer.setString(TradingSessionID.FIELD, StatusStream.DAY);
        }
        return answer;
    }

    Message rejection(Message request, MarketRequestException cause) {
        Message answer = answer(id(request));
        switch (this) {
            case MARKET_DATA -> answer.setChar(MDReqRejReason.FIELD, cause.reason());
            case SESSION_STATUS -> answer.setInt(TradSesStatus.FIELD, TradSesStatus.REQUEST_REJECTED);
            case SECURITY_STATUS -> {
                answer.setString(
                        Symbol.FIELD, request.getOptionalString(Symbol.FIELD).orElse(RequestTags.NO_SYMBOL));
                answer.setInt(SecurityTradingStatus.FIELD, SecurityTradingStatus.UNKNOWN_OR_INVALID);
            }
            case SECURITY_LIST -> answer.setInt(SecurityRequestResult.FIELD, listResult(cause.reason()));
        }
        if (this != SECURITY_LIST) {
            answer.setString(Text.FIELD, cause.getMessage());
        }
        return answer;
    }

    private static int listResult(char reason) {
        return switch (reason) {
            case MDReqRejReason.UNKNOWN_SYMBOL ->
                SecurityRequestResult.NO_INSTRUMENTS_FOUND_THAT_MATCH_SELECTION_CRITERIA;
            case MDReqRejReason.INSUFFICIENT_BANDWIDTH -> SecurityRequestResult.INSTRUMENT_DATA_TEMPORARILY_UNAVAILABLE;
            default -> SecurityRequestResult.INVALID_OR_UNSUPPORTED_REQUEST;
        };
    }
}
