package dev.bourse.reporting;

import dev.bourse.database.Database;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.launch.ServiceGroup;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.query.Reconciliation;
import dev.bourse.reporting.query.Reports;
import dev.bourse.reporting.rest.AccountSource;
import dev.bourse.reporting.rest.ReportingApi;
import dev.bourse.reporting.storage.ReportWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The reporting group: a reader of the exchange's outputs, a writer to the database and a REST server. It starts
 * without the database, and writes as soon as that is available.
 */
public final class ReportingGroup extends ServiceGroup {
    private static final String NAME = "reporting";

    private final Function<Settings, FollowedOutputs.Source> sources;
    private final Optional<Gateway> gateway;

    /**
     * A gateway in the same process.
     *
     * @param sessions the sessions that have ended
     * @param origin its address, empty until it has started
     */
    public record Gateway(SessionSource sessions, Supplier<Optional<Origin>> origin) {}

    /** Follows the exchange and the gateway in the settings. */
    public ReportingGroup() {
        this(settings -> ConnectedOutputs.of(settings, NAME), Optional.empty());
    }

    /**
     * @param sources creates the source of outputs from the settings
     * @param gateway the gateway in this process, empty to use the gateway in the settings
     */
    public ReportingGroup(Function<Settings, FollowedOutputs.Source> sources, Optional<Gateway> gateway) {
        super(NAME, gateway.map(Gateway::sessions));
        this.sources = sources;
        this.gateway = gateway;
    }

    @Override
    public void check(Settings settings) {
        ReportingOptions.from(settings);
        Objects.requireNonNull(sources.apply(settings));
    }

    @Override
    protected Future<?> start(Node node, Settings settings, Vertx vertx) {
        ReportingOptions options = ReportingOptions.from(settings);
        FollowedOutputs.Source outputs = sources.apply(settings);
        Database database = Database.of(vertx, options.database());
        ReportWriter writer = new ReportWriter(vertx, database, options.retention());
        ReportingReader reader = ReportingReader.of(outputs, writer, node.clock());
        AccountSource accounts =
                AccountSource.of(vertx, gateway.map(Gateway::origin).orElse(options.sessions()::gateway));
        onStop(writer::stop);
        closeOnStop(node, reader);
        return listen(vertx, node.clock(), options.address(), options.sessions(), sessions -> {
                    Reports reports = new Reports(database.pool(), options.calendar());
                    Reconciliation reconciliation = new Reconciliation(vertx, outputs, reports);
                    return new ReportingApi(vertx, reports, reconciliation, sessions, accounts, node.clock()).router();
                })
                .onSuccess(listening -> {
                    writer.start(reader::restart);
                    reader.start();
                    measure(node.telemetry(), reader, writer, node.clock());
                });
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
                "age of the last output in the database, 0 if no further output waits",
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
