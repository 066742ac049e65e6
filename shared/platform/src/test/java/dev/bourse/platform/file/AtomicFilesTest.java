package dev.bourse.platform.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    @TempDir
    Path folder;

    @Test
    void aReaderKeepsTheOldFileAndTheNextOneFindsTheNewOne() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");
        Path part = Files.writeString(folder.resolve("part"), "new");

        try (InputStream reader = Files.newInputStream(file)) {
            assertThat(AtomicFiles.renameDurably(part, file)).hasContent("new");
            assertThat(reader).hasContent("old");
        }
        assertThat(part).doesNotExist();
    }

    @Test
    void aFailureLeavesTheOldFile() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");

        assertThatThrownBy(() -> AtomicFiles.renameDurably(folder.resolve("missing"), file))
                .isInstanceOf(NoSuchFileException.class);
        assertThat(file).hasContent("old");
    }
}
