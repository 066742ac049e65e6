package dev.bourse.classification.serving;

import dev.bourse.classification.partition.EngineStatus;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the status of a process's engines in the log, as metrics, and as health checks, which the console reads.
 * The checks are always up, because a faulty engine must not take its process out of service. Thread-safe.
 */
public final class EngineMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(EngineMonitor.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long FAILING_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final Node node;
    private final Telemetry telemetry;
    /** Newest first. Versions can share a name, and then the newest one is published. */
    private final List<Watched> shown = new CopyOnWriteArrayList<>();

    /** Also has the versions that are loading or were rejected. Oldest first. */
    private final List<Watched> watched = new CopyOnWriteArrayList<>();

    /** A monitor without engines. */
    public EngineMonitor(Node node) {
        this.node = node;
        this.telemetry = node.telemetry();
    }

    /** Starts to count and log the failures of an engine version. */
    public Watched watch(String engine, String version) {
        Watched added = new Watched(engine, version);
        watched.add(added);
        return added;
    }

    /** The status of each engine version in this process, without its classes. The latest of each name counts. */
    public List<Api.AnalysisEngine> statuses() {
        Map<String, Watched> latest = new LinkedHashMap<>();
        watched.forEach(version -> latest.put(version.check, version));
        return latest.values().stream().map(Watched::publicStatus).toList();
    }

    /** One engine version. */
    public final class Watched {
        private final String engine;
        private final String version;
        private final String check;
        private final Counter failures;
        private final EngineStatus status = new EngineStatus(this::failed);
        private volatile OptionalLong loggedNanos = OptionalLong.empty();

        private Watched(String engine, String version) {
            this.engine = engine;
            this.version = version;
            this.check = "engine " + engine + " " + version;
            this.failures = telemetry.counter(
                    "classification.engine.failures", "States on which an engine failed", "engine", engine);
        }

        /** Where the engine's evaluations are recorded. */
        public EngineStatus status() {
            return status;
        }

        /** Publishes the gauges and the health check. */
        public Watched show() {
            shown.remove(this);
            shown.addFirst(this);
            String[] tags = {"engine", engine, "version", version};
            telemetry.gauge(
                    "classification.engine",
                    "1 if this process is running the engine version",
                    () -> read(any -> 1),
                    tags);
            telemetry.gauge(
                    "classification.engine.suspended",
                    "1 if an engine is suspended",
                    () -> read(own -> own.suspension().isPresent() ? 1 : 0),
                    tags);
            telemetry.gauge(
                    "classification.engine.skipped",
                    "States that an engine skipped in its latest suspension",
                    () -> read(own -> own.gap().states()),
                    tags);
            telemetry.gauge(
                    "classification.engine.waiting",
                    "Instruments for which an engine is waiting for inputs",
                    () -> read(EngineStatus::waitingInstruments),
                    tags);
            telemetry
                    .health()
                    .ready(
                            check,
                            () -> Health.Status.up(published().orElse(this).summary()));
            return this;
        }

        private Api.AnalysisEngine publicStatus() {
            boolean loading = !shown.contains(this) && status.blocker().isEmpty();
            List<String> details =
                    status.details().stream().map(EngineStatus::redact).toList();
            return new Api.AnalysisEngine()
                    .engine(engine)
                    .version(version)
                    .status(loading ? "loading" : state())
                    .details(loading ? List.of() : details);
        }

        void hide() {
            watched.remove(this);
            if (shown.remove(this) && published().isEmpty()) {
                telemetry.health().remove(check);
            }
        }

        /** A few instruments are always new or illiquid, so an engine is warming up only while most are waiting. */
        String state() {
            if (status.suspension().isPresent()) {
                return "suspended";
            }
            if (loggedWithin(FAILING_NANOS) || !status.blocker().isEmpty()) {
                return "failing";
            }
            return status.isPending() || status.waitingInstruments() > status.warmInstruments()
                    ? "warming-up"
                    : "running";
        }

        /** The state, then one line for each detail, without stack traces. */
        private String summary() {
            return state()
                    + status.details().stream()
                            .map(detail -> "\n" + detail.lines().findFirst().orElse(""))
                            .collect(Collectors.joining());
        }

        private Optional<Watched> published() {
            return shown.stream().filter(other -> other.check.equals(check)).findFirst();
        }

        private double read(ToLongFunction<EngineStatus> value) {
            return published()
                    .map(own -> (double) value.applyAsLong(own.status))
                    .orElse(0.0);
        }

        private void failed(EngineStatus current) {
            failures.increment();
            if (!loggedWithin(LOG_INTERVAL_NANOS)) {
                loggedNanos = OptionalLong.of(node.clock().monotonicNanos());
                LOG.error(
                        "classification: engine {} version {} {}",
                        engine,
                        version,
                        current.errors().getLast());
            }
        }

        private boolean loggedWithin(long nanos) {
            return loggedNanos.stream().anyMatch(logged -> node.clock().monotonicNanos() - logged < nanos);
        }
    }
}
