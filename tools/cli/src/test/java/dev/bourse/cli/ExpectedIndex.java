package dev.bourse.cli;

import dev.bourse.cli.SimulatedData.IndexTick;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickBatch;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.state.StateOptions;
import dev.bourse.state.derived.TopicCalculator;
import dev.bourse.state.instrument.StateRules;
import dev.bourse.state.partition.StatePartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** The expected index ticks without failures. */
final class ExpectedIndex {
    private ExpectedIndex() {}

    /** @param sent returns the batches of a partition */
    static List<IndexTick> of(
            Partitions partitions, Collection<Instrument> instruments, IntFunction<List<TickBatch>> sent) {
        StateOptions options = StateOptions.from(Settings.of(Map.of()));
        List<StatePartition> all = new ArrayList<>();
        long watermark = Long.MAX_VALUE;
        for (int number = 0; number < partitions.count(); number++) {
            int own = number;
            StatePartition states = new StatePartition(own, partitions, StateRules.DEFAULT);
            instruments.stream().filter(one -> partitions.of(one.id()) == own).forEach(states::add);
            states.closes().interval(options.topics().intervalMillis());
            sent.apply(own).forEach(states::apply);
            watermark = Math.min(watermark, sent.apply(own).getLast().header().watermark());
            all.add(states);
        }
        return new TopicCalculator(options.rules().calendar(), (topic, reason) -> {})
                        .calculateUntil(
                                watermark,
                                options.topics(),
                                all.stream().map(StatePartition::closes).toList())
                        .stream()
                        .map(tick -> new IndexTick(tick.time(), tick.price()))
                        .toList();
    }
}
