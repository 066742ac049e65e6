package dev.bourse.history;

import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Fills the tables {@code trades}, {@code amendments} and {@code books} if {@code history.exchange} is on. The
 * exchange's adapter lists its implementation in {@code META-INF/services/dev.bourse.history.TradeSource}.
 */
public interface TradeSource {
    /**
     * The parts of the history that a source uses.
     *
     * @param tables opens a table for writing. The recorder must close it
     */
    record Storage(
            HistoryFolder folder,
            ParquetFiles files,
            Function<HistoryTable, TableRecorder> tables,
            HistoryDatabase database,
            QueryLimits limits) {}

    /** Reads and validates the source's settings for this history directory. Must not open resources. */
    void check(Settings settings, Path folder);

    /** Rejects stored data that this release cannot read. Blocks. */
    void checkData(Settings settings, Path folder);

    /** Opens the tables, after the history has locked its directory. Blocks. */
    HistoryRecorder open(Node node, Settings settings, Storage storage);

    /** The first output that the source would read again after a restart, or 0 until it is open. Thread-safe. */
    long firstNeededOutput();
}
