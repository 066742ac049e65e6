package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.PartialStub;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import java.util.function.DoubleSupplier;

/** Metrics that nobody reads. A real registry would cost more than the rest of a run. */
final class NoTelemetry implements Counter {
    private NoTelemetry() {}

    static Telemetry telemetry() {
        return PartialStub.of(Telemetry.class, new NoTelemetry());
    }

    Counter counter(String name, String meaning, String... tags) {
        return this;
    }

    void gauge(String name, String meaning, DoubleSupplier value, String... tags) {
        // Nobody reads it.
    }

    Hop hop(String name) {
        return nanos -> {};
    }

    @Override
    public void add(long amount) {
        // Nobody reads it.
    }

    @Override
    public long count() {
        return 0;
    }
}
