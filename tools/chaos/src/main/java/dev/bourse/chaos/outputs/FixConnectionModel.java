package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.exchange.order.OrderKey;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.fix.order.OrderClient;
import dev.bourse.fix.order.OrderMessages;
import dev.bourse.fix.session.DurableSession;
import dev.bourse.fix.session.OutputFeed;
import dev.bourse.fix.store.ExchangeLink;
import dev.bourse.fix.store.SessionLog;
import dev.bourse.fix.store.SessionPosition;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.SessionID;
import quickfix.field.MsgType;

/**
 * Stands in for the socket and for QuickFIX/J, around the production classes of a session. It numbers messages, and
 * sends those again that the broker's Logon asks for.
 */
final class FixConnectionModel implements DurableSession.Peer, OrderClient {
    private static final FixFrames FRAMES = new FixFrames(new SessionID("FIX.4.4", "BOURSE", "BROKER"));

    private final World world;
    private final Acceptor acceptor;
    private final FixBroker broker;
    private final ArrayDeque<Queued> outbox = new ArrayDeque<>();
    private @Nullable DurableSession session;
    private int resendFrom;
    private boolean resending;
    private boolean caughtUp;
    private boolean ended;

    private record Queued(long entry, String text) {}

    /** What the sessions of a process share. */
    record Acceptor(SimulatedProcess process, SessionLog log, DurableSession.Host host) {
        static Acceptor open(SimulatedProcess process, ExchangeLink link) {
            OutputFeed outputs = new OutputFeed(link);
            SessionLog log = new SessionLog(link, Duration.ofDays(7), process.clock(), NoTelemetry.telemetry());
            process.vertx().setPeriodic(100, tick -> {
                outputs.passTime();
                log.passTime();
            });
            return new Acceptor(
                    process, log, new DurableSession.Host(link, outputs, Duration.ofSeconds(5), process.clock()));
        }
    }

    FixConnectionModel(World world, Acceptor acceptor, FixBroker broker) {
        this.world = world;
        this.acceptor = acceptor;
        this.broker = broker;
    }

    void logOn(int from) {
        resendFrom = from;
        onContext(() -> acceptor.log()
                .claim(user(), "session", 1)
                .onFailure(refused -> ended = true)
                .onSuccess(claim -> {
                    session = new DurableSession(acceptor.host(), claim, this, this, /* dropCopy= */ false);
                    session.recover().onSuccess(recovered -> start());
                }));
    }

    private void start() {
        if (ended) {
            session().release();
            return;
        }
        transmit(new FixBody(MsgType.LOGON));
        session().connect();
        Vertx vertx = acceptor.process().vertx();
        long timer = vertx.setPeriodic(world.oneOf(List.of(100, 2_000)), tick -> passTime());
        session().released().onComplete(released -> vertx.cancelTimer(timer));
    }

    private void passTime() {
        if (ended) {
            return;
        }
        session().passTime();
        if (world.chance(0.03)) {
            transmit(new FixBody(MsgType.HEARTBEAT));
        } else if (world.chance(0.02)) {
            session().checkpoint();
        }
    }

    /** The broker's requests up to a number have arrived, including those that it had to send again. */
    void receiveUpTo(int last) {
        onContext(() -> {
            while (caughtUp && !ended && session().journal().getNextTargetMsgSeqNum() <= last) {
                Message request = broker.request(session().journal().getNextTargetMsgSeqNum());
                try {
                    new OrderMessages(this, session().orders())
                            .handle(
                                    request.getHeader().getString(MsgType.FIELD),
                                    request,
                                    acceptor.process().clock().millis());
                } catch (FieldNotFound missing) {
                    world.fail(missing);
                }
                session().journal().incrNextTargetMsgSeqNum();
                session().store();
            }
        });
    }

    void close() {
        onContext(() -> logOut("the broker has left"));
    }

    boolean isOpen() {
        return !ended && acceptor.process().isAlive();
    }

    boolean hasDone(int request, long output) {
        return isOpen()
                && caughtUp
                && session().journal().getNextTargetMsgSeqNum() > request
                && outbox.isEmpty()
                && session().requests().size() == 0
                && session().orders().applied() == output;
    }

    private void drain() {
        while (!resending
                && !outbox.isEmpty()
                && outbox.element().entry() <= session().stored().entry()) {
            int number = FixFrames.numberOf(outbox.element().text());
            if (resendFrom != 0) {
                resend(number);
            } else {
                if (number >= session().stored().nextSent()) {
                    world.count("report ahead of its entry");
                }
                broker.onWritten(this, outbox.remove().text());
            }
        }
    }

    private void resend(int next) {
        int from = resendFrom;
        List<String> all = new ArrayList<>();
        resendFrom = 0;
        resending = true;
        session()
                .messages(from, next, page -> {
                    all.addAll(page);
                    return Future.succeededFuture();
                })
                .onFailure(failure -> logOut(failure.toString()))
                .onSuccess(complete -> {
                    broker.onResent(this, from, next, all, complete);
                    resending = false;
                    drain();
                });
    }

    private void onContext(Runnable task) {
        acceptor.host().link().context().runOnContext(run -> task.run());
    }

    private DurableSession session() {
        return Objects.requireNonNull(session);
    }

    @Override
    public String user() {
        return "broker-" + broker.account;
    }

    @Override
    public String frame(FixBody message, int number) {
        world.count("message recovered");
        return FRAMES.frame(message, number, 0);
    }

    @Override
    public String transmit(FixBody message) {
        String text = FRAMES.frame(message, session().journal().getNextSenderMsgSeqNum(), 0);
        session().journal().incrNextSenderMsgSeqNum();
        outbox.add(new Queued(session().entryOfMessage(), text));
        onContext(this::drain);
        return text;
    }

    @Override
    public void onStored(SessionPosition position) {
        drain();
    }

    @Override
    public void onCaughtUp() {
        caughtUp = true;
    }

    @Override
    public boolean isWritable() {
        return !ended;
    }

    @Override
    public void logOut(String why) {
        world.note(user() + " is logged out: " + why);
        // If the answer to the Logon is still pending, the session ends later, once that answer is ready.
        if (!ended && (resendFrom == 0 || !outbox.isEmpty())) {
            session().end();
        }
        ended = true;
    }

    @Override
    public void onLost(String why) {
        world.count("session lost: " + why);
        ended = true;
    }

    @Override
    public void send(FixBody message) {
        session().send(message);
    }

    @Override
    public void sendDerived(FixBody report, long output) {
        session().sendDerived(report, output);
    }

    @Override
    public void holdReports() {
        session().holdReports();
    }

    @Override
    public String nextExecId() {
        return session().nextExecId();
    }

    @Override
    public ReadModel model() {
        return acceptor.host().link().exchange().model();
    }

    @Override
    public boolean isFix50() {
        return false;
    }

    @Override
    public boolean usesMicros() {
        return false;
    }

    @Override
    public TradingCalendar calendar() {
        return TradingCalendar.of(TradingCalendar.US_EQUITIES);
    }

    @Override
    public void admit(Call call) {
        // Another process decides differently on the same request, as a rate limit does.
        if (world.chance(0.1)) {
            throw Problem.of(ErrorCode.TOO_MANY_REQUESTS);
        }
    }

    @Override
    public void admit(Call call, int commands) {
        admit(call);
    }

    @Override
    public void admitStatusRequest() {}

    @Override
    public void chargeStatusReports(int count) {}

    @Override
    public int homeAccount() {
        return broker.account;
    }

    @Override
    public int tradingAccount(int named) {
        return broker.account;
    }

    @Override
    public int cancellingAccount(int named) {
        return broker.account;
    }

    @Override
    public OrderKey keyLimits(ListedInstrument instrument) {
        return OrderKey.NONE;
    }

    @Override
    public boolean mayRead(int account) {
        return account == broker.account;
    }

    @Override
    public long connectionId() {
        return 0;
    }
}
