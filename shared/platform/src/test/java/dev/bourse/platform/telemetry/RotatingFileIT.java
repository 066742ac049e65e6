package dev.bourse.platform.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A file that cannot be written for a while only lacks the lines of that time, which are counted")
final class RotatingFileIT {
    private static final Path FULL_DEVICE = Path.of("/dev/full");

    @TempDir
    private Path folder;

    @Test
    @DisplayName("a file that was deleted during a failure is created again, and only its owner can read it")
    void deleted() throws IOException {
        Assumptions.assumeTrue(Files.exists(FULL_DEVICE), "this machine has no " + FULL_DEVICE);
        Path file = Files.createSymbolicLink(folder.resolve("log"), FULL_DEVICE);
        RotatingFile log = file(file, 1 << 20, 0);
        add(log, "one", "two");
        assertThat(log.lost()).isEqualTo(2);

        Files.delete(file);
        add(log, "three", "four", "five");
        log.stop();
        assertThat(Files.readAllLines(file)).containsExactly("four", "five");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(log.lost()).isEqualTo(3);
    }

    @Test
    @DisplayName("a file that cannot be renamed grows to twice its size, and is renamed as soon as possible")
    void cannotBeRenamed() throws IOException {
        Path file = folder.resolve("log");
        Path inTheWay = folder.resolve("log.1");
        Files.createDirectories(inTheWay.resolve("full"));
        RotatingFile log = file(file, 4, 1);
        add(log, "one", "two", "six");
        assertThat(Files.readAllLines(file)).containsExactly("one", "two");
        assertThat(log.lost()).isEqualTo(1);

        Files.delete(inTheWay.resolve("full"));
        add(log, "ten");
        log.stop();
        assertThat(Files.readAllLines(file)).containsExactly("ten");
        assertThat(Files.readAllLines(inTheWay)).containsExactly("one", "two");
    }

    @Test
    @DisplayName("a full file is deleted if no full files are kept")
    void keepsNone() throws IOException {
        Path file = folder.resolve("log");
        RotatingFile log = file(file, 8, 0);
        add(log, "one", "two", "three");
        log.stop();
        assertThat(Files.readAllLines(file)).containsExactly("three");
        assertThat(folder).isDirectoryNotContaining("glob:**log.*");
    }

    @Test
    @DisplayName("a name that Logback would change is rejected")
    void percent() {
        assertThatThrownBy(() -> file(folder.resolve("100%d"), 8, 0)).hasMessageContaining("100%d contains %");
    }

    @Test
    @DisplayName("a full disk accepts lines again after a file on it was deleted, and has no incomplete line")
    void fullDisk() throws IOException {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Assumptions.assumeTrue(
                Program.run("mount", "-t", "tmpfs", "-o", "size=256k", "tmpfs", disk.toString())
                                .code()
                        == 0,
                "a small disk cannot be mounted without root");
        try {
            Path file = disk.resolve("log");
            RotatingFile log = file(file, 1 << 20, 0);
            add(log, "before");
            Path ballast = disk.resolve("ballast");
            fill(ballast);
            add(log, "x".repeat(10_000), "y".repeat(10_000));
            assertThat(log.lost()).isEqualTo(2);

            Files.delete(ballast);
            add(log, "after");
            log.stop();
            assertThat(Files.readAllLines(file)).containsExactly("before", "after");
        } finally {
            assertThat(Program.run("umount", disk.toString()).code()).isZero();
        }
    }

    private static void fill(Path ballast) throws IOException {
        try (OutputStream out = Files.newOutputStream(ballast)) {
            byte[] block = new byte[4096];
            for (int blocks = 0; blocks < 1_000; blocks++) {
                out.write(block);
            }
        } catch (IOException full) {
            assertThat(full).hasMessageContaining("No space left");
        }
    }

    private static RotatingFile file(Path file, long maxBytes, int kept) throws IOException {
        return new RotatingFile(file, maxBytes, kept, () -> {});
    }

    private static void add(RotatingFile log, String... lines) {
        for (String line : lines) {
            log.doAppend(out -> out.append(line));
            log.flush();
        }
    }
}
