package dev.bourse.exchange.client;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ports of a cluster's nodes. Node {@code n} uses ten ports from {@code base + 10 n}.
 *
 * @param hosts the address of each node, by its number
 * @param base the first port of node 0
 */
public record NodePorts(List<String> hosts, int base) {
    /** Default of the first port of node 0. */
    public static final int DEFAULT_BASE = 9700;

    /** Number of ports of each node. */
    public static final int OF_A_NODE = 10;

    private static final int INGRESS = 0;
    private static final int CONSENSUS = 1;
    private static final int LOG = 2;
    private static final int CATCHUP = 3;
    private static final int ARCHIVE = 4;
    private static final int LOG_CONTROL = 5;
    private static final int REPAIR = 6;

    /** Copies the hosts. */
    public NodePorts {
        hosts = List.copyOf(hosts);
    }

    /** Returns the addresses for clients: {@code 0=host:port,1=host:port}. */
    public String ingressEndpoints() {
        return IntStream.range(0, hosts.size())
                .mapToObj(node -> node + "=" + endpoint(node, INGRESS))
                .collect(Collectors.joining(","));
    }

    /** Returns whether all nodes have loopback addresses, so that they are on this machine. */
    public boolean areLocal() {
        return hosts.stream().allMatch(host -> host.startsWith("127.") || host.equals("localhost"));
    }

    /** Returns the port at which a node accepts commands. */
    public int ingressPort(int node) {
        return base + node * OF_A_NODE + INGRESS;
    }

    /** Returns the port at which a node's archive accepts requests. */
    public int archivePort(int node) {
        return base + node * OF_A_NODE + ARCHIVE;
    }

    /** Returns the one TCP port of a node, at which the other nodes fetch what they lack. */
    public int repairPort(int node) {
        return base + node * OF_A_NODE + REPAIR;
    }

    /** Returns all addresses in the format of Aeron Cluster's members. */
    public String members() {
        return IntStream.range(0, hosts.size())
                .mapToObj(node -> String.join(
                        ",",
                        String.valueOf(node),
                        endpoint(node, INGRESS),
                        endpoint(node, CONSENSUS),
                        endpoint(node, LOG),
                        endpoint(node, CATCHUP),
                        endpoint(node, ARCHIVE)))
                .collect(Collectors.joining("|"));
    }

    /** Returns the address at which a node's archive accepts requests, as {@code host:port}. */
    public String archive(int node) {
        return endpoint(node, ARCHIVE);
    }

    /** Returns the address from which other nodes replicate this node's log, as {@code host:port}. */
    public String logControl(int node) {
        return endpoint(node, LOG_CONTROL);
    }

    private String endpoint(int node, int which) {
        return hosts.get(node) + ":" + (base + node * OF_A_NODE + which);
    }
}
