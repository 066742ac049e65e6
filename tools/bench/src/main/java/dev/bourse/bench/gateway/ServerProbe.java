package dev.bourse.bench.gateway;

import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.telemetry.Telemetry;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.DoubleSupplier;
import java.util.function.ToLongFunction;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** The telemetry of a measured server. It tells where the time of one measurement went, without the warm-up. */
final class ServerProbe implements Telemetry {

    static final String BEGIN = "begin";
    static final String END = "end";

    private final Telemetry real = new PrometheusTelemetry();
    private final Map<String, Recorder> hops = new ConcurrentSkipListMap<>();
    private final Map<String, DoubleSupplier> gauges = new ConcurrentSkipListMap<>();
    private long pauses;
    private long pausedMillis;
    private long compiledMillis;

    /** Executes a command from the benchmark. The figures go to the error stream, which both processes share. */
    void onCommand(String command) {
        long count = ofPauses(GarbageCollectorMXBean::getCollectionCount);
        long paused = ofPauses(GarbageCollectorMXBean::getCollectionTime);
        long compiled = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
        if (command.equals(END)) {
            hops.forEach((name, recorder) -> print(name, recorder.getIntervalHistogram()));
            gauges.forEach((name, value) -> System.err.println("  " + name + " " + value.getAsDouble()));
            System.err.printf(
                    "  %d pauses of the collector took %d ms, and the compilers ran for %d ms%n",
                    count - pauses, paused - pausedMillis, compiled - compiledMillis);
        }
        hops.values().forEach(Recorder::reset);
        pauses = count;
        pausedMillis = paused;
        compiledMillis = compiled;
    }

    @Override
    public Hop hop(String name) {
        Recorder recorder = hops.computeIfAbsent(name, first -> new Recorder(2));
        Hop live = real.hop(name);
        return nanos -> {
            live.record(nanos);
            recorder.recordValue(Math.max(0, nanos / 1_000));
        };
    }

    @Override
    public Counter counter(String name, String meaning, String... tags) {
        return real.counter(name, meaning, tags);
    }

    @Override
    public void gauge(String name, String meaning, DoubleSupplier value, String... tags) {
        if (name.equals("reader.snapshot.hold.seconds") || name.equals("reader.snapshots.taken")) {
            gauges.put(name, value);
        }
        real.gauge(name, meaning, value, tags);
    }

    @Override
    public FlowCounters flow() {
        return real.flow();
    }

    @Override
    public Health health() {
        return real.health();
    }

    private static void print(String hop, Histogram micros) {
        System.err.printf(
                "  hop %-18s p50 %5d us, p99 %6d, p99.9 %6d%n",
                hop,
                micros.getValueAtPercentile(50),
                micros.getValueAtPercentile(99),
                micros.getValueAtPercentile(99.9));
    }

    private static long ofPauses(ToLongFunction<GarbageCollectorMXBean> figure) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().endsWith("Cycles"))
                .mapToLong(figure)
                .sum();
    }
}
