package dev.bourse.chaos;

import dev.bourse.cli.analyse.SignalRow;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateColumns;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.log.LogSlice;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster that receives every signal and counts each once, by partition and sequence. It also counts
 * repeated batches, and batches that it had to read from the log. For states, it measures how long none arrive, and can
 * request the newest ones. All updates happen on one context, any thread may read the counts.
 */
final class Observer {
    private final Node node;
    private final Stream[] signals;
    private final PauseTracker[] states;
    private final @Nullable BatchHeader[] newest;
    private final Map<String, LongList> rows = new TreeMap<>();
    private long count;

    /** The received signals of one partition. */
    private static final class Stream {
        private long epoch;
        private long applied;
        /** The newest batch from the event bus. The log may contain newer ones. */
        private long live;

        private long repeated;
        private long stale;
        private long gaps;
        private long missing;
        private boolean reading;
        private boolean readAgain;
    }

    private Observer(Node node) {
        this.node = node;
        int partitions = node.partitions().count();
        signals = new Stream[partitions];
        states = new PauseTracker[partitions];
        newest = new BatchHeader[partitions];
        for (int partition = 0; partition < partitions; partition++) {
            signals[partition] = new Stream();
            states[partition] = new PauseTracker();
        }
    }

    /**
     * The counts of an observer.
     *
     * @param signals number of signals
     * @param repeated batches that arrived by the event bus again, without those of a previous owner
     * @param stale batches of a previous owner
     * @param gaps number of times that batches had to be read from the log
     * @param missing batches that were no longer in the log
     */
    record Count(long signals, long repeated, long stale, long gaps, long missing) {}

    /** Subscribes to all partitions. Completes when batches from all cluster members arrive here. */
    static Future<Observer> on(Node node) {
        Observer observer = new Observer(node);
        List<Future<Void>> registered = new ArrayList<>();
        for (int number = 0; number < observer.signals.length; number++) {
            int partition = number;
            registered.add(node.vertx()
                    .eventBus()
                    .<SignalBatch>consumer(
                            Stage.SIGNALS.address(partition),
                            message -> observer.receiveSignals(partition, message.body()))
                    .completion());
            registered.add(node.vertx()
                    .eventBus()
                    .<StateBatch>consumer(
                            Stage.STATES.address(partition),
                            message -> observer.receiveState(
                                    partition, message.body().header()))
                    .completion());
        }
        node.vertx().setPeriodic(1_000, late -> observer.readAll());
        return Future.all(registered).map(observer);
    }

    synchronized Count count() {
        long repeated = 0;
        long stale = 0;
        long gaps = 0;
        long missing = 0;
        for (Stream stream : signals) {
            repeated += stream.repeated;
            stale += stream.stale;
            gaps += stream.gaps;
            missing += stream.missing;
        }
        return new Count(count, repeated, stale, gaps, missing);
    }

    /** Asks the owners for the newest state of each symbol, as a row of {@code states.csv}. */
    Future<Map<String, String>> newestStates() {
        List<Future<StateBatch>> answers =
                IntStream.range(0, states.length).mapToObj(this::latest).toList();
        return Future.all(answers).map(all -> stateRows(all.list()));
    }

    private Future<StateBatch> latest(int partition) {
        return node.vertx()
                .eventBus()
                .<StateBatch>request(Stage.STATES.query(partition), new JsonObject().put("op", "latest"))
                .map(answer -> answer.body());
    }

    private Map<String, String> stateRows(List<StateBatch> batches) {
        Map<String, String> found = new TreeMap<>();
        for (StateBatch batch : batches) {
            long[] record = new long[batch.layout().stride()];
            List<StateColumns.Column> columns = new StateColumns(batch.layout()).list();
            for (int index = 0; index < batch.size(); index++) {
                Instrument instrument = node.instruments()
                        .universe()
                        .byId(batch.instrument(index))
                        .orElseThrow();
                batch.copyRecord(index, record, 0);
                StringBuilder row = new StringBuilder(instrument.symbol());
                for (StateColumns.Column column : columns) {
                    BigDecimal value = column.value(instrument, record);
                    row.append(',').append(value == null ? "" : value.toPlainString());
                }
                found.put(instrument.symbol(), row.toString());
            }
        }
        return found;
    }

    /** The hashes of each symbol's signals so far. */
    synchronized Map<String, LongList> rows() {
        return new TreeMap<>(rows);
    }

    /**
     * The longest pause in the states of any partition after a moment, in milliseconds. A pause that has not ended
     * counts until now.
     */
    long longestPauseSince(long millis) {
        long longest = 0;
        long now = node.clock().millis();
        for (PauseTracker pause : states) {
            longest = Math.max(longest, pause.longestSince(millis, now));
        }
        return longest;
    }

    /** The longest current pause in the states of any partition. */
    long longestCurrentPause() {
        long now = node.clock().millis();
        long longest = 0;
        for (PauseTracker pause : states) {
            longest = Math.max(longest, pause.now(now));
        }
        return longest;
    }

    /** Ignores repeated batches. */
    private void receiveState(int partition, BatchHeader header) {
        BatchHeader before = newest[partition];
        if (before == null || before.epoch() != header.epoch() || before.sequence() != header.sequence()) {
            newest[partition] = header;
            states[partition].heartbeat(node.clock().millis());
        }
    }

    private synchronized void receiveSignals(int partition, SignalBatch batch) {
        Stream stream = signals[partition];
        long epoch = batch.header().epoch();
        long sequence = batch.header().sequence();
        if (epoch < stream.epoch) {
            stream.stale++;
            return;
        }
        stream.epoch = epoch;
        if (sequence <= stream.live) {
            stream.repeated++;
            return;
        }
        stream.live = sequence;
        if (sequence > stream.applied + 1) {
            stream.gaps++;
            read(partition, stream);
        } else if (sequence == stream.applied + 1 && !stream.reading) {
            apply(stream, batch);
        }
    }

    private void apply(Stream stream, SignalBatch batch) {
        stream.applied = batch.header().sequence();
        for (Signal signal : batch.signals()) {
            count++;
            rows.computeIfAbsent(
                            StoredEngine.stream(signal.symbol(), signal.source().engine()), symbol -> new LongList())
                    .addHash(SignalRow.of(signal));
        }
    }

    /** Reads the logs, because the loss of a partition's newest batches causes no gap. */
    private synchronized void readAll() {
        for (int partition = 0; partition < signals.length; partition++) {
            read(partition, signals[partition]);
        }
    }

    private void read(int partition, Stream stream) {
        if (stream.reading) {
            stream.readAgain = true;
            return;
        }
        stream.reading = true;
        stream.readAgain = false;
        node.logs().signals().read(partition, stream.applied).onComplete(read -> {
            synchronized (this) {
                stream.reading = false;
                if (read.succeeded()) {
                    applyLog(stream, read.result());
                    if (stream.readAgain || read.result().last() > stream.applied) {
                        read(partition, stream);
                    } else {
                        node.logs().signals().hold(partition, node.name(), stream.applied);
                    }
                }
            }
        });
    }

    private void applyLog(Stream stream, LogSlice slice) {
        long missing = slice.missing(stream.applied);
        if (missing > 0) {
            stream.missing += missing;
            stream.applied += missing;
        }
        slice.entries().forEach(entry -> {
            Batch batch = BatchCodec.decode(ByteBuffer.wrap(entry.batch()));
            if (entry.sequence() == stream.applied + 1 && batch instanceof SignalBatch further) {
                stream.epoch = Math.max(stream.epoch, further.header().epoch());
                apply(stream, further);
            }
        });
    }
}
