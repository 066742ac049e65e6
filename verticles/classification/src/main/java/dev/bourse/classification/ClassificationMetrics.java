package dev.bourse.classification;

import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.market.message.StateBatch;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metrics of the classification group. Safe for all threads. */
final class ClassificationMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(ClassificationMetrics.class);

    private final Telemetry telemetry;
    private final Map<EngineVersion, Counter> evaluated = new ConcurrentHashMap<>();
    private final Counter states;
    private final Counter signals;
    private final Counter unknown;
    private final Counter repeated;
    private final Counter checkpoints;
    private final Counter fresh;
    private final Counter fenced;
    private final Counter fullLogs;
    private final Counter lostLogs;
    private final Hop failover;
    private final Hop arrival;
    private final Hop application;
    private final Hop total;

    ClassificationMetrics(Telemetry telemetry) {
        this.telemetry = telemetry;
        states = telemetry.counter("classification.states", "States classified");
        signals = telemetry.counter("classification.signals", "Signals sent");
        unknown =
                telemetry.counter("classification.states.unknown", "States dropped because the instrument is unknown");
        repeated = telemetry.counter(
                "classification.signals.known",
                "Duplicate signals suppressed because a previous owner had already sent them");
        checkpoints = telemetry.counter("classification.checkpoints", "Stored checkpoints");
        fresh = telemetry.counter(
                "classification.engines.fresh", "Engines that started on a partition without their previous classes");
        fenced = telemetry.counter("classification.fenced", "Partitions stopped because another process owned them");
        fullLogs = telemetry.counter("classification.log.full", "Signal log appends delayed by a slow reader");
        lostLogs = telemetry.counter("classification.log.gone", "Signal logs for which every replica was lost");
        failover = telemetry.hop("failover.classification");
        arrival = telemetry.hop("state-classification");
        application = telemetry.hop("classification");
        total = telemetry.hop("tick.signal");
    }

    void logFull() {
        fullLogs.increment();
    }

    void arrived(StateBatch batch, long nowNanos) {
        arrival.record(nowNanos - batch.header().publishedNanos(), batch);
    }

    void classified(StateBatch batch, long beganNanos, long nowNanos) {
        states.add(batch.size());
        application.record(nowNanos - beganNanos, batch);
        if (batch.header().ingestedNanos() > 0) {
            total.record(nowNanos - batch.header().ingestedNanos(), batch);
        }
    }

    void signals(int count) {
        signals.add(count);
    }

    void repeated(int count) {
        repeated.add(count);
    }

    void checkpointed() {
        checkpoints.increment();
    }

    void fresh() {
        fresh.increment();
    }

    /** A partition uses another version of an engine. */
    void changed(EngineVersion version) {
        telemetry
                .counter(
                        "classification.registry.changes",
                        "Partitions that have switched to an engine version",
                        "engine",
                        version.engine(),
                        "version",
                        version.name())
                .increment();
    }

    /** Counts the states for which a version has answered. */
    Counter evaluated(EngineVersion version) {
        return evaluated.computeIfAbsent(
                version,
                first -> telemetry.counter(
                        "classification.registry.states",
                        "States evaluated by an engine version, excluding shadow evaluations",
                        "engine",
                        version.engine(),
                        "version",
                        version.name()));
    }

    /** A new version of an engine has evaluated the same states as the current one. */
    void compared(String engine, long instruments, long different) {
        telemetry
                .counter(
                        "classification.shadow.compared",
                        "Shadow results from a new engine version that were compared with the current version",
                        "engine",
                        engine)
                .add(instruments);
        telemetry
                .counter(
                        "classification.shadow.different",
                        "Shadow results from a new engine version that differed from the current version",
                        "engine",
                        engine)
                .add(different);
    }

    void fenced() {
        fenced.increment();
    }

    /** Records the loss of a partition's log of signals. The next batch gets a number that no reader has received. */
    void logLost(int partition, long known, long after) {
        lostLogs.increment();
        LOG.error(
                "classification: partition {}: every replica of the signal log was lost. Readers"
                        + " cannot catch up on its signals. The last known batch is {}, the next batch is {}",
                partition,
                known,
                after + 1);
    }

    /** Records the time from the lease of a partition until its engines are up to date. */
    void recordFailover(long nanos) {
        failover.record(nanos);
    }

    void unknown(long count) {
        unknown.add(count);
    }
}
