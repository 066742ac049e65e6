package dev.bourse.adapter.history;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.history.HistoryRecorder;
import dev.bourse.history.TradeSource;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Records the exchange's trades and books in the history, and serves the candles of those trades. */
public final class ExchangeTradeSource implements TradeSource {
    private final Function<Settings, FollowedOutputs.Source> sources;
    private volatile LongSupplier needed = () -> 0;

    /** Follows the exchange in the settings. */
    public ExchangeTradeSource() {
        this(settings -> ConnectedOutputs.of(settings, MarketRecorder.NAME));
    }

    /** @param sources creates the source of outputs from the settings */
    public ExchangeTradeSource(Function<Settings, FollowedOutputs.Source> sources) {
        this.sources = sources;
    }

    @Override
    public void check(Settings settings, Path folder) {
        Options.from(settings, folder);
        Objects.requireNonNull(sources.apply(settings));
    }

    @Override
    public void checkData(Settings settings, Path folder) {
        new ModelSnapshots(MarketRecorder.NAME, Options.from(settings, folder).snapshots()).rejectIfTooOld();
    }

    @Override
    public long firstNeededOutput() {
        return needed.getAsLong();
    }

    @Override
    public HistoryRecorder open(Node node, Settings settings, Storage storage) {
        Options options = Options.from(settings, storage.folder().path());
        FollowedOutputs.Source outputs = sources.apply(settings);
        MarketRecorder market = new MarketRecorder(
                outputs,
                new ModelSnapshots(MarketRecorder.NAME, options.snapshots(), outputs.runtime()),
                storage.tables().apply(HistoryTable.TRADES),
                storage.tables().apply(HistoryTable.AMENDMENTS),
                storage.tables().apply(HistoryTable.BOOKS),
                new FolderCorrections(storage.folder(), storage.files()),
                options.acceptedGap(),
                node.clock());
        market.measure(node.telemetry());
        needed = market::firstNeededOutput;
        TradeCandleQueries candles = new TradeCandleQueries(
                node,
                storage.database(),
                storage.limits(),
                CalendarOptions.from(settings).calendar(),
                market::recordedUntil);
        return new Recording(node.vertx(), market, candles);
    }

    /**
     * @param snapshots {@code history.snapshot-folder}, {@code -interval}: snapshots of the order books
     * @param acceptedGap {@code history.accept-gap}: the first output of a gap that the history may have, 0 for none
     */
    private record Options(SnapshotOptions snapshots, long acceptedGap) {
        static Options from(Settings settings, Path history) {
            Path folder = settings.path("history.snapshot-folder", history.resolve("snapshots"));
            return new Options(
                    SnapshotOptions.from(settings, "history", folder),
                    settings.number("history.accept-gap", 0, 0, Long.MAX_VALUE));
        }
    }

    private record Recording(Vertx vertx, MarketRecorder market, TradeCandleQueries candles)
            implements HistoryRecorder {
        @Override
        public void start() {
            market.start();
        }

        @Override
        public Future<Void> stop() {
            return candles.close()
                    .eventually(() -> vertx.executeBlocking(() -> {
                        market.close();
                        return true;
                    }));
        }
    }

    private record FolderCorrections(HistoryFolder history, ParquetFiles files) implements MarketRecorder.Corrections {
        @Override
        public void setAside(HistoryTable table, long fork, int timeline) throws IOException {
            try {
                files.setAside(table, fork, history.abandoned(timeline, fork));
            } catch (SQLException failure) {
                throw new IOException(failure.getMessage(), failure);
            }
        }

        @Override
        public void noteGap(long first, long last) throws IOException {
            history.noteGap(first, last);
        }
    }
}
