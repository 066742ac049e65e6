package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.World;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.BatchFollower;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.replay.LogReader;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Group;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Follows the signals as a web process does, and checks that it gets each batch of the log once and in order. */
final class SignalReader implements Group {
    private final World world;
    private final Oracle oracle;
    private final long[] received;
    private final List<BatchFollower<SignalBatch>> followers = new ArrayList<>();

    SignalReader(World world, Oracle oracle, int partitions) {
        this.world = world;
        this.oracle = oracle;
        received = new long[partitions];
    }

    @Override
    public String name() {
        return "web";
    }

    @Override
    public void check(Settings settings) {
        // It has no settings.
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        return node.vertx().deployVerticle(context -> {
            for (int number = 0; number < received.length; number++) {
                int partition = number;
                followers.add(new BatchFollower<>(
                        node.vertx(),
                        Stage.SIGNALS,
                        partition,
                        new LogReader<>(node.logs().signals(), partition, node.name(), SignalBatch.class),
                        node.telemetry().flow(),
                        this::take));
            }
            return Future.succeededFuture();
        });
    }

    @Override
    public Future<?> stop() {
        return Future.join(followers.stream().map(BatchFollower::close).toList());
    }

    /** Whether it has the newest batch of each partition. */
    boolean isUpToDate() {
        for (int partition = 0; partition < received.length; partition++) {
            Map.Entry<Long, SignalBatch> newest = oracle.batches(partition).lastEntry();
            if (newest != null && received[partition] < newest.getKey()) {
                return false;
            }
        }
        return true;
    }

    private void take(SignalBatch batch) {
        if (oracle.isLossAccepted()) {
            return;
        }
        int partition = batch.header().partition();
        long sequence = batch.header().sequence();
        long before = received[partition];
        world.check(
                before == 0 || sequence == before + 1,
                () -> "partition " + partition + ": a reader got batch " + sequence + " of signals after " + before);
        SignalBatch logged = oracle.batches(partition).get(sequence);
        world.check(
                logged != null && logged.signals().equals(batch.signals()),
                () -> "partition " + partition + ": a reader got a batch " + sequence + " that the log does not have");
        received[partition] = sequence;
    }
}
