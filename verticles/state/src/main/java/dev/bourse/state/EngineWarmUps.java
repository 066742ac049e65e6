package dev.bourse.state;

import dev.bourse.market.indicator.BarInput;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.state.bar.DetachedSeries;
import dev.bourse.state.instrument.InstrumentState;
import dev.bourse.state.partition.StatePartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back new engine inputs until their lookback has been read from the history. Used on the partition's context.
 */
final class EngineWarmUps {

    private static final Logger LOG = LoggerFactory.getLogger(EngineWarmUps.class);
    private static final Party ENGINES = Party.of("engines");

    private final StatePartition partition;
    private final DetachedInput.Shared shared;
    private final Map<BarInput, DetachedInput> warming = new HashMap<>();
    private final Set<BarInput> warm = new HashSet<>();

    private List<BarInput> wanted;

    EngineWarmUps(StatePartition partition, DetachedInput.Shared shared) {
        this.partition = partition;
        this.shared = shared;
        this.wanted = partition.requested();
    }

    /**
     * Sets the inputs that engines need, and continues their warm-ups. Returns whether {@link #apply} would change any.
     */
    boolean request(List<BarInput> inputs) {
        wanted = inputs;
        dropUnneeded();
        inputs.stream().filter(input -> !isReady(input)).toList().forEach(this::warmUp);
        return !ready().equals(partition.requested());
    }

    /** Makes the partition compute the inputs that are ready. */
    void apply() {
        Map<BarInput, Integer> truncated = new HashMap<>();
        partition.request(ready(), (state, input) -> {
            Optional<DetachedSeries> series = Optional.ofNullable(warming.get(input))
                    .flatMap(detached -> detached.series(state))
                    .filter(found -> found.connectsTo(state.bars()) && !found.lacksHistory());
            if (series.isEmpty() && state.bars().needsHistory(input)) {
                truncated.merge(input, 1, Integer::sum);
            }
            return series;
        });
        truncated.forEach((input, count) -> LOG.warn(
                "state: partition {}: warming up {} from in-memory bars for {} instruments whose history is missing",
                partition.partition(),
                input.name(),
                count));
        dropUnneeded();
    }

    void close() {
        warming.values().forEach(DetachedInput::close);
    }

    private void warmUp(BarInput input) {
        DetachedInput detached = warming.computeIfAbsent(
                input, first -> new DetachedInput(input, DetachedSeries.forEngines(input), ENGINES, shared));
        if (detached.isUpdating()) {
            return;
        }
        List<InstrumentState> states = partition.select(state -> state.bars().needsHistory(input));
        boolean first = detached.warmUps() == 0 && !states.isEmpty();
        detached.update(states)
                .onFailure(failure -> LOG.warn("state: the warm-up of {} failed, retrying", input.name(), failure))
                .onSuccess(done -> {
                    boolean complete = states.stream()
                            .flatMap(state -> detached.series(state).stream())
                            .noneMatch(DetachedSeries::lacksHistory);
                    // The first update can take minutes, so a second one picks up the corrections of that time.
                    if (!first && (complete || detached.retries() > 0) && detached.equals(warming.get(input))) {
                        warm.add(input);
                    }
                });
    }

    private List<BarInput> ready() {
        return wanted.stream().filter(this::isReady).toList();
    }

    private boolean isReady(BarInput input) {
        return warm.contains(input) || partition.requested().contains(input);
    }

    private void dropUnneeded() {
        for (BarInput input : List.copyOf(warming.keySet())) {
            if (!wanted.contains(input) || partition.requested().contains(input)) {
                Objects.requireNonNull(warming.remove(input)).close();
                warm.remove(input);
            }
        }
    }
}
