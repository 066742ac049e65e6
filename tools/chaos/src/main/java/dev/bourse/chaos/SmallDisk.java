package dev.bourse.chaos;

import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A disk of a few megabytes for all files that processes write. Needs root. */
final class SmallDisk implements TestEnvironment {
    private static final int BLOCK = 1 << 16;
    private static final int MAX_BLOCKS = 1 << 10;

    private final Path disk;

    SmallDisk(Path disk) {
        this.disk = disk;
        try {
            Files.createDirectories(disk);
        } catch (IOException unmade) {
            throw new UncheckedIOException(unmade);
        }
        Program.runOrThrow("mount", "-t", "tmpfs", "-o", "size=8m", "tmpfs", disk.toString());
    }

    /** Whether such a disk can be mounted on this machine. */
    static boolean possible() {
        try {
            Path disk = Files.createTempDirectory("bourse-disk");
            Program.Result mount = Program.run("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", disk.toString());
            Program.run("umount", disk.toString());
            Files.delete(disk);
            return mount.code() == 0;
        } catch (IOException unmade) {
            return false;
        }
    }

    /** Fills the disk completely. */
    void fill() {
        try (OutputStream out = Files.newOutputStream(disk.resolve("ballast"))) {
            byte[] block = new byte[BLOCK];
            for (int blocks = 0; blocks < MAX_BLOCKS; blocks++) {
                out.write(block);
            }
        } catch (IOException full) {
            // The disk is full, as intended.
        }
    }

    void empty() {
        try {
            Files.deleteIfExists(disk.resolve("ballast"));
        } catch (IOException stuck) {
            throw new UncheckedIOException(stuck);
        }
    }

    @Override
    public Optional<Path> disk() {
        return Optional.of(disk);
    }

    @Override
    public void close() {
        Program.run("umount", "-l", disk.toString());
    }
}
