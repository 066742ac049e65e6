package dev.bourse.exchange.repair;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.client.NodePorts;
import java.nio.file.Path;

/**
 * A node as a member of its cluster.
 *
 * @param node its number, from 0
 * @param ports addresses of all nodes
 * @param directory its directory
 * @param secrets folder from which the keys were read
 * @param archive the setting that says where it archives its journal, or an empty text
 * @param minimumFreeBytes disk space that a copy from another node must leave free
 */
public record Member(
        int node, NodePorts ports, Path directory, Path secrets, Keyring keys, String archive, long minimumFreeBytes) {
    int members() {
        return ports.hosts().size();
    }
}
