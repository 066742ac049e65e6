package dev.bourse.admin.store;

import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gateway's folder. Only its owner can read the files, and only one process uses it at a time. Blocks. */
public final class Folder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Folder.class);
    private static final int SECRET_BYTES = 32;

    private final Path path;
    private final FolderLock lock;

    private Folder(Path path, FolderLock lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Creates the folder if it is missing, and locks it for this process.
     *
     * @throws StartFailure if another process uses it
     */
    public static Folder open(Path path) throws IOException {
        try {
            return new Folder(path, FolderLock.acquire(PrivateFiles.folder(path)));
        } catch (FolderLock.InUse used) {
            throw new StartFailure(
                    used.getMessage()
                            + ". Stop that gateway, or choose another directory with --gateway.folder or --fix.folder",
                    used);
        }
    }

    /** The secret from which all keys are derived. The first gateway creates it. */
    public static Secret secret(Path file, SecureRandom random) throws IOException {
        if (!Files.exists(file)) {
            byte[] bytes = new byte[SECRET_BYTES];
            random.nextBytes(bytes);
            PrivateFiles.create(file, Secret.of(bytes).text() + "\n");
        }
        try {
            return Secret.ofText(PrivateFiles.secret(file));
        } catch (IllegalArgumentException damaged) {
            throw new StartFailure(
                    file + " is not a valid secret."
                            + " Copy the file from another gateway, or restore it from a backup",
                    damaged);
        }
    }

    /** Writes a file that only the owner can read. Replaces an existing one. */
    public Path write(String name, String text) throws IOException {
        Path file = path.resolve(name);
        PrivateFiles.replace(file, text);
        return file;
    }

    /** The text of a file, if it exists. */
    public Optional<String> read(String name) throws IOException {
        Path file = path.resolve(name);
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    /** Deletes a file, if it exists. */
    public void delete(String name) throws IOException {
        Files.deleteIfExists(path.resolve(name));
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException failed) {
            LOG.warn("closing {} failed", path, failed);
        }
    }
}
