package dev.bourse.gateway.binary;

import dev.bourse.client.ApiCredentials;
import dev.bourse.client.protocol.HeartbeatDecoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.SubscribeDecoder;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.binary.BinaryCalls.BinaryAnswer;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.identity.Signatures.Signed;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.trading.EventStreams.EventSink;
import dev.bourse.gateway.trading.TradingSession;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.net.NetSocket;
import java.math.BigDecimal;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * One connection of the binary gateway. It stops reading while the client does not read, or has too many requests in
 * flight. Runs on the gateway's context.
 */
final class BinarySession implements EventSink {

    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;
    private static final int MAX_IN_FLIGHT = 64;
    private static final int MAX_BYTES_PER_WRITE = 32 * 1024;
    /** Maximum number of heartbeats and rate-limited requests between two checks. More end the session. */
    private static final int MAX_UNMETERED = 1_000;

    private final BinaryServer server;
    private final BinaryServer.Services services;
    private final NetSocket socket;
    private final ConnectionGuard.Guarded connection;
    private final BinaryFraming input;
    private final BinaryWriter output;
    private final TradingSession session;
    private long timeoutMillis;
    private long receivedMillis;
    private int inFlight;
    private int unmetered;
    private boolean paused;

    BinarySession(BinaryServer server, Context context, NetSocket socket, ConnectionGuard.Guarded connection) {
        this.server = server;
        this.socket = socket;
        this.connection = connection;
        services = server.services();
        Consumer<String> malformed = fault -> logOut(LogoutReason.MALFORMED, fault);
        input = new BinaryFraming(new BatchCollector(this::onRequest, malformed), malformed);
        output = new BinaryWriter(() -> context.runOnContext(next -> flush()));
        session = new TradingSession(connection.client(), services.exchange(), services.events(), services.clock());
        timeoutMillis = services.logonTimeout().toMillis();
        receivedMillis = services.clock().monotonicMillis();
    }

    void start() {
        socket.drainHandler(drained -> resume());
        socket.exceptionHandler(failed -> socket.close());
        socket.handler(bytes -> {
            input.add(bytes);
            read();
        });
    }

    /** Ends a silent session, and sends a heartbeat to any other. Call it each second. */
    void check(long nowMillis) {
        unmetered = 0;
        if (inFlight >= MAX_IN_FLIGHT) {
            // The client waits for the exchange, so its silence does not count.
            receivedMillis = nowMillis;
        }
        if (nowMillis - receivedMillis > timeoutMillis) {
            logOut(
                    session.isLoggedIn() ? LogoutReason.SILENT : LogoutReason.NOT_LOGGED_ON,
                    "No message for " + timeoutMillis + " ms");
        }
        checkKey();
        session.keepAlive(nowMillis);
        if (session.isLoggedIn() && hasRoom()) {
            output.heartbeat(nowMillis * 1_000);
        }
    }

    private void checkKey() {
        if (session.isLoggedIn()
                && !services.authentication()
                        .isValid(principal(), services.clock().millis())) {
            logOut(LogoutReason.KEY_ENDED, "The key is no longer valid");
        }
    }

    /** Ends the subscription, and cancels the orders if the client asked for that. */
    void end() {
        session.end();
    }

    @Override
    public Principal principal() {
        return session.principal();
    }

    /** Events may fill only half of a write, so that a backlog of events does not keep requests waiting. */
    @Override
    public boolean hasRoom() {
        return hasRoom(MAX_BYTES_PER_WRITE / 2);
    }

    private boolean hasRoom(int maxBytes) {
        return !session.hasEnded() && output.length() < maxBytes && !socket.writeQueueFull();
    }

    @Override
    public void send(EventCursor.Entry entry) {
        output.events(entry);
    }

    @Override
    public void fellBehind(long sequence) {
        logOut(LogoutReason.TOO_SLOW, "The gateway no longer has the events after sequence " + sequence);
    }

    /** Executes the requests that have arrived, as long as there is room for their answers. */
    private void read() {
        checkKey();
        boolean more = true;
        while (more && mayRead()) {
            more = input.next();
        }
        if (paused != more) {
            paused = more;
            if (paused) {
                socket.pause();
            } else {
                socket.resume();
            }
        }
    }

    private void onRequest(BinaryRequest request) {
        int template = request.template();
        receivedMillis = services.clock().monotonicMillis();
        if (!session.isLoggedIn() && template != LogonDecoder.TEMPLATE_ID) {
            logOut(LogoutReason.NOT_LOGGED_ON, "The first message must be Logon");
        } else if (template == HeartbeatDecoder.TEMPLATE_ID) {
            countUnmetered();
        } else {
            answer(request);
        }
    }

    private void answer(BinaryRequest request) {
        inFlight++;
        execute(request).onComplete(result -> {
            inFlight--;
            server.countAnswer(result.succeeded());
            if (result.succeeded()) {
                result.result().writeTo(output, request.id());
                return;
            }
            Problem problem = Responses.problem(result.cause(), 0);
            request.parts().forEach(part -> output.rejected(part.id(), problem));
            output.rejected(request.id(), problem);
            if (request.template() == LogonDecoder.TEMPLATE_ID) {
                logOut(LogoutReason.NOT_LOGGED_ON, problem.detail());
            } else if (problem.code() == ErrorCode.TOO_MANY_REQUESTS) {
                unmetered += request.parts().size();
                countUnmetered();
            }
        });
    }

    private Future<BinaryAnswer> execute(BinaryRequest request) {
        DirectBuffer block = request.block();
        Principal principal = session.principal();
        try {
            if (session.isLoggedIn()) {
                services.rates().admit(principal, session.address(), request.cancels());
            }
            services.exchange().requireCurrent();
            return switch (request.template()) {
                case LogonDecoder.TEMPLATE_ID -> logOn(new LogonDecoder().wrap(block, 0, block.capacity(), VERSION));
                case SubscribeDecoder.TEMPLATE_ID ->
                    subscribe(new SubscribeDecoder().wrap(block, 0, block.capacity(), VERSION));
                default -> services.calls().answer(caller(), request);
            };
        } catch (RuntimeException fault) {
            return Future.failedFuture(fault);
        }
    }

    private Request caller() {
        return new Request(principal(), session.address(), Fields.ABSENT, Fields.ABSENT, session.connectionId(), "");
    }

    private Future<BinaryAnswer> logOn(LogonDecoder logon) {
        if (session.isLoggedIn()) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "A connection can log on only once");
        }
        long seconds = new Fields(Map.of("timeoutSeconds", BigDecimal.valueOf(logon.timeoutSeconds())))
                .whole("timeoutSeconds", 5, 300);
        boolean cancelOnDisconnect = BinaryOrder.flag("cancelOnDisconnect", logon.cancelOnDisconnectRaw());
        Signed signed = new Signed(logon.key(), String.valueOf(logon.timestamp()), logon.nonce(), logon.signature());
        Address address = session.address();
        Principal principal = services.rates()
                .logIn(
                        address,
                        () -> services.authentication()
                                .signed(signed, ApiCredentials.METHOD, ApiCredentials.TARGET, address, receivedMillis));
        session.logIn(principal);
        connection.usedBy(services.rates().party(principal, address));
        timeoutMillis = seconds * 1_000;
        if (!cancelOnDisconnect) {
            return Future.succeededFuture(BinaryAnswer.confirming(0, 0));
        }
        Call.CANCEL_AFTER.check(principal);
        return session.cancelOnDisconnect(seconds).map(BinaryAnswer.confirming(0, 0));
    }

    private Future<BinaryAnswer> subscribe(SubscribeDecoder request) {
        Call.EVENTS.check(principal());
        Account account = services.events().account(principal());
        long after = request.after() < 0 ? services.exchange().model().applied() : request.after();
        boolean balances = BinaryOrder.flag("balances", request.balancesRaw());
        return session.subscribe(account, after, request.after() < 0 ? 0 : request.timeline(), balances, this)
                .map(BinaryAnswer.confirming(after, 0));
    }

    private void countUnmetered() {
        if (++unmetered > MAX_UNMETERED) {
            logOut(LogoutReason.FLOODING, "More than " + MAX_UNMETERED + " messages in a second had no effect");
        }
    }

    private void flush() {
        if (!session.hasEnded()) {
            socket.write(output.take());
            resume();
        }
    }

    private void resume() {
        if (paused) {
            read();
        }
        session.sendEvents();
    }

    private boolean mayRead() {
        return inFlight < MAX_IN_FLIGHT && hasRoom(MAX_BYTES_PER_WRITE);
    }

    private void logOut(LogoutReason reason, String detail) {
        if (!session.hasEnded()) {
            end();
            server.countLogout(reason);
            output.logout(reason, detail);
            socket.end(output.take());
        }
    }
}
