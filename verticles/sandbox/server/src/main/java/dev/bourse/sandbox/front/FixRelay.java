package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.ClientProtocol;
import dev.bourse.dialect.wire.ParsedRequest;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFramer;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.fault.TranscriptEntry.Handling;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;
import quickfix.MessageUtils;
import quickfix.field.LastRptRequested;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.PossDupFlag;
import quickfix.field.RefSeqNum;
import quickfix.field.SendingTime;
import quickfix.field.Text;
import quickfix.field.Username;

/**
 * Relays one FIX connection, message by message, to a connection of the FIX group, which still handles the session
 * layer. A withheld request reaches it as a Heartbeat with the same number, and a lost report is recovered by the
 * client's ResendRequest. Messages that overtake a postponed request move up by one number, and it takes the last.
 */
final class FixRelay extends ClientStream {
    private static final int MAX_VENUE_BODY = 16 << 20;
    private static final int MAX_UNANSWERED = 1_000;
    private static final int MAX_SESSIONS = 1_000;

    private final NetSocket client;
    private final NetSocket backend;
    private final Clock clock;
    private final Map<String, FaultInjector> byKey;
    private final SequencedMap<String, RelayedFixSession> sessions;
    private final FlowControl flow;
    private final FixFramer ofClient = new FixFramer();
    private final FixFramer ofBackend = new FixFramer(MAX_VENUE_BODY);
    private final Deque<FixCall> unanswered = new ArrayDeque<>();

    /** Each of them forwards a postponed request. */
    private final List<Runnable> postponed = new ArrayList<>();

    private RelayedFixSession session = new RelayedFixSession();
    private String sessionName = "";
    private @Nullable Headers headers;
    private int connection;
    private int lastOfClient;

    /** The header of the messages that the front writes, once the FIX group has accepted the Logon. */
    private record Headers(FixFrames toClient, FixFrames toBackend) {
        static Headers of(RelayedFixMessage logonOfBackend) {
            return new Headers(
                    new FixFrames(MessageUtils.getSessionID(logonOfBackend.text())),
                    new FixFrames(MessageUtils.getReverseSessionID(logonOfBackend.text())));
        }
    }

    /** @param nobody the owner of the connection until its Logon shows the key of a trader */
    FixRelay(
            NetSocket client,
            NetSocket backend,
            Clock clock,
            FaultInjector nobody,
            Map<String, FaultInjector> byKey,
            SequencedMap<String, RelayedFixSession> sessions) {
        super(ClientProtocol.FIX, nobody);
        this.client = client;
        this.backend = backend;
        this.clock = clock;
        this.byKey = byKey;
        this.sessions = sessions;
        flow = new FlowControl(client, backend, this::isOpen);
    }

    void start() {
        owner().connected(this);
        read(client, ofClient, this::readClient);
        read(backend, ofBackend, () -> {
            for (String text; isOpen() && (text = ofBackend.next()) != null; ) {
                fromBackend(new RelayedFixMessage(text));
            }
        });
        flow.start();
    }

    private void read(NetSocket socket, FixFramer framer, Runnable messages) {
        socket.handler(bytes -> {
            if (isOpen()) {
                framer.add(bytes.toString(StandardCharsets.ISO_8859_1));
                messages.run();
            }
        });
        socket.exceptionHandler(broken -> socket.close());
        socket.endHandler(ended -> {
            if (end(socket.equals(client))) {
                closeSockets();
            }
        });
    }

    private void readClient() {
        for (String text; isOpen() && !flow.isWaiting() && (text = ofClient.next()) != null; ) {
            fromClient(new RelayedFixMessage(text));
        }
    }

    private void fromClient(RelayedFixMessage message) {
        if (resetIfHalfOpen()) {
            return;
        }
        boolean first = sessionName.isEmpty();
        if (first) {
            String key = message.get(Username.FIELD);
            sessionName = key + " " + MessageUtils.getSessionID(message.text());
            session = sessions.getOrDefault(sessionName, session);
            belongTo(byKey.getOrDefault(key, owner()));
        }
        boolean resent = message.isSet(PossDupFlag.FIELD);
        Optional<ParsedRequest> parsed =
                FixWireFormat.request(message, session).filter(request -> !resent && (first || headers != null));
        if (parsed.isEmpty()
                && !List.of(MsgType.HEARTBEAT, MsgType.TEST_REQUEST).contains(message.type())) {
            // A resend, a Logout and the like rely on the true numbers.
            forwardPostponed();
        }
        if (resent
                && headers != null
                && session.isWithheld(message.sequence())
                && !message.type().equals(MsgType.SEQUENCE_RESET)) {
            write(backend, headers.toBackend().gapFill(message.sequence(), message.sequence() + 1, clock.millis()));
            return;
        }
        parsed.ifPresentOrElse(
                request -> flow.waitFor(owner().handle(protocol(), request, new FixCall(message)), this::readClient),
                () -> write(backend, movedUp(session.forVenue(message)).text()));
    }

    /** The client's next message, with the number that the venue expects. */
    private RelayedFixMessage movedUp(RelayedFixMessage message) {
        lastOfClient = message.sequence();
        return postponed.isEmpty() ? message : message.with(MsgSeqNum.FIELD, lastOfClient - postponed.size());
    }

    private void forwardPostponed() {
        List.copyOf(postponed).forEach(Runnable::run);
    }

    private void fromBackend(RelayedFixMessage message) {
        if (message.type().equals(MsgType.LOGON)) {
            headers = Headers.of(message);
            connection = session.logOn(message.sequence() == 1);
            sessions.putLast(sessionName, session);
            if (sessions.size() > MAX_SESSIONS) {
                sessions.pollFirstEntry();
            }
        }
        if (headers != null && message.isSet(PossDupFlag.FIELD)) {
            FixFrames frames = headers.toClient();
            inTurn(
                    message.text(),
                    () -> session.resend(message, frames, clock.millis()).forEach(this::resend));
            return;
        }
        if (headers != null) {
            session.arrived(message);
        }
        unanswered.stream()
                .filter(call -> FixWireFormat.answers(message, call.sent))
                .findFirst()
                .ifPresentOrElse(
                        call -> call.complete(message), () -> owner().push(this, FixWireFormat.pushed(message)));
    }

    private void resend(String text) {
        if (isOpen()) {
            owner().record(this, FixWireFormat.pushed(new RelayedFixMessage(text)), Handling.DELIVERED);
            write(client, text);
        }
    }

    private void write(NetSocket socket, String text) {
        if (isOpen()) {
            socket.write(text, StandardCharsets.ISO_8859_1.name());
            flow.adjust();
        }
    }

    /** Gives a message its sequence number. The refusal of a Logon is not part of the session's sequence. */
    private String numbered(String text) {
        return headers != null && session.isLatest(connection)
                ? session.number(new RelayedFixMessage(text)).text()
                : text;
    }

    private String framed(FixBody body) {
        return Objects.requireNonNull(headers).toClient().frame(body, 0, clock.millis());
    }

    private void sendInTurn(String text) {
        inTurn(text, () -> send(text));
    }

    @Override
    void send(String text) {
        write(client, numbered(text));
    }

    @Override
    void sendAgain(String text) {
        send(framed(FixFrames.possibleResend(text)));
    }

    @Override
    void lose(String text) {
        var _ = numbered(text);
    }

    @Override
    public void shutDown() {
        logOut("maintenance");
    }

    private void logOut(String reason) {
        if (headers != null) {
            sendInTurn(framed(new FixBody(MsgType.LOGOUT).put(Text.FIELD, reason)));
        }
        abort();
    }

    @Override
    void closeSockets() {
        forwardPostponed();
        client.close();
        backend.close();
        while (!unanswered.isEmpty()) {
            unanswered.removeFirst().answered.fail("the connection is closed");
        }
    }

    private final class FixCall implements ClientCall {
        private final RelayedFixMessage request;
        private final Promise<VenueAnswer> answered = Promise.promise();

        /** One message, or one for each order of a list. */
        private final List<RelayedFixMessage> answer = new ArrayList<>();

        private RelayedFixMessage sent;
        private @Nullable Runnable hurry;

        FixCall(RelayedFixMessage request) {
            this.request = request;
            sent = request;
        }

        void complete(RelayedFixMessage message) {
            answer.add(
                    message.get(RefSeqNum.FIELD).isEmpty()
                            ? message
                            : message.with(RefSeqNum.FIELD, request.sequence()));
            if (message.get(LastRptRequested.FIELD).equals("N")) {
                return;
            }
            unanswered.remove(this);
            VenueAnswer first = FixWireFormat.answer(answer.getFirst());
            answered.complete(new VenueAnswer(first.outcome(), first.orderId(), RelayedFixMessage.join(answer)));
            if (hurry != null) {
                // FIX cannot take back a request, so even a late answer reaches the client.
                owner().push(FixRelay.this, FixWireFormat.pushed(answer.getFirst()));
            }
        }

        @Override
        public Future<VenueAnswer> forward() {
            if (postponed.remove(hurry)) {
                sent = request.with(MsgSeqNum.FIELD, lastOfClient - postponed.size());
            } else if (isOpen()) {
                sent = movedUp(session.forVenue(request));
            } else {
                return Future.failedFuture("the connection is closed");
            }
            if (unanswered.size() == MAX_UNANSWERED) {
                unanswered.removeFirst();
            }
            unanswered.add(this);
            backend.write(sent.text(), StandardCharsets.ISO_8859_1.name());
            flow.adjust();
            return answered.future();
        }

        @Override
        public void postpone(Runnable forwarding) {
            hurry = forwarding;
            postponed.add(forwarding);
            lastOfClient = request.sequence();
        }

        @Override
        public void withhold() {
            if (headers != null) {
                session.withhold(request.sequence());
                int number = movedUp(request).sequence();
                write(backend, headers.toBackend().frame(new FixBody(MsgType.HEARTBEAT), number, clock.millis()));
            }
        }

        @Override
        public boolean isAwaited() {
            return isOpen();
        }

        @Override
        public void answer(String text) {
            RelayedFixMessage present = answer.getFirst();
            List<RelayedFixMessage> parts = RelayedFixMessage.split(text);
            for (RelayedFixMessage part : parts) {
                RelayedFixMessage given = part.with(SendingTime.FIELD, present.get(SendingTime.FIELD));
                for (int tag : FixWireFormat.QUERY_IDS) {
                    given = given.with(tag, present.get(tag));
                }
                sendInTurn(given.text());
            }
            sendHeartbeats(answer.size() - parts.size());
        }

        @Override
        public Optional<String> without(String text, String orderId) {
            List<RelayedFixMessage> all = RelayedFixMessage.split(text);
            return Optional.of(all.stream()
                            .filter(order -> !order.get(OrderID.FIELD).equals(orderId))
                            .toList())
                    .filter(others -> others.size() < all.size())
                    .map(others ->
                            RelayedFixMessage.join(FixWireFormat.statusList(others, request, FixRelay.this::framed)));
        }

        @Override
        public String fail(VenueError error, Duration retryAfter) {
            if (headers == null) {
                abort();
                return "the connection dropped";
            }
            if (error == VenueError.TIMEOUT) {
                // FIX has no message for an unknown outcome.
                leaveUnanswered();
                return "no response";
            }
            String reason = FixWireFormat.reason(error, retryAfter);
            sendInTurn(framed(FixWireFormat.rejection(request, error, session).put(Text.FIELD, reason)));
            if (error == VenueError.TIMESTAMP_AHEAD) {
                logOut(reason);
            }
            return reason;
        }

        @Override
        public void leaveUnanswered() {
            sendHeartbeats(answer.size());
        }

        /** They use up the numbers of messages that the client does not get. */
        private void sendHeartbeats(int count) {
            for (int left = count; left > 0; left--) {
                sendInTurn(framed(new FixBody(MsgType.HEARTBEAT)));
            }
        }

        @Override
        public void disconnect() {
            abort();
            answer.forEach(part -> lose(part.text()));
        }

        @Override
        public String content(String text) {
            return FixWireFormat.content(text);
        }
    }
}
