package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.web.chat.ChatService;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.rest.AnalysisApi;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In Kubernetes, the page and the API have one address, as in a single process. */
class IngressIT {
    @ParameterizedTest
    @ValueSource(strings = {"staging", "production"})
    void theIngressRoutesByTheSamePrefixesAsWeb(String overlay) {
        assumeTrue(Manifests.canRender(), "kubectl is not installed: overlays are not rendered");
        Map<String, String> expected = new TreeMap<>(
                Map.of("/", "bourse-web", AnalysisApi.PREFIX, "bourse-web", ChatService.PREFIX, "bourse-web"));
        for (Upstream upstream : Upstream.values()) {
            expected.put(upstream.prefix(), "bourse-" + upstream.group());
        }

        Map<String, String> routed = Manifests.render(overlay).stream()
                .filter(document -> YamlValues.text(document, "kind").equals("Ingress"))
                .flatMap(ingress -> YamlValues.maps(ingress, "spec", "rules"))
                .flatMap(rule -> YamlValues.maps(rule, "http", "paths"))
                .collect(Collectors.toMap(
                        path -> YamlValues.text(path, "path"),
                        path -> YamlValues.text(path, "backend", "service", "name")));

        assertThat(routed).isEqualTo(expected);
    }

    /** Probes and Prometheus call the management ports by IP address. */
    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production", "complete", "signals"})
    void everyHttpPortAcceptsTheNamesOfItsServiceAndTheIngress(String overlay) {
        List<Map<String, Object>> documents = Manifests.render(overlay);
        List<Map<String, Object>> services = Manifests.ofKind(documents, "Service")
                .filter(service -> YamlValues.maps(service, "spec", "ports")
                        .anyMatch(port -> YamlValues.text(port, "targetPort").endsWith("http")))
                .filter(service -> !YamlValues.text(service, "metadata", "name").equals("bourse-logs"))
                .toList();
        assertThat(services).hasSizeGreaterThan(1).allSatisfy(service -> {
            Map<String, Object> target = Workloads.of(documents).stream()
                    .filter(workload -> Workloads.podLabels(workload)
                            .entrySet()
                            .containsAll(
                                    YamlValues.map(service, "spec", "selector").entrySet()))
                    .findFirst()
                    .orElseThrow();
            Map<String, String> variables = new PodEnvironment(documents).withoutSecrets(target);
            assertThat(variables.values()).noneMatch(value -> value.contains("$("));
            List<String> allowed = List.of(
                    variables.getOrDefault("BOURSE_HTTP_ALLOWED_HOSTS", "").split(","));
            // HostileVendorsIT shows that a feed with tokens accepts any name.
            if (!allowed.contains("*") && !target.toString().contains("BOURSE_DATA_HTTP_TOKENS")) {
                assertThat(allowed).containsAll(hostNames(documents, YamlValues.text(service, "metadata", "name")));
            }
        });
    }

    private static List<String> hostNames(List<Map<String, Object>> documents, String service) {
        String qualified = service + "." + Manifests.namespace(documents);
        return Stream.concat(
                        Stream.of(service, qualified, qualified + ".svc", qualified + ".svc.cluster.local"),
                        YamlValues.maps(Manifests.named(documents, "Ingress", "bourse"), "spec", "rules")
                                .map(rule -> YamlValues.text(rule, "host"))
                                .filter(host -> !host.isEmpty()))
                .toList();
    }

    @Test
    void theSignalServiceHasTlsForItsHostName() {
        assertThat(YamlValues.maps(Manifests.named(Manifests.render("signals"), "Ingress", "bourse"), "spec", "tls"))
                .containsExactly(Map.of("hosts", List.of("signals.example.org"), "secretName", "bourse-tls"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"production", "signals"})
    void aSockJsSessionStaysOnOnePod(String overlay) {
        List<Map<String, Object>> documents = Manifests.render(overlay);
        assertThat(YamlValues.map(Manifests.named(documents, "Ingress", "bourse"), "metadata", "annotations"))
                .containsEntry("nginx.ingress.kubernetes.io/affinity", "cookie");
        assertThat(YamlValues.map(Manifests.named(documents, "Service", "bourse-web"), "metadata", "annotations"))
                .containsEntry("traefik.ingress.kubernetes.io/service.sticky.cookie", "true");
    }
}
