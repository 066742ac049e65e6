package dev.bourse.chaos;

import dev.bourse.platform.process.Program;
import java.util.List;
import java.util.Map;

/**
 * Two network namespaces with a cable between them that can be disconnected. The first process of each group runs in
 * one of them, the second process in the other. The observer runs beside the bridge, so that the first half is the
 * larger one. Needs root.
 */
final class TwoMachines implements TestEnvironment {
    private static final String BRIDGE = "bourse-br0";
    private static final String HERE = "10.213.77.254";
    private static final List<String> NAMES = List.of("bourse-a", "bourse-b");

    TwoMachines() {
        close();
        Program.runOrThrow("ip", "link", "add", BRIDGE, "type", "bridge");
        Program.runOrThrow("ip", "addr", "add", HERE + "/24", "dev", BRIDGE);
        Program.runOrThrow("ip", "link", "set", BRIDGE, "up");
        for (int half = 1; half <= 2; half++) {
            String name = NAMES.get(half - 1);
            Program.runOrThrow("ip", "netns", "add", name);
            Program.runOrThrow("ip", "link", "add", cable(half), "type", "veth", "peer", "name", "eth0", "netns", name);
            Program.runOrThrow("ip", "link", "set", cable(half), "master", BRIDGE);
            Program.runOrThrow("ip", "link", "set", cable(half), "up");
            in(name, "ip", "addr", "add", host(half) + "/24", "dev", "eth0");
            in(name, "ip", "link", "set", "eth0", "up");
            in(name, "ip", "link", "set", "lo", "up");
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

    /** Disconnects the smaller half from the larger one. */
    void disconnect() {
        Program.runOrThrow("ip", "link", "set", cable(2), "down");
    }

    void reconnect() {
        Program.runOrThrow("ip", "link", "set", cable(2), "up");
    }

    private static void in(String namespace, String... command) {
        String[] all = new String[command.length + 4];
        System.arraycopy(new String[] {"ip", "netns", "exec", namespace}, 0, all, 0, 4);
        System.arraycopy(command, 0, all, 4, command.length);
        Program.runOrThrow(all);
    }

    private static String cable(int half) {
        return "bourse-v" + half;
    }

    private static String host(int half) {
        return "10.213.77." + half;
    }

    @Override
    public List<String> hosts() {
        return List.of(HERE, host(1), host(2));
    }

    /** Otherwise the smaller half could contain both copies of some data, and its disconnection would lose them. */
    @Override
    public Map<String, String> clusterSettings(String name) {
        return Map.of("cluster.backup-apart", "host");
    }

    @Override
    public ProcessLocation observer() {
        return new ProcessLocation(HERE, List.of());
    }

    @Override
    public ProcessLocation locationOf(String name) {
        int half = name.endsWith("-2") ? 2 : 1;
        return new ProcessLocation(host(half), List.of("ip", "netns", "exec", NAMES.get(half - 1)));
    }

    @Override
    public void close() {
        Program.run("ip", "link", "del", cable(1));
        Program.run("ip", "link", "del", cable(2));
        NAMES.forEach(name -> Program.run("ip", "netns", "del", name));
        Program.run("ip", "link", "del", BRIDGE);
    }
}
