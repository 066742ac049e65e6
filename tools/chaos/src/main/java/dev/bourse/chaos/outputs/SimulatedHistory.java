package dev.bourse.chaos.outputs;

import dev.bourse.adapter.history.MarketRecorder;
import dev.bourse.adapter.history.record.RecordedMarket;
import dev.bourse.cli.site.Site;
import dev.bourse.history.TableRecorder;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.table.HistorySql;
import dev.bourse.history.table.HistoryTable;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The recorder of trades and best prices. Its text files are never converted, because DuckDB needs a real disk. */
final class SimulatedHistory extends FollowingGroup implements MarketRecorder.Corrections {
    private @Nullable MarketRecorder recorder;

    SimulatedHistory(Site site) {
        super(site, "history");
    }

    @Override
    void launch() throws IOException {
        recorder = new MarketRecorder(
                source(),
                snapshots(name),
                table(HistoryTable.TRADES),
                table(HistoryTable.AMENDMENTS),
                table(HistoryTable.BOOKS),
                this,
                0,
                process().clock());
        recorder.start();
    }

    @Override
    Optional<String> failure() {
        return recorder().failure();
    }

    @Override
    boolean has(long output) {
        return recorder().number() == output;
    }

    @Override
    String state() {
        return "output " + recorder().number() + ", " + recorder().state();
    }

    @Override
    void verify() {
        RecordedMarket expected = raft.log.feed(new RecordedMarket(), 0);
        requireSame(
                "trades",
                rows(HistoryTable.TRADES),
                expected.trades().lines().toString().lines().toList());
        requireSame(
                "books",
                rows(HistoryTable.BOOKS),
                expected.books().lines().toString().lines().toList());
    }

    /** Like DuckDB, it replaces one complete file after the other. */
    @Override
    public void setAside(HistoryTable table, long fork, int timeline) throws IOException {
        world.count("history goes back after a restore");
        List<Path> files = files(table);
        for (Path file : files.subList(0, files.size() - 1)) {
            PrivateFiles.replace(
                    file,
                    rows(file).stream()
                            .filter(row -> Long.parseLong(row.split("\t", -1)[1]) <= fork)
                            .collect(Collectors.joining("\n", "", "\n")));
        }
    }

    @Override
    public void noteGap(long first, long last) {
        throw new AssertionError("the history lacks outputs " + first + " to " + last);
    }

    private TableRecorder table(HistoryTable table) throws IOException {
        return new TableRecorder(folder(), table, world.millis(3_000, 30_000), NoTelemetry.telemetry(), world::now);
    }

    private List<String> rows(HistoryTable table) {
        List<String> rows = new ArrayList<>();
        try {
            for (Path file : files(table)) {
                rows.addAll(rows(file));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return rows;
    }

    private static List<String> rows(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> !line.isEmpty() && line.charAt(0) != HistorySql.COMMENT)
                .toList();
    }

    private List<Path> files(HistoryTable table) {
        return folder().journalNames(table.wireName()).stream()
                .map(folder().journal(table.wireName())::resolve)
                .toList();
    }

    private HistoryFolder folder() {
        return new HistoryFolder(disk().path("/history"));
    }

    private MarketRecorder recorder() {
        return Objects.requireNonNull(recorder);
    }
}
