package dev.bourse.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoticesTest {
    @TempDir
    Path root;

    @BeforeEach
    void listBundledLibraries() throws IOException {
        Files.createDirectories(root.resolve("tools/release"));
        Files.writeString(root.resolve(BundledLibraries.FILE), """
            # A comment
            tidy-1.0.jar
              a/shaded/one/ pkg:maven/org.example/inner@2.1 Apache-2.0 OR MIT
              a/shaded/two/ pkg:maven/org.example/inner@2.1 Apache-2.0 OR MIT
              libtidy.so pkg:generic/native Zlib
              libown.so
            """);
    }

    @Test
    void aLibraryWithoutANoticeStopsTheRelease() throws IOException {
        List<JsonObject> libraries = List.of(library("silent", "MIT"), library("apache", "Apache-2.0"));

        assertThatThrownBy(() -> Notices.of(root, libraries))
                .hasMessageStartingWith("these libraries come without a notice: silent. Write it to");
    }

    @Test
    void noticesComeFromThePackageOrFromOurFolder() throws IOException {
        List<JsonObject> libraries = List.of(library("silent", "MIT"), library("tidy", "MIT"));
        Files.writeString(root.resolve("webroot/node_modules/tidy/LICENSE.md"), "Copyright Ada");
        Files.writeString(
                Files.createDirectories(root.resolve("tools/release/notices")).resolve("silent.txt"), "Copyright Bob");

        assertThat(Notices.of(root, libraries))
                .containsSubsequence("silent 1.0 (MIT)", "Copyright Bob", "tidy 1.0 (MIT)", "Copyright Ada");
    }

    @Test
    void aLibraryNamesThoseInsideItOnce() throws IOException {
        assertThat(Notices.of(root, List.of(library("tidy", "Apache-2.0")))).contains("""
            tidy 1.0 (Apache-2.0)
                contains org.example:inner 2.1 (Apache-2.0 OR MIT)
                contains native (Zlib)
            ====\
            """);
    }

    private JsonObject library(String name, String license) throws IOException {
        Files.createDirectories(root.resolve("webroot/node_modules").resolve(name));
        return JsonObject.of("name", name, "version", "1.0", "purl", "pkg:npm/" + name + "@1.0")
                .put("licenses", JsonArray.of(JsonObject.of("license", JsonObject.of("id", license))));
    }
}
