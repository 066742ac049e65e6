package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.web.chat.ChatService;
import dev.bourse.web.proxy.Upstream;
import dev.bourse.web.rest.AnalysisApi;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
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
}
