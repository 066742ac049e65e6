package dev.bourse.fix.session;

import dev.bourse.admin.access.Principal;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.message.RequestTags;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import quickfix.FixVersions;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.SessionID;
import quickfix.field.ApplVerID;
import quickfix.field.DefaultApplExtID;
import quickfix.field.DefaultApplVerID;
import quickfix.field.EncryptMethod;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgDirection;
import quickfix.field.MsgType;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.NoMsgTypes;
import quickfix.field.RefMsgType;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SendingTime;
import quickfix.field.TestMessageIndicator;
import quickfix.field.Username;

/**
 * The first message of a connection. It is parsed without the dictionaries, because an unknown client must not make the
 * process load them.
 *
 * @param id the session, with this side as the sender
 */
record LogonRequest(SessionID id, Message message, boolean dropCopy) {
    private static final int CANCEL_ON_DISCONNECT = 8013;
    private static final int MAX_HEARTBEAT_SECONDS = 300;
    private static final String DROP_COPY = "-DROP";
    private static final Pattern NAME = Pattern.compile("[\\x21-\\x7E]{1,64}");

    /** The extension pack that has added LastUpdateTime to snapshots of market data, as a required field. */
    private static final int PACK_WITH_UPDATE_TIME = 190;
    /** The fields from NoMsgTypes on only describe the client's capabilities. */
    private static final Set<Integer> OBEYED = Set.of(
            EncryptMethod.FIELD,
            HeartBtInt.FIELD,
            ResetSeqNumFlag.FIELD,
            NextExpectedMsgSeqNum.FIELD,
            Username.FIELD,
            quickfix.field.Password.FIELD,
            DefaultApplVerID.FIELD,
            DefaultApplExtID.FIELD,
            TestMessageIndicator.FIELD,
            CANCEL_ON_DISCONNECT,
            NoMsgTypes.FIELD,
            RefMsgType.FIELD,
            MsgDirection.FIELD);

    /** Empty if the message is not a Logon in a supported version. */
    static Optional<LogonRequest> of(String text, String compId) {
        try {
            Message message = new Message(text);
            SessionID named = MessageUtils.getReverseSessionID(message);
            SessionID id = new SessionID(
                    named.getBeginString(),
                    named.getSenderCompID(),
                    named.getSenderSubID(),
                    named.getTargetCompID(),
                    named.getTargetSubID());
            boolean supported = id.getBeginString().equals(FixVersions.BEGINSTRING_FIX44)
                    || id.getBeginString().equals(FixVersions.BEGINSTRING_FIXT11);
            return supported && FixFrames.field(text, MsgType.FIELD).equals(MsgType.LOGON)
                    ? Optional.of(
                            new LogonRequest(id, message, id.getSenderCompID().equals(compId + DROP_COPY)))
                    : Optional.empty();
        } catch (InvalidMessage | RuntimeException garbled) {
            return Optional.empty();
        }
    }

    /** Throws a {@link Problem} if a field is not allowed. */
    void check(String compId) {
        require(
                dropCopy || id.getSenderCompID().equals(compId),
                "TargetCompID(56)",
                compId + " or " + compId + DROP_COPY);
        require(NAME.matcher(id.getTargetCompID()).matches(), "SenderCompID(49)", "1 to 64 printable ASCII characters");
        require(
                id.getTargetSubID().length() <= 64 && id.getSenderSubID().length() <= 64,
                "A SubID",
                "at most 64 characters");
        require(!dropCopy || id.getSenderSubID().matches("([1-9]\\d{0,8})?"), "TargetSubID(57)", "an account number");
        require(
                field(HeartBtInt.FIELD).matches("0{0,6}[1-9]\\d{0,2}") && heartbeatSeconds() <= MAX_HEARTBEAT_SECONDS,
                "HeartBtInt(108)",
                "1 to " + MAX_HEARTBEAT_SECONDS);
        require(field(EncryptMethod.FIELD).equals("0"), "EncryptMethod(98)", "0");
        require(
                !id.isFIXT() || field(DefaultApplVerID.FIELD).equals(ApplVerID.FIX50SP2),
                "DefaultApplVerID(1137)",
                "9");
        require(field(CANCEL_ON_DISCONNECT).matches("[YN]?"), "CancelOnDisconnect(8013)", "Y or N");
        require(
                field(NextExpectedMsgSeqNum.FIELD).matches("(0{0,9}[1-9]\\d{0,8})?"),
                "NextExpectedMsgSeqNum(789)",
                "1 to 999999999");
        require(field(DefaultApplExtID.FIELD).matches("\\d{0,9}"), "DefaultApplExtID(1407)", "a number");
        require(
                field(TestMessageIndicator.FIELD).matches("N?"),
                "TestMessageIndicator(464)",
                "N, because every order is live");
        RequestTags.refuseInLogon(message, OBEYED);
    }

    private static void require(boolean valid, String field, String allowed) {
        if (!valid) {
            throw Problem.of(ErrorCode.INVALID_FIELD, field + " must be " + allowed);
        }
    }

    /** Distinguishes the session from the other sessions of its user. */
    String name(Principal principal) {
        return String.join(" ", id.getBeginString(), id.getTargetCompID(), id.getSenderCompID())
                + (copiedAccount() == 0 ? "" : " " + copiedAccount())
                + (dropCopy ? "" : restriction(principal));
    }

    /** A weaker key must not take over a session, reset it or read its stored messages. */
    private static String restriction(Principal principal) {
        if (principal.scopes().contains(Scope.TRADE)) {
            return "";
        }
        return principal.scopes().contains(Scope.READ) ? " read" : " market";
    }

    /** The account or the firm to which a drop copy is limited, or 0. */
    int copiedAccount() {
        return dropCopy && !id.getSenderSubID().isEmpty() ? Integer.parseInt(id.getSenderSubID()) : 0;
    }

    int heartbeatSeconds() {
        return Integer.parseInt(field(HeartBtInt.FIELD));
    }

    boolean hasNextExpected() {
        return message.isSetField(NextExpectedMsgSeqNum.FIELD);
    }

    /** Older engines reject microseconds, but one that sends them can read them. */
    boolean usesMicros() {
        return message.getHeader()
                .getOptionalString(SendingTime.FIELD)
                .orElse("")
                .matches(".*\\.\\d{6,}");
    }

    /** A dictionary without the extension pack rejects the field, and one with it rejects a snapshot that lacks it. */
    boolean needsUpdateTime() {
        return id.isFIXT() && Integer.parseInt("0" + field(DefaultApplExtID.FIELD)) >= PACK_WITH_UPDATE_TIME;
    }

    boolean resets() {
        return field(ResetSeqNumFlag.FIELD).equals("Y");
    }

    boolean cancelsOnDisconnect() {
        return !dropCopy && field(CANCEL_ON_DISCONNECT).equals("Y");
    }

    String key() {
        return field(Username.FIELD);
    }

    String secret() {
        return field(quickfix.field.Password.FIELD);
    }

    private String field(int tag) {
        return message.getOptionalString(tag).orElse("");
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
