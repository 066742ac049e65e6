package dev.bourse.data;

import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.log.AppendResult;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Metrics and log messages of the tick logs. */
final class LogMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(LogMetrics.class);

    private final Hop batching;
    private final Hop append;
    private final Counter full;
    private final Counter retries;
    private final Counter fenced;
    private final Counter lost;

    LogMetrics(Telemetry telemetry) {
        batching = telemetry.hop("data");
        append = telemetry.hop("append");
        full = telemetry.counter("data.log.full", "Appends rejected because the partition's log was full");
        retries = telemetry.counter("data.log.retries", "Failed requests to partition logs");
        fenced = telemetry.counter("data.log.fenced", "Partitions stopped because another process took over their log");
        lost = telemetry.counter("data.log.gone", "Partition logs for which every replica was lost");
    }

    void appended(TickBatch batch, long nanos) {
        batching.record(batch.header().publishedNanos() - batch.header().ingestedNanos(), batch);
        append.record(nanos, batch);
    }

    void full() {
        full.increment();
    }

    /** Logs every 100th failure only, since a failure of the cluster affects all partitions at once. */
    void failed(int partition, Throwable cause) {
        long before = retries.count();
        retries.increment();
        if (before % 100 == 0) {
            LOG.warn("partition {}: log request failed, retrying", partition, cause);
        }
    }

    /** The event bus still has the address of a stopped sender. This is not retried. */
    void notClosed(int partition, Throwable cause) {
        LOG.warn("partition {}: cannot unregister the stopped sender's address", partition, cause);
    }

    /**
     * The log was lost. The next batch gets a sequence that no reader has seen, and the feeds start from the beginning.
     */
    void lost(int partition, long known, long after) {
        lost.increment();
        LOG.error(
                "partition {}: every replica of the log was lost, ticks"
                        + " after batch {} are missing, continuing with batch {}",
                partition,
                known,
                after + 1);
    }

    void fenced(int partition, long epoch, AppendResult answer) {
        fenced.increment();
        LOG.warn("partition {}: stopped sending in epoch {}, because the log returned {}", partition, epoch, answer);
    }
}
