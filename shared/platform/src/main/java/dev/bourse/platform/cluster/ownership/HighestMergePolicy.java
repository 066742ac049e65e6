package dev.bourse.platform.cluster.ownership;

import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.spi.merge.SplitBrainMergePolicy;
import com.hazelcast.spi.merge.SplitBrainMergeTypes.MapMergeTypes;
import org.jspecify.annotations.Nullable;

/**
 * Merges entries after a split of the cluster. Of two leases, the one with the higher epoch stays. Hazelcast creates
 * this policy by its name in {@code cluster.xml}.
 */
public final class HighestMergePolicy implements SplitBrainMergePolicy<Object, MapMergeTypes<Object, Object>, Object> {

    @Override
    public @Nullable Object merge(
            @Nullable MapMergeTypes<Object, Object> merging, @Nullable MapMergeTypes<Object, Object> existing) {
        if (merging == null) {
            return existing == null ? null : existing.getRawValue();
        }
        if (existing == null) {
            return merging.getRawValue();
        }
        return epoch(merging.getDeserializedValue()) > epoch(existing.getDeserializedValue())
                ? merging.getRawValue()
                : existing.getRawValue();
    }

    private static long epoch(@Nullable Object value) {
        return value instanceof Lease lease ? lease.epoch() : Long.MIN_VALUE;
    }

    @Override
    public void writeData(ObjectDataOutput out) {
        // It has no state.
    }

    @Override
    public void readData(ObjectDataInput in) {
        // It has no state.
    }
}
