package dev.bourse.gateway.binary;

import dev.bourse.client.ApiCredentials;
import dev.bourse.client.protocol.BatchDecoder;
import dev.bourse.client.protocol.CancelAfterDecoder;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.CancelOrdersDecoder;
import dev.bourse.client.protocol.HeartbeatDecoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.SubscribeDecoder;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.binary.BinaryCalls.BinaryAnswer;
import dev.bourse.gateway.binary.BinaryCalls.BinaryCaller;
import dev.bourse.gateway.identity.Signatures.Signed;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.trading.CancelOnDisconnect;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.gateway.trading.EventStreams.EventSink;
import dev.bourse.gateway.trading.EventStreams.EventStream;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import io.vertx.core.parsetools.RecordParser;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the binary gateway. It stops reading while the client does not read, or has too many requests in
 * flight. Runs on the gateway's context.
 */
final class BinarySession implements EventSink {

    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;
    private static final int MAX_IN_FLIGHT = 64;
    private static final int MAX_BYTES_PER_WRITE = 32 * 1024;
    /** Heartbeats and requests above the rate limit, between two checks. */
    private static final int MAX_UNMETERED = 1_000;

    private final BinaryServer server;
    private final BinaryServer.Services services;
    private final NetSocket socket;
    private final ConnectionGuard.Guarded connection;
    private final Address address;
    private final RecordParser input;
    private final BinaryWriter output;
    private final CancelOnDisconnect cancelOnDisconnect;
    private Principal principal = Principal.PUBLIC;
    private @Nullable EventStream stream;
    private long timeoutMillis;
    private long receivedMillis;
    private int inFlight;
    private int unmetered;
    private boolean ended;

    BinarySession(BinaryServer server, Context context, NetSocket socket, ConnectionGuard.Guarded connection) {
        this.server = server;
        this.socket = socket;
        this.connection = connection;
        address = connection.client();
        services = server.services();
        input = RecordParser.newFixed(MessageHeaderDecoder.ENCODED_LENGTH, socket);
        output = new BinaryWriter(() -> context.runOnContext(next -> flush()));
        cancelOnDisconnect = new CancelOnDisconnect(services.exchange(), services.clock());
        timeoutMillis = services.logonTimeout().toMillis();
        receivedMillis = services.clock().monotonicMillis();
    }

    void start() {
        socket.drainHandler(drained -> resume());
        input.exceptionHandler(failed -> socket.close());
        Consumer<String> malformed = fault -> logOut(LogoutReason.MALFORMED, fault);
        new BinaryFraming(input, new BatchCollector(this::onRequest, malformed), malformed).start();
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
                    isLoggedOn() ? LogoutReason.SILENT : LogoutReason.NOT_LOGGED_ON,
                    "No message for " + timeoutMillis + " ms");
        }
        checkKey();
        cancelOnDisconnect.check(nowMillis);
        if (isLoggedOn() && hasRoom()) {
            output.heartbeat(nowMillis * 1_000);
        }
    }

    private void checkKey() {
        if (isLoggedOn()
                && !services.authentication()
                        .isValid(principal, services.clock().millis())) {
            logOut(LogoutReason.KEY_ENDED, "The key is no longer valid");
        }
    }

    /** Ends the subscription, and cancels the orders if the client asked for that. */
    void end() {
        ended = true;
        unsubscribe();
        cancelOnDisconnect.disconnected();
    }

    @Override
    public Principal principal() {
        return principal;
    }

    /** Events take only half of a write, so that many stored events do not keep requests waiting. */
    @Override
    public boolean hasRoom() {
        return hasRoom(MAX_BYTES_PER_WRITE / 2);
    }

    private boolean hasRoom(int maxBytes) {
        return !ended && output.length() < maxBytes && !socket.writeQueueFull();
    }

    @Override
    public void send(EventCursor.Entry entry) {
        output.events(entry);
    }

    @Override
    public void fellBehind(long sequence) {
        logOut(LogoutReason.TOO_SLOW, "The gateway no longer has the events after sequence " + sequence);
    }

    private void onRequest(BinaryRequest request) {
        int template = request.template();
        receivedMillis = services.clock().monotonicMillis();
        checkKey();
        if (ended) {
            return;
        }
        if (!isLoggedOn() && template != LogonDecoder.TEMPLATE_ID) {
            logOut(LogoutReason.NOT_LOGGED_ON, "The first message must be Logon");
        } else if (template == HeartbeatDecoder.TEMPLATE_ID) {
            countUnmetered();
        } else {
            answer(request);
        }
        if (!mayRead()) {
            input.pause();
        }
    }

    private void answer(BinaryRequest request) {
        inFlight++;
        execute(request).onComplete(result -> {
            inFlight--;
            server.countAnswer(result.succeeded());
            if (result.succeeded()) {
                result.result().writeTo(output);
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
        try {
            if (isLoggedOn()) {
                services.rates().admit(principal, address, cancels(request));
            }
            services.exchange().requireCurrent();
            return switch (request.template()) {
                case LogonDecoder.TEMPLATE_ID ->
                    logOn(new LogonDecoder().wrap(block, 0, block.capacity(), VERSION))
                            .map(reply -> BinaryAnswer.confirming(request, reply));
                case SubscribeDecoder.TEMPLATE_ID ->
                    subscribe(new SubscribeDecoder().wrap(block, 0, block.capacity(), VERSION))
                            .map(reply -> BinaryAnswer.confirming(request, reply));
                default ->
                    services.calls()
                            .answer(
                                    new BinaryCaller(
                                            principal,
                                            address,
                                            cancelOnDisconnect.connectionId(),
                                            () -> services.rates().admit(principal, false)),
                                    request);
            };
        } catch (RuntimeException fault) {
            return Future.failedFuture(fault);
        }
    }

    private static boolean cancels(BinaryRequest request) {
        return switch (request.template()) {
            case CancelOrderDecoder.TEMPLATE_ID, CancelOrdersDecoder.TEMPLATE_ID, CancelAfterDecoder.TEMPLATE_ID ->
                true;
            case BatchDecoder.TEMPLATE_ID -> request.parts().stream().allMatch(BinarySession::cancels);
            default -> false;
        };
    }

    private Future<JsonObject> logOn(LogonDecoder logon) {
        if (isLoggedOn()) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "A connection can log on only once");
        }
        Fields fields = new BinaryFields()
                .whole("timeoutSeconds", logon.timeoutSeconds())
                .flag("cancelOnDisconnect", logon.cancelOnDisconnectRaw())
                .build();
        long seconds = fields.whole("timeoutSeconds", 5, 300);
        Signed signed = new Signed(logon.key(), String.valueOf(logon.timestamp()), logon.nonce(), logon.signature());
        principal = services.rates()
                .logIn(
                        address,
                        () -> services.authentication()
                                .signed(signed, ApiCredentials.METHOD, ApiCredentials.TARGET, address, receivedMillis));
        connection.usedBy(services.rates().party(principal, address));
        timeoutMillis = seconds * 1_000;
        if (!fields.flag("cancelOnDisconnect")) {
            return Future.succeededFuture(new JsonObject());
        }
        Call.CANCEL_AFTER.check(principal);
        return cancelOnDisconnect
                .start(services.events().timerOwner(principal), seconds)
                .map(new JsonObject());
    }

    private Future<JsonObject> subscribe(SubscribeDecoder request) {
        Call.EVENTS.check(principal);
        EventStreams events = services.events();
        Account account = events.account(principal);
        long after = request.after() < 0 ? services.exchange().model().applied() : request.after();
        boolean balances = new BinaryFields()
                .flag("balances", request.balancesRaw())
                .build()
                .flag("balances");
        return events.above(account, after, request.after() < 0 ? 0 : request.timeline(), balances)
                .map(reached -> {
                    if (!ended) {
                        unsubscribe();
                        stream = events.open(account, after, balances, this);
                    }
                    return JsonObject.of("sequence", after);
                });
    }

    private void unsubscribe() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }

    private void countUnmetered() {
        if (++unmetered > MAX_UNMETERED) {
            logOut(LogoutReason.FLOODING, "More than " + MAX_UNMETERED + " messages in a second had no effect");
        }
    }

    private void flush() {
        if (!ended) {
            socket.write(output.take());
            resume();
        }
    }

    private void resume() {
        if (mayRead()) {
            input.resume();
        }
        if (stream != null) {
            stream.resume();
        }
    }

    private boolean mayRead() {
        return inFlight < MAX_IN_FLIGHT && hasRoom(MAX_BYTES_PER_WRITE);
    }

    private boolean isLoggedOn() {
        return principal.role() != Role.PUBLIC;
    }

    private void logOut(LogoutReason reason, String detail) {
        if (!ended) {
            end();
            server.countLogout(reason);
            output.logout(reason, detail);
            socket.end(output.take());
        }
    }
}
