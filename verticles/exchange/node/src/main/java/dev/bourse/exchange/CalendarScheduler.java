package dev.bourse.exchange;

import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.core.PlannedMarket;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.schedule.SchedulePlanner;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.market.calendar.TradingCalendar;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the exchange's trading days by a calendar, on the node that is the leader. So the market opens and closes
 * without a gateway. After a failover the next leader continues. It also gives the exchange the secret for the random
 * ends of auctions.
 *
 * <p>It checks the schedule once a second on its own thread. It connects to the exchange only if transitions are
 * missing.
 */
public final class CalendarScheduler implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CalendarScheduler.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int QUEUE_BYTES = 64 << 10;
    private static final long PERIOD_MILLIS = 1_000;

    private final SequencerNode node;
    private final TradingCalendar calendar;
    private final BooleanSupplier allowed;
    private final SchedulePlanner planner;
    private final SecureRandom random = new SecureRandom();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("bourse-calendar").daemon(true).factory());
    private @Nullable ExchangeConnection connection;
    private @Nullable ExchangeClient client;

    private CalendarScheduler(SequencerNode node, TradingCalendar calendar, BooleanSupplier allowed) {
        this.node = node;
        this.allowed = allowed;
        this.calendar = calendar;
        planner = new SchedulePlanner(calendar);
    }

    /**
     * Starts to schedule the trading days of a node's exchange.
     *
     * @param allowed whether the calendar is meant for this exchange. It is asked each second once the node serves
     */
    public static CalendarScheduler start(SequencerNode node, TradingCalendar calendar, BooleanSupplier allowed) {
        CalendarScheduler scheduler = new CalendarScheduler(node, calendar, allowed);
        scheduler.thread.scheduleWithFixedDelay(scheduler::check, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        return scheduler;
    }

    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("the calendar thread did not exit within {} s", TIMEOUT.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        disconnect();
    }

    private void check() {
        try {
            if (unanswered.get() > 0) {
                return;
            }
            List<byte[]> missing = missing();
            if (missing.isEmpty()) {
                disconnect();
            } else {
                send(missing);
            }
        } catch (RuntimeException failed) {
            LOG.warn("cannot schedule the trading days, retrying in 1 s", failed);
            disconnect();
        }
    }

    private List<byte[]> missing() {
        List<byte[]> missing = new ArrayList<>();
        long now = node.counts().time();
        // The log has no time before its first message.
        if (now > 0
                && node.isServing()
                && allowed.getAsBoolean()
                && node.counts().isLeader()) {
            if (node.counts().needsSeed()) {
                missing.add(seed());
            }
            for (PlannedMarket market : node.counts().markets()) {
                missing.addAll(planner.missing(market, now));
            }
        }
        return missing;
    }

    private byte[] seed() {
        UnsafeBuffer command = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
        int length = new CommandWriter(command).seedAuctions(0, random.nextLong(), random.nextLong());
        return Arrays.copyOf(command.byteArray(), length);
    }

    private void send(List<byte[]> commands) {
        ExchangeClient sender = client == null ? connect() : client;
        LOG.info("scheduling trading days of calendar {}, {} commands", calendar.name(), commands.size());
        for (byte[] command : commands) {
            unanswered.incrementAndGet();
            if (!sender.send(new UnsafeBuffer(command), 0, command.length)) {
                // The next check finds the missing commands again.
                unanswered.decrementAndGet();
                return;
            }
        }
    }

    private ExchangeClient connect() {
        ExchangeConnection connected =
                node.connect(TIMEOUT, error -> LOG.warn("calendar scheduler connection error", error));
        connection = connected;
        ExchangeClient started =
                ExchangeClient.start(connected.aeron(), connected.client(), QUEUE_BYTES, new Listener());
        client = started;
        return started;
    }

    private void disconnect() {
        CloseHelper.closeAll(client, connection);
        client = null;
        connection = null;
        unanswered.set(0);
    }

    private final class Listener implements AnswerListener {
        @Override
        public void onAnswer(long correlationId, ExchangeAnswer answer) {
            unanswered.decrementAndGet();
        }

        @Override
        public void onUnknown(long correlationId, String why) {
            LOG.info("no response to a calendar command, rechecking the schedule: {}", why);
            unanswered.decrementAndGet();
        }
    }
}
