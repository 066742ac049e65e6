package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs an overlay on this machine. The API server is real, and the members of the analysis ask it for each other with
 * their own rights. This class stands in for the controllers, the names and the Services. It does not enforce network
 * policies, which {@link NetworkPoliciesIT} evaluates.
 */
final class OverlayCluster implements AutoCloseable {
    private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";
    /** Their settings count them, or they share a database. Of any other workload, one pod is enough. */
    private static final List<String> WITH_ALL_PODS = List.of("exchange", "data", "state", "classification", "admin");

    private final List<Map<String, Object>> documents;
    private final String namespace;
    private final Kubelet kubelet;
    private final ApiServer api;
    private final PodNetwork network = new PodNetwork();
    private final List<Pod> pods = new ArrayList<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Map<Pod, Process> running = new LinkedHashMap<>();

    /** @param documents the manifests and the secrets */
    OverlayCluster(Path folder, Path image, List<Map<String, Object>> documents)
            throws IOException, GeneralSecurityException {
        this.documents = documents;
        namespace = Manifests.namespace(documents);
        kubelet = new Kubelet(folder, image, documents);
        api = new ApiServer(folder.resolve("api"));
    }

    /** Creates the objects, and gives pods and Services their addresses. The programs of the logs are not at hand. */
    void apply() throws IOException {
        api.kubectl("create", "namespace", namespace);
        api.send(documents, "create", "--namespace=" + namespace);
        for (Map<String, Object> workload : Workloads.of(documents)) {
            String group = YamlValues.text(Workloads.podLabels(workload), "app.kubernetes.io/component");
            int count = WITH_ALL_PODS.contains(group)
                    ? Workloads.replicas(documents).getOrDefault(group, 0)
                    : 1;
            for (int index = 0; index < count && !group.equals("logs"); index++) {
                List<String> claims = YamlValues.maps(workload, "spec", "volumeClaimTemplates")
                        .map(claim -> YamlValues.text(claim, "metadata", "name"))
                        .toList();
                Pod pod = new Pod(
                        YamlValues.text(workload, "metadata", "name") + "-" + index,
                        index,
                        network.addPod(),
                        YamlValues.map(workload, "spec", "template"),
                        claims);
                pods.add(pod);
                addresses.put(pod.name(), pod.address());
                addresses.put(pod.name() + "." + YamlValues.text(workload, "spec", "serviceName"), pod.address());
            }
        }
        addresses.put("kubernetes.default.svc", network.addService());
        network.forward(address("kubernetes.default.svc"), 443, "127.0.0.1", api.port());
        Manifests.ofKind(documents, "Service").forEach(this::serve);
        tellTheApiServer();
    }

    /** The address of a Service or a pod. */
    String address(String name) {
        assertThat(addresses).containsKey(name);
        return addresses.getOrDefault(name, "");
    }

    /** Starts one pod after the other, which spares a small machine, and returns when all are ready. */
    void startPods() throws IOException {
        start(pods);
    }

    /** Loses all pods and all volumes but the named claims, and starts the servers again. */
    void loseAllBut(String... claims) throws IOException {
        killPods();
        kubelet.loseVolumesBut(List.of(claims));
        for (Pod pod : pods) {
            Files.move(kubelet.logOf(pod), kubelet.logOf(pod).resolveSibling(pod.name() + ".lost.log"));
        }
        start(pods.stream().filter(OverlayCluster::isServer).toList());
    }

    private void start(List<Pod> wanted) throws IOException {
        List<Pod> serversFirst = wanted.stream()
                .filter(pod -> !running.containsKey(pod))
                .sorted(Comparator.comparing(pod -> !isServer(pod)))
                .toList();
        for (Pod pod : serversFirst) {
            YamlValues.maps(pod.spec(), "initContainers").forEach(container -> complete(pod, container));
            running.put(pod, start(pod, pod.container()));
            // Admin and web start before any member with data, and respond only when there is one.
            if (!pod.name().matches("bourse-(admin|web)-.*")) {
                awaitProbe(pod, isServer(pod) ? "readinessProbe" : "startupProbe");
            } else {
                await().pollInterval(Polling.SLOW).untilAsserted(() -> {
                    requireAlive();
                    assertThat(log(pod)).contains("waiting for a cluster member");
                });
            }
        }
        serversFirst.forEach(pod -> awaitProbe(pod, "readinessProbe"));
    }

    /** Runs the containers of a job one after the other, and returns what they have printed. */
    String run(String name, Map<String, Object> job) {
        Pod pod = new Pod(name, 0, network.addPod(), YamlValues.map(job, "spec", "template"), List.of());
        pod.containers().forEach(container -> complete(pod, container));
        return log(pod);
    }

    /** Runs a script with a pod's variables, volumes and address, as {@code kubectl exec} does. */
    void exec(String name, String script) {
        Pod pod = pods.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Map<String, Object> container = pod.container();
        container.putAll(Map.of("command", List.of("/bin/sh", "-ec", script), "args", List.of()));
        complete(pod, container);
    }

    private void complete(Pod pod, Map<String, Object> container) {
        try {
            Process process = start(pod, container);
            try {
                await().atMost(Duration.ofMinutes(10)).until(() -> !process.isAlive());
                assertThat(process.exitValue()).as(() -> log(pod)).isZero();
            } finally {
                kill(process);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void killPods() {
        running.values().forEach(OverlayCluster::kill);
        running.clear();
    }

    @Override
    public void close() {
        killPods();
        api.close();
        network.close();
    }

    private Process start(Pod pod, Map<String, Object> container) throws IOException {
        Map<String, String> files = new HashMap<>();
        files.put(
                "/etc/hosts",
                addresses.entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
                        .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
        files.put("/etc/resolv.conf", "nameserver 127.0.0.1\n");
        if (!pod.spec().containsKey("automountServiceAccountToken")) {
            String account = YamlValues.text(pod.spec(), "serviceAccountName");
            files.put(ACCOUNT + "namespace", namespace);
            files.put(ACCOUNT + "ca.crt", api.authority());
            files.put(
                    ACCOUNT + "token",
                    api.kubectl("create", "token", account, "--namespace=" + namespace)
                            .text());
        }
        return kubelet.start(pod, container, files);
    }

    private void serve(Map<String, Object> service) {
        if (YamlValues.text(service, "spec", "clusterIP").equals("None")) {
            pods.stream()
                    .filter(pod -> pod.isSelectedBy(service))
                    .findFirst()
                    .ifPresent(pod -> addresses.put(YamlValues.text(service, "metadata", "name"), pod.address()));
            return;
        }
        pods.stream().filter(pod -> pod.isSelectedBy(service)).findFirst().ifPresent(pod -> {
            String address = network.addService();
            addresses.put(YamlValues.text(service, "metadata", "name"), address);
            YamlValues.maps(service, "spec", "ports")
                    .forEach(port -> network.forward(
                            address,
                            (Integer) port.getOrDefault("port", 0),
                            pod.address(),
                            pod.port(YamlValues.text(port, "targetPort"))));
        });
    }

    /**
     * Creates what Hazelcast asks for: the members' pods, their machines in three zones, and their Service's endpoints.
     */
    private void tellTheApiServer() throws IOException {
        Map<String, Object> service = Manifests.named(documents, "Service", "bourse-cluster");
        List<Pod> members =
                pods.stream().filter(pod -> pod.isSelectedBy(service)).toList();
        Stream<String> machines = Stream.of(0, 1, 2).map(zone -> """
            {apiVersion: v1, kind: Node, metadata: {name: machine-%d, labels: {topology.kubernetes.io/zone: zone-%<d}}}
            """.formatted(zone));
        Stream<String> placed = members.stream().map(pod -> """
            {apiVersion: v1, kind: Pod, metadata: {name: %s},
             spec: {nodeName: machine-%d, serviceAccountName: bourse, containers: [{name: bourse, image: bourse}]}}
            """.formatted(pod.name(), pod.index() % 3));
        String endpoints = """
            {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
             metadata: {name: bourse-cluster, labels: {kubernetes.io/service-name: bourse-cluster}},
             ports: [{name: cluster, port: 5701}], endpoints: [%s]}
            """.formatted(members.stream()
                .map(pod -> "{addresses: [" + pod.address() + "], conditions: {ready: true}}")
                .collect(Collectors.joining(", ")));
        String all = Stream.concat(Stream.concat(machines, placed), Stream.of(endpoints))
                .collect(Collectors.joining("---\n"));
        api.send(Manifests.documents(all), "create", "--namespace=" + namespace);
    }

    private void awaitProbe(Pod pod, String probe) {
        Map<String, Object> container = pod.container();
        Map<String, Object> http = YamlValues.map(container, probe, "httpGet");
        // A server's first port is open when it is ready.
        String port = http.isEmpty()
                ? YamlValues.text(
                        YamlValues.maps(container, "ports").findFirst().orElseThrow(), "name")
                : YamlValues.text(http, "port");
        String url = "http://" + pod.address() + ":" + pod.port(port) + YamlValues.text(http, "path");
        await().pollInterval(Polling.SLOW).untilAsserted(() -> {
            requireAlive();
            Program.Result answer = http.isEmpty()
                    ? Program.run("bash", "-c", ": < /dev/tcp/" + pod.address() + "/" + pod.port(port))
                    : Program.run("curl", "-sS", "--noproxy", "*", "--fail-with-body", "-m", "5", url);
            assertThat(answer.code())
                    .as("%s answers %s", pod.name(), answer.text())
                    .isZero();
        });
    }

    private void requireAlive() {
        running.forEach((each, process) -> {
            if (!process.isAlive()) {
                throw new IllegalStateException(each.name() + " has ended: " + log(each));
            }
        });
    }

    private static boolean isServer(Pod pod) {
        return pod.labels().containsValue("bourse-servers");
    }

    private String log(Pod pod) {
        try {
            return Files.readString(kubelet.logOf(pod));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static void kill(Process process) {
        Processes.killTree(process);
        process.onExit().join();
    }
}
