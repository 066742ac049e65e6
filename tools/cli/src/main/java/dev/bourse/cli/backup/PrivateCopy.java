package dev.bourse.cli.backup;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Copies files so that only their owner can read them. Methods block. */
final class PrivateCopy {
    private static final int MAX_PASSES = 100;

    private PrivateCopy() {}

    /** Puts a file where its copy belongs. */
    @FunctionalInterface
    interface Copier {
        void copy(Path from, Path to) throws IOException;
    }

    /** The attributes by which a change of a file is detected. */
    private record Stamp(long size, FileTime changed) {}

    /**
     * Copies a folder while its owner appends to files, replaces them and deletes them. It copies changed files again
     * until the set of names stays the same for a whole pass. So the copy is the folder as a crash could have left it.
     *
     * @param skipped the folders and files in it to leave out
     * @return the number of files
     */
    static int ofChanging(Path from, Path to, Predicate<Path> skipped, Copier copier) throws IOException {
        Map<Path, Stamp> copied = new HashMap<>();
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            SortedSet<Path> names = names(from, skipped);
            try {
                // The history's position is in its ticks, so they must be copied before its new bars.
                for (Path name : names.reversed()) {
                    BasicFileAttributes file = Files.readAttributes(from.resolve(name), BasicFileAttributes.class);
                    Stamp stamp = new Stamp(file.size(), file.lastModifiedTime());
                    if (!stamp.equals(copied.put(name, stamp))) {
                        copier.copy(from.resolve(name), to.resolve(name));
                    }
                }
            } catch (NoSuchFileException replaced) {
                continue;
            }
            if (names.equals(names(from, skipped))) {
                for (Path name : copied.keySet()) {
                    if (!names.contains(name)) {
                        Files.deleteIfExists(to.resolve(name));
                    }
                }
                return names.size();
            }
        }
        throw new IOException(
                "the files in " + from + " changed during each of " + MAX_PASSES + " attempts to copy them");
    }

    /** Returns the files below a folder, without locks and those that are being written. */
    static SortedSet<Path> names(Path folder, Predicate<Path> skipped) throws IOException {
        SortedSet<Path> names = new TreeSet<>();
        Deque<Path> open = new ArrayDeque<>(List.of(folder));
        while (!open.isEmpty()) {
            for (Path entry : entries(open.pop())) {
                String name = String.valueOf(entry.getFileName());
                if (skipped.test(entry)
                        || name.endsWith(".part")
                        || Set.of(FolderLock.FILE, "lost+found").contains(name)) {
                    continue;
                }
                if (Files.isDirectory(entry)) {
                    open.push(entry);
                } else {
                    names.add(folder.relativize(entry));
                }
            }
        }
        return names;
    }

    private static List<Path> entries(Path folder) throws IOException {
        try {
            return Backup.entries(folder);
        } catch (NoSuchFileException deleted) {
            return List.of();
        }
    }

    /** Copies a file durably with its modification time, replacing any existing file. */
    static void file(Path from, Path to) throws IOException {
        FileTime changed = Files.getLastModifiedTime(from);
        Path part = parentOf(to).resolve(to.getFileName() + ".part");
        Files.deleteIfExists(part);
        try (FileChannel in = FileChannel.open(from, StandardOpenOption.READ);
                FileChannel out = PrivateFiles.open(part, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            while (in.transferTo(out.position(), Long.MAX_VALUE, out) > 0) {
                // The system decides how much one call copies.
            }
        } catch (IOException failed) {
            Files.deleteIfExists(part);
            throw failed;
        }
        AtomicFiles.renameDurably(Files.setLastModifiedTime(part, changed), to);
    }

    /** Creates a hard link, replacing any existing file. Returns false if the file system does not support that. */
    static boolean link(Path existing, Path to) throws IOException {
        Path part = parentOf(to).resolve(to.getFileName() + ".part");
        try {
            Files.createLink(part, existing);
        } catch (FileSystemException | UnsupportedOperationException noLinks) {
            return false;
        }
        AtomicFiles.rename(part, to);
        Files.deleteIfExists(part);
        return true;
    }

    /** Returns the folder of a file, and creates it if there is none. */
    static Path parentOf(Path file) throws IOException {
        Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
        return Files.isDirectory(parent) ? parent : PrivateFiles.folder(parent);
    }
}
