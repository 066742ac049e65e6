package dev.bourse.exchange.sequencer;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.file.FolderLock;
import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Takes a node's directory for this process. Aeron's mark files show an active process for ten seconds after its end.
 * The owner of the lock knows that this process has ended, and deletes them.
 */
final class NodeLock {
    private static final List<String> MARKS = List.of(
            "archive/archive-mark.dat",
            "cluster/cluster-mark.dat",
            "cluster/cluster-mark-service-0.dat",
            "cluster/cluster-mark-cm.dat");

    private NodeLock() {}

    /**
     * Acquires the lock and deletes the mark files of ended processes.
     *
     * @throws StartFailure if a running process has the lock, or the directory cannot be written
     */
    static FolderLock acquire(Path directory) {
        try {
            FolderLock lock = FolderLock.acquire(PrivateFiles.folder(directory));
            deleteMarks(directory);
            return lock;
        } catch (FolderLock.InUse used) {
            throw new StartFailure(
                    used.getMessage() + ". Stop that node, or choose another --node or --exchange.directory", used);
        } catch (IOException | UncheckedIOException unwritable) {
            throw new StartFailure(
                    "cannot write to " + directory + ": " + unwritable + ". Make it writable for this user, or choose"
                            + " another with --exchange.directory",
                    unwritable);
        }
    }

    /** Deletes the mark files. The caller has the lock, and runs none of Aeron's components. */
    static void deleteMarks(Path directory) {
        try {
            for (String mark : MARKS) {
                Files.deleteIfExists(directory.resolve(mark));
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
