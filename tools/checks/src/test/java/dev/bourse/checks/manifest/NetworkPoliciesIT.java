package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connections between pods that the rendered NetworkPolicies allow. */
class NetworkPoliciesIT {
    /** Servers in another namespace, which has its own policies. */
    private static final String SERVERS = "(servers)";

    /** The ports of the groups, with purpose and protocol. */
    private static final List<Port> PORTS = List.of(
            new Port("commands and archives", "UDP", 9_700, "exchange"),
            new Port("repairs", "TCP", 9_706, "exchange"),
            new Port(
                    "answers and outputs",
                    "UDP",
                    40_000,
                    "exchange fix gateway marketdata history reporting data state web"),
            new Port("grid", "TCP", 5_701, "data state classification web marketdata history exchange gateway"),
            new Port("event bus", "TCP", 40_000, "data state classification web marketdata exchange fix gateway"),
            new Port("metrics and changes", "TCP", 9_080, "data web exchange gateway marketdata"),
            new Port("PostgreSQL", "TCP", 5_432, SERVERS),
            new Port("Redis", "TCP", 6_379, SERVERS),
            new Port("Sentinel", "TCP", 26_379, SERVERS),
            new Port("FIX", "TCP", 9_878, "fix"),
            new Port("http", "TCP", 8_080, "web"),
            new Port("http", "TCP", 8_090, "gateway"),
            new Port("http", "TCP", 8_091, "marketdata"),
            new Port("http", "TCP", 8_093, "reporting"),
            new Port("http", "TCP", 8_094, "history"));

    /** The allowed senders of each port. A port that is not listed is closed for all. */
    private static final String EXPECTED = """
        (servers) PostgreSQL: (anywhere) (monitoring) fix gateway reporting web
        (servers) Redis: (anywhere) (monitoring) classification data exchange fix gateway \
        history marketdata reporting state web
        (servers) Sentinel: (anywhere) (monitoring) classification data exchange fix gateway \
        history marketdata reporting state web
        data answers and outputs: exchange
        data event bus: classification data history marketdata state web
        data grid: classification data history marketdata state web
        data metrics and changes: (monitoring)
        exchange answers and outputs: data exchange fix gateway history marketdata reporting
        exchange commands and archives: data exchange fix gateway history marketdata reporting
        exchange metrics and changes: (monitoring)
        exchange repairs: exchange
        fix FIX: (anywhere) (monitoring)
        fix answers and outputs: exchange
        gateway answers and outputs: exchange
        gateway http: (anywhere) (monitoring) fix history marketdata reporting web
        gateway metrics and changes: (monitoring)
        history answers and outputs: exchange
        history grid: classification data history marketdata state web
        history http: (anywhere) (monitoring) web
        marketdata answers and outputs: exchange
        marketdata event bus: classification data history marketdata state web
        marketdata grid: classification data history marketdata state web
        marketdata http: (anywhere) (monitoring) web
        marketdata metrics and changes: (monitoring)
        reporting answers and outputs: exchange
        reporting http: (anywhere) (monitoring) web
        state event bus: classification data history marketdata state web
        state grid: classification data history marketdata state web
        web event bus: classification data history marketdata state web
        web grid: classification data history marketdata state web
        web http: (anywhere) (monitoring) gateway
        web metrics and changes: (monitoring)
        classification event bus: classification data history marketdata state web
        classification grid: classification data history marketdata state web
        """;

    private record Port(String name, String protocol, int port, String groups) {}

    @ParameterizedTest
    @ValueSource(strings = {"staging", "production"})
    void eachPortIsOpenOnlyForTheGroupsThatNeedIt(String overlay) {
        List<Map<String, Object>> documents = Manifests.render(overlay);
        assertThat(open(documents, Workloads.of(documents), PORTS))
                .containsExactlyInAnyOrderElementsOf(EXPECTED.lines().toList());
    }

    @Test
    void theSignalServiceAndItsBackupReachOnlyWhatTheyNeed() {
        List<Map<String, Object>> documents = Manifests.render("signals");
        List<Map<String, Object>> workloads = new ArrayList<>(Workloads.of(documents));
        workloads.add(YamlValues.map(Manifests.named(documents, "CronJob", "bourse-backup"), "spec", "jobTemplate"));
        List<Port> ports = List.of(
                new Port("grid", "TCP", 5_701, "state backup"),
                new Port("event bus", "TCP", 40_000, "admin"),
                new Port("clients", "TCP", 5_801, "state"),
                new Port("vendors", "TCP", 9_402, "data"),
                new Port("http", "TCP", 8_080, "web"),
                new Port("http", "TCP", 8_090, "admin"),
                new Port("http", "TCP", 8_094, "history"),
                new Port("metrics", "TCP", 9_080, "admin"),
                new Port("PostgreSQL", "TCP", 5_432, SERVERS),
                new Port("HTTPS", "TCP", 443, SERVERS));
        String members = "admin backup classification data history state web";

        assertThat(open(documents, workloads, ports))
                .containsExactly(
                        "state grid: " + members,
                        "backup grid: " + members,
                        "admin event bus: " + members,
                        "web http: (anywhere) (monitoring)",
                        "admin http: history web",
                        "history http: (anywhere) (monitoring) web",
                        "admin metrics: (monitoring)",
                        "(servers) PostgreSQL: (anywhere) (monitoring) admin backup web",
                        "(servers) HTTPS: (anywhere) (monitoring) " + members);
    }

    @ParameterizedTest
    @ValueSource(strings = {"signals", "production"})
    void onlyManagementCenterReachesTheClientPorts(String overlay, @TempDir Path folder) throws IOException {
        assertThat(Manifests.render(overlay).toString()).doesNotContain("MANAGEMENT_CENTER");
        List<Map<String, Object>> documents = Manifests.renderCustom(
                folder, "{resources: [K8S/overlays/" + overlay + "], components: [K8S/components/management-center]}");
        NetworkPolicies.Endpoint center = NetworkPolicies.Endpoint.inNamespace("management-center");

        assertThat(open(
                        documents,
                        Workloads.of(documents),
                        List.of(new Port("clients", "TCP", 5_801, "data state web"))))
                .isEmpty();
        assertThat(Workloads.of(documents)).allSatisfy(workload -> {
            Map<String, String> variables = new PodEnvironment(documents).withoutSecrets(workload);
            assertThat(variables.get("BOURSE_CLUSTER_MANAGEMENT_CENTER_HOST"))
                    .isEqualTo(variables.get("BOURSE_CLUSTER_HOST"));
            assertThat(new NetworkPolicies(documents)
                            .allows(center, NetworkPolicies.Endpoint.of(workload), "TCP", 5_801))
                    .isEqualTo(variables.containsKey("BOURSE_CLUSTER_HOST"));
        });
    }

    /** A line for each open port, with its allowed senders. */
    private static List<String> open(
            List<Map<String, Object>> documents, List<Map<String, Object>> workloads, List<Port> ports) {
        NetworkPolicies policies = new NetworkPolicies(documents);
        Map<String, NetworkPolicies.Endpoint> endpoints = new TreeMap<>();
        for (Map<String, Object> workload : workloads) {
            endpoints.put(
                    YamlValues.text(Workloads.podLabels(workload), "app.kubernetes.io/component"),
                    NetworkPolicies.Endpoint.of(workload));
        }
        Map<String, NetworkPolicies.Endpoint> senders = new TreeMap<>(endpoints);
        senders.put("(monitoring)", NetworkPolicies.Endpoint.inNamespace("monitoring"));
        senders.put("(anywhere)", NetworkPolicies.Endpoint.inNamespace("somewhere"));

        endpoints.put(SERVERS, NetworkPolicies.Endpoint.inNamespace("servers"));

        return ports.stream()
                .flatMap(port -> List.of(port.groups().split(" ")).stream().map(group -> {
                    NetworkPolicies.Endpoint receiver = endpoints.get(group);
                    assertThat(receiver).as(group).isNotNull();
                    return group + " " + port.name() + ": "
                            + senders.entrySet().stream()
                                    .filter(sender ->
                                            policies.allows(sender.getValue(), receiver, port.protocol(), port.port()))
                                    .map(Map.Entry::getKey)
                                    .collect(Collectors.joining(" "));
                }))
                .filter(line -> !line.endsWith(": "))
                .toList();
    }
}
