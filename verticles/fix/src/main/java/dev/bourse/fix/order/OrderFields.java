package dev.bourse.fix.order;

import dev.bourse.exchange.protocol.OrderType;
import dev.bourse.exchange.protocol.PlaceOrderEncoder;
import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.field.ClOrdID;
import quickfix.field.ExecInst;
import quickfix.field.ExpireTime;
import quickfix.field.OrdType;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossResend;
import quickfix.field.SendingTime;

/** Reads the fields of a request. A value that is not allowed is thrown as a {@link Problem}. */
record OrderFields(FieldMap header, FieldMap message) {
    private static final int MAX_TEXT_LENGTH = 64;
    private static final List<OrderType> TYPES =
            List.of(OrderType.LIMIT, OrderType.MARKET, OrderType.STOP, OrderType.STOP_LIMIT);
    private static final List<TimeInForce> TIMES =
            List.of(TimeInForce.DAY, TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK, TimeInForce.GTD);

    /** A field, empty if it is missing. It is cut to a length that no allowed value reaches, as answers repeat it. */
    String text(int tag) {
        String text = message.getOptionalString(tag).orElse("");
        return text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) : text;
    }

    boolean has(int tag) {
        return message.isSetField(tag);
    }

    boolean isPossibleResend() {
        return header.getOptionalString(PossResend.FIELD).orElse("").equals("Y");
    }

    /** The time since a message that is sent again was first sent, by the client's own clock. */
    long ageMillis() throws FieldNotFound {
        return header.isSetField(OrigSendingTime.FIELD)
                ? Math.max(
                        0,
                        Duration.between(
                                        header.getUtcTimeStamp(OrigSendingTime.FIELD),
                                        header.getUtcTimeStamp(SendingTime.FIELD))
                                .toMillis())
                : 0;
    }

    String clientId() {
        String id = text(ClOrdID.FIELD);
        boolean valid = !id.isEmpty() && id.length() <= OrderIdentity.MAX_ID_LENGTH;
        for (int i = 0; i < id.length(); i++) {
            valid &= id.charAt(i) >= ' ' && id.charAt(i) <= '~';
        }
        if (!valid) {
            throw invalid("ClOrdID", ClOrdID.FIELD, "1 to 36 printable ASCII characters");
        }
        return id;
    }

    /** The account, 0 if it is missing. */
    int account() {
        long account = number(OrderCodes.ACCOUNT);
        if (has(OrderCodes.ACCOUNT) && (account <= 0 || account > Integer.MAX_VALUE)) {
            throw invalid("Account", OrderCodes.ACCOUNT, "numbers of accounts").code(ErrorCode.UNKNOWN_ACCOUNT);
        }
        return (int) account;
    }

    /** A whole number, 0 if the field is missing or something else. */
    long number(int tag) {
        try {
            return has(tag) ? Long.parseLong(text(tag)) : 0;
        } catch (NumberFormatException other) {
            return 0;
        }
    }

    boolean isBuy() {
        boolean buy = is(OrderCodes.SIDE, OrderCodes.side(true));
        if (!buy && !is(OrderCodes.SIDE, OrderCodes.side(false))) {
            throw invalid("Side", OrderCodes.SIDE, "1 and 2");
        }
        return buy;
    }

    OrderType type() {
        for (OrderType type : TYPES) {
            if (is(OrdType.FIELD, OrderCodes.of(type))) {
                return type;
            }
        }
        throw invalid("OrdType", OrdType.FIELD, "1, 2, 3 and 4");
    }

    /** FIX's default is the day. An order without a limit never rests, so for it that means at once. */
    TimeInForce timeInForce(OrderType type) {
        boolean immediate = type == OrderType.MARKET || type == OrderType.STOP;
        for (TimeInForce time : TIMES) {
            if (!has(OrderCodes.TIME_IN_FORCE) || is(OrderCodes.TIME_IN_FORCE, OrderCodes.of(time))) {
                return immediate && (time == TimeInForce.DAY || time == TimeInForce.GTC) ? TimeInForce.IOC : time;
            }
        }
        throw invalid("TimeInForce", OrderCodes.TIME_IN_FORCE, "0, 1, 3, 4 and 6");
    }

    boolean isPostOnly() {
        if (has(ExecInst.FIELD) && !is(ExecInst.FIELD, '6') && !isMarkedTrailing()) {
            throw invalid("ExecInst", ExecInst.FIELD, "6, a and none");
        }
        return is(ExecInst.FIELD, '6');
    }

    boolean isMarkedTrailing() {
        return is(ExecInst.FIELD, 'a');
    }

    /** Ticks or lots, or the null value of commands if the field is missing. */
    long steps(String name, int tag, Step step) {
        if (text(tag).length() == MAX_TEXT_LENGTH) {
            throw invalid(name, tag, "fewer than " + MAX_TEXT_LENGTH + " characters");
        }
        try {
            return has(tag) ? step.count(name, new BigDecimal(text(tag))) : PlaceOrderEncoder.priceNullValue();
        } catch (NumberFormatException | Problem other) {
            throw invalid(name, tag, "multiples of " + step);
        }
    }

    /** Microseconds, or the null value of commands if the field is missing. */
    long expireTime() throws FieldNotFound {
        return has(ExpireTime.FIELD)
                ? message.getUtcTimeStamp(ExpireTime.FIELD)
                                .toInstant(ZoneOffset.UTC)
                                .toEpochMilli()
                        * 1_000
                : PlaceOrderEncoder.expireTimeNullValue();
    }

    /** Rejects a request that would change a field of an order. */
    void requireUnchanged(String name, int tag, boolean unchanged) {
        if (has(tag) && !unchanged) {
            throw invalid(name, tag, "only the values of the order");
        }
    }

    Problem invalid(String name, int tag, String allowed) {
        return Problem.of(
                ErrorCode.INVALID_FIELD, name + "(" + tag + ") is '" + text(tag) + "', allowed are " + allowed);
    }

    boolean is(int tag, char code) {
        String text = text(tag);
        return text.length() == 1 && text.charAt(0) == code;
    }
}
