package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Public pods have only the secrets to read the outputs of the exchange and the configuration")
class SecretsTest {
    private static final Path FOLDER = Manifests.folder();
    /** The secret that only allows to read outputs. */
    private static final String READER = """
                  secret:
                    secretName: bourse-exchange
                    defaultMode: 0440
                    items:
                      - key: reader
                        path: reader
                - name:\
        """;

    /** The user of Redis that only reads the configuration. */
    private static final String CONFIGURATION = """
                        secretKeyRef:
                          name: bourse-redis
                          key: reader
        """;

    @ParameterizedTest
    @ValueSource(
            strings = {"base/web.yaml", "components/marketdata/marketdata.yaml", "components/marketdata/history.yaml"})
    void publicPodsHaveAtMostTheSecretsOfReaders(String file) throws IOException {
        assertThat(Files.readString(FOLDER.resolve(file)).replace(READER, "").replace(CONFIGURATION, ""))
                .doesNotContain("secretKeyRef")
                .doesNotContain("secretRef")
                .doesNotContain("secretName");
    }

    @Test
    void groupsTrustTheirProxyByDefault() throws IOException {
        for (String file : List.of("base/trading.env", "base/settings.env")) {
            assertThat(Files.readString(FOLDER.resolve(file))).as(file).contains("BOURSE_HTTP_TRUSTED_PROXIES=");
        }
    }
}
