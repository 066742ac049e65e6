package dev.bourse.chaos.analysis;

import dev.bourse.chaos.seed.World;
import dev.bourse.platform.bus.FlowCounters;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Hop;
import dev.bourse.platform.telemetry.Telemetry;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/** Passes the counters of rare situations to the world, which shows whether the seeds reach them. */
final class CountingTelemetry implements Telemetry, FlowCounters {
    private static final Set<String> RARE = Set.of(
            "data.log.full",
            "data.log.fenced",
            "state.rewinds",
            "state.fenced",
            "classification.fenced",
            "classification.log.full",
            "classification.signals.known");

    private final World world;
    private final Health health = new Health();

    private final BooleanSupplier lossAccepted;

    CountingTelemetry(World world, BooleanSupplier lossAccepted) {
        this.lossAccepted = lossAccepted;
        this.world = world;
    }

    @Override
    public Counter counter(String name, String meaning, String... tags) {
        boolean rare = RARE.contains(name);
        return new Counter() {
            private long count;

            @Override
            public void add(long amount) {
                count += amount;
                if (rare && amount > 0) {
                    world.count(name);
                }
            }

            @Override
            public long count() {
                return count;
            }
        };
    }

    @Override
    public void gauge(String name, String meaning, DoubleSupplier value, String... tags) {
        // Nobody reads it.
    }

    @Override
    public Hop hop(String name) {
        return nanos -> {};
    }

    @Override
    public FlowCounters flow() {
        return this;
    }

    @Override
    public Health health() {
        return health;
    }

    @Override
    public void duplicate(Stage stage) {
        world.count("repeated batch of " + stage.wireName());
    }

    @Override
    public void staleEpoch(Stage stage) {
        world.count("batch of a former owner");
    }

    @Override
    public void gap(Stage stage) {
        world.count("gap in the " + stage.wireName());
    }

    /**
     * No batch may be lost until an operator accepts it. Only a replaced owner of classification may miss states, which
     * does no harm.
     */
    @Override
    public void lost(Stage stage, long batches) {
        world.check(
                stage == Stage.STATES || lossAccepted.getAsBoolean(),
                () -> batches + " batches of " + stage.wireName() + " are lost");
    }

    @Override
    public void senderAbsent(Stage stage) {
        // This happens in every failover.
    }
}
