package dev.bourse.platform.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Objects;

/**
 * Gives a complete file its name in one step, so that a reader finds the old file or the new one and never a part. Both
 * names must be in the same file system. Methods block. Safe for all threads.
 */
public final class AtomicFiles {
    private AtomicFiles() {}

    /**
     * Renames a file, replacing any old one, or a folder. The result survives the end of the process but not a loss of
     * power, so use this only for data that can be recreated or has a checksum.
     *
     * @return the target
     */
    public static Path rename(Path complete, Path target) throws IOException {
        return Files.move(complete, target, StandardCopyOption.ATOMIC_MOVE);
    }

    /**
     * Renames a file so that the result also survives a loss of power. The content reaches the disk before the name,
     * which could otherwise lead to an empty file.
     *
     * @return the target
     */
    public static Path renameDurably(Path complete, Path target) throws IOException {
        force(complete);
        rename(complete, target);
        forceName(target);
        return target;
    }

    /**
     * Creates a folder and its missing parents so that they survive a loss of power. Even a synced file is lost if the
     * directory entry of one of its folders has not reached the disk.
     *
     * @return the folder
     */
    public static Path createDurably(Path folder, FileAttribute<?>... attributes) throws IOException {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        Files.createDirectories(folder, attributes);
        for (Path each = folder.toAbsolutePath(); each != null && !each.equals(existing); each = each.getParent()) {
            forceName(each);
        }
        return folder;
    }

    /** Syncs the parent folder, because a file's name is stored there and not in the file. */
    static void forceName(Path file) throws IOException {
        force(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }

    /** Writes the content of a file or folder to the disk. */
    public static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
