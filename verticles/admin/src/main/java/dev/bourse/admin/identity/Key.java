package dev.bourse.admin.identity;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.platform.access.Scope;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import java.util.List;
import java.util.Set;

/**
 * An API key. Its secret is derived from its id.
 *
 * @param id identifies the key in each request
 * @param label the user's name for the key
 * @param createdMillis time of creation
 * @param scopes what the key may be used for
 * @param networks where the key may be used from, empty for everywhere
 * @param expiresMillis time at which the key expires, 0 for never
 * @param limits what the key may trade
 */
public record Key(
        String id,
        String label,
        long createdMillis,
        Set<Scope> scopes,
        List<Network> networks,
        long expiresMillis,
        KeyLimits limits) {
    public Key {
        scopes = Set.copyOf(scopes);
        networks = List.copyOf(networks);
    }

    /** A key without limits of its own. */
    public Key(
            String id,
            String label,
            long createdMillis,
            Set<Scope> scopes,
            List<Network> networks,
            long expiresMillis) {
        this(id, label, createdMillis, scopes, networks, expiresMillis, KeyLimits.NONE);
    }

    /** Returns true if the key has not expired. */
    public boolean isCurrent(long nowMillis) {
        return expiresMillis == 0 || nowMillis < expiresMillis;
    }

    /** Returns true if the key may be used from the address. */
    public boolean admits(Address address) {
        return networks.isEmpty() || networks.stream().anyMatch(network -> network.contains(address));
    }
}
