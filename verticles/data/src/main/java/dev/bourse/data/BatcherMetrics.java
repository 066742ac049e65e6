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
        batches = telemetry.counter("data.batches", "Batches of ticks sent");
        ticks = telemetry.counter("data.ticks", "Ticks sent");
        shed = telemetry.counter("data.shed", "Ticks dropped because their partition had no room");
        conflated = telemetry.counter(
                "data.conflated", "Ticks merged with a waiting tick because their partition had no room");
        blocked = telemetry.counter("data.blocked", "Times that a feed had to wait because a partition had no room");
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
