package dev.bourse.jars;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FatJarTest {
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final String FEEDS = "META-INF/services/Feed";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theFirstEntryOfANameCountsAndServicesAreJoined() throws IOException {
        Path fat = FatJar.of(withLibraries());

        Map<String, String> entries = new HashMap<>();
        try (JarInputStream in = new JarInputStream(Files.newInputStream(fat))) {
            assertThat(in.getManifest().getMainAttributes().entrySet())
                    .map(Object::toString)
                    .containsExactly("Manifest-Version=1.0", "Bourse-Main-Class=Main", "Multi-Release=true");
            for (JarEntry entry = in.getNextJarEntry(); entry != null; entry = in.getNextJarEntry()) {
                entries.put(entry.getName(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat(entries)
                .isEqualTo(Map.of("a", "own", "b", "first", "duck.so_linux_arm64", "", FEEDS, "Own\nOther\n"));
    }

    @Test
    void theSameJarsGiveTheSameBytes() throws IOException {
        Path jar = withLibraries();
        byte[] first = Files.readAllBytes(FatJar.of(jar));

        assertThat(FatJar.of(jar)).hasBinaryContent(first);
    }

    @Test
    void aMissingLibraryGivesAnErrorAndNoJar() throws IOException {
        Path jar = withLibraries();
        Files.delete(folder.resolve("first.jar"));

        assertThatThrownBy(() -> FatJar.of(jar)).hasMessageContaining("first.jar");
        assertThat(jar.resolveSibling("web-1-fat.jar")).doesNotExist();
    }

    @Test
    void onlyProgramsOfTheFullBuildBecomeFat() throws IOException {
        withLibraries();
        jar("web/target/run/web-1.jar", Map.of(MANIFEST, "Manifest-Version: 1.0\nBourse-Main-Class: Main\n"));
        jar("core/target/core-1.jar", Map.of(MANIFEST, "Manifest-Version: 1.0\nBourse-Main-Class: \n"));

        FatJarsApplication.main(new String[] {folder.toString(), "1"});

        assertThat(folder.resolve("web/target/web-1-fat.jar")).exists();
        assertThat(folder.resolve("web/target/run/web-1-fat.jar")).doesNotExist();
        assertThat(folder.resolve("core/target/core-1-fat.jar")).doesNotExist();
    }

    private Path withLibraries() throws IOException {
        jar(
                "first.jar",
                Map.of(MANIFEST, "", "a", "first", "b", "first", "META-INF/A.SF", "", "module-info.class", ""));
        jar(
                "second.jar",
                Map.of("b", "second", FEEDS, "Other", "duck.so_macos_universal", "", "duck.so_linux_arm64", ""));
        String manifest = "Manifest-Version: 1.0\nBourse-Main-Class: Main\nClass-Path: ../../first.jar " + folder
                + "/second.jar\n";
        return jar("web/target/web-1.jar", Map.of(MANIFEST, manifest, "a", "own", FEEDS, "Own"));
    }

    private Path jar(String name, Map<String, String> entries) throws IOException {
        Path jar = folder.resolve(name);
        Files.createDirectories(jar.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return jar;
    }
}
