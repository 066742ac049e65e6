package dev.bourse.chaos;

import dev.bourse.platform.process.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A disk of one process that is small enough to fill. Needs root. */
final class SmallDisk implements AutoCloseable {
    private static final int BLOCK = 1 << 16;
    private static final int MAX_BLOCKS = 1 << 12;

    private final Path disk;

    SmallDisk(Path disk) {
        this.disk = disk;
        try {
            Files.createDirectories(disk);
        } catch (IOException unmade) {
            throw new UncheckedIOException(unmade);
        }
        Program.runOrThrow("mount", "-t", "tmpfs", "-o", "size=128m", "tmpfs", disk.toString());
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

    /** Fills the disk completely, including any space that was freed since the last call. */
    void fill() {
        try (OutputStream out =
                Files.newOutputStream(disk.resolve("ballast"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] block = new byte[BLOCK];
            for (int blocks = 0; blocks < MAX_BLOCKS; blocks++) {
                out.write(block);
            }
        } catch (IOException full) {
            // The disk is full, as intended.
        }
    }

    void free() {
        try {
            Files.deleteIfExists(disk.resolve("ballast"));
        } catch (IOException stuck) {
            throw new UncheckedIOException(stuck);
        }
    }

    /** Deletes all files, like a replacement of the disk. */
    void erase() {
        Program.runOrThrow("find", disk.toString(), "-mindepth", "1", "-delete");
    }

    /** Unmounts the disk, and keeps a copy of its files for diagnosis. */
    @Override
    public void close() {
        free();
        Program.run("cp", "-a", disk.toString(), disk + "-copy");
        Program.run("umount", "-l", disk.toString());
    }
}
