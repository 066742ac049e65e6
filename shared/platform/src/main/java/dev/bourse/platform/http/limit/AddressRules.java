package dev.bourse.platform.http.limit;

import java.util.List;

/**
 * Addresses that may connect.
 *
 * @param allowed if not empty, only these networks may connect
 * @param blocked these networks may not connect, even if they are allowed
 */
public record AddressRules(List<Network> allowed, List<Network> blocked) {
    public AddressRules {
        allowed = List.copyOf(allowed);
        blocked = List.copyOf(blocked);
    }

    /** Returns true if the address may connect. */
    public boolean admit(Address address) {
        return blocked.stream().noneMatch(network -> network.contains(address))
                && (allowed.isEmpty() || allowed.stream().anyMatch(network -> network.contains(address)));
    }
}
