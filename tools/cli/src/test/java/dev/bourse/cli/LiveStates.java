package dev.bourse.cli;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateColumns;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the newest states from their owners. */
final class LiveStates {
    private LiveStates() {}

    /** The states of all instruments that have ticks, as names and decimal numbers. */
    static Map<String, Map<String, String>> of(Node node) {
        Map<String, Map<String, String>> states = new TreeMap<>();
        for (int partition = 0; partition < node.partitions().count(); partition++) {
            latest(node, partition).ifPresent(batch -> {
                StateColumns columns = new StateColumns(batch.layout());
                for (int i = 0; i < batch.size(); i++) {
                    Instrument instrument = node.instruments()
                            .universe()
                            .byId(batch.instrument(i))
                            .orElseThrow();
                    states.put(instrument.symbol(), state(batch, i, columns, instrument));
                }
            });
        }
        return states;
    }

    /** The last batch that the owner of a partition has applied, -1 if it does not answer. */
    static long batch(Node node, int partition) {
        return latest(node, partition).map(batch -> batch.header().sequence()).orElse(-1L);
    }

    private static Optional<StateBatch> latest(Node node, int partition) {
        return node.vertx()
                .eventBus()
                .<StateBatch>request(Stage.STATES.query(partition), new JsonObject().put("op", "latest"))
                .map(answer -> Optional.of(answer.body()))
                .otherwise(Optional.empty())
                .await();
    }

    private static Map<String, String> state(StateBatch batch, int index, StateColumns columns, Instrument instrument) {
        Map<String, String> state = new TreeMap<>(Map.of("symbol", instrument.symbol()));
        long[] record = new long[batch.layout().stride()];
        batch.copyRecord(index, record, 0);
        for (StateColumns.Column column : columns.list()) {
            BigDecimal value = column.value(instrument, record);
            if (value != null) {
                state.put(column.name(), value.toPlainString());
            }
        }
        state.computeIfPresent("time", (name, millis) -> millis + "000");
        return state;
    }
}
