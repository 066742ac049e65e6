package dev.bourse.sandbox.market;

import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.CancelTimerSetDecoder;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.time.Clock;
import dev.bourse.simulator.SimulatedExchange;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs cancel timers on the wall clock, because clients restart them by that clock. In the market's time, a step of a
 * minute would cancel the orders of a healthy client, and a pause would keep those of a dead one. So each timer in the
 * core is kept far from its end, until it has run out here.
 */
final class WallTimers {

    /** The longest timer that the core takes. */
    private static final long FAR = TimeUnit.DAYS.toMicros(1);

    private final SimulatedExchange exchange;
    private final Clock wall;
    /** In monotonic nanoseconds. */
    private final Map<Holder, Long> deadlines = new LinkedHashMap<>();

    private long nextRenewal;

    /** The connection is 0 for the timer of a whole account. */
    private record Holder(int account, long connection) {}

    WallTimers(SimulatedExchange exchange, Clock wall) {
        this.exchange = exchange;
        this.wall = wall;
        nextRenewal = exchange.now() + FAR / 2;
    }

    /** Takes over the timer that a command has set, if it has set one. */
    void follow(CommittedAnswer answer) {
        for (CancelTimerSetDecoder set : answer.allOf(CancelTimerSetDecoder::new)) {
            Holder holder = new Holder(set.accountId(), set.connectionId());
            if (set.cancelTime() > exchange.now()) {
                deadlines.put(holder, wall.monotonicNanos() + (set.cancelTime() - exchange.now()) * 1_000);
                postpone(holder);
            } else {
                deadlines.remove(holder);
            }
        }
    }

    /** The market's time at which {@link #renewIfDue} has work. */
    long nextRenewal() {
        return nextRenewal;
    }

    void renewIfDue() {
        if (nextRenewal <= exchange.now()) {
            nextRenewal += FAR / 2;
            deadlines.keySet().forEach(this::postpone);
        }
    }

    private void postpone(Holder holder) {
        exchange.send(exchange.writer().setCancelTimer(0, holder.account(), holder.connection(), FAR));
    }

    /** The commands that end the timers whose time is up. */
    List<byte[]> overdue() {
        long now = wall.monotonicNanos();
        return ending(timer -> timer.getValue() <= now);
    }

    /** The commands that end the timers of all connections, none of which outlives a restore. */
    List<byte[]> ofConnections() {
        return ending(timer -> timer.getKey().connection() != 0);
    }

    private List<byte[]> ending(Predicate<Map.Entry<Holder, Long>> due) {
        List<Holder> holders =
                deadlines.entrySet().stream().filter(due).map(Map.Entry::getKey).toList();
        holders.forEach(deadlines::remove);
        return holders.stream().map(WallTimers::expiry).toList();
    }

    private static byte[] expiry(Holder holder) {
        byte[] command = new byte[CommandWriter.LONGEST];
        return Arrays.copyOf(
                command,
                new CommandWriter(new UnsafeBuffer(command))
                        .setCancelTimer(DrivenMarket.CORRELATION, holder.account(), holder.connection(), 0));
    }
}
