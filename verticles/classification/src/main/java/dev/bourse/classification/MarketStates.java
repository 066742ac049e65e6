package dev.bourse.classification;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The newest states of instruments that engines see beside the evaluated one, such as an index. Used on one context.
 */
final class MarketStates {
    private static final Logger LOG = LoggerFactory.getLogger(MarketStates.class);

    private final Node node;
    private final StateLayout layout;
    private Map<String, long[]> states = Map.of();

    MarketStates(Node node, StateLayout layout) {
        this.node = node;
        this.layout = layout;
    }

    /** The states that have arrived, by symbol. */
    Map<String, long[]> states() {
        return states;
    }

    /** Reads the states of these instruments from the state group. They arrive later. */
    void refresh(Set<String> symbols) {
        byPartition(node, symbols).forEach(this::read);
    }

    /** The instruments with these symbols, grouped by partition. Unknown symbols are left out. */
    static Map<Integer, List<Instrument>> byPartition(Node node, Collection<String> symbols) {
        return symbols.stream()
                .map(symbol -> node.instruments().universe().bySymbol(symbol))
                .flatMap(Optional::stream)
                .collect(Collectors.groupingBy(instrument -> node.partitions().of(instrument.id())));
    }

    private void read(int partition, List<Instrument> instruments) {
        node.vertx()
                .eventBus()
                .<StateBatch>request(Stage.STATES.query(partition), new JsonObject().put("op", "latest"))
                .onSuccess(answer -> add(answer.body(), instruments))
                .onFailure(failure -> LOG.debug("no states for {} yet: {}", instruments, failure.toString()));
    }

    private void add(StateBatch batch, List<Instrument> instruments) {
        Map<String, long[]> next = new HashMap<>(states);
        next.putAll(bySymbol(batch, layout, instruments));
        states = Map.copyOf(next);
    }

    /** The records of these instruments in a batch. There are none if it has another layout. */
    static Map<String, long[]> bySymbol(StateBatch batch, StateLayout layout, List<Instrument> instruments) {
        Map<String, long[]> found = new HashMap<>();
        int rows = batch.layout().equals(layout) ? batch.size() : 0;
        for (int row = 0; row < rows; row++) {
            int id = batch.instrument(row);
            for (Instrument instrument : instruments) {
                if (instrument.id() == id) {
                    long[] record = new long[layout.stride()];
                    batch.copyRecord(row, record, 0);
                    found.put(instrument.symbol(), record);
                }
            }
        }
        return found;
    }
}
