package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFlusherTest {

    @TempDir
    Path folder;

    private final List<Path> forced = new ArrayList<>();

    @Test
    void onlyRecordingsThatHaveChangedAreForcedAgainEvenIfTheClockWasSetBack() throws IOException {
        Path journal = written("0-0.rec", 5_000);
        Path outputs = written("1-0.rec", 5_000);
        written("archive-mark.dat", 5_000);
        JournalFlusher flusher = new JournalFlusher(folder, forced::add);
        flusher.run();
        assertThat(forced).containsExactlyInAnyOrder(journal, outputs);

        forced.clear();
        written("1-0.rec", 1_000);
        flusher.run();
        flusher.run();

        assertThat(forced).containsExactly(outputs);
    }

    @Test
    void aFileThatIsPurgedMeanwhileDoesNotStopTheOthers() throws IOException {
        written("0-0.rec", 5_000);
        written("1-0.rec", 5_000);

        new JournalFlusher(folder, file -> {
                    forced.add(file);
                    Files.delete(file);
                    AtomicFiles.force(file);
                })
                .run();

        assertThat(forced).hasSize(2);
    }

    @Test
    void aFailingDiskIsReported() throws IOException {
        written("0-0.rec", 5_000);
        JournalFlusher flusher = new JournalFlusher(folder, file -> {
            throw new IOException("Input/output error");
        });

        assertThatThrownBy(flusher::run)
                .hasMessageContaining(folder.toString())
                .hasRootCauseMessage("Input/output error");
    }

    private Path written(String name, long millis) throws IOException {
        return Files.setLastModifiedTime(Files.writeString(folder.resolve(name), "x"), FileTime.fromMillis(millis));
    }
}
