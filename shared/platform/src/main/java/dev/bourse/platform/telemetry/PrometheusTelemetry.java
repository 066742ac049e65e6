package dev.bourse.platform.telemetry;

import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.survey.MeterValue;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/** Implements {@link Telemetry} with a Micrometer registry, which Prometheus scrapes. */
public final class PrometheusTelemetry implements Telemetry, AutoCloseable {
    private static final String PREFIX = "bourse.";

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final HopSummaries hops = new HopSummaries(System::nanoTime);
    private final LatencyMonitor latency = new LatencyMonitor(this, hops, System::nanoTime);
    private final Map<String, Counter> counters = new ConcurrentHashMap<>();
    private final Health health = new Health();
    private final JvmGcMetrics garbage = new JvmGcMetrics();
    private final FlowCounters flow;

    /** Creates a registry that only contains the hops. */
    public PrometheusTelemetry() {
        registry.getPrometheusRegistry().register(hops);
        flow = new CountedFlow(this);
    }

    /** Adds the JVM's own metrics: memory, garbage collection, threads, processor, uptime. */
    public PrometheusTelemetry withJvm() {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ClassLoaderMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        garbage.bindTo(registry);
        return this;
    }

    /** All metrics in Prometheus' text format. */
    public String scrape() {
        return registry.scrape();
    }

    /** The hops of ticks and orders. */
    public LatencyMonitor latency() {
        return latency;
    }

    /** The current values of the counters and gauges with these names. */
    public List<MeterValue> read(Set<String> names) {
        List<MeterValue> values = new ArrayList<>();
        registry.forEachMeter(meter -> {
            Meter.Id id = meter.getId();
            String name = id.getName().startsWith(PREFIX) ? id.getName().substring(PREFIX.length()) : "";
            if (names.contains(name)) {
                values.add(new MeterValue(
                        name, id.getTags().stream().map(Tag::getValue).toList(), meaning(id), (long)
                                meter.measure().iterator().next().getValue()));
            }
        });
        return values;
    }

    private static String meaning(Meter.Id id) {
        String text = Objects.requireNonNullElse(id.getDescription(), "");
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** The registry, for libraries with their own metrics. */
    public MeterRegistry registry() {
        return registry;
    }

    @Override
    public Counter counter(String name, String meaning, String... tags) {
        return counters.computeIfAbsent(name + '|' + String.join("|", tags), key -> {
            io.micrometer.core.instrument.Counter counter = io.micrometer.core.instrument.Counter.builder(PREFIX + name)
                    .description(meaning)
                    .tags(tags)
                    .register(registry);
            return new Counter() {
                @Override
                public void add(long amount) {
                    counter.increment((double) amount);
                }

                @Override
                public long count() {
                    return (long) counter.count();
                }
            };
        });
    }

    @Override
    public void gauge(String name, String meaning, DoubleSupplier value, String... tags) {
        // Micrometer keeps the first supplier of a gauge, so the old gauge is removed first.
        registry.remove(new Meter.Id(PREFIX + name, Tags.of(tags), null, meaning, Meter.Type.GAUGE));
        Gauge.builder(PREFIX + name, value, DoubleSupplier::getAsDouble)
                .description(meaning)
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    @Override
    public Hop hop(String name) {
        return latency.hop(name);
    }

    @Override
    public FlowCounters flow() {
        return flow;
    }

    @Override
    public Health health() {
        return health;
    }

    @Override
    public void close() {
        garbage.close();
        registry.close();
    }

    private static final class CountedFlow implements FlowCounters {
        private final Map<Stage, Counter> duplicates = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> stale = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> gaps = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> lost = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> absent = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> withheld = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> conflated = new EnumMap<>(Stage.class);
        private final Map<Stage, Counter> removed = new EnumMap<>(Stage.class);
        private final Map<Stage, LongAdder> rows = new EnumMap<>(Stage.class);

        CountedFlow(Telemetry telemetry) {
            for (Stage stage : Stage.values()) {
                String[] tags = {"stage", stage.wireName()};
                duplicates.put(stage, telemetry.counter("batches.duplicate", "Duplicate batches dropped", tags));
                stale.put(
                        stage,
                        telemetry.counter(
                                "batches.stale", "Batches dropped because they came from a previous owner", tags));
                gaps.put(stage, telemetry.counter("batches.gaps", "Batches that arrived out of order", tags));
                lost.put(
                        stage,
                        telemetry.counter("batches.lost", "Batches lost because no sender still retains them", tags));
                absent.put(stage, telemetry.counter("sender.absent", "Receiver requests that got no response", tags));
                withheld.put(
                        stage,
                        telemetry.counter(
                                "observers.withheld", "Batches withheld from observers with a full window", tags));
                conflated.put(
                        stage,
                        telemetry.counter(
                                "observers.made.up",
                                "Conflated batches sent instead of missed or oversized batches",
                                tags));
                removed.put(
                        stage,
                        telemetry.counter(
                                "observers.forgotten", "Observers removed after 10 seconds without a response", tags));
                LongAdder inFlight = new LongAdder();
                rows.put(stage, inFlight);
                telemetry.gauge("observers.rows", "Rows in flight to observers", inFlight::sum, tags);
            }
        }

        @Override
        public void duplicate(Stage stage) {
            count(duplicates, stage);
        }

        @Override
        public void staleEpoch(Stage stage) {
            count(stale, stage);
        }

        @Override
        public void gap(Stage stage) {
            count(gaps, stage);
        }

        @Override
        public void lost(Stage stage, long batches) {
            Counter counter = lost.get(stage);
            if (counter != null) {
                counter.add(batches);
            }
        }

        @Override
        public void senderAbsent(Stage stage) {
            count(absent, stage);
        }

        @Override
        public void withheld(Stage stage) {
            count(withheld, stage);
        }

        @Override
        public void conflated(Stage stage) {
            count(conflated, stage);
        }

        @Override
        public void observerRemoved(Stage stage) {
            count(removed, stage);
        }

        @Override
        public void observerRows(Stage stage, int more) {
            LongAdder inFlight = rows.get(stage);
            if (inFlight != null) {
                inFlight.add(more);
            }
        }

        private static void count(Map<Stage, Counter> counters, Stage stage) {
            Counter counter = counters.get(stage);
            if (counter != null) {
                counter.increment();
            }
        }
    }
}
