package dev.bourse.history;

import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.ImportedSeeds;
import dev.bourse.history.query.RecordedScores;
import dev.bourse.history.query.SimulatedSeeds;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.ParquetFiles;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.simulation.Simulation;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.launch.ServiceGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The history group. It records the exchange and the analysis, converts the files at an interval, and answers queries.
 * The first conversion or query loads DuckDB.
 */
public final class HistoryGroup extends ServiceGroup {
    /** Marks a history that has only ever recorded a demo. The demo deletes such data after a few days. */
    public static final String DEMO_MARK = "simulated";

    private static final Logger LOG = LoggerFactory.getLogger(HistoryGroup.class);

    private final Function<Settings, FollowedOutputs.Source> sources;
    private final Optional<LocalGateway> gateway;
    private final Supplier<Optional<Simulation>> simulation;
    private volatile LongSupplier needed = () -> 0;

    /** Follows the exchange in the settings. */
    public HistoryGroup() {
        this(settings -> ConnectedOutputs.of(settings, HistoryServer.GROUP), Optional.empty(), Optional::empty);
    }

    /**
     * @param sources creates the source of outputs from the settings
     * @param gateway the gateway in this process, empty to use the gateway in the settings
     * @param simulation the simulated market in this process, whose invented bars seed its stocks
     */
    public HistoryGroup(
            Function<Settings, FollowedOutputs.Source> sources,
            Optional<LocalGateway> gateway,
            Supplier<Optional<Simulation>> simulation) {
        super(HistoryServer.GROUP, gateway);
        this.gateway = gateway;
        this.sources = sources;
        this.simulation = simulation;
    }

    /** Returns the first output of the exchange that the history would read again after a restart. Thread-safe. */
    public long firstNeededOutput() {
        return needed.getAsLong();
    }

    @Override
    public void checkData(Settings settings) {
        HistoryOptions options = HistoryOptions.from(settings);
        if (options.exchange()) {
            new ModelSnapshots(MarketRecorder.NAME, options.snapshots()).rejectIfTooOld();
        }
    }

    @Override
    public void check(Settings settings) {
        HistoryOptions.from(settings);
        CalendarOptions.from(settings);
        Objects.requireNonNull(sources.apply(settings));
    }

    @Override
    protected Future<?> start(Node node, Settings settings, Vertx vertx) {
        HistoryOptions options = HistoryOptions.from(settings);
        HistoryFolder history = new HistoryFolder(options.folder());
        ParquetFiles files = new ParquetFiles(history);
        Recorders recorders = new Recorders(node, options, history, files);
        needed = recorders::firstNeededOutput;
        FileMaintenance maintenance = new FileMaintenance(vertx, files, options, node.clock(), node.telemetry());
        HistoryDatabase database = new HistoryDatabase(history);
        closeOnStop(node, database);
        TradingCalendar calendar = CalendarOptions.from(settings).calendar();
        BarQueries bars = new BarQueries(node.vertx(), database, options.query(), calendar, node.clock());
        TradeCandleQueries tradeCandles =
                new TradeCandleQueries(node, database, options.query(), calendar, recorders::tradesUntil);

        RecordedSignalQueries signals = new RecordedSignalQueries(node, database, options.query());
        serveScorecards(
                node, new RecordedScores(history, calendar, options.query().megabytes()));
        Future<?> seeds = serveSeeds(node, history, calendar);
        onStop(() -> Future.join(recorders.stop(), maintenance.stop()));
        onStop(() -> Future.join(bars.close(), tradeCandles.close(), signals.close()));
        QueryProcesses ofUsers = new QueryProcesses(vertx, history, options.processes());
        closeOnStop(node, ofUsers);
        ReadLog log = gateway.map(local -> local.reads().apply(vertx))
                .orElseGet(() -> ReadLog.at(vertx, options.sessions()::gateway));
        HistoryServer server = new HistoryServer(vertx, options, ofUsers, log, node.clock());
        return recorders
                .logsCreated()
                .compose(created -> node.vertx().executeBlocking(() -> {
                    recorders.open(() -> sources.apply(settings), created);
                    if (gateway.isEmpty()) {
                        // The feeds of other processes may be real.
                        Files.deleteIfExists(options.folder().resolve(DEMO_MARK));
                    }
                    return true;
                }))
                .compose(opened -> seeds)
                .compose(served -> listen(vertx, node.clock(), options.address(), options.sessions(), server::router))
                .onSuccess(listening -> {
                    recorders.start();
                    maintenance.start();
                    LOG.info("history: recording to {}", options.folder());
                });
    }

    private void serveScorecards(Node node, RecordedScores scores) {
        onStop(new ScorecardQueries(node, scores)::close);
        closeOnStop(node, scores);
    }

    private Future<?> serveSeeds(Node node, HistoryFolder history, TradingCalendar calendar) {
        ImportedSeeds seeds = new ImportedSeeds(history, calendar);
        closeOnStop(node, seeds);
        SeedQueries queries = new SeedQueries(
                node.vertx(),
                history,
                seeds,
                () -> simulation.get().map(market -> new SimulatedSeeds(market, calendar)));
        onStop(queries::close);
        return queries.registered();
    }
}
