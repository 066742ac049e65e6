package dev.bourse.bench.pipeline;

import com.sun.management.OperatingSystemMXBean;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.Universe;
import dev.bourse.market.message.Batch;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.LocalNode;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.state.StateGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;

/** Deploys the stages and feeds them. Used by one thread. */
final class PipelineRun implements AutoCloseable {
    static final int PARTITIONS = 64;

    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Timeout for batches in flight when a run ends. */
    private static final int DRAIN_SECONDS = 30;

    /** The longest wait for any one step. */
    static final int STEP_SECONDS = 300;

    private static final OperatingSystemMXBean PROCESS =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    /**
     * Configuration of a run.
     *
     * @param lastStage last stage that is measured
     * @param instruments number of instruments
     * @param batch most ticks in a batch
     * @param rate ticks a second, or 0 for full speed
     * @param roundMillis event time between two ticks of an instrument, or 0 for 1 ms after each tick of the partition
     * @param rounds ticks of each instrument in the first feed
     */
    record Plan(LastStage lastStage, int instruments, int batch, double rate, long roundMillis, long rounds) {}

    /** Elapsed time, and the processor time of all threads in it. */
    record Passed(double seconds, long cpuNanos) {}

    private final Vertx vertx = Vertx.vertx(
            new VertxOptions().setEventLoopPoolSize(Runtime.getRuntime().availableProcessors()));
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final LongAdder received = new LongAdder();
    private final ConcurrentHistogram latency = new ConcurrentHistogram(1, HOUR_NANOS, 3);
    private final List<Feeder> feeders = new ArrayList<>();
    private final Plan plan;
    private final Node node;
    private Future<?> fed = Future.succeededFuture();

    /** Deploys the stages with their default settings and starts to feed. */
    PipelineRun(Plan plan) {
        this(plan, Map.of());
    }

    /** Deploys the stages and starts to feed. */
    PipelineRun(Plan plan, Map<String, String> values) {
        this(plan, values, batch -> {});
    }

    /** @param outputs gets the batches of the last stage, unless that is classification */
    PipelineRun(Plan plan, Map<String, String> values, Consumer<Batch> outputs) {
        this.plan = plan;
        Universe instruments = Universe.of(IntStream.range(0, plan.instruments())
                .mapToObj(id -> new Instrument(id, "S" + id, 2, 0, 1, 1, 10_000))
                .toList());
        this.node = LocalNode.of("bench", vertx, new Partitions(PARTITIONS), instruments, telemetry, Clock.SYSTEM);
        List<Future<?>> deployed = new ArrayList<>();
        Settings settings = Settings.of(values);
        // Groups are deployed one after another. Otherwise all verticles of a group could get the same event loop, and
        // the other loops would be idle.
        if (plan.lastStage() != LastStage.FEED) {
            await(new StateGroup().deploy(node, settings));
        }
        if (plan.lastStage() == LastStage.CLASSIFICATION) {
            await(new ClassificationGroup().deploy(node, settings));
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            if (plan.lastStage() != LastStage.CLASSIFICATION) {
                Stage last = plan.lastStage() == LastStage.FEED ? Stage.TICKS : Stage.STATES;
                deployed.add(vertx.deployVerticle(
                        new NullReceiver(last, partition, outputs.andThen(batch -> received.add(batch.size())))));
            }
            vertx.eventBus().<SignalBatch>consumer(Stage.SIGNALS.address(partition), signals -> record(signals.body()));
            Feeder feeder = new Feeder(node, partition, plan.batch(), plan.rate() / PARTITIONS, plan.roundMillis());
            feeders.add(feeder);
            deployed.add(vertx.deployVerticle(feeder));
        }
        await(Future.all(deployed));
        feed(plan.rounds(), plan.roundMillis());
    }

    private void record(SignalBatch signals) {
        latency.recordValue(Math.clamp(node.clock().nanos() - signals.header().ingestedNanos(), 1, HOUR_NANOS));
    }

    /**
     * Feeds until each instrument has this number of ticks.
     *
     * @param roundMillis event time between two ticks of an instrument
     */
    void feed(long rounds, long roundMillis) {
        fed = all(feeder -> feeder.feedUntil(rounds, roundMillis));
    }

    /** Waits until all fed ticks are acknowledged. */
    void awaitFed() {
        await(fed);
    }

    /** Latency from the time at which the oldest tick of a batch was due to its signals, in nanoseconds. */
    ConcurrentHistogram latency() {
        return latency;
    }

    /** Number of ticks that have passed all stages. */
    long ticks() {
        return plan.lastStage() == LastStage.CLASSIFICATION
                ? telemetry
                        .counter("classification.states", "States that were classified")
                        .count()
                : received.sum();
    }

    /** Waits, and returns the elapsed time and the processor time of this process. */
    Passed pass(double seconds) {
        long began = System.nanoTime();
        long cpuBegan = cpuNanos();
        await(vertx.timer((long) (seconds * 1e3), TimeUnit.MILLISECONDS), (long) seconds + STEP_SECONDS);
        return new Passed((System.nanoTime() - began) / 1e9, cpuNanos() - cpuBegan);
    }

    /** Processor time of this process so far. */
    static long cpuNanos() {
        return PROCESS.getProcessCpuTime();
    }

    /** Stops the feed, waits for the batches in flight, then stops the stages. */
    @Override
    public void close() {
        Future<?> last =
                all(feeder -> feeder.feedUntil(0, plan.roundMillis())).timeout(DRAIN_SECONDS, TimeUnit.SECONDS);
        await(last.otherwiseEmpty());
        long before;
        do {
            before = ticks();
            pass(0.1);
        } while (ticks() != before);
        await(vertx.close());
        telemetry.close();
    }

    private Future<?> all(Function<Feeder, Future<Void>> action) {
        return Future.all(feeders.stream().map(action).toList());
    }

    static <T> T await(Future<T> future) {
        return await(future, STEP_SECONDS);
    }

    private static <T> T await(Future<T> future, long seconds) {
        try {
            return future.await(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new IllegalStateException("a step of the pipeline did not end within " + seconds + " s", late);
        }
    }
}
