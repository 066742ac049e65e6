package dev.bourse.cli;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogMark;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Simulates the data group. It writes random ticks in batches to the log and publishes them. It also adds the ticks of
 * the index on request. All batches are remembered.
 */
final class SimulatedData {
    private static final long EPOCH = 7;
    private static final long START = 1_700_000_000_000L;
    private static final long LATENESS = 5_000;

    private final Node node;
    private final List<Instrument> instruments;
    private final Random random = new Random(20_261_122);
    private final Map<Integer, List<TickBatch>> sent = new TreeMap<>();
    private final Map<Integer, Long> sequences = new TreeMap<>();
    private final Map<Integer, Long> prices = new TreeMap<>();
    private final List<IndexTick> index = new ArrayList<>();
    private long time = START;

    /** A requested tick of the index. */
    record IndexTick(long time, long price) {}

    SimulatedData(Node node, List<Instrument> instruments) {
        this.node = node;
        this.instruments = instruments;
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            node.logs().ticks().open(partition, EPOCH).await();
            sent.put(partition, new ArrayList<>());
            node.vertx()
                    .eventBus()
                    .<JsonObject>consumer(
                            "derived." + partition,
                            request -> node.vertx()
                                    .executeBlocking(() -> addIndexTicks(request.body()))
                                    .onSuccess(request::reply))
                    .completion()
                    .await();
        }
    }

    /** Returns the ticks of the index so far. */
    synchronized List<IndexTick> index() {
        return List.copyOf(index);
    }

    /** Adds the tick of each minute once, like the data group. */
    private synchronized JsonObject addIndexTicks(JsonObject request) {
        for (Object row : request.getJsonArray("ticks")) {
            JsonArray values = (JsonArray) row;
            IndexTick tick = new IndexTick(values.getLong(1), values.getLong(2));
            if (TickFlags.isTrade(values.getInteger(3))
                    && (index.isEmpty() || tick.time() > index.getLast().time())) {
                int instrument = values.getInteger(0);
                int partition = node.partitions().of(instrument);
                TickBatchBuilder ticks = new TickBatchBuilder(1);
                ticks.add(
                        instrument,
                        sequences.merge(instrument, 1L, Long::sum),
                        tick.time(),
                        tick.price(),
                        0,
                        TickFlags.TRADE,
                        1);
                write(partition, ticks, time - LATENESS);
                publish(partition);
                index.add(tick);
            }
        }
        return new JsonObject();
    }

    /** Returns all batches of a partition so far. */
    synchronized List<TickBatch> sent(int partition) {
        return List.copyOf(sent.getOrDefault(partition, List.of()));
    }

    /** Sends the given number of batches to each partition. */
    void send(int rounds) {
        for (int round = 0; round < rounds; round++) {
            sendOne();
        }
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            publish(partition);
        }
    }

    /** Publishes the newest batch again, so that the receiver detects missing ones. */
    private void publish(int partition) {
        List<TickBatch> all = sent(partition);
        if (!all.isEmpty()) {
            node.vertx().eventBus().publish(Stage.TICKS.address(partition), all.getLast());
        }
    }

    private synchronized void sendOne() {
        time += random.nextInt(5_000);
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            sendOne(partition);
        }
    }

    private void sendOne(int partition) {
        TickBatchBuilder ticks = new TickBatchBuilder(64);
        for (Instrument instrument : instruments) {
            if (node.partitions().of(instrument.id()) == partition) {
                for (int i = random.nextInt(4); i > 0; i--) {
                    add(ticks, instrument.id());
                }
            }
        }
        write(partition, ticks, time - LATENESS);
    }

    private void write(int partition, TickBatchBuilder ticks, long watermark) {
        long sequence = sent(partition).size() + 1L;
        TickBatch batch = ticks.build(new BatchHeader(partition, EPOCH, sequence, watermark, 1, 1));
        sent.computeIfAbsent(partition, none -> new ArrayList<>()).add(batch);
        LogEntry entry = new LogEntry(sequence, BatchCodec.encode(batch), new byte[0]);
        AppendResult result = node.logs()
                .ticks()
                .append(partition, EPOCH, List.of(entry), Optional.of(new LogMark(sequence, new byte[0])))
                // The ticks of the index are written on a worker thread, on which Vert.x refuses await().
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        if (result.outcome() != AppendResult.Outcome.APPENDED) {
            throw new AssertionError(entry + ": " + result);
        }
        // Some batches are only written to the log, as if the sender had to wait because of back-pressure.
        if (random.nextInt(5) > 0) {
            node.vertx().eventBus().publish(Stage.TICKS.address(partition), batch);
        }
    }

    private void add(TickBatchBuilder ticks, int instrument) {
        long sequence = sequences.merge(instrument, 1L, Long::sum);
        long price = prices.merge(instrument, 10_000L, (now, first) -> Math.max(1, now + random.nextInt(-20, 21)));
        long late = random.nextInt(10) == 0 ? random.nextInt(6_000) : 0;
        ticks.add(instrument, sequence, time - late, price, 1 + random.nextInt(100), TickFlags.TRADE, 1);
    }
}
