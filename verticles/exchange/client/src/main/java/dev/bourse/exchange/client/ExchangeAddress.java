package dev.bourse.exchange.client;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.output.OutputSource;
import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The addresses and the secret with which a process connects to the exchange.
 *
 * @param ports {@code exchange.members}, {@code exchange.hosts}, {@code exchange.port}: the same values as on the nodes
 * @param secrets {@code exchange.secrets}: the folder with the process's secret, a copy of the nodes' secret
 * @param clientHost {@code exchange.client-host}: the process's own address, to which the nodes send answers and
 *     outputs
 */
public record ExchangeAddress(NodePorts ports, Path secrets, String clientHost) {
    private static final int MAX_NODES = 9;

    /** Reads the address from the settings. Invalid values are reported as faults of the settings. */
    public static ExchangeAddress from(Settings settings) {
        NodePorts ports = ports(settings);
        Path node = Path.of("data", "exchange", "node-0");
        return new ExchangeAddress(
                ports, secrets(settings, node, ports), settings.text("exchange.client-host", "127.0.0.1"));
    }

    /** Returns the options for sending commands. */
    ClientOptions client(Duration answerTimeout, Keyring keys) {
        return ClientOptions.remote(ports.ingressEndpoints(), clientHost, keys).withAnswerTimeout(answerTimeout);
    }

    /** Returns the nodes from which outputs can be read, in the order in which to try them. */
    List<OutputSource> outputs(Keyring keys) {
        List<OutputSource> sources = new ArrayList<>();
        for (int node = 0; node < ports.hosts().size(); node++) {
            sources.add(OutputSource.of(ports.hosts().get(node), ports.archivePort(node), clientHost, keys));
        }
        return sources;
    }

    /** Returns the folder of the secrets. If it is not set, it is the default folder for a node's directory. */
    public static Path secrets(Settings settings, Path directory, NodePorts ports) {
        return settings.text("exchange.secrets")
                .map(Path::of)
                .orElseGet(() -> Keyring.folderOf(directory, ports.hosts().size()));
    }

    /** Reads the addresses of all nodes. Nodes and clients use the same settings. */
    public static NodePorts ports(Settings settings) {
        int members = settings.integer("exchange.members", 1, 1, MAX_NODES);
        List<String> hosts = settings.list("exchange.hosts", Collections.nCopies(members, "127.0.0.1"));
        if (hosts.size() != members) {
            settings.fault(
                    "exchange.hosts",
                    "must have one host for each of the " + members + " exchange.members, but has " + hosts.size());
        }
        return new NodePorts(hosts, settings.integer("exchange.port", NodePorts.DEFAULT_BASE, 1_024, 65_000));
    }
}
