package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every manifest is valid in Kubernetes, and everything that it refers to exists. */
class ManifestIT {
    private static final List<String> GROUPS = List.of("data", "state", "classification", "web", "exchange", "gateway");
    private static final String COMPONENT = "app.kubernetes.io/component";
    /** Kinds of the Prometheus operator, which have no model here. {@link OperatorFields} checks their fields. */
    private static final Set<String> OPERATOR = Set.of("ServiceMonitor", "PrometheusRule");

    @Test
    void everyFieldOfTheBaseIsKnown() throws IOException {
        assertThat(Manifests.base()).isNotEmpty().allSatisfy(ManifestIT::hasKnownFieldsOnly);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "development",
                "development-feeds",
                "staging",
                "production",
                "complete",
                "restore",
                "signals",
                "signals-restore"
            })
    void everyFieldOfARenderedOverlayIsKnown(String overlay) {
        assertThat(rendered(overlay)).hasSizeGreaterThan(15).allSatisfy(ManifestIT::hasKnownFieldsOnly);
    }

    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production", "complete", "signals"})
    void everyReferenceOfARenderedOverlayIsValid(String overlay) {
        assertThat(ManifestReferences.faults(rendered(overlay))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production"})
    void everyGroupHasASecurityContextProbesResourcesAndADisruptionBudget(String overlay) {
        assertThat(Workloads.faults(rendered(overlay), GROUPS)).isEmpty();
    }

    @Test
    void theSignalServiceHasSixGroupsAndNothingOfTheExchange() {
        List<Map<String, Object>> documents = rendered("signals");
        assertThat(Workloads.replicas(documents))
                .isEqualTo(Map.of("data", 3, "state", 3, "classification", 3, "web", 3, "history", 1, "admin", 2));
        assertThat(Workloads.faults(documents, List.of("data", "state", "classification", "web", "admin")))
                .isEmpty();
        assertThat(documents.toString()).doesNotContain("bourse-exchange", "bourse-trading", "BOURSE_EXCHANGE");
        assertThat(Workloads.replicas(rendered("signals-restore")).values()).containsOnly(0);
    }

    @Test
    void theOptionalComponentsAreValid(@TempDir Path folder) throws IOException {
        List<Map<String, Object>> documents = Manifests.renderCustom(folder, """
            resources: [K8S/overlays/signals]
            components: [K8S/components/python, K8S/components/management-center]
            """);
        assertThat(documents).allSatisfy(ManifestIT::hasKnownFieldsOnly);
        assertThat(ManifestReferences.faults(documents)).isEmpty();
        assertThat(Workloads.faults(documents, List.of())).isEmpty();
    }

    @Test
    void productionAndStagingReplicateMostGroupsAndProductionSpreadsThemOverZones() {
        assertThat(Workloads.replicas(rendered("staging"))).isEqualTo(ofTheAnalysis(2));
        assertThat(Workloads.replicas(rendered("production"))).isEqualTo(ofTheAnalysis(3));
        assertThat(Workloads.of(rendered("production")))
                .allSatisfy(workload -> assertThat(YamlValues.maps(Workloads.pod(workload), "topologySpreadConstraints")
                                .filter(spread -> spread.get("topologyKey").equals("topology.kubernetes.io/zone"))
                                .map(spread -> spread.get("whenUnsatisfiable")))
                        .containsExactly("DoNotSchedule"));
    }

    /**
     * A minority of the members must stop after a network partition. One pod of each group may be missing, as in an
     * update or a drain.
     */
    @ParameterizedTest
    @ValueSource(strings = {"staging", "production", "signals"})
    void aMinorityOfMembersStopsAndOnePodOfEachGroupCanBeReplaced(String overlay) {
        List<Map<String, Object>> documents = rendered(overlay);
        Map<String, Integer> replicas = dataMembers(documents);
        int members = replicas.values().stream().mapToInt(Integer::intValue).sum();
        assertThat(Integer.parseInt(setting(documents, "BOURSE_CLUSTER_MINIMUM")))
                .isBetween((members + 1) / 2, members - replicas.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production", "complete", "signals"})
    void theQuorumAndTheColdStartCountEveryMemberWithData(String overlay) {
        List<Map<String, Object>> documents = rendered(overlay);
        int members = dataMembers(documents).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        assertThat(List.of(setting(documents, "BOURSE_CLUSTER_SIZE"), setting(documents, "BOURSE_LOG_FOLDERS")))
                .containsOnly(String.valueOf(members));
    }

    /** Assumes the worst placement that the scheduler allows, and that the oldest member is lost. */
    @ParameterizedTest
    @ValueSource(strings = {"production", "signals"})
    void anOverlaySurvivesTheLossOfAnyZone(String overlay) {
        List<Map<String, Object>> documents = rendered(overlay);
        Map<String, Integer> survivors = Workloads.replicas(documents);
        for (Map<String, Object> workload : Workloads.of(documents)) {
            survivors.computeIfPresent(group(workload), (group, pods) -> pods - mostInOneZone(workload, pods));
        }
        // The analysis does not depend on the single history pod.
        survivors.remove("history");

        assertThat(survivors)
                .allSatisfy((group, pods) -> assertThat(pods).as(group).isPositive());
        if (overlay.equals("production")) {
            assertThat(survivors.get("exchange"))
                    .isGreaterThan(Integer.parseInt(setting(documents, "BOURSE_EXCHANGE_MEMBERS")) / 2);
        }
        survivors.keySet().retainAll(dataMembers(documents).keySet());
        assertThat(survivors.values().stream().mapToInt(Integer::intValue).sum())
                .isGreaterThan(Integer.parseInt(setting(documents, "BOURSE_CLUSTER_SIZE")) / 2)
                .isGreaterThanOrEqualTo(Integer.parseInt(setting(documents, "BOURSE_CLUSTER_MINIMUM")));
    }

    @Test
    void webCanScaleUpWhileAZoneIsDown() {
        assertThat(zoneSpread(Manifests.named(rendered("production"), "Deployment", "bourse-web")))
                .containsEntry("nodeTaintsPolicy", "Honor")
                .containsEntry("minDomains", 2);
    }

    private static int mostInOneZone(Map<String, Object> workload, int pods) {
        Map<String, Object> spread = zoneSpread(workload);
        assertThat(spread).containsEntry("whenUnsatisfiable", "DoNotSchedule").containsEntry("maxSkew", 1);
        assertThat(YamlValues.text(spread, "labelSelector", "matchLabels", COMPONENT))
                .isEqualTo(group(workload));
        return Math.ceilDiv(pods, (int) spread.getOrDefault("minDomains", 1));
    }

    private static Map<String, Object> zoneSpread(Map<String, Object> workload) {
        return YamlValues.maps(Workloads.pod(workload), "topologySpreadConstraints")
                .filter(spread -> YamlValues.text(spread, "topologyKey").equals("topology.kubernetes.io/zone"))
                .findFirst()
                .orElseThrow();
    }

    /** The number of pods of each group that joins the cluster and is not a lite member. */
    private static Map<String, Integer> dataMembers(List<Map<String, Object>> documents) {
        Map<String, Integer> replicas = Workloads.replicas(documents);
        for (Map<String, Object> workload : Workloads.of(documents)) {
            List<String> variables = YamlValues.maps(
                            Workloads.containers(workload).getFirst(), "env")
                    .map(variable -> YamlValues.text(variable, "name"))
                    .toList();
            if (!variables.contains("BOURSE_CLUSTER_HOST") || variables.contains("HZ_LITEMEMBER_ENABLED")) {
                replicas.remove(group(workload));
            }
        }
        return replicas;
    }

    private static String group(Map<String, Object> workload) {
        return YamlValues.text(Workloads.podLabels(workload), COMPONENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"staging", "production"})
    void theAnalysisReadsTheTradesOfTheExchange(String overlay) {
        assertThat(setting(rendered(overlay), "BOURSE_DATA_FEED")).isEqualTo("exchange");
    }

    /** Every process starts from the configuration in Redis. */
    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production", "signals"})
    void everyPodHasTheAddressOfRedisFromASecret(String overlay) {
        assertThat(Workloads.of(rendered(overlay)))
                .allSatisfy(workload -> assertThat(Workloads.containers(workload))
                        .allSatisfy(container -> assertThat(YamlValues.maps(container, "env")
                                        .filter(variable -> variable.get("name").equals("BOURSE_REDIS_URL"))
                                        .map(variable ->
                                                YamlValues.text(variable, "valueFrom", "secretKeyRef", "name")))
                                .containsExactly("bourse-redis")));
    }

    @Test
    void theCompleteOverlayNeedsNoOperatorAndNoVolumeForSeveralMachines() {
        assertThat(rendered("complete"))
                .noneMatch(document -> OPERATOR.contains(YamlValues.text(document, "kind")))
                .noneMatch(document -> document.toString().contains("ReadWriteMany"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"staging", "production", "complete"})
    void aRealMarketIsArchivedAndBackedUp(String overlay) {
        assertThat(List.of(
                        Manifests.named(rendered(overlay), "StatefulSet", "bourse-exchange"),
                        Manifests.named(rendered(overlay), "CronJob", "bourse-backup")))
                .allSatisfy(workload -> assertThat(workload.toString())
                        .contains("BOURSE_EXCHANGE_ARCHIVE, value=/archive/journal", "claimName=bourse-archive"));
    }

    @Test
    void stagingAndProductionCanEachReadTheirPodsZones() {
        assertThat(rendered("production").toString()).contains("kind=ClusterRoleBinding", "name=bourse-zones");
        assertThat(rendered("staging").toString()).contains("kind=ClusterRoleBinding", "name=bourse-staging-zones");
    }

    @Test
    void stagingAndProductionRunTheSameImages() {
        assertThat(Workloads.images(rendered("staging"))).isEqualTo(Workloads.images(rendered("production")));
    }

    @Test
    void vendorPortsAreOpenOnlyOnTheDataGroupAndOnlyInTheOverlayForFeeds() {
        assertThat(vendorPorts(rendered("development"))).isEmpty();
        assertThat(vendorPorts(rendered("development-feeds")))
                .containsExactlyInAnyOrder(
                        "Service bourse-vendors to data: vendor-tcp vendor-http",
                        "NetworkPolicy bourse-vendors to data: vendor-tcp vendor-http");
    }

    /** The Services and NetworkPolicies that open ports for vendors. */
    private static List<String> vendorPorts(List<Map<String, Object>> documents) {
        List<String> vendorPorts = new ArrayList<>();
        for (Map<String, Object> document : documents) {
            String kind = YamlValues.text(document, "kind");
            String name = kind + " " + YamlValues.text(document, "metadata", "name") + " to ";
            if (kind.equals("Service")) {
                add(
                        vendorPorts,
                        name + YamlValues.text(document, "spec", "selector", COMPONENT),
                        YamlValues.maps(document, "spec", "ports").map(port -> YamlValues.text(port, "targetPort")));
            } else if (kind.equals("NetworkPolicy")) {
                add(
                        vendorPorts,
                        name + YamlValues.text(document, "spec", "podSelector", "matchLabels", COMPONENT),
                        YamlValues.maps(document, "spec", "ingress")
                                .flatMap(from -> YamlValues.maps(from, "ports"))
                                .map(port -> YamlValues.text(port, "port")));
            }
        }
        return vendorPorts;
    }

    private static void add(List<String> vendorPorts, String name, Stream<String> ports) {
        String ofVendors = ports.filter(port -> port.startsWith("vendor-")).collect(Collectors.joining(" "));
        if (!ofVendors.isEmpty()) {
            vendorPorts.add(name + ": " + ofVendors);
        }
    }

    @Test
    void aMisspeltFieldIsFoundAtAnyDepth() {
        Map<String, Object> document = Manifests.documents("""
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: misspelt
              lables: {}
            spec:
              template:
                spec:
                  containers:
                    - name: web
                      imagePullPolice: Always
                      readinessProbe:
                        httpGet:
                          path: /health/ready
                          prot: management
            """).getFirst();
        assertThat(UnknownFields.of(Manifests.parse(document)))
                .containsExactlyInAnyOrder(
                        ".metadata.lables",
                        ".spec.template.spec.containers[0].imagePullPolice",
                        ".spec.template.spec.containers[0].readinessProbe.httpGet.prot");
    }

    @Test
    void aMisspeltKindIsUnknown() {
        Map<String, Object> document = Manifests.documents(
                        "{apiVersion: apps/v1, kind: Deploiment, metadata: {name: a}}")
                .getFirst();
        assertThat(Manifests.parse(document)).isInstanceOf(GenericKubernetesResource.class);
    }

    @Test
    void aMisspeltFieldOfAnAlertIsFound() {
        Map<String, Object> rule = Manifests.documents("""
            apiVersion: monitoring.coreos.com/v1
            kind: PrometheusRule
            metadata: {name: a}
            spec:
              groups: [{name: a, rules: [{alert: A, exp: up, for: 1m, annotation: {summary: a}}]}]
            """).getFirst();
        assertThat(OperatorFields.unknown(rule))
                .containsExactlyInAnyOrder(".spec.groups[0].rules[0].exp", ".spec.groups[0].rules[0].annotation");
    }

    @Test
    void aMisspeltFieldOfAServiceMonitorIsFound() {
        Map<String, Object> monitor = Manifests.documents("""
            apiVersion: monitoring.coreos.com/v1
            kind: ServiceMonitor
            metadata: {name: a}
            spec:
              selector: {matchLabel: {a: b}}
              endpoints: [{port: management, intervall: 10s}]
            """).getFirst();
        assertThat(OperatorFields.unknown(monitor))
                .containsExactlyInAnyOrder(".spec.selector.matchLabel", ".spec.endpoints[0].intervall");
    }

    private static String setting(List<Map<String, Object>> documents, String variable) {
        return documents.stream()
                .filter(document -> YamlValues.text(document, "kind").equals("ConfigMap"))
                .map(document -> YamlValues.text(document, "data", variable))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static Map<String, Integer> ofTheAnalysis(int replicas) {
        return Map.ofEntries(
                Map.entry("data", replicas),
                Map.entry("state", replicas),
                Map.entry("classification", replicas),
                Map.entry("web", replicas),
                Map.entry("marketdata", 2),
                Map.entry("history", 1),
                Map.entry("reporting", 2),
                Map.entry("exchange", 3),
                Map.entry("fix", 2),
                Map.entry("gateway", 2));
    }

    private static void hasKnownFieldsOnly(Map<String, Object> document) {
        String name = YamlValues.text(document, "kind") + " " + YamlValues.text(document, "metadata", "name");
        if (OPERATOR.contains(YamlValues.text(document, "kind"))) {
            assertThat(OperatorFields.unknown(document)).as(name).isEmpty();
            return;
        }
        var model = Manifests.parse(document);
        assertThat(model).as(name).isNotInstanceOf(GenericKubernetesResource.class);
        assertThat(UnknownFields.of(model)).as(name).isEmpty();
    }

    private static List<Map<String, Object>> rendered(String overlay) {
        assumeTrue(Manifests.canRender(), "kubectl is not installed: overlays are not rendered");
        return Manifests.render(overlay);
    }
}
