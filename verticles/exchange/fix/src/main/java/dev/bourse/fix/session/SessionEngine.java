package dev.bourse.fix.session;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.ApplicationAdapter;
import quickfix.DataDictionary;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageStore;
import quickfix.MessageUtils;
import quickfix.RejectLogon;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.Account;
import quickfix.field.ApplVerID;
import quickfix.field.DefaultApplVerID;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.RefMsgType;
import quickfix.field.RefSeqNum;
import quickfix.field.RefTagID;
import quickfix.field.SendingTime;
import quickfix.field.SessionRejectReason;
import quickfix.field.TestReqID;
import quickfix.field.Text;

/**
 * QuickFIX/J's session level for one connection: validation, sequence numbers, heartbeats and rejects. It uses none of
 * QuickFIX/J's threads, sockets and stores. Not thread-safe.
 */
public final class SessionEngine {
    private static final Logger LOG = LoggerFactory.getLogger(SessionEngine.class);
    private static final long MAX_LATENCY_SECONDS = 120;
    private static final String BAD_TIME = "SendingTime accuracy problem";
    /**
     * Maximum number of messages after a gap that are kept in memory. The ResendRequest brings the later ones again.
     */
    private static final int MAX_EARLY = 256;

    private static final int UNCHECKED_TAG = 9_999;
    private static final long BURST_MILLIS = 200;

    private final Listener listener;
    private final MessageStore numbers;
    private final Clock clock;
    private final Session session;
    private final FixFrames frames;
    private final DataDictionary transport;
    private final DataDictionary application;
    private final WrittenMessage written = new WrittenMessage();
    private long burstMillis;
    private int early;
    private int highestEarly;
    private boolean fillsGap;

    /** Receives the events that the session layer does not handle itself. */
    public interface Listener {
        /** Handles the next application message. Returns false if its type is not supported. */
        boolean onApplication(String type, Message message) throws FieldNotFound, IncorrectTagValue;

        /** A Heartbeat answers a TestRequest. */
        default void onTestAnswer(String id) {}

        /** The client has sent a Logout that names no error, and will read up to the answer. */
        default void onLogout() {}

        /** The client asks for the messages from {@code from} up to, but not including, {@code next}. */
        default void onResendRequest(int from, int next) {}

        /** Takes a message for the client. */
        void write(String message);

        /** The connection must end after the messages so far. */
        default void onEnd() {}
    }

    /** @param numbers has the sequence numbers. It need not store messages */
    public SessionEngine(SessionID id, MessageStore numbers, Listener listener, Clock clock) {
        this(id, numbers, listener, clock, false);
    }

    /** @param nextExpected whether the Logons ask for missed messages. Other clients wait for a ResendRequest */
    SessionEngine(SessionID id, MessageStore numbers, Listener listener, Clock clock, boolean nextExpected) {
        this.listener = listener;
        this.numbers = numbers;
        this.clock = clock;
        Callbacks callbacks = new Callbacks();
        session = EngineSetup.create(id, numbers, callbacks, nextExpected);
        session.setResponder(callbacks);
        frames = new FixFrames(id);
        transport = session.getDataDictionaryProvider().getSessionDataDictionary(id.getBeginString());
        application = id.isFIXT()
                ? session.getDataDictionaryProvider().getApplicationDataDictionary(new ApplVerID(ApplVerID.FIX50SP2))
                : transport;
    }

    /** Takes the first message. Returns whether the client is logged on. */
    public boolean logOn(String logon, int heartbeatSeconds) {
        session.setHeartBeatInterval(heartbeatSeconds);
        receive(logon);
        return session.isLoggedOn();
    }

    /** Takes a message of the client. */
    public void receive(String text) {
        try {
            Message message = new Message(text, transport, isAdministrative(text) ? transport : application, true);
            if (isOtherVersion(message.getHeader(), ApplVerID.FIELD)
                    || isOtherVersion(message, DefaultApplVerID.FIELD)) {
                logOut("ApplVerID(1128) and DefaultApplVerID(1137) must be 9");
            } else if (isOutOfTime(message)) {
                rejectTime(message);
            } else if (hasRoomFor(message)) {
                hideAccountOfMassCancel(message);
                session.next(message);
            }
        } catch (InvalidMessage garbled) {
            LOG.debug("{}: ignoring a garbled message", session.getSessionID());
        } catch (FieldNotFound
                | FieldException
                | RejectLogon
                | IncorrectDataFormat
                | IncorrectTagValue
                | UnsupportedMessageType
                | IOException invalid) {
            logOut("The message is not valid: " + invalid.getMessage());
        } catch (RuntimeException fault) {
            LOG.error("{}: cannot handle a message", session.getSessionID(), fault);
            logOut("The message cannot be handled");
        }
    }

    /** QuickFIX/J would check this by the clock of its heartbeats, which is monotonic here. */
    private boolean isOutOfTime(Message message) throws FieldNotFound {
        try {
            if (!message.getHeader().isSetField(SendingTime.FIELD)) {
                return false;
            }
            Instant sent =
                    message.getHeader().getUtcTimeStamp(SendingTime.FIELD).toInstant(ZoneOffset.UTC);
            return Math.abs(clock.ageMillis(sent.toEpochMilli(), clock.millis())) / 1_000 > MAX_LATENCY_SECONDS;
        } catch (FieldException malformed) {
            // QuickFIX/J's validation rejects the malformed field.
            return false;
        }
    }

    /** The standard asks for a Reject, which uses up the number of the message, and then a Logout. */
    private void rejectTime(Message message) throws FieldNotFound, IOException {
        String type = message.getHeader().getString(MsgType.FIELD);
        if (!type.equals(MsgType.LOGON) && session.isLoggedOn()) {
            int number = message.getHeader().getInt(MsgSeqNum.FIELD);
            Message reject = new Message();
            reject.getHeader().setString(MsgType.FIELD, MsgType.REJECT);
            reject.setInt(RefSeqNum.FIELD, number);
            reject.setInt(RefTagID.FIELD, SendingTime.FIELD);
            reject.setString(RefMsgType.FIELD, type);
            reject.setInt(SessionRejectReason.FIELD, SessionRejectReason.SENDINGTIME_ACCURACY_PROBLEM);
            reject.setString(Text.FIELD, BAD_TIME);
            session.send(reject);
            if (number == session.getExpectedTargetNum()) {
                numbers.incrNextTargetMsgSeqNum();
            }
        }
        logOut(BAD_TIME);
    }

    static boolean isAdministrative(String message) {
        return MessageUtils.isAdminMessage(FixFrames.field(message, MsgType.FIELD));
    }

    private boolean isOtherVersion(FieldMap fields, int tag) throws FieldNotFound {
        return fields.isSetField(tag) && !fields.getString(tag).equals(ApplVerID.FIX50SP2);
    }

    /**
     * Firms need an Account in a mass cancel, but the standard does not allow one there. So it is moved to another tag
     * until the message has passed validation.
     */
    private static void hideAccountOfMassCancel(Message message) throws FieldNotFound {
        if (message.isSetField(Account.FIELD)
                && !message.isSetField(UNCHECKED_TAG)
                && message.getHeader().getString(MsgType.FIELD).equals(MsgType.ORDER_MASS_CANCEL_REQUEST)) {
            message.setString(UNCHECKED_TAG, FixBody.SEPARATOR + message.getString(Account.FIELD));
            message.removeField(Account.FIELD);
        }
    }

    /**
     * Moves the Account back. It is marked with the field separator, which no client can send in a value, so a client's
     * own use of the tag is still refused.
     */
    private static void restoreAccount(Message message) {
        String hidden = message.getOptionalString(UNCHECKED_TAG).orElse("");
        if (hidden.indexOf(FixBody.SEPARATOR) == 0) {
            message.setString(Account.FIELD, hidden.substring(1));
            message.removeField(UNCHECKED_TAG);
        }
    }

    /** QuickFIX/J would keep any number of messages after a gap. */
    private boolean hasRoomFor(Message message) throws FieldNotFound {
        int expected = session.getExpectedTargetNum();
        int number = message.getHeader().isSetField(MsgSeqNum.FIELD)
                ? message.getHeader().getInt(MsgSeqNum.FIELD)
                : 0;
        early = expected > highestEarly ? 0 : early;
        if (number <= expected) {
            return true;
        }
        if (early >= (message.isAdmin() ? 2 * MAX_EARLY : MAX_EARLY)) {
            return false;
        }
        early++;
        highestEarly = Math.max(highestEarly, number);
        return true;
    }

    /** Sends an application message, and returns its whole text. */
    public String send(FixBody body) {
        long now = clock.monotonicMillis();
        written.text = frames.frame(body, session.getExpectedSenderNum(), clock.millis());
        // To time its heartbeats, QuickFIX/J needs only the first message of a burst.
        if (now - burstMillis < BURST_MILLIS && session.hasResponder()) {
            unchecked(numbers::incrNextSenderMsgSeqNum);
            listener.write(written.text);
        } else {
            burstMillis = now;
            session.send(written);
        }
        return written.text;
    }

    void send(Message message) {
        session.send(message);
    }

    void sendTestRequest(String id) {
        session.generateTestRequest(id);
    }

    /** Sends heartbeats, and ends a silent connection. */
    void passTime() {
        unchecked(session::next);
    }

    /** Sends a Logout and ends the connection, without waiting for the client's. */
    void logOut(String why) {
        if (session.hasResponder() && !session.isLogoutSent()) {
            Message logout = new Message();
            logout.getHeader().setString(MsgType.FIELD, MsgType.LOGOUT);
            logout.setString(Text.FIELD, why);
            session.send(logout);
        }
        listener.onEnd();
    }

    /** Gives the listener no more messages for the client. */
    void close() {
        session.setResponder(null);
        unchecked(session::close);
    }

    private interface StoreCall {
        void run() throws IOException;
    }

    /** The store of the numbers is in memory, so it does not fail. */
    private static void unchecked(StoreCall call) {
        try {
            call.run();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** An application message whose text is complete. QuickFIX/J only counts it. */
    private static final class WrittenMessage extends Message {
        private static final long serialVersionUID = 1;

        private String text = "";

        WrittenMessage() {
            getHeader().setString(MsgType.FIELD, MsgType.EXECUTION_REPORT);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final class Callbacks extends ApplicationAdapter implements Responder {
        @Override
        public void fromApp(Message message, SessionID id)
                throws FieldNotFound, IncorrectTagValue, UnsupportedMessageType {
            restoreAccount(message);
            if (!listener.onApplication(message.getHeader().getString(MsgType.FIELD), message)) {
                throw new UnsupportedMessageType();
            }
        }

        @Override
        public void fromAdmin(Message message, SessionID id) throws FieldNotFound {
            switch (message.getHeader().getString(MsgType.FIELD)) {
                case MsgType.HEARTBEAT ->
                    message.getOptionalString(TestReqID.FIELD).ifPresent(listener::onTestAnswer);
                case MsgType.LOGOUT -> {
                    if (!message.isSetField(Text.FIELD)) {
                        listener.onLogout();
                    }
                }
                default -> {}
            }
        }

        @Override
        public void toAdmin(Message message, SessionID id) {
            fillsGap = message.isSetField(GapFillFlag.FIELD);
        }

        /**
         * QuickFIX/J has no stored messages, so it answers a ResendRequest with one gap fill. That answer is dropped,
         * and the listener resends the real messages instead.
         */
        @Override
        public boolean send(String message) {
            if (fillsGap) {
                fillsGap = false;
                listener.onResendRequest(
                        Math.max(1, FixFrames.numberOf(message)),
                        Integer.parseInt(FixFrames.field(message, NewSeqNo.FIELD)));
            } else {
                listener.write(message);
            }
            return true;
        }

        @Override
        public void disconnect() {
            listener.onEnd();
        }

        @Override
        public String getRemoteAddress() {
            return "";
        }
    }
}
