package dev.bourse.platform.cluster.ownership;

import com.hazelcast.map.EntryProcessor;
import java.util.Map;
import java.util.Optional;

/** Applies {@link Lease#release} to a partition's entry. Returns whether the process still held the lease. */
public record GiveBackLease(String node, long epoch) implements EntryProcessor<String, Lease, Boolean> {
    private static final long serialVersionUID = 1L;

    @Override
    public Boolean process(Map.Entry<String, Lease> entry) {
        Optional<Lease> free = Lease.release(entry.getValue(), node, epoch);
        free.ifPresent(entry::setValue);
        return free.isPresent();
    }
}
