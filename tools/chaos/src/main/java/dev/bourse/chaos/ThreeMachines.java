package dev.bourse.chaos;

import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * A network namespace for each of three exchange nodes or zones. Each node has its own cable to a bridge, which can be
 * disconnected. Clients and readers run beside the bridge. Needs root.
 */
final class ThreeMachines implements TestEnvironment {
    private static final String BRIDGE = "bourse-br1";
    private static final String NETWORK = "10.213.78.";
    private static final String HERE = NETWORK + "254";
    private static final int MACHINES = 3;

    /** Names and addresses are fixed, so a second run would take over the network of the first. */
    private final FolderLock lock;

    ThreeMachines() {
        try {
            lock = FolderLock.acquire(Files.createDirectories(Path.of("/run/bourse-chaos")));
        } catch (FolderLock.InUse taken) {
            throw new Verdict.Abort(Verdict.Kind.NONE, "another run is using the network namespaces");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        removeNetwork();
        Program.runOrThrow("ip", "link", "add", BRIDGE, "type", "bridge");
        Program.runOrThrow("ip", "addr", "add", HERE + "/24", "dev", BRIDGE);
        Program.runOrThrow("ip", "link", "set", BRIDGE, "up");
        for (int node = 0; node < MACHINES; node++) {
            String name = name(node);
            Program.runOrThrow("ip", "netns", "add", name);
            Program.runOrThrow("ip", "link", "add", cable(node), "type", "veth", "peer", "name", "eth0", "netns", name);
            Program.runOrThrow("ip", "link", "set", cable(node), "master", BRIDGE);
            Program.runOrThrow("ip", "link", "set", cable(node), "up");
            Program.runOrThrow("ip", "-n", name, "addr", "add", host(node) + "/24", "dev", "eth0");
            Program.runOrThrow("ip", "-n", name, "link", "set", "eth0", "up");
            Program.runOrThrow("ip", "-n", name, "link", "set", "lo", "up");
        }
    }

    /** Whether network namespaces can be created on this machine. */
    static boolean possible() {
        boolean possible = Program.run("ip", "netns", "add", "bourse-try").code() == 0
                && Program.run("ip", "link", "add", "bourse-try0", "type", "veth", "peer", "name", "bourse-try1")
                                .code()
                        == 0;
        Program.run("ip", "link", "del", "bourse-try0");
        Program.run("ip", "netns", "del", "bourse-try");
        return possible;
    }

    /** Disconnects a node from the network. */
    void disconnect(int node) {
        Program.runOrThrow("ip", "link", "set", cable(node), "down");
    }

    void reconnect(int node) {
        Program.runOrThrow("ip", "link", "set", cable(node), "up");
    }

    /**
     * Drops everything that a node sends to clients and readers, by means of a wrong hardware address. Other traffic
     * still arrives.
     */
    void loseAnswers(int node) {
        drop(node, HERE);
    }

    /** Cuts these nodes off from all other nodes, and reconnects the rest. Clients still reach every node. */
    void partition(Set<Integer> isolated) {
        for (int from = 0; from < MACHINES; from++) {
            for (int to = 0; to < MACHINES; to++) {
                if (from != to && (isolated.contains(from) || isolated.contains(to))) {
                    drop(from, host(to));
                } else {
                    Program.run("ip", "-n", name(from), "neigh", "del", host(to), "dev", "eth0");
                }
            }
        }
    }

    private static void drop(int node, String destination) {
        Program.runOrThrow(
                "ip", "-n", name(node), "neigh", "replace", destination, "lladdr", "02:00:00:00:00:01", "dev", "eth0");
    }

    void deliverAnswers(int node) {
        Program.runOrThrow("ip", "-n", name(node), "neigh", "del", HERE, "dev", "eth0");
    }

    @Override
    public List<String> hosts() {
        return IntStream.range(0, MACHINES).mapToObj(ThreeMachines::host).toList();
    }

    @Override
    public ProcessLocation observer() {
        return new ProcessLocation(HERE, List.of());
    }

    @Override
    public ProcessLocation locationOf(String name) {
        return location(Integer.parseInt(name.substring(name.lastIndexOf('-') + 1)));
    }

    ProcessLocation location(int node) {
        return new ProcessLocation(host(node), List.of("ip", "netns", "exec", name(node)));
    }

    @Override
    public void close() {
        removeNetwork();
        CloseHelper.close(lock);
    }

    private static void removeNetwork() {
        for (int node = 0; node < MACHINES; node++) {
            Program.run("ip", "link", "del", cable(node));
            Program.run("ip", "netns", "del", name(node));
        }
        Program.run("ip", "link", "del", BRIDGE);
    }

    private static String name(int node) {
        return "bourse-n" + node;
    }

    private static String cable(int node) {
        return "bourse-w" + node;
    }

    private static String host(int node) {
        return NETWORK + (node + 1);
    }
}
