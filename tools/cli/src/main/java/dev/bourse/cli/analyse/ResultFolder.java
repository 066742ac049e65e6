package dev.bourse.cli.analyse;

import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the files of a run in a hidden folder until all are complete. So a failed run leaves the former results. */
public final class ResultFolder implements AutoCloseable {
    private final Path directory;
    private final Path unfinished;
    private final Path lockFile;
    private final FolderLock lock;

    /**
     * Creates the folder of the results, and deletes what a killed run has left in it.
     *
     * @throws IOException if another process writes results there
     */
    public ResultFolder(Path directory) throws IOException {
        this.directory = directory;
        this.unfinished = Files.createDirectories(directory).resolve(".unfinished");
        if (!Files.isDirectory(unfinished, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(unfinished);
        }
        this.lockFile = unfinished.resolve(FolderLock.FILE);
        try {
            this.lock = FolderLock.acquire(unfinished);
        } catch (FolderLock.InUse used) {
            throw new IOException(
                    "another run is writing to " + directory + ", choose another directory with --out", used);
        }
        discard();
    }

    /** Where the files are written. */
    public Path unfinished() {
        return unfinished;
    }

    /** Replaces the former results by the files, which must be closed. */
    public void publish() throws IOException {
        for (Path file : files()) {
            AtomicFiles.rename(file, directory.resolve(file.getFileName()));
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(unfinished)) {
            return files.filter(file -> !file.equals(lockFile)).toList();
        }
    }

    private void discard() throws IOException {
        for (Path file : files()) {
            Files.delete(file);
        }
    }

    /** Deletes the files that were not published. */
    @Override
    public void close() throws IOException {
        try (lock) {
            discard();
            Files.delete(lockFile);
        }
        Files.delete(unfinished);
    }
}
