package dev.bourse.platform.cluster;

import com.hazelcast.config.NetworkConfig;
import com.hazelcast.config.TcpIpConfig;
import dev.bourse.platform.config.StartFailure;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the settings that a cluster needs to survive a network partition between its hosts. */
public final class MultiHostCheck {

    /** Hazelcast allows wildcards and ranges in an interface, and a port in a member address. */
    private static final Pattern LOOPBACK =
            Pattern.compile("(127(\\.[\\d*-]+){3}|localhost|\\[::1])(:\\d+)?|(::|(0:){7})1");

    private MultiHostCheck() {}

    /**
     * Rejects a member that other hosts can reach, unless it has a quorum. The check uses the member's address and not
     * the members that it finds, because a member that starts during a partition finds none. Blocks.
     *
     * @throws StartFailure if neither {@code cluster.size} nor {@code cluster.minimum} is set
     */
    public static void requireQuorum(ClusterOptions options) {
        requireQuorum(options, HazelcastConfiguration.load(options.hazelcast()).getNetworkConfig());
    }

    static void requireQuorum(ClusterOptions options, NetworkConfig network) {
        if (options.join() && !options.quorum().configured()) {
            externalAddress(network).ifPresent(address -> {
                throw new StartFailure("cluster.size is not set, but this cluster can span hosts (" + address
                        + "), so both sides of a network partition would keep writing. Set cluster.size to the number"
                        + " of members, or cluster.minimum to a majority of them. If all members run on one host, set"
                        + " cluster.minimum=1. See docs/operate/operations.md#network-partitions");
            });
        }
    }

    /** Follows the order in which Hazelcast chooses the address that it publishes. */
    private static Optional<String> externalAddress(NetworkConfig network) {
        TcpIpConfig tcp = network.getJoin().getTcpIpConfig();
        Collection<String> addresses;
        if (network.getPublicAddress() != null) {
            addresses = List.of(network.getPublicAddress());
        } else if (network.getInterfaces().isEnabled()) {
            addresses = network.getInterfaces().getInterfaces();
        } else {
            addresses = tcp.isEnabled() ? tcp.getMembers() : List.of();
        }
        return addresses.isEmpty()
                ? Optional.of("any interface")
                : addresses.stream()
                        .filter(LOOPBACK.asMatchPredicate().negate())
                        .findFirst();
    }
}
