package dev.bourse.history;

import dev.bourse.history.record.BatchRows;
import dev.bourse.history.record.LogPosition;
import dev.bourse.history.record.RowBuilder;
import dev.bourse.market.message.Batch;
import dev.bourse.market.message.BatchCodec;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.log.LogEntry;
import dev.bourse.platform.log.LogSlice;
import dev.bourse.platform.log.LostLog;
import dev.bourse.platform.log.PartitionLog;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the ticks or signals of the analysis. It takes the batches that arrive on the event bus, and reads all others
 * from the replay logs of the partitions. Its slots in the logs retain the batches while there is room, so batches are
 * lost only if this process is away for longer than a log lasts. Files are written by worker threads, one at a time.
 *
 * <p>Without logs, the analysis begins again at each start. Then all batches come from the event bus, and ticks from
 * before the start are left out if the history has them.
 */
final class LogRecorder implements HistoryRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecorder.class);
    private static final long INTERVAL_MILLIS = 250;
    private static final long AWAITED_INTERVAL_MILLIS = 20;
    private static final long CUT_TIMEOUT_SECONDS = 60;

    /** The number of passes between two updates of the slots in the logs. */
    private static final int HOLD_PASSES = 4;
    /** A log that had nothing new is read again after this many passes, or when the event bus shows a gap. */
    private static final int READ_PASSES = 8;

    /** If the pending rows have more characters than this, they are written before the next partition is read. */
    private static final int MAX_LENGTH = 1 << 20;
    /** Batches of a partition that may wait. Further ones are read from the log. */
    private static final int MAX_ARRIVED = 1_024;
    /** Batches may wait for their instruments or for {@link RecordedDays}. */
    private static final int MAX_PASSES_AFTER_STOP = 20;
    /** Time after which ticks of an unknown instrument are left out. */
    private static final long UNKNOWN_MILLIS = 10_000;

    private final Node node;
    private final Vertx vertx;
    private final Context context;
    private final Stage stage;
    private final ReplayLog log;
    private final TableRecorder table;
    private final Optional<BarRecorder> bars;
    private final Counter lost;
    private final RowBuilder rows = new RowBuilder();
    private final BatchRows batches = new BatchRows(rows);
    private final long created;
    private final RecordedDays recorded;
    private final LogPosition[] positions;
    private final List<ArrayDeque<Batch>> arrived = new ArrayList<>();
    private final List<MessageConsumer<Batch>> consumers = new ArrayList<>();
    /** Partitions whose log lacked the next batch in the last pass. It may still arrive on the event bus. */
    private final BitSet missing = new BitSet();

    /** Partitions whose log had nothing new when it was last read. */
    private final BitSet current = new BitSet();

    private final Promise<Void> ended = Promise.promise();

    /** By unknown instrument, the check that it was removed and this process is not merely behind. */
    private final Map<Integer, Future<Void>> refreshes = new HashMap<>();

    private final long[] held;
    /** The positions from which a restart or a restored backup would continue. */
    private volatile LogPosition[] durable;

    private long nextPass = -1;
    /**
     * Whether a batch has entries since the stored position. Warm-ups add no rows, but push earlier batches out of the
     * log.
     */
    private volatile boolean advanced;

    private long passes;
    private int passesAfterStop;
    private long unknownSince;
    private volatile long lag;
    private volatile boolean stopped;

    /**
     * @param created when the logs were created
     * @param recorded what the history has from earlier logs
     */
    LogRecorder(
            Node node,
            Stage stage,
            ReplayLog log,
            TableRecorder table,
            Counter lost,
            long created,
            RecordedDays recorded,
            Optional<BarRecorder> bars) {
        this.bars = bars;
        this.node = node;
        this.vertx = node.vertx();
        this.context = vertx.getOrCreateContext();
        this.stage = stage;
        this.log = log;
        this.table = table;
        this.lost = lost;
        this.created = created;
        this.recorded = recorded;
        this.held = new long[node.partitions().count()];
        this.positions = resume(node, stage, table.position(), created);
        this.durable = positions.clone();
        Arrays.fill(held, -1);
        bars.ifPresent(recorder -> batches.skipVersions(recorder.recordedVersion()));
    }

    /**
     * A history that has survived a restore of the pipeline is ahead of the logs, and must not skip their new batches.
     */
    private static LogPosition[] resume(Node node, Stage stage, String stored, long created) {
        Optional<Long> parent =
                node.maps().get(MapType.COUNTERS, LogLineage.PARENT).filter(id -> LogPosition.belongsTo(stored, id));
        LogPosition[] positions = LogPosition.parse(stored, node.partitions().count(), parent.orElse(created));
        if (parent.isPresent()) {
            Arrays.setAll(
                    positions,
                    partition -> positions[partition].restoredTo(node.maps()
                            .get(MapType.COUNTERS, LogLineage.forkKey(stage.wireName(), partition))
                            .orElse(0L)));
        }
        return positions;
    }

    /** Starts to read. */
    @Override
    public void start() {
        if (Arrays.stream(positions).anyMatch(LogPosition::repeats)) {
            // Loads the current day in advance, because most ticks belong to it and the query is slow.
            context.runOnContext(now -> recorded.has(node.clock().millis()));
        }
        context.runOnContext(now -> {
            for (int partition = 0; partition < positions.length; partition++) {
                ArrayDeque<Batch> waiting = new ArrayDeque<>();
                arrived.add(waiting);
                consumers.add(vertx.eventBus().consumer(stage.address(partition), message -> {
                    if (waiting.size() < MAX_ARRIVED) {
                        waiting.add(message.body());
                    }
                }));
            }
            pass();
        });
    }

    /** Number of batches in the logs that are not read yet, as of the last pass. */
    long lag() {
        return lag;
    }

    /** Writes what was read and closes the table. */
    @Override
    public Future<Void> stop() {
        stopped = true;
        return ended.future();
    }

    /** See {@link BarRecorder#await}. Thread-safe. */
    Future<Void> awaitCut(long[] batches, long before) {
        Promise<Void> reached = Promise.promise();
        context.runOnContext(now -> {
            bars.orElseThrow().await(batches, before, reached);
            if (isAwaited() && vertx.cancelTimer(nextPass)) {
                current.clear();
                pass();
            }
        });
        return reached.future().timeout(CUT_TIMEOUT_SECONDS, TimeUnit.SECONDS).onFailure(reached::tryFail);
    }

    /** The latest cut. Thread-safe. */
    BarRecorder.Cut cut() {
        return bars.orElseThrow().cut();
    }

    private boolean isAwaited() {
        return bars.filter(BarRecorder::isAwaited).isPresent();
    }

    private int unwritten() {
        return rows.length() + bars.map(BarRecorder::length).orElse(0);
    }

    private void pass() {
        boolean last = stopped;
        passes++;
        bars.map(recorder -> vertx.executeBlocking(recorder::reservedVersion, false))
                .orElseGet(() -> Future.succeededFuture(0L))
                .compose(imported -> read(0, 0).compose(behind -> {
                    lag = behind;
                    // Only now are all further batches known to follow that import.
                    batches.skipVersions(behind == 0 ? imported : 0);
                    return write(true);
                }))
                .onFailure(failure -> LOG.warn("history: {}, retrying", failure.getMessage()))
                .onComplete(done -> next(last));
    }

    /** @param last whether the last pass began after the stop. Such a pass has read all that the feeds sent */
    private void next(boolean last) {
        boolean isWaiting = arrived.stream().anyMatch(waiting -> !waiting.isEmpty());
        if (!last || (isWaiting && ++passesAfterStop < MAX_PASSES_AFTER_STOP)) {
            nextPass = vertx.setTimer(
                    isAwaited() && table.isReady() ? AWAITED_INTERVAL_MILLIS : INTERVAL_MILLIS, timer -> pass());
            return;
        }
        Future.join(consumers.stream().map(MessageConsumer::unregister).toList())
                .transform(unregistered -> close(LogPosition.format(positions, created)))
                .onComplete(ended);
    }

    /** Reads the partitions one after the other. Returns how many batches are left. */
    private Future<Long> read(int partition, long behind) {
        if (partition == positions.length) {
            return Future.succeededFuture(behind);
        }
        takeArrived(partition);
        boolean complete = current.get(partition) && arrived.get(partition).isEmpty();
        Future<Long> left = log.keeps() && (!complete || stopped || passes % READ_PASSES == 0)
                ? log.read(partition, positions[partition].sequence()).map(slice -> {
                    current.set(partition, slice.last() == positions[partition].sequence());
                    take(partition, slice);
                    return Math.max(0, slice.last() - positions[partition].sequence());
                })
                : Future.succeededFuture((long) arrived.get(partition).size());
        return left.compose(more -> {
            Future<Void> written = unwritten() > MAX_LENGTH ? write(false) : Future.succeededFuture();
            return written.compose(done -> more == 0 ? hold(partition) : Future.<Void>succeededFuture())
                    .compose(done -> read(partition + 1, behind + more));
        });
    }

    /** Makes the log retain later entries, in case this process stalls or restarts. */
    private Future<Void> hold(int partition) {
        long sequence = positions[partition].sequence();
        // Renewing the slot shows that this reader is alive, even if only empty batches have arrived.
        if (passes % HOLD_PASSES != 0 || sequence == held[partition]) {
            return Future.succeededFuture();
        }
        return log.hold(partition, PartitionLog.HISTORY, durable[partition].sequence())
                .onSuccess(kept -> held[partition] = sequence)
                .otherwiseEmpty();
    }

    private void take(int partition, LogSlice slice) {
        LogPosition position = positions[partition];
        if (slice.last() < position.sequence()) {
            LOG.info("history: the log of partition {} was reset", partition);
            positions[partition] = LogPosition.RESTARTED;
            return;
        }
        if (LostLog.isAcceptedGap(position.sequence(), slice.first())) {
            LOG.warn("history: partition {}: the {} continue after an accepted loss", partition, stage.wireName());
        } else if (!position.equals(LogPosition.START) && slice.missing(position.sequence()) > 0) {
            if (!missing.get(partition)) {
                missing.set(partition);
                return;
            }
            lost.add(slice.missing(position.sequence()));
            bars.ifPresent(any -> vertx.eventBus().publish(WarmUpRequest.GAPS, partition));
            LOG.error(
                    "history: partition {}: the signal pipeline dropped {} batches of {} before they were recorded."
                            + " Resend or import the market data of the outage, see docs/guides/corrections.md",
                    partition,
                    slice.missing(position.sequence()),
                    stage.wireName());
        }
        missing.clear(partition);
        positions[partition] = position.after(Math.max(position.sequence(), slice.first() - 1));
        for (LogEntry entry : slice.entries()) {
            if (!record(partition, BatchCodec.decode(ByteBuffer.wrap(entry.batch())))) {
                return;
            }
        }
    }

    /** Records the batches that have arrived, up to the first gap. */
    private void takeArrived(int partition) {
        ArrayDeque<Batch> waiting = arrived.get(partition);
        while (!waiting.isEmpty()) {
            Batch batch = waiting.element();
            long next = positions[partition].sequence() + 1;
            // The very first batch is read from the log, which may have earlier ones.
            boolean isNext = !log.keeps() || (batch.header().sequence() == next && next > 1);
            if (batch.header().sequence() >= next && !(isNext && record(partition, batch))) {
                return;
            }
            lost.add(log.keeps() ? 0 : Math.max(0, batch.header().sequence() - next));
            waiting.remove();
        }
    }

    /** Returns whether the batch was recorded. If not, it is needed again. */
    private boolean record(int partition, Batch batch) {
        LogPosition position = positions[partition];
        if (!isKnown(batch) || (position.repeats() && !BatchRows.times(batch).allMatch(recorded::has))) {
            return false;
        }
        batches.add(batch, position.repeats() ? recorded : BatchRows.Filter.ALL);
        if (batch.size() > 0) {
            advanced = true;
        }
        bars.ifPresent(recorder -> recorder.add((TickBatch) batch, batches));
        positions[partition] = position.after(batch.header().sequence());
        return true;
    }

    /** A new instrument may arrive here later than its first tick. */
    private boolean isKnown(Batch batch) {
        OptionalInt unknown = batches.unknown(batch, node.instruments().universe());
        if (unknown.isEmpty()) {
            unknownSince = 0;
            return true;
        }
        long now = node.clock().monotonicMillis();
        unknownSince = unknownSince == 0 ? now : unknownSince;
        Future<Void> refreshed = refreshes.computeIfAbsent(
                unknown.getAsInt(), id -> node.instruments().refresh());
        return refreshed.succeeded() && now - unknownSince > UNKNOWN_MILLIS;
    }

    private Future<Void> write(boolean flush) {
        List<Promise<Void>> reached = flush && isAwaited() ? bars.orElseThrow().reached(positions) : List.of();
        // The position also advances without ticks, so it is written at each flush.
        boolean rolls = !reached.isEmpty() || (flush && table.isDue());
        if (!advanced && !rolls) {
            return Future.succeededFuture();
        }
        String position = LogPosition.format(positions, created);
        return vertx.<Void>executeBlocking(
                        () -> {
                            write(position);
                            if (rolls && bars.isPresent()) {
                                bars.get().makeCut(table, positions);
                            } else if (rolls) {
                                table.flush();
                            }
                            return null;
                        },
                        false)
                .onSuccess(written -> reached.forEach(Promise::tryComplete));
    }

    private Future<Void> close(String position) {
        return vertx.executeBlocking(() -> {
            try (table) {
                write(position);
            } finally {
                if (bars.isPresent()) {
                    bars.get().close();
                }
            }
            return null;
        });
    }

    private void write(String position) throws IOException {
        if (bars.isPresent()) {
            bars.get().write(batches.latestVersion());
        }
        table.write(rows, position);
        table.sync();
        advanced = false;
        durable = positions.clone();
    }
}
