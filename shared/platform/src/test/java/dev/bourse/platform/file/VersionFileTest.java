package dev.bourse.platform.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VersionFileTest {
    @Test
    void theFolderOfANewerReleaseIsRefusedAndKeepsItsVersion(@TempDir Path folder) throws IOException {
        VersionFile.raise(folder, DataVersion.NEWEST + 1);
        String newer = Files.readString(folder.resolve(VersionFile.NAME));

        assertThatThrownBy(() -> VersionFile.require(folder))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("A newer release wrote it");
        assertThatThrownBy(() -> VersionFile.raise(folder, DataVersion.NEWEST)).isInstanceOf(StartFailure.class);
        assertThat(folder.resolve(VersionFile.NAME)).hasContent(newer);
    }

    @Test
    void aDamagedFileDoesNotPassForANewerRelease(@TempDir Path folder) throws IOException {
        VersionFile.raise(folder, DataVersion.NEWEST);
        Path file = folder.resolve(VersionFile.NAME);
        Files.writeString(file, Files.readString(file).replace(" " + DataVersion.NEWEST + "\n", " 99\n"));

        VersionFile.raise(folder, DataVersion.NEWEST);
        assertThat(VersionFile.require(folder)).isEqualTo(DataVersion.NEWEST);
    }

    @Test
    void aFolderThatIsTooOldIsRejectedWithInstructions(@TempDir Path old) {
        VersionFile.raise(old, DataVersion.OLDEST - 1);

        assertThatThrownBy(() -> VersionFile.require(old))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining(DataVersion.HOW_TO_UPGRADE);
    }

    @Test
    void manifestsAndIndexesKeepTheFirstVersionWhichTheLastReleaseWrites(@TempDir Path other) throws IOException {
        Path file = Files.writeString(other.resolve("index"), CheckedText.of("bourse-archive", List.of("end 7")));

        assertThat(file).content().startsWith("bourse-archive 2\n");
        assertThat(CheckedText.read(file, "bourse-archive").number("end")).isEqualTo(7);
    }
}
