package dev.bourse.platform.file;

import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Creates files and folders that only the user of this process can access. Methods block. Safe for all threads. */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /**
     * Creates a folder with mode 0700, or sets this mode on an existing one. So its files are private with any umask.
     *
     * @throws StartFailure if it belongs to another user
     */
    public static Path folder(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            AtomicFiles.createDurably(path, PosixFilePermissions.asFileAttribute(FOLDER));
        }
        if (!Files.getPosixFilePermissions(path).equals(FOLDER)) {
            try {
                Files.setPosixFilePermissions(path, FOLDER);
            } catch (IOException notOurs) {
                throw new StartFailure(
                        path + " belongs to " + Files.getOwner(path)
                                + " and is accessible to other users. Remove it, or run as its owner",
                        notOurs);
            }
        }
        return path;
    }

    /** Opens a file. A new file gets mode 0600. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), mode());
    }

    /**
     * Writes a new file in one step. If several processes create the same file, one of them succeeds.
     *
     * @return whether this call created the file
     */
    public static boolean create(Path file, String text) throws IOException {
        Path part = part(file);
        try {
            AtomicFiles.force(Files.writeString(part, text));
            Files.createLink(file, part);
            AtomicFiles.forceName(file);
            return true;
        } catch (FileAlreadyExistsException another) {
            return false;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Writes a file durably and in one step, in place of an old one. Creates its folder if there is none. */
    public static void replace(Path file, String text) throws IOException {
        Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (!Files.isDirectory(parent)) {
            folder(parent);
        }
        Path part = part(file);
        try {
            AtomicFiles.renameDurably(Files.writeString(part, text), file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static Path part(Path file) throws IOException {
        return Files.createTempFile(file.toAbsolutePath().getParent(), "." + file.getFileName(), ".part", mode());
    }

    /**
     * Reads a file that contains a secret.
     *
     * @throws StartFailure if other users of the machine can read or write it
     */
    public static String secret(Path file) throws IOException {
        Set<PosixFilePermission> others = new HashSet<>(Files.getPosixFilePermissions(file));
        // The group may read it, because files in a Kubernetes volume belong to root and the pod's group.
        others.retainAll(PosixFilePermissions.fromString("----w-rwx"));
        if (!others.isEmpty()) {
            throw new StartFailure(
                    file + " can be read or written by other users. Check for unauthorized access, then chmod 600 it");
        }
        return Files.readString(file).strip();
    }

    private static FileAttribute<Set<PosixFilePermission>> mode() {
        return PosixFilePermissions.asFileAttribute(FILE);
    }
}
