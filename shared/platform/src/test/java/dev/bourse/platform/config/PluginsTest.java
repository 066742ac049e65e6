package dev.bourse.platform.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginsTest {
    @TempDir
    Path directory;

    @Test
    void aJarInTheDirectoryRegistersItsProviders() throws IOException {
        register(Provider.class.getName());

        assertThat(new Plugins(directory, true).load(Cloneable.class))
                .singleElement()
                .isInstanceOf(Provider.class);
    }

    @Test
    void errorsNameTheMissingClassTheDamagedJarOrTheMissingDirectory() throws IOException {
        register("acme.Missing");
        assertThatThrownBy(() -> new Plugins(directory, true).load(Cloneable.class))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("acme.Missing");
        Files.writeString(directory.resolve("broken.jar"), "not a jar");
        assertThatThrownBy(() -> new Plugins(directory, true)).hasMessageContaining("broken.jar is not a readable jar");
        assertThatThrownBy(() -> new Plugins(directory.resolve("typo"), true)).hasMessageContaining("typo");
    }

    private void register(String provider) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(directory.resolve("a plugin.jar")))) {
            jar.putNextEntry(new ZipEntry("META-INF/services/java.lang.Cloneable"));
            jar.write(provider.getBytes(StandardCharsets.UTF_8));
        }
    }

    public static final class Provider implements Cloneable {}
}
