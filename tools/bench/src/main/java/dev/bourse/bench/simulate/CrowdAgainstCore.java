package dev.bourse.bench.simulate;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.simulator.CommandTap;
import dev.bourse.simulator.OutputObserver;
import dev.bourse.simulator.SimulatedExchange;
import dev.bourse.simulator.crowd.Crowd;
import dev.bourse.simulator.crowd.CrowdScenario;
import dev.bourse.simulator.crowd.DayShape;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Records the commands of the default market once. Then it simulates, in turns with a core that only applies them. */
final class CrowdAgainstCore {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final long START = DayShape.micros(Instant.parse("2025-01-06T00:00:00Z"));
    private static final long SEED = 7;
    private static final int EXPECTED_ORDERS = 1 << 12;
    /** A recorded command has its time and its length before it. */
    private static final int HEADER = Long.BYTES + Integer.BYTES;

    private final long end;
    private final ExpandableArrayBuffer recording = new ExpandableArrayBuffer();
    private int recorded;

    CrowdAgainstCore(int minutes) {
        end = START + TimeUnit.MINUTES.toMicros(minutes);
    }

    void print(int runs) {
        SimulatedExchange first = simulate(this::keep);
        long commands = first.commands();
        OutputObserver last = new OutputObserver() {};
        first.observe(last);
        long[] simulation = new long[runs];
        long[] bare = new long[runs];
        // The first turn warms up.
        for (int run = -1; run < runs; run++) {
            long begin = THREADS.getCurrentThreadCpuTime();
            long simulated = simulate((command, length, time) -> {}).commands();
            long middle = THREADS.getCurrentThreadCpuTime();
            long outputs = replay().outputNumber();
            bare[Math.max(0, run)] = THREADS.getCurrentThreadCpuTime() - middle;
            simulation[Math.max(0, run)] = middle - begin;
            if (simulated != commands || outputs != last.number()) {
                throw new IllegalStateException("the runs differ: " + simulated + " and " + commands + " commands, "
                        + outputs + " and " + last.number() + " outputs");
            }
        }
        System.out.printf(Locale.ROOT, "%,d commands of 100 stocks, %,d outputs%n%n", commands, last.number());
        System.out.println("| contender | commands/s | cpu ns | share of the bare core |");
        System.out.println("|---|---|---|---|");
        printRow("bare core", commands, median(bare), median(bare));
        printRow("simulation", commands, median(simulation), median(bare));
    }

    private SimulatedExchange simulate(CommandTap tap) {
        Crowd crowd = new Crowd(CrowdScenario.standard(CrowdScenario.STANDARD_STOCKS), SEED);
        var exchange = new SimulatedExchange(crowd, TradingCalendar.of(TradingCalendar.CONTINUOUS), START, SEED, tap);
        exchange.runUntil(end);
        return exchange;
    }

    private void keep(DirectBuffer command, int length, long time) {
        recording.putLong(recorded, time);
        recording.putInt(recorded + Long.BYTES, length);
        recording.putBytes(recorded + HEADER, command, 0, length);
        recorded += HEADER + length;
    }

    private ExchangeCore replay() {
        ExchangeCore core = new ExchangeCore(EXPECTED_ORDERS);
        OutputConsumer nobody = (output, offset, length) -> {};
        UnsafeBuffer commands = new UnsafeBuffer(recording.byteArray());
        int position = 0;
        while (position < recorded) {
            int length = commands.getInt(position + Long.BYTES);
            core.apply(commands, position + HEADER, length, commands.getLong(position), nobody);
            position += HEADER + length;
        }
        return core;
    }

    private static long median(long[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    private static void printRow(String name, long commands, long nanos, long bareNanos) {
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f | %d | %.2f |%n",
                name,
                commands * 1e9 / nanos,
                nanos / commands,
                (double) bareNanos / nanos);
    }
}
