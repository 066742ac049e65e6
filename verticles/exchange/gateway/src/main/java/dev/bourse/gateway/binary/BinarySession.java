package dev.bourse.gateway.binary;

import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.RateLimiter;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Key;
import dev.bourse.admin.identity.Signatures.Signed;
import dev.bourse.admin.identity.User;
import dev.bourse.client.protocol.CancelOrderDecoder;
import dev.bourse.client.protocol.HeartbeatDecoder;
import dev.bourse.client.protocol.LogonDecoder;
import dev.bourse.client.protocol.LogoutReason;
import dev.bourse.client.protocol.MessageHeaderDecoder;
import dev.bourse.client.protocol.SubscribeDecoder;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.gateway.binary.BinaryCalls.BinaryAnswer;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.entry.MemberLeases;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.trading.TradingSession;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the binary gateway. It stops reading while the client does not read, or has too many requests in
 * flight. The requests of one read go to the exchange as one batch. Runs on the context of order entry.
 */
final class BinarySession {

    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;
    private static final int MAX_IN_FLIGHT = 64;
    private static final long LOGON_TIMEOUT_MILLIS = 10_000;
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
    private final Int2ObjectHashMap<OrderKey> keyLimits = new Int2ObjectHashMap<>();
    private Request caller;
    private RateLimiter.Client rates;
    /** The version of the user for which the key and the rate limits were looked up. */
    private @Nullable User user;

    private @Nullable Key key;
    private MemberLeases.@Nullable Lease lease;
    private @Nullable BinarySubscription subscription;
    /** Subscriptions take effect in the order of their requests. */
    private Future<?> subscribed = Future.succeededFuture();

    private boolean authenticating;
    private long timeoutMillis = LOGON_TIMEOUT_MILLIS;
    private long receivedMillis;
    private int inFlight;
    private int unmetered;
    private boolean paused;
    private boolean writing;

    BinarySession(BinaryServer server, NetSocket socket, ConnectionGuard.Guarded connection) {
        this.server = server;
        this.socket = socket;
        this.connection = connection;
        services = server.services();
        Consumer<String> malformed = fault -> logOut(LogoutReason.MALFORMED, fault);
        input = new BinaryFraming(new BatchCollector(this::onMessage, this::onRequest, malformed), malformed);
        output = new BinaryWriter(() -> server.flushSoon(this));
        session = new TradingSession(connection.client(), services.exchange(), services.events(), services.clock());
        caller = newCaller();
        rates = services.rates().client(principal(), session.address());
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
        if (subscription != null) {
            subscription.check();
        }
        if (session.isLoggedIn() && hasRoomForEvents()) {
            output.heartbeat(nowMillis * 1_000);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Each change of a user is a new object.
    private void checkKey() {
        if (!session.isLoggedIn()) {
            return;
        }
        User latest = services.users().find(principal().user());
        if (latest != user) {
            user = latest;
            key = services.users().keyOf(principal()).orElse(null);
            rates = services.rates().client(principal(), session.address());
        }
        if (key == null || !key.isCurrent(services.clock().millis())) {
            logOut(LogoutReason.KEY_ENDED, "The key is no longer valid");
        }
    }

    /** Ends the subscription, and cancels the orders if the client asked for that. */
    void end() {
        session.end();
        replaceSubscription(null);
        if (lease != null) {
            lease.close();
        }
    }

    Principal principal() {
        return session.principal();
    }

    /** Events may fill only half of a write, so that a backlog of events does not keep requests waiting. */
    boolean hasRoomForEvents() {
        return hasRoom(MAX_BYTES_PER_WRITE / 2);
    }

    private boolean hasRoom(int maxBytes) {
        return !session.hasEnded() && output.length() < maxBytes && !socket.writeQueueFull();
    }

    BinaryWriter output() {
        return output;
    }

    /** Executes the requests that have arrived, as long as there is room for their answers. */
    private void read() {
        checkKey();
        long began = System.nanoTime();
        int messages = 0;
        boolean more = true;
        while (more && mayRead()) {
            more = input.next();
            messages += more ? 1 : 0;
        }
        if (messages > 0) {
            receivedMillis = services.clock().monotonicMillis();
            server.validation.record(System.nanoTime() - began);
            services.exchange().orders().flush();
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

    private void onMessage(int template, DirectBuffer block) {
        if (!session.isLoggedIn() || !SingleOrders.handles(template, block)) {
            onRequest(BinaryRequest.copyOf(template, block));
            return;
        }
        boolean cancels = template == CancelOrderDecoder.TEMPLATE_ID;
        try {
            admit(BinaryCalls.callOf(template, block), 1, cancels);
            server.singles.send(this, caller, block, cancels);
            count(1, 1, cancels);
        } catch (RuntimeException fault) {
            reject(BinaryRequest.idOf(block), List.of(), fault);
        }
    }

    /** Confirms a single order or cancel. */
    void confirm(long requestId, long sequence, long orderId, boolean cancels) {
        count(-1, -1, cancels);
        server.countAnswer(true);
        output.confirmed(requestId, sequence, orderId, 0, /* repeated= */ false);
    }

    /** Responds to a single order or cancel that has another outcome. */
    void complete(long requestId, Future<BinaryAnswer> outcome, boolean cancels) {
        respond(requestId, List.of(), outcome.andThen(_ -> count(-1, -1, cancels)));
    }

    private void onRequest(BinaryRequest request) {
        int template = request.template();
        if (!session.isLoggedIn() && template != LogonDecoder.TEMPLATE_ID) {
            logOut(LogoutReason.NOT_LOGGED_ON, "The first message must be Logon");
        } else if (template == HeartbeatDecoder.TEMPLATE_ID) {
            countUnmetered();
        } else {
            answer(request);
        }
    }

    private void answer(BinaryRequest request) {
        Future<BinaryAnswer> outcome = Future.succeededFuture()
                .compose(_ -> session.isLoggedIn() ? admitAndExecute(request) : execute(request));
        respond(request.id(), request.parts(), outcome);
        if (request.template() == LogonDecoder.TEMPLATE_ID) {
            outcome.onFailure(fault -> logOut(
                    LogoutReason.NOT_LOGGED_ON, Responses.problem(fault, 0).detail()));
        }
    }

    private void respond(long requestId, List<BinaryRequest> parts, Future<BinaryAnswer> outcome) {
        outcome.onFailure(fault -> reject(requestId, parts, fault)).onSuccess(answer -> {
            server.countAnswer(true);
            answer.writeTo(output, requestId);
        });
    }

    private void reject(long requestId, List<BinaryRequest> parts, Throwable fault) {
        server.countAnswer(false);
        Problem problem = Responses.problem(fault, 0);
        parts.forEach(part -> output.rejected(part.id(), problem));
        output.rejected(requestId, problem);
        if (problem.code() == ErrorCode.TOO_MANY_REQUESTS) {
            unmetered += parts.size();
            countUnmetered();
        }
    }

    /** Checks the rate limits, the permissions and the user's share of the commands in flight. */
    private void admit(@Nullable Call call, int commands, boolean cancels) {
        rates.admit(cancels);
        services.exchange().requireCurrent();
        if (call != null) {
            try {
                principal().authorize(call);
            } catch (Problem denied) {
                services.identity().recordRejection(call, caller, denied);
                throw denied;
            }
        }
        server.quotaOf(principal().user()).require(commands, cancels);
    }

    private void count(int requests, int commands, boolean cancels) {
        inFlight += requests;
        server.quotaOf(principal().user()).add(commands, cancels);
    }

    private Future<BinaryAnswer> admitAndExecute(BinaryRequest request) {
        int commands = Math.max(1, request.parts().size());
        boolean cancels = request.cancels();
        admit(BinaryCalls.callOf(request.template(), request.block()), commands, cancels);
        Future<BinaryAnswer> outcome = execute(request);
        count(1, commands, cancels);
        return outcome.andThen(_ -> count(-1, -commands, cancels));
    }

    private Future<BinaryAnswer> execute(BinaryRequest request) {
        DirectBuffer block = request.block();
        return switch (request.template()) {
            case LogonDecoder.TEMPLATE_ID -> logOn(new LogonDecoder().wrap(block, 0, block.capacity(), VERSION));
            case SubscribeDecoder.TEMPLATE_ID ->
                subscribe(new SubscribeDecoder().wrap(block, 0, block.capacity(), VERSION));
            default -> server.calls.answer(caller, request);
        };
    }

    private Request newCaller() {
        return new Request(principal(), session.address(), Fields.ABSENT, Fields.ABSENT, session.connectionId(), "");
    }

    private Future<BinaryAnswer> logOn(LogonDecoder logon) {
        if (session.isLoggedIn()) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "A connection can log on only once");
        }
        long seconds = new Fields(Map.of("timeoutSeconds", BigDecimal.valueOf(logon.timeoutSeconds())))
                .get("timeoutSeconds")
                .whole(5, 300);
        boolean cancelOnDisconnect = BinaryOrder.flag("cancelOnDisconnect", logon.cancelOnDisconnectRaw());
        Signed signed = new Signed(logon.key(), String.valueOf(logon.timestamp()), logon.nonce(), logon.signature());
        authenticating = true;
        return services.identity()
                .logOn(signed, session.address())
                .compose(principal -> services.exchange().whenCurrent().map(principal))
                .compose(principal -> begin(principal, seconds, cancelOnDisconnect))
                .andThen(_ -> authenticating = false);
    }

    /** New orders and cancels need no member state, so the session does not wait for it. */
    private Future<BinaryAnswer> begin(Principal principal, long seconds, boolean cancelOnDisconnect) {
        if (session.hasEnded()) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "The connection is closed");
        }
        session.logIn(principal);
        caller = newCaller();
        lease = services.members().open(principal);
        lease.ready();
        connection.usedBy(services.rates().party(principal, session.address()));
        timeoutMillis = seconds * 1_000;
        if (!cancelOnDisconnect) {
            return Future.succeededFuture(BinaryAnswer.confirming(0, 0));
        }
        principal.authorize(Call.CANCEL_AFTER);
        Future<?> timer = session.cancelOnDisconnect(seconds);
        caller = newCaller();
        return timer.map(BinaryAnswer.confirming(0, 0));
    }

    private Future<BinaryAnswer> subscribe(SubscribeDecoder request) {
        principal().authorize(Call.EVENTS);
        Account account = services.events().account(principal());
        long after = request.after() < 0 ? services.exchange().model().applied() : request.after();
        boolean balances = BinaryOrder.flag("balances", request.balancesRaw());
        services.events().requireOnHistory(after, request.after() < 0 ? 0 : request.timeline());
        BinarySubscription next = new BinarySubscription(services, this, account.id(), after, balances);
        Future<BinaryAnswer> ready = subscribed
                .transform(_ -> services.events().reached(account.id(), after))
                .compose(_ -> session.hasEnded() ? Future.succeededFuture() : next.fetch())
                .map(_ -> {
                    replaceSubscription(session.hasEnded() ? null : next);
                    return BinaryAnswer.confirming(after, 0);
                });
        subscribed = ready;
        return ready;
    }

    private void replaceSubscription(@Nullable BinarySubscription next) {
        if (subscription != null) {
            subscription.close();
        }
        subscription = next;
    }

    private void countUnmetered() {
        if (++unmetered > MAX_UNMETERED) {
            logOut(LogoutReason.FLOODING, "More than " + MAX_UNMETERED + " messages in a second had no effect");
        }
    }

    void flush() {
        if (!session.hasEnded()) {
            write();
            resume();
        }
    }

    /** Keeps a burst of events, such as a mass cancel, from leaving a fast client behind. */
    void writeIfFull() {
        if (output.length() >= MAX_BYTES_PER_WRITE / 2) {
            write();
        }
    }

    /** Counts a large response against the rate limits. */
    void charge(int bytes) {
        services.rates().answered(principal(), session.address(), bytes);
    }

    private void write() {
        if (output.length() > 0) {
            writing = true;
            connection.write(socket, output.bytes(), output.length());
            writing = false;
            output.clear();
        }
    }

    /** The limits of the session's key, which never change. Fails if the key may not trade the instrument. */
    OrderKey keyLimits(ListedInstrument instrument) {
        OrderKey limits = keyLimits.get(instrument.id());
        if (limits == null) {
            limits = AccountAccess.keyLimits(principal(), instrument);
            keyLimits.put(instrument.id(), limits);
        }
        return limits;
    }

    private void resume() {
        // A write can call the drain handler before the output has been cleared.
        if (writing) {
            return;
        }
        if (paused) {
            read();
        }
        if (subscription != null) {
            subscription.resume();
        }
    }

    private boolean mayRead() {
        return !authenticating && inFlight < MAX_IN_FLIGHT && hasRoom(MAX_BYTES_PER_WRITE);
    }

    void logOut(LogoutReason reason, String detail) {
        if (!session.hasEnded()) {
            end();
            server.countLogout(reason);
            output.logout(reason, detail);
            socket.end(Buffer.buffer(output.take()));
        }
    }
}
