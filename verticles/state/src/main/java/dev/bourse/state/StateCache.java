package dev.bourse.state;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateColumns;
import dev.bourse.market.message.StateJson;
import dev.bourse.platform.cache.CacheSource;
import dev.bourse.platform.cache.CacheUpdate;
import dev.bourse.state.partition.StatePartition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Writes a partition's states for the cache. Used on the partition's context. */
final class StateCache implements CacheSource {
    private final StatePartition partition;
    private final BooleanSupplier upToDate;
    private final Supplier<BatchHeader> last;
    private final List<StateColumns.Column> columns;

    /** @param last the header of the newest batch of states */
    StateCache(StatePartition partition, BooleanSupplier upToDate, Supplier<BatchHeader> last) {
        this.partition = partition;
        this.upToDate = upToDate;
        this.last = last;
        this.columns = new StateColumns(partition.layout()).list();
    }

    @Override
    public boolean isUpToDate() {
        return upToDate.getAsBoolean();
    }

    @Override
    public long batch() {
        return last.get().sequence();
    }

    @Override
    public long removals() {
        return partition.removals();
    }

    @Override
    public int countChangedAfter(long after) {
        return partition.countChangedAfter(after);
    }

    @Override
    public void write(long after, CacheUpdate update) {
        StateBatch changed = partition.changedAfter(after).batch(last.get());
        long[] record = new long[partition.layout().stride()];
        for (int i = 0; i < changed.size(); i++) {
            changed.copyRecord(i, record, 0);
            put(partition.find(changed.instrument(i)).orElseThrow().instrument(), record, update);
        }
    }

    private void put(Instrument instrument, long[] record, CacheUpdate update) {
        List<String> fields = new ArrayList<>(2 + 2 * record.length);
        String document = StateJson.of(instrument, columns, record, (name, value) -> {
            fields.add(name);
            fields.add(value);
        });
        update.put(instrument.symbol(), fields, document);
    }
}
