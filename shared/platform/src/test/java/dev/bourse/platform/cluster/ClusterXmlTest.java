package dev.bourse.platform.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A changed cluster.xml is checked against the schema")
class ClusterXmlTest {
    private static final String VALIDATES = "hazelcast.config.schema.validation.enabled";

    @TempDir
    Path folder;

    @BeforeEach
    void checkAsInProduction() {
        System.clearProperty(VALIDATES);
    }

    @AfterEach
    void spareOtherTestsTheCheck() {
        System.setProperty(VALIDATES, "false");
    }

    @Test
    @DisplayName("and the original passes")
    void original() throws IOException {
        assertThat(ClusterXml.load(with("<!-- changed -->")).getClusterName())
                .isEqualTo(ClusterXml.load(Optional.empty()).getClusterName());
    }

    @Test
    @DisplayName("and an unknown element is named")
    void unknown() {
        assertThatThrownBy(() -> ClusterXml.load(with("<netwrok/>")))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("netwrok");
    }

    private Optional<Path> with(String addition) throws IOException {
        String text = Files.readString(Path.of("../../cluster.xml")).replace("</hazelcast>", addition + "</hazelcast>");
        return Optional.of(Files.writeString(folder.resolve("cluster.xml"), text));
    }
}
