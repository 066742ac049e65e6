package dev.bourse.checks.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

@DisplayName("Each pod has the secrets that its work needs, and no others")
class SecretsTest {
    private static final Path FOLDER = Manifests.folder();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        base/web | redis/reader database-web/url
        components/marketdata/marketdata | redis/reader exchange/reader
        base/history/history | redis/reader
        components/marketdata/recording | exchange/reader
        base/admin | redis/gateway gateway/secret database-gateway/url operator/password
        overlays/signals/backup | redis/backup gateway/* database-gateway/url database-web/url
        components/reporting/reporting | redis/reader exchange/reader database-reporting/url
        base/data | redis/reader management/token
        components/exchange/data | exchange/reader
        base/state | redis/state management/token
        base/classification | redis/classification management/token
        components/exchange/exchange | redis/reader exchange/*
        components/exchange/gateway | redis/gateway exchange/gateway gateway/secret database-gateway/url \
        operator/password
        components/fix/fix | redis/reader exchange/gateway gateway/secret database-gateway/url fix/*
        servers/postgres | postgres-server/*
        servers/redis | redis-server/*
        """)
    void aPodHasExactlyTheseSecrets(String file, String secrets) throws IOException {
        assertThat(secretsIn(new Yaml().loadAll(Files.readString(FOLDER.resolve(file + ".yaml"))))
                        .map(secret -> secret.replaceFirst("^bourse-", "")))
                .containsExactlyInAnyOrder(secrets.split(" "));
    }

    /** Each as {@code name/key}, or with a star for all keys. */
    private static Stream<String> secretsIn(Object yaml) {
        return switch (yaml) {
            case Iterable<?> list ->
                StreamSupport.stream(list.spliterator(), false).flatMap(SecretsTest::secretsIn);
            case Map<?, ?> map
            when map.get("secretKeyRef") instanceof Map<?, ?> one -> Stream.of(one.get("name") + "/" + one.get("key"));
            case Map<?, ?> map when map.get("secretRef") instanceof Map<?, ?> all -> Stream.of(all.get("name") + "/*");
            case Map<?, ?> map
            when map.get("secret") instanceof Map<?, ?> volume ->
                keys(volume).map(key -> volume.get("secretName") + "/" + key);
            case Map<?, ?> map -> map.values().stream().flatMap(SecretsTest::secretsIn);
            default -> Stream.empty();
        };
    }

    private static Stream<String> keys(Map<?, ?> volume) {
        return volume.get("items") instanceof List<?> items
                ? items.stream().map(item -> String.valueOf(((Map<?, ?>) item).get("key")))
                : Stream.of("*");
    }

    /** The tests with real servers use those in the jar, and operators use those beside the manifests. */
    @ParameterizedTest
    @ValueSource(strings = {"roles.sql", "users.conf"})
    void operatorsGetTheRightsThatAreTested(String file) {
        assertThat(FOLDER.resolve("servers").resolve(file))
                .hasSameTextualContentAs(
                        FOLDER.resolveSibling("shared/servers/src/main/resources/dev/bourse/servers/" + file));
    }

    @Test
    void groupsTrustTheirProxyByDefault() throws IOException {
        for (String file : List.of("components/exchange/trading.env", "base/settings.env")) {
            assertThat(Files.readString(FOLDER.resolve(file))).as(file).contains("BOURSE_HTTP_TRUSTED_PROXIES=");
        }
    }
}
