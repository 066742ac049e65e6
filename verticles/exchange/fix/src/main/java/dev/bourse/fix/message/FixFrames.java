package dev.bourse.fix.message;

import quickfix.SessionID;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SenderSubID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;
import quickfix.field.TargetSubID;

/** Puts the header and the trailer of one session around bodies. */
public final class FixFrames {
    static final int TRAILER_LENGTH = "10=000|".length();

    private static final String POSSIBLE_RESEND = "97=Y\001";

    private final String begin;
    private final String route;

    public FixFrames(SessionID session) {
        begin = "8=" + session.getBeginString() + "\0019=";
        route = new FixBody("")
                .put(SenderCompID.FIELD, session.getSenderCompID())
                .put(SenderSubID.FIELD, session.getSenderSubID())
                .put(TargetCompID.FIELD, session.getTargetCompID())
                .put(TargetSubID.FIELD, session.getTargetSubID())
                .toString();
    }

    /** The whole message. SendingTime is the last field of its header, so the body can begin with further ones. */
    public String frame(FixBody body, int number, long nowMillis) {
        FixBody header = new FixBody("").put(MsgType.FIELD, body.type()).put(MsgSeqNum.FIELD, number);
        header.text.append(route);
        header.putTime(SendingTime.FIELD, nowMillis);
        int length = header.text.length() + body.text.length();
        StringBuilder message = new StringBuilder(length + 32)
                .append(begin)
                .append(length)
                .append(FixBody.SEPARATOR)
                .append(header.text)
                .append(body.text);
        int sum = 0;
        for (int i = 0; i < message.length(); i++) {
            sum += message.charAt(i);
        }
        sum &= 0xFF;
        return message.append("10=")
                .append(sum / 100)
                .append(sum / 10 % 10)
                .append(sum % 10)
                .append(FixBody.SEPARATOR)
                .toString();
    }

    /** Rebuilds a message from {@link #frame} as a possible duplicate with its original number, for a ResendRequest. */
    public String duplicate(String sent, long nowMillis) {
        FixBody body = new FixBody(field(sent, MsgType.FIELD))
                .put(PossDupFlag.FIELD, 'Y')
                .put(OrigSendingTime.FIELD, field(sent, SendingTime.FIELD));
        body.text.append(bodyOf(sent));
        return frame(body, numberOf(sent), nowMillis);
    }

    /** A gap fill for the messages from {@code from} up to, but not including, {@code next}. */
    public String gapFill(int from, int next, long nowMillis) {
        FixBody body = new FixBody(MsgType.SEQUENCE_RESET)
                .put(PossDupFlag.FIELD, 'Y')
                .putTime(OrigSendingTime.FIELD, nowMillis)
                .put(GapFillFlag.FIELD, 'Y')
                .put(NewSeqNo.FIELD, next);
        return frame(body, from, nowMillis);
    }

    /** The body of a message of {@link #frame}, to be sent again with a new number. */
    public static FixBody possibleResend(String sent) {
        String fields = bodyOf(sent);
        FixBody body = new FixBody(field(sent, MsgType.FIELD));
        body.text
                .append(fields.startsWith(POSSIBLE_RESEND) ? "" : POSSIBLE_RESEND)
                .append(fields);
        return body;
    }

    /** The MsgSeqNum of a valid message. */
    public static int numberOf(String message) {
        return Integer.parseInt(field(message, MsgSeqNum.FIELD));
    }

    /** The first value of a field after BeginString, empty if there is none. */
    public static String field(String message, int tag) {
        String prefix = "\001" + tag + "=";
        int at = message.indexOf(prefix);
        return at < 0 ? "" : message.substring(at + prefix.length(), message.indexOf(FixBody.SEPARATOR, at + 1));
    }

    private static String bodyOf(String sent) {
        int start = sent.indexOf(FixBody.SEPARATOR, sent.indexOf("\00152=") + 1) + 1;
        return sent.substring(start, sent.length() - TRAILER_LENGTH);
    }
}
