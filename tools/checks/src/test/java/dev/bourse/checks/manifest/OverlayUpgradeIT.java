package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manifests can be applied over those of release 0.4.0. */
class OverlayUpgradeIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"development", "development-feeds", "staging", "production", "complete"})
    void anOverlayKeepsItsNamesSelectorsAndClaimsAndGainsNoWorkload(String overlay) throws IOException {
        Map<String, Object> pinned = Manifests.documents(
                        Files.readString(Path.of("src/test/resources/manifests/0.4.0.yaml")))
                .getFirst();
        List<String> released = pinned.keySet().stream()
                .filter(overlays -> List.of(overlays.split(" ")).contains(overlay))
                .flatMap(overlays -> YamlValues.list(pinned, overlays))
                .map(Object::toString)
                .toList();

        assertThat(Manifests.render(overlay).stream().flatMap(OverlayUpgradeIT::identity))
                .containsAll(released)
                .filteredOn(line -> !released.contains(line) && line.matches("(StatefulSet|Deployment) .*"))
                .as("new workloads and claims, which the upgrade guide must mention")
                .singleElement()
                .asString()
                .contains("bourse-classification claims", "name=payloads");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "fix", "market", "marketdata", "reporting"})
    void anExchangeComponentDoesNotBuildWithoutTheExchange(String component) throws IOException {
        String overlay = "{resources: [K8S/exchange], components: [K8S/components/" + component + "]}";
        assertThat(Manifests.renderCustom(folder, overlay)).isNotEmpty();
        assertThatIllegalStateException()
                .isThrownBy(() -> Manifests.renderCustom(folder, overlay.replace("K8S/exchange", "K8S/base")));
    }

    @Test
    void noPodStartsIfAnOverlayDoesNotSayWhetherItTrades() throws IOException {
        List<Map<String, Object>> documents = Manifests.renderCustom(folder, "resources: [K8S/base]");
        assertThat(Workloads.of(documents))
                .hasSize(6)
                .allSatisfy(workload -> assertThatIllegalStateException()
                        .isThrownBy(() -> new PodEnvironment(documents).withoutSecrets(workload))
                        .withMessageContaining("BOURSE_TRADING_ENABLED"));
    }

    private static Stream<String> identity(Map<String, Object> document) {
        String name = (document.get("kind") + " " + YamlValues.text(document, "metadata", "name"))
                .replaceFirst("^(ConfigMap .*)-\\w+$", "$1");
        String fields = Stream.of("selector", "serviceName", "podManagementPolicy", "clusterIP", "accessModes")
                .filter(YamlValues.map(document, "spec")::containsKey)
                .map(field -> " " + YamlValues.text(document, "spec", field))
                .collect(Collectors.joining());
        return Stream.concat(
                        Stream.of(fields),
                        YamlValues.maps(document, "spec", "volumeClaimTemplates")
                                .map(claim -> " claims " + claim))
                .map(line -> name + line.replace("app.kubernetes.io/", ""));
    }
}
