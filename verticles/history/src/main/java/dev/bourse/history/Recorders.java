package dev.bourse.history;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.registry.LogLineage;
import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.replay.ReplayLog;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The recorders of all tables. Only one process can record to a folder. */
final class Recorders {
    private final Node node;
    private final HistoryOptions options;
    private final HistoryFolder history;
    private final ParquetFiles files;
    private final List<HistoryRecorder> recorders = new ArrayList<>();
    private Optional<FolderLock> lock = Optional.empty();

    Recorders(Node node, HistoryOptions options, HistoryFolder history, ParquetFiles files) {
        this.node = node;
        this.options = options;
        this.history = history;
        this.files = files;
    }

    /**
     * Opens the files, and returns the recorder of ticks and bars. Blocks.
     *
     * @param created see {@link #logsCreated}
     * @throws StartFailure if another process records to the folder
     */
    LogRecorder open(long created, TradingCalendar calendar) throws IOException {
        try {
            lock = Optional.of(FolderLock.acquire(PrivateFiles.folder(history.path())));
        } catch (FolderLock.InUse used) {
            throw new StartFailure(
                    "history.folder: " + used.getMessage() + ". Stop it, or use another directory", used);
        }
        Counter lost = node.telemetry()
                .counter("history.batches.lost", "Batches that the signal pipeline dropped before they were recorded");

        BarRecorder bars = new BarRecorder(history, writer(HistoryTable.NEW_BARS), calendar);
        LogRecorder ticks =
                record(Stage.TICKS, node.logs().ticks(), HistoryTable.TICKS, lost, created, Optional.of(bars));
        record(Stage.SIGNALS, node.logs().signals(), HistoryTable.SIGNALS, lost, created, Optional.empty());
        return ticks;
    }

    /** Adds the recorder of an exchange, after {@link #open}. Blocks. */
    void add(TradeSource source, Settings settings, HistoryDatabase database) {
        recorders.add(source.open(
                node, settings, new TradeSource.Storage(history, files, this::writer, database, options.query())));
    }

    /** Starts to record. */
    void start() {
        recorders.forEach(HistoryRecorder::start);
    }

    /** Writes what was received and closes the files. */
    Future<Void> stop() {
        return Future.join(recorders.stream().map(HistoryRecorder::stop).toList())
                .<Void>mapEmpty()
                .eventually(() -> node.vertx().executeBlocking(() -> {
                    if (lock.isPresent()) {
                        lock.get().close();
                    }
                    return null;
                }));
    }

    /**
     * When the cluster's logs were created, in milliseconds. The value is stored with the logs and is lost with them.
     */
    Future<Long> logsCreated() {
        return node.maps()
                .initialize(MapType.COUNTERS, LogLineage.CREATED, node.clock().millis());
    }

    private LogRecorder record(
            Stage stage, ReplayLog log, HistoryTable table, Counter lost, long created, Optional<BarRecorder> bars) {
        RecordedDays recorded = new RecordedDays(node, new HistoryDatabase(history), table, created);
        LogRecorder recorder = new LogRecorder(node, stage, log, writer(table), lost, created, recorded, bars);
        node.telemetry()
                .gauge(
                        "history.lag",
                        "Signal pipeline batches waiting to be recorded",
                        recorder::lag,
                        "table",
                        table.wireName());
        recorders.add(recorder);
        return recorder;
    }

    private TableRecorder writer(HistoryTable table) {
        try {
            return new TableRecorder(history, table, options.flush(), node.telemetry(), System::nanoTime);
        } catch (IOException unusable) {
            throw new StartFailure("history.folder: " + unusable.getMessage(), unusable);
        }
    }
}
