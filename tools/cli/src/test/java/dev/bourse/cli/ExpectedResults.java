package dev.bourse.cli;

import dev.bourse.classification.engine.Engine;
import dev.bourse.classification.partition.EngineStatus;
import dev.bourse.classification.partition.StateClassifier;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.bus.BarJson;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The expected signals and bars of a partition without failures. */
final class ExpectedResults {
    private final StatePartition states;
    private final List<Signal> signals = new ArrayList<>();

    ExpectedResults(
            int number,
            Partitions partitions,
            List<Instrument> instruments,
            List<Engine> engines,
            List<TickBatch> ticks) {
        states = new StatePartition(number, partitions, StateRules.DEFAULT);
        instruments.stream().filter(one -> partitions.of(one.id()) == number).forEach(states::add);
        StateClassifier classifier = new StateClassifier(
                partitions,
                engines,
                engine -> new EngineStatus(),
                id -> Optional.of(states.find(id).orElseThrow().instrument()),
                null);
        for (TickBatch batch : ticks) {
            signals.addAll(classifier.classify(states.apply(batch).batch(batch.header())));
        }
    }

    List<Signal> signals() {
        return signals;
    }

    /** Returns the bars of an instrument in the format of the query. */
    JsonArray bars(int instrument, BarSize period) {
        return BarJson.encode(states.find(instrument)
                .orElseThrow()
                .bars()
                .newest(period, 5_000)
                .orElseThrow());
    }
}
