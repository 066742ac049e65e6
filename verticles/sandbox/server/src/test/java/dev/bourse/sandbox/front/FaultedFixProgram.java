package dev.bourse.sandbox.front;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.Group;
import quickfix.LogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;

/**
 * QuickFIX/J with its dictionary. It keeps its sequence numbers through all faults, and must never object to a message.
 */
final class FaultedFixProgram extends FaultedProgram {
    private final SocketInitiator initiator;
    private final Session session;
    private final Map<String, Promise<String>> unanswered = new ConcurrentHashMap<>();
    private final List<String> objections = new CopyOnWriteArrayList<>();
    private volatile Promise<Void> loggedOn = Promise.promise();
    private volatile boolean subscribed;
    private int requests;

    FaultedFixProgram(Sandbox sandbox, SandboxTrader trader) {
        super(sandbox, trader);
        String settings = """
                [SESSION]
                ConnectionType=initiator
                SocketConnectHost=127.0.0.1
                SocketConnectPort=%d
                BeginString=FIX.4.4
                SenderCompID=FAULTED
                TargetCompID=BOURSE
                NonStopSession=Y
                HeartBtInt=60
                LogonTimeout=60
                ReconnectInterval=1
                LogonTag=553=%s
                LogonTag1=554=%s
                """.formatted(sandbox.fixPort(), trader.key(), trader.secret());
        try {
            initiator = new SocketInitiator(
                    new Listener(),
                    new MemoryStoreFactory(),
                    new SessionSettings(new ByteArrayInputStream(settings.getBytes(StandardCharsets.UTF_8))),
                    new CompositeLogFactory(new LogFactory[0]),
                    new DefaultMessageFactory());
            initiator.start();
        } catch (ConfigError wrong) {
            throw new AssertionError(wrong);
        }
        session = initiator.getManagedSessions().getFirst();
    }

    private final class Listener extends ApplicationAdapter {
        @Override
        public void onLogon(SessionID id) {
            loggedOn.tryComplete();
        }

        @Override
        public void onLogout(SessionID id) {
            if (loggedOn.future().isComplete()) {
                loggedOn = Promise.promise();
                subscribed = false;
                unanswered.values().forEach(call -> call.tryComplete(BROKEN));
                receive(BROKEN);
            }
        }

        @Override
        public void toAdmin(Message message, SessionID id) {
            if (message.isSetField(58)) {
                objections.add(message.toString());
            }
        }

        @Override
        public void fromAdmin(Message message, SessionID id) {
            fromApp(message, id);
        }

        @Override
        public void fromApp(Message message, SessionID id) {
            String text = message.toString().replace('\001', '|');
            receive(text);
            if (!text.contains("|150=F|") && !text.contains("|912=N|")) {
                Stream.of(790, 584, 262, 11)
                        .flatMap(tag -> message.getOptionalString(tag).stream())
                        .findFirst()
                        .map(unanswered::remove)
                        .ifPresent(call -> call.tryComplete(text));
            }
        }
    }

    @Override
    void connect() {
        await(loggedOn.future());
        if (!subscribed) {
            String id = "r" + ++requests;
            Message request = message("V", Map.of(262, id, 263, "1", 264, "5"));
            request.addGroup(group(267, 269, "0"));
            request.addGroup(group(146, 55, SYMBOL));
            assertThat(await(send(id, request))).contains("|35=W|");
            subscribed = true;
        }
        assertThat(objections).isEmpty();
    }

    @Override
    Future<String> buy(String id, String price) {
        return order("D", id, Map.of(40, "2", 44, price));
    }

    @Override
    Future<String> cancel(String id) {
        return order("F", "r" + ++requests, Map.of(41, id));
    }

    @Override
    Future<String> replace(String id, String price) {
        return order("G", "r" + ++requests, Map.of(41, id, 40, "2", 44, price));
    }

    @Override
    Future<String> query(String id) {
        String request = "r" + ++requests;
        return send(request, message("H", Map.of(11, id, 790, request, 55, SYMBOL, 54, "1")));
    }

    @Override
    Future<String> openOrders() {
        String request = "r" + ++requests;
        return send(request, message("AF", Map.of(584, request, 585, "7")))
                .map(last -> String.join("", received("\\|584=" + request + "\\|")));
    }

    private Future<String> order(String type, String id, Map<Integer, String> fields) {
        Message message = message(type, fields);
        Map.of(11, id, 55, SYMBOL, 54, "1", 38, "20").forEach(message::setString);
        message.setUtcTimeStamp(60, LocalDateTime.now(ZoneOffset.UTC));
        return send(id, message);
    }

    private static Message message(String type, Map<Integer, String> fields) {
        Message message = new Message();
        message.getHeader().setString(35, type);
        fields.forEach(message::setString);
        return message;
    }

    private static Group group(int count, int tag, String value) {
        Group group = new Group(count, tag);
        group.setString(tag, value);
        return group;
    }

    private Future<String> send(String id, Message message) {
        Promise<String> answer = Promise.promise();
        unanswered.put(id, answer);
        session.send(message);
        return answer.future();
    }

    @Override
    public void close() {
        initiator.stop(true);
    }
}
