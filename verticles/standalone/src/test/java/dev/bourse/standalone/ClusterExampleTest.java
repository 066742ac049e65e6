package dev.bourse.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.AdminGroup;
import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.history.HistoryGroup;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.Group;
import dev.bourse.state.StateGroup;
import dev.bourse.web.WebGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release's example configuration works unchanged for every group of a signal cluster. */
class ClusterExampleTest {
    @TempDir
    private Path folder;

    @Test
    void everyGroupAcceptsTheSameFileAndIsPrivate() throws IOException {
        for (Group group : List.of(
                new DataGroup(),
                new StateGroup(),
                new ClassificationGroup(),
                new WebGroup(),
                new AdminGroup(),
                new HistoryGroup())) {
            Settings settings = settings(group, "");

            assertThat(settings.faults()).as(group.name()).isEmpty();
            assertThat(AccessPolicy.from(settings).isPrivate()).isTrue();
        }
    }

    @Test
    void aMisspeltKeyOrOpenRegistrationIsRejected() throws IOException {
        assertThat(settings(new AdminGroup(), "http.acces=private").faults())
                .singleElement()
                .asString()
                .contains("http.access");
        assertThat(settings(new AdminGroup(), "gateway.registration=true").faults())
                .singleElement()
                .asString()
                .contains("http.access=public");
    }

    @Test
    void anExposedPipelineWithoutAdminMustChooseToBePublic() {
        assertThat(Application.faults(List.of("--web.host=0.0.0.0"), Map.of(), new WebGroup()))
                .singleElement()
                .asString()
                .contains("http.access=public");
    }

    private Settings settings(Group group, String line) throws IOException {
        for (String name : List.of("tls.crt", "tls.key", "stocks.csv")) {
            Files.writeString(folder.resolve(name), "symbol\nIBM\n");
        }
        String example = Files.readString(Application.root().resolve("tools/release/archive/signals.properties"));
        Path file = folder.resolve("bourse.properties");
        PrivateFiles.replace(file, example.replace("/etc/bourse", folder.toString()) + line);
        return Application.settings(List.of("--config=" + file), Map.of(), group);
    }
}
