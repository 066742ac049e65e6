package dev.bourse.exchange.archive;

import dev.bourse.platform.file.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The snapshots of a node that Aeron has listed, but whose recordings lack the exchange state. Each has a marker file,
 * which exists from before Aeron lists the snapshot until the recording is complete and on the disk.
 *
 * <p>On a running node, read the recording log first, then {@link #recordings}, then the catalog. In that order, a
 * listed snapshot without a marker file has its final length. Methods block.
 *
 * @param directory the node's directory
 */
public record IncompleteSnapshots(Path directory) {
    private static final String PREFIX = "incomplete-snapshot-";

    /** Returns the recording ids of the incomplete snapshots. */
    public Set<Long> recordings() throws IOException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches(PREFIX + "\\d{1,18}"))
                    .map(name -> Long.valueOf(name.substring(PREFIX.length())))
                    .collect(Collectors.toUnmodifiableSet());
        }
    }

    /** Durably marks a recording as incomplete. */
    public void add(long recording) throws IOException {
        Files.write(marker(recording), new byte[0]);
        AtomicFiles.force(folder());
    }

    /** Marks a stopped recording as complete, after an fsync of its files and its catalog entry. */
    public void complete(long recording) throws IOException {
        for (NodeFiles.Segment segment : NodeFiles.segments(directory, recording)) {
            AtomicFiles.force(segment.file());
        }
        AtomicFiles.force(directory.resolve(NodeFiles.CATALOG));
        AtomicFiles.force(directory.resolve(NodeFiles.RECORDINGS));
        remove(recording);
    }

    /** Removes the marker of a recording that is complete or deleted, if it has one. */
    public void remove(long recording) throws IOException {
        if (Files.deleteIfExists(marker(recording))) {
            AtomicFiles.force(folder());
        }
    }

    private Path marker(long recording) {
        return folder().resolve(PREFIX + recording);
    }

    private Path folder() {
        return directory.resolve(NodeFiles.CLUSTER);
    }
}
