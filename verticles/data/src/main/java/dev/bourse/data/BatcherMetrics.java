package dev.bourse.data;

import dev.bourse.data.batch.BatcherCounters;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;

/** Metrics of the partition batchers. */
final class BatcherMetrics implements BatcherCounters {
    private final Counter batches;
    private final Counter ticks;
    private final Counter shed;
    private final Counter conflated;
    private final Counter blocked;
    private final Counter undrained;

    BatcherMetrics(Telemetry telemetry) {
        batches = telemetry.counter("data.batches", "Tick batches sent");
        ticks = telemetry.counter("data.ticks", "Ticks sent");
        shed = telemetry.counter("data.shed", "Ticks dropped because the partition's queue was full");
        conflated = telemetry.counter(
                "data.conflated", "Ticks merged into a queued tick because the partition's queue was full");
        blocked = telemetry.counter("data.blocked", "Times a feed was paused by backpressure from a partition");
        undrained = telemetry.counter("data.undrained", "Partitions released before all of their batches were sent");
    }

    void undrained() {
        undrained.increment();
    }

    @Override
    public void sent(int sentTicks) {
        batches.increment();
        ticks.add(sentTicks);
    }

    @Override
    public void shed() {
        shed.increment();
    }

    @Override
    public void conflated() {
        conflated.increment();
    }

    @Override
    public void blocked() {
        blocked.increment();
    }
}
