package dev.bourse.reporting;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.follow.ModelHost;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.LocalGateway;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.ServiceGroup;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.live.Replica;
import dev.bourse.reporting.query.Reconciliation;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.rest.AccountSource;
import dev.bourse.reporting.rest.LiveReports;
import dev.bourse.reporting.rest.ReportingApi;
import dev.bourse.reporting.rest.StoredReports;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The reporting group: two readers of the exchange's outputs behind one REST server. One reader writes the stored
 * reports to the database, as soon as that is available and no other process writes. The other keeps the live reports
 * in memory, so that every process answers them, whatever happens to the database.
 */
public final class ReportingGroup extends ServiceGroup {
    /** The name of the live reports' model in metrics, snapshots and the readiness check. */
    public static final String LIVE = "live-reports";

    private static final String NAME = "reporting";
    /** Queries that may wait for the live reports. Each of them may read all accounts. */
    private static final int MAX_QUERIES = 64;

    /** Time between two reconciliations with the exchange. */
    private static final Duration RECONCILE_INTERVAL = Duration.ofMinutes(15);

    private final Function<Settings, FollowedOutputs.Source> sources;
    private final Optional<LocalGateway> gateway;
    private final boolean stores;
    private volatile LongSupplier needed = () -> 0;

    /** Follows the exchange and the gateway in the settings. */
    public ReportingGroup() {
        this(settings -> ConnectedOutputs.of(settings, NAME), Optional.empty());
    }

    /**
     * @param sources creates the source of outputs from the settings
     * @param gateway the gateway in this process, empty to use the gateway in the settings
     */
    public ReportingGroup(Function<Settings, FollowedOutputs.Source> sources, Optional<LocalGateway> gateway) {
        this(sources, gateway, true);
    }

    private ReportingGroup(
            Function<Settings, FollowedOutputs.Source> sources, Optional<LocalGateway> gateway, boolean stores) {
        super(NAME, gateway);
        this.sources = sources;
        this.gateway = gateway;
        this.stores = stores;
    }

    /** Answers only the live reports and never opens a database, for an exchange that is restored from an archive. */
    public static ReportingGroup liveOnly(FollowedOutputs.Source outputs, SessionSource sessions) {
        return new ReportingGroup(
                settings -> outputs,
                Optional.of(new LocalGateway(sessions, Optional::empty, vertx -> ReadLog.NONE)),
                false);
    }

    @Override
    public void checkData(Settings settings) {
        new ModelSnapshots(LIVE, ReportingOptions.from(settings, stores).snapshots()).rejectIfTooOld();
    }

    @Override
    public void check(Settings settings) {
        ReportingOptions.from(settings, stores);
        Objects.requireNonNull(sources.apply(settings));
    }

    @Override
    protected Future<?> start(Node node, Settings settings, Vertx vertx) {
        ReportingOptions options = ReportingOptions.from(settings, stores);
        FollowedOutputs.Source outputs = sources.apply(settings);
        Clock clock = node.clock();
        ModelSnapshots snapshots = new ModelSnapshots(LIVE, options.snapshots());
        ModelHost<Replica> replica = new ModelHost<>(outputs, snapshots, Replica::new, clock, MAX_QUERIES);
        replica.restBetweenOutputs(ReportingReader.REST);
        closeOnStop(node, replica);
        Promise<Void> listening = Promise.promise();
        Optional<StoredReports> stored = options.database()
                .map(database ->
                        store(node, vertx, options, Database.of(vertx, database), outputs, listening.future()));
        ReadLog log = gateway.map(local -> local.reads().apply(vertx))
                .orElseGet(() -> ReadLog.at(vertx, options.sessions()::gateway));
        int connections = options.database().map(DatabaseOptions::connections).orElse(1);
        return listen(
                        vertx,
                        clock,
                        options.address(),
                        options.sessions(),
                        sessions -> new ReportingApi(options.requests(), sessions, log, clock, connections)
                                .router(vertx, new LiveReports(vertx, replica), stored))
                .onSuccess(server -> {
                    replica.start();
                    replica.measure(node.telemetry());
                    listening.complete();
                });
    }

    /** Wires the stored reports. A process that cannot listen must not become the writer, so writing waits for that. */
    private StoredReports store(
            Node node,
            Vertx vertx,
            ReportingOptions options,
            Database database,
            FollowedOutputs.Source outputs,
            Future<Void> listening) {
        ReportWriter writer = new ReportWriter(vertx, database, options.retention(), node.clock());
        ReportingReader reader = ReportingReader.of(outputs, writer, node.clock(), options.acceptedGap());
        Reports reports = new Reports(database.pool(), options.calendar());
        Reconciliation reconciliation = new Reconciliation(vertx, outputs, reports);
        PeriodicReconciliation regular = new PeriodicReconciliation(
                reconciliation::compareInBackground, writer::isOpen, RECONCILE_INTERVAL, System::nanoTime);
        needed = writer::output;
        onStop(writer::stop);
        closeOnStop(node, reader);
        listening.onSuccess(bound -> {
            writer.start(reader::restart);
            reader.start();
            measure(node.telemetry(), reader, writer, node.clock());
            regular.measure(node.telemetry());
            long timer = vertx.setPeriodic(TimeUnit.SECONDS.toMillis(1), due -> regular.tick());
            onStop(() -> Future.succeededFuture(vertx.cancelTimer(timer)));
        });
        return new StoredReports(
                reports,
                reconciliation,
                AccountSource.of(vertx, gateway.map(LocalGateway::origin).orElse(options.sessions()::gateway)));
    }

    /** Returns the first output that the stored reports would read again after a restart. Thread-safe. */
    public long firstNeededOutput() {
        return needed.getAsLong();
    }

    @Override
    public Optional<String> announcement() {
        return origin().map(address -> "Reports are at " + address + "/v1/reports/trades");
    }

    private static void measure(Telemetry telemetry, ReportingReader reader, ReportWriter writer, Clock clock) {
        reader.measure(telemetry);
        telemetry.gauge("reporting.writing", "1 if this process writes to the database", () -> writer.isOpen() ? 1 : 0);
        telemetry.gauge("reporting.output", "number of the last output in the database", writer::output);
        telemetry.gauge("reporting.written.rows", "orders, executions and transfers that were written", writer::rows);
        telemetry.gauge("reporting.failures", "failed writes to the database", writer::failures);
        telemetry.gauge(
                "reporting.lag.seconds",
                "Age of the last output in the database, or 0 if no outputs are pending",
                () -> lag(reader, writer, clock));
        // A process that waits to replace the writer can answer requests.
        telemetry
                .health()
                .ready(
                        NAME,
                        () -> reader.failure()
                                .map(Health.Status::down)
                                .orElseGet(() -> Health.Status.up(writer.state())));
    }

    private static double lag(ReportingReader reader, ReportWriter writer, Clock clock) {
        return reader.isUpToDate() || writer.time() == 0
                ? 0
                : Math.max(0, clock.millis() / 1e3 - writer.time() / (double) TimeUnit.SECONDS.toMicros(1));
    }
}
