package dev.bourse.platform.cluster.ownership;

import com.hazelcast.map.EntryProcessor;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies {@link Lease#acquire} to a partition's entry and returns the lease in it afterwards. */
public record AcquireLease(String node, Set<String> dead, long nowMillis)
        implements EntryProcessor<String, Lease, Lease> {
    private static final long serialVersionUID = 1L;

    @Override
    public Lease process(Map.Entry<String, Lease> entry) {
        Optional<Lease> acquired = Lease.acquire(entry.getValue(), node, dead, nowMillis);
        acquired.ifPresent(entry::setValue);
        return acquired.orElseGet(entry::getValue);
    }
}
