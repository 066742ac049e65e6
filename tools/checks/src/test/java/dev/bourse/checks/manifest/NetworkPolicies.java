package dev.bourse.checks.manifest;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Evaluates the NetworkPolicies of one namespace as Kubernetes does. A connection is allowed if the sender's policies
 * allow egress and the receiver's policies allow ingress. If no policy selects a pod for a direction, everything is
 * allowed in that direction.
 */
final class NetworkPolicies {
    private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

    private final List<Map<String, Object>> policies;

    NetworkPolicies(List<Map<String, Object>> documents) {
        policies = documents.stream()
                .filter(document -> YamlValues.text(document, "kind").equals("NetworkPolicy"))
                .toList();
    }

    /**
     * One end of a connection.
     *
     * @param namespace empty for the namespace of the policies
     * @param labels the labels of the pod
     * @param ports the numbers of its ports by name
     */
    record Endpoint(String namespace, Map<String, Object> labels, Map<String, Integer> ports) {
        /** A pod of a workload in the namespace of the policies. */
        static Endpoint of(Map<String, Object> workload) {
            Map<String, Integer> ports = new HashMap<>();
            Workloads.containers(workload).stream()
                    .flatMap(container -> YamlValues.maps(container, "ports"))
                    .forEach(port -> ports.put(
                            YamlValues.text(port, "name"), Integer.parseInt(YamlValues.text(port, "containerPort"))));
            return new Endpoint("", Workloads.podLabels(workload), ports);
        }

        /** Any pod in another namespace. */
        static Endpoint inNamespace(String namespace) {
            return new Endpoint(namespace, Map.of(), Map.of());
        }

        private boolean isHere() {
            return namespace.isEmpty();
        }
    }

    boolean allows(Endpoint from, Endpoint to, String protocol, int port) {
        return passes("egress", from, to, to, protocol, port) && passes("ingress", to, from, to, protocol, port);
    }

    private boolean passes(
            String direction, Endpoint subject, Endpoint peer, Endpoint receiver, String protocol, int port) {
        List<Map<String, Object>> applied = policies.stream()
                .filter(policy -> applies(policy, direction, subject))
                .toList();
        return applied.isEmpty()
                || applied.stream()
                        .flatMap(policy -> YamlValues.maps(policy, "spec", direction))
                        .anyMatch(rule -> hasPeer(rule, direction.equals("egress") ? "to" : "from", peer)
                                && hasPort(rule, receiver, protocol, port));
    }

    private static boolean applies(Map<String, Object> policy, String direction, Endpoint subject) {
        return subject.isHere()
                && YamlValues.list(policy, "spec", "policyTypes")
                        .anyMatch(type -> direction.equalsIgnoreCase("" + type))
                && selects(YamlValues.map(policy, "spec", "podSelector"), subject.labels());
    }

    private static boolean hasPeer(Map<String, Object> rule, String list, Endpoint peer) {
        return !rule.containsKey(list)
                || YamlValues.maps(rule, list).anyMatch(allowed -> {
                    if (allowed.containsKey("ipBlock")) {
                        throw new IllegalArgumentException("address blocks are not evaluated: " + allowed);
                    }
                    boolean namespace = allowed.containsKey("namespaceSelector")
                            ? selects(
                                    YamlValues.map(allowed, "namespaceSelector"),
                                    Map.of(NAMESPACE_NAME, peer.namespace()))
                            : peer.isHere();
                    return namespace
                            && (!allowed.containsKey("podSelector")
                                    || selects(YamlValues.map(allowed, "podSelector"), peer.labels()));
                });
    }

    private static boolean hasPort(Map<String, Object> rule, Endpoint receiver, String protocol, int port) {
        return !rule.containsKey("ports")
                || YamlValues.maps(rule, "ports").anyMatch(allowed -> {
                    String first = YamlValues.text(allowed, "port");
                    int low = first.matches("\\d+")
                            ? Integer.parseInt(first)
                            : receiver.ports().getOrDefault(first, -1);
                    String last = YamlValues.text(allowed, "endPort");
                    int high = last.isEmpty() ? low : Integer.parseInt(last);
                    return YamlValues.text(allowed, "protocol").equals(protocol) && low <= port && port <= high;
                });
    }

    private static boolean selects(Map<String, Object> selector, Map<String, Object> labels) {
        Stream<Boolean> expressions = YamlValues.maps(selector, "matchExpressions")
                .map(expression -> {
                    if (!YamlValues.text(expression, "operator").equals("In")) {
                        throw new IllegalArgumentException("only In is evaluated: " + expression);
                    }
                    return YamlValues.list(expression, "values")
                            .anyMatch(value -> value.equals(labels.get(YamlValues.text(expression, "key"))));
                });
        return labels.entrySet()
                        .containsAll(YamlValues.map(selector, "matchLabels").entrySet())
                && expressions.allMatch(met -> met);
    }
}
