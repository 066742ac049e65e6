package dev.bourse.exchange.access;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder in which this user's media drivers share memory with their clients. Other users have no access. */
public final class SharedMemory {
    /** The system property that replaces {@code /dev/shm}, for a process that must leave nothing there. */
    public static final String PARENT_PROPERTY = "bourse.shared-memory";

    private static final Path SELF = Path.of("/proc/self");
    private static final String OWNER = "unix:uid";

    private SharedMemory() {}

    /** Returns the path of the folder. {@link #open} creates it. */
    public static Path folder() {
        Path shared = Path.of(System.getProperty(PARENT_PROPERTY, "/dev/shm")).toAbsolutePath();
        Path parent = Files.isDirectory(shared) ? shared : Path.of(System.getProperty("java.io.tmpdir"));
        return parent.resolve("bourse-" + System.getProperty("user.name"));
    }

    /**
     * Creates the folder, or removes other users' access from the existing one. Blocks.
     *
     * @throws StartFailure if the folder belongs to another user
     */
    public static Path open() {
        Path folder = folder();
        try {
            PrivateFiles.folder(folder);
            // All users may write to the parent folder. Another user could have created this folder first, to read the
            // data.
            if (Files.exists(SELF) && !Files.getAttribute(folder, OWNER).equals(Files.getAttribute(SELF, OWNER))) {
                throw new StartFailure(folder + " is owned by " + Files.getOwner(folder) + ". Remove it");
            }
            return folder;
        } catch (IOException unwritable) {
            throw new StartFailure("cannot create " + folder + ": " + unwritable, unwritable);
        }
    }
}
