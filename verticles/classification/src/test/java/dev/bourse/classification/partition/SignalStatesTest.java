package dev.bourse.classification.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SignalStatesTest {
    private final SignalStates states = new SignalStates(3);
    private final RegistryClasses registry = new RegistryClasses();

    @Test
    void theNewestSignalsHaveTheStateOfTheirOwnTick() {
        List<Signal> signals = List.of(signal("range", 0), signal("range", 2), signal("trend", 0), signal("trend", 1));

        states.add(batch(100, 101, 102), signals, registry);

        assertThat(signals)
                .map(signal ->
                        states.find(signal::equals).map(seen -> seen.state().value(0, StateField.LAST)))
                .containsExactly(Optional.empty(), Optional.of(102L), Optional.of(100L), Optional.of(101L));
    }

    @Test
    void aSignalKeepsTheVersionAndTheOtherInstrumentsOfItsTime() {
        EngineVersion version = new EngineVersion("trend", "1", "ab", 1, List.of("UP"), "", List.of("^INDEX"), 0);
        registry.restore(RegistryClasses.Checkpoint.NONE.with(List.of(version), Map.of("^INDEX", new long[] {7})));
        states.add(batch(100), List.of(signal("trend", 0)), registry);

        registry.restore(RegistryClasses.Checkpoint.NONE);

        SignalStates.Seen seen = states.find(any -> true).orElseThrow();
        assertThat(seen.version()).contains(version);
        assertThat(seen.market().get("^INDEX")).containsExactly(7);
    }

    @Test
    void aBarCloseThatRepeatsSequenceAndTimeKeepsItsOwnState() {
        long[] records = new long[2 * StateField.COUNT];
        records[StateField.COUNT + StateField.LAST.ordinal()] = 101;
        Signal tick = signal("trend", 0);
        Signal close = new Signal(0, "ACME", tick.source(), "DOWN", 0, tick.cause(), List.of());
        states.add(
                new StateBatch(batch().header(), batch().layout(), new int[2], records),
                List.of(tick, close),
                registry);

        assertThat(states.find(close::equals).orElseThrow().state().value(0, StateField.LAST))
                .isEqualTo(101);
    }

    private static StateBatch batch(long... prices) {
        long[] records = new long[prices.length * StateField.COUNT];
        for (int row = 0; row < prices.length; row++) {
            records[row * StateField.COUNT + StateField.SEQUENCE.ordinal()] = row;
            records[row * StateField.COUNT + StateField.LAST.ordinal()] = prices[row];
        }
        return new StateBatch(
                new BatchHeader(0, 1, 1, 0, 0, 0), new StateLayout(List.of()), new int[prices.length], records);
    }

    private static Signal signal(String engine, long sequence) {
        return new Signal(0, "ACME", new Signal.Source(engine, "1"), "UP", 0, new Signal.Cause(sequence, 0), List.of());
    }
}
