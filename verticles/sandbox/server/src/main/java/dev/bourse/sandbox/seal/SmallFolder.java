package dev.bourse.sandbox.seal;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A folder that is small enough to be copied.
 *
 * @param entries itself and all below it, parents first, without sockets, pipes and devices
 * @param bytes the size of its files
 */
public record SmallFolder(Path folder, List<Path> entries, long bytes) {
    /** Empty if the folder exceeds a limit, or if a part of it cannot be read. */
    public static Optional<SmallFolder> of(Path folder, int maxEntries, long maxBytes) {
        try (Stream<Path> all = Files.find(folder, Integer.MAX_VALUE, (_, entry) -> !entry.isOther())) {
            List<Path> entries = all.limit(maxEntries + 1L).toList();
            List<Path> files = entries.stream()
                    .filter(entry -> Files.isRegularFile(entry, NOFOLLOW_LINKS))
                    .toList();
            long bytes =
                    files.stream().mapToLong(file -> file.toFile().length()).sum();
            boolean fits = entries.size() <= maxEntries
                    && bytes <= maxBytes
                    && files.stream().allMatch(Files::isReadable);
            return fits ? Optional.of(new SmallFolder(folder, entries, bytes)) : Optional.empty();
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    /** Where an absolute path is in a tree that has another root. */
    public static Path below(Path root, Path file) {
        return root.resolve(file.getRoot().relativize(file));
    }

    /** Copies it to its absolute path below another root, and returns that place. */
    public Path copyBelow(Path root) throws IOException {
        Files.createDirectories(below(root, folder).getParent());
        for (Path entry : entries) {
            try {
                Path copy = Files.copy(entry, below(root, entry), NOFOLLOW_LINKS, COPY_ATTRIBUTES);
                if (Files.isDirectory(copy, NOFOLLOW_LINKS)) {
                    var _ = copy.toFile().setWritable(true);
                }
            } catch (IOException failure) {
                if (Files.exists(entry, NOFOLLOW_LINKS)) {
                    throw failure;
                }
            }
        }
        return below(root, folder);
    }
}
