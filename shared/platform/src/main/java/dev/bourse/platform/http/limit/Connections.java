package dev.bourse.platform.http.limit;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Counts open connections in total and per address, and rejects those above the limits. Not thread-safe. */
public final class Connections {
    private final int maxTotal;
    private final int maxPerAddress;
    private final Map<Address, Integer> byAddress = new HashMap<>();
    private final Predicate<Address> shared;
    private int open;

    /**
     * @param maxTotal open connections in total
     * @param maxPerAddress open connections of one address
     * @param shared matches addresses that many clients share, such as a proxy's. Only the total limits them
     */
    public Connections(int maxTotal, int maxPerAddress, Predicate<Address> shared) {
        this.maxTotal = maxTotal;
        this.maxPerAddress = maxPerAddress;
        this.shared = shared;
    }

    /** The result for a new connection. */
    public enum Verdict {
        OPENED,
        TOO_MANY,
        TOO_MANY_OF_ADDRESS
    }

    /** Counts a connection if the limits allow it. After {@code OPENED}, the caller calls {@link #close} once. */
    public Verdict open(Address address) {
        if (open >= maxTotal) {
            return Verdict.TOO_MANY;
        }
        if (!shared.test(address)) {
            int ofAddress = byAddress.getOrDefault(address.counted(), 0);
            if (ofAddress >= maxPerAddress) {
                return Verdict.TOO_MANY_OF_ADDRESS;
            }
            byAddress.put(address.counted(), ofAddress + 1);
        }
        open++;
        return Verdict.OPENED;
    }

    /** Releases a connection that was opened. */
    public void close(Address address) {
        open--;
        byAddress.computeIfPresent(address.counted(), (known, count) -> count == 1 ? null : count - 1);
    }

    /** The number of open connections. */
    public int open() {
        return open;
    }
}
