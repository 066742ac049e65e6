package dev.bourse.exchange.sequencer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes the recordings of a node with sync level 0 to the disk in small steps. Linux would collect them for half a
 * minute and then write them all at once, and the next command would wait for that. Used by one thread at a time.
 */
final class JournalFlusher implements Runnable {

    private final Path folder;
    private final Forcing forcing;
    private Map<Path, FileTime> forced = Map.of();

    /** Waits until a file is on the disk. */
    interface Forcing {
        void force(Path file) throws IOException;
    }

    JournalFlusher(Path folder, Forcing forcing) {
        this.folder = folder;
        this.forcing = forcing;
    }

    /**
     * Forces the files that have changed since the last call.
     *
     * @throws UncheckedIOException if the disk fails
     */
    @Override
    public void run() {
        Map<Path, FileTime> found = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.rec")) {
            for (Path file : files) {
                forceIfChanged(file, found);
            }
            forced = found;
        } catch (ClosedByInterruptException closing) {
            Thread.currentThread().interrupt();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot flush the journal in " + folder + " to disk", failed);
        }
    }

    private void forceIfChanged(Path file, Map<Path, FileTime> found) throws IOException {
        try {
            FileTime changed = Files.getLastModifiedTime(file);
            if (!changed.equals(forced.get(file))) {
                forcing.force(file);
            }
            found.put(file, changed);
        } catch (NoSuchFileException purged) {
            // It needs no place on the disk any more.
            return;
        }
    }
}
