package dev.bourse.bench.pipeline;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.BatchSender;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;

/**
 * Feeds a partition with random walks of its instruments.
 *
 * <p>With a rate, ticks are due at fixed times and carry that time, even if they are sent later (open loop). Without a
 * rate, it sends while there is room.
 */
final class Feeder extends VerticleBase {
    private static final int WINDOW = 32;
    private static final int BATCHES_IN_A_ROW = 4;

    private final Node node;
    private final int partition;
    private final int batch;
    private final double ticksPerNano;
    private final RandomWalk walk;
    private final TickBatchBuilder builder;

    private BatchSender<TickBatch> sender;
    private long startNanos;
    private Promise<Void> reached = Promise.promise();
    private long limit;

    /**
     * Creates a feeder.
     *
     * @param batch most ticks in a batch
     * @param ticksPerSecond rate, or 0 for full speed
     * @param roundMillis event time between two ticks of an instrument, or 0 for 1 ms after each tick of the partition
     */
    @SuppressWarnings("NullAway.Init") // start sets the fields that need Vert.x
    Feeder(Node node, int partition, int batch, double ticksPerSecond, long roundMillis) {
        this.node = node;
        this.partition = partition;
        this.batch = batch;
        this.ticksPerNano = ticksPerSecond / 1e9;
        // The state group adds its derived topics to the instruments, and they have no feed.
        int[] own = node.instruments().universe().instruments().stream()
                .filter(instrument -> !Instrument.isDerived(instrument.symbol()))
                .mapToInt(instrument -> instrument.id())
                .filter(id -> node.partitions().of(id) == partition)
                .toArray();
        this.walk = new RandomWalk(partition, own, roundMillis);
        this.builder = new TickBatchBuilder(batch);
    }

    @Override
    public Future<?> start() {
        sender = new BatchSender<>(vertx, Stage.TICKS, partition, 1, 0, WINDOW, node.clock()::nanos);
        startNanos = node.clock().nanos();
        if (ticksPerNano > 0) {
            vertx.setPeriodic(1, timer -> sendDue());
        }
        sender.drainHandler(this::drained);
        return sender.registered();
    }

    @Override
    public Future<?> stop() {
        return sender.close();
    }

    /**
     * Feeds until each instrument has this number of ticks.
     *
     * @param rounds ticks of each instrument, or a very large number to feed without end
     * @param roundMillis event time between two ticks of an instrument
     * @return completes when all ticks are acknowledged
     */
    Future<Void> feedUntil(long rounds, long roundMillis) {
        Promise<Void> promise = Promise.promise();
        context.runOnContext(ignored -> {
            reached = promise;
            walk.setRoundMillis(roundMillis);
            boolean endless = rounds > Long.MAX_VALUE / walk.instruments();
            limit = endless ? Long.MAX_VALUE : Math.max(walk.made(), rounds * walk.instruments());
            drained();
        });
        return promise.future();
    }

    private void drained() {
        if (ticksPerNano == 0) {
            sendAll();
        }
        if (walk.made() >= limit && sender.inFlight() == 0) {
            reached.tryComplete();
        }
    }

    private void sendAll() {
        for (int i = 0; i < BATCHES_IN_A_ROW && walk.made() < limit && sender.ready(); i++) {
            fill((int) Math.min(batch, limit - walk.made()), node.clock().nanos());
            send();
        }
    }

    private void sendDue() {
        long due = Math.min(limit, (long) ((node.clock().nanos() - startNanos) * ticksPerNano));
        while (walk.made() < due && sender.ready()) {
            // The latency includes the wait for room, because it begins when the tick was due.
            fill((int) Math.min(batch, due - walk.made()), startNanos + (long) (walk.made() / ticksPerNano));
            send();
        }
    }

    private void fill(int count, long ingestedNanos) {
        for (int i = 0; i < count; i++) {
            walk.next();
            builder.add(
                    walk.instrument(),
                    walk.sequence(),
                    walk.time(),
                    walk.price(),
                    walk.size(),
                    TickFlags.TRADE,
                    ingestedNanos);
        }
    }

    private void send() {
        sender.send(walk.watermark(), builder.ingestedNanos(), builder::build);
    }
}
