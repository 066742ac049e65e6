package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real API server of Kubernetes accepts each overlay. {@link PodsIT} runs the pods. */
@Tag("long")
class ApiServerIT {
    @Test
    void itAcceptsEachOverlayUnderTheStrictestStandardForPods(@TempDir Path folder)
            throws IOException, GeneralSecurityException {
        try (ApiServer server = new ApiServer(folder)) {
            for (String overlay : List.of(
                    "development",
                    "development-feeds",
                    "staging",
                    "production",
                    "complete",
                    "restore",
                    "signals",
                    "signals-restore")) {
                List<Map<String, Object>> documents = Manifests.render(overlay);
                String namespace = Manifests.namespace(documents);
                server.kubectl("create", "namespace", namespace);
                server.kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/warn=restricted");

                assertThat(server.send(
                                documents, "create", "--dry-run=server", "--validate=strict", "--warnings-as-errors"))
                        .as(overlay)
                        .hasSizeGreaterThan(15);
            }
        }
    }
}
