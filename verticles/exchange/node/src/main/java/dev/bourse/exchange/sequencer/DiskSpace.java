package dev.bourse.exchange.sequencer;

import dev.bourse.platform.config.StartFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks the free disk space for a node's journal. */
final class DiskSpace {
    private DiskSpace() {}

    /** @throws StartFailure if there is too little free space */
    static void require(NodeOptions options) {
        shortage(options).ifPresent(why -> {
            throw new StartFailure(why);
        });
    }

    /** Returns an error message if there is too little free space. A disk that cannot be read has none. */
    static Optional<String> shortage(NodeOptions options) {
        Path existing = options.directory().toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        // Unlike a FileStore, a File needs no table of mounts, so this also works in a chroot.
        long free = existing.toFile().getUsableSpace();
        return shortage(options.directory(), free, options.journal().minimumFreeBytes());
    }

    static Optional<String> shortage(Path directory, long free, long minimum) {
        return free >= minimum
                ? Optional.empty()
                : Optional.of("the disk of " + directory + " is full: " + (free >> 20)
                        + " MB are free, a node needs "
                        + (minimum >> 20) + " MB for its journal. Free some space, or choose another disk with"
                        + " --exchange.directory");
    }
}
