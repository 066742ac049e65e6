package dev.bourse.fix.session;

import dev.bourse.admin.access.Principal;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.order.OrderMessages;
import dev.bourse.fix.order.OrderReports;
import dev.bourse.fix.store.SessionClaim;
import dev.bourse.fix.store.SessionPosition;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.survey.FixSessionReport;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.MsgType;

/** A FIX session for the lifetime of one connection. Runs on the gateway's context. */
final class FixSession implements Counterparty, SessionEngine.Listener, DurableSession.Peer {
    private static final Logger LOG = LoggerFactory.getLogger(FixSession.class);
    private static final int MAX_REQUESTS = 256;
    private static final int WRITABLE_BYTES = 1 << 19;
    private static final long CHECKPOINT_MILLIS = 30_000;
    private static final long LINGER_MILLIS = 30_000;
    private static final long MAX_SYNCHRONISE_MILLIS = 1_000;

    /** A client is disconnected if more than this many bytes are queued for it. */
    private static final int MAX_UNREAD_BYTES = 16_000_000;

    final DurableSession durable;

    private final SessionHost host;
    private final SessionJournal journal;
    private final FixFrames frames;
    private final List<String> unconfirmed = new ArrayList<>();
    private final FixSocket connection;
    private final LogonRequest logon;
    private final Principal principal;
    private final SessionRights rights;
    private final SessionOutbox outbox;
    private final SessionEngine engine;
    private final OrderMessages messages;
    private final boolean micros;
    private final long logonMicros;
    private long checkpointMillis;
    private boolean lacksUnconfirmed;
    private boolean caughtUp;
    private boolean ended;
    private boolean synchronising;
    private long synchronisedReads = -1;

    FixSession(SessionHost host, FixSocket connection, LogonRequest logon, Principal principal, SessionClaim claim) {
        this.host = host;
        this.connection = connection;
        this.logon = logon;
        micros = logon.usesMicros();
        this.principal = principal;
        rights = new SessionRights(host, this, principal, logon);
        durable = new DurableSession(host.journals(), claim, this, rights, logon.dropCopy());
        journal = durable.journal();
        messages = new OrderMessages(rights, durable.orders());
        frames = new FixFrames(logon.id());
        outbox = new SessionOutbox(connection.socket, host.gateway().context(), durable, frames, host.clock());
        engine = new SessionEngine(logon.id(), journal, this, host.clock(), logon.hasNextExpected());
        checkpointMillis = host.clock().monotonicMillis();
        logonMicros = host.clock().micros();
    }

    /** Completes when the session can {@link #start}. */
    Future<?> prepare() {
        return Future.succeededFuture()
                .compose(begun -> durable.recover())
                .compose(recovered -> logon.resets() ? readUnconfirmed() : Future.succeededFuture(true))
                .compose(complete -> {
                    lacksUnconfirmed = !complete;
                    return ended || connection.closed().isComplete()
                            ? Future.failedFuture("the connection has closed")
                            : Future.succeededFuture();
                })
                .onFailure(failure -> {
                    durable.release();
                    engine.close();
                });
    }

    /** Reads the unconfirmed messages now, because the client can no longer ask for them after its reset. */
    private Future<Boolean> readUnconfirmed() {
        return durable.unconfirmedMessages(page -> {
            unconfirmed.addAll(page);
            return Future.succeededFuture();
        });
    }

    void start() {
        if (engine.logOn(logon.message().toRawString(), logon.heartbeatSeconds())) {
            unconfirmed.forEach(message -> durable.send(FixFrames.possibleResend(message)));
            unconfirmed.clear();
            connection.receiveWith(this::receive);
            durable.connect();
            if (lacksUnconfirmed) {
                durable.reportDeletedMessages();
            }
            connection.closed().onComplete(closed -> onEnd());
        } else if (logon.resets()) {
            // QuickFIX/J resets before it checks a Logon. The journal must keep the unconfirmed messages.
            onEnd();
            outbox.sendAtOnce();
            durable.release();
        } else {
            onEnd();
        }
    }

    private boolean receive(String message) {
        boolean takesOrders = caughtUp && durable.requests().size() < MAX_REQUESTS;
        if (!ended
                && !((takesOrders && isWritable() && !waitsForModel(message))
                        || SessionEngine.isAdministrative(message))) {
            return false;
        }
        if (!ended) {
            rights.count();
            host.counts().received().increment();
            durable.store();
            engine.receive(message);
        }
        // Only now is it known whether the message was a cancel.
        if (!ended && !rights.countExcess()) {
            logOut("Too many messages above the rate limit");
        }
        return true;
    }

    /**
     * Holds a message until the model has all orders that were confirmed before it arrived. One round trip to the
     * sequencer covers all messages of a read. Without a response, the session uses the model as it is.
     */
    private boolean waitsForModel(String message) {
        if (!synchronising
                && synchronisedReads != connection.reads()
                && messages.needsLatestOrders(message)
                && rights.mayAskSequencer()) {
            synchronising = true;
            synchronisedReads = connection.reads();
            host.gateway()
                    .exchange()
                    .synchronise()
                    .timeout(MAX_SYNCHRONISE_MILLIS, TimeUnit.MILLISECONDS)
                    .onComplete(_ -> host.gateway().context().runOnContext(_ -> {
                        synchronising = false;
                        connection.deliver();
                    }));
        }
        return synchronising;
    }

    @Override
    public boolean onApplication(String type, Message message) throws FieldNotFound, IncorrectTagValue {
        try {
            for (FixService service : host.services()) {
                if (service.types().contains(type)) {
                    rights.admit();
                    service.onMessage(this, message);
                    return true;
                }
            }
            return messages.handle(type, message, host.clock().millis())
                    || type.equals(MsgType.BUSINESS_MESSAGE_REJECT);
        } catch (Problem problem) {
            durable.send(OrderReports.businessReject(type, journal.getNextTargetMsgSeqNum(), problem));
            return true;
        }
    }

    @Override
    public String transmit(FixBody message) {
        return engine.send(message);
    }

    @Override
    public String frame(FixBody message, int number) {
        return frames.frame(message, number, host.clock().millis());
    }

    @Override
    public String user() {
        return principal.user();
    }

    @Override
    public void sendUnstored(Message message) {
        if (!ended) {
            engine.send(message);
        }
    }

    @Override
    public void write(String message) {
        host.counts().sent().increment();
        outbox.add(message);
    }

    @Override
    public void onResendRequest(int from, int next) {
        host.counts().resends().increment();
        outbox.addResend(from, next);
    }

    @Override
    public void onTestAnswer(String id) {
        journal.onTestAnswer(id);
    }

    @Override
    public void onLogout() {
        outbox.confirmDelivered();
    }

    @Override
    public void onCaughtUp() {
        caughtUp = true;
        connection.deliver();
    }

    void passTime(long nowMillis) {
        if (ended) {
            return;
        }
        if (!rights.passTime(nowMillis)) {
            logOut("The key has expired or was revoked");
        } else if (outbox.bytes() > MAX_UNREAD_BYTES) {
            host.counts().slow().increment();
            connection.abort();
        } else if (nowMillis - checkpointMillis >= CHECKPOINT_MILLIS) {
            checkpointMillis = nowMillis;
            journal.askForConfirmation().ifPresent(engine::sendTestRequest);
            durable.checkpoint();
        } else {
            durable.passTime();
            connection.deliver();
            engine.passTime();
        }
    }

    @Override
    public void onStored(SessionPosition position) {
        outbox.onStored(position.entry());
        connection.deliver();
    }

    @Override
    public void onLost(String why) {
        LOG.warn("disconnecting the FIX session {} of {}: {}", logon.name(principal), principal.user(), why);
        onEnd();
        connection.abort();
    }

    @Override
    public void logOut(String why) {
        engine.logOut(why);
    }

    @Override
    public void onEnd() {
        if (!ended) {
            ended = true;
            engine.close();

            rights.onDisconnected();
            host.services().forEach(service -> service.onClosed(this));
            outbox.addEnd();
            durable.end();
            connection.abortAfter(LINGER_MILLIS);
        }
    }

    int id() {
        return durable.stored().session();
    }

    /** QuickFIX/J's session id has Bourse as the sender, so the two CompIDs are swapped to give the client's view. */
    FixSessionReport report() {
        return new FixSessionReport(
                id(),
                principal.user(),
                logon.key(),
                logon.id().getBeginString(),
                /* senderCompId= */ logon.id().getTargetCompID(),
                /* targetCompId= */ logon.id().getSenderCompID(),
                logon.dropCopy(),
                connection.address.toString(),
                logonMicros,
                !isWritable() ? "slow" : caughtUp ? "active" : "catching-up",
                journal.getNextSenderMsgSeqNum(),
                journal.getNextTargetMsgSeqNum(),
                outbox.bytes());
    }

    boolean hasEnded() {
        return ended;
    }

    @Override
    public Principal principal() {
        return principal;
    }

    @Override
    public boolean usesMicros() {
        return micros;
    }

    @Override
    public boolean needsUpdateTime() {
        return logon.needsUpdateTime();
    }

    @Override
    public boolean isFix50() {
        return logon.id().isFIXT();
    }

    @Override
    public boolean isWritable() {
        return !ended && outbox.bytes() < WRITABLE_BYTES;
    }
}
