package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.repair.SetAside;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the free disk space for a node's journal. */
final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private DiskSpace() {}

    /** @throws StartFailure if there is too little free space */
    static void require(NodeOptions options) {
        shortage(options).ifPresent(why -> {
            throw new StartFailure(why);
        });
    }

    /** Returns an error message if there is too little free space. A disk that cannot be read has none. */
    static Optional<String> shortage(NodeOptions options) {
        try {
            if (free(options) < options.journal().minimumFreeBytes() && SetAside.discard(options.directory())) {
                LOG.warn(
                        "node {} deleted the files set aside by earlier repairs, because its disk is full",
                        options.node());
            }
        } catch (IOException undeletable) {
            LOG.debug("node {} cannot delete the files set aside by earlier repairs", options.node(), undeletable);
        }
        return shortage(options.directory(), free(options), options.journal().minimumFreeBytes());
    }

    /** Returns whether the disk is far enough from full to keep files that are due for deletion. */
    static boolean hasRoom(NodeOptions options) {
        return free(options) / 4 >= options.journal().minimumFreeBytes();
    }

    private static long free(NodeOptions options) {
        Path existing = options.directory().toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        // Unlike a FileStore, a File needs no table of mounts, so this also works in a chroot.
        return existing.toFile().getUsableSpace();
    }

    static Optional<String> shortage(Path directory, long free, long minimum) {
        return free >= minimum
                ? Optional.empty()
                : Optional.of("the disk holding " + directory + " is full: " + (free >> 20)
                        + " MB are free, but a node needs "
                        + (minimum >> 20) + " MB for its journal. Free some space, or choose another disk with"
                        + " --exchange.directory");
    }
}
