package dev.bourse.fix.session;

import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultSessionFactory;
import quickfix.Log;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.MessageStore;
import quickfix.NoopStore;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SystemTime;
import quickfix.SystemTimeSource;
import quickfix.field.ApplVerID;
import quickfix.field.MsgType;

/** Creates QuickFIX/J's sessions. */
final class EngineSetup {
    private static final Logger LOG = LoggerFactory.getLogger(EngineSetup.class);
    private static final Pattern PASSWORD = Pattern.compile("\001(554|925)=[^\001]*");

    static {
        SystemTime.setTimeSource(new MonotonicTime());
    }

    private EngineSetup() {}

    /** Reads the dictionaries of a version, which QuickFIX/J then keeps. Blocks. */
    static void prepare(String beginString) throws IOException {
        create(new SessionID(beginString, "-", "-"), new NoopStore(), new ApplicationAdapter(), false)
                .close();
    }

    static Session create(SessionID id, MessageStore numbers, Application application, boolean nextExpected) {
        SessionSettings settings = new SessionSettings();
        settings.setString(id, SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(id, Session.SETTING_ENABLE_NEXT_EXPECTED_MSG_SEQ_NUM, nextExpected);
        settings.setBool(id, Session.SETTING_CHECK_LATENCY, false);
        settings.setBool(id, Session.SETTING_PERSIST_MESSAGES, false);
        settings.setBool(id, Session.SETTING_VALIDATE_USER_DEFINED_FIELDS, false);
        settings.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, ApplVerID.FIX50SP2);
        settings.setString(id, Session.SETTING_APP_DATA_DICTIONARY, "FIX50SP2.xml");
        try {
            return new DefaultSessionFactory(application, any -> numbers, EngineLog::new, new PlainMessages())
                    .create(id, settings);
        } catch (ConfigError fault) {
            throw new IllegalStateException("cannot create the session " + id, fault);
        }
    }

    /** QuickFIX/J times its heartbeats by {@code getTime}, and takes the SendingTime from {@code getNow}. */
    private static final class MonotonicTime implements SystemTimeSource {
        @Override
        public long getTime() {
            return Clock.SYSTEM.monotonicMillis();
        }

        @Override
        public long getTimeFromNanos() {
            return System.nanoTime();
        }

        @Override
        public LocalDateTime getNow() {
            return LocalDateTime.ofInstant(
                    Instant.EPOCH.plus(Clock.SYSTEM.micros(), ChronoUnit.MICROS), ZoneOffset.UTC);
        }
    }

    /** Does without the classes for each type of message. */
    private static final class PlainMessages implements MessageFactory {
        @Override
        public Message create(String beginString, String type) {
            Message message = new Message();
            message.getHeader().setString(MsgType.FIELD, type);
            return message;
        }

        @Override
        public quickfix.Group create(String beginString, String type, int countTag) {
            throw new UnsupportedOperationException("session messages have no groups");
        }
    }

    /** Errors of a client are no errors of this process, so all events have the level debug. */
    private record EngineLog(SessionID id) implements Log {
        @Override
        public void onEvent(String text) {
            if (LOG.isDebugEnabled()) {
                LOG.debug("{}: {}", id, PASSWORD.matcher(text).replaceAll("").replaceAll("\\p{Cntrl}", "|"));
            }
        }

        @Override
        public void onErrorEvent(String text) {
            onEvent(text);
        }

        @Override
        public void onIncoming(String message) {}

        @Override
        public void onOutgoing(String message) {}

        @Override
        public void clear() {}
    }
}
