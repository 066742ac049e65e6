package dev.bourse.platform.launch;

import dev.bourse.platform.cluster.Membership;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.cluster.member.ProcessIdentity;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.config.store.ProcessConfiguration;
import dev.bourse.platform.management.ManagementServer;
import dev.bourse.platform.management.SurveyResponder;
import dev.bourse.platform.survey.ProcessReport;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.LatencyMonitor;
import dev.bourse.platform.telemetry.LatencyThresholds;
import dev.bourse.platform.telemetry.LogLevels;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.VertxBuilder;
import io.vertx.core.http.HttpServer;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the parts of a process in order: telemetry, cluster membership, management server and groups. It stops them in
 * reverse order. The start blocks its thread while Hazelcast starts.
 */
final class RunningProcess {
    private static final Logger LOG = LoggerFactory.getLogger(RunningProcess.class);
    private static final long TICK_MILLIS = 1_000;

    /** The exit code that shells report after SIGKILL. */
    private static final int KILLED = 137;

    private final ProcessOptions options;
    private final Optional<ProcessConfiguration> configuration;
    private final Clock clock;
    private final List<Group> groups;
    private final PrometheusTelemetry telemetry;
    private final List<Group> deployed = new ArrayList<>();
    private final List<Group> starting = new CopyOnWriteArrayList<>();
    private @Nullable Membership membership;
    private @Nullable HttpServer management;
    private volatile Optional<SurveyResponder> responder = Optional.empty();
    private volatile Settings settings;
    private volatile boolean up;

    RunningProcess(
            ProcessOptions options,
            Settings settings,
            Optional<ProcessConfiguration> configuration,
            Clock clock,
            Group... groups) {
        this.configuration = configuration;
        this.clock = clock;
        this.options = options;
        this.settings = settings;
        this.groups = Arrays.asList(groups);
        this.telemetry = new PrometheusTelemetry().withJvm();
        configuration.ifPresent(shared -> shared.measure(telemetry));
    }

    /** Starts all parts. Call {@link #stop} even if the start fails. */
    Future<Void> start() {
        ProcessIdentity identity = ProcessIdentity.ofThisProcess(
                options.cluster().node(), groups.stream().map(Group::name).toList());
        telemetry.health().ready("started", () -> up ? up("all groups are deployed") : down("still starting"));
        return Membership.join(options.cluster(), identity, telemetry, clock, this::withMetrics)
                .compose(joined -> {
                    membership = joined;
                    watchMembership(joined.node());
                    watchLatency(joined.node());
                    answerSurveys(joined, identity);
                    return listen(joined);
                })
                .compose(listening -> agree())
                .compose(agreed -> shareConfiguration())
                .compose(shared -> deploy())
                .onSuccess(deployed -> up = true);
    }

    /** The step of the start, once the groups are being deployed. Thread-safe. */
    Optional<StartStep> startStep() {
        return starting.stream().flatMap(group -> group.startStep().stream()).findFirst();
    }

    /** Describes what the startup is waiting for. Thread-safe. */
    String awaited() {
        return starting.isEmpty()
                ? "the other members of the cluster"
                : String.join(" and ", starting.stream().map(Group::name).toList());
    }

    /** The checks of all parts. */
    Health health() {
        return telemetry.health();
    }

    /** The name of the process in the cluster. */
    String name() {
        return membership == null ? "" : membership.node().name();
    }

    /** The settings that the groups were deployed with. */
    Settings settings() {
        return settings;
    }

    /** The address of the management server, as host:port. */
    Optional<String> managementAddress() {
        return Optional.ofNullable(management)
                .map(server -> options.management()
                        .address()
                        .withPort(server.actualPort())
                        .toString());
    }

    /** Stops all started parts and hands the partitions over. */
    Future<Void> stop() {
        return stop(Membership::leave);
    }

    /** Stops all started parts without handing the partitions over, because all processes stop. */
    Future<Void> end() {
        return stop(Membership::end);
    }

    private Future<Void> stop(Function<Membership, Future<Void>> leave) {
        up = false;
        responder.ifPresent(SurveyResponder::close);
        configuration.ifPresent(ProcessConfiguration::leave);
        return Future.join(deployed.reversed().stream()
                        .map(group -> Future.future(
                                promise -> group.stop().<Void>mapEmpty().onComplete(promise)))
                        .toList())
                .transform(stopped -> membership == null ? Future.succeededFuture() : leave.apply(membership))
                .eventually(() -> {
                    telemetry.close();
                    return Future.succeededFuture();
                });
    }

    private VertxBuilder withMetrics(VertxBuilder builder) {
        // There are no metrics of the event bus, because each address would have its own meter.
        MicrometerMetricsOptions metrics = new MicrometerMetricsOptions()
                .setEnabled(true)
                .addDisabledMetricsCategory(MetricsDomain.EVENT_BUS.toCategory())
                .addDisabledMetricsCategory(MetricsDomain.NET_SERVER.toCategory())
                .addDisabledMetricsCategory(MetricsDomain.NET_CLIENT.toCategory());
        return builder.withMetrics(vertxOptions ->
                new MicrometerMetricsFactory(telemetry.registry()).metrics(vertxOptions.setMetricsOptions(metrics)));
    }

    private void watchMembership(Node node) {
        telemetry
                .health()
                .live(
                        "member",
                        () -> node.hazelcast().getLifecycleService().isRunning()
                                ? up("member of " + node.hazelcast().getConfig().getClusterName())
                                : down("the cluster member has shut down"));
    }

    private void watchLatency(Node node) {
        LatencyMonitor latency = telemetry.latency();
        latency.change(options.thresholds());

        telemetry.gauge(
                "clock.seconds",
                "Wall clock time of this process, in seconds since 1970",
                () -> node.clock().micros() / 1e6);
        latency.tick(node.clock());
        node.vertx()
                .setPeriodic(
                        TICK_MILLIS,
                        due -> node.vertx()
                                .executeBlocking(
                                        () -> {
                                            latency.tick(node.clock());
                                            return true;
                                        },
                                        false));
    }

    private void answerSurveys(Membership joined, ProcessIdentity identity) {
        Node node = joined.node();
        ProcessReport.Self self = new ProcessReport.Self(
                identity.name(),
                identity.node(),
                identity.groups(),
                identity.version(),
                ProcessHandle.current().pid(),
                node.clock().micros(),
                options.killable());
        // Like SIGKILL, a halt runs no shutdown hook. It also works for the first process of a container.
        SurveyResponder started = new SurveyResponder(
                node.vertx(),
                self,
                telemetry,
                joined.registry()::analysis,
                () -> Runtime.getRuntime().halt(KILLED));
        started.start(options.configuration().redis());
        responder = Optional.of(started);
    }

    private Future<HttpServer> listen(Membership joined) {
        Node node = joined.node();
        return new ManagementServer(
                        node.vertx(),
                        options.management(),
                        telemetry,
                        node.instruments(),
                        joined.registry()::view,
                        joined.registry()::acceptLoss)
                .listen()
                .onSuccess(listening -> management = listening);
    }

    /** Completes when the cluster has a quorum and its members agree on the partitions. */
    private Future<Void> agree() {
        if (membership == null) {
            return Future.failedFuture("this process is not a member of the cluster");
        }
        LOG.info(
                "joined the cluster {} as {}, management at http://{}",
                membership.node().hazelcast().getConfig().getClusterName(),
                membership.node().name(),
                managementAddress().orElse("-"));
        return membership.agree();
    }

    /** A member that could not read the latest configuration from Redis takes it from the cluster. */
    private Future<?> shareConfiguration() {
        if (membership == null || configuration.isEmpty() || !options.cluster().join()) {
            return Future.succeededFuture();
        }
        Node node = membership.node();
        return configuration
                .get()
                .join(node.vertx(), node.hazelcast())
                .compose(mirrored -> node.vertx()
                        .executeBlocking(
                                () -> {
                                    mirrored.ifPresent(found -> replaceSettings(settings.withShared(found.values())));
                                    return true;
                                },
                                false));
    }

    private void replaceSettings(Settings next) {
        Application.check(next, groups.toArray(Group[]::new));
        StartFailure.unlessEmpty(next.faults());
        Logging.set(LogLevels.from(next));
        telemetry.latency().change(LatencyThresholds.from(next));
        settings = next;
    }

    private Future<Void> deploy() {
        if (membership == null) {
            return Future.failedFuture("this process is not a member of the cluster");
        }
        Node node = membership.node();
        settings.follow(LatencyThresholds::from, telemetry.latency()::change);
        List<Future<?>> futures = new ArrayList<>();
        for (Group group : groups) {
            deployed.add(group);
            starting.add(group);
            futures.add(Future.<Void>future(promise ->
                            group.deploy(node, settings).<Void>mapEmpty().onComplete(promise))
                    .onSuccess(done -> starting.remove(group)));
        }
        return Future.all(futures).mapEmpty();
    }

    private static Health.Status up(String reason) {
        return Health.Status.up(reason);
    }

    private static Health.Status down(String reason) {
        return Health.Status.down(reason);
    }
}
