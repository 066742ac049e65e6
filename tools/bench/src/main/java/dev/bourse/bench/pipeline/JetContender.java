package dev.bourse.bench.pipeline;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.Job;
import com.hazelcast.jet.pipeline.BatchSource;
import com.hazelcast.jet.pipeline.Pipeline;
import com.hazelcast.jet.pipeline.Sink;
import com.hazelcast.jet.pipeline.SinkBuilder;
import com.hazelcast.jet.pipeline.SourceBuilder;
import dev.bourse.bench.pipeline.PipelineRun.Passed;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Hazelcast Jet in an embedded member. Each core has a source. Ticks are objects, grouped by instrument for a stateful
 * mapping. There is no processing guarantee, so there are no snapshots, and nothing is serialised.
 */
final class JetContender implements AutoCloseable {
    private static final int MAX_BATCH = 1_024;

    /** Jet creates the stages of the job in this JVM. They find the collector of their outputs here. */
    private static final AtomicReference<@Nullable WindowResults> OUTPUTS = new AtomicReference<>();

    private final int cores = Runtime.getRuntime().availableProcessors();
    private final HazelcastInstance member = member();

    record Tick(int instrument, long sequence, long time, long price, long size) {}

    private static HazelcastInstance member() {
        Config config = new Config().setClusterName("bench-jet");
        config.setProperty("hazelcast.logging.type", "slf4j")
                .setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getJetConfig()
                .setEnabled(true)
                .setCooperativeThreadCount(Runtime.getRuntime().availableProcessors());
        return Hazelcast.newHazelcastInstance(config);
    }

    /** Computes the windows of all ticks that the results expect, and returns the time that it took. */
    Passed run(WindowResults outputs) {
        OUTPUTS.set(outputs);
        Pipeline pipeline = Pipeline.create();

        // Without rebalancing, the sinks get the outputs in turns, and the outputs of an instrument can overtake each
        // other.
        pipeline.readFrom(source(cores))
                .groupingKey(Tick::instrument)
                .mapStateful(JetWindows::new, (windows, instrument, tick) -> windows.apply(tick))
                .rebalance(WindowValues::instrument)
                .writeTo(sink(cores));
        Job job = member.getJet().newJob(pipeline);
        Passed passed = outputs.await();
        PipelineRun.await(Future.fromCompletionStage(job.getFuture()));
        return passed;
    }

    private static BatchSource<Tick> source(int cores) {
        return SourceBuilder.batch("ticks", at -> new Source(at.globalProcessorIndex(), at.totalParallelism()))
                .<Tick>fillBufferFn(Source::fill)
                .distributed(cores)
                .build();
    }

    private static WindowResults outputs() {
        return Objects.requireNonNull(OUTPUTS.get(), "a job runs without a collector of outputs");
    }

    private static Sink<WindowValues> sink(int cores) {
        return SinkBuilder.sinkBuilder("outputs", at -> outputs())
                .<WindowValues>receiveFn(WindowResults::add)
                .preferredLocalParallelism(cores)
                .build();
    }

    @Override
    public void close() {
        member.shutdown();
    }

    /** Generates the ticks of some walks in turn, with 256 ticks at a time, as the feeders of the analysis do. */
    private static final class Source {
        private static final int BATCH = 256;

        private final List<RandomWalk> walks = new ArrayList<>();
        private final WindowResults results = outputs();
        private int turn;
        private int finished;

        Source(int index, int parallelism) {
            for (int partition = index; partition < PipelineRun.PARTITIONS; partition += parallelism) {
                int[] own = IntStream.iterate(
                                partition, id -> id < results.instruments(), id -> id + PipelineRun.PARTITIONS)
                        .toArray();
                walks.add(new RandomWalk(partition, own, JetComparison.ROUND_MILLIS));
            }
        }

        void fill(SourceBuilder.SourceBuffer<Tick> buffer) {
            results.begin();
            for (int added = 0; added < MAX_BATCH && finished < walks.size(); added += BATCH) {
                RandomWalk walk = walks.get(turn);
                turn = (turn + 1) % walks.size();
                long all = (long) results.rounds() * walk.instruments();
                for (int i = 0; i < BATCH && walk.made() < all; i++) {
                    walk.next();
                    buffer.add(new Tick(walk.instrument(), walk.sequence(), walk.time(), walk.price(), walk.size()));
                    if (walk.made() == all) {
                        finished++;
                    }
                }
            }
            if (finished == walks.size()) {
                buffer.close();
            }
        }
    }
}
