package dev.bourse.standalone.participants;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.InstrumentAdjustedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.OrderAcceptedDecoder;
import dev.bourse.exchange.protocol.OrderCancelledDecoder;
import dev.bourse.exchange.protocol.OrderRestedEncoder;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TicksSetDecoder;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.protocol.TradeListener;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.state.OutputDecoder;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import dev.bourse.simulator.OutputObserver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an order flow by the wall clock, in rounds. A round sends the commands that are due, and the next one begins
 * when the flow has seen their outputs. So a slow exchange slows the flow down, and nothing piles up.
 *
 * <p>A flow that has lost a command or an output no longer knows its orders. They are cancelled, and a new flow enters
 * the market. Used by one thread, apart from {@link #speed}, {@link #failureReason} and {@link #hasTraded}.
 */
final class LiveFlow {
    /** Commands that are due within this time share one entry of the journal. */
    static final long ROUND_MICROS = 20_000;
    /** A round ends after the action that reaches this number of commands. */
    static final int ROUND_COMMANDS = 256;
    /** Outputs that may wait for the flow. */
    static final int MAX_OUTPUTS = 200_000;

    private static final Logger LOG = LoggerFactory.getLogger(LiveFlow.class);
    /** At most 5,000 commands a second, which leaves the exchange and its readers time for people. */
    private static final long MICROS_PER_COMMAND = 200;

    private static final int ROUND_ACTIONS = 10_000;
    private static final long IDLE_MICROS = 100_000;
    private static final long REFILL_MICROS = TimeUnit.SECONDS.toMicros(5);
    private static final long MIN_RETRY_MICROS = TimeUnit.SECONDS.toMicros(1);
    private static final long MAX_RETRY_MICROS = TimeUnit.MINUTES.toMicros(1);
    /** Startup continues after this many failures, because people can trade without the participants. */
    private static final int START_ATTEMPTS = 3;
    /** Startup waits this long for a trade. A closed market or a recording may have none. */
    private static final long FIRST_TRADE_MICROS = TimeUnit.SECONDS.toMicros(3);
    /** The offset of the time in each output. */
    private static final int TIME = Messages.HEADER + ExecutedDecoder.timestampEncodingOffset();

    private final Participants participants;
    private final FlowMarket market;
    private final Clock clock;
    private final Counter sent;
    private final Counter refused;
    private final Counter executions;
    private final Counter entries;
    private final Semaphore speedChanges = new Semaphore(0);
    private volatile double speed;
    private @Nullable FlowSession session;
    private volatile String failureReason = "";
    private volatile boolean traded;
    private boolean ended;
    private int failures;
    private long retry = MIN_RETRY_MICROS;

    LiveFlow(Participants participants, FlowMarket market, Clock clock, Telemetry telemetry) {
        this.participants = participants;
        this.market = market;
        this.clock = clock;
        sent = telemetry.counter("participants.commands", "Commands sent by simulated traders");
        refused = telemetry.counter("participants.rejections", "Commands from simulated traders that were rejected");
        executions = telemetry.counter("participants.executions", "executions of simulated traders' orders");
        entries = telemetry.counter("participants.entries", "Times the simulated traders were restarted");
    }

    /** Sets the speed: 1 for real time, 0 to pause. Thread-safe. */
    void speed(double factor) {
        speed = factor;
        speedChanges.release();
    }

    /** Why the participants do not trade, and what follows. Empty if nothing has failed. Thread-safe. */
    String failureReason() {
        return failureReason;
    }

    /** Whether an order of the participants has been executed. Thread-safe. */
    boolean hasTraded() {
        return traded;
    }

    /** Whether the participants are in the market. */
    boolean hasEntered() {
        return session != null;
    }

    /** Whether startup can stop waiting, because the participants trade or are not about to. */
    boolean hasSettled() {
        return traded
                || ended
                || speed == 0
                || failures >= START_ATTEMPTS
                || (session != null && session.monotonicMicros() - session.began >= FIRST_TRADE_MICROS);
    }

    /** Runs until the thread is interrupted, or the participants cannot trade any more. */
    void run(Runnable afterEachRound) {
        try {
            while (!ended && !Thread.currentThread().isInterrupted()) {
                long pause = round();
                afterEachRound.run();
                if (!ended && speedChanges.tryAcquire(pause, TimeUnit.MICROSECONDS)) {
                    speedChanges.drainPermits();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            leave();
        }
    }

    /** Does what is due, and returns the microseconds until the next round. */
    long round() throws InterruptedException {
        try {
            if (session == null && speed > 0 && !ended) {
                enter();
            }
            return session == null ? MAX_RETRY_MICROS : session.round();
        } catch (RuntimeException failure) {
            leave();
            long pause = retry;
            retry = Math.min(2 * retry, MAX_RETRY_MICROS);
            if (!Thread.currentThread().isInterrupted()) {
                failures++;
                failureReason = Objects.requireNonNullElse(failure.getMessage(), failure.toString()) + ". Retrying";
                LOG.warn("restarting the simulated traders in {} ms: {}", pause / 1_000, failure.toString());
                LOG.debug("cause of the restart", failure);
            }
            return pause;
        }
    }

    private void enter() {
        Inbox inbox = new Inbox();
        try {
            FlowMarket.Entry entry = market.enter(inbox::add);
            session = participants
                    .join(entry)
                    .map(flow -> new FlowSession(flow, entry, inbox))
                    .orElse(null);
            ended = session == null;
            failureReason = ended
                    ? "a split, dividend or tick size change has invalidated the recording's prices."
                            + " Replay it in a new directory"
                    : "";
            entries.increment();
        } finally {
            inbox.closed |= session == null;
        }
    }

    private void leave() {
        if (session != null) {
            session.inbox.closed = true;
            session = null;
        }
    }

    /** The outputs that the flow has not seen yet. It closes when it is full. */
    private static final class Inbox {
        private final BlockingQueue<byte[]> outputs = new LinkedBlockingQueue<>(MAX_OUTPUTS);
        private volatile boolean closed;

        void add(byte[] output) {
            if (!closed && !outputs.offer(output)) {
                closed = true;
            }
        }
    }

    /** One flow, from its entry on. It also watches the outputs for what the flow cannot handle. */
    private final class FlowSession extends OutputObserver implements FlowCommands, TradeListener {
        private final byte[] bytes = new byte[CommandWriter.LONGEST];
        private final CommandWriter writer = new CommandWriter(new UnsafeBuffer(bytes));
        private final UnsafeBuffer output = new UnsafeBuffer();
        private final List<byte[]> commands = new ArrayList<>();
        private final OrderFlow flow;
        private final FlowMarket.Entry entry;
        private final Inbox inbox;
        private final TickDivisors ticks;
        private final OutputDecoder toFlow;
        private final OutputDecoder toSession;
        private final long began = monotonicMicros();
        private long time;
        private long lastRound = began;
        private long lastRefill = began;
        private long awaited;
        private boolean outdated;

        FlowSession(OrderFlow flow, FlowMarket.Entry entry, Inbox inbox) {
            this.flow = flow;
            this.entry = entry;
            this.inbox = inbox;
            time = entry.start().time();
            ticks = new TickDivisors(entry.divisors());
            toFlow = new OutputDecoder(flow);
            toSession = new OutputDecoder(this);
            showBooks();
            flow.beginAfter(entry.output());
            beginAfter(entry.output());
        }

        /** A flow builds its books from outputs, so the orders from before it joined are announced to it again. */
        private void showBooks() {
            UnsafeBuffer buffer = new UnsafeBuffer(new byte[Messages.HEADER + OrderRestedEncoder.BLOCK_LENGTH]);
            OrderRestedEncoder rested =
                    new OrderRestedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
            for (FlowMarket.Resting order : entry.resting()) {
                rested.outputNumber(flow.number() + 1)
                        .timestamp(time)
                        .orderId(order.id())
                        .instrumentId(order.instrument())
                        .side(order.buy() ? Side.BUY : Side.SELL)
                        .price(order.price())
                        .displayed(order.lots())
                        .remaining(order.lots());
                toFlow.decode(buffer, 0);
            }
        }

        long round() throws InterruptedException {
            long now = monotonicMicros();
            double factor = speed;
            read();
            if (outdated) {
                leave();
                return 0;
            }
            if (number() < awaited) {
                return 0;
            }
            long elapsed = now - lastRound;
            lastRound = now;
            if (factor == 0) {
                return IDLE_MICROS;
            }
            time = Math.max(time, participants.advance(time, clock.micros(), elapsed, factor));
            int count = act();
            if (now - lastRefill >= REFILL_MICROS) {
                lastRefill = now;
                market.refill();
                retry = now - began > MAX_RETRY_MICROS ? MIN_RETRY_MICROS : retry;
            }
            read();
            long rest = flow.nextTime() <= time ? 0 : ROUND_MICROS;
            return Math.max(rest, count * MICROS_PER_COMMAND - (monotonicMicros() - now));
        }

        private int act() {
            for (int actions = 0;
                    actions < ROUND_ACTIONS && commands.size() < ROUND_COMMANDS && flow.nextTime() <= time;
                    actions++) {
                flow.act(time, this);
            }
            int count = commands.size();
            if (count > 0) {
                awaited = market.send(List.copyOf(commands));
                sent.add(count);
                commands.clear();
            }
            return count;
        }

        /**
         * Passes on the outputs that have arrived, in the flow's time. Waits briefly for the outputs of its own
         * commands.
         */
        private void read() throws InterruptedException {
            if (inbox.closed) {
                throw new IllegalStateException("they fell more than " + MAX_OUTPUTS + " outputs behind");
            }
            for (int left = inbox.outputs.size(); (left > 0 || number() < awaited) && !outdated; left--) {
                byte[] next = inbox.outputs.poll(IDLE_MICROS, TimeUnit.MICROSECONDS);
                if (next == null) {
                    return;
                }
                output.wrap(next);
                output.putLong(TIME, time, ExecutedDecoder.BYTE_ORDER);
                toSession.decode(output, 0);
                toFlow.decode(output, 0);
            }
        }

        private long monotonicMicros() {
            return clock.monotonicNanos() / 1_000;
        }

        @Override
        public CommandWriter writer() {
            return writer;
        }

        @Override
        public void send(int length) {
            commands.add(ticks.named(Arrays.copyOf(bytes, length)));
        }

        @Override
        public void publish(Headline headline) {
            market.publish(headline);
        }

        @Override
        public void onExecuted(ExecutedDecoder event) {
            if (entry.start().accounts().contains(event.accountId())) {
                executions.increment();
                traded = true;
                if (event.remaining() == 0) {
                    ticks.ended(event.orderId());
                }
            }
        }

        /** An amendment changes no order, and the participants trade on. */
        @Override
        public void onTradeAmended(TradeAmendedDecoder event) {}

        @Override
        public void onOrderAccepted(OrderAcceptedDecoder event) {
            if (entry.start().accounts().contains(event.accountId())) {
                ticks.accepted(event.orderId(), event.instrumentId());
            }
        }

        @Override
        public void onOrderCancelled(OrderCancelledDecoder event) {
            ticks.ended(event.orderId());
        }

        @Override
        public void onRejected(RejectedDecoder event) {
            if (entry.start().accounts().contains(event.accountId())) {
                refused.increment();
                LOG.debug("a simulated trader's command was rejected: {}", event.reason());
            }
        }

        @Override
        public void onInstrumentAdjusted(InstrumentAdjustedDecoder event) {
            adjusted(event.instrumentId());
        }

        @Override
        public void onTicksSet(TicksSetDecoder event) {
            if (event.factor() > 1) {
                ticks.refined(event.instrumentId(), event.tickDivisor());
            }
            adjusted(event.instrumentId());
        }

        private void adjusted(int instrument) {
            outdated |= !participants.followsAdjustments() && entry.grids().containsKey(instrument);
        }
    }
}
