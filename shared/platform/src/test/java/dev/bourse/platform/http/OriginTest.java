package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.bourse.platform.config.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OriginTest {
    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:8080, http://127.0.0.1:8080",
        "https://Bourse.Example.org, https://bourse.example.org",
        "https://bourse.example.org:443, https://bourse.example.org",
        "http://localhost:80, http://localhost",
        "http://localhost:443, http://localhost:443",
        "http://[::1]:8080, http://[::1]:8080"
    })
    void anOriginIsWrittenAsABrowserWritesIt(String given, String origin) {
        assertThat(Origin.parse(given).text()).isEqualTo(origin);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "*",
                "null",
                "",
                "https://*.example.org",
                "https://example.org/",
                "https://example.org/page",
                "https://user@example.org",
                "https://example.org:0",
                "https://example.org:65536",
                "ftp://example.org",
                "example.org",
                "https://example.org; script-src *",
                "https://example.org http://other.example"
            })
    void anInvalidOriginIsRejected(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Origin.parse(text))
                .withMessageContaining("'" + text + "' is not an origin");
    }

    @Test
    void aListReportsEachInvalidOrigin() {
        Settings settings = Settings.of(Map.of("gateway.allowed-origins", "http://a.example, *, b.example"));
        assertThat(Origin.list(settings, "gateway.allowed-origins")).isEqualTo(List.of(new Origin("http://a.example")));
        assertThat(settings.faults())
                .hasSize(2)
                .allMatch(fault -> fault.startsWith("gateway.allowed-origins: '"))
                .anyMatch(fault -> fault.contains("'*'"))
                .anyMatch(fault -> fault.contains("'b.example'"));
    }

    @Test
    void clientsVerifyCertificatesExceptOnLoopback() {
        var remote = Origin.parse("https://localhost.example.org:8443").clientTls();

        assertThat(remote.isTrustAll()).isFalse();
        assertThat(remote.getHostnameVerificationAlgorithm()).isEqualTo("HTTPS");
        assertThat(Origin.parse("https://[::1]:8443").clientTls().isTrustAll()).isTrue();
    }
}
